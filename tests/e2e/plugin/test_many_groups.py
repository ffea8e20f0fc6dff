"""A user with 300 groups can do what one with three can, and no useless approval exits with 0."""

import json
from uuid import UUID

import pytest

from tests.support.cluster.chat import binding
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import temporary_team
from tests.support.cluster.users import RBAC
from tests.support.objects.workloads import workload

SCALE = "kubectl scale deployment/web --replicas=2"
OTHERS = [str(UUID(int=number)) for number in range(298)]
ROLES = ("proposer", "approver-low", "approver-medium", "break-glass", "break-glass-own")
SRE = [{"name": "SRE", "groups": ["named"]}]


@pytest.fixture
def team(cluster, operator):
    """The group `bound` has the roles, and policies name only the group `named`."""
    with temporary_team(cluster, operator, "all") as team:
        group = {"kind": "Group", "name": "bound", "apiGroup": RBAC}
        team.create(*(binding(f"countersign-{role}", group) for role in ROLES))
        yield team
        delete_policies(team)


def as_zoe(*groups):
    return ("--as=zoe", *(f"--as-group={group}" for group in (*OTHERS, *groups)))


def zoe(people: People, *words, groups=("bound", "named")):
    return people.run("admin", *words, *as_zoe(*groups))


def proposed(team):
    team.propose("it", action=SCALE)
    team.planned("it")


@pytest.mark.parametrize("with_plugin", [True, False], ids=["the plugin", "plain kubectl"])
def test_they_meet_the_threshold_of_a_group(people: People, with_plugin):
    team = people.team
    apply_policy(team, from_=SRE)
    proposed(team)
    if with_plugin:
        assert zoe(people, "approve", "it", "--yes").status == 0
    else:
        patch = json.dumps({"spec": {"signatures": [{"signer": "zoe"}]}})
        team.kubectl("patch", "approval/it", "--type=merge", "-p", patch, *as_zoe("bound", "named"))
    assert team.ended("it")["phase"] == "Succeeded"
    assert team.request("it")["spec"]["signatures"][0]["groups"] == ["named"]


@pytest.mark.extended
@pytest.mark.parametrize("is_own", [True, False], ids=["their own request", "another's"])
def test_they_break_the_glass_without_reading_the_policy(people: People, is_own):
    team, own = people.team, {"ownRequests": {"riskAtMost": "high"}, "reviewWithin": "72h"}
    rules = {"groups": ["named"], **(own if is_own else {})}
    apply_policy(team, signatures=2, breakGlass=rules, rollbackOnFailure=True, observeFor="1s")
    if is_own:
        assert zoe(people, "propose", SCALE, "--name=it", "--wait", "--for=planned").status == 0
    else:
        proposed(team)
    said = zoe(people, "approve", "it", "--yes", "--break-glass", "-m", "No one answers.")
    assert said.status == 0, said.err
    assert team.ended("it")["approval"]["mode"] == "BreakGlass"


@pytest.mark.extended
def test_they_undo_alone_what_they_have_approved(people: People):
    team = people.team
    apply_policy(team, undoAlone={"within": "1h"})
    proposed(team)
    zoe(people, "approve", "it", "--yes")
    team.ended("it")
    assert zoe(people, "undo", "it", "--name=back").status == 0
    assert team.request("back")["spec"]["requesterGroups"] == ["bound"]
    assert team.ended("back")["phase"] == "Succeeded"


@pytest.mark.extended
def test_they_approve_again_after_a_policy_has_named_another_of_their_groups(people: People):
    team = people.team
    apply_policy(team, from_=[{"name": "SRE", "groups": ["misspelled"]}])
    proposed(team)
    said = zoe(people, "approve", "it", "--yes")
    assert (said.status, "not one of those that it needs" in " ".join(said.err.split())) == (
        2,
        True,
    )
    apply_policy(team, from_=SRE)
    team.when("it", lambda status: status["policyGroups"] == ["named"])
    assert zoe(people, "approve", "it", "--yes").status == 0
    assert team.ended("it")["phase"] == "Succeeded"


def test_a_break_glass_approval_that_does_not_apply_is_an_error(people: People):
    apply_policy(people.team, signatures=2, breakGlass={"groups": ["named"]})
    proposed(people.team)
    for _ in ("submitted", "already submitted"):
        said = zoe(people, "approve", "it", "-y", "--break-glass", "-m", "Now.", groups=["bound"])
        assert (said.status, "allows it only to named" in " ".join(said.err.split())) == (2, True)


def test_an_approval_that_counts_is_a_success_although_others_are_missing(people: People):
    apply_policy(people.team, signatures=2, from_=SRE)
    proposed(people.team)
    for _ in ("submitted", "already submitted"):
        assert zoe(people, "approve", "it", "--yes", groups=["bound"]).status == 0


@pytest.mark.extended
@pytest.mark.parametrize("group", ["named", "another"])
def test_kubectl_warns_of_an_approval_that_the_request_does_not_need(people: People, group):
    apply_policy(people.team, from_=[SRE[0] | {"count": 2}])
    proposed(people.team)
    patch = json.dumps({"spec": {"signatures": [{"signer": "zoe"}]}})
    words = ("patch", "approval/it", "--type=merge", "-p", patch, *as_zoe("bound", group))
    warnings = people.team.kubectl(*words).stderr.splitlines()
    assert ["not one of those" in line for line in warnings] == [True] * (group == "another")


@pytest.mark.extended
def test_a_requester_on_call_undoes_their_own_file_alone(team, tmp_path):
    people, file = People(team), tmp_path / "web.json"
    team.kubectl("apply", "-f-", input=json.dumps(web := workload("Deployment", replicas=1)))
    team.settled()
    rules = {"groups": ["named"], "ownRequests": {"riskAtMost": "high"}, "reviewWithin": "72h"}
    apply_policy(team, breakGlass=rules, rollbackOnFailure=True, observeFor="1s")
    web["spec"]["template"]["spec"]["containers"][0]["image"] += "-fix"
    file.write_text(json.dumps(web))
    for name, words in (("it", ("propose", "-f", str(file))), ("back", ("undo", "it"))):
        zoe(people, *words, f"--name={name}")
        team.planned(name)
        said = zoe(people, "approve", name, "--yes", "--break-glass", "-m", "No one answers.")
        assert said.status == 0, said.err
        assert team.ended(name)["phase"] == "Succeeded"
