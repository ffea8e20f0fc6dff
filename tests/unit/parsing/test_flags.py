"""kubectl flags are read as kubectl reads them, or rejected with what to write instead."""

from countersign.operations.model.operation import Operation
from countersign.parsing import parse
from countersign.parsing.rejection import Rejection, RejectionClass
from tests.support.for_each import for_each
from tests.support.objects.refused_flags import REFUSED

COMMANDS = (
    "kubectl rollout undo deploy/web",
    "kubectl set env deploy/web A=1",
    "kubectl delete pod web-0",
    "kubectl drain worker-1",
    "kubectl create job a --from=cronjob/b",
)


@for_each(
    "flag",
    [
        "--dry-run=none", "--all=false", "--all-namespaces=false", "-A=false", "--list=0", "--local=f", "--recursive=F",
        "--interactive=false", "--disable-eviction=False", "--record=false", "--help=false",
        "--allow-missing-template-keys=true", "--show-managed-fields", "--template='{{.kind}}'", "--cache-dir /tmp/x",
        "--warnings-as-errors", "--match-server-version=false", "--log-flush-frequency=5s", "--profile none", "--validate=strict",
        "--request_timeout=5s", "-i=true", "-qv=6",
    ],
)  # fmt: skip
def test_a_flag_that_is_off_or_only_changes_the_output_changes_nothing(flag: str) -> None:
    for command in COMMANDS:
        assert parse(f"{command} {flag}") == parse(command), command


@for_each(
    ("written", "plain"),
    [
        ("drain a --ignore_daemonsets", "drain a --ignore-daemonsets"),
        ("delete pod a -n=shop", "delete pod a --namespace=shop"),
        ("delete pod -l=app=web", "delete pod --selector app=web"),
        ("delete pod -lapp=web", "delete pod --selector app=web"),
        ("exec a -itc=app -- date", "exec a --container=app -- date"),
        ("exec a -i=false -tcapp -- date", "exec a --container=app -- date"),
        ("delete pod a --force=T --grace-period 0", "delete pod a --force --grace-period=0"),
    ],
)
def test_flags_are_read_in_every_form_that_kubectl_takes(written: str, plain: str) -> None:
    outcome = parse(f"kubectl {written}")
    assert isinstance(outcome, Operation), outcome
    assert outcome == parse(f"kubectl {plain}")


@for_each(("command", "rejected", "advice"), REFUSED)
def test_rejections_suggest_what_to_write_instead(command: str, rejected: str, advice: str) -> None:
    outcome = parse(f"kubectl {command}")
    assert isinstance(outcome, Rejection), outcome
    assert (outcome.rejected, advice in outcome.message) == (RejectionClass(rejected), True), (
        outcome
    )


@for_each(
    "command",
    [
        "set image deploy/web {}=web:2", "set image deploy/web web={}", "taint node a {}:NoSchedule", "taint node a k={}:NoSchedule",
        "taint node a k={}:NoSchedule-", "taint node a {}-", "create job {} --from=cronjob/a", "patch svc a -p {}",
        "annotate pod a {}=b", "label pod a b={}", "set env deploy/web {}=b",
    ],
)  # fmt: skip
def test_rejections_do_not_mention_fields_of_operations(command: str) -> None:
    for value in ("''", "'a b'", "-A-", "\u00fc", "a" * 600, "9" * 70):
        outcome = parse(f"kubectl {command.format(value)}")
        if isinstance(outcome, Rejection):
            assert "hould" not in outcome.message, outcome
            assert "." not in outcome.message.split()[0], outcome
    many = " ".join(f"k{number}=b" for number in range(33))
    outcome = parse(f"kubectl annotate pod a {many}")
    assert isinstance(outcome, Rejection)
    assert outcome.message == "More than 32 are given. Use several requests."
