"""The terminal, the web UI, chat and MCP show the same warnings about real plans."""

import asyncio
import html
import json
import re
from datetime import UTC, datetime

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.cli.plugin.output.details import details
from countersign.client.records import audit
from countersign.i18n.language import ENGLISH
from countersign.incidents.knowledge import knowledge_entry
from countersign.mcp import answers
from countersign.notifications.channels.webhook import cloud_event
from countersign.notifications.message import message_of
from countersign.parsing.request_secrets import public_action
from countersign.server import request_page
from countersign.view.request import view_of
from countersign.view.state import label_of
from countersign.view.title import beyond_title
from tests.support.cluster.steps import FAILING_ROLLOUT, steps
from tests.support.cluster.team import Team
from tests.support.harnesses.pages import user_who_sees
from tests.support.harnesses.terminals import plain
from tests.support.objects.messages import CHATS
from tests.support.objects.workloads import (
    autoscaler,
    config_map,
    cron_job,
    disruption_budget,
    workload,
)

pytestmark = pytest.mark.extended

CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
PRIVILEGED = {"name": "main", "securityContext": {"privileged": True}}
ACTIONS = {
    "scale-up": "kubectl scale deployment/web --replicas=5",
    "scale-to-zero": "kubectl scale deployment/web --replicas=0",
    "unchanged": "kubectl scale deployment/web --replicas=2",
    "claims": "kubectl scale statefulset/db --replicas=1",
    "version": "kubectl set image deployment/web main=example/web:2",
    "other-image": "kubectl set image deployment/web main=evil.example/web:1",
    "flux": "kubectl set image deployment/cart main=example/web:2",
    "privileged": "kubectl patch deployment/web -p '{}'".format(
        json.dumps({"spec": {"template": {"spec": {"containers": [PRIVILEGED]}}}})
    ),
    "variable": "kubectl set env deployment/web LOG_LEVEL=debug",
    "restart": "restart web",
    "setting": """kubectl patch configmap/settings -p '{"data":{"color":"blue"}}'""",
    "delete": "kubectl delete deployment/web",
    "exec": "kubectl exec deploy/web -- redis-cli FLUSHALL",
    "job": "kubectl create job report-1 --from=cronjob/report",
    "pause": "kubectl rollout pause deployment/web",
}
WITH_WARNINGS = {"scale-up", "scale-to-zero", "claims", "flux", "setting"}
WITH_MARKS = {"scale-to-zero", "other-image", "privileged"}


def strings(value):
    if isinstance(value, dict | list):
        return " ".join(map(strings, value.values() if isinstance(value, dict) else value))
    return str(value)


def interfaces(item, message_name="signature-wanted-1"):
    request, now = ApprovalRequest.model_validate(item), datetime.now(UTC)
    message = message_of(request, message_name, public_action(request), now)
    page = asyncio.run(request_page.request(user_who_sees(item), request.metadata.name))
    shown = {
        "terminal": plain(details(request, now)),
        "web": html.unescape(re.sub("<[^>]*>", "", page)),
        "mcp": strings(answers.details(request, None).to_json()),
        "webhook": strings(cloud_event(message)["data"]["view"]),
        **{name: text_of(message) for name, text_of in CHATS.items()},
    }
    return {name: " ".join(text.split()) for name, text in shown.items()}


def prepare(team):
    web = workload("Deployment", replicas=2)
    web["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [
        {"configMapRef": {"name": "settings"}}
    ]
    db = workload(
        "StatefulSet",
        "db",
        replicas=2,
        persistentVolumeClaimRetentionPolicy={"whenScaled": "Delete"},
        volumeClaimTemplates=[{"metadata": {"name": "disk"}, "spec": CLAIM}],
    )
    bounds = autoscaler("web", 2, 3)
    bounds["spec"]["scaleTargetRef"]["name"] = "web"
    team.create(config_map(color="red"), web, db, cron_job(), disruption_budget("web"), bounds)
    cart = json.dumps(workload("Deployment", "cart"))
    team.kubectl(
        "apply", "--server-side", "--field-manager=kustomize-controller", "-f-", input=cart
    )
    team.settled()


