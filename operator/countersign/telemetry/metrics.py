"""Prometheus metrics ``countersign_*``."""

import math
from collections.abc import Callable, Mapping
from typing import NamedTuple

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, generate_latest

_BUCKETS = (0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 120, 300, 600)


class WaitLabels(NamedTuple):
    """The labels by which requests that wait for approvers are grouped."""

    namespace: str
    risk: str
    unhealthy: bool


class PrometheusMeter:
    """The operator's metrics, in their own registry."""

    def __init__(self) -> None:
        self.registry = CollectorRegistry()
        self._decisions = Counter(
            "countersign_decisions",
            "Decisions on requests, by outcome.",
            ["decision"],
            registry=self.registry,
        )
        self._executions = Histogram(
            "countersign_execution_seconds",
            "Seconds from approval to completion, by operation and phase.",
            ["operation", "phase"],
            buckets=_BUCKETS,
            registry=self.registry,
        )
        self._outcomes = Counter(
            "countersign_outcomes",
            "Executed requests, by their phase and their health when they finished. The health is "
            "None if there was nothing to measure.",
            ["phase", "health"],
            registry=self.registry,
        )
        self._retries = Counter(
            "countersign_retries",
            "Retries after a transient error.",
            ["operation"],
            registry=self.registry,
        )
        self._failed_effects = Counter(
            "countersign_failed_effects",
            "Knowledge entries, Events, messages and other effects whose attempt failed.",
            ["effect"],
            registry=self.registry,
        )
        self._notifications = Counter(
            "countersign_notifications",
            "Notification delivery attempts, by result.",
            ["channel", "result"],
            registry=self.registry,
        )
        self._failing_channels = Gauge(
            "countersign_notification_channel_failing",
            "Whether a channel or bot cannot deliver its messages.",
            ["channel"],
            registry=self.registry,
        )
        self._chat_approvals = Gauge(
            "countersign_chat_approvals",
            "1 for each bot whose buttons need the relay.",
            ["bot"],
            registry=self.registry,
        )
        self._leading = Gauge(
            "countersign_leading", "Whether this replica holds the Lease.", registry=self.registry
        )
        self._pending = Gauge(
            "countersign_pending_requests", "Requests in phase Pending.", registry=self.registry
        )
        self._oldest_pending = Gauge(
            "countersign_oldest_pending_seconds",
            "How long ago the oldest request in phase Pending was created.",
            registry=self.registry,
        )
        self._approval_wait = Gauge(
            "countersign_approval_wait_seconds",
            "The longest wait of a request that lacks approvals, counted from when its current "
            "plan was made. The label unhealthy is true if an affected workload was unhealthy "
            "at that time.",
            WaitLabels._fields,
            registry=self.registry,
        )
        self._overdue_reviews = Gauge(
            "countersign_overdue_reviews",
            "Break-glass approvals whose review is open and overdue.",
            ["namespace"],
            registry=self.registry,
        )
        self.measure_unanswered(waits=dict, overdue_reviews=dict)
        self._stored = Gauge(
            "countersign_stored_requests",
            "Requests in etcd, including finished ones. NaN if this replica has not counted them.",
            registry=self.registry,
        )
        self.stores(None)
        self._stored_bytes = Gauge(
            "countersign_stored_requests_bytes",
            "The size of the requests in etcd. NaN if this replica has not measured it.",
            registry=self.registry,
        )
        self.stores_bytes(None)
        self._blocking_policies = Gauge(
            "countersign_blocking_policies",
            "Policies that block all matching requests, by the reason shown on those requests.",
            ["reason"],
            registry=self.registry,
        )

    def decided(self, decision: str) -> None:
        self._decisions.labels(decision).inc()

    def finished(self, operation: str, phase: str, seconds: float) -> None:
        """Record how long after its approval an execution has ended."""
        self._executions.labels(operation, phase).observe(seconds)

    def ended_with(self, phase: str, health: str | None) -> None:
        self._outcomes.labels(phase, health or "None").inc()

    def retried(self, operation: str) -> None:
        self._retries.labels(operation).inc()

    def failed_task(self, effect: str) -> None:
        """Count a failed follow-up task."""
        self._failed_effects.labels(effect).inc()

    def notified(self, channel: str, result: str) -> None:
        self._notifications.labels(channel, result).inc()

    def channel_fails(self, channel: str, *, failing: bool) -> None:
        self._failing_channels.labels(channel).set(failing)

    def offers_approvals(self, bot: str) -> None:
        self._chat_approvals.labels(bot).set(1)

    def leads(self, leading: bool) -> None:  # noqa: FBT001 - a gauge has one value
        self._leading.set(1 if leading else 0)

    def stores(self, requests: int | None) -> None:
        self._stored.set(math.nan if requests is None else requests)

    def stores_bytes(self, size: int | None) -> None:
        self._stored_bytes.set(math.nan if size is None else size)

    def measure(
        self,
        *,
        pending: Callable[[], float],
        oldest_pending: Callable[[], float],
        suspending: Callable[[], float],
        invalid: Callable[[], float],
    ) -> None:
        """Call these functions whenever the metrics are read."""
        self._pending.set_function(pending)
        self._oldest_pending.set_function(oldest_pending)
        self._blocking_policies.labels("Suspended").set_function(suspending)
        self._blocking_policies.labels("PolicyInvalid").set_function(invalid)

    def measure_unanswered(
        self,
        *,
        waits: Callable[[], Mapping[WaitLabels, float]],
        overdue_reviews: Callable[[], Mapping[str, int]],
    ) -> None:
        """Call these functions whenever the metrics are read. Each key becomes a series."""
        self._read_waits = waits
        self._read_overdue_reviews = overdue_reviews

    def _refresh_unanswered(self) -> None:
        """Replace all series, because a gauge otherwise keeps those of answered requests."""
        self._approval_wait.clear()
        for (namespace, risk, unhealthy), seconds in self._read_waits().items():
            self._approval_wait.labels(namespace, risk, str(unhealthy).lower()).set(seconds)
        self._overdue_reviews.clear()
        for namespace, count in self._read_overdue_reviews().items():
            self._overdue_reviews.labels(namespace).set(count)

    def page(self) -> bytes:
        """Return all metrics in the text format of Prometheus."""
        self._refresh_unanswered()
        return generate_latest(self.registry)


class RelayMeter:
    """The relay's metrics, in their own registry."""

    def __init__(self) -> None:
        self.registry = CollectorRegistry()
        self._connected = Gauge(
            "countersign_relay_connected",
            "Whether the relay can receive the clicks of a bot.",
            ["bot"],
            registry=self.registry,
        )

    def page(self, connected: Mapping[str, bool]) -> bytes:
        """Return all metrics in the text format of Prometheus."""
        for bot, is_connected in connected.items():
            self._connected.labels(bot).set(is_connected)
        return generate_latest(self.registry)
