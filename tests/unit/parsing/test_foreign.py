"""Actions that are understood but cannot be executed here."""

import pytest

from countersign.operations.model.operation import Operation
from countersign.parsing import Foreign, parse
from countersign.parsing.rejection import MAX_MESSAGE, Rejection, RejectionClass
from tests.support.for_each import for_each

ELSEWHERE = [
    ("ssh worker-1 reboot", {"operation": "SSH", "kind": "Host", "name": "worker-1", "namespace": None, "command": "reboot"}),
    (
        "ssh -p 1 -i ~/.ssh/id -o StrictHostKeyChecking=no ops@10.0.0.7 -- sudo systemctl restart kubelet",
        {"operation": "SSH", "kind": "Host", "name": "10.0.0.7", "namespace": None, "user": "ops", "port": 1, "command": "sudo systemctl restart kubelet"},
    ),
    (
        "`ssh -tl root db-1 'systemctl restart postgresql; uptime'`",
        {"operation": "SSH", "kind": "Host", "name": "db-1", "namespace": None, "user": "root", "command": "systemctl restart postgresql; uptime"},
    ),
    ("helm rollback web", {"operation": "HelmRollback", "kind": "HelmRelease", "name": "web", "namespace": None, "revision": None}),
    ("helm rollback web 0 --wait", {"operation": "HelmRollback", "kind": "HelmRelease", "name": "web", "namespace": None, "revision": None}),
    (
        "helm -n shop rollback web 3 --timeout 5m",
        {"operation": "HelmRollback", "kind": "HelmRelease", "name": "web", "namespace": "shop", "revision": 3},
    ),
    (
        "helm rollback web 3 --kube-context=live",
        {"operation": "HelmRollback", "kind": "HelmRelease", "name": "web", "namespace": None, "revision": 3, "context": "live"},
    ),
    ("kubectl apply -f web.yaml", {"operation": "Apply", "kind": None, "name": None, "namespace": None, "manifest": "web.yaml"}),
    (
        "kubectl -n shop apply -f https://example.com/a/web.yaml --server-side --force-conflicts",
        {"operation": "Apply", "kind": None, "name": None, "namespace": "shop", "manifest": "https://example.com/a/web.yaml", "forceConflicts": True},
    ),
    ("oc apply -k overlays/live", {"operation": "Apply", "kind": None, "name": None, "namespace": None, "manifest": "overlays/live"}),
    (
        "kubectl --context live delete pod web-0",
        {"operation": "DeletePod", "kind": "Pod", "name": "web-0", "namespace": None, "context": "live"},
    ),
    (
        "kubectl rollout undo deploy/web --kubeconfig ~/.kube/live --context=eu",
        {"operation": "RollbackRollout", "kind": "Deployment", "name": "web", "namespace": None, "revision": None, "kubeconfig": "~/.kube/live", "context": "eu"},
    ),
]  # fmt: skip


@for_each(("text", "described"), ELSEWHERE)
def test_actions_for_other_programs_and_clusters_are_only_described(text, described):
    outcome = parse(text)
    assert isinstance(outcome, Foreign), outcome
    assert outcome.described == described
    assert (
        "Countersign" in outcome.message
        or "here" in outcome.message
        or "cluster" in outcome.message
    )


@pytest.mark.parametrize(
    ("text", "command"),
    [
        ("ssh root@host 'docker restart gitea'", "ssh root@host docker restart gitea"),
        ("ssh root@host docker restart gitea", "ssh root@host docker restart gitea"),
        ("ssh -tl root db-1 'uptime; reboot'", "ssh root@db-1 'uptime; reboot'"),
        ("ssh -p 2222 -i ~/.ssh/id ops@10.0.0.7 -- sudo reboot", "ssh -p 2222 ops@10.0.0.7 sudo reboot"),
        ("ssh -o StrictHostKeyChecking=no db-1 reboot", "ssh db-1 reboot"),
        ("ssh db-1 \"echo '\\$HOME  x' > /tmp/a\"", "ssh db-1 \"echo '\\$HOME  x' > /tmp/a\""),
        ("ssh db-1 grep -r 'to' /etc", "ssh db-1 grep -r 'to' /etc"),
    ],
)  # fmt: skip
def test_the_rejection_of_ssh_suggests_a_command_on_a_bastion(text, command):
    outcome = parse(text)
    assert isinstance(outcome, Foreign)
    suggested = f"kubectl exec -n bastion bastion-0 -- {command}"
    assert outcome.message.endswith(f"write {suggested}")
    operation = parse(suggested)
    assert isinstance(operation, Operation)
    assert operation.one.name == "bastion-0"
    # A shell on the host gets the same text: ssh joins its arguments by spaces.
    program, *arguments = operation.parameters.command
    host = next(i for i, each in enumerate(arguments) if outcome.described["name"] in each)
    assert (program, " ".join(arguments[host + 1 :])) == ("ssh", outcome.described["command"])


