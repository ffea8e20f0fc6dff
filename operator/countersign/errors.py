"""The exceptions of this package.

Their messages are shown in the status of objects, so they explain what to do next.
"""

from http import HTTPStatus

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
_TRANSIENT_CODES = frozenset({408, 409, 429, 500, 502, 503, 504})


class CountersignError(Exception):
    """The base class of our exceptions."""


class ApiError(CountersignError):
    """The API server rejected a request, or could not be reached.

    ``code`` is the HTTP status code, or None if there was no complete response. ``reason`` is the
    ``reason`` of the ``Status`` (``NotFound``, ``Conflict`` …). ``retry_after`` is in seconds.
    """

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

    @property
    def not_found(self) -> bool:
        """Whether the object does not exist.

        The code 404 alone does not prove it: a proxy may have sent it, or the path may be unknown.
        """
        return self.code == HTTPStatus.NOT_FOUND and self.reason == "NotFound"

    @property
    def conflict(self) -> bool:
        """Whether a precondition does not hold, or an object to create already exists."""
        return self.code == HTTPStatus.CONFLICT


class NoAccountError(ApiError):
    """The service account that an action runs as does not exist, or is being deleted."""

    def __init__(self, account: str) -> None:
        """``account`` is ``namespace/name``."""
        message = f"service account {account} does not exist"
        super().__init__(message, code=HTTPStatus.FORBIDDEN, reason="Forbidden")


class NotAllowedError(ApiError):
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
    if isinstance(error, ExpiredListError):
        return True
    return isinstance(error, ApiError) and (error.code is None or error.code in _TRANSIENT_CODES)


def is_denial(error: ApiError) -> bool:
    """Whether permissions or an admission policy have caused an error. Only its text shows that."""
    return any(phrase in str(error) for phrase in _DENIALS)
