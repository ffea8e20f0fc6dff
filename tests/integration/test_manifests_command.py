"""``countersign manifests`` prints the same objects as `kubectl kustomize`."""

import subprocess
from importlib.metadata import version
from pathlib import Path
from typing import Any

import pytest
import yaml
from typer.testing import CliRunner

from countersign.cli.app import app
from devcluster.system.tools import find_tool
from tests.support.objects.manifests import MANIFESTS

IMAGE = ("--image", f"countersign:{version('countersign-operator')}")


def by_name(text: str) -> list[dict[str, Any]]:
    objects = yaml.load_all(text, yaml.CSafeLoader)
    return sorted(objects, key=lambda each: (each["kind"], each["metadata"]["name"]))


@pytest.mark.parametrize(
    ("options", "folder"),
    [
        (("--kube-version", "1.36"), "cluster"),
        (("--kube-version", "v1.35.9-gke.1000"), "before-1.36/cluster"),
        (("--kube-version", "1.37.1", *IMAGE), "."),
        (("--kube-version", "1.31", *IMAGE), "before-1.36"),
    ],
)
def test_it_prints_what_kustomize_builds(options: tuple[str, ...], folder: str) -> None:
    command = [find_tool("kubectl"), "kustomize", MANIFESTS / folder]
    built = subprocess.run(command, check=True, capture_output=True, encoding="utf-8").stdout
    printed = CliRunner().invoke(app, ["manifests", *options])
    assert printed.exit_code == 0
    assert printed.stdout.isascii()
    assert by_name(printed.stdout) == by_name(built)


def test_the_operator_runs_the_chosen_image() -> None:
    image = "registry.example.com:5000/team/countersign@sha256:" + "0" * 64
    printed = CliRunner().invoke(app, ["manifests", "--kube-version=1.37", f"--image={image}"])
    [deployment] = (each for each in by_name(printed.stdout) if each["kind"] == "Deployment")
    assert deployment["spec"]["template"]["spec"]["containers"][0]["image"] == image


@pytest.mark.parametrize(
    ("options", "says"),
    [
        ((), "add --kube-version"),
        (("--kube-version", "1.30"), "requires Kubernetes 1.31 or newer"),
        (("--kube-version", "latest"), "not a Kubernetes version"),
        (("--kube-version", "1.37", "--image", ""), "--image"),
    ],
)
def test_without_a_supported_version_or_a_valid_image_it_prints_nothing(
    options: tuple[str, ...], says: str, tmp_path: Path
) -> None:
    no_cluster = ("--kubeconfig", str(tmp_path / "none"))
    printed = CliRunner().invoke(app, ["manifests", *no_cluster, *options])
    assert (printed.exit_code, printed.stdout) == (2, "")
    assert says in " ".join(printed.stderr.split())
