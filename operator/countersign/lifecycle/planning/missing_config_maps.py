"""Warns if a step makes pods depend on a ConfigMap that does not exist.

The dry run accepts such a reference. It is typical of an undo or a ``rollout undo``, which restores
the name of a generated ConfigMap that has been pruned since.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import part
from countersign.cluster.pod_spec import required_config_maps
from countersign.errors import ApiError, is_transient
from countersign.lifecycle.planning.dependencies import Drafted
from countersign.operations.model.operation import Draft
from countersign.operations.model.plan import PlanStep
from countersign.operations.model.risk import POD_SPECS
from countersign.schema.notices import CONFIG_MAP_UNKNOWN, MISSING_CONFIG_MAP, Notice

_IN_EVERY_NAMESPACE = "kube-root-ca.crt"
"""Admission adds a reference to this ConfigMap to every pod."""
_MOST_READS = 64
"""A manifest can name thousands of ConfigMaps, and each costs an API request."""


async def missing_config_maps(
    api: Api, drafts: Sequence[Drafted], steps: Sequence[PlanStep]
) -> list[Notice]:
    """Return a warning for each ConfigMap that a step or its rollback needs, and may not find.

    ``steps`` and ``drafts`` describe the same steps. Raises ``ApiError`` if a retry may help.
    """
    exists_after_plan = {
        (draft.target.namespace, draft.target.name): not operation.is_deletion
        for operation, draft in drafts
        if operation.one.group_kind == "ConfigMap"
    }
    exists: dict[tuple[str | None, str], bool | None] = {}
    warnings: list[Notice] = []
    of_rollback: list[Notice] = []
    for (_, draft), step in zip(drafts, steps, strict=True):
        if step.rollback and draft.after is not None:
            of_rollback += (
                _warning_of_rollback(draft, name)
                for name in _added_references(draft.after, draft.live)
                if exists_after_plan.get((draft.target.namespace, name)) is False
            )
        for name in _added_references(draft.live, draft.after):
            key = (draft.target.namespace, name)
            if key not in exists_after_plan and key not in exists and len(exists) < _MOST_READS:
                exists[key] = await _exists(api, *key)
            if not (is_there := exists_after_plan.get(key, exists.get(key))):
                is_deleted = key in exists_after_plan
                warnings.append(_warning(draft, name, is_there=is_there, is_deleted=is_deleted))
    return warnings + of_rollback


def _added_references(old: JsonObject | None, new: JsonObject | None) -> Iterator[str]:
    """Yield the ConfigMaps that the pods of an object need only in its new version."""
    for path in POD_SPECS:
        before, after = (required_config_maps(part(version, *path)) for version in (old, new))
        yield from sorted(after - before - {_IN_EVERY_NAMESPACE})


async def _exists(api: Api, namespace: str | None, name: str) -> bool | None:
    """Whether a ConfigMap exists; None if reading it is forbidden. Raises transient errors."""
    try:
        await api.get(ObjectPath("v1", "configmaps", namespace, name))
    except ApiError as error:
        if is_transient(error):
            raise
        return False if error.not_found else None
    return True


def _warning(draft: Draft, name: str, *, is_there: bool | None, is_deleted: bool) -> Notice:
    """Return the warning that a workload will need a ConfigMap that is or may be missing."""
    workload = draft.target.described
    needs = f"{workload} will need ConfigMap {draft.target.namespace}/{name}"
    if is_there is None:
        text = f"{needs}. The operator could not check that it exists."
        return Notice.of(CONFIG_MAP_UNKNOWN, text, workload)
    why = "which this request deletes" if is_deleted else "which does not exist"
    text = f"{needs}, {why}. Pods that use it cannot start until it is created."
    return Notice.of(MISSING_CONFIG_MAP, text, workload)


def _warning_of_rollback(draft: Draft, name: str) -> Notice:
    """Return the warning that a rollback would need a ConfigMap that the request deletes."""
    workload = draft.target.described
    text = (
        f"After a rollback, {workload} would need ConfigMap {draft.target.namespace}/{name}, which "
        "this request deletes."
    )
    if not draft.is_reverse:  # No user chooses the steps of an undo.
        text += " Delete it in a later request instead."
    return Notice.of(MISSING_CONFIG_MAP, text, workload)
