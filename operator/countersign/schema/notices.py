"""Warnings, advice and the causes of failures as data, which each interface lays out."""

from typing import Self

from pydantic import Field

from countersign.schema.models import LeanModel
from countersign.schema.object_key import ObjectKey
from countersign.text.untrusted import MESSAGE_LIMIT, clip_words

MAX_NOTICES, MAX_ADVICE = 16, 4
UNDO = "Undo"
"""The reason of the advice to undo a request, which releases up to 0.5.0 stored in results."""
NEXT_STEP, CHECK_URL = "NextStep", "CheckUrl"
"""The reasons under which a result stores its next step. Clients word it again from the facts."""
CHECK_TARGET = "CheckTarget"
"""The reason of the advice after another writer's change, or after a command without a result."""
AUTOSCALED = "Autoscaled"
"""The reason of the warning that an autoscaler sets the replicas that a step changes."""
NOT_HELD = "NotHeld"
"""The reason of the warning that a hold leaves out a field."""
NOT_A_PASSWORD = "NotAPassword"  # noqa: S105 - it is the reason of a warning
MISSING_CONFIG_MAP, CONFIG_MAP_UNKNOWN = "MissingConfigMap", "ConfigMapUnknown"
"""The reasons of the warnings that new pods need a ConfigMap that is missing, or may be."""
MISSING_SERVICE = "MissingService"
"""The reason of the warning that a route will send traffic to a Service that is missing."""
NETWORK_POLICY = "NetworkPolicy"
"""The reason of the warning that a NetworkPolicy selects pods by a label that changes."""
URL_FAILING = "UrlFailing"
"""The reason of the warning that a checked URL failed when the plan was made."""
MERGE_UNSEEN = "MergeUnseen"
"""The reason of the advice to end a request's own hold after the merge."""
VERIFIED_TOGETHER = "VerifiedTogether"
"""The reason of the warning that the steps on an unavailable workload are verified together."""
RUNS_TOGETHER = "RunsTogether"
"""The reason of the warning that a Job of a file runs during the rollout of the same file."""
NOT_COMPARED = "NotCompared"
"""The reason of the warning that a plan could not be compared with earlier requests."""
HOOK = "Hook"
"""The reason of the warning that a hook or a Job runs at another time than it may need to."""
TAKEN_OVER = "TakenOver"
"""The reason of the warning that a release takes an object from another one."""
LEFTOVERS_UNKNOWN = "LeftoversUnknown"
"""The reason of the warning that a dry run could not list a kind that its release may have."""
DEPENDENTS = "Dependents"
"""The reason of the warning that a deletion takes other objects with it."""


class Notice(LeanModel):
    """A warning or a piece of advice."""

    reason: str = Field(description="Its kind, for example Autoscaled.", max_length=63)
    target: ObjectKey | None = Field(
        default=None, description="The object that it is about, for example Deployment shop/web."
    )
    text: str = Field(
        description="One or more sentences. If there is a command, the last one introduces it.",
        max_length=MESSAGE_LIMIT,
    )
    command: str = Field(
        default="", description="A command that you can run.", max_length=MESSAGE_LIMIT
    )

    @classmethod
    def of(cls, reason: str, text: str, target: ObjectKey | None = None, command: str = "") -> Self:
        """Create a notice within the limits of its fields. A command is never shortened."""
        command = command if len(command) <= MESSAGE_LIMIT else ""
        return cls(reason=reason, text=clip_words(text), target=target, command=command)

    def also_for(self, others: int) -> Self:
        """Return a warning that also stands for the same one about other objects."""
        if not others:
            return self
        more = f"The same applies to {others} more objects."
        if others == 1:
            more = "The same applies to 1 more object."
        text = f"{with_period(clip_words(self.text, MESSAGE_LIMIT - len(more) - 2))} {more}"
        return self.model_copy(update={"text": text})

    @property
    def written(self) -> str:
        """The text with its command, for fields and interfaces that have only text."""
        return f"{self.text}: {self.command}" if self.command else self.text


class Diagnosis(LeanModel):
    """The message of a failure, in parts."""

    cause: str = Field(description="What was seen, and why.", max_length=MESSAGE_LIMIT)
    advice: tuple[Notice, ...] = Field(
        default=(), description="What to do, unless a rollback follows.", max_length=MAX_ADVICE
    )


def omission(count: int) -> Notice:
    """Return the warning that stands for those that did not fit."""
    text = "1 more warning is not shown." if count == 1 else f"{count} more warnings are not shown."
    return Notice.of("Omitted", text)


def sentence(clause: str) -> str:
    """Start a text with a capital letter and end it with a period. A field path keeps its case."""
    first = clause.partition(" ")[0].rstrip(",;:.")
    start = clause[:1].upper() if first.isalpha() and first.islower() else clause[:1]
    return with_period(f"{start}{clause[1:]}")


def with_period(text: str) -> str:
    """End a text with a period, unless it is empty or ends like a sentence already."""
    return text if not text or text.endswith((".", "!", "?")) else f"{text}."
