"""A pod of an incident: where it can run, and when it answers."""

from __future__ import annotations

import math
from dataclasses import dataclass, field
from datetime import timedelta

from benchmarks.incidents.incident import FLAP_EVERY, PORT
from countersign.schema.models import format_seconds
from tests.support.virtual_time import START


def stamp(second):
    return format_seconds(START + timedelta(seconds=second))


@dataclass
class Run:
    """One run of a container. Times are seconds of the virtual clock."""

    started: int
    listens: int
    ends: float = math.inf
    exit: tuple[int, str] = (0, "Completed")
    flaps: bool = False

    def serves(self, now):
        is_up = not self.flaps or (now - self.listens) // FLAP_EVERY % 2 == 0
        return self.listens <= now < self.ends and is_up

    @property
    def terminated(self):
        times = {"startedAt": stamp(self.started), "finishedAt": stamp(self.ends)}
        return {"terminated": {"exitCode": self.exit[0], "reason": self.exit[1], **times}}


@dataclass
class Pod:
    name: str
    template: dict
    revision: str
    created: int
    next_start: int
    changed: int
    runs: list[Run] = field(default_factory=list)
    is_ready: bool = False
    gone_at: int | None = None
    node: str | None = None

    @property
    def container(self):
        return self.template["spec"]["containers"][0]

    def fits(self, node):
        selector = self.template["spec"].get("nodeSelector", {})
        return (
            self.container["resources"]["requests"]["cpu"] != "500"
            and not node["spec"].get("unschedulable")
            and not node["spec"].get("taints")
            and selector.items() <= node["metadata"]["labels"].items()
        )

    def is_behind(self, service):
        """Whether a Service sends traffic to the port that the container listens on."""
        selector, port = service["spec"].get("selector"), service["spec"]["ports"][0]
        target = port.get("targetPort", port["port"])
        named = {
            each.get("name"): each["containerPort"] for each in self.container.get("ports", ())
        }
        labels = self.template["metadata"]["labels"]
        return (
            bool(selector)
            and selector.items() <= labels.items()
            and named.get(target, target) == PORT
        )
