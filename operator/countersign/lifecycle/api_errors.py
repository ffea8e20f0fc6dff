"""Explains errors of the API server: why an operation fails, and what to change."""

import re
from http import HTTPStatus

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.cluster.interface import ServiceAccount
from countersign.cluster.objects import ALLOWED_OPERATIONS
from countersign.errors import (
    AbsentError,
    ApiError,
    ForbiddenError,
    NoAccountError,
    NotAllowedError,
    RejectedError,
)
from countersign.operations.model.operation import Operation
from countersign.operations.model.roles import EXECUTOR
from countersign.schema.resources import REQUEST_EXTRA
from countersign.text.untrusted import clip

_OPERATOR_FORBIDDEN = ("cannot impersonate", 'cannot get resource "serviceaccounts"')
"""Errors if the operator may not impersonate or read a service account."""
_ESCALATION = "is attempting to grant RBAC permissions not currently held"
_UNKNOWN_FIELD = 'strict decoding error: unknown field "'
_MISSING_PERMISSION = re.compile(
    r'cannot (\w+) resource "([^"]+)" in API group "([^"]*)" '
    r'(?:in the namespace "([^"]+)"|at the cluster scope)$'
)
_FIELDS_LIMIT = 300
_REJECTIONS = (HTTPStatus.BAD_REQUEST, HTTPStatus.FORBIDDEN, HTTPStatus.UNPROCESSABLE_ENTITY)


def explanation(
    request: ApprovalRequest, operation: Operation, error: ApiError | RejectedError
) -> tuple[str, str]:
    """Return a condition's reason and a message for users, for a failed plan or step.

    ``planning/missing_permissions.py`` adds how to grant a permission to the default account.
    """
    account = request.service_account
    if isinstance(error, RejectedError):
        return error.reason, str(error)
    if isinstance(error, NoAccountError | NotAllowedError):
        return "Forbidden", _explain_account(request, error)
    if isinstance(error, AbsentError):
        what = operation.one.described
        return "TargetNotFound", f"{what} was not found. Check the kind, name and namespace."
    if isinstance(error, ForbiddenError) and _is_missing_permission(error, account):
        return "Forbidden", _explain_missing_permission(request, operation, error)
    if str(error).startswith(_UNKNOWN_FIELD):
        return "Invalid", _explain_unknown(operation, error)
    return _quote_api_server(request, error)


def _quote_api_server(request: ApprovalRequest, error: ApiError) -> tuple[str, str]:
    """Return a reason and a message that quote an error which has no better explanation."""
    if error.code in _REJECTIONS:
        reason = "DryRunBlocked" if request.phase is Phase.PENDING else "Blocked"
        return reason, f"The API server rejected the change: {error}"
    return "Invalid", f"The API server cannot process the change: {error}"


def _explain_unknown(operation: Operation, error: ApiError) -> str:
    """Name the fields that the API server would otherwise drop, and how to find the right ones."""
    fields = re.findall(r'unknown field "((?:[^"\\]|\\.)*)"', str(error))
    parents = re.sub(r"\[[0-9]+\]", "", fields[0] if fields else "").split(".")[:-1]
    return (
        f"The API server does not know {clip(', '.join(fields), _FIELDS_LIMIT)} of "
        f"{operation.one.described}. Check the spelling (kubectl explain "
        f"{'.'.join((operation.one.kind.lower(), *parents))} lists the fields)."
    )


def _is_missing_permission(error: ApiError, account: ServiceAccount) -> bool:
    """Whether an error comes from RBAC, and not from an admission policy or a webhook."""
    phrases = (f'User "{account.user}" cannot ', _ESCALATION, *_OPERATOR_FORBIDDEN)
    text = str(error)
    return "denied request:" not in text and any(phrase in text for phrase in phrases)


def _explain_account(request: ApprovalRequest, error: ApiError) -> str:
    """Explain that the service account does not exist, or does not allow the operation."""
    if isinstance(error, NotAllowedError):
        advice = f"Ask an administrator to add it to the account's annotation {ALLOWED_OPERATIONS}."
        return _with_next_step(request, f"{error}.", advice)
    return _with_next_step(
        request,
        f"Service account {request.service_account} does not exist, so nothing can run as it.",
        "Ask an administrator to create it, then create a new request.",
    )


def _explain_missing_permission(
    request: ApprovalRequest, operation: Operation, error: ApiError
) -> str:
    """Explain which permission the service account or the operator lacks, and what to do."""
    account = request.service_account
    if _ESCALATION in str(error):
        return (
            f"Service account {account} can grant only permissions that it has, and "
            f"{operation.one.described} would grant others."
        )
    if REQUEST_EXTRA in str(error):
        return (
            "The operator's ClusterRole is from an earlier version. Apply the manifests of this "
            "version (docs/getting-started/install.md), then create a new request."
        )
    if account.user not in str(error):
        return (
            f"The operator is not allowed to impersonate service account {account}. Allow it in "
            "that namespace with the verbs get and impersonate on the account "
            "(manifests/samples/other-executor.yaml shows how), or name another one in "
            "spec.serviceAccountName."
        )
    advice = (
        f"Ask an administrator to bind service account {account} to a role that allows it (see "
        "kubectl get clusterroles -l app.kubernetes.io/component=executor)."
    )
    return _with_next_step(request, _without_jargon(error, account), advice)


def _without_jargon(error: ApiError, account: ServiceAccount) -> str:
    """Shorten the API server's sentence on a missing permission, if it has the usual form."""
    if (found := _MISSING_PERMISSION.search(str(error))) is None:
        return f"{error}."
    verb, resource, group, namespace = found.groups()
    name = f"{resource}.{group}" if group else resource
    place = f" in {namespace}" if namespace else ""
    return (
        f"Service account {account} does not have permission to {verb} {name}{place} (Forbidden)."
    )


def _with_next_step(request: ApprovalRequest, problem: str, for_other_account: str) -> str:
    """Append to a problem what the user should do, which depends on the service account.

    An account other than the default gets ``for_other_account``. For the default account, a running
    request gets the advice to propose it again. A pending one gets nothing here, because planning
    adds the exact grants.
    """
    if request.service_account.name != EXECUTOR:
        return f"{problem} {for_other_account}"
    if request.phase is Phase.PENDING:
        return problem
    return f"{problem} Propose it again to see what an administrator has to grant."