def test_every_interface_shows_every_warning_and_mark(cluster, operator):
    team = Team.new(cluster, "all")
    prepare(team)
    for name, action in ACTIONS.items():
        team.propose(name, action=action)
    views = {}
    for name in ACTIONS:
        assert team.planned(name).get("plan"), name
        item = team.when(name, lambda status: status.get("missingSignatures")) and team.request(
            name
        )
        view = views[name] = view_of(ApprovalRequest.model_validate(item))
        plan = ApprovalRequest.model_validate(item).status.plan
        marks = [row.mark for step in view.steps for row in step.rows if row.mark]
        net = [line.text for changed in view.net_change.objects for line in changed.lines]
        states = [step.state for step in view.steps if step.state]
        facts = (view.title, view.alarm, view.consequences, *view.summary[2:], *view.plan_warnings)
        facts += view.unknown
        for interface, text in interfaces(item).items():
            print(f"{name}, {interface}: {text}")  # To read them side by side, run pytest -s.
            own = view.warnings if interface == "webhook" else net
            if interface in CHATS:  # They leave out what the title states.
                own = [
                    line.text
                    for changed in view.net_change.objects
                    for line in beyond_title(changed, plan, ENGLISH)
                ]
            if interface != "web":  # The user of the page is the only approver that it needs.
                own = (*own, *view.missing)
            lacking = [each for each in (*facts, *own, *marks, *states) if each not in text]
            assert not lacking, f"{interface} lacks this for {name}"
    assert {name for name, view in views.items() if view.warnings} >= WITH_WARNINGS
    assert {name for name, view in views.items() if view.marks} == WITH_MARKS
    assert views["privileged"].effect.startswith("Runs a privileged container in web.")
    assert "redis-cli FLUSHALL" in views["exec"].title
    assert {name for name, view in views.items() if view.unknown} >= {"exec", "job"}


DOWN, UP = (f"kubectl scale deployment/web --replicas={each}" for each in (0, 2))
LABEL = "kubectl label configmap/settings tier=web"
ROLLBACK = {"rollbackOnFailure": True}
SEQUENCES = {
    "one-object": steps(DOWN, ACTIONS["variable"], UP, **ROLLBACK),
    "restart": steps(LABEL, ACTIONS["restart"], **ROLLBACK),
    "no-workload": steps(LABEL, observeFor="2m", **ROLLBACK),
    "command": steps(ACTIONS["exec"], ACTIONS["scale-up"], ACTIONS["setting"]),
}


def not_shown(item, message, facts):
    """The facts that each interface does not show."""
    found = {}
    for interface, text in interfaces(item, message).items():
        print(f"{item['metadata']['name']}, {interface}: {text}")
        found[interface] = [each for each in facts if each not in text]
    return {interface: each for interface, each in found.items() if each}


def test_every_interface_shows_the_steps_and_the_rollback(cluster, operator):
    team = Team.new(cluster, "all")
    prepare(team)
    for name, spec in SEQUENCES.items():
        team.propose(name, **spec)
    views = {}
    for name in SEQUENCES:
        team.planned(name)
        team.when(name, lambda status: status.get("missingSignatures"))
        item = team.request(name)
        view = views[name] = view_of(ApprovalRequest.model_validate(item))
        rollback, *_ = view.sections
        limits = (
            line.partition(": ")[2] for line in rollback.repeats
        )  # Without the step's number.
        facts = (view.title, view.alarm, view.consequences, *view.summary[2:], *view.plan_warnings)
        facts += (*view.unknown, *rollback.own_lines, *limits)
        assert not_shown(item, "signature-wanted-1", facts) == {}
    assert views["one-object"].title == "Change replicas and env LOG_LEVEL of web"
    assert views["one-object"].effect.endswith(
        "loses all its ready pods. Removes 2 pods. Adds 2 pods."
    )
    assert views["restart"].title == "Change the labels of settings, then restart web"
    assert "Step 2: Cannot be rolled back." in views["restart"].sections[0].lines
    assert views["no-workload"].sections[0].lines[1].startswith("Nothing is observed")
    assert "Adds 3 pods." in views["command"].effect

    failing = steps(LABEL, FAILING_ROLLOUT, ACTIONS["scale-up"], **ROLLBACK)
    team.executed("fails", **failing)
    item = team.request("fails")
    request = ApprovalRequest.model_validate(item)
    assert label_of(request) == "Failed, rolled back"
    note = request.status.result.note
    # Webhooks have the message beside the view.
    advice = (notice.written for notice in note.advice)
    assert request.status.message.startswith(f"{note.state} {note.happened}")
    assert all(text in request.status.message for text in advice)
    assert list(not_shown(item, "executed", [note.state, note.happened])) == ["webhook"]
    shown = interfaces(item, "executed")
    assert "RolledBack" in shown.pop("webhook")
    shown["csv"] = " ".join(audit.row(request))
    shown["knowledge"] = knowledge_entry(request, "", datetime.now(UTC)).content
    for interface, text in shown.items():
        assert re.search("Rolled back.*Failed, rolled back.*Not run", text, re.DOTALL), interface
        assert "undo" not in text.lower(), interface
