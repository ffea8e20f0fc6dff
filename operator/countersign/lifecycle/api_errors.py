"""Explains errors of the API server: why an operation fails, and what to change."""

from __future__ import annotations

import re
from http import HTTPStatus

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.cluster.interface import ServiceAccount
from countersign.cluster.kinds import resource_name
from countersign.cluster.objects import ALLOWED_OPERATIONS
from countersign.errors import ApiError, NoAccountError, NotAllowedError, RejectedError
from countersign.operations.model.operation import Operation
from countersign.operations.model.permissions import permissions_of
from countersign.operations.model.roles import EXECUTOR
from countersign.schema.resources import REQUEST_EXTRA
from countersign.text.untrusted import clip

_OPERATOR_FORBIDDEN = ("cannot impersonate", 'cannot get resource "serviceaccounts"')
"""Errors if the operator may not impersonate or read a service account."""
_UNKNOWN_FIELD = 'strict decoding error: unknown field "'
_FIELDS_LIMIT = 300
_REJECTIONS = (HTTPStatus.BAD_REQUEST, HTTPStatus.FORBIDDEN, HTTPStatus.UNPROCESSABLE_ENTITY)


def explanation(
    request: ApprovalRequest, operation: Operation, error: ApiError | RejectedError
) -> tuple[str, str]:
    """The reason for a condition and a message, for an error of planning or execution."""
    account = request.service_account
    if isinstance(error, RejectedError):
        return error.reason, str(error)
    if isinstance(error, NoAccountError | NotAllowedError):
        return "Forbidden", _explain_account(account, operation, error)
    if error.not_found:
        what = operation.one.described
        return "TargetNotFound", f"{what} was not found. Check the kind, name and namespace."
    if error.code == HTTPStatus.FORBIDDEN and _is_missing_permission(error, account):
        return "Forbidden", _explain_missing_permission(account, operation, error)
    if str(error).startswith(_UNKNOWN_FIELD):
        return "Invalid", _explain_unknown(operation, error)
    return _quote(request, error)


def _quote(request: ApprovalRequest, error: ApiError) -> tuple[str, str]:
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
    """Whether RBAC forbids it, not an admission policy or a webhook."""
    phrases = (f'User "{account.user}" cannot ', *_OPERATOR_FORBIDDEN)
    return any(phrase in str(error) for phrase in phrases)


def _elsewhere(account: ServiceAccount, operation: Operation) -> str | None:
    """What to do if the usual account of a namespace would have to change another one."""
    # An Apply has no target before its manifest is read.
    namespace = next((each.namespace for each in operation.all_targets), None)
    if account.name != EXECUTOR or namespace in (None, account.namespace):
        return None
    return (
        f"Propose it in namespace {namespace}, whose executor service account can be granted the "
        "permission."
    )


def _explain_account(account: ServiceAccount, operation: Operation, error: ApiError) -> str:
    is_default = account.name == EXECUTOR
    if isinstance(error, NotAllowedError):
        if instead := _elsewhere(account, operation):
            return f"{error}. {instead}"
        if is_default:
            return f"{error}. Ask an administrator to allow it: {_setup(account, operation)}."
        return (
            f"{error}. Ask an administrator to add it to the account's annotation "
            f"{ALLOWED_OPERATIONS}."
        )
    how = ""
    if is_default:
        how = f" ({_setup(account, operation)}, or manifests/samples/executor.yaml)"
    return (
        f"Service account {account} does not exist, so nothing can run as it. Ask an "
        f"administrator to create it{how}, then create a new request."
    )


def _setup(account: ServiceAccount, operation: Operation) -> str:
    """The command that creates the service account and allows it an operation."""
    return f"kubectl countersign setup -n {account.namespace} --allow {operation.type}"


def _explain_missing_permission(
    account: ServiceAccount, operation: Operation, error: ApiError
) -> str:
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
    if instead := _elsewhere(account, operation):
        return f"{error}. {instead}"
    resource = resource_name(operation.one.group_kind)
    if resource not in permissions_of(operation.role):
        verbs = ",".join(("get", "list", "watch", *operation.verbs))
        role = "role" if operation.one.namespace else "clusterrole"
        return (
            f"{error}. No built-in role has this permission. Ask an administrator to create one "
            f"and bind it to the account {account}: kubectl create {role} NAME --verb={verbs} "
            f"--resource={resource}"
        )
    bind = (
        f"{error}. Ask an administrator to bind service account {account} to a role that allows it"
    )
    if account.name == EXECUTOR:
        return (
            f"{bind}: {_setup(account, operation)}. manifests/samples/executor.yaml shows how "
            "without the plugin."
        )
    return f"{bind} (see kubectl get clusterroles -l app.kubernetes.io/component=executor)."
