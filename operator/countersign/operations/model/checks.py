"""Checks on metrics and URLs, as a plan lists them: what is measured, and when."""

from datetime import datetime, timedelta
from math import ceil
from typing import Literal, NamedTuple

from pydantic import Field

from countersign.schema.models import Model

MAX_CHECKS = 64
QUERY_LIMIT = 8192
"""Characters of a query after its placeholders were replaced."""
MAX_URL_CHECKS = 8
URL_LIMIT = 512
_CLEARLY_FURTHER = 1.5


class PlannedCheck(Model):
    """A PromQL query whose values must stay within a threshold after the last step."""

    name: str = Field(description="The metric check's name in its policy.", max_length=63)
    target: str | None = Field(
        default=None,
        description="The object whose name or namespace is in the query, for example Deployment "
        "shop/web. Absent if the query has no placeholders.",
        max_length=400,
    )
    query: str = Field(
        description="The query, with its placeholders replaced.",
        json_schema_extra={"maxLength": QUERY_LIMIT},  # Planning rejects longer ones.
    )
    at_least: float | None = Field(default=None, description="The lowest value that passes.")
    at_most: float | None = Field(default=None, description="The highest value that passes.")
    initial_delay_seconds: int = Field(
        description="The time from the end of the last step to the first measurement.", ge=0
    )
    duration_seconds: int = Field(
        description="The time from the first measurement to the last one.", ge=1
    )
    interval_seconds: int = Field(description="The time between two measurements.", ge=1)

    @property
    def label(self) -> str:
        """For example ``error-rate (Deployment shop/web)``."""
        return f"{self.name} ({self.target})" if self.target else self.name

    @property
    def threshold(self) -> str:
        """For example ``at most 0.01``."""
        if self.at_least is None:
            return f"at most {self.at_most:.15g}"
        if self.at_most is None:
            return f"at least {self.at_least:.15g}"
        return f"between {self.at_least:.15g} and {self.at_most:.15g}"

    @property
    def measurements(self) -> int:
        """How many measurements must pass."""
        return ceil(self.duration_seconds / self.interval_seconds) + 1

    def time_of(self, measurement: int, since: datetime) -> datetime:
        """The time of a measurement, counted from 0, if the last step ended at ``since``."""
        offset = min(measurement * self.interval_seconds, self.duration_seconds)
        return since + timedelta(seconds=self.initial_delay_seconds + offset)

    def end(self, since: datetime) -> datetime:
        """The time of the last measurement."""
        return self.time_of(self.measurements - 1, since)

    def allows(self, value: float) -> bool:
        """Whether a value is within the threshold. NaN never is."""
        return (self.at_least is None or value >= self.at_least) and (
            self.at_most is None or value <= self.at_most
        )

    def failed_alike(self, value: float, before: float) -> bool:
        """Whether two values are outside the threshold, and on the same side of it."""
        are_above = self.at_most is not None and min(value, before) > self.at_most
        return are_above or (self.at_least is not None and max(value, before) < self.at_least)

    def is_clearly_worse(self, value: float, before: float) -> bool:
        """Whether the first of two values that have ``failed_alike`` is half as far out again.

        A value that should be high cannot always fall that far, so half of it counts too.
        """
        if self.at_most is not None and value > self.at_most:
            return value - self.at_most > _CLEARLY_FURTHER * (before - self.at_most)
        limit = self.at_least or 0
        has_halved = before > 0 and value < before / 2
        return has_halved or limit - value > _CLEARLY_FURTHER * (limit - before)


class HttpHeader(Model):
    """A header of the requests to a URL."""

    name: Literal["Host", "X-Forwarded-Proto"] = Field(description="The name of the header.")
    value: str = Field(
        description="Its value, for example shop.example.com or https.",
        max_length=261,
        pattern=r"^[A-Za-z0-9._:\[\]-]+$",
    )


class Page(NamedTuple):
    """What makes two checks request the same URL: the address, headers and expected status."""

    url: str
    headers: tuple[tuple[str, str], ...]
    expected_status: int | None


class PlannedUrlCheck(Model):
    """A URL that must answer no worse after the last step than before the first."""

    name: str = Field(description="The check's name in its policy.", max_length=63)
    url: str = Field(description="The URL.", max_length=URL_LIMIT)
    timeout_seconds: int = Field(description="How long each request may take.", ge=1, le=10)
    initial_delay_seconds: int = Field(
        description="The time from the end of the last change, or of a rollback, to the next "
        "request.",
        ge=0,
    )
    http_headers: tuple[HttpHeader, ...] | None = Field(
        default=None, description="The headers that the requests have.", max_length=2
    )
    expect_status: int | None = Field(
        default=None, description="The only status that counts as a success, instead of 2xx."
    )

    @property
    def page(self) -> Page:
        headers = sorted((header.name, header.value) for header in self.http_headers or ())
        return Page(self.url, tuple(headers), self.expect_status)

    @property
    def describes_page(self) -> bool:
        """Whether it has headers or an expected status."""
        return bool(self.http_headers or self.expect_status)

    @property
    def address(self) -> str:
        """The URL with what else it states: ``http://web/ (Host: example.com, HTTP 302)``."""
        details = [f"{name}: {value}" for name, value in self.page.headers]
        details += [f"HTTP {self.expect_status}"] if self.expect_status else []
        return f"{self.url} ({', '.join(details)})" if details else self.url
