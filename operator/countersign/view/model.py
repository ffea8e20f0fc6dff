"""The parts of the view of a request.

All texts are translated, but not escaped: they can contain anything that a requester wrote.
"""

from dataclasses import dataclass, replace
from enum import IntEnum, auto
from functools import cached_property
from typing import Literal

from countersign.api.check_progress import CheckReport
from countersign.api.step_states import StepState
from countersign.operations.model.risk import Risk
from countersign.schema.notices import Notice
from countersign.view.manifest import as_yaml

Tone = Literal["good", "bad", "warn", "busy", ""]
"""How interfaces color a state."""


@dataclass(frozen=True)
class Headline:
    """The first line about a request. ``alarm`` is the bad news, which comes first and is red.

    ``caution`` comes last: that the request cannot be undone.
    """

    alarm: str
    text: str
    caution: str = ""


@dataclass(frozen=True)
class Piece:
    """A part of a value, and whether it differs from the other value."""

    text: str
    differs: bool = False


@dataclass(frozen=True)
class DiffLine:
    """A line of a value, or a gap where unchanged lines are left out."""

    kind: Literal["same", "before", "after", "gap"]
    text: str

    @property
    def signed(self) -> str:
        """The line as in a diff: ``+ text``."""
        return f"{_SIGNS[self.kind]} {self.text}"


_SIGNS = {"same": " ", "before": "-", "after": "+", "gap": " "}
_SHORT = 30


@dataclass(frozen=True)
class Row:
    """A field that changes.

    ``field`` is its whole path, and ``label`` the part after the step's ``path``. ``mark`` is a
    sentence that explains why the change needs attention. Values of several lines are compared in
    ``lines``, and ``text`` is the whole new value. Other values are in ``before`` and ``after``,
    which are None where there is no value.
    """

    field: str
    label: str
    before: tuple[Piece, ...] | None
    after: tuple[Piece, ...] | None
    mark: str | None = None
    lines: tuple[DiffLine, ...] = ()
    text: str = ""

    @property
    def is_short(self) -> bool:
        """Whether both values fit into one line of a phone."""
        return sum(len(each.text) for each in (*(self.before or ()), *(self.after or ()))) < _SHORT

    @property
    def diff(self) -> tuple[DiffLine, ...]:
        """The change as lines, for interfaces that show plain text."""
        sides: dict[Literal["before", "after"], tuple[Piece, ...] | None]
        sides = {"before": self.before, "after": self.after}
        return self.lines or tuple(
            DiffLine(kind, "".join(each.text for each in pieces))
            for kind, pieces in sides.items()
            if pieces is not None
        )


class Rank(IntEnum):
    """The order of the lines of a net change."""

    DANGER = auto()
    REMOVAL = auto()
    BEHAVIOR = auto()
    """A field that Kubernetes acts on, or a setting that looks like that of a connection."""
    CHANGE = auto()
    ADDITION = auto()
    METADATA = auto()


@dataclass(frozen=True)
class NetLine:
    """One change in a few words. ``mark`` explains its danger, unless that is evident.

    ``field`` is the short name of what changes; empty for an action, such as a restart.
    ``is_exact`` is whether the line leaves out and shortens nothing that the step has about it.
    ``old`` and ``new`` are the parts of ``text`` that state the first and the last value, if any.
    """

    text: str
    rank: Rank = Rank.METADATA
    mark: str = ""
    severity: int = 0
    field: str = ""
    is_removal: bool = False
    is_exact: bool = False
    is_image: bool = False
    old: str = ""
    new: str = ""
    added: str = ""
    """For a whole part that is added, its description: ``container logs (fluent-bit:3.1)``."""

    @property
    def parts(self) -> tuple[DiffLine, ...]:
        """The text in parts, for the colors of a diff."""
        rest, parts = self.text, list[DiffLine]()
        for value in (DiffLine("after", self.new), DiffLine("before", self.old)):
            if value.text and value.text in rest:
                rest, _, following = rest.rpartition(value.text)
                parts[:0] = value, DiffLine("same", following)
        return DiffLine("same", rest), *parts

    @property
    def is_dangerous(self) -> bool:
        return self.rank is Rank.DANGER

    @property
    def order(self) -> tuple[int, int]:
        return self.rank, -self.severity

    @property
    def with_mark(self) -> str:
        return f"{self.text} — {self.mark}" if self.mark else self.text


@dataclass(frozen=True)
class NetObject:
    """The net change of one object, such as ``Deployment shop/web``.

    ``heading`` also names the container that changes, unless the lines or the object's name do.
    """

    target: str
    lines: tuple[NetLine, ...]
    heading: str
    also: tuple[str, ...] = ()
    """Other objects with the same lines, which the heading names too."""


