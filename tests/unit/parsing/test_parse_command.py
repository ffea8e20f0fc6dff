"""``countersign parse``: what scripts read."""

import json

import pytest
from typer.testing import CliRunner

from countersign.cli.app import app


@pytest.fixture
def run():
    return lambda *args, **kwargs: CliRunner().invoke(app, ["parse", *args], **kwargs)


def test_an_operation_is_printed_flat_and_in_camel_case(run):
    result = run("kubectl scale deploy/web --replicas=3 --current-replicas=2")
    assert result.exit_code == 0
    assert json.loads(result.stdout) == {
        "operation": "Scale",
        "kind": "Deployment",
        "name": "web",
        "namespace": None,
        "replicas": 3,
        "currentReplicas": 2,
    }


def test_a_rejection_is_printed_and_the_exit_status_is_two(run):
    result = run("不要重启 web 部署")
    assert result.exit_code == 2
    assert json.loads(result.stdout)["refused"] == "unsupported"
    assert "不要" in result.stdout


def test_actions_for_other_programs_are_printed_with_status_two(run):
    result = run("ssh worker-1 reboot")
    assert result.exit_code == 2
    printed = json.loads(result.stdout)
    assert "kubectl exec -n bastion bastion-0 -- ssh worker-1 reboot" in printed.pop("unsupported")
    assert printed == {
        "operation": "SSH",
        "kind": "Host",
        "name": "worker-1",
        "namespace": None,
        "command": "reboot",
    }


def test_each_line_of_standard_input_gets_one_line_of_output(run):
    lines = [
        '{"action": "kubectl rollout restart deploy/web", "source": "x"}',
        '{"action": "kubectl --context live cordon worker-1"}',
        '{"action": "kubectl get pods"}',
        '{"action": 7}',
        "[]",
        "not json",
        "",
        "[" * 100_000,
    ]
    result = run("--jsonl", input="\ufeff" + "\n".join(lines) + "\n")
    assert result.exit_code == 0
    printed = [json.loads(line) for line in result.stdout.splitlines()]
    assert printed[0] == {
        "operation": "RestartRollout",
        "kind": "Deployment",
        "name": "web",
        "namespace": None,
    }
    assert printed[1]["context"] == "live"
    assert [line["refused"] for line in printed[2:]] == ["read-only", *["malformed"] * 5]


def test_parse_takes_either_a_text_or_jsonl(run):
    assert run().exit_code == 2
    assert run("restart deployment web", "--jsonl").exit_code == 2
