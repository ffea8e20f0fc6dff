"""Grants with ``kubectl countersign setup``, and kinds and objects to grant."""

import json
import re
import shlex

import yaml

from countersign.cli.plugin.exits import Exit
from tests.support.cluster.caller import Caller
from tests.support.cluster.plugin import People, Said
from tests.support.cluster.team import EXECUTOR, JsonObject, Team
from tests.support.cluster.users import RBAC, wait_for

GROUP = "grants.example.org"
_COMMAND = re.compile(r"kubectl countersign setup .*$")


def setup(team: Team, *options: str) -> Said:
    """Run the command as an administrator, and wait until its bindings are in force."""
    printed = People(team).run("admin", "setup", *options, "--print")
    said = People(team).run("admin", "setup", *options)
    assert said.status == Exit.DONE, said
    for body in yaml.safe_load_all(printed.out):
        if "roleRef" in body:
            wait_for(team.cluster, body, team.namespace)
    return said


def advised(message: str) -> list[str] | None:
    """The options of the command that ends a message; None if it has none."""
    command = _COMMAND.search(message)
    return shlex.split(command[0])[3:] if command else None


def executor_of(team: Team) -> Caller:
    return team.by("admin").acting_as(f"system:serviceaccount:{team.namespace}:{EXECUTOR}")


def applying(*objects: JsonObject) -> JsonObject:
    """The operation that applies objects."""
    return {"type": "Apply", "apply": {"manifest": "\n---\n".join(map(json.dumps, objects))}}


def role(name: str, resource: str, *verbs: str) -> JsonObject:
    rule = {"apiGroups": [""], "resources": [resource], "verbs": list(verbs)}
    return {"apiVersion": f"{RBAC}/v1", "kind": "Role", "metadata": {"name": name}, "rules": [rule]}


def webhooks(name: str) -> JsonObject:
    """A configuration without webhooks, so that the API server calls nothing."""
    version = "admissionregistration.k8s.io/v1"
    kind = "ValidatingWebhookConfiguration"
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}}


def install_kind(team: Team, kind: str, scope: str = "Namespaced") -> None:
    """Install a custom kind in ``GROUP``, unless an earlier test has."""
    plural = f"{kind.lower()}s"
    schema = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
    names = {"kind": kind, "plural": plural}
    definition = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{GROUP}"},
        "spec": {"group": GROUP, "scope": scope, "names": names, "versions": [version]},
    }
    team.kubectl("apply", "-f", "-", input=json.dumps(definition))
    team.kubectl("wait", "--for=condition=Established", f"crd/{plural}.{GROUP}")