@dataclass(frozen=True)
class NetChange:
    """What all steps change together. ``rest`` has no room, and ``more`` counts its lines in words.

    ``routine`` has a sentence each on version labels and checksums, on unchanged objects, and on
    hidden values.
    """

    objects: tuple[NetObject, ...] = ()
    rest: tuple[NetObject, ...] = ()
    more: str = ""
    has_all_dangers: bool = False
    routine: tuple[str, ...] = ()

    @property
    def omitted(self) -> int:
        return sum(len(own.lines) for own in self.rest)

    @property
    def is_exact(self) -> bool:
        """Whether the net change shows every change in full, so that steps would repeat it."""
        lines = [*changed.lines for changed in self.objects]
        return bool(lines) and not self.rest and all(line.is_exact for line in lines)

    @property
    def exact_targets(self) -> set[str]:
        """The objects of which it shows every change in full."""
        return self.told_targets - {name for own in self.rest for name in (own.target, *own.also)}

    @property
    def told_targets(self) -> set[str]:
        """The objects whose lines, together with those in ``rest``, have every change in full."""
        objects = (*self.objects, *self.rest)
        vague = {own.target for own in objects if not all(line.is_exact for line in own.lines)}
        return {name for own in objects for name in (own.target, *own.also)} - vague


@dataclass(frozen=True)
class StepStatus:
    """How far a step has come.

    ``label`` is the state in words, with what it leaves behind: ``Failed, still applied``.
    ``applied`` is whether it made a change that was neither rolled back nor undone; None if that is
    unknown. ``errors`` explain why the step or its rollback failed.
    """

    state: StepState
    label: str
    applied: bool | None
    errors: tuple[str, ...] = ()
    other_errors: tuple[str, ...] = ()
    """The errors without the two that the request's result has: its cause, and its rollback's."""
    is_blameless: bool = False
    """Whether it has failed only because a later approved request has replaced its values."""

    @property
    def tone(self) -> Tone:
        if self.is_blameless:
            return ""
        if self.state in ("Failed", "RollbackFailed"):
            return "bad"
        if self.state in ("Running", "Verifying", "RollingBack"):
            return "busy"
        if self.state == "RolledBack" and self.errors:
            return "warn"
        return "good" if self.state == "Succeeded" else ""


@dataclass(frozen=True)
class ReportedStep:
    """What a line about a step needs of its ``StepView``, whose rows take long to build."""

    number: int
    title: str
    status: StepStatus | None


@dataclass(frozen=True)
class StepView:
    """The changes of one object: marked ones first, then removals.

    ``target`` is like ``Deployment shop/web``, and ``summary`` is the step in one sentence.
    ``path`` is the pod template or container that all fields belong to, or empty. ``compares`` is
    False if the rows have no earlier values by nature, as for a command or a new object. ``state``
    describes the target when the plan was made. ``label`` is like ``Step 2`` if the plan has
    several steps, and otherwise empty. ``title`` is like ``Restart web``.
    """

    target: str
    summary: str
    path: str
    rows: tuple[Row, ...]
    compares: bool = True
    state: str | None = None
    number: int = 1
    label: str = ""
    title: str = ""
    has_rollback: bool = False
    status: StepStatus | None = None
    """None until the execution has started."""
    new_object: str = ""
    """The manifest of an object that it creates, which has the same values as ``rows``."""
    rollback: str = ""
    """What a rollback does not restore of it, in a sentence; usually empty."""
    waits: tuple[str, ...] = ()
    """Sentences: what the request waits for after it."""
    waits_before: tuple[str, ...] = ()
    folded_rows: tuple[Row, ...] = ()
    """``rows`` with one block for each added or removed part, and without version marks."""
    shorter: StepView | None = None
    """The view of its ``ShownChanges``, if it has them. They replace its manifest when folded."""
    is_worth_listing: bool = False
    """Whether its place among the steps, or a note on it, has to be read."""
    changes_nothing: bool = False
    is_routine: bool = False
    """Whether it changes at most version marks, and nothing else about it needs to be read."""

    @property
    def folded(self) -> StepView:
        if (own := self.shorter) is None:
            return replace(self, rows=self.folded_rows)
        return replace(
            self, rows=own.folded_rows, path=own.path, compares=own.compares, new_object=""
        )

    @cached_property
    def manifest(self) -> str:
        """``new_object`` as YAML. This is slow, and most interfaces do not need it."""
        return self.new_object and as_yaml(self.new_object)

    @property
    def heading(self) -> str:
        """What distinguishes it from the other steps: ``Step 2: Deployment shop/web``."""
        return f"{self.label}: {self.target}" if self.label else self.target


@dataclass(frozen=True)
class ImpactRow:
    """An affected workload. ``pods`` is None if the plan has no number; ``note`` can be empty."""

    workload: str
    pods: int | None
    note: str = ""
    is_severe: bool = False

    @property
    def described(self) -> str:
        """The row in English, for interfaces without tables: ``Deployment shop/web: 2 pods``."""
        pods = f"{self.pods} pod{'s' * (self.pods != 1)}" if self.pods else ""
        details = ", ".join(filter(None, (pods, self.note)))
        return f"{self.workload}: {details}" if details else self.workload


@dataclass(frozen=True)
class Actor:
    """A user. Service accounts are agents, and ``short`` is their name without the prefix."""

    name: str
    short: str
    is_agent: bool


@dataclass(frozen=True)
class ApprovalView:
    """An entry of ``spec.signatures``. ``ignored`` explains why it is not for the current plan."""

    actor: Actor
    approves: bool
    break_glass: bool
    groups: tuple[str, ...]
    comment: str | None
    recorded_by: str | None
    ignored: str | None


