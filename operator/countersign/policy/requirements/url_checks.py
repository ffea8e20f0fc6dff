"""The requirement that a team's pages answer no worse after a change than before it."""

import re
from datetime import timedelta
from http import HTTPStatus

from pydantic import Field, ValidationInfo, field_validator

from countersign.api.duration import Duration
from countersign.operations.model.checks import (
    MAX_URL_CHECKS,
    URL_LIMIT,
    HttpHeader,
    PlannedUrlCheck,
)
from countersign.operations.model.safeguards import Safeguards, in_order
from countersign.policy.facts import RequestFacts
from countersign.policy.requirement import Requirement
from countersign.policy.requirements.checks import CheckName, TimeRange, whole_seconds
from countersign.schema.models import LeanModel, rule, schema

_TIMEOUT = timedelta(seconds=2)
_RANGES = {"timeout": TimeRange("1s", "10s"), "initial_delay": TimeRange("0s", "1h")}
_HOST = r"([\w-]+(\.[\w-]+)*\.?|\[[0-9a-f:.]+\])"
_PORT = r"([1-9]\d{0,3}|[1-5]\d{4}|6[0-4]\d{3}|65[0-4]\d\d|655[0-2]\d|6553[0-5])"
_URL = rf"(?i)^https?://{_HOST}(:{_PORT})?([/?#][^\x00-\x20\x7f]*)?$"
_CREDENTIALS = r"(?i)^[^/]*//[^/?#]*@|[?&]((access_)?token|api[_-]?key|password|secret)="
_NOT_A_RATE_LIMIT = "The status 429 is that of a rate limit, and does not show that a page works."
_RULES = (
    # A pattern that Python and CEL read alike, whether it has to match, and the message.
    (_CREDENTIALS, False, "The URL must not contain credentials, because plans show it."),
    (r"\$\(", False, "The URL must not contain placeholders. Use a policy for each namespace."),
    (_URL, True, "Use a valid http or https URL without spaces, such as http://web.shop.svc/cart."),
)


class UrlCheck(LeanModel):
    """A page that must answer with a 2xx status, or with the one that it states."""

    name: CheckName
    url: str = Field(
        description="The URL, as the operator's pod reaches it, for example "
        "http://web.shop.svc:8080/cart. Redirects are not followed. Anyone who can read a request "
        "can see it.",
        max_length=URL_LIMIT,
        json_schema_extra=schema(
            validations=[
                rule(f"{'' if must_match else '!'}self.matches(r'{pattern}')", message)
                for pattern, must_match, message in _RULES
            ]
        ),
    )
    http_headers: tuple[HttpHeader, ...] | None = Field(
        default=None,
        description="Headers for an application that answers only to its public host name, or "
        "only behind TLS. You can set Host and X-Forwarded-Proto.",
        max_length=2,
        json_schema_extra=schema(list_type="map", list_map_keys=["name"]),
    )
    expect_status: int | None = Field(
        default=None,
        description="The status with which the page answers when it works, such as 302 or 401 "
        "behind a login. Any other one is then a failure. By default, any 2xx status succeeds.",
        ge=200,
        le=499,
        json_schema_extra=schema(validations=[rule("self != 429", _NOT_A_RATE_LIMIT)]),
    )
    timeout: Duration | None = Field(
        default=None,
        description="How long each request may take, from 1s to 10s. The default is 2s.",
        json_schema_extra=_RANGES["timeout"].schema,
    )
    initial_delay: Duration | None = Field(
        default=None,
        description="The time from the end of the last change, or of a rollback, to the next "
        "request, for an application that is ready before it answers. It also turns off the "
        "requests during a rollout. The default is 0s, and the maximum is 1h.",
        json_schema_extra=_RANGES["initial_delay"].schema,
    )

    @field_validator("url")
    @classmethod
    def _is_allowed(cls, url: str) -> str:
        for pattern, must_match, message in _RULES:
            # Unlike in CEL, $ also matches before a final line break.
            if bool(re.search(pattern, url.replace("\n", " "), re.ASCII)) != must_match:
                raise ValueError(message.removesuffix("."))
        return url

    @field_validator("expect_status")
    @classmethod
    def _is_no_rate_limit(cls, status: int | None) -> int | None:
        if status == HTTPStatus.TOO_MANY_REQUESTS:
            raise ValueError(_NOT_A_RATE_LIMIT.removesuffix("."))
        return status

    @field_validator(*_RANGES)
    @classmethod
    def _within_limits(cls, time: timedelta | None, info: ValidationInfo) -> timedelta | None:
        return _RANGES[info.field_name or ""].checked(time)

    @property
    def planned(self) -> PlannedUrlCheck:
        return PlannedUrlCheck(
            name=self.name,
            url=self.url,
            timeout_seconds=whole_seconds(self.timeout, _TIMEOUT),
            initial_delay_seconds=whole_seconds(self.initial_delay, timedelta()),
            http_headers=self.http_headers or None,
            expect_status=self.expect_status,
        )


class RequiredUrlChecks(Requirement):
    """Plans include URL checks."""

    url_checks: tuple[UrlCheck, ...] = Field(
        default=(),
        description="Pages that the operator requests before and after each change. One that gets "
        "worse fails the request, and triggers the rollback if the plan has one.",
        max_length=MAX_URL_CHECKS,
        json_schema_extra={"minItems": 1, **schema(list_type="map", list_map_keys=["name"])},
    )

    def safeguards(self, facts: RequestFacts) -> Safeguards:
        del facts
        return Safeguards(url_checks=in_order(check.planned for check in self.url_checks))
