"""SuspendFlux, ResumeFlux and ReconcileFlux: like the commands of ``flux``.

Flux applies manifests from Git, an OCI registry or a Helm repository. It ignores an object while
its ``spec.suspend`` is set. When the annotation ``reconcile.fluxcd.io/requestedAt`` changes, it
reconciles the object immediately, and then copies the value to ``status.lastHandledReconcileAt``.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Annotated

from pydantic import Field

from countersign.cluster.interface import Api, JsonObject, PatchType
from countersign.cluster.objects import listed, number, part, strings
from countersign.errors import RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.patch_operation import DRY_RUN, PatchOperation, SwitchOperation
from countersign.operations.bases.stamp import path_of
from countersign.operations.model.affected_pods import NO_PODS, AffectedPods, of_unknown_kind
from countersign.operations.model.change import APPROVAL_TIME, Change
from countersign.operations.model.command import Command
from countersign.operations.model.operation import Draft, Operation, register
from countersign.operations.model.outcome import Outcome, Progress, StepContext
from countersign.operations.model.parameters import Flag, Parameters
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason, Risk
from countersign.operations.model.roles import Role
from countersign.operations.model.target import Target
from countersign.schema.models import format_time
from countersign.text.untrusted import clip

REQUESTED_AT = "reconcile.fluxcd.io/requestedAt"
_FORCE_AT, _RESET_AT = "reconcile.fluxcd.io/forceAt", "reconcile.fluxcd.io/resetAt"
_SOURCES = "source.toolkit.fluxcd.io/v1"
_KINDS = {
    "kustomization": ("Kustomization", "kustomize.toolkit.fluxcd.io/v1"),
    "helmrelease": ("HelmRelease", "helm.toolkit.fluxcd.io/v2"),
    "source git": ("GitRepository", _SOURCES),
    "source oci": ("OCIRepository", _SOURCES),
    "source helm": ("HelmRepository", _SOURCES),
    "source chart": ("HelmChart", _SOURCES),
    "source bucket": ("Bucket", _SOURCES),
    "image repository": ("ImageRepository", "image.toolkit.fluxcd.io/v1"),
    "image update": ("ImageUpdateAutomation", "image.toolkit.fluxcd.io/v1"),
}
"""The kinds by their names on the command line."""
_WAITS = ("DependencyNotReady", "SourceNotReady", "HealthCheckCanceled")
"""Reasons why an object is not ready, and Flux tries again within seconds."""
_ALIASES = {"ks": "kustomization", "hr": "helmrelease"}


def _command(verb: str) -> Command:
    return Command(verb, program="flux", namespace="flux-system", selector=False)


class _FluxOperation(PatchOperation):
    kinds = tuple(f"{kind}.{version.partition('/')[0]}" for kind, version in _KINDS.values())
    role = Role(
        "flux",
        "Suspend, resume and reconcile Flux objects. RBAC treats each of these as a `patch`.",
    )
    form = PatchType.MERGE

    @classmethod
    def read_objects(cls, words: Sequence[str]) -> Sequence[str]:
        """Read ``kustomization app``, ``source git app`` and ``ks/app``."""
        first, slash, _ = words[0].partition("/") if words else ("", "", "")
        if slash:
            return [f"{_named(each.partition('/')[0])}/{each.partition('/')[2]}" for each in words]
        length = 2 if first in ("source", "image") else 1
        names = words[length:]
        kind = _named(" ".join(words[:length]))
        return [f"{kind}/{name}" for name in names] if names else [kind]

    @classmethod
    def write_objects(cls, targets: Sequence[Target]) -> list[str] | None:
        words = next(each for each, (kind, _) in _KINDS.items() if kind == targets[0].kind)
        names = [each.name for each in targets if each.name]
        return [*words.split(), *names]

    def check(self, live: JsonObject) -> None:
        """Reject objects that Flux does not reconcile, as they would never report completion."""
        if self.one.kind == "HelmRepository" and part(live, "spec").get("type") == "oci":
            raise RejectedError(
                "Unsupported",
                f"{self.one.described} is of type oci. Flux does not poll it, so it cannot be "
                "suspended or reconciled. Specify the HelmRelease instead.",
            )

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        """The condition Ready, after Flux has seen the change."""
        status = part(live, "status")
        requested = strings(live, "metadata", "annotations").get(REQUESTED_AT)
        ready = next((c for c in listed(status, "conditions") if c.get("type") == "Ready"), {})
        # After a failure, only the condition has the new generation.
        seen = max(number(status, "observedGeneration"), number(ready, "observedGeneration"))
        is_handled = not requested or status.get("lastHandledReconcileAt") == requested
        if seen < number(live["metadata"], "generation") or not is_handled:
            return Progress("underway", "Flux has not reconciled it yet")
        message = clip(str(ready.get("message") or "Flux reports no status message"), 300)
        if ready.get("status") == "True":
            return Progress("done", message)
        has_failed = ready.get("status") == "False" and ready.get("reason") not in _WAITS
        return Progress("degraded" if has_failed else "underway", message)


def _named(words: str) -> str:
    """Return a kind as ``Kind.version.group``, which is unambiguous on every cluster."""
    kind = _KINDS.get(_ALIASES.get(words, words))
    kind = kind or next(
        (each for each in _KINDS.values() if each[0].lower() == words.lower()), None
    )
    if kind is None:
        known = ", ".join(_KINDS)
        message = f'"{clip(words, 40)}" is not a kind that Flux can suspend or reconcile.'
        raise RejectedError("Unsupported", f"{message} Write one of {known}.")
    group, _, version = kind[1].partition("/")
    return f"{kind[0]}.{version}.{group}"


@register
class SuspendFlux(SwitchOperation, _FluxOperation):
    """Like ``flux suspend``: changes in Git are no longer applied."""

    headline = Phrase("Suspend {name}")
    command = _command("suspend")
    earns_trust = True
    switch = "suspend"
    turns_on = True
    opposite = "ResumeFlux"

    def risk(self, live: JsonObject | None) -> Reason:
        return Risk.MEDIUM, "changes in Git are no longer applied"

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        return NO_PODS

    def summary(self, live: JsonObject) -> str:
        where = self.one.described
        return f"{where} is already suspended" if self.is_on(live) else f"Suspend {where}"

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        return Progress("done", "Flux does not reconcile it until it is resumed")


@register
class ResumeFlux(SwitchOperation, _FluxOperation):
    """Like ``flux resume``: everything that has changed in Git meanwhile is applied."""

    headline = Phrase("Resume {name}")
    command = _command("resume")
    earns_trust = False  # The content of Git differs each time.
    switch = "suspend"
    turns_on = False
    opposite = "SuspendFlux"

    def risk(self, live: JsonObject | None) -> Reason:
        return Risk.HIGH, "everything that has changed in Git is applied"

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        return of_unknown_kind(self.one) if changes else NO_PODS

    def summary(self, live: JsonObject) -> str:
        where = self.one.described
        return f"Resume {where}" if self.is_on(live) else f"{where} is not suspended"


class ReconcileFluxParameters(Parameters):
    """Parameters of ReconcileFlux."""

    with_source: Annotated[bool, Flag("with-source")] = Field(
        default=False, description="Also reconcile the source of the Kustomization."
    )
    force: Annotated[bool, Flag("force")] = Field(
        default=False, description="Install or upgrade the HelmRelease even if nothing has changed."
    )
    reset: Annotated[bool, Flag("reset")] = Field(
        default=False, description="Reset the failure counts of the HelmRelease."
    )

    @property
    def annotations(self) -> tuple[str, ...]:
        """The annotations to set. Flux obeys the others only if they equal the first."""
        return (REQUESTED_AT, *(_FORCE_AT,) * self.force, *(_RESET_AT,) * self.reset)


@register
class ReconcileFlux(_FluxOperation):
    """Like ``flux reconcile``: the object is reconciled now instead of at the next interval."""

    parameters: ReconcileFluxParameters = Field(
        default_factory=ReconcileFluxParameters, alias="reconcileFlux"
    )
    headline = Phrase("Reconcile {name}")
    leaves_a_change = False
    command = _command("reconcile")
    earns_trust = False  # The content of Git differs each time.
    needs_live = False

    def risk(self, live: JsonObject | None) -> Reason:
        if self.parameters.force:
            return Risk.HIGH, "Helm upgrades the release and runs its hooks"
        return Risk.MEDIUM, "the state in Git is applied immediately"

    def check_parameters(self) -> None:
        is_for_helm = self.parameters.force or self.parameters.reset
        if is_for_helm and any(each.kind != "HelmRelease" for each in self.all_targets):
            raise RejectedError("Unsupported", "--force and --reset work only on a HelmRelease.")

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        return of_unknown_kind(self.one)

    def check(self, live: JsonObject) -> None:
        self.check_parameters()
        super().check(live)
        where = self.one.described
        if part(live, "spec").get("suspend"):
            raise RejectedError("Invalid", f"{where} is suspended; resume it instead.")
        if self.parameters.with_source:
            _source(self, live)

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        own = tuple(_set_to_approval_time(live, key) for key in self.parameters.annotations)
        if not self.parameters.with_source:
            return own
        source, field = _source(self, live), own[0].field
        named = (source.kind, source.namespace, source.name)
        other = Change(field=f"{source.described}: {field}", after=APPROVAL_TIME, signed=named)
        return (*own, other)

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        annotations = dict.fromkeys(self.parameters.annotations, format_time(approved_at))
        return {"metadata": {"annotations": annotations}}

    def summary(self, live: JsonObject) -> str:
        source = " with its source" if self.parameters.with_source else ""
        force = "; force an upgrade" * self.parameters.force
        reset = "; reset its failure counts" * self.parameters.reset
        return f"Reconcile {self.one.described}{source}{force}{reset}"

    async def plan(self, api: Api) -> Draft:
        draft = await super().plan(api)
        if self.parameters.with_source:
            await self._reconcile_source(api, draft.live, DRY_RUN, dry_run=True)
        return draft

    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        """Reconcile the object, then its source. Only the object has a stamp.

        If the execution is interrupted, the source is reconciled a second time, which is harmless.
        """
        outcome = await super().execute(api, planned, context)
        if self.parameters.with_source:
            await self._reconcile_source(api, outcome.live, context)
        return outcome

    async def _reconcile_source(
        self, api: Api, live: JsonObject | None, context: StepContext, *, dry_run: bool = False
    ) -> None:
        source = _source(self, live)
        path = await path_of(api, source)
        body = self.patch({}, context.approved_at)
        after = await api.patch(path, body, form=self.form, dry_run=dry_run)
        if part(after, "spec").get("suspend"):
            raise RejectedError("Invalid", f"{source.described} is suspended; resume it first.")

    async def poll(
        self, api: Api, planned: PlannedChange, outcome: Outcome, context: StepContext
    ) -> Progress:
        """With its source, wait until the object has applied the source's new revision."""
        live = await api.get(await path_of(api, planned.target))
        progress = self.progress(planned, live)
        if progress.state != "done" or not self.parameters.with_source:
            return progress
        source = _source(self, live)
        fetched = await api.get(await path_of(api, source))
        of_source = self.progress(planned, fetched)
        if of_source.state != "done":
            return Progress(of_source.state, f"{source.described}: {of_source.message}")
        revision = part(fetched, "status", "artifact").get("revision")
        if part(live, "status").get("lastAppliedRevision") != revision:
            return Progress("underway", clip(f"revision {revision} is not applied yet"))
        return progress

    def in_words(self, change: Change) -> bool:
        return change.after == APPROVAL_TIME


def _set_to_approval_time(live: JsonObject, annotation: str) -> Change:
    before = strings(live, "metadata", "annotations").get(annotation)
    field = f"metadata.annotations[{annotation}]"
    return Change(field=field, before=before, after=APPROVAL_TIME, signed=(annotation, before))


def _source(operation: Operation, live: JsonObject | None) -> Target:
    """The source of a Kustomization. Raises ``RejectedError`` if it has none."""
    reference, where = part(live, "spec", "sourceRef"), operation.one
    kinds = [kind for kind, version in _KINDS.values() if version == _SOURCES]
    if where.kind != "Kustomization" or reference.get("kind") not in kinds:
        raise RejectedError(
            "Unsupported",
            f"The source of {where.described} cannot be reconciled with it. Remove --with-source, "
            "and reconcile the source first.",
        )
    return Target(
        api_version=_SOURCES,
        kind=reference["kind"],
        name=reference.get("name"),
        namespace=reference.get("namespace") or where.namespace,
    )
