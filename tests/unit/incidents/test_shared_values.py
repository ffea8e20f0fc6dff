"""The knowledge base has the values of variables, commands and ConfigMaps only if they are harmless."""

import json

import pytest

from countersign.api.phase import Phase
from countersign.client.proposing.undo_operations import caveats
from countersign.errors import ApiError
from countersign.incidents.shared_actions import shared_action, shared_notes
from countersign.incidents.shared_requests import shared_request
from countersign.parsing import parse
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import UNWATCHED, OperatorHarness
from tests.support.objects.builders import approved, finished, incident, plan, request, workload
from tests.support.virtual_time import in_virtual_time

VALUE = "zq7-5f3a9c"
ENV = "/spec/template/spec/containers/0/env"
TEST = "kubectl run smoke --rm -i --restart=Never --image=example/curl:8"


def patch(body, flags="", target="deployment/web"):
    return f"kubectl patch {target} {flags} -p '{json.dumps(body)}'"


def container(**fields):
    return {"spec": {"template": {"spec": {"containers": [{"name": "main", **fields}]}}}}


def json_patch(path, value):
    return patch([{"op": "add", "path": path, "value": value}], "--type=json")


def of_planned(action):
    return shared_action(approved(request(action=action), plan()))


@for_each(
    "action",
    [
        "kubectl set env deployment/web LOG_LEVEL=debug WORKERS=8 OLD-",
        "scale deployment web to 5 replicas",
        "kubectl rollout restart deploy/web && kubectl rollout status deploy/web",
        "kubectl set image deployment/web main=registry.example/web:1f3a9c",
        "kubectl annotate deployment/web example.com/note=see-OPS-17",
        "kubectl exec web-0 -- nginx -s reload",
        f"{TEST} -- curl --retry 3",
        patch(container(image="example/web:2", args=["--workers=8", "-v"])),
        patch(container(env=[{"name": "A", "valueFrom": {"secretKeyRef": {"key": "a-b"}}}])),
        patch(container(envFrom=[{"configMapRef": {"name": "web-settings"}}])),
        patch({"spec": {"template": {"spec": {"nodeSelector": {"pool": "big-2"}}}}}),
        patch({"data": {"pool": "9"}}, target="configmap/settings"),
        json_patch(f"{ENV}/0/name", "NEW_NAME"),
        json_patch(f"{ENV}/-", {"name": "WORKERS", "value": "8"}),
    ],
)
def test_an_action_with_only_harmless_values_stays_as_written(action):
    assert of_planned(action) == action


@for_each(
    ("action", "kept"),
    [
        (f"kubectl set env deploy/web A={VALUE} B=2", "set env deployment/web 'A=(hidden)' B=2"),
        (f"kubectl exec web-0 -- report --to {VALUE}", "web-0 -- report --to '(hidden)'"),
        (f"{TEST} --env=A={VALUE} -- curl {VALUE}", f"{TEST} '--env=A=(hidden)' -- curl"),
        (f"{TEST} --env A={VALUE} -- date", "'A=(hidden)' -- date"),
        (patch(container(env=[{"name": "A", "value": VALUE}])), '"A","value":"(hidden)"'),
        (patch(container(command=["run", f"--to={VALUE}"])), '["run","--to=(hidden)"]'),
        (patch(container(livenessProbe={"exec": {"command": [VALUE]}})), "livenessProbe"),
        (patch({"spec": {"extraEnv": {"name": VALUE}}}, "--type=merge"), "extraEnv"),
        (patch({"data": {"name": VALUE}}, target="cm/settings"), '{"name":"(hidden)"}'),
        (patch({"binaryData": {"a": VALUE}}, target="cm/settings"), "configmap/settings"),
        (f"kubectl patch cm/a -p 'data: {{a: {VALUE}}} # {VALUE}'", '{"a":"(hidden)"}'),
        (json_patch(f"{ENV}/0/value", VALUE), f"{ENV}/0/value"),
        (json_patch(ENV, [{"name": "A", "value": VALUE}]), '"name":"A"'),
        (json_patch("/spec/template/spec/containers/0/args/1", VALUE), "args/1"),
        (json_patch("/spec", container(args=[VALUE])["spec"]), '"args":["(hidden)"]'),
        (json_patch("/data/a", VALUE), "/data/a"),
        (f"kubectl set env deploy/web A={VALUE} && sleep 5", "'A=(hidden)' && sleep 5"),
    ],
)
def test_any_other_value_is_hidden_and_its_name_stays(action, kept):
    shared = of_planned(action)
    assert VALUE not in shared
    assert kept in shared


@for_each(
    "action",
    [
        "kubectl set env deployment/web DOOR_PIN=4711",
        json_patch(f"{ENV}/0/value", "4711"),
        json_patch("/spec/template/spec/containers/0/args/1", "4711"),
        patch({"data": {"args_pin": 4711}}, target="cm/settings"),
    ],
)
def test_a_short_value_is_hidden_if_its_name_suggests_a_credential_or_is_unknown(action):
    assert "4711" not in of_planned(action)


