"""A team whose engineer on call, olga, can approve her own requests."""

from dataclasses import dataclass
from typing import Any

from countersign.cli.plugin.commands.access.accounts import group_binding
from countersign.lifecycle.followups.review import REVIEW_POLICY
from countersign.schema.resources import OWN_REQUESTS_ROLE
from tests.support.cluster.caller import Answer, Caller, JsonObject, request_object
from tests.support.cluster.policies import apply_policy, wait_for_admission_policy
from tests.support.cluster.team import Team, condition
from tests.support.eventually import eventually
from tests.support.objects.workloads import workload

BREAK_GLASS: JsonObject = {
    "groups": ["on-call"],
    "ownRequests": {"riskAtMost": "high"},
    "reviewWithin": "72h",
}


@dataclass(frozen=True)
class OnCall:
    """Proposes and breaks the glass as the engineer, or as another caller."""

    team: Team

    @classmethod
    def of(cls, team: Team) -> OnCall:
        """Give a team the Deployment `web`, the roles of the group on call, and the policy."""
        night = cls(team)
        team.add(workload("Deployment"))
        for role in ("countersign-proposer", OWN_REQUESTS_ROLE):
            team.create(group_binding(team.namespace, role, "on-call"))
        where = {"sub": "high", "namespace": team.namespace}
        eventually(
            lambda: night.engineer.may("break-glass-own", "approvalrequests", **where),
            what="the roles of the group on call",
        )
        night.allow()
        wait_for_admission_policy(team, REVIEW_POLICY)
        return night

    @property
    def engineer(self) -> Caller:
        return self.team.by("admin").acting_as("olga", "on-call")

    def allow(self, observe_for: str = "1s", **fields: Any) -> None:
        """Apply the policy, with other fields of `breakGlass` or of `require`."""
        rules = {key: fields.pop(key, value) for key, value in BREAK_GLASS.items()}
        apply_policy(
            self.team, rollbackOnFailure=True, observeFor=observe_for, breakGlass=rules, **fields
        )

    def propose(self, name: str, caller: Caller | None = None, **spec: Any) -> JsonObject:
        """Create a request, and return its status once it is planned."""
        body = request_object(name, **spec)
        (caller or self.engineer).create(body, self.team.namespace).accepted()
        return self.team.planned(name)

    def sign(self, name: str, caller: Caller | None = None, **fields: Any) -> Answer:
        """Try to break the glass for the current plan."""
        caller, plan = caller or self.engineer, self.team.request(name)["status"]["plan"]
        entry = {"signer": caller.name, "groups": ["on-call"], "plan": plan["digest"]}
        entry |= {"breakGlass": True, "comment": "It is down."} | fields
        body = request_object(name, signatures=[entry])
        return caller.apply(body, self.team.namespace, manager=caller.name)

    def repair(self, name: str, **spec: Any) -> JsonObject:
        """Propose a change and approve it alone. Returns the status after it has ended."""
        self.propose(name, **spec)
        self.sign(name).accepted()
        return self.team.ended(name)

    def why_ignored(self, name: str) -> str:
        """Wait until the operator has counted all entries, and return why it ignores hers."""
        generation = self.team.request(name)["metadata"]["generation"]
        status = self.team.when(
            name,
            lambda status: condition(status, "Approved").get("observedGeneration") == generation,
        )
        assert status["phase"] == "Pending", status["message"]
        [entry] = status["ignoredSignatures"]
        return str(entry["why"])
