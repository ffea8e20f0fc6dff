"""What earlier steps do to an object that the plugin reads in order to write a later step."""

import json
from collections.abc import Callable, Iterator, Sequence

from countersign.client.errors import ClientError
from countersign.client.steps import ProposedStep
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.model.operation import Operation
from countersign.operations.objects.accumulation import merge_patched
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.three_way_merge import apply_patch
from countersign.parsing.kinds import may_name_kind

_UNSEEN = (
    "An earlier step changes the object that this command reads, and the command would not see "
    "that. Propose it in a second request, or write it as a manifest or patch."
)


class NamedObjects:
    """The objects of a command, which it names as ``KIND NAME`` or ``KIND/NAME``."""

    def __init__(self, arguments: Sequence[str], namespace: str | None) -> None:
        named = [word.split("/", 1) for word in arguments if "/" in word]
        self._named = named or [[arguments[0], name] for name in arguments[1:]]
        self._namespace = namespace

    def manifest_in(self, earlier: Sequence[ProposedStep]) -> JsonObject | None:
        """Return the manifest that earlier steps apply for the object; None if there is none.

        Raises ``ClientError`` if they may otherwise change its labels, selector or ports.
        """
        for step in reversed(earlier):
            if manifest := self._manifest(step):
                return manifest
            self._reject_unseen_changes(step)
        return None

    def after_applying(
        self, earlier: Sequence[ProposedStep], read: Callable[[JsonObject], JsonObject | None]
    ) -> JsonObject | None:
        """Like ``manifest_in``, but with the fields that an existing object keeps.

        ``read`` returns the live object for a manifest, with its ``managedFields``, or None.
        """
        last = self.manifest_in(earlier)
        is_deleted = any(operation.is_deletion for operation in self._operations(earlier))
        if last is None or is_deleted or (live := read(last)) is None:
            return last
        for step in earlier:
            if manifest := self._manifest(step):
                record = {"metadata": {"annotations": {LAST_APPLIED: json.dumps(manifest)}}}
                live = merge_patched(live, apply_patch(manifest, live))
                live = dict(merge_patched(live, record))
            else:
                self._reject_unseen_changes(step)
        return live

    def replicas_after(self, earlier: Sequence[ProposedStep]) -> int | None:
        """Return the replicas that earlier steps scale the object to; None if they do not.

        Raises ``ClientError`` if they may do more than to scale, pause or restart it.
        """
        replicas = None
        for operation in self._operations(earlier):
            parameters = operation.flat_parameters()
            is_change = operation.writes_fields or operation.is_deletion
            if "replicas" in parameters and operation.all_targets[0].name:
                replicas = parameters["replicas"]
            elif is_change and not (operation.is_suspension or operation.is_restart):
                raise ClientError(_UNSEEN)
        return replicas

    def _manifest(self, step: ProposedStep) -> JsonObject | None:
        for manifest in (*file.objects() for file in step.files):
            name, namespace = map(part(manifest, "metadata").get, ("name", "namespace"))
            is_named = self._may_be(manifest["kind"], name, namespace or step.namespace)
            if is_named and len(self._named) == 1:
                return dict(manifest)
        return None

    def _reject_unseen_changes(self, step: ProposedStep) -> None:
        for operation in self._operations([step]):
            is_open_ended = operation.is_free_form or operation.restores_revision
            if is_open_ended or operation.is_deletion or operation.sets_labels:
                raise ClientError(_UNSEEN)

    def _operations(self, steps: Sequence[ProposedStep]) -> Iterator[Operation]:
        for operation in (step.meaning for step in steps if isinstance(step.meaning, Operation)):
            if any(self._may_be(t.kind, t.name, t.namespace) for t in operation.all_targets):
                yield operation

    def _may_be(self, kind: str, name: str | None, namespace: str | None) -> bool:
        is_there = not (namespace and self._namespace) or namespace == self._namespace
        return is_there and any(
            name in (None, own_name) and (kind in ("", word) or may_name_kind(word, kind))
            for word, own_name in self._named
        )
