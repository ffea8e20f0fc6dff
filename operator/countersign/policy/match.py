"""Selects the requests that an ApprovalPolicy applies to."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Literal

from pydantic import Field

from countersign.cluster.objects import matches as labels_match
from countersign.operations.model.operation import OperationName
from countersign.operations.model.parameters import KEY, LABEL_VALUE
from countersign.operations.model.risk import Risk
from countersign.policy.facts import RequestFacts, TargetRef
from countersign.policy.requirement import with_rules
from countersign.schema.models import LeanModel, rule, schema

_NAME_LABEL = "kubernetes.io/metadata.name"
_SELECTED = 32
_PATTERN = r"^[A-Za-z0-9*]([-A-Za-z0-9.:*]*[A-Za-z0-9*])?$"


class SelectorExpression(LeanModel):
    """One requirement of a label selector."""

    model_config = with_rules(
        rule(
            "self.operator in ['In', 'NotIn'] "
            "? has(self.values) && self.values.size() > 0 "
            ": !has(self.values) || self.values.size() == 0",
            "In and NotIn require values. Exists and DoesNotExist do not allow values.",
        )
    )

    key: str = Field(description="Key of the label.", max_length=317, pattern=KEY)
    operator: Literal["In", "NotIn", "Exists", "DoesNotExist"] = Field(
        description="How the label is compared with the values."
    )
    values: tuple[str, ...] = Field(
        default=(),
        description="The label values. Required for In and NotIn; must be empty for the other "
        "operators.",
        max_length=_SELECTED,
        json_schema_extra={"items": {"type": "string", "maxLength": 63, "pattern": LABEL_VALUE}},
    )


class NamespaceSelector(LeanModel):
    """Labels of namespaces; all requirements have to be met."""

    match_labels: dict[str, str] = Field(
        default={},
        description="Labels that the namespace must have.",
        max_length=_SELECTED,
        json_schema_extra={
            "additionalProperties": {"type": "string", "maxLength": 63, "pattern": LABEL_VALUE}
        },
    )
    match_expressions: tuple[SelectorExpression, ...] = Field(
        default=(),
        description="Label selector requirements that the namespace must meet.",
        max_length=_SELECTED,
    )


Labels = Mapping[str, str]


@dataclass(frozen=True)
class NamespaceLabels:
    """The known labels of namespaces, by name.

    ``former`` are the last labels of deleted namespaces. ``complete`` means that ``known`` contains
    all namespaces. Those in ``absent`` do not exist, and ``live`` is one that does.
    """

    known: Mapping[str, Labels] = field(default_factory=dict)
    former: Mapping[str, Labels] = field(default_factory=dict)
    complete: bool = False
    absent: Collection[str] = ()
    live: str | None = None

    def of(self, name: str) -> Labels | None:
        """The labels of a namespace, or its last ones if it was deleted; None if unknown."""
        labels = self.known.get(name)
        return self.former.get(name) if labels is None and name != self.live else labels

    def selected(self, selector: NamespaceSelector | None, name: str) -> bool | None:
        """Whether a selector matches a namespace; None if its labels are not known."""
        if selector is None:
            return True
        labels = self.of(name)
        if labels is not None:
            return labels_match(selector.to_json(), labels)
        exists = name == self.live or not (self.complete or name in self.absent)
        return None if exists else False

    def selects(self, selector: NamespaceSelector | None, name: str) -> bool | None:
        """Like ``selected``, but a selector that has only names is decided without labels."""
        if selector is not None and self.of(name) is None:
            keys = {*selector.match_labels, *(each.key for each in selector.match_expressions)}
            if keys <= {_NAME_LABEL}:
                return labels_match(selector.to_json(), {_NAME_LABEL: name})
        return self.selected(selector, name)


class Requesters(LeanModel):
    """Selects requesters by user name."""

    users: tuple[str, ...] = Field(
        description="User names, in which * matches any characters, for example "
        "system:serviceaccount:agents:*.",
        min_length=1,
        max_length=_SELECTED,
        json_schema_extra={"items": {"type": "string", "minLength": 1, "maxLength": 256}},
    )


class ActionMatch(LeanModel):
    """What is done, and who proposes it; fields that are not set match everything."""

    operations: tuple[OperationName, ...] = Field(
        default=(),
        description="Matches requests for one of these operations. If omitted, all operations "
        "match.",
        max_length=_SELECTED,
        json_schema_extra=schema(list_type="set"),
    )
    requesters: Requesters | None = Field(
        default=None,
        description="Matches requests by the user name of the requester. Groups cannot be "
        "matched. If omitted, all requesters match.",
    )

    def matches_action(self, request: RequestFacts) -> bool:
        return (
            not self.operations or not set(self.operations).isdisjoint(request.operations)
        ) and (self.requesters is None or _is_like(request.requester, self.requesters.users))


class PolicyMatch(ActionMatch):
    """Conditions for a request; fields that are not set match everything.

    A request matches if at least one of its objects does. If not all of them do, the policy can
    only require more than others, never less.
    """

    namespace_selector: NamespaceSelector | None = Field(
        default=None,
        description="Matches requests by the labels of their namespace, or of a target's "
        "namespace. To select a namespace by name, use the label kubernetes.io/metadata.name.",
    )
    target_kinds: tuple[str, ...] = Field(
        default=(),
        description="Matches requests with a target of one of these kinds, for example Deployment.",
        max_length=_SELECTED,
        json_schema_extra={
            "items": {"type": "string", "maxLength": 63, "pattern": r"^[A-Z][A-Za-z0-9]{0,62}$"}
        },
    )
    target_names: tuple[str, ...] = Field(
        default=(),
        description="Matches requests with a target that has one of these names, in which * "
        "matches any characters, for example pay-*. If you also set targetKinds, both must match "
        "the same target.",
        max_length=_SELECTED,
        json_schema_extra={"items": {"type": "string", "maxLength": 253, "pattern": _PATTERN}},
    )
    risk_levels: tuple[Risk, ...] = Field(
        default=(),
        description="Matches requests whose effective risk (status.riskLevel) is one of these "
        "levels.",
        max_length=4,
        json_schema_extra=schema(list_type="set"),
    )

    def matches(self, request: RequestFacts, namespaces: NamespaceLabels) -> bool:
        """Whether at least one object matches.

        The selector may match the namespace of the request or of an object. It also matches if the
        labels are not known.
        """
        if not self.matches_action(request):
            return False
        if self.risk_levels and request.risk not in self.risk_levels:
            return False
        places = (request.namespace, *request.reached)
        if any(namespaces.selected(self.namespace_selector, each) is not False for each in places):
            anything = not self.target_kinds and not self.target_names
            return anything or any(self._matches_target(each) for each in request.targets)
        return any(
            each.in_namespace is not None
            and namespaces.selected(self.namespace_selector, each.in_namespace) is not False
            and self._matches_target(each)
            for each in request.targets
        )

    def covers(self, request: RequestFacts, namespaces: NamespaceLabels) -> bool:
        """Whether every object and every namespace match, if the request matches.

        Only then may the policy relax others. Otherwise one could propose a forbidden change by
        adding it to a request that is allowed.
        """
        places = {request.namespace, *(each.in_namespace or "" for each in request.targets)} - {""}
        places |= request.reached
        return all(
            namespaces.selected(self.namespace_selector, each) is True for each in places
        ) and all(self._matches_target(each) for each in request.targets)

    def _matches_target(self, target: TargetRef) -> bool:
        return (not self.target_kinds or target.kind in self.target_kinds) and (
            not self.target_names or _is_like(target.name, self.target_names)
        )


def _is_like(name: str, patterns: Iterable[str]) -> bool:
    """Whether a name matches a pattern, in which only ``*`` has a special meaning."""
    return any(
        fnmatchcase(name, pattern.replace("[", "[[]").replace("?", "[?]")) for pattern in patterns
    )
