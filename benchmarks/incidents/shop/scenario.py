"""An incident of the shop as data, and the comparison of its result with its expectation."""

from dataclasses import dataclass
from pathlib import Path
from typing import Literal, get_args

import yaml
from pydantic import BaseModel, ConfigDict, TypeAdapter, model_validator

from benchmarks.incidents import rules
from benchmarks.incidents.incident import JsonObject
from benchmarks.incidents.traffic import Level

Outcome = Literal["verified", "unverified", "failed", "rolled back"]
"""The first two have succeeded. After ``failed``, the whole change is still applied."""
Way = Literal["kubectl", "countersign", "url"]
"""A pipeline, a request without any option, and one with a rollback and a policy's URL check."""
WAYS: tuple[Way, ...] = get_args(Way)
BUILT_IN = Path(__file__).with_name("incidents.yaml")
_HOST_PORT = 9100
_BLIP = 10
"""Seconds of failed requests that replacing a pod can cause."""


class _Fields(BaseModel):
    model_config = ConfigDict(extra="forbid", frozen=True)


class Expectation(_Fields):
    """What users expect. A field that you omit allows everything."""

    outcome: tuple[Outcome, ...] = ()
    helped: bool | None = None
    """Whether ``status.helped`` is Yes."""
    health: str | None = None
    """``status.outcome.health`` when the request ends."""
    traffic: Level | None = None
    """After the request has ended."""
    rollback_within: int | None = None
    """Seconds from the start of the outage, which must occur, to the start of the rollback."""
    url_rollback_within: int | None = None
    """Seconds from the end of the last step to the start of the rollback, with a URL."""
    changed_pods_at_most: int | None = None
    """How many pods of api may have the change at any time, including those that still start."""
    ends_in_rollout: bool | None = None
    """Whether a URL fails the request before its rollout is complete."""
    second_request: Outcome | None = None

    def __str__(self) -> str:
        parts = {
            " or ".join(self.outcome): bool(self.outcome),
            f"within {self.rollback_within} s": self.rollback_within is not None,
            f"{self.url_rollback_within} s after the last step": bool(self.url_rollback_within),
            f"at most {self.changed_pods_at_most} changed pods": bool(self.changed_pods_at_most),
            "during the rollout": bool(self.ends_in_rollout),
            f"health {self.health}": self.health is not None,
            "helped" if self.helped else "not helped": self.helped is not None,
            f"traffic {self.traffic}": self.traffic is not None,
            f"second request {self.second_request}": self.second_request is not None,
        }
        return ", ".join(text for text, is_set in parts.items() if is_set)


class Meanwhile(_Fields):
    """What happens when the repaired shop has served for ``after`` seconds."""

    after: int
    commands: tuple[str, ...] = ()
    request: tuple[str, ...] = ()
    """The steps of a second request."""


class UrlLimit(_Fields):
    """A documented limit that excuses a missed expectation with a URL, if the result has advice."""

    limit: str
    advice: str
    """Words that the request's message must contain."""


class Scenario(_Fields):
    """An incident, in the order of events. A command is kubectl or ``sleep SECONDS``.

    In commands, ``<port>`` stands for a host port that no other run of the incident uses.
    """

    name: str
    is_right: bool
    """Whether the change should stay."""
    ways: tuple[Way, ...] = WAYS
    asks_for_rollback: bool = False
    """Whether the request has ``rollbackOnFailure`` in the way that otherwise has no option."""
    setup: tuple[str, ...] = ()
    """Commands that run before there are pods."""
    replicas: dict[Literal["store", "api", "front", "mailer"], int] = {}
    """By default, there are two pods of api, one each of store and front, and no mailer."""
    fault: tuple[str, ...] = ()
    """Commands that run when the pods have started."""
    before: Level = "up"
    """The traffic that the repair waits for."""
    repair: tuple[str, ...] = ()
    """The steps of the request."""
    file: str | None = None
    """A manifest that is applied after those steps."""
    timeout: int = rules.VERIFY_TIMEOUT
    observe_for: int = rules.OBSERVE_FOR
    """Seconds. The way ``countersign`` has the default timeout and period instead of these two."""
    meanwhile: Meanwhile | None = None
    expect: Expectation
    known_limit: str | None = None
    """The documented limit that excuses a missed expectation, except with a URL."""
    url_limit: UrlLimit | None = None

    @model_validator(mode="after")
    def _changes_something(self) -> Scenario:
        if not (self.repair or self.file):
            raise ValueError("give it a repair or a file")
        if self.file and "kubectl" in self.ways:
            raise ValueError("the way kubectl applies no file, so leave it out of ways")
        return self

    def for_way(self, way: Way) -> Scenario:
        text = self.model_dump_json().replace("<port>", str(_HOST_PORT + WAYS.index(way)))
        return Scenario.model_validate_json(text)


