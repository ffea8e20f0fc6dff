"""``Operation``: what to do, and to which objects.

In JSON it is a union like the ``strategy`` of a Deployment; the field named after the type has the
parameters::

    {type: Scale, target: {kind: Deployment, name: web}, scale: {replicas: 3}}

``Operation`` reads this as an object of the class ``Scale``. Each file of
``countersign.operations`` defines such a class (or two opposite ones) with ``@register``. The
parser, the CRD, the ClusterRoles and the documentation are derived from these classes; there is no
other list of operations.
"""

from abc import ABC, abstractmethod
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Annotated, Any, Protocol, Self, runtime_checkable

from pydantic import (
    AfterValidator,
    Field,
    GetJsonSchemaHandler,
    ModelWrapValidatorHandler,
    SerializeAsAny,
    SerializerFunctionWrapHandler,
    model_serializer,
    model_validator,
)
from pydantic_core import CoreSchema

from countersign.cluster.interface import Api, JsonObject
from countersign.errors import RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations import Registry
from countersign.operations.model import phrases
from countersign.operations.model.affected_pods import (
    POD_CONTROLLERS,
    ROLLOUT_SETTINGS,
    AffectedPods,
)
from countersign.operations.model.change import Change, Replicas, replica_change, touches
from countersign.operations.model.definition import Definition
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.outcome import Outcome, Progress, StepContext, Trace
from countersign.operations.model.parameters import CopyReference, Parameters
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason
from countersign.operations.model.target import ObjectReference, Target
from countersign.operations.model.template_version import TemplateVersion
from countersign.operations.model.version_marks import is_version_mark
from countersign.schema.models import Model
lazy from countersign.operations.model.operation_schema import example, operation_schema

MAX_TARGETS = 16

type Unmet = dict[FieldPath, str | None]
"""The fields that lack their requested values, with their present ones."""


