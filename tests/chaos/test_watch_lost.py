"""The operator's own watch of requests ends, or stops delivering events without an error."""

import pytest

from devcluster import Cluster
from tests.chaos.conftest import StartOperator
from tests.chaos.crowd import Crowd
from tests.support.eventually import eventually
from tests.support.network.fault_proxy import (
    Asked,
    Fault,
    FaultProxy,
    Happening,
    end,
    error_event,
    refused,
    silence,
)

pytestmark = pytest.mark.extended

SETTINGS = {"COUNTERSIGN_SWEEP_SECONDS": "2"}
"""A watch may be silent for twice as long."""


def own_watch(request: Asked) -> bool:
    is_ours = request.path.endswith("/approvalrequests")
    return is_ours and request.query.get("watch") == "true"


@pytest.mark.parametrize(
    "how",
    [
        pytest.param(end, id="ended"),
        pytest.param(silence, id="silent"),
        # An API server that has just started briefly rejects all users.
        pytest.param(refused(401), id="unauthorized"),
    ],
)
def test_requests_are_seen_although_the_watch_fails(
    cluster: Cluster, start_operator: StartOperator, how: Happening
) -> None:
    with FaultProxy(cluster) as proxy, Crowd.gathered(cluster, ["unseen"]) as crowd:
        direct = cluster.service_account_kubeconfig("countersign-system", "countersign-operator")
        env = {**SETTINGS, "KUBECONFIG": str(proxy.kubeconfig(direct))}
        fault = proxy.inject(Fault(own_watch, how))
        operator = start_operator("deaf", env, wait=False)
        crowd.executed("unseen")
        crowd.assert_each_took_effect_once("unseen")
        assert fault.met == 1
        assert operator.terminate() == 0


def test_an_operator_whose_watch_reports_an_error_exits_and_the_next_takes_over(
    cluster: Cluster, start_operator: StartOperator
) -> None:
    with FaultProxy(cluster) as proxy, Crowd.gathered(cluster, ["unseen"]) as crowd:
        direct = cluster.service_account_kubeconfig("countersign-system", "countersign-operator")
        env = {**SETTINGS, "KUBECONFIG": str(proxy.kubeconfig(direct))}
        proxy.inject(Fault(own_watch, error_event))
        operator = start_operator("failing", env, wait=False)
        eventually(lambda: not operator.alive(), what="the operator to end")
        start_operator("next", env)
        crowd.executed("unseen")
