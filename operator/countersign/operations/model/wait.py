"""``Wait``: what a request checks or waits for. It is not an operation, and changes nothing."""

from collections.abc import Sequence
from typing import Literal

from pydantic import Field

from countersign.operations.model.operation import MAX_TARGETS
from countersign.operations.model.target import Target
from countersign.schema.models import LeanModel

MAX_WAIT_SECONDS = 15 * 60
"""The longest that the waits after the first change can take together."""
MAX_WAIT_SECONDS_BEFORE = 60 * 60
"""The same for the waits before it, during which nothing is left half done."""
MAX_WAITS = 32
"""The most waits in a row."""


class Wait(LeanModel):
    """A pause, or a check of objects. If it times out, the request fails."""

    until: Literal["time", "condition", "deleted", "rolledOut", "exists"] = Field(
        description="What ends the wait: time (sleep), condition or deleted (kubectl wait), "
        "rolledOut (kubectl rollout status), or exists (kubectl get, or kubectl wait --for=create)."
    )
    seconds: int = Field(description="The length of the pause, or the timeout.", ge=0)
    targets: tuple[Target, ...] = Field(
        alias="objects",
        default=(),
        description="The objects. Selectors are evaluated during the wait.",
        max_length=MAX_TARGETS,
    )
    condition: str | None = Field(
        default=None,
        description="The condition and its status, as Ready=True. With jsonPath, it only "
        "describes that.",
        max_length=400,
    )
    exists: bool | None = Field(
        default=None, description="Only in plans of 0.11.0 and earlier, in place of until: exists."
    )
    json_path: str | None = Field(
        default=None,
        description="A field in the status of the objects, for example .status.phase. The "
        "condition is that it has the value.",
        max_length=256,
    )
    value: str | None = Field(
        default=None, description="With jsonPath. Absent if any value passes.", max_length=128
    )

    @property
    def described(self) -> str:
        """The targets in a sentence: ``Job shop/migrate, Pod -l app=web -n shop``."""
        return ", ".join(map(awaited, self.targets))

    def in_namespace(self, namespace: str) -> Wait:
        """Return the wait with this namespace for targets that have none."""
        targets = tuple(target.in_namespace(namespace) for target in self.targets)
        return self.model_copy(update={"targets": targets})


def lasting(waits: Sequence[Wait]) -> list[Wait]:
    """Return those of consecutive waits that should still hold after the last one has ended.

    A runbook can wait for Ready=False, and then for Ready=True. Only the latter lasts.
    """

    def contradict(first: Wait, second: Wait) -> bool:
        subjects = {
            (w.until, w.json_path or (w.condition or "").lower().split("=")[0])
            for w in (first, second)
        }
        is_same_subject = len(subjects) == 1 or "deleted" in (first.until, second.until)
        return is_same_subject and {*first.targets} <= {*second.targets}

    return [
        wait
        for position, wait in enumerate(waits, start=1)
        if wait.targets and not any(contradict(wait, later) for later in waits[position:])
    ]


def awaited(target: Target) -> str:
    """A target in a sentence of any language."""
    if target.name is not None:
        return target.described
    return f"{target.short} -n {target.namespace}" if target.namespace else target.short
