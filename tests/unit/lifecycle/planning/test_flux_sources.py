"""``flux reconcile --with-source`` reconciles each source in a step of its own, and waits for it."""

import asyncio
from types import SimpleNamespace
from typing import Any

from countersign.api.phase import Phase
from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import Resource
from countersign.cluster.objects import strings
from countersign.incidents.playbooks import operations_of
from countersign.incidents.trust import follows
from countersign.operations.flux import REQUESTED_AT
from countersign.operations.model.plan import Plan
from countersign.parsing import parse
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.virtual_time import LoopClock, in_virtual_time

SOURCES = "source.toolkit.fluxcd.io/v1"
RESOURCES = {
    resource.kind: resource
    for resource in (
        Resource("Kustomization", "kustomize.toolkit.fluxcd.io/v1", "kustomizations"),
        Resource("HelmRelease", "helm.toolkit.fluxcd.io/v2", "helmreleases"),
        Resource("GitRepository", SOURCES, "gitrepositories"),
        Resource("OCIRepository", SOURCES, "ocirepositories"),
        Resource("HelmRepository", SOURCES, "helmrepositories"),
        Resource("HelmChart", SOURCES, "helmcharts"),
    )
}


def ref(kind: str, name: str, **more: str) -> JsonObject:
    return {"kind": kind, "name": name, **more}


GIT, CHARTS = ref("GitRepository", "git"), ref("HelmRepository", "charts")
SPECS: dict[str, JsonObject] = {
    "GitRepository shop/git": {},
    "GitRepository shop/stopped": {"suspend": True},
    "OCIRepository shop/oci": {},
    "HelmRepository flux/charts": {},
    "HelmRepository shop/registry": {"type": "oci"},
    "HelmChart flux/shop-db": {"sourceRef": CHARTS},
    "HelmChart shop/from-git": {"sourceRef": GIT},
    "HelmChart shop/from-registry": {"sourceRef": ref("HelmRepository", "registry")},
    "Kustomization shop/app": {"sourceRef": GIT},
    "Kustomization shop/api": {"sourceRef": GIT},
    "Kustomization shop/stopped": {"sourceRef": ref("GitRepository", "stopped")},
    "Kustomization shop/external": {"sourceRef": ref("ExternalArtifact", "built")},
    "Kustomization shop/misnamed": {"sourceRef": ref("GitRepository", "Not a name")},
    "HelmRelease shop/db": {"chart": {"spec": {"sourceRef": CHARTS | {"namespace": "flux"}}}},
    "HelmRelease shop/new": {"chart": {"spec": {"sourceRef": GIT}}},
    "HelmRelease shop/oci": {"chartRef": ref("OCIRepository", "oci")},
    "HelmRelease shop/git": {"chartRef": ref("HelmChart", "from-git")},
    "HelmRelease shop/registry": {"chartRef": ref("HelmChart", "from-registry")},
}
REPOSITORY, APP = "GitRepository shop/git", "Kustomization shop/app"
HELM = ["HelmRepository flux/charts", "HelmChart flux/shop-db", "HelmRelease shop/db"]


def command(words: str) -> str:
    return f"flux reconcile {words} --with-source -n shop"


class Flux(ReconcilerHarness):
    """A request, and the objects of ``SPECS``."""

    def __init__(self, *actions: str) -> None:
        steps = [{"action": action} for action in actions]
        spec: JsonObject = {"action": None, "steps": steps} if len(steps) > 1 else steps[0]
        super().__init__(clock=LoopClock(), **spec)
        self.cluster.custom += tuple(RESOURCES.values())
        self.paths = {}
        for described, of_object in SPECS.items():
            kind, namespace, name = described.replace("/", " ").split()
            self.paths[described] = self.cluster.put(
                {
                    "apiVersion": RESOURCES[kind].api_version,
                    "kind": kind,
                    "metadata": {"name": name, "namespace": namespace},
                    "spec": of_object,
                }
            )

    async def planned(self) -> Plan:
        await self.reconcile()
        assert self.request.status.plan is not None, self.message
        return self.request.status.plan

    def annotations(self, described: str) -> dict[str, str]:
        return strings(self.cluster.objects[self.paths[described]], "metadata", "annotations")

    @property
    def requested(self) -> list[str]:
        return [described for described in SPECS if REQUESTED_AT in self.annotations(described)]

    def reports(self, described: str, ready: str = "True") -> None:
        """Write the status of an object that has handled its latest request."""
        status = {
            "observedGeneration": 99,
            "lastHandledReconcileAt": self.annotations(described).get(REQUESTED_AT),
            "conditions": [{"type": "Ready", "status": ready, "message": "so it is"}],
        }
        self.cluster.change(self.paths[described], lambda live: live.update(status=status))


