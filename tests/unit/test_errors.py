"""Which errors may be gone at the next attempt, and what to do about missing libraries."""

from __future__ import annotations

import re
import shlex
import sys

import pytest

from countersign.errors import ApiError, RejectedError, StoreError, is_transient
from countersign.stores.opening import open_store
from countersign.stores.store import StoreOptions
from tests.support.for_each import for_each

CODES = {
    **dict.fromkeys((None, 408, 409, 429, 500, 502, 503, 504), True),
    **dict.fromkeys((200, 400, 401, 403, 404, 405, 410, 413, 415, 422, 501), False),
}


@for_each(("code", "transient"), CODES.items())
def test_the_status_code_decides_whether_an_error_is_transient_and_not_the_text(
    code: int | None, transient: bool
) -> None:
    for text in ("PATCH …/deployments/invalid-orders: timed out", "not found"):
        assert is_transient(ApiError(text, code=code)) is transient


def test_our_own_rejections_are_not_retried() -> None:
    assert not is_transient(RejectedError("Invalid", "Deployment shop/web is paused: timed out"))


def test_a_missing_library_is_named_with_the_extra_that_installs_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setitem(sys.modules, "countersign.stores.sql.store", None)
    with pytest.raises(StoreError) as caught:
        open_store("sql", StoreOptions())
    command = str(caught.value).partition("pip install ")[2].partition(", or an image")[0]
    named = [re.split("[<>=]", each)[0] for each in shlex.split(command)]
    assert named == ["aiosqlite", "alembic", "psycopg[binary]", "sqlalchemy[asyncio]"]
