"""A request under admission control: what users do to it, and the responses that they get."""

from dataclasses import dataclass
from typing import Any

from devcluster import Cluster
from tests.support.cluster.caller import Answer, Caller, request_object

ACTION = "kubectl rollout restart deployment/web"
OPERATION = {"type": "RestartRollout", "target": {"kind": "Deployment", "name": "web"}}
DIGEST = "sha256:" + "a" * 64
OTHER_DIGEST = "sha256:" + "b" * 64
FORBIDDEN, INVALID = 403, 422
Spec = dict[str, Any]


@dataclass(frozen=True)
class Request:
    """One ApprovalRequest on the cluster, and what users do to it. Any call may be rejected."""

    cluster: Cluster
    namespace: str
    name: str

    def merge(self, user: str | Caller, spec: Spec) -> Answer:
        """`kubectl patch --type=merge`: lists are replaced as a whole."""
        return self.patch(user, {"spec": spec})

    def sign(self, user: str | Caller, *, manager: str = "", **entry: object) -> Answer:
        """Server-side apply of one entry, the user's own unless `entry` has another signer."""
        own = {"signer": self.by(user).name, **entry}
        return self.apply(user, {"signatures": [own]}, manager=manager)

    def apply(self, user: str | Caller, spec: Spec, *, manager: str = "") -> Answer:
        """Server-side apply under the user's own field manager."""
        caller = self.by(user)
        body = request_object(self.name, {"namespace": self.namespace}, **spec)
        return caller.apply(body, self.namespace, manager or caller.name)

    def set_status(self, user: str | Caller = "admin", **status: object) -> Answer:
        """Write the status, as the operator would."""
        return self.patch(user, {"status": status}, sub="status")

    def plan(self, risk: str = "low", digest: str = DIGEST) -> Request:
        """Give it a plan; the request itself, for chaining."""
        accepted(self.set_status(phase="Pending", riskLevel=risk, plan=plan_of(digest)))
        return self

    def get(self) -> dict[str, Any]:
        """The object as it is now."""
        return self.by("admin").get("ApprovalRequest", self.namespace, self.name)

    def signatures(self) -> dict[str, dict[str, Any]]:
        """The entries by signer."""
        return {entry["signer"]: entry for entry in self.get()["spec"].get("signatures", [])}

    def delete(self, user: str | Caller) -> Answer:
        """Delete it, without waiting."""
        return self.by(user).delete("ApprovalRequest", self.namespace, self.name)

    def patch(self, user: str | Caller, change: dict[str, Any], *, sub: str = "") -> Answer:
        """A merge patch of any part."""
        caller = self.by(user)
        return caller.merge("ApprovalRequest", self.namespace, self.name, change, sub=sub)

    def labelled(self, user: str) -> None:
        """`kubectl label`."""
        self.patch(user, {"metadata": {"labels": {"team": "a"}}}).accepted()

    def by(self, user: str | Caller) -> Caller:
        """A user of the test cluster."""
        return user if isinstance(user, Caller) else Caller(self.cluster, user)

    def acting_as(self, user: str, *groups: str) -> Caller:
        """A user that the test cluster does not know, impersonated by an administrator."""
        return Caller(self.cluster).acting_as(user, *groups)


def plan_of(digest: str) -> dict[str, Any]:
    """The smallest valid plan for the status."""
    return {
        "digest": digest,
        "revision": 1,
        "summary": "Restart deployment/web",
        "steps": [
            {
                "operation": OPERATION,
                "target": {
                    "apiVersion": "apps/v1",
                    "kind": "Deployment",
                    "name": "web",
                    "uid": "uid-of-web",
                    "resourceVersion": "1",
                },
                "summary": "Restart deployment/web",
            }
        ],
        "plannedAt": "2026-01-01T00:00:00Z",
    }


def create(cluster: Cluster, namespace: str, user: str, spec: Spec, **query: str) -> Answer:
    """`kubectl create` of a request named `fix`."""
    return Caller(cluster, user).create(request_object("fix", **spec), namespace, **query)


def accepted(answer: Answer) -> Answer:
    """The response, which must not be a rejection."""
    answer.accepted()
    return answer


def warnings(answer: Answer) -> str:
    """The warnings of an accepted request."""
    return " ".join(accepted(answer).warnings)


def rejection(answer: Answer, code: int) -> str:
    """The message of a rejection with the HTTP status `code`."""
    assert answer.is_refusal, f"this should have been refused: {answer.body}"
    assert answer.code == code, answer.message
    return answer.message


def forbidden(answer: Answer) -> str:
    """The message with which one of our policies rejects a missing permission."""
    assert "denied request" in answer.message, answer.body
    return rejection(answer, FORBIDDEN)


def invalid(answer: Answer) -> str:
    """The message with which invalid content is rejected."""
    return rejection(answer, INVALID)
