"""What earlier steps do to an object that the plugin reads in order to write a later step."""

from __future__ import annotations

from collections.abc import Sequence

from countersign.client.errors import ClientError
from countersign.client.steps import ProposedStep
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.model.operation import Operation
from countersign.parsing.kinds import may_name_kind


def unseen_change() -> ClientError:
    return ClientError(
        "An earlier step changes the object that this command reads, and the command would not "
        "see that. Propose it in a second request, or write it as a manifest or patch."
    )


def earlier_manifest(
    arguments: Sequence[str], namespace: str | None, earlier: Sequence[ProposedStep]
) -> JsonObject | None:
    """Return what earlier steps apply as ``KIND NAME`` or ``KIND/NAME``; None if they do not.

    Raises ``ClientError`` if they may change it in another way.
    """
    named = [word.split("/", 1) for word in arguments if "/" in word]
    named = named or [[arguments[0], name] for name in arguments[1:]]

    def is_meant(kind: str, name: str | None, its_namespace: str | None) -> bool:
        is_there = None in (namespace, its_namespace) or namespace == its_namespace
        return is_there and any(
            name in (None, own_name) and (kind in ("", word) or may_name_kind(word, kind))
            for word, own_name in named
        )

    for step in reversed(earlier):
        for manifest in (own for file in step.files for own in file.objects()):
            metadata = part(manifest, "metadata")
            is_it = is_meant(manifest["kind"], metadata.get("name"), metadata.get("namespace"))
            if is_it and len(named) == 1:
                return dict(manifest)
        operation = step.meaning
        if not isinstance(operation, Operation) or not _may_reshape(operation):
            continue
        if any(is_meant(t.kind, t.name, t.namespace) for t in operation.all_targets):
            raise unseen_change()
    return None


def _may_reshape(operation: Operation) -> bool:
    """Whether it can remove an object, or change its labels, selector or ports."""
    is_open_ended = operation.is_free_form or operation.restores_revision
    return is_open_ended or operation.is_deletion or operation.sets_labels
