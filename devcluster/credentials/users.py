"""The users of the cluster."""

import csv
import io
import secrets
from collections.abc import Iterable, Mapping
from dataclasses import dataclass


@dataclass(frozen=True)
class User:
    """A user and their groups, to which `users.yaml` binds roles."""

    name: str
    groups: tuple[str, ...]


PEOPLE = (
    User("admin", ("system:masters",)),
    User("alice", ("sre",)),
    User("bob", ("sre",)),
    User("carol", ("sre-leads",)),
    User("erin", ("sre-leads",)),
    User("dave", ("owners",)),
    User("agent", ("agents",)),
    User("eve", ("viewers",)),
    User("gitops", ("gitops",)),
)

# Users of this program and of the components, so that the audit log shows who has sent a request.
HARNESS = User("devcluster", ("system:masters",))
CONTROLLER_MANAGER = User("system:kube-controller-manager", ("system:masters",))
SCHEDULER = User("system:kube-scheduler", ("system:masters",))
KWOK = User("system:node:kwok", ("system:masters", "system:nodes"))
COMPONENTS = (HARNESS, CONTROLLER_MANAGER, SCHEDULER, KWOK)


def new_tokens(users: Iterable[User]) -> dict[str, str]:
    """Create a random token for each user."""
    return {user.name: secrets.token_urlsafe(24) for user in users}


def token_file(users: Iterable[User], tokens: Mapping[str, str]) -> str:
    """Return the content of the API server's `--token-auth-file`."""
    text = io.StringIO()
    rows = csv.writer(text, lineterminator="\n")
    for user in users:
        rows.writerow((tokens[user.name], user.name, user.name, ",".join(user.groups)))
    return text.getvalue()
