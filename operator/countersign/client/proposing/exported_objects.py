"""Checks that objects exported with ``kubectl get`` have not changed since, as kubectl does."""

from collections.abc import Sequence

from countersign.client.api import Client
from countersign.client.errors import ClientError
from countersign.client.proposing.manifests import ManifestFile
from countersign.client.targets.live_objects import resource_of
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.errors import AbsentError, ApiError, RejectedError
from countersign.operations.bases.stamp import object_path


async def check_current(client: Client, files: Sequence[ManifestFile], namespace: str) -> list[str]:
    """Raise ``ClientError`` if an object has another resourceVersion than the live one.

    Applying it would revert what has changed since. Returns the objects that the user cannot read.
    """
    unchecked = []
    for manifest in (*file.objects() for file in files):
        version = part(manifest, "metadata").get("resourceVersion")
        if not version:
            continue
        name = f"{manifest['kind']} {manifest['metadata']['name']}"
        try:
            live = await _live(client, manifest, namespace)
        except (ApiError, RejectedError) as error:
            if not isinstance(error, AbsentError):
                unchecked.append(name)
            continue
        if part(live, "metadata").get("resourceVersion") != str(version):
            raise ClientError(
                f"{name} has changed since it was exported. Export it again and repeat your edit, "
                "or remove metadata.resourceVersion to overwrite the changes."
            )
    return unchecked


async def _live(client: Client, manifest: JsonObject, namespace: str) -> JsonObject:
    resource = await resource_of(client, manifest["kind"], manifest["apiVersion"])
    metadata = manifest["metadata"]
    path = object_path(resource, metadata.get("namespace") or namespace, metadata["name"])
    return await client.connection.request(Call("GET", path.url))
