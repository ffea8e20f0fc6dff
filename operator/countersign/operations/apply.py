"""Apply: create or change objects with manifests, by server-side apply or as kubectl does.

With ``clientSide``, a new object is created and an existing one gets one merge patch, both with the
stamp and kubectl's copy of the manifest.
"""

import json
import re
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from http import HTTPStatus
from typing import Any, Self

from pydantic import Field

from countersign.cluster.interface import Api, JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import has_condition, listed, part
from countersign.errors import (
    AbsentError,
    ApiError,
    ConflictError,
    RefusedError,
    RejectedError,
    is_denial,
)
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.dry_run_changes import (
    RECORD_RISK,
    is_autopilot_record,
    is_only_record,
    labels_release,
    without_record,
)
from countersign.operations.bases.dry_run_operation import DryRunOperation, name_fields
from countersign.operations.bases.hold_marks import write
from countersign.operations.bases.manifest import is_test, read_manifest, target_of
from countersign.operations.bases.pod_test import gated, suffix
from countersign.operations.bases.stamp import STAMP, reference, stamp_after
from countersign.operations.model.change import Change, compact
from countersign.operations.model.first_format import NEW_OBJECT
from countersign.operations.model.operation import OPERATIONS, Draft, Operation, register
from countersign.operations.model.outcome import StepContext
from countersign.operations.model.parameters import Parameters, ReleaseName
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason
from countersign.operations.model.roles import OBJECTS
from countersign.operations.model.target import Target
from countersign.operations.objects.autoscalers import autoscalers_of
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.gitops import (
    GITOPS_MANAGERS,
    HELM,
    deploys_files,
    helm_managers,
)
from countersign.operations.objects.helm_fields import patch_in_place_of_helm
from countersign.operations.objects.hiding import differences
from countersign.operations.objects.hooks import is_for_argo_cd, phases_of, unknown_occasion
from countersign.operations.objects.managed_fields import (
    HORIZONTAL_POD_AUTOSCALER,
    entries_of,
    is_autoscaled,
    omits_any,
    taken_fields,
    without_possible_defaults,
)
from countersign.operations.objects.releases import label_for, release_of
from countersign.operations.objects.respelled_fields import in_present_spelling, respelled_fields
from countersign.operations.objects.three_way_merge import apply_patch, records_other_fields
from countersign.operations.reverse.secret_owners import is_known_to_delete_secret
from countersign.schema.models import SEVERAL_LINES
from countersign.schema.resources import RELEASE
from countersign.text.files import MANIFEST_LIMIT
from countersign.text.untrusted import clip

_CONFLICT = "Apply failed with "
_MANAGERS = re.compile(r'conflicts? with ("(?:[^"\\]|\\.)*")')
_WITHOUT_HELM = "A run with --if-changed removes those that only Helm has set."
_CONTENT = ("f:spec", "f:data")
"""Deployment tools add labels and annotations of their own, which no file has."""
_REPLICAS = ".spec.replicas"
_SCHEMA_ERROR = "failed to create typed patch object"
_FIXED = re.compile(r"spec\.template: Invalid value: .*field is immutable", re.DOTALL)
_MESSAGE, _MANAGER_LIMIT = 512, 128


class ApplyParameters(Parameters):
    """Parameters of Apply."""

    manifest: str = Field(
        description="The objects to apply, as YAML or JSON. Separate multiple documents with ---.",
        min_length=2,
        max_length=MANIFEST_LIMIT,
        json_schema_extra=SEVERAL_LINES,
    )
    force_conflicts: bool = Field(
        default=False,
        description="Take ownership of fields that are owned by other field managers. Those of "
        "kubectl, Helm, Argo CD and Flux are taken without it.",
    )
    client_side: bool | None = Field(
        default=None,  # The API server would add a default to stored requests.
        description="Apply like kubectl apply: remove the fields that the previously applied "
        "manifest had and this one lacks. Has no effect on Secrets.",
    )
    replaces_helm: bool | None = Field(
        default=None,
        description="With clientSide, also remove what only Helm owns in spec and data.",
    )
    release: ReleaseName = Field(
        default=None,
        description="With clientSide, label the objects as those of this release. An object that "
        "has no such label yet loses what only Helm owns.",
    )
    create_only: bool | None = Field(
        default=None, description="Like kubectl create: reject the request if an object exists."
    )


