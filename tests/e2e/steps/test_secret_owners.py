"""With the real garbage collector, a rollback and an undo leave the Secret of a deleted owner."""

import json

from tests.support.cluster.grants import GROUP, applying, install_kind, setup
from tests.support.cluster.plugin import People
from tests.support.eventually import eventually

KIND = f"sealedsecrets.{GROUP}"


def adopt(team, name):
    """Do what the controller of Sealed Secrets does with a Secret that exists."""
    team.kubectl("wait", "--for=create", f"{KIND}/{name}")
    owner = json.loads(team.kubectl("get", KIND, name, "-o=json").stdout)
    reference = {key: owner[key] for key in ("apiVersion", "kind")} | {"controller": True}
    reference |= {key: owner["metadata"][key] for key in ("name", "uid")}
    team.patch("Secret", name, {"metadata": {"ownerReferences": [reference]}})


def test_only_a_proposed_deletion_deletes_the_secret(team):
    install_kind(team, "SealedSecret")
    setup(team, f"--allow-kind={KIND}")
    names = ("rolled-back", "undone", "deleted")
    for name in names:
        team.kubectl("create", "secret", "generic", name, "--from-literal=a=b")
        body = {"apiVersion": f"{GROUP}/v1", "kind": "SealedSecret", "metadata": {"name": name}}
        steps = [{"operation": applying(body)}, *[{"action": "sleep 10m"}] * (name == names[0])]
        team.propose(name, steps=steps, rollbackOnFailure=True)
        team.planned(name)
        team.approve(name)
        adopt(team, name)

    people = People(team)
    assert people.run("alice", "cancel", "rolled-back", "--roll-back").status == 0
    team.ended("undone")
    assert people.run("agent", "undo", "undone", "--name=undo").status == 0
    team.planned("undo")
    team.approve("undo")
    team.executed("deletion", action=f"kubectl delete {KIND}/deleted")

    eventually(lambda: not team.find("Secret", "deleted"), what="the garbage collector")
    for request, name in (("rolled-back", "rolled-back"), ("undo", "undone")):
        stays = f"{team.namespace}/{name} was deleted, but any Secret that it wrote stays"
        assert stays in team.ended(request)["message"]
        assert "ownerReferences" not in team.get("Secret", name)["metadata"]
    assert team.kubectl("get", KIND, "-o=name").stdout == ""
