"""New requests: from texts, parts and files, and to undo others."""

from typing import Any

import pytest
import yaml

from countersign.client import actions, proposals
from countersign.client.errors import ClientError
from countersign.cluster.connection import Call
from countersign.errors import ApiError
from countersign.operations.model.operation import Operation
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.objects.builders import NOW, item, pending, plan_step, scaled_back
from tests.support.objects.manifests import MANIFESTS

# --- Sending --------------------------------------------------------------------------------------


async def test_the_requester_is_filled_in_if_the_server_does_not_set_it() -> None:
    empty = ApiError("… denied request: spec.requestedBy is empty. Put …", code=422)
    who = {"status": {"userInfo": {"username": "agent"}}}
    server = Server(empty, who, item())
    await proposals.propose(server.client, {"metadata": {}, "spec": {"action": "x"}})
    assert server.calls[2].body["spec"]["requestedBy"] == "agent"
    alone = ApiError("… spec.submittedBy says who created a request for erin, so …", code=403)
    server = Server(alone, who, item())
    await proposals.propose(server.client, {"metadata": {}, "spec": {"requestedBy": "erin"}})
    assert server.calls[2].body["spec"] == {"requestedBy": "erin", "submittedBy": "agent"}
    other = Server(ApiError("no", code=403))
    with pytest.raises(ApiError, match="no"):
        await proposals.propose(other.client, {"metadata": {}, "spec": {"action": "x"}})


async def test_an_equal_open_request_is_found_however_it_is_written() -> None:
    spec = {"action": "scale deployment web to 5 replicas"}
    other = item(name="other", spec={"action": "kubectl scale deployment/web --replicas=4"})
    server = Server({"items": [item(), other]})
    same = await proposals.find_same(server.client, {"metadata": {}, "spec": spec})
    assert same is not None
    assert same.metadata.name == "scale-web"
    dry_run = {"metadata": {}, "spec": spec | {"dryRun": True}}
    assert await proposals.find_same(Server().client, dry_run) is None


RESTART: dict[str, Any] = {"action": "restart deployment web"}
OPEN = {"requestedBy": "agent", **RESTART, "description": "OOM.", "confidence": 0.5}
SCALE = {"action": "scale deployment web to 5 replicas"}
STEPS = {"requestedBy": "agent", "action": None, "steps": [RESTART, SCALE]}
ONCE_MORE: dict[str, tuple[dict[str, Any], dict[str, Any], dict[str, Any], bool]] = {
    "the same for another reason": (OPEN, {}, {"description": "Slow.", "confidence": 1}, False),
    "with what is the default anyway": (OPEN, {}, {"verify": {"enabled": True}}, False),
    "with a name": (OPEN, {"name": "again"}, {}, True),
    "at another time": (OPEN, {}, {"notBefore": "2026-12-01T22:00:00Z"}, True),
    "as another account": (OPEN, {}, {"serviceAccountName": "other"}, True),
    "as one step": (OPEN, {}, {"action": None, "steps": [RESTART]}, False),
    "with more steps": (OPEN, {}, {"action": None, "steps": [RESTART, SCALE]}, True),
    "the same steps": (STEPS, {}, {"action": None, "steps": [RESTART, SCALE]}, False),
    "in another order": (STEPS, {}, {"action": None, "steps": [SCALE, RESTART]}, True),
    "with a rollback": (OPEN, {}, {"rollbackOnFailure": True}, True),
    "as an undo": (OPEN, {}, {"undoes": "scale-up"}, True),
    "as the same undo": (OPEN | {"undoes": "scale-up"}, {}, {"undoes": "scale-up"}, False),
    "somebody else's": (OPEN | {"requestedBy": "bob"}, {}, {}, True),
    "one that is being cancelled": (OPEN | {"cancelled": True}, {}, {}, True),
    "a dry run": (OPEN | {"dryRun": True}, {}, {}, True),
}


