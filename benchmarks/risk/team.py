"""Sets up the team that the installation guide recommends, with the plugin instead of the chart.

tests/chart/test_teams.py holds that both create the same objects.
"""

import json
from typing import Any, Final

from benchmarks.risk.kinds import CUSTOM, KINDS, stand_in
from devcluster import Cluster
from tests.support.cluster.recommended_team import PRODUCTION, values_in

JsonObject = dict[str, Any]
TEAM: Final[JsonObject] = values_in(PRODUCTION)["teams"]["shop"]
DEPLOYER: Final = "admin"
"""Deploys the old version of an edit, in the place of the team's deployment tool."""


def set_up(cluster: Cluster, namespaces: list[str]) -> set[str]:
    """Give the team these namespaces. Returns the kinds that it allows.

    The other kinds are then allowed too, so that their risk is known.
    """
    _create(cluster, [stand_in(kind) for kind in CUSTOM])
    cluster.kubectl("wait", "crds", "--all", "--for=condition=Established")
    for namespace in namespaces:
        cluster.kubectl("create", "namespace", namespace)
        cluster.kubectl("countersign", "setup", f"--namespace={namespace}", *_grants())
    allowed = {name for name in KINDS if _may_change(cluster, namespaces[0], name)}
    others = ",".join(kind.resource for kind in KINDS.values() if kind.name not in allowed)
    for namespace in namespaces if others else ():
        cluster.kubectl("countersign", "setup", f"--namespace={namespace}", "--allow-kind", others)
    cluster.kubectl("countersign", "protect", *namespaces, f"--writer=user:{DEPLOYER}", "--yes")
    # The guide's URL does not exist here, and a URL check has no effect on the risk.
    require = {key: value for key, value in TEAM["policy"].items() if key != "urlChecks"}
    about = {"apiVersion": "countersign.dev/v1alpha1", "kind": "ApprovalPolicy"}
    _create(cluster, [about | {"metadata": {"name": "team"}, "spec": {"require": require}}])
    return allowed


def _grants() -> list[str]:
    [approvers] = TEAM["approvers"]
    # The cluster has only the custom kinds that are sampled.
    kinds = [kind.resource for kind in CUSTOM if kind.resource in TEAM["allowKinds"]]
    return [
        f"--allow={','.join(TEAM['allow'])}",
        f"--allow-kind={','.join(kinds)}",
        *(f"--proposers={group}" for group in TEAM["proposers"]),
        f"--approvers={approvers['group']}",
        f"--up-to={approvers['upTo']}",
    ]


def _may_change(cluster: Cluster, namespace: str, kind: str) -> bool:
    executor = f"--as=system:serviceaccount:{namespace}:countersign-executor"
    question = ("auth", "can-i", "patch", KINDS[kind].resource, f"--namespace={namespace}")
    return cluster.kubectl(*question, executor, check=False).stdout.strip() == "yes"


def _create(cluster: Cluster, objects: list[JsonObject]) -> None:
    cluster.kubectl("create", "--filename=-", input="\n".join(map(json.dumps, objects)))