class Operation(Definition, ABC):
    """An operation on one object, or on several in this order.

    Unless a method says otherwise, it has exactly one target with its namespace (``one``), and
    ``live`` is that object as the API server returned it.
    """

    target: Target | None = Field(default=None, description="The object to operate on.")
    targets: tuple[Target, ...] = Field(
        default=(),
        description="Multiple objects to operate on, in order. Mutually exclusive with target.",
        max_length=MAX_TARGETS,
    )
    parameters: SerializeAsAny[Parameters] = Field(default_factory=Parameters)
    """Subclasses name their class, and the JSON field as its alias."""

    @property
    def type(self) -> str:
        """What to do: the name of the class."""
        return self.__class__.__name__

    @property
    def all_targets(self) -> tuple[Target, ...]:
        """All targets; empty for an Apply before its manifest was read."""
        return self.targets if self.target is None else (self.target,)

    @property
    def one(self) -> Target:
        """The target of an operation that has exactly one."""
        if self.target is None:
            raise ValueError(f"{self.type} has not been resolved to single objects")
        return self.target

    @property
    def short(self) -> str:
        """The operation in a few words: ``Scale Deployment/web``."""
        return f"{self.type} {', '.join(each.short for each in self.all_targets)}".rstrip()

    @property
    def only_creates(self) -> bool:
        """Whether its target must not exist yet."""
        return False

    @property
    def manifest(self) -> str:
        """The manifest that it applies, which can create its target; otherwise empty."""
        return ""

    @property
    def has_stages(self) -> bool:
        """Whether its manifest has hooks or waves, which put its objects into an order."""
        return False

    @property
    def release(self) -> str | None:
        """The name of the release whose files it applies, or whose leftover it deletes."""
        return None

    @property
    def test_container(self) -> str | None:
        """For a test: the container whose exit code is the result. Otherwise None."""
        return None

    @property
    def is_test(self) -> bool:
        """Whether it runs a pod once, waits for its exit code, and deletes it."""
        return self.test_container is not None

    def for_request(self, uid: str) -> Operation:
        """Return what the request with this UID runs. The pod of a test gets a name of its own."""
        return self

    def as_proposed(self, uid: str) -> Operation:
        """Reverse ``for_request``, to compare the operations of different requests."""
        return self

    @property
    def takes_ownership(self) -> bool:
        """Whether it takes fields from their managers instead of failing with a conflict."""
        return False

    @property
    def argv(self) -> Sequence[str]:
        """The command that it runs in a container; otherwise empty."""
        return ()

    @property
    def edits(self) -> list[JsonObject]:
        """The conditional edits of a reverse patch (see ``reverse.edits``); otherwise empty."""
        return []

    @property
    def values_from(self) -> CopyReference | None:
        """The copy or revision with the old values that it restores, if it needs one."""
        return None

    @property
    def writes_subresource(self) -> bool:
        """Whether it writes a subresource, so that the target itself does not show the change."""
        return False

    def on(self, target: Target) -> Self:
        """Return the same operation for this target."""
        return self.model_copy(update={"target": target, "targets": ()})

    def having(self, parameters: Parameters) -> Self:
        """Return the same operation with these parameters."""
        return self.model_copy(update={"parameters": parameters})

    def with_parameters(self, **values: object) -> Self:
        """Return the same operation with other values for some of its parameters."""
        return self.having(self.parameters.model_copy(update=values))

    def with_manifest(self, manifest: JsonObject) -> Self:
        """If it applies a manifest to one target: return the same operation with another one."""
        return self

    def in_namespace(self, namespace: str) -> Self:
        """Return the operation with this namespace for targets that have none."""
        target = None if self.target is None else self.target.in_namespace(namespace)
        targets = tuple(each.in_namespace(namespace) for each in self.targets)
        return self.model_copy(update={"target": target, "targets": targets})

    def filled(self, labels: Mapping[str, str]) -> Self:
        """Return the operation with labels instead of placeholders. Raises ``RejectedError``."""
        target = None if self.target is None else self.target.filled(labels)
        targets = tuple(each.filled(labels) for each in self.targets)
        return self.model_copy(update={"target": target, "targets": targets})

    def with_copy(self, uid: str) -> Operation:
        """Return an undo with the UID of the copy that has its old values, if it needs one."""
        return self

    def as_reverse(self) -> Operation:
        """Return what runs if this operation, on one object, is a rollback or part of an undo."""
        return self

    @property
    def deletes_dependents(self) -> bool:
        """Whether Kubernetes also deletes the objects that its target owns."""
        return False

    @property
    def spares_secret(self) -> bool:
        """Whether it deletes an object such as a SealedSecret without the Secret that it owns."""
        return False

    def split(self, namespace: str) -> tuple[Operation, ...]:
        """Return one operation for each object that the parameters name."""
        return (self,)

    async def with_sources(
        self, read: Callable[[Operation], Awaitable[JsonObject]]
    ) -> list[Operation]:
        """Return the steps for one target: those on objects that it depends on, and then itself.

        ``read`` returns the target of an operation. Raises ``RejectedError``.
        """
        return [self]

    # --- Text -------------------------------------------------------------------------------------

    def check_parameters(self) -> None:
        """Raise ``RejectedError`` if the parameters are invalid for every target.

        It is called when text is parsed, with any number of targets, and for each plan.
        """

    def write_arguments(self) -> list[str]:
        """Return the words that ``read_arguments`` reads."""
        return []

    def flat_parameters(self) -> dict[str, Any]:
        """The parameters as ``countersign parse`` prints them: a flat map without defaults."""
        return self.parameters.to_json()

    def written(self) -> object:
        """The values that the requester has written, parsed. Raises ``RejectedError``."""
        return self.parameters.to_json()

    # --- What approvers are shown -----------------------------------------------------------------

    async def changes_by_revision(self, api: Api) -> dict[int, tuple[Change, ...]]:
        """If it ``restores_revision``: return what a return to each revision would change."""
        return {}

    def changes_of(self, live: JsonObject, keepers: Sequence[JsonObject]) -> tuple[Change, ...]:
        """Return the changes if it takes its new values from its target or that one's revisions.

        With them, a client shows the values that the plan hides. Raises ``RejectedError``.
        """
        return ()

    def title(self, planned: PlannedChange) -> Phrase:
        """What the step does in a few words, with ``{name}`` left open for the target."""
        return self.headline

    def title_without_plan(self) -> Phrase:
        """Like ``title``, if only the parameters and the kind of its targets are known."""
        unread = ObjectReference(api_version="", kind=self.all_targets[0].kind, name="", uid="")
        return self.title(PlannedChange(self.type, unread, (), None))

    def effect(self, steps: Sequence[PlannedChange], pods: int) -> tuple[Phrase, ...]:
        """What all steps of a plan do to pods, given how many were found to be affected."""
        replaces = all(
            step.target.kind in POD_CONTROLLERS
            and touches([change], "spec.template", *ROLLOUT_SETTINGS)
            for step in steps
            for change in step.changes
            if step.target.kind == "Pod" or not is_version_mark(change)
        )
        affected = phrases.unless_zero(phrases.REPLACES if replaces else phrases.AFFECTS, pods)
        return *affected, *phrases.added_pods(step.changes for step in steps)

    def in_words(self, change: Change) -> bool:
        """Whether the values of a change are descriptions, rather than values of the object."""
        return False

    def undo_limit(self, planned: PlannedChange) -> Phrase | None:
        """What the step's undo does not restore; None if it restores everything."""
        return None

    # --- Risk -------------------------------------------------------------------------------------

    @abstractmethod
    def risk(self, live: JsonObject | None) -> Reason:
        """The risk of the operation itself; the planner adds what holds for all operations."""

    def rollback_risk(self, live: JsonObject | None) -> Reason:
        """The risk of the operation as the rollback of a step."""
        return self.risk(live)

    def risk_of(self, draft: Draft) -> Reason:
        """The risk of the operation for the changes that its dry run has shown."""
        return (self.rollback_risk if draft.is_rollback else self.risk)(draft.live)

    def adds_risk(self, draft: Draft) -> str | None:
        """Explain why an option such as force raises the risk by one level; None if none does."""
        return None

    def adds_risk_for_reading_files(self, draft: Draft) -> bool:
        """Whether the only reason for ``adds_risk`` is that a pod can read files of its node."""
        return False

    @abstractmethod
    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        """The pods that are replaced, removed or stopped."""

    # --- Execution --------------------------------------------------------------------------------

    @abstractmethod
    async def plan(self, api: Api) -> Draft:
        """Read the target and make a server-side dry run, unless nothing would change.

        Raises ``ApiError`` and ``RejectedError``. Most operations need two API requests.
        """

    @property
    def depends_on_present(self) -> bool:
        """Whether repeating it has a different effect, as with ``kubectl rollout undo``."""
        return False

    def check_same_revision(
        self, target: str, planned: Sequence[Change], changes: Sequence[Change]
    ) -> None:
        """Raise ``RejectedError`` if ``rollout undo`` would now go to another revision.

        After another user's rollback, it would restore the revision that they have just removed.
        """
        if not self.depends_on_present:
            return
        # The first change names the revision that is replaced, or the one that a controller gets.
        then, now = (
            next((each.after if self.delegates else each.before for each in own), None)
            for own in (planned, changes)
        )
        if then != now:
            message = (
                f"{target} has had another rollout since the plan, and this would now go back to "
                "another revision. Propose it again if it is still needed."
            )
            raise RejectedError("Conflict", message)

    def check_replanned(self, planned: PlannedChange, changes: tuple[Change, ...]) -> None:
        """Raise ``StaleError`` unless the changes of a new dry run are the approved ones."""
        planned.check_same_changes(changes)

    def check_as_planned(self, planned: PlannedChange, live: JsonObject) -> None:
        """Raise ``StaleError`` if the object shows that the plan is not valid any more.

        An operation with ``other_permissions`` reads more objects for its plan, which can change
        too.
        """
        planned.check_same_object(live)

    def check_revisions(
        self, planned: PlannedChange, live: JsonObject, keepers: Sequence[JsonObject]
    ) -> None:
        """Like ``check_as_planned``, given the objects that store a workload's revisions.

        Only an operation that ``restores_revision`` needs them. It raises ``RejectedError`` if the
        request would fail instead of getting a new plan.
        """
        self.check_as_planned(planned, live)

    @abstractmethod
    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        """Make the planned change, unless an earlier attempt has done so.

        Raises ``ApiError``, ``RejectedError`` and ``StaleError``.
        """

    @abstractmethod
    async def trace(self, api: Api, planned: PlannedChange, context: StepContext) -> Trace:
        """Find out whether an earlier attempt has made the change, without writing anything."""

    async def stop(self, api: Api, planned: PlannedChange, context: StepContext) -> str:
        """End what continues by itself, such as a Job. Returns what was done, empty if nothing."""
        return ""

    def started_job(self, context: StepContext) -> str | None:
        """The name of the Job that it starts from its target. Clients show the log of that Job."""
        return None

    @abstractmethod
    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        """Whether the change is complete, judged by the watched object."""

    def gone(self, planned: PlannedChange) -> Progress:
        """The progress after the watched object was deleted."""
        return Progress("deleted", "the target was deleted in the meantime", overwritten=True)

    def unmet(self, planned: Sequence[Change], live: JsonObject) -> Unmet | None:
        """Return the fields that do not have the requested values, with their present ones.

        Returns None if only a comparison with the plan can show that. Raises ``RejectedError``.
        """
        return None

    def is_generated(self, change: Change) -> bool:
        """Whether a planned value may differ in the object although no one has overwritten it."""
        return False

    # --- JSON -------------------------------------------------------------------------------------

    @model_validator(mode="wrap")
    @classmethod
    def _read(cls, value: Any, read: ModelWrapValidatorHandler[Self]) -> Self:
        """Read an object of the class that the type names."""
        if not isinstance(value, dict):
            return read(value)
        if cls is Operation:
            found: Any = OPERATIONS[_Typed.model_validate(value).type].model_validate(value)
            return found  # type: ignore[no-any-return]  # mypy treats cls as the subclass.
        value = {name: each for name, each in value.items() if each is not None}
        # Every version of a request is read, so look at the other types only if there is a reason.
        for unknown in sorted(value.keys() - {"type", "target", "targets", cls.field()}, key=str):
            for name, other in OPERATIONS.items():
                if other.field() == unknown and other.takes_parameters():
                    raise ValueError(f"{unknown} is only valid with type {name}")
        if cls.requires_parameters() and not value.keys() & {cls.field(), "parameters"}:
            raise ValueError(f"{cls.field()} is missing; write {example(cls)}")
        return read(value)

    @model_validator(mode="after")
    def _targets_fit_the_type(self) -> Self:
        named = (self.target is not None) + bool(self.targets)
        if named != 1 and self.needs_target:
            raise ValueError("specify exactly one of target and targets")
        if self.targets and not self.needs_target:
            raise ValueError("targets is not allowed, because the manifest names its objects")
        if not all(map(self.works_on, self.all_targets)):
            raise ValueError(f"{self.type} works on {', '.join(self.kinds or ())} only")
        return self

    @model_serializer(mode="wrap")
    def _without_defaults(self, serialize: SerializerFunctionWrapHandler) -> dict[str, Any]:
        written = {"type": self.type, **super()._without_defaults(serialize)}
        if (
            "parameters" in written
        ):  # It was written as an ``Operation``, like a field of that type.
            written[self.field()] = written.pop("parameters")
        return written

    @classmethod
    def __get_pydantic_json_schema__(
        cls, core_schema: CoreSchema, handler: GetJsonSchemaHandler
    ) -> dict[str, Any]:
        written = handler.resolve_ref_schema(handler(core_schema))
        return operation_schema(written, OPERATIONS.values(), handler)


