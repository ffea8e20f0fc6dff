"""The audit log shows that every read and write for a request uses its account.

The one exception is the account itself: the operator checks that it exists.
"""

from collections.abc import Iterator
from urllib.parse import urlsplit

import pytest

from devcluster import Cluster, OperatorProcess
from tests.support.cases import ONE_OF_EACH, add_objects
from tests.support.cluster.audit_trail import Asked, AuditTrail
from tests.support.cluster.team import EXECUTOR, Team, condition
from tests.support.cluster.users import Person

OWN = (
    "/apis/countersign.dev/v1alpha1/",
    "/apis/events.k8s.io/v1/",
    "/api/v1/namespaces/countersign-system/configmaps",
    "/apis/coordination.k8s.io/v1/namespaces/countersign-system/leases",
    "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
    "/apis/authorization.k8s.io/v1/subjectaccessreviews",
    "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/countersign-incident-links",
    "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings/countersign-incident-links",
    "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/countersign-keeping",
    "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings/countersign-keeping",
    "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/countersign-review",
    "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings/countersign-review",
)
"""Its own kinds, Events, the knowledge base, its Lease, and access reviews."""
FORBIDDEN = 403
DISCOVERY = {"/readyz", "/version", "/api", "/apis", "/api/v1", "/api/v1/namespaces"}
"""What every authenticated account may read, and the names and labels of namespaces, which policies
select by."""


@pytest.fixture
def team(cluster: Cluster, operator: OperatorProcess) -> Iterator[Team]:
    """A namespace with everything to work on, and an account that may do all of it."""
    assert operator.alive(), operator.log_path.read_text()[-2000:]
    opened = Team.new(cluster, account="all")
    opened.create(opened.binding("ClusterRoleBinding", "countersign-can-nodes"))
    add_objects(opened)
    yield opened
    opened.clean_up()


def is_own(asked: Asked) -> bool:
    """Whether the operator may ask for this as itself."""
    path = urlsplit(asked.uri).path.rstrip("/")
    is_group = path.startswith("/apis/") and path.count("/") <= 3
    return (
        path in DISCOVERY
        or is_group
        # RBAC decides which accounts it may read, and concurrent tests allow others.
        or (asked.verb == "get" and asked.resource == "serviceaccounts")
        or any(f"{path}/".startswith(own) for own in OWN)
    )


def test_every_operation_reads_and_writes_as_the_account_of_its_request(
    team: Team, audit: AuditTrail
) -> None:
    agent = Person(team.cluster, team.namespace, "agent")
    for type_, case in ONE_OF_EACH.items():
        agent.propose(type_.lower(), operation=case.typed(team)).accepted()
    for type_ in ONE_OF_EACH:
        team.planned(type_.lower())
        team.approve(type_.lower())
    for type_ in ONE_OF_EACH:
        status = team.ended(type_.lower())
        assert condition(status, "Executed")["status"] == "True", (type_, status["message"])
        radius = status["plan"]["blastRadius"]
        assert ("unknown" not in radius) is ONE_OF_EACH[type_].measurable, (type_, radius)
    account = f"system:serviceaccount:{team.namespace}:{EXECUTOR}"
    asked = audit.everything_by_operator()
    strangers = [each for each in asked if each.impersonated is None and not is_own(each)]
    accounts = [a for a in asked if a.resource == "serviceaccounts" and team.namespace in a.uri]
    assert all(each.uri.partition("?")[0].endswith(f"/{EXECUTOR}") for each in accounts)
    # A rejected impersonation is logged without the account, as are attempts by other users.
    assert [each for each in strangers if each.code != FORBIDDEN] == []
    ours = [each for each in asked if each.impersonated == account]
    seen = {(each.verb, each.resource) for each in ours}
    assert {("get", "deployments"), ("patch", "deployments"), ("create", "pods/eviction")} <= seen
    # The blast radius.
    assert {("list", "services"), ("list", "poddisruptionbudgets"), ("list", "pods")} <= seen
    foreign = [each for each in asked if each.impersonated not in (None, account)]
    assert not any(f"/namespaces/{team.namespace}/" in each.uri for each in foreign)


def test_the_operator_itself_writes_only_statuses_events_knowledge_and_its_lease(
    team: Team, audit: AuditTrail
) -> None:
    team.executed("restart", action="kubectl rollout restart deployment/restart")
    verbs = {
        (each.verb, each.resource)
        for each in audit.everything_by_operator()
        if each.impersonated is None and each.verb not in ("get", "list", "watch")
    }
    assert verbs <= {
        ("patch", "approvalrequests/status"),
        ("patch", "approvalpolicies/status"),
        ("patch", "incidents/status"),
        ("create", "playbooks"),
        ("patch", "playbooks"),
        ("patch", "playbooks/status"),
        ("patch", "approvalrequests"),  # The annotation that identifies copies.
        # Earlier tests can have left a dry run, or used an approval from Git, in this cluster.
        ("delete", "approvalrequests"),
        ("update", "configmaps"),
        ("patch", "incidents"),
        ("create", "events"),
        ("create", "configmaps"),
        ("patch", "configmaps"),
        ("create", "leases"),
        ("update", "leases"),
        ("create", "selfsubjectaccessreviews"),
        ("create", "subjectaccessreviews"),
    }
    assert ("patch", "approvalrequests/status") in verbs
