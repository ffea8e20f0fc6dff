"""The service accounts and role bindings that ``setup`` creates, and an agent's configuration."""

import hashlib
import json
import os
import re
import shlex
from collections.abc import Sequence
from pathlib import Path

from countersign.cli.plugin import formats
from countersign.cli.plugin.options import ClusterOptions
from countersign.client.errors import ClientError
from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import ALLOWED_OPERATIONS, allowed_operations, listed, strings
from countersign.errors import AbsentError, ApiError, ConflictError
from countersign.schema.resources import DEFAULT_NAMESPACE, GIT_APPROVALS_LABEL, GROUP, INDEX_READER
from countersign.text.suggestions import suggested
lazy from countersign.cli.plugin.commands.access.grant_options import meaning_of, meanings
lazy from countersign.cli.plugin.output.screen import Screen
lazy from countersign.client.api import MANAGER, Client
lazy from countersign.cluster.connection import Call
lazy from countersign.cluster.transport.connecting import connect_as_user
lazy from countersign.cluster.transport.kubeconfig import KubeconfigError, read_context, with_token
lazy from countersign.operations.grants.grants import Grants, ResourceGrant
lazy from countersign.operations.model.roles import EXECUTOR, OBJECTS

_RBAC = "rbac.authorization.k8s.io"
PROPOSER = "countersign-proposer"
GRANTED_OPERATIONS = f"{GROUP}/granted-operations"
"""Tells the operations that were granted by name from the same ones that came with a kind."""
_DAY = 24 * 60 * 60
"""Seconds."""


def executor(namespace: str, grants: Grants, live: JsonObject | None = None) -> list[JsonObject]:
    """The service account that actions run as, its role bindings, and the roles of its resources.

    ``live`` is the current service account. The operations that it lists stay allowed. One without
    a list allows all, until ``grants`` names operations.
    """
    meaning, subject = meaning_of(grants), _subject(namespace, EXECUTOR)
    before = allowed_operations(live)
    labels = labels_of("executor")
    metadata: JsonObject = {"name": EXECUTOR, "namespace": namespace, "labels": labels}
    if live is None or before is not None or grants.allow:
        names = [*(before or ()), *(of.__name__ for of in meaning.operations)]
        metadata["annotations"] = {ALLOWED_OPERATIONS: ", ".join(dict.fromkeys(names))}
    account = {
        "apiVersion": "v1",
        "kind": "ServiceAccount",
        "metadata": metadata,
        # No pod uses the account; the operator impersonates it.
        "automountServiceAccountToken": False,
    }
    bindings = []
    for role in meaning.roles:
        name = {"name": role.cluster_role, "namespace": namespace, "labels": labels}
        if role.cluster_wide:
            name = {"name": f"{role.cluster_role}.{namespace}", "labels": labels}
        bindings.append(_binding(name, role.cluster_role, subject))
    for grant in grants.resources:
        bindings += _resource_role(namespace, grant, subject)
    return [account, *bindings]


def granted_by(binding: JsonObject, default: Sequence[str]) -> Sequence[str]:
    """Return the operations for which the role ``objects`` was bound, if that is recorded."""
    names = strings(binding, "metadata", "annotations").get(GRANTED_OPERATIONS)
    return default if names is None else [name.strip() for name in names.split(",")]


async def record_operations(
    client: Client, wanted: Sequence[JsonObject], grants: Grants, account: JsonObject | None
) -> None:
    """Add ``GRANTED_OPERATIONS`` to the binding of the role ``objects``, unless it is for all."""
    parts = [meanings()[name.lower()] for name in grants.allow]
    names = {of.__name__ for part in parts if OBJECTS in part.roles for of in part.operations}
    of_role = [of.__name__ for of in meanings()[OBJECTS.name].operations]
    for binding in (body for body in wanted if body["metadata"]["name"] == OBJECTS.cluster_role):
        if live := await existing(client, path_of(binding)):
            names |= {*granted_by(live, of_role)} & {*(allowed_operations(account) or ())}
        if not names.issuperset(of_role):
            text = ", ".join(name for name in of_role if name in names)
            binding["metadata"]["annotations"] = {GRANTED_OPERATIONS: text}


