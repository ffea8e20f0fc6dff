"""Every operation in a namespace of its own, for what goes wrong around its effect."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from devcluster import Cluster
from tests.chaos.repairs import SYSTEM
from tests.support.cases import CASES, ONE_OF_EACH, Case, state_of
from tests.support.cluster.team import JsonObject, Team
from tests.support.objects.store_records import entries_about

REQUEST = "do-it"
REMOVED = ("delete-ConfigMap", "delete-Pod", "evict-Pod")
"""What is gone afterwards: a second look does not show who has removed it."""


DRAIN = ONE_OF_EACH["DrainNode"]
EXEC = ONE_OF_EACH["Exec"]
OPERATIONS = (
    *(case for case in ONE_OF_EACH.values() if case.operation["type"] not in ("DrainNode", "Exec")),
    *(case for case in CASES if case.name in ("patch-json-Deployment", "apply-existing-ConfigMap")),
    *(case for case in CASES if case.name == "apply-client-side-ConfigMap"),
    *(DRAIN, EXEC),
)
REPEATABLE = tuple(case for case in OPERATIONS if case is not EXEC)


def named(case: Case) -> str:
    return case.name


@dataclass
class Stay:
    """One request in a namespace of its own, and what became of it."""

    case: Case
    team: Team
    retry: JsonObject
    touched: bool = False
    by_hand: JsonObject | None = None
    uid: str = ""
    status: JsonObject = field(default_factory=dict)
    effects: int = 0
    entries: int = 0

    def begin(self) -> None:
        """Everything up to its plan."""
        self.case.prepare(self.team)
        made = self.team.propose(REQUEST, operation=self.case.typed(self.team), retry=self.retry)
        self.uid = made["metadata"]["uid"]
        self.team.planned(REQUEST)

    def sign(self) -> None:
        """As many as it takes."""
        self.team.approve(REQUEST)

    def touch(self) -> None:
        """What somebody changes by hand while no operator runs."""
        if self.touched:
            self.case.change_target(self.team)
            self.by_hand = state_of(self.case.seen(self.team))

    @property
    def wanted_effects(self) -> int:
        """A drain is a cordon and an eviction."""
        return 2 if self.case is DRAIN else 1

    def assert_done_once(self, *, retries: int) -> None:
        """The effect is there, came once, and all that is to be written has been written once."""
        self.case.assert_done(self.team, self.status)
        assert self.effects == self.wanted_effects
        assert len(self.status["attempts"]) - 1 == retries
        assert self.case.name in REMOVED or self.status["result"]["changed"] is True
        assert self.entries == 1
        ends = [reason for reason in self.team.reasons(REQUEST) if reason == "Succeeded"]
        assert len(ends) == 1


def wait_for_the_end(cluster: Cluster, stays: Sequence[Stay], effects: Mapping[str, int]) -> None:
    """Of each, and of what came of it; ``effects`` are counted by namespaces.

    One after the other: who asks for all of them at once takes the operator's time.
    """
    for stay in stays:
        stay.status = stay.team.ended(REQUEST)
        stay.effects = effects[stay.team.namespace]
    maps = Team(cluster, SYSTEM).every("ConfigMap", "countersign.dev/store=knowledge")
    entries = entries_about(maps)
    for stay in stays:
        stay.entries = entries[stay.uid]
