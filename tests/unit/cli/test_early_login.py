"""Which command lines may log in before their options are parsed."""

import shlex

import typer.main

from countersign.cli.plugin.app import create_app
from countersign.cli.plugin.early_login import COMMANDS, OPTIONS, uses_current_context
from tests.support.for_each import for_each


@for_each(
    "command",
    [
        "list",
        "list -A --to-sign",
        "show web --namespace=shop -o wide",
        "approve web -y -m 'Looks good.' --as bob",
        "propose 'kubectl scale deployment/web --replicas=3' --wait",
    ],
)
def test_an_everyday_command_logs_in_early(command):
    assert uses_current_context(shlex.split(command))


@for_each(
    "command",
    [
        "",
        "--context production list",
        "list --context=production",
        "list --kubeconfig other",
        "list --all-clusters",
        "show web --cluster-name production",
        "show web -h",
        "show web --namspace shop",
        "approve",
        "propose 'kubectl --context production scale deployment/web --replicas=3'",
        "completion bash",
    ],
)
def test_a_command_that_may_need_another_login_or_none_waits_for_its_options(command):
    assert not uses_current_context(shlex.split(command))


def test_the_listed_commands_and_options_exist():
    commands = typer.main.get_command(create_app(COMMANDS)).commands.values()
    assert {*option.opts for command in commands for option in command.params} >= OPTIONS
