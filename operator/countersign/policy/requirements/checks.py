"""The requirement that metrics stay within thresholds after a change.

Requesters choose the names of targets, and some kinds allow any character in them. A query can
therefore have a placeholder only in the quoted value of a label matcher, where escaping is known.
"""

import re
from collections.abc import Iterator, Mapping
from datetime import timedelta
from math import ceil
from typing import Annotated, Any, NamedTuple

from pydantic import Field, ValidationInfo, field_validator, model_validator

from countersign.api.duration import Duration, parse_duration
from countersign.operations.model.checks import PlannedCheck
from countersign.operations.model.safeguards import Safeguards, in_order
from countersign.policy.facts import RequestFacts, TargetRef
from countersign.policy.requirement import Requirement, with_rules
from countersign.schema.models import LeanModel, rule, schema

_INITIAL_DELAY, _DURATION, _INTERVAL = (timedelta(seconds=each) for each in (60, 300, 15))
_NAMES = ("namespace", "name")
_PLACEHOLDER = re.compile(r"\$\((\w*)\)")
_TOKEN = re.compile(
    r"""(?P<space>(?:\s|\#[^\r\n]*)+)|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`"""
    r"|\$\(\w*\)|[=!]~|[=!<>]=|.",
    re.DOTALL,
)
_EQUALITY, _REGEX = ("=", "!="), ("=~", "!~")
_SPECIAL_IN_REGEX = re.compile(r"[\\.+*?()|\[\]{}^$]")
_SPECIAL_IN_STRING = re.compile(r"""[^!-~]|["'\\]""")


CheckName = Annotated[
    str,
    Field(
        description="The name that plans and results show: lowercase letters, digits and hyphens.",
        pattern=r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?$",
        max_length=63,
    ),
]


class TimeRange(NamedTuple):
    """The limits of a duration, which the API server and the model both enforce."""

    least: str
    most: str

    @property
    def schema(self) -> dict[str, Any]:
        least, most = self
        within = f"duration(self) >= duration('{least}') && duration(self) <= duration('{most}')"
        return schema(validations=[rule(within, f"The time must be from {least} to {most}.")])

    def checked(self, time: timedelta | None) -> timedelta | None:
        """Return a duration unchanged. Raises ``ValueError`` if it is outside this range."""
        if time is not None and not parse_duration(self.least) <= time <= parse_duration(self.most):
            raise ValueError(f"the time must be from {self.least} to {self.most}")
        return time


_RANGES = {
    "initial_delay": TimeRange("0s", "1h"),
    "duration": TimeRange("1s", "1h"),
    "interval": TimeRange("1s", "1h"),
}


class MetricCheck(LeanModel):
    """A PromQL query and its threshold. Set atLeast, atMost or both."""

    model_config = with_rules(
        rule("has(self.atLeast) || has(self.atMost)", "Set atLeast, atMost or both."),
        rule(
            "!has(self.atLeast) || !has(self.atMost) || self.atLeast <= self.atMost",
            "atLeast must not be greater than atMost.",
        ),
    )

    name: CheckName
    query: str = Field(
        description="A PromQL query that returns a scalar or an instant vector. In the quoted "
        "value of a label matcher, $(namespace) and $(name) stand for each target that the policy "
        "matches.",
        min_length=1,
        max_length=2048,
    )
    at_least: float | None = Field(
        default=None, description="The lowest value that passes.", allow_inf_nan=False
    )
    at_most: float | None = Field(
        default=None, description="The highest value that passes.", allow_inf_nan=False
    )
    initial_delay: Duration | None = Field(
        default=None,
        description="The time from the end of the last step to the first measurement. The default "
        "is 1m, and the maximum is 1h.",
        json_schema_extra=_RANGES["initial_delay"].schema,
    )
    duration: Duration | None = Field(
        default=None,
        description="How long the values must stay within the threshold, from 1s to 1h. The "
        "default is 5m.",
        json_schema_extra=_RANGES["duration"].schema,
    )
    interval: Duration | None = Field(
        default=None,
        description="The time between two measurements, from 1s to 1h. The default is 15s.",
        json_schema_extra=_RANGES["interval"].schema,
    )

    @field_validator("query")
    @classmethod
    def _placeholders_are_allowed(cls, query: str) -> str:
        placeholders(query)
        if not filled(query, {"namespace": "", "name": ""}):
            raise ValueError("the query is empty")
        return query

    @field_validator(*_RANGES)
    @classmethod
    def _within_limits(cls, time: timedelta | None, info: ValidationInfo) -> timedelta | None:
        return _RANGES[info.field_name or ""].checked(time)

    @model_validator(mode="after")
    def _has_a_threshold(self) -> MetricCheck:
        if self.at_least is None and self.at_most is None:
            raise ValueError("set atLeast, atMost or both")
        if self.at_least is not None and self.at_most is not None and self.at_least > self.at_most:
            raise ValueError("atLeast must not be greater than atMost")
        return self

    def planned(self, target: TargetRef) -> PlannedCheck:
        """The check for one target. It is equal for all targets that give the same query."""
        namespace, used = target.in_namespace or "", placeholders(self.query)
        about = None
        if "name" in used:
            about = f"{target.kind} {'/'.join(filter(None, (target.namespace, target.name)))}"
        elif used and namespace:
            about = f"Namespace {namespace}"
        return PlannedCheck(
            name=self.name,
            target=about,
            query=filled(self.query, {"namespace": namespace, "name": target.name}),
            at_least=self.at_least,
            at_most=self.at_most,
            initial_delay_seconds=whole_seconds(self.initial_delay, _INITIAL_DELAY),
            duration_seconds=whole_seconds(self.duration, _DURATION),
            interval_seconds=whole_seconds(self.interval, _INTERVAL),
        )