@register
class Apply(DryRunOperation):
    """Applies one manifest. The fields of controllers are only changed on request."""

    parameters: ApplyParameters = Field(alias="apply")

    headline = Phrase("Apply {name}")
    example = {
        "manifest": "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {color: blue}}"
    }
    kinds = None
    command = None  # A command names a file, which the operator cannot access.
    role = OBJECTS
    verbs = ("create", "patch")
    earns_trust = False  # The manifest differs each time.
    needs_target = False
    creates = True

    def adds_risk(self, draft: Draft) -> str | None:
        """Return a reason if ``forceConflicts`` takes fields that a file does not take anyway."""
        if not self.parameters.force_conflicts or draft.live is None:
            return None
        if draft.after is None or not entries_of(draft.live):  # Their managers are unknown.
            return "it may take ownership of fields from other managers"
        managers = (manager for manager, _ in _taken_from_controllers(draft.live, draft.after))
        if manager := next(managers, None):
            return f"it takes ownership of fields from {clip(manager, _MANAGER_LIMIT)}"
        return None

    @property
    def only_creates(self) -> bool:
        return bool(self.parameters.create_only) or self.is_test

    @property
    def test_container(self) -> str | None:
        is_pod = self.target is not None and self.target.kind == "Pod"
        return _test_container(self.parameters.manifest) if is_pod else None

    @property
    def manifest(self) -> str:
        return self.parameters.manifest

    @property
    def has_stages(self) -> bool:
        return not self.parameters.create_only and _has_stages(self.parameters.manifest)

    @property
    def release(self) -> str | None:
        is_whole_file = self.parameters.client_side and not self.only_creates
        return self.parameters.release if is_whole_file else None

    @property
    def _label(self) -> str | None:
        """The value of its release's label for its target; None if that gets no label."""
        return self.release and label_for(_manifest(self), self.release)

    def _replaces_helm(self, live: JsonObject) -> bool:
        """Whether it removes what only Helm has set. A release does so when it takes over."""
        takes_over = self._label is not None and release_of(live) is None
        return takes_over or (self._is_client_side and bool(self.parameters.replaces_helm))

    def with_manifest(self, manifest: JsonObject) -> Self:
        return self.with_parameters(manifest=_text(manifest, self.one))

    def for_request(self, uid: str) -> Operation:
        return self._named(f"{self.one.name}{suffix(uid)}") if self.is_test else self

    def as_proposed(self, uid: str) -> Operation:
        return self._named(str(self.one.name).removesuffix(suffix(uid))) if self.is_test else self

    def _named(self, name: str) -> Operation:
        manifest, target = _manifest(self), self.one.model_copy(update={"name": name})
        renamed = {**manifest, "metadata": {**manifest["metadata"], "name": name}}
        return self.on(target).with_manifest(renamed)

    def split(self, namespace: str) -> tuple[Operation, ...]:
        """Return one Apply for each object of the manifest."""
        found = read_manifest(self.parameters.manifest)
        parts: dict[Target, Operation] = {}
        for manifest in found:
            target = target_of(manifest).in_namespace(namespace)
            if target in parts:
                raise _rejected(f"The manifest has {target.described} twice. Specify it once.")
            # The text of a single object is kept as it was written.
            on_one = self.on(target) if len(found) == 1 else self.on(target).with_manifest(manifest)
            if self.release and target.namespace != namespace:  # Its name counts only in that one.
                on_one = on_one.with_parameters(release=None, replaces_helm=True)
            parts[target] = on_one
        return tuple(parts.values())

    def form(self) -> PatchType:
        return PatchType.APPLY

    def written(self) -> object:
        return _manifest(self)

    def body(self, live: JsonObject | None, context: str) -> JsonObject:
        """The manifest with the stamp, and the version of an existing object as a precondition."""
        if live is not None and self.is_test:
            raise RejectedError("Conflict", f"{self.one.described} already exists.")
        if live is not None and self.only_creates:
            raise RejectedError(
                "Conflict",
                f"{self.one.described} already exists. To change it, propose kubectl apply or "
                "kubectl patch.",
            )
        manifest = gated(_manifest(self)) if self.is_test else _manifest(self)
        metadata = dict(manifest["metadata"])
        metadata.pop("namespace", None)
        if self.one.namespace is not None:
            metadata["namespace"] = self.one.namespace
        if self._is_client_side and not self.only_creates:
            own = {k: v for k, v in part(metadata, "annotations").items() if k != LAST_APPLIED}
            applied = compact({**manifest, "metadata": {**metadata, "annotations": own}})
            metadata["annotations"] = {**own, LAST_APPLIED: f"{applied}\n"}
        if (label := self._label) is not None:
            metadata["labels"] = {**part(metadata, "labels"), RELEASE: label}
        if live is not None:
            metadata |= {field: live["metadata"][field] for field in ("uid", "resourceVersion")}
        metadata["annotations"] = {**metadata.get("annotations", {}), STAMP: context}
        body = {**manifest, "metadata": metadata}
        return _without_nulls(body) if live is None else in_present_spelling(body, live)

    @property
    def _is_client_side(self) -> bool:
        """Whether to apply client-side. Never a Secret: its manifest would remove all data."""
        return bool(self.parameters.client_side) and self.one.kind != "Secret"

    async def _write(
        self,
        api: Api,
        path: ObjectPath,
        live: JsonObject | None,
        context: StepContext,
        *,
        dry_run: bool = False,
    ) -> JsonObject:
        if not self._is_client_side:
            return await super()._write(api, path, live, context, dry_run=dry_run)
        if live is None:
            body = self.body(None, context.stamp)
            try:
                return await api.create(replace(path, name=""), body, dry_run=dry_run)
            except ApiError as error:
                raise self.explain(error) from error
        executed = reference(path, self.one.kind, live).executed
        body = self.body(live, stamp_after(context.stamp, executed))
        if self._replaces_helm(live):
            patch = patch_in_place_of_helm(body, live, only_content=self.release is None)
        else:
            patch = apply_patch(body, live)
        try:
            after = await write(
                api, path, patch, live, context, form=PatchType.MERGE, dry_run=dry_run
            )
        except ApiError as error:
            # A field that stays can exclude a new one, as the value of a variable does valueFrom.
            staying = self._staying_fields(live)
            if staying and error.code == HTTPStatus.UNPROCESSABLE_ENTITY:
                raise _rejected(f"{clip(str(error), _MESSAGE).rstrip('.')}. {staying}") from error
            raise
        # A write follows a dry run on the same version of the object.
        if dry_run and not self.parameters.force_conflicts:
            await self._check_taken_fields(api, live, after)
        return after

    async def _check_taken_fields(self, api: Api, live: JsonObject, after: JsonObject) -> None:
        """Raise ``RejectedError`` if the write takes fields from a controller."""
        taken = _taken_from_controllers(live, after)
        if taken == [(HORIZONTAL_POD_AUTOSCALER, _REPLICAS)] and await self._is_unscaled(api):
            return  # A deleted autoscaler still owns the field.
        if taken and all(field == _REPLICAS for _, field in taken) and is_autoscaled(live):
            raise RejectedError(
                "Conflict",
                f"An autoscaler has set the replicas of {self.one.described}. Remove them from the "
                "manifest, or first propose to delete the autoscaler.",
            )
        if taken:
            owners = ", ".join(f'"{manager}": {field}' for manager, field in taken)
            raise self._conflict(owners, may_omit=False)

    async def _is_unscaled(self, api: Api) -> bool:
        """Whether its target is known to have no autoscaler."""
        try:
            return not await autoscalers_of(api, self.one)
        except RefusedError:
            return False

    async def plan(self, api: Api) -> Draft:
        """Reject a Job that has failed or changed, because applying it would not run it again."""
        is_job = self.one.group_kind == "Job"
        try:
            draft = await super().plan(api)
        except ApiError as error:
            # The message repeats the whole pod template, and then says that it is immutable.
            if is_job and _FIXED.search(str(error)):
                what = f"{self.one.described} exists, and its pod template cannot be changed."
                raise self._needs_new_job(what) from error
            raise
        if is_job and has_condition(draft.live, "Failed"):
            what = f"{self.one.described} has failed, and applying it does not run it again."
            raise self._needs_new_job(what)
        return draft

    def _needs_new_job(self, why: str) -> RejectedError:
        command = f"kubectl delete job/{self.one.name} --ignore-not-found"
        return _rejected(
            f"{why} To run it in every release, give it the annotation helm.sh/hook=pre-upgrade. "
            f"Otherwise, give it a new name, or add this line before the file: {command}"
        )

    def warnings(self, live: JsonObject | None) -> tuple[str, ...]:
        staying = self._staying_fields(live) if live else ""
        return (staying,) if staying else ()

    def _staying_fields(self, live: JsonObject) -> str:
        """Return a warning if the manifest omits fields that a deployment tool has applied.

        Like kubectl, it removes only what the last applied manifest had, and Helm and tools that
        apply server-side store none. The fields are not named, because the requester may not read
        them.
        """
        if LAST_APPLIED in part(live, "metadata", "annotations"):
            return ""
        for entry in entries_of(live):
            manager = str(entry.get("manager"))
            content = {k: v for k, v in part(entry, "fieldsV1").items() if k in _CONTENT}
            if entry.get("operation") != "Apply":
                content = without_possible_defaults(content)
            is_kept = manager in GITOPS_MANAGERS or (
                manager == HELM and not self._replaces_helm(live)
            )
            if is_kept and omits_any(_manifest(self), content):
                advice = (
                    _WITHOUT_HELM if manager == HELM else "To remove them, propose kubectl patch."
                )
                return (
                    f"The file omits fields of {self.one.described} that {manager} has applied, "
                    f"and they stay. {advice}"
                )
        return ""

    def _conflict(self, owners: str, *, may_omit: bool = True) -> RejectedError:
        edit = "remove them from" if may_omit else "give them their present values in"
        return RejectedError(
            "Conflict",
            f"{self.one.described} has fields owned by other field managers: "
            f"{clip(owners, _MESSAGE)}. Change them through their manager, {edit} "
            "the manifest, or set apply.forceConflicts to take ownership. With the plugin, add "
            "--force-conflicts. To change only other fields, propose kubectl patch.",
        )

    def forces(self, live: JsonObject | None) -> bool:
        """Whether to force conflicts: only if that was requested, and the object exists.

        A creation has no precondition, so forcing it could overwrite an object that has just
        appeared.
        """
        return live is not None and self.parameters.force_conflicts

    @classmethod
    def may_force(cls, error: ApiError) -> bool:
        """Whether only fields conflict that a patch would take too, without anyone's objection.

        Those are the fields of programs that deploy files. The plan warns if one of them may
        overwrite the change.
        """
        managers = {manager[1:-1] for manager in _MANAGERS.findall(str(error))}
        return _is_field_conflict(error) and bool(managers) and all(map(deploys_files, managers))

    def explain(self, error: ApiError) -> ApiError | RejectedError:
        """Turn an API error that a retry cannot fix into a ``RejectedError`` with advice.

        These are conflicts between field managers, invalid manifests, and missing objects that the
        target needs. Other errors, such as version conflicts, are returned as they are.
        """
        where, text = self.one.described, str(error)
        if _is_field_conflict(error):
            return self._conflict(text.partition(": ")[2])
        if text.startswith(_SCHEMA_ERROR):
            what = clip(text.partition("): ")[2] or text, _MESSAGE)
            return RejectedError(
                "Invalid",
                f"The manifest is not valid for {where}: {what}. Correct it and try again.",
            )
        # Another object is missing, such as its namespace. It is no error if the target is.
        if isinstance(error, AbsentError) or (
            text.endswith('" not found') and not is_denial(error)
        ):
            # For a missing role, the API server names the resource of the binding.
            text = re.sub(r"^(cluster)?rolebindings\S+", "role", text)
            message = (
                f"{where} cannot be created yet: {clip(text, _MESSAGE)}. Create that first, "
                "in an earlier step or higher up in the manifest."
            )
            return RejectedError("TargetNotFound", message)
        return error

    def changes(self, live: JsonObject | None, after: JsonObject) -> tuple[Change, ...]:
        """The fields that the dry run has changed; for a new object, those of the manifest."""
        if live is not None:
            changes = super().changes(live, after)
            if not self._is_client_side:
                return changes
            if all(map(is_autopilot_record, without_record(changes))):  # No pod would change.
                changes = tuple(change for change in changes if not is_autopilot_record(change))
            # Any other change writes the record too, and the plan shows that change instead.
            is_news = records_other_fields(live, after) or release_of(live) != release_of(after)
            return without_record(changes) or (changes if is_news else ())
        manifest = _without_nulls(_manifest(self))
        fields = {k: v for k, v in manifest.items() if k not in {"apiVersion", "kind"}}
        metadata = fields.pop("metadata")
        metadata = {k: v for k, v in metadata.items() if k not in {"name", "namespace"}}
        if metadata:
            fields["metadata"] = metadata
        new = Change(field=NEW_OBJECT, after=clip(self.one.described), signed=("new",))
        return (new, *differences({}, fields, written=fields))

    def as_far_as_planned(
        self, planned: PlannedChange, changes: tuple[Change, ...]
    ) -> tuple[Change, ...]:
        """Leave out a change of only the record that the plan lacks, as those of 0.10.0 do."""
        is_unplanned = self._is_client_side and not is_only_record(planned.changes)
        return without_record(changes) if is_unplanned else changes

    def risk_of(self, draft: Draft) -> Reason:
        is_record = self._is_client_side and is_only_record(draft.changes)
        return RECORD_RISK if is_record else super().risk_of(draft)

    def undo(self, live: JsonObject | None, after: JsonObject) -> Operation | None:
        """Delete a new object, or restore the fields of an existing one."""
        if live is not None:
            return super().undo(live, after)
        if is_known_to_delete_secret(after):
            return None
        return OPERATIONS["DeleteResource"](target=self.target).as_reverse()

    @property
    def takes_ownership(self) -> bool:
        return bool(self.parameters.force_conflicts)

    def title(self, planned: PlannedChange) -> Phrase:
        return Phrase("Run {name} once") if self.is_test else super().title(planned)

    def summary(self, live: JsonObject | None, changes: tuple[Change, ...]) -> str:
        where = self.one.described
        if live is None:
            return (
                f"Run {where} once as a test, and delete it" if self.is_test else f"Create {where}"
            )
        if not changes:
            return f"Applying the manifest does not change {where}"
        if is_only_record(changes) and labels_release(changes):
            return f"Record that the release {self.release} applies {where}"
        if self._is_client_side and is_only_record(changes):
            return f"Update the last-applied record of {where}"
        taking = ", taking ownership of fields from other managers" if self.takes_ownership else ""
        return f"Apply {where}: {name_fields(changes)}{taking}"


