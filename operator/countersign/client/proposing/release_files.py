"""Prepares the files of a release, such as a rendered Helm chart, for a request."""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from countersign.client.errors import ClientError
from countersign.client.proposing.manifests import (
    ManifestFile,
    check_size,
    checked,
    short_name,
    size_error,
)
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.errors import RejectedError
from countersign.operations.bases.manifest import objects_to_apply
from countersign.operations.model.change import compact
from countersign.operations.model.plan_format import MAX_STEPS
from countersign.operations.objects.hooks import is_skipped_in_upgrades
from countersign.parsing.request_secrets import secret_problem
from countersign.text.files import MANIFEST_LIMIT

_FAR_TOO_LARGE = 4
"""Above this multiple of a limit, the size is the only error: finding passwords takes seconds."""


class Release(NamedTuple):
    """The files to apply, and the hooks that are left out of them."""

    files: list[ManifestFile]
    hooks: list[JsonObject]


def release_of(files: Sequence[ManifestFile], not_passwords: Sequence[str]) -> Release:
    """Leave out the hooks that no successful upgrade runs, such as tests.

    Raises ``ClientError`` if several things prevent a request, and names them all. A single one is
    reported where the request is built.
    """
    kept, hooks = list[ManifestFile](), list[JsonObject]()
    for file in files:
        objects = file.objects()
        hooks += filter(_is_left_out, objects)
        if len(others := [own for own in objects if not _is_left_out(own)]) == len(objects):
            kept.append(file)
        elif others:
            kept.append(ManifestFile.of(file.name, others))
    if not kept:
        raise ClientError(
            "The files have only hooks that an upgrade does not run. To apply one, remove its hook "
            "annotation."
        )
    obstacles = list(dict.fromkeys(_obstacles(kept, not_passwords)))
    if len(obstacles) > 1:
        numbered = (f"({number}) {text}" for number, text in enumerate(obstacles, start=1))
        raise ClientError(f"Nothing was sent, for {len(obstacles)} reasons. {' '.join(numbered)}")
    return Release(kept, hooks)


def _is_left_out(manifest: Any) -> bool:
    """A Secret always stays, because no one could tell whether it was meant to change."""
    is_object = isinstance(manifest, dict)
    return is_object and manifest.get("kind") != "Secret" and is_skipped_in_upgrades(manifest)


def _obstacles(files: Sequence[ManifestFile], not_passwords: Sequence[str]) -> Iterator[str]:
    """Yield each invalid object, then the size, and then the values that look like passwords."""
    objects = [*file.objects() for file in files]
    if max(len(objects) / MAX_STEPS, len(compact(objects)) / MANIFEST_LIMIT) > _FAR_TOO_LARGE:
        raise size_error(objects)
    valid: list[JsonObject] = []
    for manifest in objects:
        try:
            check_size([checked(manifest, "")])
            valid += objects_to_apply([manifest])
        except (ClientError, RejectedError) as error:
            yield str(error)
    try:
        if valid:
            check_size(valid)
    except ClientError as error:
        yield str(error)
    operation = {"apply": {"manifest": valid}}
    if problem := secret_problem({"operation": operation, "notPasswords": list(not_passwords)}):
        yield problem


def namespace_warning(files: Sequence[ManifestFile], namespace: str) -> str | None:
    """Warn of objects that name the namespace ``default`` if the user works in another one."""
    stray = next((own for file in files for own in file.objects() if _names_default(own)), None)
    if stray is None or namespace == "default":
        return None
    advice = how_to_render(namespace)
    return f"{short_name(stray)} names the namespace default, not {namespace}. {advice}"


def _names_default(manifest: JsonObject) -> bool:
    subjects = listed(manifest, "subjects") if manifest["kind"] == "RoleBinding" else ()
    return any(own.get("namespace") == "default" for own in (part(manifest, "metadata"), *subjects))


def how_to_render(namespace: str) -> str:
    """Helm writes the namespace ``default`` into a chart that is rendered without one."""
    return f"If Helm has rendered the file, run helm template again with -n {namespace}."
