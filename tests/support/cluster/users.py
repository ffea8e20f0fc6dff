"""Users of the test cluster: what they may do, and what they try on requests."""

import uuid
from dataclasses import dataclass
from typing import Any

from devcluster import Cluster
from tests.support.cluster.caller import (
    FORMS,
    JSON,
    OWN,
    Answer,
    Caller,
    JsonObject,
    request_object,
)
from tests.support.eventually import eventually


@dataclass(frozen=True)
class Person:
    """One user of the test cluster in one namespace; ``acting`` are headers, to impersonate."""

    cluster: Cluster
    namespace: str
    user: str
    acting: tuple[tuple[str, str], ...] = ()

    def call(
        self,
        method: str,
        path: str,
        body: Any = None,
        form: str = JSON,
        headers: tuple[tuple[str, str], ...] = (),
        **query: str,
    ) -> Answer:
        """One request; ``path`` begins after the namespace's collection of requests, or with /."""
        own = f"/apis/{OWN}/namespaces/{self.namespace}/approvalrequests"
        url = path if path.startswith(("/api/", "/apis/")) else own + path
        caller = Caller(self.cluster, self.user, (*self.acting, *headers))
        return caller.ask(method, url, body, form, **query)

    def propose(self, name: str, *, metadata: JsonObject | None = None, **spec: Any) -> Answer:
        """Create a request."""
        return self.call("POST", "", request_object(name, metadata, **spec))

    def apply(self, name: str, spec: JsonObject, *, manager: str = "", **query: str) -> Answer:
        """Server-side apply, under one's own field manager unless another is named."""
        manager = manager or self.user
        body = request_object(name, **spec)
        return self.call("PATCH", f"/{name}", body, FORMS["apply"], fieldManager=manager, **query)

    def sign(self, name: str, *, manager: str = "", dry: bool = False, **entry: Any) -> Answer:
        """Apply one entry, which is the user's own unless it names another signer."""
        query = {"dryRun": "All"} if dry else {}
        spec = {"signatures": [{"signer": self.user, **entry}]}
        return self.apply(name, spec, manager=manager, **query)

    def merge(self, name: str, body: JsonObject, sub: str = "", **query: str) -> Answer:
        """A merge patch: lists are replaced as a whole."""
        return self.call("PATCH", f"/{name}{sub}", body, FORMS["merge"], **query)

    def edit(self, name: str, *steps: JsonObject, sub: str = "") -> Answer:
        """A JSON patch."""
        return self.call("PATCH", f"/{name}{sub}", list(steps), FORMS["json"])

    def replace(self, body: JsonObject, sub: str = "") -> Answer:
        """PUT an object."""
        return self.call("PUT", f"/{body['metadata']['name']}{sub}", body)

    def get(self, name: str) -> JsonObject:
        """A request as it is now."""
        return self.call("GET", f"/{name}").accepted()

    def delete(self, name: str) -> Answer:
        """Delete a request."""
        return self.call("DELETE", f"/{name}")


RBAC = "rbac.authorization.k8s.io"
_REVIEWS = "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews"


def grant(
    cluster: Cluster, namespace: str, user: str, resource: str, verbs: str, subresource: str = ""
) -> str:
    """Let a user do something in a namespace; the binding's name, once the API server knows it."""
    name = f"{user}-{uuid.uuid4().hex[:8]}"
    full = f"{resource}/{subresource}" if subresource else resource
    # Not by `kubectl create role`: it rejects verbs that it does not know for a kind.
    group = "" if resource == "serviceaccounts" else "countersign.dev"
    rule = {"apiGroups": [group], "resources": [full], "verbs": verbs.split(",")}
    role = {
        "apiVersion": f"{RBAC}/v1",
        "kind": "Role",
        "metadata": {"name": name, "namespace": namespace},
        "rules": [rule],
    }
    admin = Caller(cluster)
    admin.create(role, namespace).accepted()
    admin.create(binding(name, user), namespace).accepted()
    caller = admin.acting_as(user)
    verb, known = verbs.rpartition(",")[2], {"sub": subresource, "namespace": namespace}
    eventually(
        lambda: caller.may(verb, resource, **known), what=f"{user} to be allowed to {verbs} {full}"
    )
    return name


def wait_for(cluster: Cluster, binding: dict[str, Any], namespace: str) -> None:
    """Wait until a service account may do all that the role of its binding allows.

    The API server learns of a binding a moment after it was written.
    """
    admin = Caller(cluster)
    role = binding["roleRef"]
    wanted = admin.get(role["kind"], namespace, role["name"])["rules"]
    [subject] = binding["subjects"]
    account = f"system:serviceaccount:{subject.get('namespace', namespace)}:{subject['name']}"
    review = {
        "apiVersion": "authorization.k8s.io/v1",
        "kind": "SelfSubjectRulesReview",
        "spec": {"namespace": namespace},
    }

    def in_force() -> bool:
        asked = admin.acting_as(account).ask("POST", _REVIEWS, review)
        rules = asked.accepted()["status"]["resourceRules"]
        return all(rule in rules for rule in wanted)

    eventually(in_force, what=f"{binding['metadata']['name']} to be in force")


def binding(name: str, user: str) -> dict[str, Any]:
    """A user's binding to a Role of the same name."""
    return {
        "apiVersion": f"{RBAC}/v1",
        "kind": "RoleBinding",
        "metadata": {"name": name},
        "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": name},
        "subjects": [{"apiGroup": RBAC, "kind": "User", "name": user}],
    }
