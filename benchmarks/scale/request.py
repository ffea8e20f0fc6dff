"""Brings requests into the state that a scenario measures, or fails."""

import time
import uuid
from dataclasses import dataclass

from benchmarks.scale.shop import PATIENCE
from tests.support.cluster.team import TERMINAL, JsonObject, Look, Team, condition


class WrongStateError(Exception):
    """A request is not in the state that is measured, so the figures would mean nothing."""


@dataclass(frozen=True)
class Request:
    """A request with a rollback, whose observation period outlasts the scenario."""

    team: Team
    name: str

    @classmethod
    def propose(cls, team: Team, action: str) -> Request:
        name = f"request-{uuid.uuid4().hex[:8]}"
        team.propose(name, steps=[{"action": action}], rollbackOnFailure=True, observeFor="1h")
        return cls(team, name)

    def planned(self) -> int:
        """Wait for a plan that can be approved. Returns how many pods it affects."""
        status = self._wait(lambda status: condition(status, "Planned"))
        if status["phase"] != "Pending" or condition(status, "Planned")["status"] != "True":
            raise self._error("cannot be approved", status)
        return int(status["plan"].get("blastRadius", {}).get("pods", 0))

    def approve(self) -> None:
        self.team.approve(self.name)

    def observed(self, workload: str) -> int:
        """Wait until a Deployment is being observed. Returns the number of observed workloads."""
        status = self._wait(lambda status: status.get("progress", {}).get("observedSince"))
        affected = (*step.get("affects", ()) for step in status["plan"]["steps"])
        unobserved = {each["name"] for each in affected if each.get("unobserved")}
        names = {each["name"] for each in status.get("workloads", ())} - unobserved
        if not any(name.endswith(f"/{workload}") for name in names):
            raise self._error(f"does not observe {workload}", status)
        return len(names)

    def succeeded(self) -> None:
        self._wait(lambda status: status["phase"] == "Succeeded", ends=TERMINAL - {"Succeeded"})

    def _wait(self, is_so: Look, ends: set[str] = TERMINAL) -> JsonObject:
        deadline = time.monotonic() + PATIENCE
        while True:
            status: JsonObject = self.team.request(self.name).get("status", {})
            if status.get("phase") in ends or "failure" in status.get("progress", {}):
                raise self._error("has failed or ended", status)
            if is_so(status):
                return status
            if time.monotonic() > deadline:
                raise self._error(f"is stuck after {PATIENCE} s", status)
            time.sleep(0.5)

    def _error(self, problem: str, status: JsonObject) -> WrongStateError:
        return WrongStateError(
            f"{self.name} {problem}: {status.get('phase')}, {status.get('message')}"
        )
