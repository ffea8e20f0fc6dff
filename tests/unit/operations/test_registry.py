"""What every operation needs: its parts, and its tests."""

import pytest

from countersign.errors import RejectedError
from countersign.operations.model.operation import OPERATIONS, Operation, register
from tests.support.cases import ONE_OF_EACH
from tests.support.harnesses.operation import on


def test_an_operation_without_a_required_part_cannot_be_registered() -> None:
    class Incomplete(Operation):
        kinds = ("Pod",)
        command = None

    with pytest.raises(
        TypeError, match=r"affected_pods.*earns_trust.*is_deletion.*risk.*role.*writes_fields"
    ):
        register(Incomplete)
    assert "Incomplete" not in OPERATIONS


def test_an_operation_names_the_kinds_that_it_works_on() -> None:
    kinds = "Deployment, StatefulSet, DaemonSet"
    with pytest.raises(ValueError, match=f"RestartRollout works on {kinds} only"):
        on("RestartRollout", "Pod", "web-0")


def test_arguments_that_an_operation_does_not_read_are_rejected() -> None:
    with pytest.raises(
        RejectedError, match=r'^"now" is not a valid argument for this command\. Remove it\.$'
    ):
        OPERATIONS["RestartRollout"].read_arguments(["now", "then"])


def test_every_operation_has_a_case_in_the_end_to_end_tests() -> None:
    """Those on kinds of other projects have tests of their own in ``e2e/operations``."""
    on_every_cluster = {
        name for name, of in OPERATIONS.items() if of.kinds is None or "." not in of.kinds[0]
    }
    assert ONE_OF_EACH.keys() == on_every_cluster
