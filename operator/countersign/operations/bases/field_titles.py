"""Titles that name the changed fields in words: ``Raise the memory limit of web to 1Gi``."""

from collections.abc import Sequence
from typing import Literal

from countersign.i18n.phrase import Phrase
from countersign.operations.model.change import Change
from countersign.operations.model.field_labels import label_of
from countersign.operations.model.phrases import last_key
from countersign.operations.objects.quantities import amount

_Verb = Literal["raise", "lower", "set", "remove", "change"]
_TITLES: dict[_Verb, Phrase] = {
    "raise": Phrase("Raise the {field} of {name}"),
    "lower": Phrase("Lower the {field} of {name}"),
    "set": Phrase("Set the {field} of {name}"),
    "remove": Phrase("Remove the {field} of {name}"),
    "change": Phrase("Change the {field} of {name}"),
}
_TITLES_WITH_VALUE: dict[_Verb, Phrase] = {
    "raise": Phrase("Raise the {field} of {name} to {value}"),
    "lower": Phrase("Lower the {field} of {name} to {value}"),
    "set": Phrase("Set the {field} of {name} to {value}"),
}


def field_title(change: Change) -> Phrase:
    """Return the title for the change of one field, without its value."""
    if change.path.matches("spec.suspend"):
        return Phrase("Suspend {name}") if change.after == "true" else Phrase("Resume {name}")
    label, is_removal = label_of(change.path) or last_key(change), change.after is None
    if isinstance(label, Phrase) and not label.values["key"]:  # "env A" has no article.
        return _TITLES["remove" if is_removal else "change"].of(field=label)
    if is_removal:
        return Phrase("Remove {key} from {name}").of(key=label)
    return Phrase("Change {key} of {name}").of(key=label)


def quantities_title(changes: Sequence[Change]) -> Phrase | None:
    """Return the title for changes of limits and requests; None if anything else changes."""
    labels = {change.path.local: label_of(change.path) for change in changes}
    if not labels or not all(path.is_within("resources.*") and labels[path] for path in labels):
        return None
    verb, field = _common_verb(changes), _in_words(list(labels.values()))
    value, *others = {_quantity(change.after) for change in changes}
    if verb in _TITLES_WITH_VALUE and not others:
        return _TITLES_WITH_VALUE[verb].of(field=field, value=value)
    return _TITLES[verb].of(field=field)


def _in_words(labels: Sequence[object]) -> object:
    match labels:
        case [only]:
            return only
        case [first, last]:
            return Phrase("{names} and {last}").of(names=first, last=last)
        case _:
            return Phrase("resources")


def _common_verb(changes: Sequence[Change]) -> _Verb:
    verbs = set(map(_verb, changes))
    if len(verbs) == 1:
        return verbs.pop()
    return "set" if verbs.issubset(_TITLES_WITH_VALUE) else "change"


def _verb(change: Change) -> _Verb:
    if change.after is None:
        return "remove"
    old, new = amount(_quantity(change.before)), amount(_quantity(change.after))
    if new is None:  # A custom resource can have any text there, which a title does not repeat.
        return "change"
    if not old or not new or old == new:  # A limit of zero means no limit, so it is not lower.
        return "set"
    return "raise" if old < new else "lower"


def _quantity(value: str | None) -> str:
    """Return a quantity without the quotes that the plan of a patch puts around strings."""
    return (value or "").strip('"')
