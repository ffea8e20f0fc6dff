"""The API server's audit log, as a list of who asked for what."""

import json
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from urllib.parse import urlsplit

from countersign.runtime.census import PAGE_SIZE
from countersign.schema.resources import INDEX_NAME
from tests.support.eventually import eventually

SYSTEM = "countersign-system"
OPERATOR = f"system:serviceaccount:{SYSTEM}:countersign-operator"
# When the operator first checks the health of a rollout, and how often after that. These are not
# imported from it, so that the tests fail if it starts to poll more often.
FIRST_HEALTH_POLL, HEALTH_POLL_INTERVAL = timedelta(seconds=1.5), timedelta(seconds=5)
OWN = ("/approvalrequests", "/approvalpolicies", "/incidents", "/namespaces")


@dataclass(frozen=True)
class Asked:
    """One request to the API server."""

    verb: str
    uri: str
    code: int
    user: str | None
    """None where the request was not authenticated."""
    impersonated: str | None
    at: str

    @property
    def resource(self) -> str:
        """`pods` or `pods/eviction`. For a path without a resource, its last segment."""
        parts = urlsplit(self.uri).path.strip("/").split("/")
        after = parts[2 if parts[0] == "api" else 3 :]
        if after[:1] == ["namespaces"] and len(after) > 2:
            after = after[2:]
        return "/".join([after[0], *after[2:]]) if after else parts[-1]


def now() -> str:
    """The time as the log has it: what ``since`` takes."""
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def _time_between(first: Asked, last: Asked) -> timedelta:
    return datetime.fromisoformat(last.at) - datetime.fromisoformat(first.at)


def health_polls(asked: Sequence[Asked]) -> list[Asked]:
    """Return the reads with which the operator checks a Deployment's health during a long rollout.

    How many there are depends on the speed of the machine. Reads beyond those that the length of
    the rollout explains are not returned, so that they count as costs.
    """
    kinds = [(a.verb, a.resource) for a in asked]
    if ("watch", "deployments") not in kinds:
        return []
    watch = kinds.index(("watch", "deployments"))
    change = [a for a in asked[:watch] if (a.verb, a.resource) == ("patch", "deployments")][-1]
    polls = 1 + (_time_between(change, asked[-1]) - FIRST_HEALTH_POLL) // HEALTH_POLL_INTERVAL
    return [
        read
        for kind in (("get", "deployments"), ("list", "pods"))
        for read in [a for a in asked[watch:] if (a.verb, a.resource) == kind][:polls]
    ]


def assert_cost(asked: Sequence[Asked], most: int) -> None:
    """Assert that one request took at most this many API requests from proposal to end.

    The requests that are made only because time passes are allowed in addition.
    """
    shard_was_new = [a for a in asked if a.verb == "create" and "/configmaps" in a.uri]
    took = _time_between(asked[0], asked[-1])
    progress = took // timedelta(seconds=2)  # A busy machine adds progress updates.
    # A shard is created once in the life of an installation.
    allowed = most + len(shard_was_new) + progress + len(health_polls(asked))
    assert len(asked) <= allowed, "\n".join(f"{a.at} {a.verb} {a.uri} {a.code}" for a in asked)


def once_logged(count: int, read: Callable[[], list[Asked]]) -> list[Asked]:
    """Read the log until it has at least this many requests, because it lags behind their effect."""
    return eventually(
        lambda: len(asked := read()) >= count and asked, what=f"{count} requests to be logged"
    )


_MEASURING = re.compile(
    rf"/v1alpha1/(approvalrequests|incidents|playbooks)\?limit=(1|{PAGE_SIZE})(&continue=[^&]*)?$"
    r"|/configmaps\?limit=\d+&labelSelector=[^&]*store%3D(knowledge|anomalies)(&|$)"
)


def is_measuring(asked: Asked) -> bool:
    """Whether the operator counts or checks what is stored, which it does on a timer."""
    return _MEASURING.search(asked.uri) is not None


class AuditTrail:
    """Reads the log again on each call.

    A request is logged when it has ended, so the log is not in order: count ``since`` a time, and
    not from a number of lines.
    """

    def __init__(self, path: Path) -> None:
        self._path = path

    def by_operator(self, about: str = "", *, since: str = "") -> list[Asked]:
        """The operator's requests in order, each once, without its Lease, index and discovery.

        Its own watches (requests, policies, incidents, namespaces) serve all requests together. A
        watch is logged when it begins and when it ends, but counts once.
        """
        seen: dict[str, Asked] = {}
        for audit_id, asked in self._by(OPERATOR):
            routine = "/leases/" in asked.uri or asked.uri.rstrip("/").count("/") <= 3
            routine |= asked.uri.endswith(f"/configmaps/{INDEX_NAME}")  # Once for a namespace.
            routine |= "/configmaps/countersign-seen-protection" in asked.uri
            routine |= is_measuring(asked)
            own_watch = asked.verb == "watch" and asked.uri.partition("?")[0].endswith(OWN)
            if asked.at >= since and not routine and not own_watch and about in asked.uri:
                seen.setdefault(audit_id, asked)
        return sorted(seen.values(), key=lambda asked: asked.at)

    def for_requests_in(self, namespace: str, *, since: str) -> list[Asked]:
        """What the operator asked for in a namespace, and for its knowledge: what requests cost."""
        places = (f"/namespaces/{namespace}/", f"/namespaces/{SYSTEM}/configmaps")
        asked = self.by_operator(since=since)
        return [each for each in asked if any(place in each.uri for place in places)]

    def everything_by_operator(self) -> list[Asked]:
        """All that the operator has asked for, as itself or as an account, since the beginning."""
        return [asked for _, asked in self._by(OPERATOR)]

    def by_user(self, user: str, *, since: str = "") -> list[Asked]:
        """A user's requests in order, each once."""
        seen = {audit_id: asked for audit_id, asked in self._by(user) if asked.at >= since}
        return sorted(seen.values(), key=lambda asked: asked.at)

    def _by(self, user: str) -> Iterator[tuple[str, Asked]]:
        """What a user has asked for, and its id."""
        with self._path.open() as lines:
            for line in lines:
                if f'"{user}"' not in line:
                    continue  # To parse all of them would take seconds.
                try:
                    event = json.loads(line)
                except ValueError:
                    continue  # The last line may be half written.
                asked = Asked(
                    verb=event["verb"],
                    uri=event["requestURI"],
                    code=event.get("responseStatus", {}).get("code", 0),
                    user=event["user"].get("username"),
                    impersonated=event.get("impersonatedUser", {}).get("username"),
                    at=event["requestReceivedTimestamp"],
                )
                if asked.user == user:
                    yield event["auditID"], asked
