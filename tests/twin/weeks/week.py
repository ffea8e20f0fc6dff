"""Generates a team's week from a seed: its settings, its commits, and what its members do."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from random import Random
from typing import Literal

from tests.twin.weeks.commits import OPTIONAL_FIELDS, Commit

SETTINGS = ("default", "recommended", "autoApprove")
_EVENTS = 12


@dataclass(frozen=True)
class Run:
    """A run of the pipeline. The next event begins when it has `reached` that point."""

    why: str
    commit: Commit
    approver: Literal["approves", "is late", "denies", "never answers"] = "approves"
    reached: Literal["its end", "a proposal", "its pods"] = "its end"
    is_killed: bool = False

    def __str__(self) -> str:
        then = "is killed" if self.is_killed else "is overlapped"
        fate = "" if self.reached == "its end" else f"; it {then} after {self.reached}"
        return f"A run for {self.why}. The approver {self.approver}{fate}."


@dataclass(frozen=True)
class Colleague:
    """A colleague runs a command, or proposes it if the team has given up its write access."""

    command: str


@dataclass(frozen=True)
class Undo:
    """A colleague undoes the last release that has succeeded."""


@dataclass(frozen=True)
class LateApprovals:
    """An approver approves whatever is still pending."""


@dataclass(frozen=True)
class Queue:
    """Two requests for the same field wait together, and are approved in their order or not."""

    is_in_order: bool


Event = Run | Colleague | Undo | LateApprovals | Queue


@dataclass(frozen=True)
class Week:
    seed: int
    settings: str
    installed: Commit
    events: tuple[Event, ...]


def generate(seed: int) -> Week:
    random = Random(seed)
    first = Commit(
        has_worker=random.random() < 0.6,
        has_replicas=random.random() < 0.5,
        migration=int(random.random() < 0.4),
        fields=frozenset(random.sample(OPTIONAL_FIELDS, 2)),
    )
    author = _Author(random, [first])
    events: list[Event] = []
    while len(events) < _EVENTS - 2:
        events += author.next_events()
    events = list(_with_nightly_runs(events))
    events.insert(random.randrange(len(events)), Queue(is_in_order=random.random() < 0.5))
    last = Run("the same commit", author.commits[-1])
    return Week(seed, SETTINGS[seed % len(SETTINGS)], first, (*events, LateApprovals(), last))


def _with_nightly_runs(events: list[Event]) -> Iterator[Event]:
    """Git still has what was undone or rolled back, so a scheduled run proposes it again."""
    last = None
    for event in events:
        yield event
        last = event if isinstance(event, Run) else last
        is_taken_back = isinstance(event, Undo) or (event is last and last.commit.broken)
        if last and is_taken_back:
            yield Run("the same commit, at night", last.commit)


@dataclass
class _Author:
    """Chooses events that fit the week so far, such as copying a hotfix that was made."""

    random: Random
    commits: list[Commit]
    number: int = 1
    hotfix: int = 0
    is_stopped: bool = False

    def next_events(self) -> list[Event]:
        self.number += 1
        head, has_history = self.commits[-1], len(self.commits) > 1
        choices = {
            self._commit: 8,
            self._bad_commit: 2 * (not head.broken),
            self._revert: (2 + 4 * bool(head.broken)) * has_history,
            self._retry: 4,
            self._old_run: has_history,
            self._hotfix: 2 * (not self.hotfix),
            self._copy_hotfix: 8 * (self.hotfix != head.hotfix),
            self._remove_hotfix: 8 * bool(head.hotfix),
            self._undo: has_history,
            self._scale: 1 + 5 * self.is_stopped,
            lambda: [LateApprovals()]: 1,
        }
        [chosen] = self.random.choices(list(choices), list(choices.values()))
        return chosen()

    def _run(self, why: str, commit: Commit) -> Run:
        approver, reached = self.random.choices(
            [
                *(("approves", "its end"), ("denies", "its end"), ("never answers", "its end")),
                *(("is late", "a proposal"), ("approves", "its pods")),
            ],
            [10, 1, 1, 4, 4],
        )[0]
        is_killed = reached != "its end" and self.random.random() < 0.5
        return Run(why, commit, approver, reached, is_killed)

    def _pushed(self, why: str, commit: Commit) -> list[Event]:
        self.commits.append(commit)
        return [self._run(why, commit)]

    def _changed(self) -> tuple[list[str], Commit]:
        """Return a commit with one or two changes, which also repairs a bad one."""
        head = self.commits[-1]
        kinds = ["tag", "tag", "mode", "settings", "settings", "files", "unused", "field"]
        chosen = sorted(set(self.random.choices(kinds, k=self.random.randint(1, 2))))
        if head.broken == "migration" or (head.migration and self.random.random() < 0.5):
            chosen.append("migration")
        values = {name: self.number for name in chosen if name != "field"}
        toggled = {self.random.choice(OPTIONAL_FIELDS)} if "field" in chosen else set()
        return chosen, replace(head, **values, fields=head.fields ^ toggled, broken="")

    def _commit(self) -> list[Event]:
        chosen, commit = self._changed()
        return self._pushed(f"a change of {', '.join(chosen)}", commit)

    def _bad_commit(self) -> list[Event]:
        chosen, commit = self._changed()
        broken = self.random.choice([*commit.workloads, *["migration"] * bool(commit.migration)])
        migration = self.number if broken == "migration" else commit.migration
        why = f"a change of {', '.join(chosen)} that breaks {broken}"
        return self._pushed(why, replace(commit, broken=broken, migration=migration))

    def _revert(self) -> list[Event]:
        return self._pushed("a revert", self.commits[-2])

    def _retry(self) -> list[Event]:
        return [self._run("the same commit", self.commits[-1])]

    def _old_run(self) -> list[Event]:
        return [self._run("an old commit", self.random.choice(self.commits[:-1]))]

    def _hotfix(self) -> list[Event]:
        self.hotfix = self.number
        return [Colleague(f"set env deployment/web HOTFIX={self.hotfix}")]

    def _copy_hotfix(self) -> list[Event]:
        return self._pushed("a copy of the hotfix", replace(self.commits[-1], hotfix=self.hotfix))

    def _remove_hotfix(self) -> list[Event]:
        self.hotfix = 0
        return self._pushed("the removal of the hotfix", replace(self.commits[-1], hotfix=0))

    def _undo(self) -> list[Event]:
        return [Undo()]

    def _scale(self) -> list[Event]:
        self.is_stopped = not self.is_stopped
        scale = Colleague(f"scale deployment/web --replicas={int(not self.is_stopped)}")
        return [scale, *self._retry()]
