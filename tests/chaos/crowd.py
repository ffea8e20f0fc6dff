"""Many concurrent approvals. They use the API directly, because kubectl would dominate the load."""

import json
import ssl
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from typing import Any, cast

import httpx

from devcluster import Cluster
from tests.support.cluster.team import TERMINAL, Team, condition
from tests.support.eventually import eventually
from tests.support.objects.store_records import entries_about

JsonObject = dict[str, Any]
Meanwhile = Callable[[], object]
RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"
STAMP = "countersign.dev/executed"
_APPROVALS = "/apis/countersign.dev/v1alpha1/namespaces/{namespace}/approvalrequests"
_PEOPLE = ("admin", "agent", "alice")


def api_client(cluster: Cluster, user: str) -> httpx.Client:
    """A client of the API server for one of its users."""
    return httpx.Client(
        base_url=cluster.server,
        headers={"Authorization": f"Bearer {cluster.token(user)}"},
        verify=ssl.create_default_context(cafile=str(cluster.ca_file)),
        timeout=30.0,
        trust_env=False,
    )


class Crowd:
    """One namespace full of Deployments, each with a request of its own name to restart it."""

    def __init__(self, team: Team, people: dict[str, httpx.Client]) -> None:
        self.team = team
        self.namespace = team.namespace
        self._people = people
        self._requests = _APPROVALS.format(namespace=team.namespace)
        self._apps = f"/apis/apps/v1/namespaces/{team.namespace}"

    @classmethod
    @contextmanager
    def gathered(cls, cluster: Cluster, names: Iterable[str] = ()) -> Iterator[Crowd]:
        """A namespace with an executor service account and a Deployment of each name."""
        with ExitStack() as stack:
            people = {user: stack.enter_context(api_client(cluster, user)) for user in _PEOPLE}
            crowd = cls(Team.new(cluster), people)
            crowd.deploy(*names)
            yield crowd

    # --- What users do ------------------------------------------------------------------------

    def deploy(self, *names: str, replicas: int = 0, **spec: Any) -> None:
        """Create Deployments and wait until each has its first revision.

        Without replicas they cost almost nothing, and a restart still creates a new revision.
        """
        for name in names:
            body = _deployment(name, replicas, spec)
            self._post("admin", f"{self._apps}/deployments", body)
        wanted = set(names)

        def settled() -> bool:
            live = self.deployments()
            return wanted <= self.revisions().keys() and all(
                live[name].get("status", {}).get("observedGeneration") == 1 for name in wanted
            )

        eventually(settled, what="every Deployment to have a revision")

    def propose(self, *names: str, **spec: Any) -> None:
        """A request for each Deployment of these names, by the agent."""
        for name in names:
            action = f"kubectl rollout restart deployment/{name}"
            body = {
                "apiVersion": "countersign.dev/v1alpha1",
                "kind": "ApprovalRequest",
                "metadata": {"name": name},
                "spec": {"action": action, **spec},
            }
            self._post("agent", self._requests, body)

    def sign(self, *names: str) -> None:
        """Approve as Alice, with the request that kubectl apply --server-side would send."""
        for name in names:
            body = {
                "apiVersion": "countersign.dev/v1alpha1",
                "kind": "ApprovalRequest",
                "metadata": {"name": name},
                "spec": {"signatures": [{"signer": "alice", "decision": "Approve"}]},
            }
            answer = self._people["alice"].patch(
                f"{self._requests}/{name}",
                params={"fieldManager": "alice"},
                headers={"Content-Type": "application/apply-patch+yaml"},
                content=json.dumps(body),
            )
            assert answer.is_success, answer.text

    # --- Current state ------------------------------------------------------------------------

    def request(self, name: str) -> JsonObject:
        """One request as it is now."""
        answer = self._people["admin"].get(f"{self._requests}/{name}")
        return cast("JsonObject", answer.raise_for_status().json())

    def statuses(self) -> dict[str, JsonObject]:
        """The status of every request; {} while the API server is unavailable."""
        try:
            found = self._list(self._requests)
        except httpx.HTTPError:
            return {}
        return {item["metadata"]["name"]: item.get("status") or {} for item in found}

    def requests(self) -> dict[str, JsonObject]:
        """Every request."""
        return {item["metadata"]["name"]: item for item in self._list(self._requests)}

    def deployments(self) -> dict[str, JsonObject]:
        """Every Deployment."""
        found = self._list(f"{self._apps}/deployments")
        return {item["metadata"]["name"]: item for item in found}

    def revisions(self) -> Counter[str]:
        """How many ReplicaSets, that is revisions, each Deployment has had."""
        found = self._list(f"{self._apps}/replicasets")
        return Counter(item["metadata"]["labels"]["app"] for item in found)

    def end_events(self) -> Counter[str]:
        """How many Events report that a request has succeeded."""
        found = self._list(f"/apis/events.k8s.io/v1/namespaces/{self.namespace}/events")
        return Counter(e["regarding"]["name"] for e in found if e["reason"] == "Succeeded")

    def knowledge(self) -> Counter[str]:
        """How many entries of one knowledge base there are about each request, by its UID.

        If two operators each have a knowledge base, both may have written an entry.
        """
        maps = self._people["admin"].get(
            "/api/v1/configmaps", params={"labelSelector": "countersign.dev/store=knowledge"}
        )
        found = maps.raise_for_status().json()["items"]
        most: Counter[str] = Counter()
        for namespace in {each["metadata"]["namespace"] for each in found}:
            most |= entries_about(m for m in found if m["metadata"]["namespace"] == namespace)
        return most

    # --- Waiting ------------------------------------------------------------------------------

    def when_all_planned(self, *names: str, meanwhile: Meanwhile = lambda: None) -> None:
        """Wait until each of them can be approved."""
        self._when_all(names, is_planned, "every request to be planned", meanwhile)

    def when_all_ended(self, *names: str, meanwhile: Meanwhile = lambda: None) -> None:
        """Wait until each request has ended and is recorded."""
        self._when_all(names, is_over, "every request to end", meanwhile)

    def executed(self, name: str, **spec: Any) -> JsonObject:
        """Propose, approve, and wait for the end. Returns the status."""
        self.propose(name, **spec)
        self.when_all_planned(name)
        self.sign(name)
        self.when_all_ended(name)
        status: JsonObject = self.request(name)["status"]
        return status

    def _when_all(self, names: Iterable[str], is_so: Any, what: str, meanwhile: Meanwhile) -> None:
        """Poll one request at a time, because repeated lists would dominate the load."""
        for name in names:

            def look(name: str = name) -> bool:
                meanwhile()
                return bool(is_so(self._status(name)))

            try:
                eventually(look, what=what)
            except AssertionError as error:
                raise AssertionError(f"{error}: {name} {self._status(name)}") from None

    def _status(self, name: str) -> JsonObject:
        """The status of one request; {} while the API server is unavailable."""
        try:
            return self.request(name).get("status") or {}
        except httpx.HTTPError:
            return {}

    # --- The guarantee ------------------------------------------------------------------------

    def assert_each_took_effect_once(self, *names: str) -> None:
        """Each request has created exactly one new revision, and is recorded."""
        requests, deployments, revisions = self.requests(), self.deployments(), self.revisions()
        knowledge = self.knowledge()
        for name in names:
            request, live, status = requests[name], deployments[name], requests[name]["status"]
            template = live["spec"]["template"]["metadata"]
            assert status["phase"] == "Succeeded", (name, status)
            assert condition(status, "Recorded")["status"] == "True", (name, status)
            assert live["metadata"]["generation"] == 2, name
            assert revisions[name] == 2, name
            assert live["metadata"]["annotations"][STAMP] == request["metadata"]["uid"], name
            assert template["annotations"][RESTARTED_AT] == status["approvedAt"], name
            assert knowledge[request["metadata"]["uid"]] == 1, name

    def assert_one_event_each(self, *names: str) -> None:
        """One Event at the end of each."""
        events = self.end_events()
        assert {name: events[name] for name in names} == dict.fromkeys(names, 1)

    # --- Requests to the API server -----------------------------------------------------------

    def _post(self, user: str, path: str, body: JsonObject) -> None:
        answer = self._people[user].post(path, json=body)
        assert answer.is_success, answer.text

    def _list(self, path: str) -> list[JsonObject]:
        answer = self._people["admin"].get(path)
        return list(answer.raise_for_status().json()["items"])


def is_planned(status: JsonObject) -> bool:
    """Whether a request with this status can be approved."""
    return condition(status, "Planned").get("status") == "True"


def is_over(status: JsonObject) -> bool:
    """Whether a request with this status is complete."""
    recorded = condition(status, "Recorded")
    return status.get("phase") in TERMINAL and recorded.get("status", "True") == "True"


def numbered(count: int) -> tuple[str, ...]:
    """Generate the given number of names."""
    return tuple(f"r{number:02d}" for number in range(count))


def _deployment(name: str, replicas: int, spec: JsonObject) -> JsonObject:
    labels = {"app": name}
    template = {
        "metadata": {"labels": labels},
        "spec": {"containers": [{"name": "main", "image": "example/web:1"}]},
    }
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "labels": labels},
        "spec": {
            "replicas": replicas,
            "selector": {"matchLabels": labels},
            "template": template,
            **spec,
        },
    }
