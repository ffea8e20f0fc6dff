"""Errors whose messages tell users what to do, also for errors of the API server."""

import re
from http import HTTPStatus

from countersign.client.admission_phrases import MISSING_PERMISSION
from countersign.errors import LOGIN_FAILED, ApiError, CountersignError, ForbiddenError
from countersign.schema.resources import INSTALL_COMMAND

_DENIED = re.compile(r"denied request: (.*)", re.DOTALL)
_FORBIDDEN = re.compile(
    r'User "(?P<who>.*?)" cannot (?P<verb>\S+) resource "(?P<what>\S+?)" in API group "\S*?"'
    r'(?: in the namespace "(?P<where>\S+?)")?'
)
_UNTRUSTED = re.compile(r"(?:certificate verify failed|verify certificate): (.*?)\.?(?: \(_ssl|$)")
_UNKNOWN_FIELD = re.compile(r"strict decoding error: (.*)", re.DOTALL)
_INVALID = re.compile(r'^\S+ "[^"]*" is (?:invalid|forbidden): (.*)', re.DOTALL)
_ROLES = {
    "create": "countersign-proposer",
    "patch": "countersign-approver-RISK (to approve) or countersign-proposer (to cancel)",
    "get": "countersign-viewer (to read) or countersign-approver-RISK (to approve)",
    "list": "countersign-viewer",
    "watch": "countersign-viewer",
}
_NOT_INSTALLED = (
    "Countersign is not installed in this cluster: it has no ApprovalRequests. Install it with "
    f"{INSTALL_COMMAND}, or choose another --context."
)
_KNOWLEDGE = (
    "The knowledge base is stored there. Ask an administrator to bind its Role: kubectl create "
    "rolebinding NAME -n {where} --role=countersign-knowledge-reader --user={who}. If the "
    "operator runs in another namespace, use kubectl countersign search --operator-namespace."
)


class ClientError(CountersignError):
    """The command was rejected because of its input, a missing permission or a changed plan.

    ``hint`` suggests a command. The web UI has buttons instead, and shows only ``problem``.
    """

    def __init__(self, problem: str = "", *, hint: str = "") -> None:
        super().__init__(f"{problem} {hint}" if hint else problem)
        self.problem = problem


class DeclinedError(ClientError):
    """The user has answered no. Scripts get the status of a rejection, but nothing is wrong."""

    def __init__(self, *, hint: str = "") -> None:
        super().__init__("Nothing was submitted.", hint=hint)


class NotFoundError(ClientError):
    """The object does not exist, or Countersign is not installed."""


class UnreachableError(ClientError):
    """The API server or the database does not respond or rejects the credentials."""


class CredentialsError(UnreachableError):
    """The kubeconfig cannot be used, or the API server does not accept its credentials."""


class UnknownClusterError(ClientError):
    """A command names a cluster, but the user cannot read whether a context leads there."""


class WaitTimeoutError(ClientError):
    """The request did not reach the goal in time."""


class UnsuccessfulError(ClientError):
    """The request ended without success."""


def from_api_error(error: ApiError, server: str) -> ClientError:
    """Explain an error of the API server, whose URL is ``server``."""
    text = str(error)
    match error.code:
        case None:
            return UnreachableError(_unreachable(text, server))
        case HTTPStatus.UNAUTHORIZED:
            return _unauthorized(error, server)
        case HTTPStatus.NOT_FOUND:
            check = f"{text.rstrip('.')}. Check the name."
            return NotFoundError(_NOT_INSTALLED if not_installed(error) else check)
        case HTTPStatus.FORBIDDEN:
            return ClientError(_forbidden(text))
        case code if code >= HTTPStatus.INTERNAL_SERVER_ERROR or (
            code == HTTPStatus.TOO_MANY_REQUESTS
        ):
            return UnreachableError(
                f"The API server is temporarily unable to handle the request: {text.rstrip('.')}. "
                "Try again."
            )
        case _:
            return ClientError(_sentence(text))


def not_installed(error: ApiError) -> bool:
    """Whether the API server has no such kind, not only no such object."""
    text = str(error)
    return "could not find the requested resource" in text or "page not found" in text


def lacks_permission(error: ApiError) -> bool:
    """Whether RBAC forbids it, or an admission policy that checks a permission."""
    text = str(error)
    is_missing = _FORBIDDEN.search(text) is not None or MISSING_PERMISSION in text
    return isinstance(error, ForbiddenError) and is_missing


def _unauthorized(error: ApiError, server: str) -> UnreachableError:
    if error.reason == LOGIN_FAILED:
        return UnreachableError(f"Authentication failed: {error}")
    return CredentialsError(
        f"The API server {server} does not accept your credentials; they may have expired.",
        hint="Log in again, or choose another --context.",
    )


def _unreachable(text: str, server: str) -> str:
    if untrusted := _UNTRUSTED.search(text):
        return (
            f"The certificate of the API server {server} is not trusted: {untrusted[1]}. Check the "
            "certificate-authority of the kubeconfig, or choose another --context."
        )
    return (
        f"The API server {server} cannot be reached ({text.rpartition(': ')[2]}). Check the "
        "network, or choose another --context."
    )


def _forbidden(text: str) -> str:
    found = _FORBIDDEN.search(text)
    if found is None or _DENIED.search(text):
        return _sentence(text)
    where = f" in namespace {found['where']}" if found["where"] else ""
    rejection = f"{found['who']} may not {found['verb']} {found['what']}{where}."
    if found["what"] == "configmaps":
        return f"{rejection} {_KNOWLEDGE.format(**found.groupdict())}"
    if found["verb"].startswith("impersonate"):  # The server in the cluster, for an agent.
        return f"{rejection} See docs/guides/agents.md for how an administrator can allow it."
    role = _ROLES.get(found["verb"])
    if role is None or not found["what"].startswith("approvalrequests"):
        return f"{rejection} Ask an administrator for this permission."
    return f"{rejection} This requires a role such as {role}."


def _sentence(text: str) -> str:
    """The message of an admission policy or schema without what the API server adds to it."""
    found = _DENIED.search(text) or _UNKNOWN_FIELD.search(text) or _INVALID.search(text)
    message = (found[1] if found else text).strip()
    return message if message.endswith((".", "!", ")")) else f"{message}."
