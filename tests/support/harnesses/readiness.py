"""Asks each program that waits for a request whether it is open, or has ended well or badly."""

from countersign.client.goal import Goal
from countersign.client.waiting import has_reached
from tests.support.fakes.api_server.clients import body_of
from tests.support.harnesses import argo_cd_lua

_BY_CONDITIONS = {
    frozenset({("Ready", "False"), ("Reconciling", "True")}): "open",
    frozenset({("Ready", "True")}): "well",
    frozenset({("Ready", "False"), ("Stalled", "True")}): "badly",
}
_BY_HEALTH = {"Suspended": "open", "Progressing": "open", "Healthy": "well", "Degraded": "badly"}


def agreed_readiness(request):
    """Return "open", "well" or "badly", if the conditions, `wait` and Argo CD all say so."""
    body = body_of(request)
    own = frozenset(
        (each["type"], each["status"])
        for each in body["status"]["conditions"]
        if each["type"] in ("Ready", "Reconciling", "Stalled")
    )
    ended = "well" if has_reached(request, Goal.END) else "badly"
    of_wait = ended if request.phase.terminal else "open"
    of_argo_cd = _BY_HEALTH[argo_cd_lua.run("health.lua", body)["status"]]
    assert _BY_CONDITIONS[own] == of_wait == of_argo_cd, request.status.message
    assert "observedGeneration" not in body["status"]
    return of_wait
