"""The target of an operation, and the exact object that it resolved to when the plan was made."""

import re
from collections.abc import Mapping
from typing import Any

from pydantic import ConfigDict, Field, model_validator

from countersign.cluster.kinds import built_in, is_cluster_scoped, is_custom
from countersign.errors import RejectedError
from countersign.operations.model.parameters import NAME_PATTERN
from countersign.schema.models import LeanModel, Model, rule, schema
from countersign.schema.object_key import ObjectKey

NAMESPACE_PATTERN = r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
_FREELY_NAMED = ("Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding")
"""Kinds whose names may have capital letters and colons."""
_ANY_NAME = r"^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$"
"""Also a placeholder in a playbook."""
_NAME = re.compile(NAME_PATTERN)
_NAME_LIMIT = 253
KIND_PATTERN = r"^[A-Z][A-Za-z0-9]{0,62}$"
_RESOURCE_PATTERN = r"^[A-Za-z][A-Za-z0-9]{0,62}(\.[a-z0-9][a-z0-9.-]{0,201})?$"
_API_VERSION_PATTERN = r"^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$"
ALL = "!none.invalid/none"
"""The selector for ``--all``. No object has this label, and a selector cannot be empty."""
_VOWEL_SOUND = re.compile(r"[AEIO]|Up|[FHLMNRSX][A-Z0-9]")
"""The start of a kind that takes "an". An abbreviation, as in HTTPRoute, is read by its letters."""


def _schema_of_target(json_schema: dict[str, Any]) -> None:
    free = ", ".join(f"'{kind}'" for kind in _FREELY_NAMED)
    rules = [
        rule("has(self.name) != has(self.selector)", "Specify exactly one of name and selector."),
        rule(
            f"!has(self.name) || self.kind in [{free}] || self.name.startsWith('$') || "
            f"self.name.matches('{NAME_PATTERN}')",
            "A name must consist of lowercase letters, digits, hyphens and dots.",
        ),
    ]
    json_schema.update(schema(validations=rules))


class Target(LeanModel):
    """The object to operate on, identified by name, or the objects that match a label selector."""

    model_config = ConfigDict(json_schema_extra=_schema_of_target)

    api_version: str | None = Field(
        default=None,
        description="API version of the object, for example apps/v1. Required for kinds that are "
        "not built into Kubernetes.",
        max_length=128,
        pattern=_API_VERSION_PATTERN,
    )
    # Where text names a custom kind, this is the word as written (crontabs, backups.velero.io)
    # until the planner replaces it by the kind that the API server has. Where text names no
    # kind, it is empty: see the module lookup.
    kind: str = Field(
        description="Kind of the object, for example Deployment.",
        pattern=_RESOURCE_PATTERN,
        json_schema_extra={"minLength": 1, "maxLength": 63, "pattern": KIND_PATTERN},
    )
    name: str | None = Field(
        default=None,
        description="Name of the object. In a playbook, $(LABEL) is replaced by the value of that "
        "alert label.",
        min_length=1,
        max_length=_NAME_LIMIT,
        pattern=_ANY_NAME,
    )
    selector: str | None = Field(
        default=None,
        description="Label selector, for example app=web,tier!=db. Selects the objects that match "
        "when the plan is made. Mutually exclusive with name.",
        min_length=1,
        max_length=1024,
    )
    namespace: str | None = Field(
        default=None,
        description="Namespace of the object. Defaults to the namespace of the request.",
        min_length=1,
        max_length=63,
        pattern=NAMESPACE_PATTERN,
    )

    @model_validator(mode="before")
    @classmethod
    def _omit_built_in_version(cls, value: Any) -> Any:
        """Remove the version of a built-in kind, so that it does not affect the digest."""
        if isinstance(value, dict):
            given = value.get("apiVersion", value.get("api_version"))
            if given and built_in(str(value.get("kind")), str(given)):
                return {
                    key: each
                    for key, each in value.items()
                    if key not in ("apiVersion", "api_version")
                }
        return value

    @model_validator(mode="after")
    def _name_or_selector(self) -> Target:
        if (self.name is None) == (self.selector is None):
            raise ValueError("specify exactly one of name and selector")
        is_free = self.kind in _FREELY_NAMED or self.placeholder is not None
        if self.name and not is_free and not _NAME.fullmatch(self.name):
            raise ValueError("a name must consist of lowercase letters, digits, hyphens and dots")
        return self

    @property
    def key(self) -> ObjectKey:
        """The object that it names. With a selector, the name is empty."""
        return ObjectKey(self.namespace or "", self.kind, self.name or "")

    @property
    def described(self) -> str:
        """The target in a sentence: ``Deployment shop/web``."""
        name = self.name or f"with {self.selector}"
        kind = self.kind or "workload"
        if self.selector == ALL:
            return f"{kind} {self.namespace}/*" if self.namespace else f"{kind} *"
        return f"{kind} {self.namespace}/{name}" if self.namespace else f"{kind} {name}"

    @property
    def group(self) -> str:
        """The API group; empty for the core group."""
        known = None if self.api_version else built_in(self.kind)
        return known.group if known else (self.api_version or "").rpartition("/")[0]

    @property
    def group_kind(self) -> str:
        """``Deployment`` for built-in kinds, ``Certificate.cert-manager.io`` for others."""
        return f"{self.kind}.{self.group}" if self.api_version and self.is_custom else self.kind

    @property
    def is_custom(self) -> bool:
        return is_custom(self.kind, self.api_version)

    @property
    def short(self) -> str:
        """The target in a table: ``Deployment/web``."""
        if not self.kind:
            return self.name or ""
        if self.selector == ALL:
            return f"{self.kind} --all"
        return f"{self.kind}/{self.name}" if self.name else f"{self.kind} -l {self.selector}"

    @property
    def placeholder(self) -> str | None:
        """The label that the name is taken from: ``deployment`` for ``$(deployment)``."""
        return self.name[2:-1] if self.name and self.name.startswith("$") else None

    def filled(self, labels: Mapping[str, str]) -> Target:
        """Return the target with the label instead of its placeholder.

        Raises ``RejectedError`` if there is no such label, or if it is not a name.
        """
        if self.placeholder is None:
            return self
        name = labels.get(self.placeholder, "")
        if len(name) > _NAME_LIMIT or not _NAME.fullmatch(name):
            kind = with_article(self.kind)
            what = f"the alert has no label {self.placeholder} with the name of {kind}"
            raise RejectedError("Invalid", what)
        return self.model_copy(update={"name": name})

    def of_kind(self, kind: str) -> Target:
        """Return the target with another built-in kind."""
        return self.model_copy(update={"kind": kind})

    def in_namespace(self, namespace: str) -> Target:
        """Return the target with this namespace, unless it has one or is cluster-scoped."""
        if is_cluster_scoped(self.kind, self.api_version):
            return self.model_copy(update={"namespace": None})
        return self.model_copy(update={"namespace": self.namespace or namespace})