@for_each("what", ONCE_MORE)
async def test_an_equal_open_request_of_the_user_is_returned(what: str) -> None:
    there, metadata, spec, is_new = ONCE_MORE[what]

    def answer(call: Call) -> Any:
        if call.method == "GET":
            return {"items": [item(name="first", spec=there)]}
        return {"status": {"userInfo": {"username": "agent"}}} if "self" in call.path else item()

    server = Server(*[answer] * 4)
    body = {"metadata": metadata, "spec": RESTART | spec}
    proposal = await proposals.propose_once(server.client, body)
    assert proposal.created is is_new
    assert proposal.item["metadata"]["name"] == ("scale-web" if is_new else "first")
    if what in ("with a name", "at another time", "somebody else's"):
        assert proposal.other is not None
        assert proposal.other.metadata.name == "first"


@for_each(
    ("code", "phase", "says"),
    [
        (422, "Succeeded", "is Succeeded and can no longer be cancelled"),
        (422, "Executing", "^no$"),
        (403, "Succeeded", "^no$"),
    ],
)
async def test_a_rejected_cancellation_is_explained_by_the_end_of_the_request(
    code: int, phase: str, says: str
) -> None:
    server = Server(item(), ApiError("no", code=code), item(phase=phase))
    with pytest.raises((ApiError, ClientError), match=says):
        await proposals.cancel(server.client, "scale-web")


# --- Proposing ------------------------------------------------------------------------------------


@for_each(
    ("text", "stem", "namespace"),
    [
        ("kubectl rollout restart deployment/web -n shop", "restart-web", "shop"),
        ("kubectl set image deployment/web main=a:1", "set-image-web", None),
        ("kubectl delete pod web-0", "delete-pod-web-0", None),
        ("kubectl scale deployment/a.b --replicas=1", "scale-a-b", None),
        ("kubectl scale deployment/" + "x" * 100 + " --replicas=1", "scale-" + "x" * 42, None),
    ],
)
def test_names_and_namespaces_come_from_the_action(
    text: str, stem: str, namespace: str | None
) -> None:
    metadata = proposals.request_body(actions.from_text(text), {})["metadata"]
    assert metadata["generateName"] == f"{stem}-"
    assert metadata.get("namespace") == namespace


def test_actions_that_cannot_be_parsed_are_rejected() -> None:
    with pytest.raises(ClientError, match="The action was rejected: "):
        actions.from_text("kubectl get pods")


def test_an_operation_can_be_typed_as_flags() -> None:
    typed = actions.from_parts("scale", ["shop/deploy/web"], ["replicas=5"])
    assert typed.to_json() == {
        "type": "Scale",
        "target": {"kind": "Deployment", "name": "web", "namespace": "shop"},
        "scale": {"replicas": 5},
    }
    labels = actions.from_parts("Label", ["pod/a", "pod/b"], ["set.team=2", "remove=[old]"])
    assert [each.name for each in labels.all_targets] == ["a", "b"]
    assert labels.to_json()["label"] == {"set": {"team": "2"}, "remove": ["old"]}
    note = actions.from_parts("Annotate", ["pod/a"], ["set.note={a: 1}"])
    assert note.to_json()["annotate"] == {"set": {"note": "{a: 1}"}}
    assert actions.from_parts("restart-rollout", ["sts/db"], []).type == "RestartRollout"