@for_each(
    ("words", "targets"),
    [
        ("ks app", [REPOSITORY, APP]),
        ("ks app api", [REPOSITORY, APP, "Kustomization shop/api"]),
        ("hr db", HELM),
        ("hr oci", ["OCIRepository shop/oci", "HelmRelease shop/oci"]),
        ("hr git", [REPOSITORY, "HelmChart shop/from-git", "HelmRelease shop/git"]),
        ("hr registry", ["HelmChart shop/from-registry", "HelmRelease shop/registry"]),
        ("source chart from-git", [REPOSITORY, "HelmChart shop/from-git"]),
    ],
)
async def test_the_plan_has_the_sources_first(words: str, targets: list[str]) -> None:
    plan = await Flux(command(words)).planned()
    assert [step.described for step in plan.steps] == targets


async def test_several_actions_reconcile_their_common_source_once() -> None:
    plan = await Flux(command("ks app"), command("ks api")).planned()
    assert [step.described for step in plan.steps] == [REPOSITORY, APP, "Kustomization shop/api"]


@for_each(
    ("words", "says"),
    [
        ("ks stopped", "GitRepository shop/stopped is suspended; resume it first"),
        ("ks external", "reconcile the source first"),
        ("ks misnamed", "reconcile the source first"),
        ("source git git", "reconcile the source first"),
        ("hr new", "HelmChart shop/shop-new"),
    ],
)
async def test_a_source_that_cannot_be_reconciled_is_rejected(words: str, says: str) -> None:
    flux = Flux(command(words))
    await flux.reconcile()
    assert flux.phase is Phase.FAILED
    assert says in flux.message


@in_virtual_time
@for_each(("words", "order"), [("ks app", [REPOSITORY, APP]), ("hr db --force", HELM)])
async def test_a_failure_before_the_source_is_ready_does_not_count(
    words: str, order: list[str]
) -> None:
    flux = Flux(command(words))
    await flux.approve()
    attempt = asyncio.create_task(flux.reconcile())
    for count, described in enumerate(order, start=1):
        await flux.pass_time(10)
        assert flux.requested == order[:count]
        if described != order[-1]:
            flux.reports(order[-1], "False")
            await flux.pass_time(10)
        flux.reports(described)
    await attempt
    assert flux.phase is Phase.SUCCEEDED, flux.message
    assert flux.journal.count("effect") == len(order)
    forced = [name for name in order if "reconcile.fluxcd.io/forceAt" in flux.annotations(name)]
    assert forced == (order[-1:] if "--force" in words else [])


@in_virtual_time
async def test_an_object_is_not_reconciled_if_its_source_fails() -> None:
    flux = Flux(command("ks app"))
    await flux.approve()
    attempt = asyncio.create_task(flux.reconcile())
    await flux.pass_time(10)
    flux.reports(REPOSITORY, "False")
    await attempt
    assert (flux.phase, flux.requested) == (Phase.FAILED, [REPOSITORY])


@in_virtual_time
async def test_an_interrupted_request_reconciles_each_object_once() -> None:
    flux = Flux(command("ks app"))
    await flux.approve()
    for described in (REPOSITORY, APP):
        await flux.crash_after(10)
        flux.reports(described)
    await flux.reconcile()
    assert flux.phase is Phase.SUCCEEDED, flux.message
    assert flux.journal.count("effect") == 2


@for_each("words", ["ks app", "hr db", "hr registry"])
async def test_the_steps_for_sources_belong_to_the_operation_of_a_playbook(words: str) -> None:
    flux, operation = Flux(command(words)), parse(command(words))
    plan = await flux.planned()
    playbook: Any = SimpleNamespace(
        spec=SimpleNamespace(steps=[SimpleNamespace(operation=operation)])
    )
    assert follows(flux.request, plan, playbook)
    assert operations_of(plan) == (operation,)

    other = Flux("flux reconcile source oci oci -n shop", command("ks app"))
    assert len(operations_of(await other.planned())) == 2
