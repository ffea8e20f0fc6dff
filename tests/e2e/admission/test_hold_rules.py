"""What admission alone does to a held object, and who can end the hold of a request."""

import uuid
from collections.abc import Iterator
from dataclasses import dataclass

import pytest

from devcluster import Cluster
from tests.support.cluster.admission import ACTION, Request, accepted, create, forbidden, invalid
from tests.support.cluster.holds import HELD, HOLD, HOLD_ENDED, lines, write_as_request
from tests.support.cluster.kubernetes import needs_holds
from tests.support.cluster.steps import steps
from tests.support.cluster.team import JsonObject, Team
from tests.support.objects.workloads import config_map

pytestmark = pytest.mark.core

FUTURE, PAST = "2999-01-01T00:00:00Z", "2001-01-01T00:00:00Z"
FLUX, ARGO_CD = "kustomize-controller", "argocd-controller"


def line(key: str, request: str = "fix", until: str = FUTURE, values: str = "git approved") -> str:
    before, after = values.split()
    return f'data/{key}\t"{before}"\t"{after}"\t{until}\t{request}'


def ended(live: JsonObject) -> str:
    """The states in the record of the outcomes, without the causes."""
    entries = live["metadata"].get("annotations", {}).get(HOLD_ENDED, "").split(",")
    return ",".join(entry for entry in entries if ":" not in entry)


@dataclass(frozen=True)
class Settings:
    """A ConfigMap whose keys a and b have the value `git` in Git."""

    team: Team
    name: str

    def sync(self, manager: str = FLUX, *, dry: bool = False, **data: str) -> JsonObject:
        body = config_map(self.name, **{"a": "git", "b": "git", **data})
        query = {"force": "true", **({"dryRun": "All"} if dry else {})}
        return self.team.by("admin").apply(body, self.team.namespace, manager, **query).accepted()

    def hold(self, *rows: str, manager: str = FLUX, **data: str) -> None:
        uid = self.sync(manager)["metadata"]["uid"]
        marks = {"labels": {HELD: uid}, "annotations": {HOLD: "\n".join(rows)}}
        patch = {"metadata": marks, "data": {"a": "approved", **data}}
        write_as_request(self.team, "ConfigMap", self.name, patch)

    def edit(self, **patch: JsonObject) -> JsonObject:
        admin = self.team.by("admin")
        return admin.merge("ConfigMap", self.team.namespace, self.name, patch).accepted()


@pytest.fixture(scope="module")
def shared_team(cluster: Cluster) -> Iterator[Team]:
    team = Team.new(cluster, "all")
    yield team
    team.clean_up()


@pytest.fixture
def settings(shared_team: Team) -> Settings:
    return Settings(shared_team, f"settings-{uuid.uuid4().hex[:8]}")