OPERATIONS: Registry[type[Operation]] = Registry()
"""All operations by their names; ``register`` adds to it."""


def _known(name: str) -> str:
    if name not in OPERATIONS:
        raise ValueError(f"unknown operation; use one of {', '.join(sorted(OPERATIONS))}")
    return name


OperationName = Annotated[
    str,
    AfterValidator(_known),
    Field(json_schema_extra=lambda written: written.update(enum=sorted(OPERATIONS))),
]


class _Typed(Model):
    """Reads the type of an operation."""

    type: OperationName


def register[Type: type[Operation]](cls: Type) -> Type:
    """Add a class to ``OPERATIONS``. Raises ``TypeError`` if it lacks a required part."""
    missing = {name for name in Definition.__class_vars__ if not hasattr(cls, name)}
    missing |= cls.__abstractmethods__
    if missing:
        raise TypeError(f"operation {cls.__name__} lacks {', '.join(sorted(missing))}")
    OPERATIONS[cls.__name__] = cls
    return cls


@dataclass(frozen=True)
class Draft:
    """The result of planning an operation on one object.

    ``live`` is the object as it is now, None if it does not exist yet. ``after`` is the object that
    the dry run returned, None if there was no dry run or it returned nothing. ``server_warnings``
    are what the API server has warned of; the planner adds them. ``state``, ``deletes`` and
    ``template_version`` are as in ``PlanStep``. ``warnings`` are those of the operation itself.
    """

    target: ObjectReference
    changes: tuple[Change, ...]
    summary: str
    live: JsonObject | None
    undo: Operation | None = None
    after: JsonObject | None = None
    server_warnings: tuple[str, ...] = ()
    state: str | None = None
    deletes: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()
    revision: int | None = None
    """The revision of its workload that it restores."""
    template_version: TemplateVersion | None = None
    expects_undo: bool = False
    """Whether approvers would expect an undo, so that the summary has to say if there is none."""
    is_reverse: bool = False
    """Whether it is the rollback of a step, or part of the undo of a request."""
    is_rollback: bool = False
    """Whether it is the rollback of a step, which restores what the object had before that step."""

    @property
    def replicas(self) -> Replicas | None:
        """How it scales a target that it does not delete; None if it does not."""
        return replica_change(self.changes)


@runtime_checkable
class Polled(Protocol):
    """An operation whose progress cannot be seen by watching one object."""

    async def poll(
        self, api: Api, planned: PlannedChange, outcome: Outcome, context: StepContext
    ) -> Progress:
        """Continue the operation where necessary, and return its progress."""
        ...
