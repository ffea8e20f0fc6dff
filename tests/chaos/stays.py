"""Every operation in its own namespace, for tests of faults around its effect."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from devcluster import Cluster
from tests.chaos.repairs import SYSTEM
from tests.support.cases import CASES, ONE_OF_EACH, Case, state_of
from tests.support.cluster.team import JsonObject, Team
from tests.support.objects.store_records import entries_about

REQUEST = "do-it"
REMOVED = ("delete-ConfigMap", "delete-Pod", "evict-Pod")
"""Operations that remove an object: reading it again does not show who removed it."""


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
        """Prepare the request up to its plan."""
        self.case.prepare(self.team)
        made = self.team.propose(REQUEST, operation=self.case.typed(self.team), retry=self.retry)
        self.uid = made["metadata"]["uid"]
        self.team.planned(REQUEST)

    def sign(self) -> None:
        """Give as many approvals as the request requires."""
        self.team.approve(REQUEST)

    def touch(self) -> None:
        """A manual change by a user while no operator runs."""
        if self.touched:
            self.case.change_target(self.team)
            self.by_hand = state_of(self.case.seen(self.team))

    @property
    def wanted_effects(self) -> int:
        """A drain is a cordon and an eviction."""
        return 2 if self.case is DRAIN else 1

    def assert_done_once(self, *, retries: int) -> None:
        """The change was made exactly once, and every record was written exactly once."""
        self.case.assert_done(self.team, self.status)
        assert self.effects == self.wanted_effects
        assert len(self.status["attempts"]) - 1 == retries
        assert self.case.name in REMOVED or self.status["result"]["changed"] is True
        assert self.entries == 1
        ends = [reason for reason in self.team.reasons(REQUEST) if reason == "Succeeded"]
        assert len(ends) == 1


def wait_for_the_end(cluster: Cluster, stays: Sequence[Stay], effects: Mapping[str, int]) -> None:
    """Check each request and its outcome; ``effects`` are counted by namespace.

    They are checked one at a time, because concurrent reads would slow the operator down.
    """
    for stay in stays:
        stay.status = stay.team.ended(REQUEST)
        stay.effects = effects[stay.team.namespace]
    maps = Team(cluster, SYSTEM).every("ConfigMap", "countersign.dev/store=knowledge")
    entries = entries_about(maps)
    for stay in stays:
        stay.entries = entries[stay.uid]
