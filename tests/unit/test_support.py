"""The helpers of the tests: ``for_each`` reports every failure, and the audit trail is complete."""

import asyncio
import json
from pathlib import Path
from typing import Any

import pytest

from tests.support.cluster.audit_trail import OPERATOR, AuditTrail
from tests.support.for_each import for_each


def test_every_row_that_fails_is_reported_with_its_values() -> None:
    @for_each(("one", "other"), [(1, 2), (1, 1), (3, 2)])
    def compared(one: int, other: int) -> None:
        assert one == other

    with pytest.raises(BaseExceptionGroup, match="2 of 3 rows fail") as failed:
        compared()
    notes = [error.__notes__ for error in failed.value.exceptions]
    assert notes == [["with {'one': 1, 'other': 2}"], ["with {'one': 3, 'other': 2}"]]


def test_a_row_fails_as_well_if_nothing_was_raised() -> None:
    @for_each("number", [1])
    def raises(number: int) -> None:
        with pytest.raises(ValueError):
            int(number)

    with pytest.raises(BaseExceptionGroup, match="1 of 1 rows fail"):
        raises()


async def test_a_row_may_wait_and_fail_later() -> None:
    @for_each("number", [1, 2])
    async def fails_later(number: int) -> None:
        await asyncio.sleep(0)
        assert number == 1

    with pytest.raises(BaseExceptionGroup, match="1 of 2 rows fail"):
        await fails_later()


def event(number: int, at: str, user: str | None = OPERATOR) -> dict[str, Any]:
    return {
        "auditID": str(number),
        "verb": "get",
        "requestURI": f"/api/v1/namespaces/shop/pods/{number}",
        "user": {} if user is None else {"username": user},
        "requestReceivedTimestamp": f"2026-12-17T16:00:{at}Z",
    }


def trail(folder: Path, *events: dict[str, Any]) -> AuditTrail:
    path = folder / "audit.log"
    path.write_text("".join(f"{json.dumps(each)}\n" for each in events) + '{"half": ')
    return AuditTrail(path)


def test_an_unauthenticated_request_is_not_attributed_to_the_operator(tmp_path: Path) -> None:
    audit = trail(tmp_path, event(1, "01.000000", user=None), event(2, "02.000000"))
    assert [each.uri[-1] for each in audit.by_operator()] == ["2"]


def test_a_request_that_is_logged_late_counts_by_when_it_came(tmp_path: Path) -> None:
    audit = trail(tmp_path, event(2, "02.000000"), event(1, "01.000000"), event(3, "03.000000"))
    since = "2026-12-17T16:00:01.500000Z"
    assert [each.uri[-1] for each in audit.by_operator(since=since)] == ["2", "3"]
    assert [each.uri[-1] for each in audit.by_user(OPERATOR, since=since)] == ["2", "3"]
