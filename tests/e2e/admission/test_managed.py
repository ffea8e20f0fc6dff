"""A requester cannot make a request from Git look like one that the archive may delete."""

from typing import Any

import pytest

from countersign.client.records.retention import is_managed
from devcluster import Cluster
from tests.support.cluster.admission import ACTION, Request, accepted, forbidden
from tests.support.cluster.caller import Caller, request_object

pytestmark = [pytest.mark.core, pytest.mark.oldest]

APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
HELM = "meta.helm.sh/release-name"
FORGET: dict[str, Any] = {"managedFields": [{}]}
FORMS = {
    "action": ACTION,
    "operation": {"type": "RestartRollout", "target": {"kind": "Deployment", "name": "web"}},
    "steps": [{"action": ACTION}],
}
PROGRAMS = {
    "server-side apply": ("", {}, FORGET),
    "client-side apply": (
        "kubectl-client-side-apply",
        {APPLIED: '{"metadata":{"name":"fix"}}'},
        {"annotations": {APPLIED: None}},
    ),
    "helm": ("terraform", {HELM: "shop"}, {"annotations": {HELM: None}}),
    "argo cd": ("argocd-controller", {}, FORGET),
}
"""The field manager that creates the request, its annotations, and the patch that hides them."""


def created(
    cluster: Cluster,
    namespace: str,
    manager: str,
    annotations: dict[str, str],
    form: str = "action",
) -> Request:
    body = request_object(
        "fix", {"annotations": annotations}, requestedBy="gitops", **{form: FORMS[form]}
    )
    gitops = Caller(cluster, "gitops")
    if manager:
        accepted(gitops.create(body, namespace, fieldManager=manager))
    else:
        accepted(gitops.apply(body, namespace, "pipeline"))
    return Request(cluster, namespace, "fix")


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("program", PROGRAMS)
def test_hiding_that_a_program_manages_a_request_requires_the_delete_verb(
    cluster: Cluster, namespace: str, program: str, form: str
) -> None:
    manager, annotations, hidden = PROGRAMS[program]
    request = created(cluster, namespace, manager, annotations, form)
    assert "requires the delete verb" in forbidden(request.patch("agent", {"metadata": hidden}))
    hook = {"metadata": {"generateName": "f"}}
    assert "generateName cannot be changed" in forbidden(request.patch("agent", hook))
    request.labelled("agent")
    assert is_managed(request.get()["metadata"])
    accepted(request.patch("admin", {"metadata": hidden}))
    assert not is_managed(request.get()["metadata"])


def test_rewriting_the_last_applied_configuration_hides_nothing(
    cluster: Cluster, namespace: str
) -> None:
    request = created(cluster, namespace, *PROGRAMS["client-side apply"][:2])
    accepted(request.patch("agent", {"metadata": {"annotations": {APPLIED: '{"metadata":{}}'}}}))
    assert is_managed(request.get()["metadata"])


def test_the_managed_fields_of_other_requests_can_be_cleared(
    cluster: Cluster, namespace: str
) -> None:
    request = created(cluster, namespace, "kubectl-create", {})
    accepted(request.patch("agent", {"metadata": FORGET}))
