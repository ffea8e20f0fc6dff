"""A request that repairs an incident, and the records that must exist exactly once at the end."""

import json
from dataclasses import dataclass
from typing import Self

from devcluster import Cluster
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually

SCALE = "kubectl scale deployment/web --replicas=2"
SYSTEM = "countersign-system"


@dataclass
class Repair:
    """A shop with an incident, and one request that repairs it."""

    team: Team
    uid: str = ""
    incident_uid: str = ""

    @classmethod
    def opened(cls, cluster: Cluster) -> Self:
        """A namespace and what is in it."""
        repair = cls(Team.new(cluster))
        repair.team.deploy("web", replicas=1)
        repair.team.settled()
        return repair

    def begin(self) -> None:
        """Prepare the request up to its approval."""
        body = {
            "apiVersion": "countersign.dev/v1alpha1",
            "kind": "Incident",
            "metadata": {"name": "inc-1"},
            "spec": {"signals": [{"labels": {"alertname": "TooFew", "app": "web"}}]},
        }
        self.team.kubectl("create", "-f", "-", input=json.dumps(body))
        made = self.team.propose(
            "r", action=SCALE, description="For INC-1.", verify={"enabled": False}
        )
        self.uid = made["metadata"]["uid"]
        self.team.planned("r")
        self.incident_uid = eventually(self._counted, what="the incident to be counted")

    def _counted(self) -> str | None:
        incident = self.team.get("incident", "inc-1")
        counted = "anomaly" in incident.get("status", {})
        return str(incident["metadata"]["uid"]) if counted else None

    # --- Final state ------------------------------------------------------------------------------

    def recorded(self) -> JsonObject:
        """Wait until nothing is left to be done."""
        return self.team.ended("r")

    def assert_all_is_written_once(self) -> None:
        status = self.recorded()
        assert status["phase"] == "Succeeded"
        effects = {name: each["state"] for name, each in status["effects"].items()}
        messages = {each for name, each in effects.items() if name.startswith("message-")}
        assert messages <= {"Done", "Skipped"}
        rest = {name: each for name, each in effects.items() if not name.startswith("message-")}
        assert rest == dict.fromkeys(("knowledge", "incident", "playbook", "learning"), "Done")
        self.assert_incident_and_playbook()
        assert self.team.get("deployment", "web")["metadata"]["generation"] == 2

    def assert_incident_and_playbook(self) -> None:
        """The incident is resolved by this request, and what was learned is counted."""
        incident = self.team.get("incident", "inc-1")["status"]
        assert incident["phase"] == "Resolved"
        assert [each["uid"] for each in incident["dispositions"]] == [self.uid]
        [playbook] = json.loads(self.team.kubectl("get", "playbooks", "-o", "json").stdout)["items"]
        assert playbook["spec"]["sourceIncidents"] == ["inc-1"]
        assert [each["uid"] for each in playbook["status"]["outcomes"]] == [self.uid]
        assert (playbook["status"]["executions"], playbook["status"]["successes"]) == (1, 1)
