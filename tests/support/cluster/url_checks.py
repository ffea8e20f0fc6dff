"""A fix whose URLs are checked, and the warnings that its plans get."""

import itertools

from tests.support.cluster.steps import env_of, steps
from tests.support.eventually import eventually

FIX = "kubectl set env deployment/web QUEUE=orders"


def is_changed(team):
    return bool(env_of(team.get("Deployment", "web")))


def once_warned(team, count):
    """Wait until new plans warn of this many URLs.

    A plan waits only two seconds for a page. A later one gets the answer that has arrived since.
    """
    names = (f"dry-run-{number}" for number in itertools.count())

    def has_warnings():
        team.propose(name := next(names), dryRun=True, **steps(FIX))
        return len(team.ended(name, recorded=False)["plan"].get("warnings", ())) == count

    eventually(has_warnings, what="the warnings")
