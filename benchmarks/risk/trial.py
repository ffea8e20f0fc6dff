"""Proposes each case of a sample to a real operator, and records the plan's risk.

No request is approved, and no controller runs, so nothing that a manifest names is ever started.
"""

import asyncio
import json
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Final, Literal

import yaml

from benchmarks.risk import team
from benchmarks.risk.kinds import KINDS
from benchmarks.risk.sample import Case
from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.cli.plugin.inputs.action_source import ActionSource
from countersign.cli.plugin.options import ClusterOptions
from countersign.client import proposals, waiting
from countersign.client.api import Client, connect
from countersign.client.errors import ClientError
from countersign.client.goal import Goal
from countersign.client.person import Tier
from countersign.client.transport.decoding import read
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.errors import ApiError
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.schema.resources import API_VERSION, PLURAL
from devcluster import Cluster

Way = Literal["new", "kubectl", "argocd"]
"""How the object was deployed before the proposal; ``new`` if it was not."""
INVALID: Final = "Invalid"
"""In place of a phase: the API server rejects the manifest from kubectl too."""
NOT_SENT: Final = "NotSent"
"""In place of a phase: the plugin or the API server rejected the request."""

_ARGO_CD: Final = "argocd-controller"
_KUBECTL: Final = "kubectl-client-side-apply"
_ARGO_CD_EVERY: Final = 3
_NAMESPACES: Final = ["shop-1", "shop-2"]
"""Each has one case at a time, because many objects have the same name."""
_PLAN_SECONDS: Final = 120


@dataclass(frozen=True)
class Outcome:
    """What became of a proposal. ``reason`` and ``rejection`` are those of a request that ended."""

    phase: str
    risk: str | None = None
    risk_reasons: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    reason: str | None = None
    rejection: str | None = None
    is_approvable: bool = False
    needed_force: bool = False


@dataclass(frozen=True)
class Result:
    """``outcome.is_approvable`` assumes that the team has allowed the kind."""

    case: Case
    way: Way
    is_kind_allowed: bool
    outcome: Outcome


async def run(cluster: Cluster, folder: Path, cases: list[Case]) -> list[Result]:
    allowed = team.set_up(cluster, _NAMESPACES)
    cluster.start_operator()
    edits = [case for case in cases if case.change == "edit"]
    work: list[tuple[Case, Way]] = [(case, "new") for case in cases if case.change == "new"]
    work += [(case, "kubectl") for case in edits]
    work += [(case, "argocd") for case in edits[::_ARGO_CD_EVERY]]
    outcomes: dict[tuple[Case, Way], Outcome] = {}
    kubeconfig, [approvers] = str(cluster.kubeconfig), team.TEAM["approvers"]

    async def work_in(namespace: str, left: Iterator[tuple[Case, Way]]) -> None:
        place = (kubeconfig, team.DEPLOYER, namespace)
        async with (
            connect(*place) as admin,
            connect(*place, user="dana", groups=team.TEAM["proposers"][:1]) as developer,
            connect(*place, user="sam", groups=[approvers["group"]]) as approver,
        ):
            trial = _Trial(cluster, folder, admin, developer, approver)
            for case, way in left:
                outcomes[case, way] = await trial.outcome(case, way)

    shared = iter(work)
    await asyncio.gather(*(work_in(namespace, shared) for namespace in _NAMESPACES))
    return [Result(case, way, case.kind in allowed, outcomes[case, way]) for case, way in work]


