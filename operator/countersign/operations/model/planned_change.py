"""``PlannedChange``: the object and the changes that were approved."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from countersign.cluster.interface import JsonObject
from countersign.errors import RejectedError, StaleError
from countersign.operations.model.change import HIDDEN, Change, digest_of_changes, is_hidden, texts
from countersign.operations.model.first_format import first_format
from countersign.operations.model.target import ObjectReference
from countersign.operations.model.template_version import TemplateVersion
from countersign.text.untrusted import clip

_VALUES_LIMIT = 300


@dataclass(frozen=True)
class PlannedChange:
    """A step of a plan, as the operation needs it to execute the step.

    ``changes`` are in full, except in old or very large plans. ``changes_digest`` is the digest
    that was approved; None in plans of format 1, where approvals cover the changes as written.
    """

    operation_type: str
    target: ObjectReference
    changes: tuple[Change, ...]
    changes_digest: str | None
    revision: int | None = None
    template_version: TemplateVersion | None = None

    @property
    def described(self) -> str:
        """The target in a sentence: ``Deployment shop/web``."""
        return self.target.described

    def is_signed(self, changes: tuple[Change, ...]) -> bool:
        """Whether these are the approved changes."""
        forms = self._forms_of(changes)
        if self.changes_digest is not None:
            return self.changes_digest in map(digest_of_changes, forms)
        return any(first_format(form, self.operation_type) == self.changes for form in forms)

    def shows(self, changes: tuple[Change, ...]) -> bool:
        """Whether the plan shows these fields and values, in full or shortened."""
        return any(
            texts(self.changes) in (texts(form), texts(first_format(form, self.operation_type)))
            for form in self._forms_of(changes)
        )

    def _forms_of(self, changes: tuple[Change, ...]) -> Iterator[tuple[Change, ...]]:
        """Yield the changes as they are, and as the release that has made the plan wrote them.

        That release may have hidden less, and may not have taken a written value for a password.
        """
        yield changes
        stored = {change.field: change for change in self.changes}
        for knew_password in (True, False):
            yield tuple(
                _as_in(stored.get(c.field), c, knew_password=knew_password) for c in changes
            )

    def check_same_template(self, now: TemplateVersion | None) -> None:
        """Raise ``StaleError`` if a variable or command that the plan hides may have changed."""
        if self.template_version and now and not self.template_version.is_current(now):
            raise StaleError(
                f"{self.described} has changed since the plan, possibly in a hidden value."
            )

    def check_same_object(self, live: JsonObject | None) -> None:
        """Raise ``StaleError`` if another object has the target's name now."""
        if live is None:
            return
        if self.target.uid is None:
            raise StaleError(
                f"{self.described} was created by another client after the plan was made."
            )
        if live["metadata"]["uid"] != self.target.uid:
            raise StaleError(f"{self.described} was deleted and recreated after the plan was made.")

    def check_same_changes(self, changes: tuple[Change, ...]) -> None:
        """Raise ``StaleError`` if the operation would now make other changes than planned."""
        if not self.is_signed(changes):
            planned, now = (
                first_format(each, self.operation_type) for each in (self.changes, changes)
            )
            names = differing(planned, now)
            values = [f"{each.field}: {each.before}" for each in now if each.field in names]
            found = f"now: {clip('; '.join(values), _VALUES_LIMIT)}" if values else ", ".join(names)
            raise StaleError(f"{self.described} has changed since the plan ({found}).")

    @contextmanager
    def stale_if_rejected(self) -> Iterator[None]:
        """Turn a ``RejectedError`` into a ``StaleError``: the step was possible when planned."""
        try:
            yield
        except RejectedError as error:
            message = f"{self.described} has changed since the plan: {error}"
            raise StaleError(message) from error


def _as_in(stored: Change | None, change: Change, *, knew_password: bool) -> Change:
    """Return a change that hides only the values which a stored one hides too."""
    if change.actual is None:
        return change
    before, after = change.actual
    if stored is not None and is_hidden(stored.before):
        before = change.before
    if stored is not None and is_hidden(stored.after):
        after = change.after
    if change.signed is None:
        return Change(field=change.field, before=before, after=after)
    if change.signed[2:] != (HIDDEN,):  # Its digest does not cover its texts.
        return change.model_copy(update={"before": before, "after": after})
    signed = (change.field, before, HIDDEN) if knew_password else None
    return Change(field=change.field, before=before, after=after, signed=signed)


def differing(planned: tuple[Change, ...], now: tuple[Change, ...]) -> list[str]:
    """Name up to three fields whose changes are not the same in both plans."""
    alike = set(planned) & set(now)
    if alike == {*planned, *now}:
        alike = set()  # Only the order differs.
    names = (each.field for each in (*planned, *now) if each not in alike)
    return list(dict.fromkeys(names))[:3]
