"""Going back to a template whose ConfigMap has been deleted since is warned of."""

import json

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.undo_previews import as_user, preview_of
from tests.support.objects.workloads import config_map, workload


@pytest.mark.extended
def test_an_undo_and_rollout_undo_name_the_config_map_that_is_gone(team):
    web = workload("Deployment")
    [container] = web["spec"]["template"]["spec"]["containers"]
    container["envFrom"] = [{"configMapRef": {"name": "settings-1"}}]
    team.create(config_map("settings-1"), config_map("settings-2"))
    team.add(web)
    path = "/spec/template/spec/containers/0/envFrom/0/configMapRef/name"
    patch = json.dumps([{"op": "replace", "path": path, "value": "settings-2"}])
    status = team.executed("new", action=f"kubectl patch deployment/web --type=json -p '{patch}'")
    assert (status["phase"], status["plan"].get("notices")) == ("Succeeded", None)
    team.delete("ConfigMap", "settings-1")

    [previewed] = as_user(team, "admin", preview_of, "new").warnings
    assert f"reference to ConfigMap {team.namespace}/settings-1, which no longer" in previewed

    people = People(team)
    warning = f"will need ConfigMap {team.namespace}/settings-1, which does not exist."
    for command in (("undo", "new"), ("propose", "kubectl rollout undo deployment/web")):
        assert people.run("agent", *command, f"--name={command[0]}").status == 0
        [notice] = team.planned(command[0])["plan"]["notices"]
        assert notice["reason"] == "MissingConfigMap"
        assert warning in " ".join(people.run("alice", "show", command[0]).out.split())
    again = people.run("agent", "undo", "new")  # It finds the undo, whose plan exists by now.
    assert warning in " ".join(again.out.split())