@for_each(
    ("type_", "targets", "given", "says"),
    [
        ("Reboot", [], [], "Unknown operation 'Reboot'"),
        ("Scale", ["web"], [], "expected KIND/NAME"),
        ("Scale", ["unicorn/web"], [], "expected KIND/NAME"),
        ("Scale", ["a/b/deploy/web"], [], "expected KIND/NAME"),
        ("Scale", ["deploy/web"], ["replicas"], "expected KEY=VALUE"),
        ("Scale", ["deploy/web"], ["replicas=many"], "This is not a valid Scale: scale.replicas"),
        ("Scale", ["deploy/web"], ["replica=5"], "no parameter 'replica', only replicas, current"),
        ("Scale", ["deploy/web"], ["replicas=1", "replicas.b=2"], "is already set"),
        ("Scale", ["deploy/web"], ["replicas={"], "not valid YAML"),
        ("Scale", [], ["replicas=1"], "--target KIND/NAME"),
        (
            "Exec",
            ["pod/a"],
            ["command=id"],
            r"be a valid list\. For example: --with 'command=\[\"date",
        ),
        ("CordonNode", ["node/a"], ["x=1"], "takes no parameters"),
        ("CordonNode", ["deploy/a"], [], "works on Node only"),
    ],
)
def test_flags_that_do_not_fit_are_rejected(
    type_: str, targets: list[str], given: list[str], says: str
) -> None:
    with pytest.raises(ClientError, match=says):
        actions.from_parts(type_, targets, given)


def test_an_operation_with_an_unknown_field_is_rejected_unless_that_is_empty() -> None:
    body = {"type": "Scale", "target": {"kind": "Deployment", "name": "web"}}
    given = actions.from_json(body | {"scale": {"replicas": 5}, "zone": None})
    assert given.parameters.replicas == 5
    with pytest.raises(ClientError, match=r"valid Scale: it has no field scale\.replica\."):
        actions.from_json(body | {"scale": {"replicas": 5, "replica": 5, "x": 1}})


@for_each(
    ("text", "says"),
    [
        ("a: [", "line 2, column 1 cannot be read"),
        ("kind: List\nitems: [{metadata: &m {uid: a}}, {metadata: *m}]", "A List must have"),
        ("", "nothing to propose"),
        ("a: 1\n---\nb: 2", "with the keys a has no kind"),
        ("apiVersion: v1\nkind: ApprovalRequest", "apiVersion: countersign.dev/v1alpha1"),
        ("apiVersion: v1\nkind: ConfigMap", "ConfigMap has no metadata"),
        ("[{apiVersion: v1, kind: ConfigMap}]", "A document of the manifest is not a mapping"),
        (
            "{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {b: Yw==}}",
            "Secret a has data, which anyone who can read this request would see",
        ),
        ("apiVersion: countersign.dev/v1alpha1\nkind: ApprovalRequest\nspec: 1", "spec must be"),
        ("apiVersion: countersign.dev/v1alpha1\nkind: ApprovalRequest", "spec is empty"),
    ],
)
def test_a_file_that_holds_something_else_is_rejected(text: str, says: str) -> None:
    with pytest.raises(ClientError, match=says):
        actions.from_file(text)


@for_each(
    "text",
    [
        "# Repair\nkubectl scale deploy/web --replicas=2\nkubectl rollout status deploy/web",
        "set -e\nkubectl apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nEOF",
        "kubectl patch deploy/web -p 'spec: 1'",
    ],
)
def test_a_runbook_in_a_file_gets_the_command_that_proposes_its_text(text: str) -> None:
    with pytest.raises(ClientError) as error:
        actions.from_file(text)
    assert str(error.value).endswith('kubectl countersign propose "$(cat FILE)"')


def test_a_broken_manifest_that_contains_a_script_is_not_taken_for_a_runbook() -> None:
    with pytest.raises(ClientError, match=r"write plain YAML or JSON\.$"):
        actions.from_file("kind: Job\nscript: |\n  kubectl get pods\nspec: [")


def test_objects_in_a_file_are_proposed_to_be_applied() -> None:
    one = "{apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: shop}}"
    body = actions.from_file(one)
    assert body["metadata"] == {"generateName": "apply-web-", "namespace": "shop"}
    assert body["spec"]["operation"] == {"type": "Apply", "apply": {"manifest": one}}
    forced = actions.from_file(f"{one}\n---\n{one.replace('web', 'api')}", force_conflicts=True)
    assert forced["spec"]["operation"]["apply"]["forceConflicts"] is True