type Identity = tuple[str, ObjectKey]
"""An object with its API group. It has no UID, so it outlasts a deletion and a new creation."""
FUTURE_UID = "created-by-an-earlier-step"
"""In a plan, it stands for the UID of an object that does not exist yet."""


class ObjectReference(Model):
    """The exact object that the plan was made for."""

    api_version: str = Field(description="API version, for example apps/v1.", max_length=128)
    kind: str = Field(description="Kind of the object, for example Deployment.", max_length=63)
    namespace: str | None = Field(
        default=None,
        description="Namespace of the object. Absent if it is cluster-scoped.",
        max_length=63,
    )
    name: str = Field(description="Name of the object.", max_length=253)
    uid: str | None = Field(
        default=None,
        description="UID of the object, which distinguishes it from a later object with the same "
        "name. Absent if the object does not exist yet.",
        max_length=64,
    )
    resource_version: str | None = Field(
        default=None,
        description="The resourceVersion of the object when the plan was made. Not part of the "
        "digest.",
        max_length=64,
    )
    executed: str | None = Field(
        default=None,
        description="UIDs of the requests that were previously executed on the object, most "
        "recent first. Not part of the digest.",
        max_length=512,
    )

    @property
    def is_custom(self) -> bool:
        return is_custom(self.kind, self.api_version)

    @property
    def group(self) -> str:
        return self.api_version.rpartition("/")[0]

    @property
    def group_kind(self) -> str:
        """``Deployment`` for built-in kinds, ``Certificate.cert-manager.io`` for others."""
        return f"{self.kind}.{self.group}" if self.is_custom else self.kind

    @property
    def key(self) -> ObjectKey:
        return ObjectKey(self.namespace or "", self.kind, self.name)

    @property
    def identity(self) -> Identity:
        return self.group, self.key

    @property
    def described(self) -> str:
        """The object in a sentence: ``Deployment shop/web``."""
        return str(self.key)


def with_article(kind: str) -> str:
    """Return a kind with its article: ``a Service``, ``an Ingress``, ``an HTTPRoute``."""
    return f"an {kind}" if _VOWEL_SOUND.match(kind) else f"a {kind}"


def reserved(target: Target) -> RejectedError:
    """Return the error for a request that would change one of Countersign's own objects."""
    return RejectedError(
        "Invalid", f"{target.described} is reserved for Countersign; no request can change it."
    )