def read(file: Path) -> list[Scenario]:
    """Read a list of incidents. Raises OSError, YAMLError or ValidationError."""
    return TypeAdapter(list[Scenario]).validate_python(yaml.safe_load(file.read_text()))


def outcome_of(status: JsonObject) -> Outcome:
    """Classify a request that has ended. A partial or failed rollback counts as a rollback."""
    if status.get("progress", {}).get("rollback"):
        return "rolled back"
    if status["phase"] != "Succeeded":
        return "failed"
    conditions = {condition["type"]: condition["status"] for condition in status["conditions"]}
    return "verified" if conditions.get("Verified") == "True" else "unverified"


@dataclass(frozen=True)
class Result:
    """What happened in one incident."""

    scenario: Scenario
    way: Way
    outcome: Outcome
    traffic: Level
    outage: int
    """Seconds since the change in which more than a tenth of the requests failed."""
    lost: int = 0
    """The requests that failed since the change, as seconds of a full outage."""
    changed_pods: int = 0
    """The most pods that a new revision of api has had."""
    helped: str | None = None
    health: str | None = None
    ended_in_rollout: bool = False
    delay: int | None = None
    """Seconds from the start of an outage to the rollback; None unless both happened."""
    observed: int | None = None
    """Seconds from the end of the last step to the rollback; None unless both happened."""
    second_request: Outcome | None = None
    message: str = ""

    @property
    def label(self) -> str:
        return f"{self.scenario.name} ({self.way})"

    @property
    def has_succeeded(self) -> bool:
        return self.outcome in ("verified", "unverified")

    @property
    def had_outage(self) -> bool:
        return self.outage > _BLIP

    @property
    def missed(self) -> list[str]:
        """The fields of the expectation that are not met. Nothing is expected of kubectl."""
        if self.way == "kubectl":
            return []
        expect = self.scenario.expect
        is_met = {
            "outcome": not expect.outcome or self.outcome in expect.outcome,
            "helped": expect.helped in (None, self.helped == "Yes"),
            "health": expect.health in (None, self.health),
            "ends_in_rollout": expect.ends_in_rollout in (None, self.ended_in_rollout),
            "traffic": expect.traffic in (None, self.traffic),
            "rollback_within": _is_within(self.delay, expect.rollback_within),
            "url_rollback_within": _is_within(self.observed, expect.url_rollback_within),
            "changed_pods_at_most": _is_within(self.changed_pods, expect.changed_pods_at_most),
            "second_request": expect.second_request in (None, self.second_request),
        }
        return [name for name, met in is_met.items() if not met]

    @property
    def excuse(self) -> str | None:
        """The documented limit that excuses a missed expectation, if there is one."""
        if self.way != "url":
            return self.scenario.known_limit
        known = self.scenario.url_limit
        return known.limit if known and known.advice in self.message else None

    @property
    def fails(self) -> bool:
        return bool(self.missed) and not self.excuse

    def __str__(self) -> str:
        actual = [self.outcome, f"helped {self.helped or '-'}", f"traffic {self.traffic}"]
        actual += [f"second request {self.second_request}"] if self.second_request else []
        actual += [f"health {self.health}"] if self.health else []
        actual += ["during the rollout"] if self.ended_in_rollout else []
        actual += [f"outage {self.outage} s", f"traffic lost {self.lost} s"]
        actual += [f"{self.changed_pods} changed pods"] if self.changed_pods else []
        actual += [] if self.delay is None else [f"harm to rollback {self.delay} s"]
        actual += [] if self.observed is None else [f"last step to rollback {self.observed} s"]
        verdict = "measured" if self.way == "kubectl" else "ok"
        if self.fails:
            verdict = f"FAILS ({', '.join(self.missed)})"
        elif self.missed:
            verdict = f"known limit ({self.excuse})"
        return (
            f"{self.label}: {verdict} | expected: {self.scenario.expect}"
            f" | actual: {', '.join(actual)}"
        )


def _is_within(value: int | None, limit: int | None) -> bool:
    return limit is None or (value is not None and value <= limit)


def summary(results: list[Result], errors: list[str]) -> list[str]:
    """``errors`` are the names of the incidents that have no result."""
    results = [result for result in results if result.way != "kubectl"]
    met, total = sum(not result.missed for result in results), len(results) + len(errors)
    groups = {
        "Known limits": [r.label for r in results if r.missed and not r.fails],
        "Missed expectations": [r.label for r in results if r.fails],
        "Failed with an error": errors,
    }
    return [
        f"{met} of {total} requests in the shop end as expected",
        *(f"{title}: {', '.join(names)}" for title, names in groups.items() if names),
    ]
