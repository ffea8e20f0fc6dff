"""Flux: how its commands are read and written, and when an object counts as reconciled."""

from typing import Any

import pytest

from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.kinds import Resource
from countersign.errors import RejectedError
from countersign.operations.flux import REQUESTED_AT
from countersign.operations.model.operation import Operation
from countersign.parsing import parse
from countersign.parsing.rejection import Rejection
from countersign.parsing.render import render
from countersign.schema.models import format_time
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness
from tests.support.objects.builders import step
from tests.support.virtual_time import START

APP = {"kind": "Kustomization", "apiVersion": "kustomize.toolkit.fluxcd.io/v1", "name": "app"}
SOURCE = {"kind": "GitRepository", "apiVersion": "source.toolkit.fluxcd.io/v1"}
WITH_SOURCE = {"withSource": True}


def operation(type_: str = "ReconcileFlux", **more: Any) -> Operation:
    return Operation.model_validate({"type": type_, "target": APP, **more})


def app(status: JsonObject | None = None, **spec: Any) -> JsonObject:
    metadata = {"name": "app", "generation": 2, "annotations": {REQUESTED_AT: "now"}}
    return {"metadata": metadata, "spec": spec, "status": status or {}}


def ready(is_ready: str, of: JsonObject | None = None, **status: Any) -> JsonObject:
    """The status with the condition Ready, which may have more fields (``of``)."""
    condition = {"type": "Ready", "status": is_ready, "message": "so it is", **(of or {})}
    seen = {"observedGeneration": 2, "lastHandledReconcileAt": "now"}
    return {**seen, "conditions": [condition], **status}


@for_each(
    ("text", "type_", "kind", "rendered"),
    [
        ("flux suspend ks app", "SuspendFlux", "Kustomization", "flux suspend kustomization app"),
        ("flux resume hr/db -n shop", "ResumeFlux", "HelmRelease", "flux resume helmrelease db"),
        ("flux suspend Bucket/app", "SuspendFlux", "Bucket", "flux suspend source bucket app"),
        (
            "flux reconcile source git app",
            "ReconcileFlux",
            "GitRepository",
            "flux reconcile source git app",
        ),
        (
            "flux reconcile kustomization app --with-source",
            "ReconcileFlux",
            "Kustomization",
            "flux reconcile kustomization app --with-source",
        ),
    ],
)
def test_commands_are_read_and_written_as_flux_has_them(
    text: str, type_: str, kind: str, rendered: str
) -> None:
    found = parse(text)
    assert isinstance(found, Operation), found
    assert (found.type, found.one.kind) == (type_, kind)
    assert found.one.namespace == ("shop" if "-n shop" in text else "flux-system")
    assert render(found) == f"{rendered} --namespace={found.one.namespace}"


@for_each("type_", ["ReconcileFlux", "SuspendFlux", "ResumeFlux"])
def test_a_helm_repository_that_flux_does_not_reconcile_is_rejected(type_: str) -> None:
    target = {"kind": "HelmRepository", "apiVersion": SOURCE["apiVersion"], "name": "charts"}
    of = Operation.model_validate({"type": type_, "target": target})
    of.check(app())
    with pytest.raises(RejectedError, match="Specify the HelmRelease instead"):
        of.check(app(type="oci") | {"kind": "HelmRepository"})


@for_each(
    "text",
    ["flux suspend deployment web", "flux reconcile", "flux suspend ks", "flux delete ks app"],
)
def test_what_flux_cannot_do_is_rejected(text: str) -> None:
    assert isinstance(parse(text), Rejection)


@for_each(
    ("status", "state"),
    [
        ({}, "underway"),
        (ready("True", observedGeneration=1), "underway"),
        (ready("True", lastHandledReconcileAt="before"), "underway"),
        (ready("Unknown"), "underway"),
        (ready("True"), "done"),
        (ready("False"), "degraded"),
        # Flux does not count a generation as observed before it has succeeded with it.
        (ready("False", {"observedGeneration": 2}, observedGeneration=1), "degraded"),
        (ready("False", {"observedGeneration": 1}, observedGeneration=1), "underway"),
        # Flux tries these again soon.
        (ready("False", {"reason": "DependencyNotReady"}), "underway"),
        (ready("False", {"reason": "SourceNotReady"}), "underway"),
    ],
)
def test_an_object_is_reconciled_once_flux_reports_this_request_as_handled(
    status: JsonObject, state: str
) -> None:
    assert (
        step(operation()).operation.progress(step(operation()).planned, app(status)).state == state
    )


def test_suspend_and_resume_undo_each_other() -> None:
    suspend, resume = operation("SuspendFlux"), operation("ResumeFlux")
    runs, suspended = app(), app(suspend=True)
    assert suspend.undo(runs) == resume
    assert resume.undo(suspended) == suspend
    assert (suspend.changes(suspended), resume.changes(runs)) == ((), ())
    assert [of.summary(live) for of in (suspend, resume) for live in (runs, suspended)] == [
        "Suspend Kustomization app",
        "Kustomization app is already suspended",
        "Kustomization app is not suspended",
        "Resume Kustomization app",
    ]


