"""Asks the API server whether a subject has a permission."""

import json
from collections.abc import Collection, Iterable
from http import HTTPStatus
from typing import Any

from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import listed, part
from countersign.errors import ApiError
from countersign.text.untrusted import clip

_API_VERSION = "authorization.k8s.io/v1"


async def is_allowed(connection: Connection, right: JsonObject, **subject: Any) -> bool:
    """Whether a subject has a permission (``resourceAttributes``). Raises ``ApiError``.

    The subject has a ``user``, ``groups`` or both; without one it is the connection's own user.
    """
    return _answer(await _review(connection, right, subject))


async def granting_groups(
    connection: Connection, right: JsonObject, groups: Iterable[str]
) -> list[str]:
    """Those of the user's ``groups`` through which RBAC grants a permission. Raises ``ApiError``.

    Only the reason of an access review tells that, and it names the first binding that applies.
    """
    reason = str((await _review(connection, right, {})).get("reason", ""))
    quoted = {group: json.dumps(group, ensure_ascii=False) for group in groups}
    return [group for group, name in quoted.items() if f" to Group {name}" in reason]


def _answer(status: JsonObject) -> bool:
    """Whether a review allows. Raises a transient ``ApiError`` if an authorizer has failed."""
    is_decided = status.get("allowed") or status.get("denied")
    if not is_decided and (error := status.get("evaluationError")):
        message = f"the permission could not be checked: {clip(str(error))}"
        raise ApiError(message, code=HTTPStatus.SERVICE_UNAVAILABLE)
    return status.get("allowed") is True


async def _review(connection: Connection, right: JsonObject, subject: JsonObject) -> JsonObject:
    kind = "SubjectAccessReview" if subject else "SelfSubjectAccessReview"
    spec = {"resourceAttributes": right, **subject}
    body = {"apiVersion": _API_VERSION, "kind": kind, "spec": spec}
    answer = await connection.request(Call("POST", f"/apis/{_API_VERSION}/{kind.lower()}s", body))
    return part(answer, "status")


async def account_may(api: Api, permission: JsonObject) -> bool:
    """Whether the service account of ``api`` has a permission. Raises ``ApiError``.

    The account does not have to exist.
    """
    spec = {"resourceAttributes": {key: value for key, value in permission.items() if value}}
    review = {"apiVersion": _API_VERSION, "kind": "SelfSubjectAccessReview", "spec": spec}
    path = ObjectPath(_API_VERSION, "selfsubjectaccessreviews", None)
    return _answer(part(await api.create(path, review, dry_run=True), "status"))


async def own_rules(api: Api, namespace: str) -> list[JsonObject]:
    """Return the RBAC rules that a service account has in a namespace. Raises ``ApiError``."""
    spec = {"namespace": namespace}
    review = {"apiVersion": _API_VERSION, "kind": "SelfSubjectRulesReview", "spec": spec}
    path = ObjectPath(_API_VERSION, "selfsubjectrulesreviews", None)
    return listed(part(await api.create(path, review, dry_run=True), "status"), "resourceRules")


def allows(
    rule: JsonObject, verbs: Collection[str], group: str, resource: str, name: str | None = None
) -> bool:
    """Whether an RBAC rule allows one of the verbs on an object, or on any object (None)."""
    _, slash, subresource = resource.partition("/")
    resources = {"*", resource, *([f"*/{subresource}"] if slash else [])}
    names = rule.get("resourceNames")
    return (
        not {"*", *verbs}.isdisjoint(rule.get("verbs") or ())
        and not {"*", group}.isdisjoint(rule.get("apiGroups") or ())
        and not resources.isdisjoint(rule.get("resources") or ())
        and (not names or name is None or name in names)
    )
