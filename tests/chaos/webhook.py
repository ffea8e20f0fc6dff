"""A webhook without a Service: writes that the API server answers with an error of its own."""

from tests.support.cluster.team import Team
from tests.support.eventually import eventually


def cut_off_writes(team: Team, name: str) -> None:
    """A webhook without a Service: the API server answers writes of a Deployment with 500."""
    rule = {
        "apiGroups": ["apps"],
        "apiVersions": ["v1"],
        "operations": ["UPDATE"],
        "resources": ["deployments"],
    }
    webhook = {
        "name": "nobody.countersign.dev",
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "failurePolicy": "Fail",
        "timeoutSeconds": 1,
        "clientConfig": {"service": {"namespace": team.namespace, "name": "nobody"}},
        "rules": [rule],
        "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": team.namespace}},
        "objectSelector": {"matchLabels": {"app": name}},
    }
    body = {
        "apiVersion": "admissionregistration.k8s.io/v1",
        "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": team.namespace},
        "webhooks": [webhook],
    }
    team.create(body)

    def refused() -> bool:
        label = ("label", "deployment", name, "a=b", "--dry-run=server")
        return team.kubectl(*label, check=False).returncode != 0

    eventually(refused, what="the webhook to be asked")


def open_writes(team: Team) -> None:
    """Remove the webhook."""
    team.kubectl("delete", "validatingwebhookconfiguration", team.namespace)
