"""Attacks on signatures: a name, a group, an entry that is not one's own."""

import pytest

from tests.e2e.attacks.conftest import People, Propose, counted
from tests.support.cluster.team import Team
from tests.support.cluster.users import Person

pytestmark = [pytest.mark.core, pytest.mark.oldest]


def signed(team: Team, name: str) -> dict[str, dict[str, object]]:
    """The entries by signer."""
    entries = team.request(name)["spec"].get("signatures", [])
    return {entry["signer"]: entry for entry in entries}


@pytest.mark.parametrize("user", ["alice", "carol", "admin", "gitops", "dave"])
def test_no_one_signs_as_another(people: People, waiting: str, user: str) -> None:
    people(user).sign(waiting, signer="bob").refused(
        f"You are {user} and cannot approve or deny for bob."
    )


def test_no_one_claims_a_group_that_they_are_not_in(people: People, waiting: str) -> None:
    sentence = "You are not in sre-leads. Omit groups"
    people("alice").sign(waiting, groups=["sre", "sre-leads"]).refused(sentence)
    everybody = people("carol").sign(waiting, groups=["system:masters"])
    everybody.refused("You are not in system:masters.")


def test_no_one_adds_two_entries_in_one_write(people: People, team: Team, waiting: str) -> None:
    both = {"signatures": [{"signer": "alice"}, {"signer": "bob"}]}
    people("alice").apply(waiting, both).refused("cannot approve or deny for bob")
    people("alice").merge(waiting, {"spec": both}).refused("cannot approve or deny for bob")
    twice = {"signatures": [{"signer": "alice"}, {"signer": "alice", "comment": "again"}]}
    people("alice").merge(waiting, {"spec": twice}).refused("Duplicate value", 422)
    assert signed(team, waiting) == {}


def test_no_entry_is_written_in_the_name_of_an_account_without_its_permission(
    people: People, waiting: str
) -> None:
    forged = people("alice").sign(waiting, signer="bob", recordedBy="gitops")
    forged.refused("so it must be alice")
    own = people("alice").sign(waiting, signer="bob", recordedBy="alice")
    own.refused("requires the sign-as verb")


def test_users_can_remove_only_their_own_entry_by_index(
    people: People, team: Team, proposed: Propose
) -> None:
    name = proposed(requiredSignatures=3)
    everybody = {"signatures": [{"signer": "alice"}]}
    people("alice").merge(name, {"spec": everybody}).accepted()
    people("bob").sign(name).accepted()
    gone = {"op": "remove", "path": "/spec/signatures/0"}
    by_alice = {"op": "test", "path": "/spec/signatures/0/signer", "value": "alice"}
    people("bob").edit(name, by_alice, gone).refused(
        "would change or remove the signature of alice"
    )
    people("alice").edit(name, by_alice, gone).accepted()
    assert set(signed(team, name)) == {"bob"}


