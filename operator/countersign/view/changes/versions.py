"""Recognizes the step of a release: a file that gives an application a new version."""

from contextlib import suppress
from functools import lru_cache

from countersign.cluster.objects import listed, part
from countersign.cluster.pod_spec import POD_SPECS
from countersign.errors import RejectedError
from countersign.operations.bases.manifest import read_manifest
from countersign.operations.impact.dangerous_changes import dangers_of_step, severity
from countersign.operations.model.images import split_image
from countersign.operations.model.plan_step import PlanStep
from countersign.schema.caching import once_per_model
from countersign.view.changes.shown import again


@once_per_model
def new_version(step: PlanStep) -> str:
    """Return the new tag of an object's first container, if nothing in the step is a danger.

    It is empty otherwise. The tag of a sidecar is not the version of the application.
    """
    images = [c for c in step.in_full if c.is_image and c.before and c.after]
    if not (images and step.operation.manifest) or again(step) or severity(dangers_of_step(step)):
        return ""
    main = ("containers", _first_container(step.operation.manifest))
    for change in images:
        (old, _), (new, version) = split_image(change.before or ""), split_image(change.after or "")
        if change.path.container[-2:] == main and old == new:
            return version
    return ""


@lru_cache(64)
def _first_container(manifest: str) -> str | None:
    with suppress(RejectedError):  # An earlier release has accepted it.
        [body, *_] = read_manifest(manifest)
        containers = (*listed(part(body, *place), "containers") for place in POD_SPECS)
        return next((str(container.get("name")) for container in containers), None)
    return None