def test_the_pods_affected_by_resuming_an_object_are_unknown() -> None:
    resume = operation("ResumeFlux")
    affected = [
        resume.affected_pods(resume.changes(live), live) for live in (app(), app(suspend=True))
    ]
    assert [bool(each.unknown) for each in affected] == [False, True]


def test_a_suspended_object_and_one_without_a_source_are_not_reconciled() -> None:
    with pytest.raises(RejectedError, match="resume it instead"):
        operation().check(app(suspend=True))
    with_source = operation(reconcileFlux=WITH_SOURCE)
    with pytest.raises(RejectedError, match="reconcile the source first"):
        with_source.check(app())
    with_source.check(app(sourceRef={"kind": "GitRepository", "name": "shop"}))


class WithSource(OperationHarness):
    """A Kustomization that is reconciled with its Git repository, and what Flux writes."""

    def __init__(self, **spec_of_source: Any) -> None:
        super().__init__(operation(reconcileFlux=WITH_SOURCE).in_namespace("shop"))
        self.cluster.custom += [
            Resource(APP["kind"], APP["apiVersion"], "kustomizations"),
            Resource(SOURCE["kind"], SOURCE["apiVersion"], "gitrepositories"),
        ]
        names = {"name": "git", "namespace": "shop"}
        self.source = self.cluster.put({**SOURCE, "metadata": names, "spec": spec_of_source})
        spec = {"sourceRef": {"kind": SOURCE["kind"], "name": "git"}}
        names = {"name": APP["name"], "namespace": "shop"}
        kinds = {key: APP[key] for key in ("apiVersion", "kind")}
        self.app = self.cluster.put({**kinds, "metadata": names, "spec": spec})

    def reconciled(self, path: ObjectPath, **status: Any) -> None:
        def change(live: JsonObject) -> None:
            at = live["metadata"]["annotations"][REQUESTED_AT]
            live["status"] = ready("True", lastHandledReconcileAt=at, **status)

        self.cluster.change(path, change)


async def test_a_plan_without_a_step_for_its_source_is_done_once_that_is_applied() -> None:
    flux = WithSource()
    planned = await flux.plan()
    assert planned.summary == "Reconcile Kustomization shop/app with its source"
    assert [change.field for change in planned.changes] == [
        f"metadata.annotations[{REQUESTED_AT}]",
        f"GitRepository shop/git: metadata.annotations[{REQUESTED_AT}]",
    ]
    outcome = await flux.execute(planned)

    async def progress() -> tuple[str, str]:
        found = await flux.poll(planned, outcome)
        return found.state, found.message

    assert await progress() == ("underway", "Flux has not reconciled it yet")
    flux.reconciled(flux.app, lastAppliedRevision="main@1")
    assert await progress() == (
        "underway",
        "GitRepository shop/git: Flux has not reconciled it yet",
    )
    flux.reconciled(flux.source, artifact={"revision": "main@2"})
    assert await progress() == ("underway", "revision main@2 is not applied yet")
    flux.reconciled(flux.app, lastAppliedRevision="main@2")
    assert await progress() == ("done", "so it is")


async def test_without_its_source_an_object_is_done_once_flux_has_reconciled_it() -> None:
    flux = WithSource()
    planned = await flux.plan(operation().in_namespace("shop"))
    assert planned.summary == "Reconcile Kustomization shop/app"
    outcome = await flux.execute(planned)
    flux.reconciled(flux.app, lastAppliedRevision="main@1")
    assert (await flux.poll(planned, outcome)).state == "done"
    [change] = planned.operation.changes(flux.cluster.objects[flux.app])
    assert change.before == format_time(START)


async def test_a_plan_without_a_step_for_its_source_fails_if_that_is_suspended() -> None:
    flux = WithSource(suspend=True)
    planned = await flux.plan()
    with pytest.raises(RejectedError, match="GitRepository shop/git is suspended; resume it first"):
        await flux.execute(planned)


@for_each(("flag", "risk"), [("force", "high"), ("reset", "medium")])
async def test_force_and_reset_have_the_value_of_the_request(flag: str, risk: str) -> None:
    command = f"flux reconcile helmrelease db --{flag}"
    read = parse(f"{command} -n shop")
    assert isinstance(read, Operation)
    assert render(read).startswith(command)
    assert read.risk(None)[0] == risk
    made, version = OperationHarness(read), "helm.toolkit.fluxcd.io/v2"
    made.cluster.custom += (Resource("HelmRelease", version, "helmreleases"),)
    release = {"apiVersion": version, "kind": "HelmRelease", "metadata": {"name": "db"}, "spec": {}}
    made.path = made.cluster.put(release)
    planned = await made.plan()
    await made.execute(planned)
    annotations = made.live["metadata"]["annotations"]
    assert annotations[f"reconcile.fluxcd.io/{flag}At"] == annotations[REQUESTED_AT]
    assert len(planned.changes) == 2
    rejection = parse(f"flux reconcile kustomization app --{flag}")
    assert isinstance(rejection, Rejection)
    assert "only on a HelmRelease" in rejection.message
