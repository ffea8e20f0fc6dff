"""A team proposes all that Helm renders of its chart, which Helm has installed before."""

from pathlib import Path

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.team import temporary_team
from tests.support.services.helm import Helm

CHART = str(Path(__file__).with_name("shop_chart"))


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield team


@pytest.fixture
def propose(team, tmp_path):
    """Install the chart, and return a function that proposes it with other values."""
    helm, release = Helm(tmp_path, team.cluster.env), ("web", CHART, "-n", team.namespace)
    helm.run("install", *release)
    team.settled()

    def propose(name, *options, **values):
        file = tmp_path / "web.yaml"
        file.write_text(helm.run("template", *release, values=values).stdout)
        return People(team).run("agent", "propose", "-f", str(file), "--name", name, *options)

    return propose


def words(text):
    return " ".join(text.split())


def released(team, name):
    team.approve(name)
    return team.ended(name, recorded=False)


@pytest.mark.extended
def test_two_releases_in_a_row_have_short_plans(team, propose):
    for name, old, new in (("first", "1.0", "1.1"), ("second", "1.1", "1.2")):
        plan = propose(f"{name}-plan", "--dry-run", tag=new)
        assert f"Update web to {new}\n" in plan.out, plan
        assert f"image tag {old} → {new}" in plan.out
        assert "Version labels or checksums change in 3 objects." in plan.out
        assert "1 object is unchanged." in plan.out
        assert (len(plan.out.splitlines()) <= 15, plan.out.count("Helm") <= 2) == (True, True), plan
        assert (
            "Left out as unchanged: ServiceAccount web; as hooks that an upgrade does not run: "
            "Pod web-test, Job drop-database." in words(plan.err)
        )
        assert propose(name, tag=new).status == 0
        status = released(team, name)
        assert (status["riskLevel"], status["outcome"]["health"]) == ("medium", "Healthy")
    assert (team.every("Job"), team.find("Pod", "web-test")) == ([], None)
    wide = People(team).run("alice", "show", "second", "-o", "wide").out
    assert all(key in wide for key in ("helm.sh/chart", "checksum/secrets", "shop-1.2"))


def test_a_sidecar_is_one_change_without_defaults(propose):
    plan = propose("logs", "--dry-run", "--rollback-on-failure", sidecar=True).out
    assert "Add container logs (example/web:logs) to web" in plan, plan
    assert "containerPort: 2020" in plan
    assert not any(default in plan for default in ("terminationMessage", "TCP", "IfNotPresent"))


def test_a_hook_runs_before_the_rollout_in_each_release(team, propose):
    jobs = set()
    for name, tag in (("first", "1.1"), ("second", "1.2")):
        said = propose(name, "--wait", "--for=planned", tag=tag, migration="migrate")
        assert (said.status, "same time" in words(said.out)) == (0, False), said
        status = released(team, name)
        assert (status["phase"], status["riskLevel"]) == ("Succeeded", "medium")
        jobs.add(team.get("Job", "migrate")["metadata"]["uid"])
    assert len(jobs) == 2


def test_one_error_names_all_secrets(team, propose):
    said = propose("first", tag="1.1", secrets=["db", "mail"])
    assert (said.status, team.requests()) == (2, {})
    assert all(each in words(said.err) for each in ("2 reasons", "db", "mail", "existingSecret"))
    assert "hunter2" not in said.err
