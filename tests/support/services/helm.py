"""Runs Helm with the project's chart, and reads what it renders."""

import os
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from devcluster.programs.builder import build
from devcluster.programs.pins import HELM_BUNDLE

CHART = Path(__file__).parents[3] / "charts" / "countersign"
NAMESPACE = ("-n", "countersign-system")
RELEASE = ("countersign", "charts/countersign", *NAMESPACE)
JsonObject = dict[str, Any]


@dataclass(frozen=True)
class Helm:
    """Helm with files of its own, and with the cluster of ``env`` if that names one."""

    files: Path
    env: Mapping[str, str]

    def run(
        self, *arguments: str, values: JsonObject | None = None, check: bool = True
    ) -> subprocess.CompletedProcess[str]:
        """Run a command, with a file of ``values`` if there are any."""
        command = [str(build(HELM_BUNDLE) / "helm"), *arguments]
        if values is not None:
            file = self.files / "values.yaml"
            file.write_text(yaml.safe_dump(values))
            command += ["--values", str(file)]
        folders = {f"HELM_{name}_HOME": str(self.files) for name in ("CACHE", "CONFIG", "DATA")}
        done = subprocess.run(
            command,
            env={**os.environ, **self.env, **folders},
            capture_output=True,
            text=True,
            check=False,
        )
        if check and done.returncode:
            raise RuntimeError(f"helm {' '.join(arguments)}: {done.stderr}")
        return done

    def template(self, *arguments: str, values: JsonObject | None = None) -> list[JsonObject]:
        """The objects that the chart makes of some values, without a cluster."""
        text = self.run("template", *RELEASE, *arguments, values=values).stdout
        return [each for each in yaml.load_all(text, yaml.CSafeLoader) if each]


def wait_for_release(cluster) -> None:
    """Wait until the release's CRDs are served, and its admission policies know their schemas."""
    kinds = ("crds", "validatingadmissionpolicies", "mutatingadmissionpolicies")
    # Kubernetes has no mutating policies before 1.36.
    lists = (cluster.kubectl("get", kind, "--output=name", check=False) for kind in kinds)
    cluster.wait_until_in_force(name for listed in lists for name in listed.stdout.split())


def by_name(objects: list[JsonObject]) -> dict[str, JsonObject]:
    """The objects, in a form that does not depend on the order of environment variables.

    Without the namespace, which Helm creates itself, and without Helm's resource policy.
    """
    found = {f"{each['kind']} {each['metadata']['name']}": each for each in objects}
    assert len(found) == len(objects)
    found.pop("Namespace countersign-system", None)
    for each in found.values():
        annotations = each["metadata"].get("annotations", {})
        if annotations.pop("helm.sh/resource-policy", None) and not annotations:
            del each["metadata"]["annotations"]
        if each["kind"] == "Deployment":
            for container in each["spec"]["template"]["spec"]["containers"]:
                container.get("env", []).sort(key=lambda variable: variable["name"])
    return found