async def allow_git_approvals(client: Client) -> None:
    """Give the namespace the label with which an account that has all verbs records approvals."""
    path = ObjectPath("v1", "namespaces", None, client.namespace)
    patch = {"metadata": {"labels": {GIT_APPROVALS_LABEL: "true"}}}
    await client.connection.request(Call("PATCH", path.url, patch, PatchType.MERGE))


def _resource_role(namespace: str, grant: ResourceGrant, subject: JsonObject) -> list[JsonObject]:
    """Return the ClusterRole and the binding that grant access to a kind or an object.

    A protected namespace would not accept a Role.
    """
    name = grant.cluster_role(namespace)
    metadata = {"name": name, "labels": labels_of("grant")}
    role = {"apiVersion": f"{_RBAC}/v1", "kind": "ClusterRole", "metadata": metadata}
    place = {} if grant.is_cluster_wide(namespace) else {"namespace": namespace}
    return [{**role, "rules": grant.rules}, _binding(metadata | place, name, subject)]


def proposer(namespace: str, agent: str, *, view: bool = False) -> list[JsonObject]:
    """The service account of an agent, and the bindings that let it propose and ``view``."""
    metadata = {"name": agent, "namespace": namespace, "labels": labels_of("agent")}
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata}
    roles = {PROPOSER: PROPOSER} | ({"countersign-view": "view"} if view else {})
    bindings = [
        _binding({**metadata, "name": f"{prefix}.{agent}"}, role, _subject(namespace, agent))
        for prefix, role in roles.items()
    ]
    return [account, *bindings]


def group_binding(namespace: str, role: str, group: str) -> JsonObject:
    """The RoleBinding that gives a group a ClusterRole. Each role and group has its own name."""
    name = re.sub(r"[^A-Za-z0-9.:@_-]", "-", group)[:128]
    if name != group:  # Groups such as /sre and -sre must not share a binding.
        name += f"-{hashlib.sha256(group.encode(errors='replace')).hexdigest()[:8]}"
    metadata = {"name": f"{role}:{name}", "namespace": namespace, "labels": labels_of("group")}
    return _binding(metadata, role, {"apiGroup": _RBAC, "kind": "Group", "name": group})


def index_binding(namespace: str, subject: JsonObject) -> JsonObject:
    """The RoleBinding that lets a team's group or agent read the namespace index."""
    role = f"{INDEX_READER}:{namespace}"
    metadata = {"name": f"{role}.{subject['name']}", "labels": labels_of("agent")}
    if subject["kind"] == "Group":
        metadata = group_binding(namespace, role, subject["name"])["metadata"]
    binding = _binding(metadata | {"namespace": DEFAULT_NAMESPACE}, INDEX_READER, subject)
    binding["roleRef"]["kind"] = "Role"
    return binding


def labels_of(component: str) -> dict[str, str]:
    return {"app.kubernetes.io/name": "countersign", "app.kubernetes.io/component": component}


def _subject(namespace: str, account: str) -> JsonObject:
    return {"kind": "ServiceAccount", "name": account, "namespace": namespace}


def _binding(metadata: JsonObject, role: str, subject: JsonObject) -> JsonObject:
    """Return a binding to a ClusterRole; it is cluster-wide if ``metadata`` has no namespace."""
    return {
        "apiVersion": f"{_RBAC}/v1",
        "kind": "RoleBinding" if "namespace" in metadata else "ClusterRoleBinding",
        "metadata": metadata,
        "roleRef": {"apiGroup": _RBAC, "kind": "ClusterRole", "name": role},
        "subjects": [subject],
    }


def path_of(wanted: JsonObject) -> ObjectPath:
    """The path of a service account, a role or a role binding."""
    metadata, plural = wanted["metadata"], f"{wanted['kind'].lower()}s"
    return ObjectPath(wanted["apiVersion"], plural, metadata.get("namespace"), metadata["name"])


def executor_path(namespace: str) -> ObjectPath:
    return ObjectPath("v1", "serviceaccounts", namespace, EXECUTOR)


async def existing(client: Client, path: ObjectPath) -> JsonObject | None:
    """Read an object; None if it does not exist."""
    try:
        return await client.connection.request(Call("GET", path.url))
    except AbsentError:
        return None


class ManagedAccountError(ClientError):
    """Another program owns the account's list of operations."""


