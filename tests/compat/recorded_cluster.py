"""A cluster with what a release has stored, and this version's manifests and operator."""

import json
import re
from collections import Counter
from collections.abc import Collection, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

import pytest

from countersign.cluster.admission import ACTIVATION_TIME
from devcluster import Cluster
from tests.conftest import OPERATOR_ENV
from tests.support.cluster.caller import Caller
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually, is_rolled_out
from tests.support.releases.released import is_before
from tests.support.releases.shapes import namespace_of, namespaces_of, namespaces_with_new_shapes
from tests.support.releases.stored import RECORDED, key_of, removing_new_objects, restore, stored
from tests.support.services.shop_page import ShopPage, shop_page

_RUNNING_OUT = (
    *("copies", "held", "held-client-side", "waits", "checks", "tests", "url-waits", "reviews"),
    *("later", "memory", "deletion-denied", "deletion-pending", "hooks"),
)
"""The namespaces whose holds, waits, tests, reviews or runs must not have timed out yet."""
_AFTER_OBSERVATIONS = timedelta(hours=1)
_SLOW_APPROVALS = ("urls/pending", "urls/stated", "headers/pending")
"""These get their last approval right away, so that their rounds of URL checks overlap."""


@dataclass(frozen=True)
class Upgrade:
    """A release's objects in a cluster, after this version's operator has started."""

    cluster: Cluster
    release: str
    written: dict[str, JsonObject]
    """The objects as the release has left them, by ``key_of``."""
    page: ShopPage
    """It answers all URL checks."""

    def team(self, namespace: str) -> Team:
        return Team(self.cluster, namespace)

    def changes(self, namespace: str, deployment: str) -> int:
        """How often a Deployment was changed since the upgrade."""
        before = self.written[f"Deployment {namespace}/{deployment}"]["metadata"]["generation"]
        now = self.team(namespace).get("Deployment", deployment)["metadata"]["generation"]
        return int(now - before)

    def format_of_plans(self, first_with_feature: int) -> int:
        """The format that the release has given to a plan with a feature of some format."""
        if self.release == "0.4.0":
            return 4
        return first_with_feature if is_before(self.release, "0.12.0") else 9


def restoring(*namespaces: str, since: str = RECORDED[0]):
    """Run a test with each release that has recorded these namespaces.

    It is ``extended`` with a release whose objects there all have shapes of earlier releases.
    Without namespaces, a test gets only the operator's own objects, and always runs.
    """

    def with_release(release: str):
        is_new = not namespaces or namespaces_with_new_shapes()[release].intersection(namespaces)
        marks = [pytest.mark.restores(*namespaces), *(() if is_new else [pytest.mark.extended])]
        return pytest.param(release, marks=marks)

    releases = [
        with_release(release)
        for release in RECORDED
        if namespaces_of(release).issuperset(namespaces) and not is_before(release, since)
    ]
    assert releases, f"no release has recorded {namespaces}"
    return pytest.mark.parametrize("upgrade", releases, indirect=True)


def release_of(test: pytest.Item) -> str | None:
    """The release that a test with ``restoring`` gets."""
    return test.callspec.params["upgrade"] if test.get_closest_marker("restores") else None


@contextmanager
def upgraded_from(cluster: Cluster, release: str, namespaces: Collection[str]) -> Iterator[Upgrade]:
    """The releases take turns in a cluster, because all of them have used the same names.

    Its controller manager runs only during a turn. Reacting to the removal of a release would
    cost more than its start does.
    """
    written = {key_of(item): item for item in _as_if_recent(release, namespaces)}
    if reviewed := written.get("ApprovalRequest reviews/open"):
        # A review counts only if its admission policy is older than the request, as it is
        # after a real upgrade. This cluster's policy has only just been created.
        created = datetime.now(UTC) + ACTIVATION_TIME
        reviewed["metadata"]["creationTimestamp"] = f"{created:%FT%TZ}"
    with removing_new_objects(cluster), shop_page() as page, ExitStack() as running:
        page.broken_hosts = {"harmful.example", "sleeping.example"}
        restore(cluster, written.values())
        cluster.controller_manager.start()
        running.callback(cluster.controller_manager.kill)
        _wait_for_pods(cluster)
        running.callback(cluster.start_operator(env=OPERATOR_ENV | page.as_proxy).terminate)
        for namespace, name in (key.split("/") for key in _SLOW_APPROVALS):
            if request := written.get(f"ApprovalRequest {namespace}/{name}"):
                digest = request["status"]["plan"]["digest"]
                Team(cluster, namespace).sign(name, user="carol", plan=digest)
        yield Upgrade(cluster, release, written, page)


def _as_if_recent(release: str, namespaces: Collection[str]) -> Iterator[JsonObject]:
    """Yield the objects of these namespaces, with times at which nothing has expired."""
    objects = stored("objects", release)
    recorded = max(
        datetime.fromisoformat(item["metadata"]["creationTimestamp"]) for item in objects
    )
    age = timedelta(seconds=int((datetime.now(UTC) - recorded).total_seconds()))
    for item in objects:
        namespace = namespace_of(item, namespaces_of(release))
        if namespace is not None and namespace not in namespaces:
            continue
        if item["kind"] == "ChatLink" or item["metadata"].get("namespace") in _RUNNING_OUT:
            yield _shifted(item, age)
        elif item["metadata"].get("namespace") in namespaces and not is_before(release, "0.12.0"):
            yield _shifted(item, age - _AFTER_OBSERVATIONS)  # Its requests expire after a week.
        else:
            yield _shifted(item, timedelta())


def _shifted(item: JsonObject, shift: timedelta) -> JsonObject:
    def later(time: re.Match[str]) -> str:
        return (datetime.fromisoformat(time[0]) + shift).isoformat()

    return json.loads(re.sub(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d", later, json.dumps(item)))


def _wait_for_pods(cluster: Cluster) -> None:
    """Pods were not recorded, so a restored status is true only once Kubernetes has created them."""
    lacking: list[str] = []

    def are_back() -> bool:
        ready = Counter[str]()
        for replica_set in Caller(cluster).every("ReplicaSet"):
            [owner] = replica_set["metadata"]["ownerReferences"]
            ready[owner["uid"]] += replica_set["status"].get("readyReplicas", 0)
        deployments = (
            item | {"kind": "Deployment"} for item in Caller(cluster).every("Deployment")
        )
        lacking[:] = (
            key_of(item)
            for item in deployments
            if ready[item["metadata"]["uid"]] != item["spec"]["replicas"] or not is_rolled_out(item)
        )
        return not lacking

    try:
        eventually(are_back, what="the pods to be back")
    except AssertionError as error:
        error.add_note(f"They are missing in: {lacking}")
        raise
