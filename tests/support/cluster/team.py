"""A team's namespace to test in, and what its users do there: the requests that kubectl sends."""

import json
import re
import subprocess
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Literal

import yaml

from countersign.operations.model.permissions import all_roles, manifest
from devcluster import Cluster, OperatorProcess
from tests.support.cluster.caller import FORMS, Caller, place, request_object
from tests.support.cluster.roles import bind_team_roles
from tests.support.cluster.users import RBAC, wait_for
from tests.support.eventually import eventually, settled
from tests.support.objects.workloads import ROLLOUTS, is_ready, workload

JsonObject = dict[str, Any]
Look = Callable[[JsonObject], object]
Rights = Literal["sample", "all", "none"]

TERMINAL = {"Succeeded", "Failed", "Denied", "Expired", "Cancelled"}
EXECUTOR = "countersign-executor"
STAMP = "countersign.dev/executed"
_SAMPLE = Path("manifests/samples/executor.yaml")
_ALL = "all-operations"
_ALL_RULES = [
    *manifest(role)["rules"]
    for role in all_roles().values()
    if not (role.cluster_wide or role.is_for_kinds)
]
"""The built-in roles, which `test_ready_roles.py` tests one by one."""
_APPROVERS = ("carol", "erin")
"""Each of them may approve every risk level, and high risk requires both."""