@lru_cache(64)
def _test_container(text: str) -> str | None:
    """Return the name of the first container, if a manifest is that of a test."""
    with suppress(RejectedError):  # Planning reports the error.
        if is_test(pod := read_manifest(text)[0]):
            return next((str(c.get("name")) for c in listed(part(pod, "spec"), "containers")), "")
    return None


@lru_cache(64)
def _has_stages(text: str) -> bool:
    with suppress(RejectedError):  # Planning reports the error.
        objects = read_manifest(text)
        has_hooks = any(phases_of(manifest) or unknown_occasion(manifest) for manifest in objects)
        return has_hooks or (any(map(is_for_argo_cd, objects)) and len(objects) > 1)
    return False


def _without_nulls(value: Any) -> Any:
    """Omit nulls from a new object, like kubectl. A null quantity would be stored as zero."""
    if isinstance(value, dict):
        return {key: _without_nulls(item) for key, item in value.items() if item is not None}
    return list(map(_without_nulls, value)) if isinstance(value, list) else value


def _taken_from_controllers(live: JsonObject, after: JsonObject) -> list[tuple[str, str]]:
    """Return the manager and path of each field that a write may take only by force."""
    of_helm = helm_managers(live)
    taken = [
        (manager, path)
        for manager, path in taken_fields(live, after)
        if not (deploys_files(manager) or manager in of_helm)
    ]
    respelled = respelled_fields(live) if taken else ()
    return [(manager, path) for manager, path in taken if path.partition("[")[0] not in respelled]


def _is_field_conflict(error: ApiError) -> bool:
    return isinstance(error, ConflictError) and str(error).startswith(_CONFLICT)


def _manifest(operation: Apply) -> JsonObject:
    """The object in the manifest, which has to be the target."""
    found = read_manifest(operation.parameters.manifest)
    target = operation.one
    if len(found) != 1 or (found[0]["kind"], found[0]["metadata"]["name"]) != (
        target.kind,
        target.name,
    ):
        raise RejectedError(
            "Invalid", f"The manifest must contain {target.described} and no other object."
        )
    return found[0]


def _text(manifest: JsonObject, target: Target) -> str:
    text = json.dumps(manifest, ensure_ascii=False)
    if len(text) > MANIFEST_LIMIT:
        raise _rejected(f"{target.described} is longer than {MANIFEST_LIMIT} characters.")
    return text


def _rejected(message: str) -> RejectedError:
    return RejectedError("Invalid", message)
