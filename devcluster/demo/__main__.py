"""The command line `python -m devcluster.demo`."""

import os
import shutil
import sys
from collections.abc import Iterable
from typing import Annotated, Final

import typer
from rich.console import Console

from countersign.i18n.language import Locale
from devcluster import Cluster, DevclusterError, OperatorProcess
from devcluster.command import run_in
from devcluster.demo import details, steps, steps_zh_tw
from devcluster.demo.chat import Chat
from devcluster.demo.cluster import demo_cluster
from devcluster.demo.commands import Result, UnexpectedResultError, check, run_command
from devcluster.demo.story import Action, Hear, Run, Say, Story
from devcluster.demo.terminal import Terminal
from devcluster.system.progress import spinner
from devcluster.system.signals import SignalError, raise_on_signals
from devcluster.system.tools import find_tool

_STORIES: Final = {Locale.EN: steps.STORY, Locale.ZH_TW: steps_zh_tw.STORY}
_USERS: Final = """\
  agent       propose
  alice, bob  propose; approve low and medium risk (group sre)
  dave        approve low and medium risk (group owners)
  carol, erin propose; approve every risk (group sre-leads)
  eve         view
  gitops      propose and approve on behalf of others, like a GitOps controller
  admin       everything, except approve its own requests"""
_ALLOWED: Final = """\
Namespace shop allows only some operations, such as restarts and scaling.
To allow kubectl rollout undo as well:

  kubectl countersign setup --allow undo"""
_EXAMPLES: Final = """\
  kubectl --context=bob apply -f manifests/samples/approvalrequest.yaml
  kubectl --context=dave get approvals -o wide
  kubectl --context=dave patch approval restart-web --type=merge \\
    -p '{"spec": {"signatures": [{"signer": "dave", "decision": "Approve"}]}}'
or, with the plugin:
  kubectl countersign propose "scale deployment web to 5 replicas" --context agent
  kubectl countersign list --to-sign --context alice
  kubectl countersign approve NAME --context alice"""

app = typer.Typer(add_completion=False, pretty_exceptions_enable=False)


@app.command()
def demo(
    *,
    keep: Annotated[
        bool, typer.Option("--keep", help="Keep the cluster running afterward.")
    ] = False,
    full: Annotated[bool, typer.Option("--full", help="Show all chapters, in English.")] = False,
    shell: Annotated[
        bool, typer.Option("--shell", help="Only start a shell with the cluster.")
    ] = False,
    locale: Annotated[Locale, typer.Option(help="The language.")] = Locale.EN,
) -> None:
    """Demonstrate an approval from start to finish, on a temporary control plane."""
    raise_on_signals()
    terminal = Terminal()
    try:
        if shell:
            raise typer.Exit(open_shell(terminal))
        show_steps(terminal, details.STORY if full else _STORIES[locale], keep=keep)
    except UnexpectedResultError as error:
        terminal.failure(str(error))
        raise typer.Exit(1) from None
    except DevclusterError as error:
        Console(stderr=True).print(f"[red]error:[/red] {error}", highlight=False, soft_wrap=True)
        raise typer.Exit(1) from None
    except SignalError as error:
        raise typer.Exit(error.exit_status) from None


def show_steps(terminal: Terminal, story: Story, *, keep: bool) -> None:
    """Start a cluster and show all steps. With `keep`, wait for Ctrl-C at the end."""
    terminal.title(story.title)
    is_short = story is not details.STORY and not keep
    with (
        Chat() as chat,
        demo_cluster(terminal, story, chat, may_be_older=is_short) as (cluster, operator),
    ):
        try:
            run_actions(story.introduction, terminal, cluster, chat)
            for number, step in enumerate(story.steps, 1):
                terminal.headline(number, step.title)
                run_actions(step.actions, terminal, cluster, chat)
                terminal.conclusion(step.conclusion)
        except UnexpectedResultError:
            terminal.say("The end of the operator's log, which is deleted with the cluster:")
            terminal.lines(operator.tail())
            raise
        terminal.blank()
        terminal.title(story.end)
        if keep:
            keep_running(terminal, cluster, operator)
        else:
            terminal.lines("", story.following)


def run_actions(
    actions: Iterable[Action], terminal: Terminal, cluster: Cluster, chat: Chat
) -> None:
    """Show texts and chat messages; run commands. Check what comes of them."""
    for action in actions:
        match action:
            case Say(text=text):
                terminal.say(text)
            case Run(command=command):
                terminal.command(command)
                with spinner("Waiting for the command", quiet=False):
                    result = run_command(cluster, command)
                terminal.output(result.output)
                check(action, result)
            case Hear(words=words):
                message = chat.wait_for(words)
                terminal.blank()
                terminal.output(message or "")
                check(action, Result(message or "", int(message is None)))


def open_shell(terminal: Terminal) -> int:
    """Start a cluster, explain it, and run a shell. Returns the exit status of the shell."""
    with demo_cluster(terminal, steps.STORY, kwok=True) as (cluster, operator):
        explain_cluster(terminal, operator)
        terminal.lines("Exit this shell to stop and delete the cluster.", "")
        return run_in(cluster, [os.environ.get("SHELL", "sh")])


def explain_cluster(terminal: Terminal, operator: OperatorProcess) -> None:
    """Print each user's permissions, and what to try."""
    terminal.say("Contexts, and what each may do:")
    terminal.lines("", _USERS)
    terminal.lines("", _ALLOWED)
    terminal.say("Try this, with the name that propose prints for NAME:")
    terminal.lines("", _EXAMPLES)
    terminal.lines("", f"The operator's log: {operator.log_path}")
    terminal.lines("If the operator ends, it is started again, as in a cluster.")


def keep_running(terminal: Terminal, cluster: Cluster, operator: OperatorProcess) -> None:
    """Explain how to use the cluster, and serve Alice's web UI until Ctrl-C."""
    terminal.say("The cluster is still running. In another terminal, in this directory:")
    terminal.lines("", f"  export KUBECONFIG={cluster.kubeconfig}")
    if not all(map(shutil.which, ("kubectl", "kubectl-countersign"))):
        terminal.lines(f"  export PATH={find_tool('kubectl-countersign').parent}:$PATH")
    explain_cluster(terminal, operator)
    terminal.say("Press Ctrl-C to stop the cluster. Until then, Alice can approve in the web UI:")
    run_in(cluster, [str(find_tool("kubectl-countersign")), "ui", "--context", "alice"])


if __name__ == "__main__":
    sys.exit(app(prog_name="python -m devcluster.demo"))
