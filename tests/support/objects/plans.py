"""Requests with a plan of given steps."""

import json

from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.hiding import differences
from tests.support.objects.builders import item, pending, plan_step


def step(type_, name="web", *, kind="Deployment", with_=None, **parts):
    """A step of any operation. ``with_`` are its parameters."""
    parameters = {} if with_ is None else {f"{type_[0].lower()}{type_[1:]}": with_}
    target = {"kind": kind, "name": name, **({} if kind == "Node" else {"namespace": "shop"})}
    made = plan_step(name)
    return {
        **made,
        "operation": {"type": type_, "target": target, **parameters},
        "target": {"apiVersion": "v1", "uid": made["target"]["uid"], **target},
        **parts,
    }


def with_steps(*steps, plan=None, **radius):
    """A pending request that affects three pods, unless ``radius`` differs."""
    read = [PlanStep.model_validate(each).to_json() for each in steps]
    made = {"steps": read, "blastRadius": {"pods": 3, **radius}, **(plan or {})}
    return pending(status={"plan": item()["status"]["plan"] | made})


def creation(name, kind="Deployment", pod=None, **spec):
    fields = {"spec": {**spec, **({"template": {"spec": pod}} if pod else {})}}
    manifest = {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name}, **fields}
    changes = [change.to_json() for change in differences({}, fields, written=pod)]
    made = step("Apply", name, kind=kind, with_={"manifest": json.dumps(manifest)}, changes=changes)
    del made["target"]["uid"]
    return made


PRIVILEGED = {"containers": [{"name": "main", "securityContext": {"privileged": True}}]}


def executing(*words):
    return step("Exec", "db", kind="Pod", with_={"command": words})
