"""The scenarios. Each one gets a new operator, and yields rows of the table."""

import time
import uuid
from collections.abc import Callable, Iterator
from typing import NamedTuple

from benchmarks.scale.request import Request
from benchmarks.scale.shop import LARGE, PARTS, SHARED, SMALL, Shop
from benchmarks.scale.usage import Operator, Usage, kubectl_usage
from tests.support.cluster.team import Team

MINUTE = 60
SETTLING = 3
"""Seconds at the start of an observation that count as execution, because they are not quiet."""


class Row(NamedTuple):
    """One measurement."""

    what: str
    usage: Usage


def plan_drains(shop: Shop, operator: Operator) -> Iterator[Row]:
    requests = [_drain(shop.admins, node) for node in shop.nodes[:3]]
    pods = sum(request.planned() for request in requests)
    yield Row(f"Plan 3 drains, which find {pods} pods", operator.usage())


def many_requests(shop: Shop, operator: Operator) -> Iterator[Row]:
    requests = [_change_config_map(shop, name) for name in PARTS]
    _execute(LARGE, *requests)
    time.sleep(MINUTE / 2)
    for request in requests:
        request.observed(LARGE)
    what = f"Plan and execute {len(requests)} requests on {shop.replicas[LARGE]} pods"
    yield Row(f"{what}, and observe them for 30 s", operator.usage())


def large_workload(shop: Shop, operator: Operator) -> Iterator[Row]:
    """During the same minute, kubectl watches the same pods."""
    cluster, pods = shop.team.cluster, shop.replicas[LARGE]
    get = ("get", "pods", "-n", shop.team.namespace, "-l", f"app={LARGE}")
    request = Request.propose(shop.team, f"kubectl scale deployment/{LARGE} --replicas={pods + 1}")
    _execute(LARGE, request)
    yield Row(f"Plan and execute a scale-up of {pods} pods by one", operator.usage())
    watch = kubectl_usage(cluster, *get, "-w", seconds=MINUTE)
    request.observed(LARGE)
    yield Row("Observe it for a minute", operator.usage())
    yield Row("`kubectl get pods -l … -w` for that minute", watch)
    for output in ((), ("-o", "name")):  # The first reads a table, and the second whole pods.
        runs = [kubectl_usage(cluster, *get, *output) for _ in range(3)]
        median = sorted(runs, key=lambda usage: usage.cpu)[1]
        yield Row(f"`{' '.join(('kubectl get pods -l …', *output))}`, once", median)


def small_workload(shop: Shop, operator: Operator) -> Iterator[Row]:
    image = f"example/{SMALL}:{uuid.uuid4().hex[:8]}"
    request = Request.propose(shop.team, f"kubectl set image deployment/{SMALL} main={image}")
    _execute(SMALL, request)
    yield Row(f"Plan and execute a rollout of {shop.replicas[SMALL]} pods", operator.usage())
    time.sleep(MINUTE)
    request.observed(SMALL)
    yield Row("Observe it for a minute", operator.usage())


def config_map(shop: Shop, operator: Operator) -> Iterator[Row]:
    found, pods = _change_config_map(shop, SHARED).planned(), sum(shop.replicas.values())
    yield Row(f"Plan a ConfigMap change, which finds {found} of {pods} pods", operator.usage())


def drain(shop: Shop, operator: Operator) -> Iterator[Row]:
    request = _drain(shop.team, shop.take_node())
    pods = request.planned()
    _execute(LARGE, request)
    yield Row(f"Plan and execute a drain of {pods} pods", operator.usage())
    time.sleep(MINUTE)
    yield Row(f"Observe its {request.observed(LARGE)} workloads for a minute", operator.usage())


def unobserved_drain(shop: Shop, operator: Operator) -> Iterator[Row]:
    """The role for nodes alone cannot read workloads, so the request ends without observation."""
    request = _drain(shop.admins, shop.take_node())
    pods = request.planned()
    request.approve()
    request.succeeded()
    yield Row(f"Plan and execute a drain of {pods} pods, with only `nodes`", operator.usage())


SCENARIOS: dict[str, Callable[[Shop, Operator], Iterator[Row]]] = {
    "plan-drains": plan_drains,
    "many-requests": many_requests,
    "large-workload": large_workload,
    "small-workload": small_workload,
    "config-map": config_map,
    "drain": drain,
    "unobserved-drain": unobserved_drain,
}


def _drain(team: Team, node: str) -> Request:
    return Request.propose(team, f"kubectl drain {node} --delete-emptydir-data")


def _change_config_map(shop: Shop, name: str) -> Request:
    patch = f'{{"data": {{"colour": "{uuid.uuid4().hex[:8]}"}}}}'
    return Request.propose(shop.team, f"kubectl patch configmap {name} --type merge -p '{patch}'")


def _execute(workload: str, *requests: Request) -> None:
    """Approve requests together, and wait until all of them observe a workload."""
    for request in requests:
        request.planned()
    for request in requests:
        request.approve()
    for request in requests:
        request.observed(workload)
    time.sleep(SETTLING)
