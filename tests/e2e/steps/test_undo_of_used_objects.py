"""An undo leaves the new objects that other workloads have begun to use."""

import json

from tests.support.cluster.plugin import People
from tests.support.objects.workloads import config_map, workload


def reading(config_map_name, name, **spec):
    body = workload("Deployment", name, **spec)
    [container] = body["spec"]["template"]["spec"]["containers"]
    container["envFrom"] = [{"configMapRef": {"name": config_map_name}}]
    return body


def test_an_undo_deletes_only_the_config_maps_that_no_other_workload_needs_at_its_start(team):
    names = ("shared", "late", "own")
    objects = (*map(config_map, names), reading("own", "web"))
    apply = {"manifest": "\n---\n".join(map(json.dumps, objects))}
    assert team.executed("new", operation={"type": "Apply", "apply": apply})["phase"] == "Succeeded"
    team.add(reading("shared", "idle", replicas=0))

    people = People(team)
    proposed = people.run("agent", "undo", "new", "--name=undo")
    kept = f"Deployment {team.namespace}/idle uses ConfigMap {team.namespace}/shared now"
    assert f"{kept}, so it is not deleted." in " ".join(proposed.out.split())

    team.add(reading("late", "latecomer"))
    team.approve("undo")
    assert len(team.planned("undo", revision=2)["plan"]["notes"]) == 2
    team.approve("undo")
    assert team.ended("undo")["phase"] == "Succeeded"
    assert [name for name in names if team.find("ConfigMap", name)] == ["shared", "late"]

    team.when("new", lambda status: status.get("undoneSteps"))
    again = people.run("agent", "undo", "new", "--name=again")
    assert (again.status, "To delete it anyway" in " ".join(again.err.split())) == (1, True)
