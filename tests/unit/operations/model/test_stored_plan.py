"""A plan of format 3, as an operator has stored it. Do not change the file: approvals bind to it."""

from pathlib import Path

import yaml

from countersign.operations.model.change import digest_of_changes
from countersign.operations.model.plan_digest import plan_digest
from countersign.operations.model.safeguards import Safeguards
from tests.support.objects.builders import request

STORED = yaml.safe_load(Path(__file__).with_name("plan_format_3.yaml").read_text())
PLAN = request(status={"plan": STORED}).status.plan


def test_a_stored_plan_is_read_without_the_guard() -> None:
    assert [each.operation.type for each in PLAN.steps] == ["Scale", "SetEnv", "Scale"]


def test_the_digests_of_a_stored_plan_do_not_change() -> None:
    assert PLAN.digest == STORED["digest"]
    assert all(digest_of_changes(each.in_full) == each.changes_digest for each in PLAN.steps)


def test_the_digest_covers_the_order_the_rollback_and_the_safeguards() -> None:
    first, *rest = PLAN.steps
    digests = [
        plan_digest(PLAN.steps, 1, PLAN.safeguards),
        plan_digest([*rest, first], 1, PLAN.safeguards),
        plan_digest([first.model_copy(update={"rollback": None}), *rest], 1, PLAN.safeguards),
        plan_digest([first.model_copy(update={"undo": rest[1].undo}), *rest], 1, PLAN.safeguards),
        plan_digest(PLAN.steps, 1, Safeguards(rollback=True, observe_seconds=1)),
        plan_digest(PLAN.steps, 1, Safeguards()),
        plan_digest(PLAN.steps, 1),
    ]
    assert len(set(digests)) == len(digests)
