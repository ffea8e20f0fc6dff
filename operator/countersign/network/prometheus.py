"""Instant queries with the HTTP API of Prometheus.

Errors end up in the status of requests. They repeat neither the address, nor credentials, nor text
from a response, which can contain the labels of other teams' series.
"""

import json
import re
from base64 import b64encode
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

import structlog

from countersign.errors import CountersignError
from countersign.network.http import HttpClient, HttpResponse, NoAnswerError
from countersign.text.untrusted import clip

log = structlog.get_logger()
_RESPONSE_LIMIT = 1 << 20
_INVALID_QUERY = (HTTPStatus.BAD_REQUEST, HTTPStatus.UNPROCESSABLE_ENTITY)
_NOTE = re.compile(r"(?:remote query warning \([^()]*\): )*PromQL info:")
"""In its distributed mode, Thanos starts a note with each querier that has passed it on."""
type Series = dict[frozenset[tuple[str, str]], float]
"""The value of each series, by its labels."""
type Query = Callable[[str, datetime], Awaitable[Series]]
"""Evaluates PromQL at a time. Raises ``QueryError``."""


class QueryError(CountersignError):
    """A query has no usable result. ``may_recover`` if the same query can have one later."""

    def __init__(self, message: str, *, may_recover: bool = False) -> None:
        super().__init__(message)
        self.may_recover = may_recover


@dataclass(frozen=True)
class Prometheus:
    """The address of a Prometheus, and how to authenticate. Files can change at any time."""

    url: str
    username: str | None = None
    password: str | None = field(default=None, repr=False)
    token_file: Path | None = None
    ca_file: Path | None = None

    @asynccontextmanager
    async def connected(self) -> AsyncIterator[Query]:
        """Queries that share their connections."""
        client = HttpClient(ca_file=self.ca_file)
        try:
            yield partial(self._query, client)
        finally:
            await client.close()

    async def _query(self, client: HttpClient, query: str, time: datetime) -> Series:
        headers = {"Content-Type": "application/x-www-form-urlencoded", **self._authorization()}
        body = urlencode({"query": query, "time": f"{time.timestamp():.3f}"}).encode()
        url = f"{self.url.rstrip('/')}/api/v1/query"
        try:
            response = await client.send(
                "POST", url, headers=headers, body=body, read=_RESPONSE_LIMIT
            )
        except NoAnswerError as error:
            raise QueryError(f"the call to Prometheus failed: {error}", may_recover=True) from None
        return _values(response)

    def _authorization(self) -> dict[str, str]:
        if self.token_file is not None:
            try:
                token = self.token_file.read_text("utf-8-sig").strip()
            except OSError, ValueError:
                message = "the token file for Prometheus cannot be read"
                raise QueryError(message, may_recover=True) from None
            return {"Authorization": f"Bearer {token}"}
        if self.username is not None:
            pair = f"{self.username}:{self.password or ''}"
            return {"Authorization": f"Basic {b64encode(pair.encode()).decode()}"}
        return {}


def _values(response: HttpResponse) -> Series:
    answer, code = _envelope(response.body), response.code
    if code in _INVALID_QUERY and answer.get("errorType") in ("bad_data", "execution"):
        log.warning("Prometheus rejected a query", error=clip(str(answer.get("error"))))
        raise QueryError("Prometheus rejected the query (see the operator's log)")
    if code != HTTPStatus.OK:
        is_busy = code >= HTTPStatus.INTERNAL_SERVER_ERROR or code == HTTPStatus.TOO_MANY_REQUESTS
        raise QueryError(f"Prometheus returned HTTP status {code}", may_recover=is_busy)
    if answer.get("status") != "success":
        raise QueryError("the response is not from the Prometheus API")
    if warnings := _warnings(answer):
        log.warning("Prometheus returned warnings", warnings=clip(str(warnings)))
        raise QueryError("Prometheus returned warnings (see the operator's log)")
    try:
        kind, result = answer["data"]["resultType"], answer["data"]["result"]
        samples = {"scalar": [{"value": result}], "vector": result}[kind]
        series = {frozenset(s.get("metric", {}).items()): float(s["value"][1]) for s in samples}
    except AttributeError, LookupError, TypeError, ValueError:
        raise QueryError("the result is not a scalar or an instant vector of numbers") from None
    if len(series) < len(samples):  # Otherwise, one value would hide another.
        raise QueryError("the result has several series with the same labels")
    return series


def _warnings(answer: dict[str, Any]) -> list[str]:
    """Return the signs that the data may be incomplete.

    Thanos lists harmless notes among its warnings, whereas Prometheus and Mimir have ``infos`` for
    them. A cluster of VictoriaMetrics reports partial data in a field of its own.
    """
    listed = answer.get("warnings") or []
    texts = map(str, listed if isinstance(listed, list) else [listed])
    warnings = [text for text in texts if not _NOTE.match(text)]
    return [*warnings, "the response is partial"] if answer.get("isPartial") else warnings


def _envelope(body: bytes) -> dict[str, Any]:
    try:
        answer = json.loads(body)
    except ValueError, RecursionError:
        return {}
    return answer if isinstance(answer, dict) else {}