def test_a_file_can_be_what_kubectl_get_has_written() -> None:
    live = """\
apiVersion: v1
kind: ConfigMap
metadata:
  name: web
  uid: 1b9c2d3e
  resourceVersion: "42"
  annotations: {countersign.dev/executed: x, note: "yes"}
data: {顏色: blue, zip: "0123"}
"""
    manifest = actions.from_file(live)["spec"]["operation"]["apply"]["manifest"]
    assert yaml.safe_load(manifest) == {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": "web", "annotations": {"note": "yes"}},
        "data": {"顏色": "blue", "zip": "0123"},
    }
    assert "顏色" in manifest


def test_a_request_in_a_file_forces_nothing() -> None:
    text = (MANIFESTS / "samples" / "approvalrequest.yaml").read_text()
    with pytest.raises(ClientError, match="--force-conflicts requires a file with objects"):
        actions.from_file(text, force_conflicts=True)


def test_the_sample_request_can_be_proposed() -> None:
    body = actions.from_file((MANIFESTS / "samples" / "approvalrequest.yaml").read_text())
    assert body["metadata"]["name"] == "restart-web"


# --- Undoing --------------------------------------------------------------------------------------


def finished(**status: Any) -> dict[str, Any]:
    """A status with a result."""
    result = {"durationMilliseconds": 1, "message": "done", "changed": True}
    return {"result": result | status.pop("result", {}), **status}


def several(*steps: dict[str, Any], results: list[dict[str, Any]]) -> Any:
    """A finished request of several steps."""
    plan = item()["status"]["plan"] | {"steps": list(steps)}
    return pending(phase="Failed", status=finished(plan=plan, result={"steps": results}))


def done(name: str, *, changed: bool = True) -> dict[str, Any]:
    """The result of a step."""
    outcome = "Succeeded" if changed else "NotRun"
    return {"target": f"Deployment/{name}", "outcome": outcome, "changed": changed}


def test_one_step_is_undone_by_the_recorded_operation() -> None:
    past = pending(phase="Succeeded", status=finished(undo=scaled_back()))
    assert proposals.undo_operations(past) == (Operation.model_validate(scaled_back()),)


def test_several_steps_are_undone_in_reverse_order() -> None:
    names = ("a", "b", "c")
    steps = [plan_step(name, undo=scaled_back(name, 2 if name == "c" else 3)) for name in names]
    past = several(*steps, results=[done(name) for name in names])
    first, second = proposals.undo_operations(past)
    assert first == Operation.model_validate(scaled_back("c", 2))
    assert [each.name for each in second.all_targets] == ["b", "a"]
    assert second.parameters.replicas == 3


NONE: dict[str, Any] = {"items": []}


def scaled(count: int) -> Any:
    """A request that has scaled so many objects, each from another number of replicas."""
    names = [f"w{at}" for at in range(count)]
    steps = [plan_step(name, undo=scaled_back(name, at)) for at, name in enumerate(names)]
    return several(*steps, results=[done(name) for name in names])


def sent(server: Server) -> list[tuple[str, int]]:
    """The name and the number of steps of each request that was sent."""
    bodies = [call.body for call in server.calls if call.method == "POST"]
    return [(each["metadata"]["name"], len(each["spec"].get("steps", ()))) for each in bodies]


@for_each(("count", "requests"), [(2, [("back", 2)]), (12, [("back-1", 10), ("back-2", 2)])])
async def test_several_operations_are_undone_as_steps(count: int, requests: list[Any]) -> None:
    server = Server(*[NONE, NONE, item()] * len(requests))
    await proposals.undo(server.client, scaled(count), None, "back")
    assert sent(server) == requests


def sequence(*steps: dict[str, Any], changed: list[bool | None], rolled_back: list[int]) -> Any:
    """A failed request with a plan of format 3."""

    def record(step: int, has_changed: bool | None) -> dict[str, Any]:
        return {"step": step, "state": "Succeeded", "startedAt": NOW, "changed": has_changed}

    progress = {
        "writer": "w",
        "steps": [record(*each) for each in enumerate(changed)],
        "rollback": [record(each, True) for each in rolled_back],
    }
    plan = item()["status"]["plan"] | {"steps": [each | {"format": 3} for each in steps]}
    return pending(phase="Failed", status=finished(plan=plan, progress=progress))


