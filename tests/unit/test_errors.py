"""Which errors may be gone at the next attempt, and what to do about missing libraries."""

from countersign.errors import ApiError, RejectedError, is_transient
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