async def apply(client: Client, wanted: JsonObject) -> str:
    """Apply an object without overwriting fields of other managers. Returns what was done."""
    path = path_of(wanted)
    query = (("fieldManager", MANAGER),)
    try:
        after = await client.connection.request(
            Call("PATCH", path.url, wanted, PatchType.APPLY, query=query)
        )
    except ConflictError as error:
        live = await client.connection.request(Call("GET", path.url))
        names = allowed_operations(wanted) or []
        if not set(names) <= set(allowed_operations(live) or []):
            message = f"{formats.named(live)} is managed by another program."
            raise ManagedAccountError(message) from error
        if "rules" in wanted:
            raise ClientError(
                f"{formats.named(live)} already exists with different rules. Delete it first."
            ) from error
        if "subjects" in wanted and not binds_the_same(live, wanted):
            raise ClientError(
                f"{formats.named(live)} already exists with a different role or subject. Delete "
                "it, or create the binding under another name (--print shows the YAML)."
            ) from error
        return f"{formats.named(wanted)} already exists"
    return f"{formats.named(after)} applied"


def binds_the_same(live: JsonObject, wanted: JsonObject) -> bool:
    """Whether an existing role binding does the same as the wanted one."""
    [subject] = wanted["subjects"]
    # The default namespace of a subject is that of the RoleBinding.
    default = {"namespace": wanted["metadata"].get("namespace")}
    return bool(live.get("roleRef") == wanted["roleRef"]) and any(
        subject.items() <= (default | each).items() for each in listed(live, "subjects")
    )


# --- The configuration of an agent ----------------------------------------------------------------


def server_command(where: ClusterOptions, namespace: str, agent: str, file: Path | None) -> str:
    """The command of the agent's MCP server. It contains no secret."""
    # Some agents start it without most environment variables, and in another folder.
    kubeconfig = where.kubeconfig or os.environ.get("KUBECONFIG", "")
    several = os.pathsep in kubeconfig
    options = {
        "--kubeconfig": str(Path(kubeconfig).absolute()) if kubeconfig and not several else None,
        "--context": where.context,
        "--namespace": namespace,
        "--as": f"system:serviceaccount:{namespace}:{agent}",
    }
    if file is not None:
        options = {"--kubeconfig": str(file.absolute())}
    words = [word for name, value in options.items() if value for word in (name, value)]
    return suggested(shlex.join(["mcp", *words]), for_anyone=True)


async def credentials(client: Client, agent: str, where: ClusterOptions) -> JsonObject:
    """A kubeconfig with a new token of the agent."""
    path = ObjectPath("v1", "serviceaccounts", client.namespace, agent)
    review = {
        "apiVersion": "authentication.k8s.io/v1",
        "kind": "TokenRequest",
        "spec": {"expirationSeconds": _DAY},
    }
    answer = await client.connection.request(Call("POST", f"{path.url}/token", review))
    context = read_context(where.kubeconfig, where.context)
    return with_token(context, client.namespace, agent, answer["status"]["token"])


def save(file: Path, kubeconfig: JsonObject) -> None:
    """Write a new file that only the user can read."""
    try:
        file.parent.mkdir(mode=0o700, exist_ok=True)  # Such as ~/.kube.
        file.touch(mode=0o600, exist_ok=False)
        file.write_text(json.dumps(kubeconfig, indent=4), "utf-8")  # YAML includes JSON.
    except FileExistsError as error:
        raise ClientError(f"{file} already exists. To renew it, delete it first.") from error
    except OSError as error:
        raise ClientError(f"{file} cannot be written: {error.strerror}.") from error


async def warn_if_unusable(screen: Screen, file: Path) -> None:
    """Try an agent's kubeconfig, because a gateway may accept only its own credentials."""
    try:
        # Without patience, a 401 would be reported as an unavailable server.
        async with connect_as_user(str(file), timeout=10, patience=1) as (connection, _):
            await connection.request(Call("GET", "/api"))  # Open to all authenticated users.
    except (ApiError, KubeconfigError) as error:
        screen.info(
            ("warning: ", "bold yellow"),
            f"A request with {file} failed: {str(error).rstrip('.')}. If the server is a gateway "
            "that rejects service account tokens, use a context that reaches the API server "
            "directly, or omit --save (docs/guides/agents.md).",
        )
