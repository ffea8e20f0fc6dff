"""Generated files with hooks and waves are written in the order in which Argo CD writes them.

`SEED=1000 COUNT=10` tries other files.
"""

import os
from random import Random

import pytest

from tests.support.cases.objects import apply
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, workload
from tests.support.services.gitops import operation_of
from tests.twin.chart_weeks.journal import recording
from tests.twin.comparisons import SEEDS

HOOK, WAVE = "argocd.argoproj.io/hook", "argocd.argoproj.io/sync-wave"
KINDS = ("ConfigMap", "Service", "Deployment", "Job")


def generated(random):
    """Return objects, and the phase and wave of each by its name."""
    objects, places = [], {}
    for name in (f"part-{letter}" for letter in random.sample("abcdefghijklmnop", 10)):
        kind, annotations = random.choice(KINDS), {}
        is_hook = kind == "Job" or (kind == "ConfigMap" and random.random() < 0.5)
        phase, wave = random.choice(("PreSync", "Sync", "PostSync")), random.choice((-2, 0, 1, 10))
        if is_hook:
            annotations[HOOK] = phase
            if random.random() < 0.4:
                annotations[f"{HOOK}-delete-policy"] = "HookSucceeded"
        if wave or random.random() < 0.5:
            annotations[WAVE] = str(wave)
        body = of_kind(kind, name)
        body["metadata"]["annotations"] = annotations
        objects.append(body)
        places[f"{kind}/{name}"] = (phase if is_hook else "Sync", wave, kind)
    return objects, places


def of_kind(kind, name):
    if kind in ("ConfigMap", "Deployment"):
        return config_map(name) if kind == "ConfigMap" else workload(kind, name)
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "example/passes"}]}
    service = {"clusterIP": "None", "ports": [{"port": 80}]}
    version, spec = ("batch/v1", {"template": {"spec": pod}}) if kind == "Job" else ("v1", service)
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec}


def course(history, places):
    """Return the creations and deletions. Argo CD writes a wave's objects of one kind at once."""
    events = []
    for before, entry in history.changes(*KINDS):
        if entry.name in places and (before is None or entry.type == "DELETED"):
            event = "deletions" if entry.type == "DELETED" else places[entry.name]
            if not events or events[-1][0] != event:
                events.append((event, set()))
            events[-1][1].add(entry.name)
    return events


@pytest.fixture
def journal(cluster, tmp_path):
    """It has to precede the team, because it records only what happens from now on."""
    with recording(cluster, tmp_path) as recorded:
        yield recorded


@pytest.mark.parametrize("seed", SEEDS if os.environ.get("SEED") else (1, 2, 3))
def test_the_order_of_writes_is_that_of_argo_cd(seed, cluster, journal, team, repository, follow):
    objects, places = generated(Random(seed))
    ours = Team.new(cluster, "all")
    team.kubectl("create", "rolebinding", "deployer", "--clusterrole=admin", "--group=gitops")
    repository.commit(*objects)
    application = follow(self_heal=False)
    operation = apply(*objects, clientSide=True)
    status = ours.executed("release", operation=operation, observeFor="0s")
    assert status["phase"] == "Succeeded", status["message"]
    application.when(lambda own: operation_of(own).get("phase") == "Succeeded", "to be synced")
    expected = course(journal.history(ours), places)
    assert sum(len(names) for event, names in expected if event != "deletions") == len(objects)
    # Argo CD deletes its hooks after it has reported the success.
    eventually(lambda: len(course(journal.history(team), places)) >= len(expected), what="it")
    assert course(journal.history(team), places) == expected
