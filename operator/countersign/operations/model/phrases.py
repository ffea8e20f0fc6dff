"""Parts of titles and effects that several operations share."""

from collections.abc import Iterable, Sequence

from countersign.i18n.phrase import Phrase
from countersign.operations.model.change import Change, replica_change
from countersign.operations.model.field_path import Element, FieldPath, key_text

REMOVES = Phrase("Removes {count} pod.", "Removes {count} pods.")
REPLACES = Phrase("Replaces {count} pod.", "Replaces {count} pods.")
AFFECTS = Phrase("Affects {count} pod.", "Affects {count} pods.")


def unless_zero(phrase: Phrase, count: int) -> tuple[Phrase, ...]:
    return (phrase.of(count=count),) if count else ()


def added_pods(steps: Iterable[Sequence[Change]]) -> tuple[Phrase, ...]:
    """Say how many pods the changes of some steps add to workloads that exist."""
    scaled = (each for each in map(replica_change, steps) if each and each.before is not None)
    count = sum(max(each.after - (each.before or 0), 0) for each in scaled)
    return unless_zero(Phrase("Adds {count} pod.", "Adds {count} pods."), count)


def last_key(change: Change) -> str:
    """The name of a changed field: ``LOG_LEVEL``, ``nginx.conf`` or ``nodeSelector.pool``."""
    *parents, key = change.path[:-1] if change.path.matches("**.*.value|valueFrom") else change.path
    if isinstance(key, Element) or "." in key or "/" in key:
        return key_text(key)
    is_alone = not parents or isinstance(parents[-1], Element)
    if is_alone or parents[-1] in ("spec", "data", "binaryData", "metadata"):
        return key_text(key)
    return str(FieldPath((parents[-1], key)))