def whole_seconds(time: timedelta | None, default: timedelta) -> int:
    return ceil((default if time is None else time).total_seconds())


class RequiredChecks(Requirement):
    """Plans include checks on metrics."""

    checks: tuple[MetricCheck, ...] = Field(
        default=(),
        description="Prometheus queries that must stay within their thresholds after the last "
        "step. A value outside a threshold fails the request, and triggers the rollback if the "
        "plan has one. Missing data fails it without a rollback.",
        max_length=8,
        json_schema_extra={"minItems": 1, **schema(list_type="map", list_map_keys=["name"])},
    )

    def safeguards(self, facts: RequestFacts) -> Safeguards:
        planned = (
            check.planned(target)
            for check in self.checks
            for target in facts.targets
            if not (target.test_of and "name" in placeholders(check.query))  # Its pod is deleted.
        )
        return Safeguards(checks=in_order(planned))


def placeholders(query: str) -> frozenset[str]:
    """The placeholders that a query uses. Raises ``ValueError`` if one is not allowed."""
    found: set[str] = set()
    for token, previous in _tokens(query):
        if token in ('"', "'", "`"):
            raise ValueError(f"a string has no closing {token}")
        for each in _PLACEHOLDER.finditer(token):
            if each[1] not in _NAMES:
                raise ValueError(f"{each[0]} is unknown; use $(namespace) or $(name)")
            if token[0] not in "\"'" or previous not in (*_EQUALITY, *_REGEX):
                raise ValueError(
                    f'{each[0]} must be in the quoted value of a label matcher: label="{each[0]}"'
                )
            if token[each.start() - 1] == "\\":
                raise ValueError(f"remove the backslash before {each[0]}")
            found.add(each[1])
    return frozenset(found)


def filled(query: str, values: Mapping[str, str]) -> str:
    """A query that ``placeholders`` accepts, with these values, and without comments."""
    parts = (
        _replaced(token, values, is_regex=previous in _REGEX) for token, previous in _tokens(query)
    )
    return "".join(parts).strip()


def _tokens(query: str) -> Iterator[tuple[str, str]]:
    """Each token with the one before it. Comments and white space become one space."""
    previous = ""
    for each in _TOKEN.finditer(query):
        if each["space"]:
            yield " ", previous
        else:
            yield each[0], previous
            previous = each[0]


def _replaced(token: str, values: Mapping[str, str], *, is_regex: bool) -> str:
    def escaped(placeholder: re.Match[str]) -> str:
        text = values[placeholder[1]]
        text = _SPECIAL_IN_REGEX.sub(r"\\\g<0>", text) if is_regex else text
        return _SPECIAL_IN_STRING.sub(_escape_sequence, text)

    return _PLACEHOLDER.sub(escaped, token)


def _escape_sequence(character: re.Match[str]) -> str:
    """Return the matched character as a Go escape, which is valid in single and double quotes."""
    return "\\\\" if character[0] == "\\" else f"\\U{ord(character[0]):08x}"
