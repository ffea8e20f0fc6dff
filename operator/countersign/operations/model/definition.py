"""The static attributes of an operation: its kinds, its command and its permissions."""

from collections.abc import Sequence
from typing import Any, ClassVar

from countersign.cluster.interface import JsonObject
from countersign.errors import RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.model.change import Change
from countersign.operations.model.command import Command
from countersign.operations.model.parameters import Parameters
from countersign.operations.model.roles import Role
from countersign.operations.model.target import Target
from countersign.schema.models import LeanModel
from countersign.text.untrusted import clip


class Definition(LeanModel):
    """What is the same each time an operation is used.

    A class that does not set the variables without a value cannot be registered.
    """

    kinds: ClassVar[tuple[str, ...] | None]
    """The kinds it works on, those of other projects with their API group; None for any."""
    custom_kinds: ClassVar[bool] = False
    """Whether it works on custom kinds, in addition to ``kinds``."""
    command: ClassVar[Command | None]
    """Its command line; None if it has none."""
    example: ClassVar[JsonObject] = {}
    """An example of its parameters that contains only the required ones."""
    needs_target: ClassVar[bool] = True
    """Whether the requester has to name the target; False if a manifest does."""
    role: ClassVar[Role]
    """The ClusterRole with the fewest permissions that allows it on built-in kinds."""
    verbs: ClassVar[tuple[str, ...]]
    """The RBAC verbs that it needs on its target, except for reading: ``("patch",)``."""
    other_permissions: ClassVar[tuple[str, ...]] = ()
    """The permissions that it needs on other resources: ``("create pods/eviction",)``."""
    earns_trust: ClassVar[bool]
    """Whether past successes on a target make the next one more likely.

    False if the content differs each time: a good image proves nothing about the next one. A number
    of replicas does."""
    writes_fields: ClassVar[bool]
    """Whether its changes are values that it writes into its target, and that can be read back."""
    is_deletion: ClassVar[bool]
    """Whether it deletes or evicts its target."""
    repeatable: ClassVar[bool] = True
    """Whether it may be executed again after an interruption. If not, its start is recorded first,
    and an interrupted execution ends as ``OutcomeUnknown``."""

    headline: ClassVar[Phrase]
    """Its title, with ``{name}`` for the target. ``Operation.title`` can be more specific."""
    is_predictable: ClassVar[bool] = True
    """False if it runs a program, so that a plan cannot show what it changes."""
    leaves_a_change: ClassVar[bool] = True
    """False if there is nothing to undo afterward, as after a restart."""
    delegates: ClassVar[bool] = False
    """True if it asks a controller to change other objects, and leaves no value on its target."""

    is_free_form: ClassVar[bool] = False
    """True if the requester writes the change as a patch or manifest. Its values are JSON."""
    sets_labels: ClassVar[bool] = False
    """True if it changes only the labels of its target."""
    is_restart: ClassVar[bool] = False
    """True if it only restarts a workload. An undo repeats it after restoring a ConfigMap."""
    is_suspension: ClassVar[bool] = False
    """True if it is meant to be temporary, like a pause. An undo then is no sign of a failure."""
    is_supporting: ClassVar[bool] = False
    """True if runbooks put it around their main step. Titles and reasons prefer other steps."""
    restores_revision: ClassVar[bool] = False
    """True if it restores a whole earlier pod template, which the controller has recorded."""
    removes_pod: ClassVar[bool] = False
    """True if it removes one pod so that its controller replaces it."""
    empties_node: ClassVar[bool] = False
    """True if it evicts the pods that are on a node when it runs, which a plan cannot name."""
    starts_sync: ClassVar[bool] = False
    """True if a GitOps controller applies the objects of the target afterward."""
    leaves: ClassVar[str] = ""
    """What stays if it is stopped halfway, as a clause: ``the node stays cordoned``."""

    @classmethod
    def field(cls) -> str:
        """The JSON field that contains its parameters: ``scale``."""
        return cls.model_fields["parameters"].alias or ""

    @classmethod
    def parameters_model(cls) -> Any:
        """The class of its parameters; ``Parameters`` itself if it has none."""
        return cls.model_fields["parameters"].annotation

    @classmethod
    def takes_parameters(cls) -> bool:
        return cls.parameters_model() is not Parameters

    @classmethod
    def requires_parameters(cls) -> bool:
        return cls.model_fields["parameters"].is_required()

    @classmethod
    def works_on(cls, target: Target) -> bool:
        """Whether it supports the kind of the target."""
        if cls.kinds is None or target.group_kind in cls.kinds:
            return True
        return cls.custom_kinds and target.is_custom

    @classmethod
    def reached_namespaces(cls, changes: Sequence[Change]) -> tuple[str, ...]:
        """The namespaces in which it has a controller change objects, from the plan's changes."""
        return ()

    @classmethod
    def read_objects(cls, words: Sequence[str]) -> Sequence[str]:
        """Translate the objects of a command to kubectl's ``kind/name`` or ``kind name …``."""
        return words

    @classmethod
    def write_objects(cls, targets: Sequence[Target]) -> list[str] | None:
        """Return the words that ``read_objects`` reads; None for ``kind/name``."""
        return None

    @classmethod
    def read_arguments(cls, words: Sequence[str]) -> dict[str, Any]:
        """Return the parameters in the arguments after the objects. Raises ``RejectedError``."""
        if words:
            message = f'"{clip(words[0], 40)}" is not a valid argument for this command. Remove it.'
            raise RejectedError("Invalid", message)
        return {}
