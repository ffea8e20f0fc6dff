"""Scripts get the same answer from `propose --wait`, `wait` and `kubectl wait`."""

import pytest

from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.services.shop_page import shop_page

SCALE = "kubectl scale deployment/web --replicas=2"


def is_ready(team, name):
    wait = ("wait", f"approval/{name}", "--for=condition=Ready", "--timeout=0s")
    return team.kubectl(*wait, check=False).returncode == 0


@pytest.mark.oldest
def test_a_script_goes_on_only_after_the_request_has_succeeded(team, people):
    said = people.run("agent", "propose", SCALE, "--name=it", "--wait", "--timeout=1s")
    assert (said.status, is_ready(team, "it")) == (3, False)
    team.planned("it")
    team.approve("it")
    assert (people.run("agent", "wait", "it").status, is_ready(team, "it")) == (0, True)


@pytest.mark.extended
def test_a_repair_that_is_still_failing_fails_the_script(team, people):
    with shop_page(lambda: 503) as page:
        apply_policy(team, urlChecks=[{"name": "cart", "url": page.url}])
        status = team.executed("it", action="kubectl rollout restart deployment/web")
    delete_policies(team)
    said = people.run("agent", "wait", "it")
    assert (status["phase"], said.status, is_ready(team, "it")) == ("Succeeded", 1, False)
    assert "has succeeded, but its health is Failing" in " ".join(said.err.split())


def test_a_dry_run_for_a_program_has_its_plan_or_fails(people):
    said = people.run("agent", "propose", SCALE, "--dry-run", "-o", "json")
    assert (said.status, len(said.json["status"]["plan"]["steps"])) == (0, 1)
    missing = SCALE.replace("web", "missing")
    said = people.run("agent", "propose", missing, "--dry-run", "-o", "json")
    assert (said.status, said.json["status"]["phase"]) == (1, "Failed")


@pytest.mark.parametrize("rollback", [True, False])
def test_an_action_can_say_whether_it_rolls_back(team, rollback):
    team.deploy(replicas=1)
    team.propose("it", action=SCALE, rollbackOnFailure=rollback)
    [step] = team.planned("it")["plan"]["steps"]
    assert step.get("rollback", False) == rollback