@dataclass(frozen=True)
class _Trial:
    """The users of one namespace."""

    cluster: Cluster
    folder: Path
    admin: Client
    developer: Client
    approver: Client

    async def outcome(self, case: Case, way: Way) -> Outcome:
        """Deploy the old version, propose the new one, and leave the namespace empty."""
        if case.old and (error := await self._deploy(case.old, way)):
            return Outcome(INVALID, rejection=error)
        found = await self._propose(case, force=False)
        if found.reason == "Conflict":
            found = replace(await self._propose(case, force=True), needed_force=True)
        if found.rejection and (error := await self._kubectl_error(case.new, way)):
            found = Outcome(INVALID, rejection=error)
        if case.old:
            await self._delete(case)
        return found

    async def _deploy(self, file: str, way: Way) -> str | None:
        """Create an object as ``kubectl apply`` or Argo CD does. Returns the API server's error.

        Starting kubectl for each case would take longer than everything else.
        """
        manifest, path = self._read(file)
        query = (("fieldValidation", "Strict"),)
        if way == "argocd":
            call = Call("PATCH", path.url, manifest, PatchType.APPLY)
        else:
            call = Call("POST", replace(path, name="").url, _with_last_applied(manifest))
        manager = ("fieldManager", _ARGO_CD if way == "argocd" else _KUBECTL)
        try:
            await self.admin.connection.request(replace(call, query=(*query, manager)))
        except ApiError as error:
            return str(error)
        return None

    async def _kubectl_error(self, file: str, way: Way) -> str | None:
        """Why the API server would reject a file from ``kubectl apply`` too."""
        words = ("apply", "--dry-run=server", "--filename", self.folder / file)
        how = ("--server-side", f"--field-manager={_ARGO_CD}") if way == "argocd" else ()
        place = f"--namespace={self.admin.namespace}"
        done = await asyncio.to_thread(self.cluster.kubectl, *words, *how, place, check=False)
        return done.stderr.strip() if done.returncode else None

    async def _propose(self, case: Case, *, force: bool) -> Outcome:
        source = ActionSource(file=[str(self.folder / case.new)], force_conflicts=force)
        try:
            body = source.read(
                None, {}, None, ClusterOptions(namespace=self.developer.namespace)
            ).body
            created = read((await proposals.propose_once(self.developer, body)).item)
        except (ClientError, ApiError) as error:
            return Outcome(NOT_SENT, rejection=str(error))
        request = await waiting.wait(self.developer, created, Goal.PLANNED, _PLAN_SECONDS)
        # An open request would be returned for the next case with the same manifest.
        path = ObjectPath(API_VERSION, PLURAL, self.admin.namespace, request.metadata.name)
        await self.admin.connection.request(Call("DELETE", path.url))
        return await self._judged(request)

    async def _judged(self, request: ApprovalRequest) -> Outcome:
        status, has_ended = request.status, request.phase.terminal
        tiers = [Tier(status.risk_level, self.approver.namespace)] if status.risk_level else []
        may_approve = request.phase is Phase.PENDING and bool(await self.approver.may_sign(tiers))
        is_rejected = has_ended and request.phase is not Phase.SUCCEEDED
        failed = (each.reason for each in status.conditions if each.status == "False")
        return Outcome(
            phase=request.phase,
            risk=status.risk_level,
            risk_reasons=list(status.plan.risk_reasons if status.plan else ()),
            warnings=list(status.plan.warnings if status.plan else ()),
            reason=next(failed, None) if is_rejected else None,
            rejection=status.message if is_rejected else None,
            is_approvable=may_approve,
        )

    async def _delete(self, case: Case) -> None:
        url, send = self._read(case.new)[1].url, self.admin.connection.request
        await send(Call("DELETE", url, {"propagationPolicy": "Background"}))
        with suppress(ApiError):  # It is gone, unless it has finalizers.
            await send(Call("PATCH", url, {"metadata": {"finalizers": None}}, PatchType.MERGE))

    def _read(self, file: str) -> tuple[JsonObject, ObjectPath]:
        """A manifest, and its path in the namespace. As in kubectl, dates become text."""
        parsed = yaml.load((self.folder / file).read_text(), yaml.CSafeLoader)
        manifest: JsonObject = json.loads(json.dumps(parsed, default=lambda day: day.isoformat()))
        manifest["metadata"]["namespace"] = self.admin.namespace
        where = (KINDS[manifest["kind"]].plural, self.admin.namespace, manifest["metadata"]["name"])
        return manifest, ObjectPath(manifest["apiVersion"], *where)


def _with_last_applied(manifest: JsonObject) -> JsonObject:
    """The object with kubectl's copy of its manifest."""
    metadata = manifest["metadata"] | {"annotations": manifest["metadata"].get("annotations") or {}}
    copy = json.dumps(manifest | {"metadata": metadata}, sort_keys=True, separators=(",", ":"))
    annotations = metadata["annotations"] | {LAST_APPLIED: f"{copy}\n"}
    return manifest | {"metadata": metadata | {"annotations": annotations}}
