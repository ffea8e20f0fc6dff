"""Who may propose, in whose name, and who may cancel a request."""

import pytest

from devcluster import Cluster
from tests.support.cluster.admission import (
    ACTION,
    DIGEST,
    FORBIDDEN,
    Request,
    accepted,
    create,
    forbidden,
    invalid,
    plan_of,
    rejection,
)
from tests.support.cluster.caller import Caller, request_object

pytestmark = pytest.mark.core


class TestProposing:
    def test_requested_by_is_filled_in_with_the_caller(self, proposed: Request) -> None:
        assert proposed.get()["spec"]["requestedBy"] == "agent"

    def test_requested_by_is_filled_in_for_server_side_apply_as_well(
        self, cluster: Cluster, namespace: str
    ) -> None:
        request = Request(cluster, namespace, "fix")
        accepted(request.apply("agent", {"action": ACTION}))
        assert request.get()["spec"]["requestedBy"] == "agent"

    def test_a_requester_can_set_requested_by_to_their_own_name(
        self, cluster: Cluster, namespace: str
    ) -> None:
        accepted(create(cluster, namespace, "agent", {"action": ACTION, "requestedBy": "agent"}))

    def test_a_copy_of_a_request_with_a_status_gets_a_submitter(
        self, cluster: Cluster, shared_namespace: str
    ) -> None:
        copy = request_object("fix", action=ACTION) | {"status": {"phase": "Succeeded"}}
        answer = Caller(cluster, "agent").create(copy, shared_namespace, dryRun="All")
        assert answer.accepted()["spec"]["submittedBy"] == "agent"

    def test_only_an_undo_in_your_own_name_gets_your_groups(
        self, cluster: Cluster, shared_namespace: str
    ) -> None:
        def groups(user: str, **spec: object) -> list[str] | None:
            answer = create(
                cluster, shared_namespace, user, {"action": ACTION, **spec}, dryRun="All"
            )
            return answer.accepted()["spec"].get("requesterGroups")

        own = groups("alice", undoes="other") or []
        assert "sre" in own
        assert "system:authenticated" not in own
        assert groups("alice", undoes="other", requesterGroups=[]) == []
        assert groups("alice") is None
        assert groups("admin", undoes="other", requestedBy="alice") is None

    def test_no_one_can_propose_in_the_name_of_another(
        self, cluster: Cluster, namespace: str
    ) -> None:
        said = forbidden(
            create(cluster, namespace, "agent", {"action": ACTION, "requestedBy": "alice"})
        )
        assert "spec.requestedBy is alice, and you are agent. Set it to your own user name" in said

    def test_gitops_can_propose_in_the_name_of_an_author(
        self, cluster: Cluster, namespace: str
    ) -> None:
        accepted(create(cluster, namespace, "gitops", {"action": ACTION, "requestedBy": "alice"}))

    def test_gitops_cannot_propose_with_an_empty_requester(
        self, cluster: Cluster, namespace: str
    ) -> None:
        said = invalid(create(cluster, namespace, "gitops", {"action": ACTION, "requestedBy": ""}))
        assert "spec.requestedBy is empty. Set it to your user name" in said

    def test_a_request_cannot_be_created_with_a_signature_of_another(
        self, cluster: Cluster, namespace: str
    ) -> None:
        spec = {"action": ACTION, "signatures": [{"signer": "alice"}]}
        assert "You are agent and cannot approve or deny for alice." in forbidden(
            create(cluster, namespace, "agent", spec)
        )

    def test_a_request_cannot_be_created_with_a_signature_of_ones_own(
        self, cluster: Cluster, namespace: str
    ) -> None:
        spec = {"action": ACTION, "signatures": [{"signer": "carol"}]}
        assert "carol proposed this request and cannot approve or deny it" in forbidden(
            create(cluster, namespace, "carol", spec)
        )

    def test_a_status_sent_along_is_dropped_and_binds_no_signature(
        self, cluster: Cluster, namespace: str
    ) -> None:
        body = request_object("fix", action=ACTION)
        body["status"] = {"phase": "Approved", "riskLevel": "low", "plan": plan_of(DIGEST)}
        accepted(Caller(cluster, "agent").create(body, namespace))
        assert Request(cluster, namespace, "fix").get()["status"] == {"observedGeneration": -1}

    def test_eve_can_read_and_not_propose(self, cluster: Cluster, namespace: str) -> None:
        cluster.kubectl("get", "approvals", "--namespace", namespace, user="eve")
        assert "cannot create resource" in rejection(
            create(cluster, namespace, "eve", {"action": ACTION}), FORBIDDEN
        )


class TestCanceling:
    def test_the_requester_cancels_a_request_under_their_own_name(self, planned: Request) -> None:
        wrong = ({"cancelledBy": "agent"}, {"cancelled": True, "cancelledBy": "alice"})
        for forged in (*wrong, {"cancelComment": "It is over"}):
            said = forbidden(planned.merge("agent", forged))
            assert "Omit spec.cancelledBy" in said
        accepted(planned.merge("agent", {"cancelled": True, "cancelComment": "It is over"}))
        spec = planned.get()["spec"]
        assert (spec["cancelledBy"], spec["cancelComment"]) == ("agent", "It is over")
        for change in ({"cancelledBy": None}, {"cancelComment": "Another reason"}):
            forbidden(planned.merge("agent", change))

    def test_an_approver_for_its_risk_level_cancels_a_request(self, planned: Request) -> None:
        accepted(planned.merge("bob", {"cancelled": True}))

    def test_gitops_cancels_what_an_author_proposed_through_it(
        self, cluster: Cluster, namespace: str
    ) -> None:
        accepted(create(cluster, namespace, "gitops", {"action": ACTION, "requestedBy": "alice"}))
        accepted(Request(cluster, namespace, "fix").plan().merge("gitops", {"cancelled": True}))

    def test_gitops_cannot_cancel_other_requests(self, planned: Request) -> None:
        said = forbidden(planned.merge("gitops", {"cancelled": True}))
        assert "Only agent, who proposed this request" in said

    def test_no_one_else_can_cancel_a_request(self, proposed: Request) -> None:
        said = forbidden(proposed.plan("high").merge("alice", {"cancelled": True}))
        assert "Only agent, who proposed this request, and users who may approve high risk" in said

    def test_any_approver_in_the_namespace_can_stop_a_running_request(
        self, planned: Request
    ) -> None:
        accepted(planned.set_status(phase="Approved", riskLevel="critical"))
        said = forbidden(planned.merge("gitops", {"cancelled": True}))
        assert "users who may approve requests in namespace" in said
        accepted(planned.merge("alice", {"cancelled": True}))
        assert planned.get()["spec"]["cancelledBy"] == "alice"

    def test_a_rollback_requires_a_cancellation_and_a_plan_that_has_one(
        self, planned: Request
    ) -> None:
        assert "only with spec.cancelled" in forbidden(planned.merge("agent", {"rollBack": True}))
        answer = planned.merge("agent", {"cancelled": True, "rollBack": True})
        assert "has no rollback" in forbidden(answer)

    def test_a_cancellation_cannot_be_undone(self, planned: Request) -> None:
        accepted(planned.merge("agent", {"cancelled": True}))
        said = invalid(planned.merge("agent", {"cancelled": False}))
        assert "spec.cancelled cannot be set back to false" in said
