"""`kubectl run --rm -i`. tests/e2e/steps/test_tests.py compares its pod with that of kubectl."""

import json

import pytest

from countersign.client import ClientError, split_steps
from countersign.client.steps import read_steps
from countersign.errors import RejectedError
from countersign.operations.bases.manifest import TEST, read_manifest
from countersign.parsing import Rejection, parse
from countersign.parsing.rejection import TEST_FORM
from countersign.parsing.request_secrets import secret_problem
from countersign.parsing.runbook import parse_steps
from tests.support.for_each import for_each

RESTART = "kubectl rollout restart deployment/api"
SMOKE = "kubectl run smoke --rm -i --restart=Never --image=curlimages/curl -- curl -fsS http://api"


@for_each(
    "flags", ["-i", "-it", "--attach", "--stdin --tty --quiet", "-i --pod-running-timeout=2m"]
)
def test_each_way_to_attach_is_the_same_test(flags):
    test = parse(SMOKE.replace("-i ", f"{flags} "))
    assert test.is_test
    assert test == parse(SMOKE)


def test_a_client_sends_the_test_as_it_was_typed_and_needs_no_kubectl():
    assert split_steps(f"{RESTART}\n{SMOKE}") == [{"action": RESTART}, {"action": SMOKE}]


def test_the_flags_of_the_command_are_not_those_of_kubectl():
    test = parse(f"{SMOKE.replace('run', '-n shop run')} -n other --help --context=x")
    assert test.target.namespace == "shop"
    [container] = json.loads(test.manifest)["spec"]["containers"]
    assert container["args"][-4:] == ["-n", "other", "--help", "--context=x"]


@for_each(
    "text",
    [
        "curl -fsS http://api/health",
        "wget -qO- http://api/health",
        SMOKE.replace("--rm ", ""),
        SMOKE.replace("-i ", ""),
        SMOKE.replace("-i ", "-i --attach=false "),
        SMOKE.replace("--restart=Never ", ""),
        SMOKE.replace("Never", "OnFailure"),
        SMOKE.replace("smoke ", ""),
        "kubectl run shell --rm -it --restart=Never --image=busybox",
        "kubectl run shell --rm -i --restart=Never --image=busybox -- /bin/sh",
    ],
)
def test_a_near_miss_is_shown_the_form_of_a_test(text):
    for runbook in (text, f"{RESTART}\n{text}"):
        with pytest.raises(ClientError) as raised:
            split_steps(runbook)
        assert str(raised.value).endswith(TEST_FORM)


@for_each("rest", ["| grep -q ok", "| head", "|| true", "> result.txt", "< input.txt"])
def test_shell_syntax_cannot_change_what_decides(rest):
    with pytest.raises(ClientError):
        split_steps(f"{RESTART}\n{SMOKE} {rest}")


@for_each(
    "flag",
    [
        "--expose",
        "--leave-stdin-open",
        "--dry-run=client",
        "--as=root",
        "--env=NAME",
        "--overrides=[1]",
        "--overrides='{a'",
        "--override-type=json --overrides={}",
    ],
)
def test_a_flag_that_cannot_take_effect_is_rejected(flag):
    assert isinstance(parse(SMOKE.replace("-i ", f"-i {flag} ")), Rejection)


def test_a_password_in_a_test_is_rejected():
    assert "PGPASSWORD" in secret_problem(
        {"action": SMOKE.replace("-i ", "-i --env PGPASSWORD=x1 ")}
    )


@for_each(
    ("kind", "policy", "others"),
    [("Pod", "OnFailure", 0), ("Job", "Never", 0), ("Pod", "Never", 1)],
)
def test_only_a_single_pod_that_is_never_restarted_can_be_marked_as_a_test(kind, policy, others):
    metadata = {"name": "smoke", "annotations": {TEST: "true"}}
    pod = {
        "apiVersion": "v1",
        "kind": kind,
        "metadata": metadata,
        "spec": {"restartPolicy": policy},
    }
    other = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}}
    with pytest.raises(RejectedError):
        read_manifest("\n".join(map(json.dumps, [pod, *[other] * others])))


@for_each(
    "program",
    [
        "sudo kubectl",
        "microk8s kubectl",
        "microk8s.kubectl",
        "minikube kubectl --",
        "/usr/bin/kubectl",
    ],
)
def test_commands_that_generate_a_manifest_accept_every_name_of_kubectl(program):
    [step] = read_steps([f"{program} create configmap flags --from-literal=mode=safe"]).steps
    assert json.loads(step.meaning.manifest)["data"] == {"mode": "safe"}
    assert parse(SMOKE.replace("kubectl", program)) == parse(SMOKE)


@for_each(
    ("command", "seconds"),
    [
        ("kubectl drain worker-1 --timeout=30m", 1800),
        ("oc adm drain worker-1 --timeout 10s", 10),
        ("kubectl delete pod web-0 --timeout=1m30s", 90),
        ("kubectl drain worker-1 --timeout=0s", None),
        ("kubectl scale deploy/web --replicas=1 --timeout=10s", None),
    ],
)
def test_a_drain_or_deletion_has_the_timeout_that_it_names(command, seconds):
    [action] = parse_steps([command])
    assert action.own_timeout == seconds


def overridden(container, flags="", command=" -- curl -fsS http://api"):
    overrides = json.dumps({"spec": {"containers": [{"name": "smoke"} | container]}})
    start = SMOKE.partition(" -- ")[0].replace("-i ", "-it ")
    return parse(f"{start} {flags} --overrides='{overrides}'{command}")


@for_each(
    ("container", "flags"),
    [
        ({"image": "curl", "securityContext": {"runAsUser": 1}}, ""),
        ({"args": ["true"]}, "--override-type=strategic"),
        ({"name": "other", "image": "curl"}, "--override-type=strategic"),
    ],
)
def test_overrides_cannot_drop_the_command(container, flags):
    assert "--override-type=strategic" in overridden(container, flags).message


def test_the_command_can_be_in_the_overrides_unless_it_is_a_shell():
    assert overridden({"command": ["curl", "-f", "http://api"]}, command="").is_test
    assert overridden({"command": ["sh"]}, command="").rejected == "interactive"
    assert "must be lists" in overridden({"command": "curl"}, command="").message


def test_a_test_on_a_named_node_is_led_to_a_node_selector():
    test = parse(SMOKE.replace("-i ", """-i --overrides='{"spec":{"nodeName":"a"}}' """))
    with pytest.raises(RejectedError, match="set nodeSelector"):
        read_manifest(test.manifest)


def test_a_backslash_that_folded_yaml_has_left_is_rejected() -> None:
    test = "kubectl run smoke --rm -i --restart=Never --image=curl -- curl -f"
    assert "Write action: | instead" in parse(f"{test} \\ http://api/health").message
    assert parse(f"{test} my\\ file") == parse(f"{test} 'my file'")