@needs_holds
class TestHeldObjects:
    @pytest.mark.parametrize("manager", [FLUX, ARGO_CD, "helm-controller"])
    def test_a_sync_changes_only_the_fields_that_are_not_held(
        self, settings: Settings, manager: str
    ) -> None:
        settings.hold(line("a"), manager=manager)
        live = settings.sync(manager, b="new")
        assert (live["data"], ended(live)) == ({"a": "approved", "b": "new"}, "")

    def test_a_user_can_write_the_value_from_git(self, settings: Settings) -> None:
        settings.hold(line("a"))
        assert settings.edit(data={"a": "git"})["data"]["a"] == "git"

    def test_a_hold_ends_when_another_client_writes_a_third_value(self, settings: Settings) -> None:
        settings.hold(line("a"))
        settings.edit(data={"a": "third"})
        live = settings.sync()
        assert (live["data"]["a"], lines(live), ended(live)) == ("git", [], "fix=Superseded")

    @pytest.mark.parametrize("manager", [FLUX, ARGO_CD])
    @pytest.mark.parametrize(
        ("in_git", "until", "outcome"),
        [
            ("approved", FUTURE, "Persisted"),
            ("third", FUTURE, "Superseded"),
            ("git", PAST, "Expired"),
        ],
    )
    def test_a_sync_records_why_a_hold_has_ended(
        self, settings: Settings, manager: str, in_git: str, until: str, outcome: str
    ) -> None:
        settings.hold(line("a", until=until), manager=manager)
        live = settings.sync(manager, a=in_git)
        assert (live["data"]["a"], lines(live), ended(live)) == (in_git, [], f"fix={outcome}")

    @pytest.mark.parametrize("manager", [FLUX, ARGO_CD])
    def test_a_third_value_ends_only_the_hold_of_its_field(
        self, settings: Settings, manager: str
    ) -> None:
        settings.hold(line("a"), line("b"), manager=manager, b="approved")
        live = settings.sync(manager, a="third")
        assert (live["data"], ended(live)) == ({"a": "third", "b": "approved"}, "fix=Held")
        assert settings.sync(manager)["data"] == {"a": "git", "b": "approved"}

    def test_an_edit_ends_only_the_hold_of_its_field(self, settings: Settings) -> None:
        settings.hold(line("a"), line("b"), b="approved")
        settings.edit(data={"a": "third"})
        assert settings.sync()["data"] == {"a": "git", "b": "approved"}

    def test_the_holds_of_two_requests_end_separately(self, settings: Settings) -> None:
        settings.hold(line("a", until=PAST), line("b", "other"), b="approved")
        assert settings.sync()["data"] == {"a": "git", "b": "approved"}
        assert ended(settings.sync(b="approved")) == "other=Persisted,fix=Expired"

    def test_the_later_of_two_holds_of_a_field_decides(self, settings: Settings) -> None:
        settings.hold(line("a"), line("a", "later", values="git newer"), a="newer")
        live = settings.sync()
        assert (live["data"]["a"], len(lines(live))) == ("newer", 2)
        assert ended(settings.sync(a="newer")) == "fix=Superseded,later=Persisted"

    def test_a_sync_does_not_bring_back_a_field_whose_removal_is_held(
        self, settings: Settings
    ) -> None:
        settings.hold(f'data/b\t"git"\tnone\t{FUTURE}\tfix')
        settings.edit(data={"b": None})
        assert settings.sync()["data"] == {"a": "git"}

    def test_argo_cd_sees_a_difference_when_git_has_the_approved_value(
        self, settings: Settings
    ) -> None:
        settings.hold(line("a"), manager=ARGO_CD)
        entries = settings.sync(ARGO_CD)["metadata"]["managedFields"]
        assert [e["manager"] for e in entries if f"'f:{HOLD}'" in str(e)] == [ARGO_CD]
        predicted = settings.sync(ARGO_CD, dry=True, a="approved")
        assert predicted["metadata"]["annotations"][HOLD] == "ends"

    @pytest.mark.parametrize(("field", "key"), [("labels", HELD), ("annotations", HOLD)])
    def test_removing_one_mark_removes_both(self, settings: Settings, field: str, key: str) -> None:
        settings.hold(line("a"))
        assert lines(settings.edit(metadata={field: {key: None}})) == []

    def test_a_user_can_remove_one_line_but_not_add_one(self, settings: Settings) -> None:
        settings.hold(line("a"), line("b", "other"), b="approved")
        text = f"{line('a')}\n{line('c')}"
        live = settings.edit(metadata={"annotations": {HOLD: text}})
        assert live["metadata"]["annotations"][HOLD] == line("a")


class TestEnding:
    def running(self, cluster: Cluster, namespace: str, risk: str = "low", **spec: str) -> Request:
        accepted(create(cluster, namespace, "gitops", steps(ACTION, requestedBy="agent", **spec)))
        request = Request(cluster, namespace, "fix").plan(risk)
        accepted(request.set_status(phase="Approved"))
        accepted(request.set_status(phase="Executing", progress={"writer": "operator"}))
        return request

    @pytest.mark.parametrize("user", ["agent", "gitops", "carol"])
    def test_the_requester_the_submitter_and_approvers_of_the_risk_level_can_end_a_hold(
        self, cluster: Cluster, namespace: str, user: str
    ) -> None:
        request = self.running(cluster, namespace, "high", hold="1h")
        assert "Only the requester and" in forbidden(request.merge("alice", {"holdEnded": True}))
        assert "set spec.holdEnded to true" in forbidden(request.merge(user, {"holdEndedBy": user}))
        assert request.merge(user, {"holdEnded": True}).accepted()["spec"]["holdEndedBy"] == user
        assert "no hold that can be" in invalid(request.merge("erin", {"holdEndedBy": "erin"}))

    def test_a_request_without_a_hold_has_none_to_end(
        self, cluster: Cluster, namespace: str
    ) -> None:
        request = self.running(cluster, namespace)
        assert "no hold that can be" in invalid(request.merge("agent", {"holdEnded": True}))

    def test_a_hold_cannot_be_ended_before_it_starts_or_after_it_expires(
        self, cluster: Cluster, namespace: str
    ) -> None:
        accepted(create(cluster, namespace, "agent", steps(ACTION, hold="1h")))
        request = Request(cluster, namespace, "fix").plan()
        assert "no hold that can be" in invalid(request.merge("agent", {"holdEnded": True}))
        accepted(request.set_status(hold={"state": "Expired", "message": "Over.", "until": PAST}))
        assert "no hold that can be" in invalid(request.merge("agent", {"holdEnded": True}))
