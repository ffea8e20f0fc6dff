"""Who may approve what, and what a signature binds to."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from devcluster import Cluster
from tests.support.cluster.admission import (
    ACTION,
    DIGEST,
    FORBIDDEN,
    OTHER_DIGEST,
    Request,
    accepted,
    create,
    forbidden,
    invalid,
    rejection,
)
from tests.support.cluster.users import grant

pytestmark = pytest.mark.core


class TestSigning:
    def test_alice_signs_by_merge_patch_and_binds_to_the_current_plan(
        self, planned: Request
    ) -> None:
        accepted(planned.merge("alice", {"signatures": [{"signer": "alice"}]}))
        assert planned.signatures()["alice"] == {
            "signer": "alice",
            "decision": "Approve",
            "groups": ["sre"],
            "plan": DIGEST,
        }

    def test_alice_signs_by_server_side_apply_and_binds_to_the_current_plan(
        self, planned: Request
    ) -> None:
        accepted(planned.sign("alice", comment="ok"))
        assert planned.signatures()["alice"] == {
            "signer": "alice",
            "decision": "Approve",
            "comment": "ok",
            "groups": ["sre"],
            "plan": DIGEST,
        }

    def test_concurrent_approvals_are_all_kept(self, planned: Request) -> None:
        with ThreadPoolExecutor() as people:
            for answer in people.map(planned.sign, ["alice", "bob", "carol", "dave"]):
                accepted(answer)
        signed = planned.signatures()
        assert set(signed) == {"alice", "bob", "carol", "dave"}
        assert {entry["plan"] for entry in signed.values()} == {DIGEST}
        assert signed["carol"]["groups"] == ["sre-leads"]

    def test_alice_can_name_plan_and_groups_herself(self, planned: Request) -> None:
        accepted(planned.sign("alice", plan=DIGEST, groups=["sre", "system:authenticated"]))
        assert planned.signatures()["alice"]["groups"] == ["sre", "system:authenticated"]

    def test_alice_can_decline_to_name_any_group(self, planned: Request) -> None:
        accepted(planned.sign("alice", groups=[]))
        assert planned.signatures()["alice"]["groups"] == []

    def test_breaking_the_glass_requires_a_reason_and_the_verb_for_the_risk_level(
        self, planned: Request
    ) -> None:
        place = (planned.cluster, planned.namespace)
        grant(*place, "alice", "approvalrequests", "break-glass", "low")
        grant(*place, "bob", "approvalrequests", "break-glass", "medium")
        answer = planned.sign("bob", breakGlass=True, comment="Site is down.")
        assert "requires the break-glass verb" in forbidden(answer)
        accepted(planned.sign("bob", breakGlass=False))
        for reason in ({}, {"comment": " "}):
            assert "requires a comment" in invalid(planned.sign("alice", breakGlass=True, **reason))
        accepted(planned.sign("alice", breakGlass=True, comment="Site is down."))

    def test_alice_can_deny(self, planned: Request) -> None:
        accepted(planned.sign("alice", decision="Deny", comment="not during the sale"))

    def test_alice_cannot_sign_as_bob(self, planned: Request) -> None:
        said = forbidden(planned.sign("alice", signer="bob"))
        assert (
            "You are alice and cannot approve or deny for bob. Approvers add their own entries"
            in said
        )

    def test_alice_cannot_add_an_entry_of_bobs_beside_her_own(self, planned: Request) -> None:
        both = [{"signer": "alice"}, {"signer": "bob"}]
        assert "cannot approve or deny for bob" in forbidden(
            planned.merge("alice", {"signatures": both})
        )

    def test_alice_cannot_have_two_entries(self, planned: Request) -> None:
        twice = [{"signer": "alice"}, {"signer": "alice", "comment": "again"}]
        assert "Duplicate value" in invalid(planned.merge("alice", {"signatures": twice}))

    def test_alice_cannot_name_a_group_that_she_is_not_in(self, planned: Request) -> None:
        said = forbidden(planned.sign("alice", groups=["sre", "owners"]))
        assert "You are not in owners. Omit groups" in said

    def test_the_requester_cannot_sign(self, cluster: Cluster, namespace: str) -> None:
        accepted(create(cluster, namespace, "carol", {"action": ACTION}))
        request = Request(cluster, namespace, "fix").plan()
        said = forbidden(request.sign("carol"))
        assert (
            "carol proposed this request and cannot approve or deny it. Ask another approver."
            in said
        )

    def test_the_requester_cannot_sign_what_gitops_proposed_for_them(
        self, cluster: Cluster, namespace: str
    ) -> None:
        accepted(create(cluster, namespace, "gitops", {"action": ACTION, "requestedBy": "alice"}))
        request = Request(cluster, namespace, "fix").plan()
        assert "alice proposed this request" in forbidden(request.sign("alice"))
        accepted(request.sign("bob"))

    def test_a_signature_cannot_name_an_old_plan(self, planned: Request) -> None:
        planned.plan(digest=OTHER_DIGEST)
        said = invalid(planned.sign("alice", plan=DIGEST))
        assert f"a different plan. The current plan is {OTHER_DIGEST}" in said

    def test_a_signature_cannot_name_a_plan_before_there_is_one(self, proposed: Request) -> None:
        said = invalid(proposed.sign("carol", plan=DIGEST))
        assert "The request has no plan yet. Omit plan from your entry" in said

    def test_an_approval_cannot_also_change_the_action(self, planned: Request) -> None:
        spec = {"action": "kubectl delete namespace prod", "signatures": [{"signer": "alice"}]}
        said = invalid(planned.merge("alice", spec))
        assert "spec.action cannot be changed after creation" in said

    def test_labels_may_be_written_beside_the_signatures_of_others(self, planned: Request) -> None:
        accepted(planned.sign("alice"))
        before = planned.signatures()
        planned.labelled("agent")
        assert planned.signatures() == before

    def test_the_longest_list_of_the_largest_entries_can_still_be_signed(
        self, cluster: Cluster, namespace: str
    ) -> None:
        groups = [f"{n:0>256}" for n in range(64)]
        entries = [
            {"signer": f"p{n}", "recordedBy": "gitops", "groups": groups, "comment": "c" * 1024}
            for n in range(31)
        ]
        spec = {"action": ACTION, "requestedBy": "dave", "signatures": entries}
        accepted(create(cluster, namespace, "gitops", spec))
        accepted(Request(cluster, namespace, "fix").plan().sign("alice"))


class TestRisk:
    @pytest.mark.parametrize(
        ("user", "risk"),
        [("alice", "medium"), ("dave", "low"), ("carol", "high"), ("carol", "critical")],
    )
    def test_a_user_with_permission_for_a_risk_level_can_approve_it(
        self, proposed: Request, user: str, risk: str
    ) -> None:
        accepted(proposed.plan(risk).sign(user))

    @pytest.mark.parametrize(("user", "risk"), [("alice", "high"), ("dave", "critical")])
    def test_a_rejected_approval_names_the_missing_permission(
        self, proposed: Request, user: str, risk: str
    ) -> None:
        said = forbidden(proposed.plan(risk).sign(user))
        assert f'is {risk} risk. User "{user}" cannot approve resource ' in said
        assert f"ask for the role countersign-approver-{risk}." in said

    def test_agent_can_propose_and_not_sign(self, cluster: Cluster, namespace: str) -> None:
        accepted(create(cluster, namespace, "alice", {"action": ACTION}))
        said = forbidden(Request(cluster, namespace, "fix").plan().sign("agent"))
        assert 'cannot approve resource "approvalrequests/low"' in said

    def test_eve_cannot_sign(self, planned: Request) -> None:
        assert "cannot patch resource" in rejection(planned.sign("eve"), FORBIDDEN)

    def test_only_an_approver_of_every_risk_level_can_approve_before_planning(
        self, proposed: Request
    ) -> None:
        said = forbidden(proposed.sign("dave"))
        assert "has not been planned yet, so its risk is unknown. Wait for the plan" in said
        accepted(proposed.sign("carol"))
        assert "plan" not in proposed.signatures()["carol"]

    def test_a_low_declared_risk_does_not_allow_approval_before_planning(
        self, cluster: Cluster, namespace: str
    ) -> None:
        accepted(create(cluster, namespace, "agent", {"action": ACTION, "riskLevel": "low"}))
        assert "has not been planned yet" in forbidden(
            Request(cluster, namespace, "fix").sign("alice")
        )
