"""Warns if a step makes pods depend on a ConfigMap, or on a key of one, that does not exist.

The dry run accepts such a reference. It is typical of an undo or a ``rollout undo``, which restores
the name of a generated ConfigMap that has been pruned since.
"""

from collections.abc import Sequence

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import part
from countersign.cluster.pod_spec import POD_SPECS, required_keys
from countersign.errors import AbsentError, RefusedError
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.operations.model.operation import Draft
from countersign.operations.model.plan_step import PlanStep
from countersign.schema.notices import CONFIG_MAP_UNKNOWN, MISSING_CONFIG_MAP, Notice

_IN_EVERY_NAMESPACE = "kube-root-ca.crt"
"""Admission adds a reference to this ConfigMap to every pod."""
_MOST_READS = 64
"""A manifest can name thousands of ConfigMaps, and each costs an API request."""


async def missing_config_maps(
    api: Api, drafts: Sequence[Drafted], steps: Sequence[PlanStep]
) -> list[Notice]:
    """Return a warning for each ConfigMap or key that a step or its rollback needs, and may lack.

    ``steps`` and ``drafts`` describe the same steps. Raises ``ApiError`` if a retry may help.
    """
    after_plan = {
        (draft.target.namespace, draft.target.name): {} if operation.is_deletion else draft.after
        for operation, draft in drafts
        if operation.one.group_kind == "ConfigMap"
    }
    known = dict(after_plan)
    warnings: list[Notice] = []
    of_rollback: list[Notice] = []
    so_far: dict[tuple[str | None, str], JsonObject | None] = {}
    for (operation, draft), step in zip(drafts, steps, strict=True):
        namespace = draft.target.namespace
        if operation.one.group_kind == "ConfigMap":
            so_far[namespace, draft.target.name] = draft.after
        if step.rollback and draft.after is not None:
            of_rollback += (
                _warning_of_rollback(draft, name)
                for name in _added_references(draft.after, draft.live)
                if after_plan.get((namespace, name)) == {}
            )
        for name, keys in _added_references(draft.live, draft.after).items():
            if (namespace, name) not in known and len(known) < len(after_plan) + _MOST_READS:
                known[namespace, name] = await _read(api, namespace, name)
            is_planned = (namespace, name) in after_plan
            # The Job of a hook has ended before a later step deletes its ConfigMap.
            at_its_time = so_far.get((namespace, name)) if step.is_hook_job else None
            if config_map := at_its_time or known.get((namespace, name)):
                missing = keys - {"", *part(config_map, "data"), *part(config_map, "binaryData")}
                warnings += (_warning_of_key(draft, name, key) for key in sorted(missing))
            elif config_map is not None or not is_planned:
                is_known = config_map is not None
                warnings.append(_warning(draft, name, is_known=is_known, is_deleted=is_planned))
    return warnings + of_rollback


def _added_references(old: JsonObject | None, new: JsonObject | None) -> dict[str, set[str]]:
    """Return the keys of each ConfigMap that the pods of an object need only in its new version."""
    added: dict[str, set[str]] = {}
    for path in POD_SPECS:
        before, after = (required_keys(part(version, *path)) for version in (old, new))
        for name, key in sorted(after - before):
            added.setdefault(name, set()).add(key)
    return {name: keys for name, keys in added.items() if name != _IN_EVERY_NAMESPACE}


async def _read(api: Api, namespace: str | None, name: str) -> JsonObject | None:
    """Return a ConfigMap; empty if it does not exist, and None if reading it is forbidden."""
    try:
        return await api.get(ObjectPath("v1", "configmaps", namespace, name))
    except RefusedError as error:
        return {} if isinstance(error, AbsentError) else None


def _warning(draft: Draft, name: str, *, is_known: bool, is_deleted: bool) -> Notice:
    """Return the warning that a workload will need a ConfigMap that is or may be missing."""
    workload = draft.target.key
    needs = f"{workload} will need ConfigMap {draft.target.namespace}/{name}"
    if not is_known:
        text = f"{needs}. The operator could not check that it exists."
        return Notice.of(CONFIG_MAP_UNKNOWN, text, workload)
    why = "which this request deletes" if is_deleted else "which does not exist"
    text = f"{needs}, {why}. Pods that use it cannot start until it is created."
    return Notice.of(MISSING_CONFIG_MAP, text, workload)


def _warning_of_key(draft: Draft, name: str, key: str) -> Notice:
    workload = draft.target.key
    text = (
        f"{workload} will need the key {key}, which ConfigMap {draft.target.namespace}/{name} "
        "lacks. Pods that use it cannot start until it is created."
    )
    return Notice.of(MISSING_CONFIG_MAP, text, workload)


def _warning_of_rollback(draft: Draft, name: str) -> Notice:
    """Return the warning that a rollback would need a ConfigMap that the request deletes."""
    workload = draft.target.key
    text = (
        f"After a rollback, {workload} would need ConfigMap {draft.target.namespace}/{name}, which "
        "this request deletes."
    )
    if not draft.is_reverse:  # No user chooses the steps of an undo.
        text += " Delete it in a later request instead."
    return Notice.of(MISSING_CONFIG_MAP, text, workload)
