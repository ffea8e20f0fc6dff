"""Only the operator writes the status, decisions are final, and running requests are kept."""

import pytest

from tests.support.cluster.admission import (
    FORBIDDEN,
    OTHER_DIGEST,
    Request,
    accepted,
    forbidden,
    invalid,
    rejection,
)
from tests.support.cluster.caller import place
from tests.support.cluster.users import grant
from tests.support.eventually import eventually

OPERATOR = "system:serviceaccount:countersign-system:countersign-operator"


class TestDecided:
    @pytest.mark.core
    @pytest.mark.parametrize("phase", ["Approved", "Denied", "Expired", "Cancelled", "Failed"])
    def test_a_decided_request_cannot_be_signed(self, planned: Request, phase: str) -> None:
        accepted(planned.set_status(phase=phase))
        assert "This request has been decided" in invalid(planned.sign("alice"))

    @pytest.mark.core
    def test_an_execution_can_be_stopped(self, planned: Request) -> None:
        accepted(planned.set_status(phase="Approved"))
        accepted(planned.set_status(phase="Executing"))
        accepted(planned.merge("agent", {"cancelled": True}))

    @pytest.mark.core
    def test_a_request_that_has_ended_cannot_be_canceled(self, planned: Request) -> None:
        accepted(planned.set_status(phase="Denied"))
        said = invalid(planned.merge("agent", {"cancelled": True}))
        assert "This request has finished, so it can no longer be canceled." in said

    @pytest.mark.core
    def test_a_signature_cannot_be_withdrawn_after_the_decision(self, planned: Request) -> None:
        accepted(planned.sign("alice"))
        accepted(planned.set_status(phase="Approved"))
        assert "This request has been decided" in invalid(planned.apply("alice", {}))

    @pytest.mark.core
    def test_a_stale_plan_reopens_the_request_for_approval(self, planned: Request) -> None:
        accepted(planned.sign("alice"))
        accepted(planned.set_status(phase="Approved"))
        planned.plan(digest=OTHER_DIGEST)
        accepted(planned.sign("alice", plan=OTHER_DIGEST))

    @pytest.mark.core
    @pytest.mark.parametrize("final", ["Succeeded", "Failed", "Denied", "Expired", "Cancelled"])
    def test_a_final_phase_never_changes(self, planned: Request, final: str) -> None:
        accepted(planned.set_status(phase=final))
        for phase in ("Pending", "Approved", "Executing", "Succeeded", "Failed", None):
            if phase != final:
                said = invalid(planned.set_status(phase=phase))
                why = (
                    "this phase cannot follow the old one"
                    if phase
                    else "the phase cannot be removed"
                )
                assert f"A decision is final: {why}." in said

    @pytest.mark.core
    def test_a_status_cannot_be_removed_to_begin_again(self, planned: Request) -> None:
        accepted(planned.set_status(phase="Denied"))
        answer = planned.patch("admin", {"status": None}, sub="status")
        assert "A decision is final" in invalid(answer)

    @pytest.mark.core
    @pytest.mark.parametrize("phase", ["Pending", "Denied", "Approved"])
    def test_an_execution_cannot_go_back(self, planned: Request, phase: str) -> None:
        accepted(planned.set_status(phase="Approved"))
        accepted(planned.set_status(phase="Executing"))
        assert "A decision is final" in invalid(planned.set_status(phase=phase))


class TestStatus:
    @pytest.mark.core
    def test_alice_cannot_write_the_status(self, planned: Request) -> None:
        said = rejection(planned.set_status("alice", phase="Approved"), FORBIDDEN)
        assert 'User "alice" cannot' in said
        assert 'resource "approvalrequests/status"' in said

    @pytest.mark.core
    def test_rbac_on_the_sub_resource_alone_does_not_let_one_write_it(
        self, planned: Request
    ) -> None:
        grant(
            planned.cluster, planned.namespace, "mallory", "approvalrequests", "get,patch", "status"
        )
        said = forbidden(planned.set_status(planned.acting_as("mallory"), phase="Approved"))
        assert (
            "Only the operator writes the status of a request; mallory lacks the operate verb"
            in said
        )
        assert "To approve a request, add your entry" in said

    @pytest.mark.core
    def test_the_operator_writes_the_status(self, planned: Request) -> None:
        accepted(planned.set_status(planned.acting_as(OPERATOR), phase="Approved"))

    @pytest.mark.core
    def test_the_operator_cannot_sign(self, planned: Request) -> None:
        operator = planned.acting_as(OPERATOR)
        answer = planned.merge(operator, {"signatures": [{"signer": OPERATOR}]})
        assert answer.code == 403
        assert "Service accounts can approve only with their own tokens" in answer.message

    @pytest.mark.core
    def test_a_status_sent_with_the_main_resource_is_ignored(self, planned: Request) -> None:
        body = planned.get()
        body["status"]["phase"] = "Approved"
        path = place("ApprovalRequest", planned.namespace, "fix")
        accepted(planned.by("agent").ask("PUT", path, body))
        assert planned.get()["status"]["phase"] == "Pending"


class TestDeleting:
    @pytest.fixture
    def running(self, planned: Request) -> Request:
        """A running request, and fred, who may delete requests."""
        accepted(planned.set_status(phase="Approved"))
        grant(planned.cluster, planned.namespace, "fred", "approvalrequests", "get,delete")
        return planned

    @pytest.mark.core
    @pytest.mark.parametrize("user", ["alice", "carol", "agent", "gitops"])
    def test_proposers_and_approvers_cannot_delete(self, planned: Request, user: str) -> None:
        assert "cannot delete resource" in rejection(planned.delete(user), FORBIDDEN)

    @pytest.mark.core
    def test_a_request_cannot_be_deleted_while_it_is_executed(self, running: Request) -> None:
        said = forbidden(running.delete(running.acting_as("fred")))
        assert "This request is Approved and cannot be deleted until it has finished." in said
        accepted(running.set_status(phase="Executing"))
        assert "This request is Executing" in forbidden(running.delete(running.acting_as("fred")))
        accepted(running.set_status(phase="Succeeded"))
        accepted(running.delete(running.acting_as("fred")))

    @pytest.mark.core
    def test_deleting_the_collection_does_not_delete_a_running_request(
        self, running: Request
    ) -> None:
        grant(
            running.cluster, running.namespace, "fred", "approvalrequests", "list,deletecollection"
        )
        path = place("ApprovalRequest", running.namespace)
        answer = running.acting_as("fred").ask("DELETE", path)
        assert "cannot be deleted until it has finished" in rejection(answer, FORBIDDEN)
        assert running.get()["status"]["phase"] == "Approved"

    @pytest.mark.core
    def test_a_pending_request_can_be_deleted(self, planned: Request) -> None:
        grant(planned.cluster, planned.namespace, "fred", "approvalrequests", "get,delete")
        accepted(planned.delete(planned.acting_as("fred")))

    @pytest.mark.core
    def test_an_administrator_can_delete_a_running_request(self, running: Request) -> None:
        accepted(running.delete("admin"))

    def test_deleting_a_namespace_deletes_its_running_request(self, running: Request) -> None:
        accepted(running.by("admin").delete("Namespace", "", running.namespace))
        eventually(
            lambda: running.by("admin").find("ApprovalRequest", running.namespace, "fix") is None,
            what="the request of a deleted namespace to be gone",
        )
