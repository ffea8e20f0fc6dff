"""SuspendFlux, ResumeFlux and ReconcileFlux: like the commands of ``flux``.

Flux applies manifests from Git, an OCI registry or a Helm repository. It ignores an object while
its ``spec.suspend`` is set. When the annotation ``reconcile.fluxcd.io/requestedAt`` changes, it
reconciles the object immediately, and then copies the value to ``status.lastHandledReconcileAt``.
"""

import re
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from datetime import datetime
from typing import Annotated

from pydantic import Field, ValidationError

from countersign.cluster.interface import Api, JsonObject, PatchType
from countersign.cluster.objects import listed, number, part, strings
from countersign.errors import RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.patch_operation import DRY_RUN, PatchOperation, SwitchOperation
from countersign.operations.bases.stamp import path_of, stamps_on
from countersign.operations.model.affected_pods import NO_PODS, AffectedPods, of_unknown_kind
from countersign.operations.model.change import APPROVAL_TIME, Change
from countersign.operations.model.command import Command
from countersign.operations.model.operation import Operation, register
from countersign.operations.model.outcome import Outcome, Progress, StepContext
from countersign.operations.model.parameters import Flag, Parameters
from countersign.operations.model.plan import Plan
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
FLUX_KINDS = tuple(f"{kind}.{version.partition('/')[0]}" for kind, version in _KINDS.values())
_SOURCE_KINDS = {
    "Kustomization": ("GitRepository", "OCIRepository", "Bucket"),
    "HelmRelease": ("HelmChart", "OCIRepository"),
    "HelmChart": ("HelmRepository", "GitRepository", "Bucket"),
}
"""The kinds that have a source, and the sources that ``--with-source`` can reconcile."""
_WAITS = ("DependencyNotReady", "SourceNotReady", "HealthCheckCanceled")
"""Reasons why an object is not ready, and Flux tries again within seconds."""
_MISSING_CHART = re.compile("no '([^']*)' chart with version matching '([^']*)' found")
_MISSING_IN_REGISTRY = re.compile(r"failed to get 'oci://[^']*/([^'/:]*):([^'/:]*)': .*not found")
_ALIASES = {"ks": "kustomization", "hr": "helmrelease"}


def _command(verb: str) -> Command:
    return Command(verb, program="flux", namespace="flux-system", selector=False)


class _FluxOperation(PatchOperation):
    kinds = FLUX_KINDS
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
        if _is_static(live):
            raise RejectedError(
                "Unsupported",
                f"{self.one.described} is of type oci. Flux does not poll it, so it cannot be "
                "suspended or reconciled. Specify the HelmRelease instead.",
            )

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        return _reconciliation(live)


def flux_health(live: JsonObject) -> Progress | None:
    """Return what Flux reports about an object; None if such an object never has a status."""
    if _is_static(live):
        return None
    if part(live, "spec").get("suspend"):
        return Progress("unverified", "Flux does not reconcile it")
    return _reconciliation(live)


def _reconciliation(live: JsonObject) -> Progress:
    """Return the progress by the condition Ready, once Flux has seen the change."""
    status = part(live, "status")
    requested = _requested_at(live)
    ready = next((c for c in listed(status, "conditions") if c.get("type") == "Ready"), {})
    # After a failure, only the condition has the new generation.
    seen = max(number(status, "observedGeneration"), number(ready, "observedGeneration"))
    is_handled = not requested or status.get("lastHandledReconcileAt") == requested
    if seen < number(live["metadata"], "generation") or not is_handled:
        return Progress("underway", "Flux has not reconciled it yet")
    message = str(ready.get("message") or "Flux reports no status message")
    if ready.get("status") == "True":
        return Progress("done", clip(message, 300))
    has_failed = ready.get("status") == "False" and ready.get("reason") not in _WAITS
    is_stalled = has_failed or _lacks_its_chart(live, message)
    return Progress("degraded" if is_stalled else "underway", clip(message, 300))


def _lacks_its_chart(live: JsonObject, message: str) -> bool:
    """Whether a HelmRelease reports that its repository lacks the chart version that it has now.

    Its reason is SourceNotReady, as during a download, so only the message of source-controller
    tells. Until a corrected version is downloaded, that message is still about the earlier one.
    """
    chart = part(live, "spec", "chart", "spec")
    name, version = str(chart.get("chart")), str(chart.get("version"))
    if missing := _MISSING_IN_REGISTRY.search(message):  # A tag has "_" in place of "+".
        return missing.groups() == (name.rpartition("/")[2], version.replace("+", "_"))
    missing = _MISSING_CHART.search(message)
    return missing is not None and missing.groups() == (name, version)


