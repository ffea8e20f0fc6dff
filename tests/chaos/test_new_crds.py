"""Right after the installation: the CRDs exist, but the API server is not ready for them."""

import json
from typing import Any

import pytest
import yaml

from devcluster import Cluster, Options, start
from tests.support.cluster.team import Team
from tests.support.eventually import eventually

pytestmark = pytest.mark.extended


def install(cluster: Cluster, objects: list[dict[str, Any]], *, served: bool) -> None:
    for each in objects:
        if each["kind"] == "CustomResourceDefinition":
            each["spec"]["versions"][0]["served"] = served
    cluster.kubectl("apply", "--server-side", "-f-", input="".join(map(json.dumps, objects)))


def test_what_is_proposed_as_soon_as_the_crds_are_served_is_planned() -> None:
    with start(Options(install=False)) as cluster:
        manifests = cluster.kubectl("kustomize", cluster.project_manifests / "cluster").stdout
        objects = list(yaml.safe_load_all(manifests))
        install(cluster, objects, served=False)
        team = Team.new(cluster)
        team.deploy("web", replicas=1)
        operator = cluster.start_operator(wait=False)
        advice = eventually(operator.log_path.read_text, what="the operator to look for the CRDs")
        assert "countersign manifests" in advice

        crds = [each for each in objects if each["kind"] == "CustomResourceDefinition"]
        install(cluster, crds, served=True)
        listing = ("get", "--raw", "/apis/countersign.dev/v1alpha1/approvalrequests")
        eventually(lambda: not team.kubectl(*listing, check=False).returncode, what="the CRDs")
        propose = ("propose", "restart deployment web", "--wait", "--for=planned", "--timeout=1m")
        said = cluster.kubectl("countersign", *propose, "-n", team.namespace).stdout
    assert "Restart web" in said
