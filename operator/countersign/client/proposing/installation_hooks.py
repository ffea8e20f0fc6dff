"""Rejects the first release of a chart if it would lack a hook that its installation needs."""

from collections.abc import Iterable, Sequence

from countersign.client.api import Client
from countersign.client.errors import ClientError
from countersign.client.proposing.manifests import ManifestFile, short_name
from countersign.client.targets import live_objects
from countersign.client.transport.gather import gather
from countersign.cluster.interface import JsonObject
from countersign.operations.bases.manifest import target_of
from countersign.operations.model.plan import Plan
from countersign.operations.model.target import ObjectReference
from countersign.operations.model.workloads import OF_RELEASES
from countersign.operations.objects.hooks import is_for_installations
from countersign.operations.reverse.dependencies import is_created


async def check_with_own_access(
    client: Client, hooks: Sequence[JsonObject], files: Sequence[ManifestFile], namespace: str
) -> None:
    """Raise ``ClientError`` if the user can see that no workload of the files exists yet."""
    if not any(map(is_for_installations, hooks)):
        return
    manifests = [own for file in files for own in file.objects() if own["kind"] in OF_RELEASES]
    reads = (live_objects.read(client, _reference(own, namespace)) for own in manifests)
    _check(hooks, (live == {} for live in await gather(*reads)))


def check_with_plan(hooks: Sequence[JsonObject], plan: Plan) -> None:
    """The same by the plan of a dry run, for a pipeline that may not read workloads."""
    _check(hooks, (is_created(step) for step in plan.steps if step.target.kind in OF_RELEASES))


def _reference(manifest: JsonObject, namespace: str) -> ObjectReference:
    target = target_of(manifest).in_namespace(namespace)
    place = {"kind": target.kind, "name": target.name, "namespace": target.namespace}
    return ObjectReference(api_version=manifest["apiVersion"], **place)


def _check(hooks: Sequence[JsonObject], are_workloads_new: Iterable[bool]) -> None:
    names = ", ".join(short_name(hook) for hook in hooks if is_for_installations(hook))
    if names and set(are_workloads_new) == {True}:
        raise ClientError(
            f"None of the workloads exists yet, and a proposal leaves out installation hooks: "
            f"{names}. Nothing was proposed. For this first release, add pre-upgrade or "
            "post-upgrade to their annotation helm.sh/hook, or run helm install."
        )