def _is_static(live: JsonObject) -> bool:
    return live.get("kind") == "HelmRepository" and part(live, "spec").get("type") == "oci"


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
    is_suspension = True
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
    starts_sync = True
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
        default=False,
        description="First reconcile the source of the Kustomization, HelmRelease or HelmChart.",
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
    starts_sync = True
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
            _source(self.one, live)

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        own = tuple(_set_to_approval_time(live, key) for key in self.parameters.annotations)
        if not self.parameters.with_source:
            return own
        source = _source(self.one, live)
        named = (source.kind, source.namespace, source.name)
        other = Change(field=_field_of_source(source.described), after=APPROVAL_TIME, signed=named)
        return (*own, other)

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        annotations = dict.fromkeys(self.parameters.annotations, format_time(approved_at))
        return {"metadata": {"annotations": annotations}}

    def summary(self, live: JsonObject) -> str:
        source = " with its source" if self.parameters.with_source else ""
        force = "; force an upgrade" * self.parameters.force
        reset = "; reset its failure counts" * self.parameters.reset
        return f"Reconcile {self.one.described}{source}{force}{reset}"

    async def with_sources(
        self, read: Callable[[Operation], Awaitable[JsonObject]]
    ) -> list[Operation]:
        """Return one step for each source, the most distant first, and then this one."""
        if not self.parameters.with_source:
            return [self]
        live = await read(self)
        self.check(live)
        target = _source(self.one, live)
        parameters = ReconcileFluxParameters(with_source=target.kind in _SOURCE_KINDS)
        of_source = self.on(target).having(parameters)
        source = await read(of_source)
        if _is_static(source):
            return [self.having(ReconcileFluxParameters())]
        _check_not_suspended(target, source)
        if _requested_at(source) == format_time(DRY_RUN.approved_at):
            return [self]  # An earlier action of the request reconciles it.
        return [*await of_source.with_sources(read), self]

    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        outcome = await super().execute(api, planned, context)
        if self._applies_source:
            await self._reconcile_source(api, _source(self.one, outcome.live), context)
        return outcome

    @property
    def _applies_source(self) -> bool:
        return self.parameters.with_source and self.one.kind == "Kustomization"

    async def _reconcile_source(self, api: Api, source: Target, context: StepContext) -> None:
        """Ask Flux to reconcile the source, unless a step of this request has already done so.

        Plans up to 0.3.0 have no step for the source, which therefore lacks the stamp. Another
        attempt writes the same value, which Flux ignores.
        """
        path = await path_of(api, source)
        live = await api.get(path)
        if not any(stamp.startswith(context.request_uid) for stamp in stamps_on(live)):
            _check_not_suspended(source, live)
            await api.patch(path, self.patch({}, context.approved_at), form=self.form)

    async def poll(
        self, api: Api, planned: PlannedChange, outcome: Outcome, context: StepContext
    ) -> Progress:
        """Read the object and return its progress.

        With ``--with-source``, a Kustomization is done only once it has applied the source's new
        revision.
        """
        live = await api.get(await path_of(api, planned.target))
        progress = self.progress(planned, live)
        if progress.state != "done" or not self._applies_source:
            return progress
        source = _source(self.one, live)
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


def _requested_at(live: JsonObject) -> str | None:
    return strings(live, "metadata", "annotations").get(REQUESTED_AT)


def _check_not_suspended(source: Target, live: JsonObject) -> None:
    if part(live, "spec").get("suspend"):
        raise RejectedError("Invalid", f"{source.described} is suspended; resume it first.")


def _source(target: Target, live: JsonObject | None) -> Target:
    """The source of an object. Raises ``RejectedError`` if it has none to reconcile."""
    spec = part(live, "spec")
    reference = part(spec, "chartRef") or part(spec, "sourceRef")
    if not reference and (template := part(spec, "chart", "spec", "sourceRef")):
        # helm-controller creates this HelmChart in the namespace of the chart's source.
        reference = template | {"kind": "HelmChart", "name": f"{target.namespace}-{target.name}"}
    if reference.get("kind") in _SOURCE_KINDS.get(target.kind, ()):
        with suppress(ValidationError):  # Flux accepts references that no object can match.
            return Target(
                api_version=_SOURCES,
                kind=reference["kind"],
                name=reference.get("name"),
                namespace=reference.get("namespace") or target.namespace,
            )
    raise RejectedError(
        "Unsupported",
        f"The source of {target.described} cannot be reconciled with it. Remove --with-source, "
        "and reconcile the source first.",
    )


def _field_of_source(described: str) -> str:
    return f"{described}: metadata.annotations[{REQUESTED_AT}]"


def without_sources(plan: Plan) -> list[Operation]:
    """The operations of a plan, except those that ``--with-source`` of another one implies."""
    steps = [step for step in plan.steps if isinstance(step.operation, ReconcileFlux)]
    fields = {change.field for step in steps for change in step.in_full}
    implied = [step for step in steps if _field_of_source(step.described) in fields]
    return [step.operation for step in plan.steps if step not in implied]
