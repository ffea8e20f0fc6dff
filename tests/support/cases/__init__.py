"""The test cases of all operations, in one place.

The cases are sorted by what an operation changes: the rollout of a workload, its pod template,
other objects, pods and Jobs, or nodes.
"""

from tests.support.cases import nodes, objects, pods, rollouts, templates
from tests.support.cases.case import Case, state_of
from tests.support.cluster.team import Team

CASES: tuple[Case, ...] = (
    *rollouts.CASES,
    *templates.CASES,
    *objects.CASES,
    *pods.CASES,
    *nodes.CASES,
)
ONE_OF_EACH: dict[str, Case] = {
    case.operation["type"]: case for case in reversed((*CASES, pods.EXEC))
}
"""The first case of each operation. Their objects have different names: all fit in one namespace."""


def add_objects(team: Team) -> None:
    """The objects of `ONE_OF_EACH`."""
    team.add(*(body for case in ONE_OF_EACH.values() for body in case.objects(team)))


__all__ = ["CASES", "ONE_OF_EACH", "Case", "laid_out", "state_of"]
