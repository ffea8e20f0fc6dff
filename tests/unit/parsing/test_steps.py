"""Where the steps in a text end."""

import pytest

from countersign.client import ClientError, split_steps
from countersign.parsing import Rejection, parse
from countersign.parsing.pasted.outline import MAX_SCRIPT
from tests.support.for_each import for_each

A, B = "kubectl cordon a", "kubectl uncordon a"


@for_each(
    "text",
    [
        f"{A} && {B}",
        f"{A}&&{B}",
        f"{A}; {B};",
        f"\ufeff{A}\r\n\r\n{B}\r\n",
        f"#!/bin/sh\n# Don't && stop \\\n  {A}\n\t\n# {A}\n{B}",
        f"{A} &&\n\n  {B}",
        f"{A} && # Next.\n{B}",
        f"{A} \\\r\n  && \\\r\n  {B}",
        f"```sh\n{A}\n{B}\n```",
    ],
)
def test_steps_end_where_commands_of_a_shell_do(text: str) -> None:
    assert split_steps(text) == [{"action": A}, {"action": B}]


@for_each(
    "action",
    [
        "kubectl exec web-0 -- sh -c 'a && b\nc'",
        'kubectl annotate pod a "note=\\" && # b"',
        "kubectl annotate pod a note=$'\\' && b'",
        "kubectl annotate pod a note=a#b\\&\\&",
        "kubectl scale deployment/web \\\n  --replicas=3",
        f"{A} # INC-42 && it's not a step",
        "- restart deployment web",
        "重啟 deployment web",
    ],
)
def test_one_action_stays_one(action: str) -> None:
    assert split_steps(f" {action}\n") == [{"action": f" {action}\n"}]
    assert split_steps(f"{action}\n{B}") == [{"action": action}, {"action": B}]


@for_each(
    ("text", "says"),
    [
        (f"{A};; {B}", "command is missing"),
        (f"{A}\n  --dry-run=client", "^Line 1: .* with a backslash"),
        (f"{A} || {B}", r'operator "\|\|".* --rollback-on-failure'),
        (f"{A} | cat && {B}", "^Action 1: .* would hide a failure"),
        (f"{A} &&& {B}", "^Action 2: "),
        (f"kubectl delete pod $(a && b)\n{B}", "^Line 1: .* substitution"),
        ("kubectl get pods\nkubectl get nodes", "changes nothing"),
        (f"{A}\nkubectl label pod a 'b\n{B}", "^Line 2: .* unclosed quote"),
        (f"{A}\n{B}\u200b", "^Line 2: .* invisible"),
        (f"{A} &&", "command is missing"),
        (f"{A}\n&& {B}", "command is missing"),
        (f"{A} && && {B}", "command is missing"),
        ("kubectl apply -f - <<EOF\n" + "a: b\n" * 20, "here-document"),
        (f"{A} && kubectl create secret generic a --from-literal=a=b", "Secrets cannot"),
        (f"{A}\n" * 11, "at most 10 steps, and this has 11"),
        ("'" * (MAX_SCRIPT + 1), "text is longer than"),
        ("# Nothing.\n\n", "The action was rejected"),
    ],
)
def test_what_is_not_a_list_of_steps_is_rejected(text: str, says: str) -> None:
    with pytest.raises(ClientError, match=says):
        split_steps(text)


def test_ten_steps_can_be_longer_than_one_action() -> None:
    long = f"kubectl annotate pod a note={'x' * 1000}"
    assert split_steps("\n".join([long] * 10)) == [{"action": long}] * 10


@for_each("text", [f"{A} && {B}", f"{A}\n{B}", f"Run `{A}` and `{B}`"])
def test_several_commands_in_one_action_point_to_steps(text: str) -> None:
    found = parse(text)
    assert isinstance(found, Rejection)
    assert "spec.steps" in found.message