def test_the_edits_of_an_undo_show_only_harmless_values():
    env = ["spec", "template", "spec", "containers", {"name": "main"}, "env"]
    edits = [
        {"op": "restore", "path": [*env, {"name": "A"}, "value"], "was": VALUE, "value": "info"},
        {"op": "splice", "path": [*env[:-1], "args"], "index": 1, "was": [], "value": [VALUE]},
    ]
    target = {"kind": "Deployment", "name": "web"}
    undo = {
        "type": "Patch",
        "target": target,
        "patch": {"type": "json", "patch": json.dumps(edits)},
    }
    shared = shared_action(approved(request(action=None, operation=undo), plan()))
    assert VALUE not in shared
    assert '"was":"(hidden)","value":"info"' in shared


@for_each(
    ("action", "kept"),
    [
        (
            f"kubectl set env deployment/web A={VALUE} --wrong",
            "deployment/web 'A=(hidden)' --wrong",
        ),
        (f"kubectl set env deployment web-1 A='a {VALUE}", "kubectl set env deployment web-1"),
        (f"kubectl create configmap a-1 --from-literal=b={VALUE}", "create configmap a-1"),
        (f"kubectl apply -f - <<EOF\ndata:\n  a: {VALUE}\nEOF", "kubectl apply -f"),
        (f"""kubectl patch cm/a -p '{{"data": {{"a": "{VALUE}"'""", "kubectl patch cm/a -p"),
        (patch(container(enb=[{"name": "A", "value": VALUE}])), '"enb":[{"name":"A"'),
        (f"please set A of web to {VALUE} now", "please set A of web to"),
        (f"ssh root@db-1 'report {VALUE}'", "ssh root@db-1 report"),
        ("make it fast again", "make it fast again"),
    ],
)
def test_an_action_without_a_plan_keeps_only_words_that_cannot_be_values(action, kept):
    shared = shared_action(request(action=action))
    assert VALUE not in shared
    assert kept in shared


def test_notes_lose_only_the_values_of_their_commands():
    plain = "The cache was never bounded.\nssh root@gitea-1 'docker restart gitea'"
    assert shared_notes(plain) == plain
    notes = f"Run `kubectl set env deploy/web A={VALUE}` first.\nkubectl exec web-0 -- a {VALUE}"
    shared = shared_notes(notes)
    assert shared.splitlines() == [
        "Run `kubectl set env deployment/web 'A=(hidden)'` first.",
        "kubectl exec web-0 -- a '(hidden)'",
    ]
    assert shared_notes(shared) == shared
    assert VALUE not in shared_notes(f"kubectl patch cm/a -p 'data:\n  a: {VALUE}'")


async def recorded(error=None, *, in_planning=False, **spec):
    """An operator that has ended a request for an incident. The API server can reject it."""
    operator = OperatorHarness(**(UNWATCHED | {"incident": "inc-2031"} | spec))
    operator.cluster.put(workload(template={"spec": {"containers": [{"name": "main"}]}}))
    operator.incident_repository.put(incident())
    faults = [ApiError(error, code=422)] * 3 if error else []
    operator.cluster.faults["dry-run" if in_planning else "patch"] += faults
    await operator.propose()
    if operator.phase is Phase.PENDING:
        await operator.sign_it()
    return operator


@pytest.mark.slow
@for_each("error", [None, f'Invalid value: "{VALUE}"'])
@in_virtual_time
async def test_no_record_has_a_hidden_value_or_an_error_that_quotes_it(error):
    left_out = [{"lines": "1", "reason": "Variable", "command": f"A={VALUE}"}]
    steps = [{"action": f"kubectl set env deployment/web A={VALUE}"}]
    operator = await recorded(error, action=None, steps=steps, left_out=left_out)
    assert operator.phase is (Phase.FAILED if error else Phase.SUCCEEDED), operator.message
    assert (error or "") in operator.message
    assert VALUE not in repr(vars(operator.store))
    entry = await operator.entry()
    assert "A=(hidden)" in entry.title
    assert ("Blocked: Only the request has the details" in entry.content) == bool(error)
    assert bool(operator.incident_repository.playbooks) == (not error)


@in_virtual_time
async def test_an_error_of_planning_is_left_out_if_it_can_quote_a_value():
    action = patch(container(enb=[{"name": "A", "value": VALUE}]))
    operator = await recorded(f'Invalid value: "{VALUE}"', in_planning=True, action=action)
    assert VALUE in operator.message
    assert VALUE not in repr(vars(operator.store))
    assert "failed: DryRunBlocked: Only the request" in (await operator.entry()).content


@for_each(
    ("action", "error", "kept"),
    [
        ("kubectl set env deployment/web LOG_LEVEL=debug", "quota exceeded", "quota exceeded"),
        (f"kubectl set env deployment/gone A={VALUE}", None, "gone was not found"),
    ],
)
@in_virtual_time
async def test_an_error_that_cannot_quote_a_hidden_value_stays(action, error, kept):
    operator = await recorded(error, action=action)
    assert kept in (await operator.entry()).content


def test_the_description_of_an_undo_does_not_repeat_a_command():
    made = plan(parse(f"kubectl exec web-0 -n shop -- report {VALUE}"))
    step = made.steps[0].model_copy(update={"summary": f"Run report {VALUE}"})
    done = finished(approved(made=made.model_copy(update={"steps": (step,)})))
    undo = request(undoes="fix", description=f"Undoes shop/fix. {caveats(done)}")
    assert VALUE in undo.spec.description
    assert VALUE not in shared_request(undo).spec.description