async def test_an_undo_names_the_steps_that_it_leaves_out() -> None:
    steps = (plan_step("a", undo=scaled_back("a")), plan_step("b"))
    server = Server(NONE, NONE, item())
    await proposals.undo(server.client, sequence(*steps, changed=[True] * 2, rolled_back=[]), "No.")
    spec = server.calls[-1].body["spec"]
    assert spec["operation"]["target"]["name"] == "a"
    assert spec["description"] == f"No. These steps cannot be undone: {steps[1]['summary']}."


def test_only_steps_that_were_not_rolled_back_are_undone() -> None:
    steps = [plan_step(name, undo=scaled_back(name)) for name in "ab"]
    past = sequence(*steps, changed=[True, True], rolled_back=[1])
    assert [each.one.name for each in proposals.undo_operations(past)] == ["a"]
    alone = sequence(steps[0], changed=[True], rolled_back=[])
    assert len(proposals.undo_operations(alone)) == 1


@for_each(
    ("changed", "rolled_back", "says"),
    [
        ([True, False], [0], "was rolled back: there is nothing left to undo"),
        ([False, None], [], "unknown whether step 2"),
        ([True, True], [0], "No operation undoes this"),
    ],
)
def test_steps_that_cannot_be_undone_are_explained(
    changed: list[bool | None], rolled_back: list[int], says: str
) -> None:
    steps = (plan_step("a", undo=scaled_back("a")), plan_step("b"))
    with pytest.raises(ClientError, match=says):
        proposals.undo_operations(sequence(*steps, changed=changed, rolled_back=rolled_back))


def test_only_steps_that_changed_something_are_undone() -> None:
    steps = [plan_step("a", undo=scaled_back("a")), plan_step("b")]
    past = several(*steps, results=[done("a"), done("b", changed=False)])
    assert [each.one.name for each in proposals.undo_operations(past)] == ["a"]


def test_a_restart_cannot_be_undone_but_a_rollback_is_suggested() -> None:
    restart = plan_step("web") | {
        "operation": {"type": "RestartRollout", "target": {"kind": "Deployment", "name": "web"}},
        "changes": [{"field": "spec.template.metadata.annotations[restartedAt]", "after": "now"}],
    }
    with pytest.raises(ClientError, match="propose: kubectl rollout undo deployment/web"):
        proposals.undo_operations(several(restart, results=[]))


@for_each(
    ("past", "says"),
    [
        (pending(), "nothing to undo yet"),
        (pending(phase="Denied"), "has changed nothing"),
        (pending(phase="Succeeded", status=finished(result={"changed": False})), "changed nothing"),
        (pending(phase="Succeeded", status=finished()), "No operation undoes this: Scale"),
        (several(plan_step("a"), plan_step("b"), results=[done("a")]), "No operation undoes this"),
    ],
)
def test_what_cannot_be_undone_is_rejected(past: Any, says: str) -> None:
    with pytest.raises(ClientError, match=says):
        proposals.undo_operations(past)


@for_each(
    ("phase", "error"),
    [
        ("Pending", "is not running"),
        ("Succeeded", "is not running"),
    ],
)
async def test_a_request_that_is_not_running_is_not_canceled_in_order_to_keep_it(
    phase: str, error: str
) -> None:
    def answer(call: Call) -> dict[str, Any]:
        if call.path.endswith("/selfsubjectreviews"):
            return {"status": {"userInfo": {"username": "alice"}}}
        return item(status={"phase": phase})

    server = Server(answer, answer)
    with pytest.raises(ClientError, match=error):
        await proposals.cancel(server.client, "scale-web", keep=True)
    assert "PATCH" not in [call.method for call in server.calls]