@dataclass(frozen=True)
class Section:
    """Facts about one subject, such as the rollback. Each line is one or more sentences.

    ``repeats`` are the lines that the headline, a step or an offered action also conveys, and
    ``routine`` those that are the same for most requests, which are shown only on demand.
    ``is_record`` is whether it only has identifiers for an audit, which chat messages leave out.
    """

    title: str
    lines: tuple[str, ...]
    repeats: tuple[str, ...] = ()
    is_record: bool = False
    routine: tuple[str, ...] = ()

    @property
    def own_lines(self) -> tuple[str, ...]:
        """The section's lines without those that are routine, or that other parts repeat."""
        return tuple(line for line in self.lines if line not in (*self.repeats, *self.routine))


@dataclass(frozen=True)
class RequestView:
    """What an approver needs to know about a request. Whatever is empty is not shown."""

    title: str
    reason: str
    """The requester's own words."""
    requester: Actor | None
    risk: Risk | None
    approvals: tuple[ApprovalView, ...]
    missing: tuple[str, ...]
    """Sentences: which approvals are missing, and who can give them."""
    risk_reasons: tuple[str, ...] = ()
    effect: str = ""
    """``dangers`` and ``consequences``, a few short sentences. Empty if there is no plan."""
    dangers: str = ""
    outages: str = ""
    """The part of ``dangers`` that no line of a net change has: what loses all its pods."""
    consequences: str = ""
    rollback: str = ""
    """Whether a failure rolls it back, in a sentence; empty if it changes nothing."""
    checked: str = ""
    """Which URLs it checks, or that it checks only readiness, in a sentence."""
    net_change: NetChange = NetChange()
    steps: tuple[StepView, ...] = ()
    """With every field, for the details."""
    shown_steps: tuple[StepView, ...] = ()
    """The folded steps that have something that the title and the net change lack."""
    warnings: tuple[str, ...] = ()
    """The warning that the request did not help, the loss of data, and ``plan_warnings``."""
    setback: Notice | None = None
    """Until it starts: that it brings back what was taken back, or is outdated. This warning stands
    above the changes. Afterward, it is the first of the ``notices``."""
    notices: tuple[Notice, ...] = ()
    warning_count: int = 0
    """The number of ``notices``, including those that the plan only counts."""
    plan_warnings: tuple[str, ...] = ()
    """``setback`` and the ``notices`` with their commands, for interfaces that have only text."""
    unknown: tuple[str, ...] = ()
    """Sentences: what the plan does not know."""
    impact: tuple[ImpactRow, ...] = ()
    services: tuple[str, ...] = ()
    """Services that select the affected pods."""
    can_undo: bool | None = None
    """Whether all of it can be undone. None if it leaves nothing to undo."""
    undo: str = ""
    """The same as a sentence."""
    checks: tuple[CheckReport, ...] = ()
    """For programs. ``sections`` has the same in words."""
    sections: tuple[Section, ...] = ()
    reported_steps: tuple[StepView, ...] = ()
    """The steps in webhooks and MCP answers, which have none for a single action."""

    @property
    def alarm(self) -> str:
        """The dangers that ``net_change`` does not show."""
        return self.outages if self.net_change.has_all_dangers else self.dangers

    @property
    def summary(self) -> tuple[str, str, str, str]:
        """The four texts that follow the net change, any of which can be empty.

        They are the consequences, the rollback, what is checked, and why not all can be undone.
        """
        return self.consequences, self.rollback, self.checked, "" if self.can_undo else self.undo

    @property
    def shows_risk(self) -> bool:
        """Whether to show the risk with its reasons: only a high or critical one points to harm."""
        return self.risk in (Risk.HIGH, Risk.CRITICAL)

    @property
    def shows_impact(self) -> bool:
        """Whether the impact has more than the pods of the targets, which the summary counts."""
        targets = {step.target for step in self.steps}
        return any(row.note or row.workload not in targets for row in self.impact)

    @property
    def shows_manifests(self) -> bool:
        """Whether each step has the manifest of a new object, so that they need no other place."""
        return bool(self.steps) and all(step.manifest for step in self.steps)

    @property
    def impact_by_note(self) -> dict[str, list[ImpactRow]]:
        """The affected workloads, grouped by their notes. The severe ones come first."""
        groups: dict[str, list[ImpactRow]] = {}
        for row in sorted(self.impact, key=lambda row: not row.is_severe):
            groups.setdefault(row.note, []).append(row)
        return groups

    @property
    def marks(self) -> tuple[str, ...]:
        """Each mark with its field, for interfaces that cannot show all changes."""
        named = len(self.steps) > 1
        return tuple(
            f"{f'{step.heading} ' if named else ''}{row.label}: {row.mark}"
            for step in self.steps
            for row in step.rows
            if row.mark
        )

    @property
    def states(self) -> tuple[str, ...]:
        """The state of each target when the plan was made, with the target's name."""
        return tuple(f"{each.target}: {each.state}" for each in self.steps if each.state)