@dataclass(frozen=True)
class Team:
    """One namespace."""

    cluster: Cluster
    namespace: str = field(default_factory=lambda: f"team-{uuid.uuid4().hex[:8]}")

    @classmethod
    def new(cls, cluster: Cluster, account: Rights | None = "sample", **fields: str) -> Team:
        """Create the namespace, the users' role bindings, and the executor service account.

        The account has the sample's permissions, all that built-in roles grant in a namespace, or
        none.
        """
        team = cls(cluster, **fields)
        team.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": team.namespace}})
        bind_team_roles(cluster, team.namespace)
        if account == "sample":
            team.create(*yaml.safe_load_all(_SAMPLE.read_text()))
        elif account is not None:
            about = {"name": EXECUTOR}
            team.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": about})
        if account == "all":  # One role takes a seventh of the requests that seven take.
            role = {"apiVersion": f"{RBAC}/v1", "kind": "Role", "metadata": {"name": _ALL}}
            binding = team.binding("RoleBinding", _ALL)
            binding["roleRef"]["kind"] = "Role"
            team.create({**role, "rules": _ALL_RULES}, binding)
        return team

    def clean_up(self) -> None:
        """Leave nothing that keeps an operator or a controller busy, or that others would meet.

        Not even the namespace is deleted: the controller manager makes ninety requests for one.
        """
        for kind in ("ApprovalRequest", "HorizontalPodAutoscaler"):
            self._admin.ask("DELETE", place(kind, self.namespace)).accepted()
        outside = [
            ("ClusterRoleBinding", f"{self.namespace}.countersign-can-nodes"),
            *(("Node", name) for name in self.nodes()),
        ]
        for kind, name in outside:
            answer = self._admin.delete(kind, "", name)
            assert not answer.there or answer.accepted()

    # --- Permissions --------------------------------------------------------------------------

    def allow(self, *operations: str) -> None:
        """Allow the executor service account these operations, and no others."""
        allowed = f"countersign.dev/operations={','.join(operations)}"
        self.kubectl("annotate", "--overwrite", "serviceaccount", EXECUTOR, allowed)

    def take_rights(self) -> None:
        """Revoke the executor service account's permissions, and wait until that takes effect."""
        self.delete("RoleBinding", "countersign-can-restart-and-scale")
        eventually(lambda: not self.has_rights(), what="the account's rights to be gone")

    def has_rights(self, namespace: str = "") -> bool:
        """Whether the executor service account may change Deployments, here or elsewhere."""
        account = f"system:serviceaccount:{self.namespace}:{EXECUTOR}"
        caller = self._admin.acting_as(account)
        return caller.may("patch", "deployments", namespace=namespace or self.namespace)

    def binding(self, kind: str, role: str) -> JsonObject:
        """A binding of the executor service account to a ClusterRole, with a predictable name."""
        name = role if kind == "RoleBinding" else f"{self.namespace}.{role}"
        account = {"kind": "ServiceAccount", "name": EXECUTOR, "namespace": self.namespace}
        return {
            "apiVersion": f"{RBAC}/v1",
            "kind": kind,
            "metadata": {"name": name},
            "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": role},
            "subjects": [account],
        }

    # --- Objects ------------------------------------------------------------------------------

    def by(self, user: str) -> Caller:
        """A user in this namespace."""
        return Caller(self.cluster, user)

    @property
    def _admin(self) -> Caller:
        return self.by("admin")

    def kubectl(
        self,
        *args: str,
        user: str = "admin",
        input: str | None = None,  # noqa: A002 - subprocess.run's own name for it
        check: bool = True,
    ) -> subprocess.CompletedProcess[str]:
        """kubectl in this namespace."""
        return self.cluster.kubectl(
            "-n", self.namespace, *args, user=user, input=input, check=check
        )

    def create(self, *objects: JsonObject, user: str = "admin") -> JsonObject:
        """Create objects, in this namespace if their kind has one. Returns the last one.

        What a service account is bound to is in force when this returns.
        """
        created: JsonObject = {}
        for body in objects:
            created = self.by(user).create(body, self.namespace).accepted()
            if "roleRef" in body and body["subjects"][0]["kind"] == "ServiceAccount":
                wait_for(self.cluster, created, self.namespace)
        return created

    def add(self, *objects: JsonObject) -> None:
        """Create objects, and wait until those that have pods are rolled out."""
        self.create(*objects)
        for body in objects:
            kind, name = body["kind"], body["metadata"]["name"]
            if kind in ROLLOUTS:
                if not body["spec"].get("paused"):
                    self.settled(name, kind)
            elif kind in ("Pod", "Node"):
                self.becomes(kind, name, is_ready, "to be ready")

    def get(self, kind: str, name: str) -> JsonObject:
        """One object, which must exist."""
        return self._admin.get(kind, self.namespace, name)

    def find(self, kind: str, name: str) -> JsonObject | None:
        """One object, or None."""
        return self._admin.find(kind, self.namespace, name)

    def every(self, kind: str, labels: str = "") -> list[JsonObject]:
        """All objects of a kind with these labels."""
        return self._admin.every(kind, self.namespace, labels)

    def patch(
        self,
        kind: str,
        name: str,
        body: Any,
        *,
        form: str = "merge",
        manager: str = "person",
        sub: str = "",
        user: str = "admin",
    ) -> JsonObject:
        """Change an object as a user."""
        path = place(kind, self.namespace, name, sub)
        answer = self.by(user).ask("PATCH", path, body, FORMS[form], fieldManager=manager)
        return answer.accepted()

    def delete(self, kind: str, name: str, **options: Any) -> None:
        """Delete an object and wait until it is gone."""
        uid = self.get(kind, name)["metadata"]["uid"]
        path = place(kind, self.namespace, name)
        self._admin.ask("DELETE", path, options or None).accepted()

        def gone() -> bool:
            found = self.find(kind, name)
            return found is None or found["metadata"]["uid"] != uid

        eventually(gone, what=f"{kind} {name} to be gone")

    def replace(self, kind: str, name: str) -> JsonObject:
        """Delete an object and create it again: the same in everything but its UID."""
        live = self.get(kind, name)
        self.delete(kind, name, gracePeriodSeconds=0)
        kept = {key: live["metadata"][key] for key in ("name", "labels") if key in live["metadata"]}
        body = {**live, "metadata": kept}
        body.pop("status", None)
        return self.create(body)

    def becomes(self, kind: str, name: str, is_so: Look, what: str) -> JsonObject:
        """Wait until an object meets a condition."""

        def look() -> JsonObject | None:
            found = self.find(kind, name)
            return found if found is not None and is_so(found) else None

        return eventually(look, what=f"{kind} {name} {what}")

    # --- Workloads and nodes ------------------------------------------------------------------

    def deploy(
        self, name: str = "web", *, replicas: int = 3, kind: str = "Deployment", **spec: Any
    ) -> None:
        """Create a workload; ``settled`` waits for it."""
        self.create(workload(kind, name, replicas=replicas, **spec))

    def settled(self, name: str = "web", kind: str = "Deployment") -> JsonObject:
        """Wait until a workload is rolled out and its controllers no longer touch it."""
        return settled(lambda: self.get(kind, name), what=f"{kind} {name}")

    def revisions(self, name: str = "web") -> int:
        """How many ReplicaSets, that is revisions, a Deployment has had."""
        return len(self.every("ReplicaSet", f"app={name}"))

    @property
    def node(self) -> str:
        """The name of this test's own node; if it has several, their names begin with it."""
        return f"node-of-{self.namespace}"

    def nodes(self) -> list[str]:
        """The nodes that exist."""
        names = (each["metadata"]["name"] for each in self.every("Node"))
        return [name for name in names if name.startswith(self.node)]

    # --- Requests -----------------------------------------------------------------------------

    def propose(self, name: str, *, user: str = "agent", **spec: Any) -> JsonObject:
        """Create an ApprovalRequest; ``requestedBy`` is filled in by the API server."""
        return self.create(request_object(name, **spec), user=user)

    def request(self, name: str) -> JsonObject:
        """The ApprovalRequest as it is now."""
        return self.get("ApprovalRequest", name)

    def requests(self) -> dict[str, JsonObject]:
        """Every ApprovalRequest, by name."""
        return {item["metadata"]["name"]: item for item in self.every("ApprovalRequest")}

    def when(self, name: str, is_so: Look, what: str = "to come so far") -> JsonObject:
        """Wait until a request's status satisfies ``is_so``. Returns the status."""
        last: JsonObject = {}

        def look() -> JsonObject | None:
            last.update(self.request(name))
            return last if is_so(last.get("status") or {}) else None

        try:
            return eventually(look, what=f"{name} {what}")["status"]  # type: ignore[no-any-return]
        except AssertionError as error:
            found = {"spec": last["spec"], "status": last.get("status")}
            raise AssertionError(f"{error}; it is {json.dumps(found, indent=1)}") from None

    def planned(self, name: str, revision: int = 1) -> JsonObject:
        """Wait until a request has a plan, of that revision at least. Returns the status."""

        def is_so(status: JsonObject) -> bool:
            has_plan = condition(status, "Planned").get("status") == "True"
            assert has_plan or status.get("phase") not in TERMINAL, status.get("message")
            return has_plan and status["plan"]["revision"] >= revision

        return self.when(name, is_so, f"to have plan {revision}")

    def sign(
        self, name: str, *, user: str = "alice", decision: str = "Approve", **entry: Any
    ) -> None:
        """Server-side apply of the user's own entry; its plan is filled in by the API server."""
        signature = {"signer": user, "decision": decision, **entry}
        body = request_object(name, signatures=[signature])
        self.by(user).apply(body, self.namespace, manager=user).accepted()

    def approve(self, name: str) -> None:
        """Give the current plan as many approvals as its risk requires."""
        status = self.request(name)["status"]
        for user in _APPROVERS[: status["requiredSignatures"]]:
            self.sign(name, user=user, plan=status["plan"]["digest"])

    def ended(self, name: str, *, recorded: bool = True) -> JsonObject:
        """Wait until a request is in a terminal phase and recorded. Returns the status."""

        def is_so(status: JsonObject) -> bool:
            written = condition(status, "Recorded").get("status", "True") == "True"
            return status.get("phase") in TERMINAL and (written or not recorded)

        return self.when(name, is_so, "to end")

    def executed(self, name: str, *, user: str = "", **spec: Any) -> JsonObject:
        """Propose, approve the plan as this user only, wait for the end, and return the status."""
        self.propose(name, **spec)
        self.planned(name)
        if user:
            self.sign(name, user=user)
        else:
            self.approve(name)
        return self.ended(name)

    def all_ended(self) -> dict[str, JsonObject]:
        """Wait until every request is in a terminal phase."""

        def look() -> dict[str, JsonObject] | None:
            found = self.requests()
            phases = [item.get("status", {}).get("phase") for item in found.values()]
            return found if all(phase in TERMINAL for phase in phases) else None

        return eventually(look, what="every request to end")

    def events(self, request: str) -> list[JsonObject]:
        """The Events about one request."""
        return [item for item in self.every("Event") if item["regarding"]["name"] == request]

    def reasons(self, request: str) -> list[str]:
        """The reasons of its Events."""
        return [event["reason"] for event in self.events(request)]

    def assert_event(self, request: str, reason: str) -> None:
        """Wait for an Event with this reason, which is posted after the status that it is about."""
        eventually(lambda: reason in self.reasons(request), what=f"an Event {reason}")

    def assert_events(self, request: str, *reasons: str) -> None:
        """Wait for the Events with these reasons, and assert that they are all, in this order."""
        for reason in reasons:
            self.assert_event(request, reason)
        assert self.reasons(request) == list(reasons), self.reasons(request)

    def wide_row(self, request: str) -> dict[str, str]:
        """The cells of a request in ``kubectl get -o wide``, by heading."""
        headings, row = self.kubectl("get", "approval", request, "-o", "wide").stdout.splitlines()
        columns = re.finditer(r"(\S+) *", headings.ljust(len(row)))
        return {column[1]: row[column.start() : column.end()].strip() for column in columns}

    def knowledge(self, uid: str) -> JsonObject:
        """The knowledge entry of a request, by its UID, or {}."""
        maps = self._admin.every("ConfigMap", labels="countersign.dev/store=knowledge")
        texts = [each["data"][uid] for each in maps if uid in (each.get("data") or {})]
        return json.loads(texts[0]) if texts else {}


@contextmanager
def temporary_team(
    cluster: Cluster, operator: OperatorProcess, account: Rights | None = "sample"
) -> Iterator[Team]:
    """A new team that the shared operator serves. It leaves later tests nothing that is active.

    If the operator has exited, this test fails with its log, and later tests get a new one.
    """
    if not operator.alive():
        log = operator.tail()
        operator.restart()
        raise AssertionError(f"the operator has exited during an earlier test:\n{log}")
    team = Team.new(cluster, account)
    try:
        yield team
    finally:
        team.clean_up()


def condition(status: JsonObject, kind: str) -> JsonObject:
    """One condition of a status, or {}."""
    return next((c for c in status.get("conditions") or [] if c["type"] == kind), {})
