"""The exceptions of this package.

Their messages are shown in the status of objects, so they explain what to do next.
"""

from http import HTTPStatus
from typing import Self, cast

OUTCOME_UNKNOWN = "OutcomeUnknown"
"""Reason of the condition if it is unknown whether an interrupted execution had an effect."""
LOGIN_FAILED = "LoginFailed"
"""Reason of an ``ApiError`` if the user's login plugin has failed, so nothing was sent."""
_DENIALS = (
    '" cannot ',  # RBAC: User "…" cannot create resource …
    "is attempting to grant RBAC permissions",
    "denied request",  # ValidatingAdmissionPolicy
    "denied the request",  # A webhook
    "violates PodSecurity",
    "security context constraint",
    "exceeded quota",
)


class CountersignError(Exception):
    """The base class of our exceptions."""


class ApiError(CountersignError):
    """The API server rejected a request, or could not be reached.

    ``code`` is the HTTP status code, or None if there was no complete response. ``reason`` is the
    ``reason`` of the ``Status`` (``NotFound``, ``Conflict`` …). ``retry_after`` is in seconds.
    Like ``OSError``, it becomes the subclass that fits its code, so handlers name what they expect.
    """

    def __new__(
        cls, *args: str, code: int | None = None, reason: str | None = None, **_: object
    ) -> Self:
        chosen = _class_of(code, reason) if cls is ApiError else cls
        return cast("Self", super().__new__(chosen, *args))

    def __init__(
        self,
        message: str,
        *,
        code: int | None = None,
        reason: str | None = None,
        retry_after: float | None = None,
    ) -> None:
        super().__init__(message)
        self.code = code
        self.reason = reason
        self.retry_after = retry_after


class ConflictError(ApiError):
    """A precondition does not hold, or an object to create already exists."""


class RefusedError(ApiError):
    """The API server has given an answer that a retry would not change."""


class AbsentError(RefusedError):
    """The object does not exist."""


class ForbiddenError(RefusedError):
    """Permissions, or an admission policy, do not allow the request."""


def _class_of(code: int | None, reason: str | None) -> type[ApiError]:
    match code:
        case 409:
            return ConflictError
        case None | 408 | 429 | 500 | 502 | 503 | 504:
            return ApiError
        case 403:
            return ForbiddenError
        case 404 if reason == "NotFound":  # A proxy, or an unknown path, gives the code alone.
            return AbsentError
        case _:
            return RefusedError


class NoAccountError(ForbiddenError):
    """The service account that an action runs as does not exist, or is being deleted."""

    def __init__(self, account: str) -> None:
        """``account`` is ``namespace/name``."""
        message = f"service account {account} does not exist"
        super().__init__(message, code=HTTPStatus.FORBIDDEN, reason="Forbidden")


class NotAllowedError(ForbiddenError):
    """The service account that an action runs as does not allow this operation."""

    def __init__(self, account: str, operation: str, allowed: str) -> None:
        """``allowed`` are the operations that the account allows."""
        message = f"Service account {account} allows only {allowed or 'nothing'}, not {operation}"
        super().__init__(message, code=HTTPStatus.FORBIDDEN, reason="Forbidden")


class ExpiredListError(ApiError):
    """The token for the next page of a list has expired, so the list has to be read again."""


class RejectedError(CountersignError):
    """The action is impossible or not allowed, so it is not retried.

    ``reason`` is the reason of the condition that reports it.
    """

    def __init__(self, reason: str, message: str) -> None:
        super().__init__(message)
        self.reason = reason


class StaleError(CountersignError):
    """The target has changed since the plan was approved."""


class ConfigError(CountersignError):
    """Invalid settings, or a file that cannot be read.

    The message never quotes values that may be secret.
    """


class StoreError(CountersignError):
    """The knowledge base cannot be read or written, or its settings are wrong."""


def is_transient(error: Exception) -> bool:
    """Whether a retry may succeed: there was no response, or the response asks for a retry."""
    return isinstance(error, ApiError) and not isinstance(error, RefusedError)


def is_denial(error: ApiError) -> bool:
    """Whether permissions or an admission policy have caused an error. Only its text shows that."""
    return any(phrase in str(error) for phrase in _DENIALS)