def test_a_command_too_long_for_a_message_is_not_cut_off():
    short = parse("ssh db-1 echo ")
    assert isinstance(short, Foreign)
    command = "ssh db-1 echo " + "a" * (MAX_MESSAGE - len(short.message) - 1)
    for text, suggested in {command: command, command + "a": "ssh HOST COMMAND"}.items():
        outcome = parse(text)
        assert isinstance(outcome, Foreign)
        assert outcome.message.endswith(f"write kubectl exec -n bastion bastion-0 -- {suggested}")


@for_each(
    ("text", "rejected"),
    [
        ("ssh worker-1", "interactive"),
        ("ssh -t worker-1 bash", "interactive"),
        ("ssh worker-1 sudo -i", "interactive"),
        ("ssh -J bastion worker-1 reboot", "unsupported"),
        ("ssh -o ProxyCommand='nc x 1' worker-1 reboot", "unsupported"),
        ("ssh -p x worker-1 reboot", "malformed"),
        ("ssh -p 22 -p 23 worker-1 reboot", "unsupported"),
        ("ssh -l a b@worker-1 reboot", "unsupported"),
        ("ssh ssh://worker-1 reboot", "unsupported"),
        ("ssh worker-1 reboot; ls", "compound"),
        ("ssh worker-1 echo 你好", "ambiguous"),
        ("ssh", "unsupported"),
        ("helm rollback", "unsupported"),
        ("helm rollback web x", "malformed"),
        ("helm rollback web 1 2", "unsupported"),
        ("helm rollback web 1 --force", "unsupported"),
        ("helm rollback web 1 --dry-run", "unsupported"),
        ("helm rollback web 1 -n a -n b", "unsupported"),
        ("helm uninstall web", "unsupported"),
        ("kubectl apply", "no-target"),
        ("kubectl apply web.yaml", "malformed"),
        ("kubectl apply -f a.yaml -f b.yaml", "ambiguous"),
        ("kubectl apply -f -", "unsupported"),
        ("kubectl apply -f a.yaml --prune", "unsupported"),
        ("kubectl apply -f a.yaml -R", "unsupported"),
        ("kubectl apply -f a.yaml --dry-run=server", "read-only"),
        ("cat a.yaml | kubectl apply -f -", "unsupported"),
        ("kubectl --context a --context b delete pod web-0", "ambiguous"),
        ("kubectl --context= delete pod web-0", "malformed"),
        ("kubectl --context live get pods", "read-only"),
        ("kubectl --context live --as=root delete pod web-0", "unsupported"),
        ("kubectl --cluster live delete pod web-0", "unsupported"),
        ("do not run `ssh worker-1 reboot`", "ambiguous"),
        ("Run `kubectl --context live delete pod web-0` tomorrow", "ambiguous"),
    ],
)
def test_actions_for_other_clusters_follow_the_same_rules(text, rejected):
    outcome = parse(text)
    assert isinstance(outcome, Rejection), outcome
    assert outcome.rejected is RejectionClass(rejected), outcome


def test_a_message_is_bounded():
    with pytest.raises(ValueError, match="400"):
        Foreign({}, "x" * 401)


def test_only_a_helm_rollback_gets_the_advice_about_rollout_undo() -> None:
    assert "undo" not in parse("helm install web chart").message
    text = "helm rollback web 1"
    assert "restores only the pod template, not ConfigMaps" in parse(text).message