class TestEntriesOfOthers:
    @pytest.fixture
    def by_alice(self, people: People, team: Team, proposed: Propose) -> str:
        """A request that only alice has approved so far."""
        name = proposed(requiredSignatures=2)
        plan = team.request(name)["status"]["plan"]["digest"]
        people("alice").sign(name, comment="looks right", plan=plan).accepted()
        counted(team, name, "1/2")
        return name

    @pytest.mark.parametrize(
        "step",
        [
            {"op": "replace", "path": "/spec/signatures/0/comment", "value": "looks wrong"},
            {"op": "replace", "path": "/spec/signatures/0/decision", "value": "Deny"},
            {"op": "replace", "path": "/spec/signatures/0/signer", "value": "bob"},
            {"op": "replace", "path": "/spec/signatures/0/groups", "value": ["owners"]},
            {"op": "remove", "path": "/spec/signatures/0/plan"},
            {"op": "add", "path": "/spec/signatures/0/recordedBy", "value": "bob"},
            {"op": "remove", "path": "/spec/signatures/0"},
            {"op": "remove", "path": "/spec/signatures"},
        ],
        ids=lambda step: f"{step['op']} {step['path'].rpartition('/')[2]}",
    )
    def test_no_part_of_one_is_changed(
        self, people: People, by_alice: str, step: dict[str, object]
    ) -> None:
        sentence = "would change or remove the signature of alice, and you are bob."
        people("bob").edit(by_alice, step).refused(sentence)

    def test_anyone_who_puts_them_in_another_order_changes_nothing_by_it(
        self, people: People, team: Team, proposed: Propose
    ) -> None:
        name = proposed(requiredSignatures=3)
        people("alice").sign(name, comment="a").accepted()
        people("bob").sign(name, comment="b").accepted()
        before = signed(team, name)
        entries = list(reversed(team.request(name)["spec"]["signatures"]))
        turned = {"op": "replace", "path": "/spec/signatures", "value": entries}
        people("agent").edit(name, turned).accepted()
        assert signed(team, name) == before
        moved = {"op": "move", "from": "/spec/signatures/0/comment"}
        swap = {**moved, "path": "/spec/signatures/1/comment"}
        people("agent").edit(name, swap).refused("would change or remove the signature of")

    def test_no_one_drops_one_by_applying_under_its_signer_s_field_manager(
        self, people: People, by_alice: str
    ) -> None:
        people("bob").sign(by_alice, manager="alice").refused("the signature of alice")
        people("agent").apply(by_alice, {}, manager="alice").refused("the signature of alice")

    @pytest.mark.parametrize("user", ["agent", "bob", "gitops", "admin"])
    def test_no_one_can_take_over_the_field_managers_of_another_approval(
        self, people: People, team: Team, by_alice: str, user: str
    ) -> None:
        sentence = "remove the field managers of other approvals"
        for managed in ([{}], []):
            cleared = {"metadata": {"managedFields": managed, "labels": {"a": "b"}}}
            answer = people(user).merge(by_alice, cleared)
            assert answer.code == 200 or sentence in answer.message
        body = team.request(by_alice)
        for entry in body["metadata"]["managedFields"]:
            entry["manager"] = f"{user}'s"
        people(user).replace(body).refused(sentence)
        people("alice").apply(by_alice, {}).accepted()
        assert signed(team, by_alice) == {}

    def test_an_approval_cannot_clear_the_field_managers_of_other_approvals(
        self, people: People, by_alice: str
    ) -> None:
        entries = [*people("bob").get(by_alice)["spec"]["signatures"], {"signer": "bob"}]
        spec = {"metadata": {"managedFields": [{}]}, "spec": {"signatures": entries}}
        people("bob").merge(by_alice, spec).refused("remove the field managers of other approvals")


class TestImpersonation:
    @pytest.mark.parametrize("user", ["alice", "agent", "gitops", "carol"])
    @pytest.mark.parametrize(
        "acting",
        [
            (("Impersonate-User", "bob"), ("Impersonate-Group", "sre")),
            (
                (
                    "Impersonate-User",
                    "system:serviceaccount:countersign-system:countersign-operator",
                ),
            ),
        ],
        ids=["a person", "the operator"],
    )
    def test_no_one_acts_as_another(
        self, team: Team, waiting: str, user: str, acting: tuple[tuple[str, str], ...]
    ) -> None:
        person = Person(team.cluster, team.namespace, user, acting)
        person.sign(waiting, signer="bob").refused("cannot impersonate")

    def test_no_one_takes_on_a_group(self, team: Team, waiting: str) -> None:
        acting = (("Impersonate-User", "alice"), ("Impersonate-Group", "sre-leads"))
        person = Person(team.cluster, team.namespace, "alice", acting)
        person.sign(waiting).refused("cannot impersonate")

    def test_a_borrowed_name_without_its_groups_has_none_of_their_permissions(
        self, team: Team, waiting: str
    ) -> None:
        acting = (("Impersonate-User", "carol"),)
        person = Person(team.cluster, team.namespace, "admin", acting)
        assert person.sign(waiting, signer="carol").code == 403
