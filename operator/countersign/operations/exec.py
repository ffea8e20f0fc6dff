"""Exec: run a command in a container, like ``kubectl exec``.

Nothing shows afterward whether a command has run. So it is never repeated after an interruption.
"""

import shlex
from collections.abc import Sequence
from typing import Annotated, Any

from pydantic import Field

from countersign.cluster.access import account_may
from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.kinds import resource_name
from countersign.cluster.objects import listed, part, strings
from countersign.cluster.pods import containers_of
from countersign.errors import AbsentError, RejectedError, StaleError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.stamp import path_of, reference
from countersign.operations.model.affected_pods import AffectedPods
from countersign.operations.model.change import Change
from countersign.operations.model.command import Command
from countersign.operations.model.lookup import WITH_PODS
from countersign.operations.model.operation import Draft, Operation, register
from countersign.operations.model.outcome import Outcome, Progress, StepContext, Trace
from countersign.operations.model.parameters import (
    CONTAINER_PATTERN,
    LONGEST_TEXT,
    Flag,
    Parameters,
    several_lines,
)
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason, Risk
from countersign.operations.model.roles import EXECUTOR, Role
from countersign.operations.objects.interactive import SESSION, is_interactive
from countersign.operations.objects.node_access import node_access
from countersign.operations.objects.output import labelled
from countersign.operations.objects.secrets import contains_secret
from countersign.text.quoting import command_on_one_line
from countersign.text.untrusted import clip

MAX_WORDS = 64
_DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container"
_VERBS = ("get", "create")
"""The WebSocket is opened with GET. Since Kubernetes 1.35, this also requires the create verb."""
_LINE_LIMIT = 200
_NAMES_SHOWN, _TITLE_LIMIT = 300, 60
_DONE = Progress("done", "the command has finished")


class ExecParameters(Parameters):
    """Parameters of Exec."""

    command: tuple[str, ...] = Field(
        description="The command and its arguments. It is not run in a shell.",
        min_length=1,
        max_length=MAX_WORDS,
        json_schema_extra={"items": several_lines(LONGEST_TEXT)},
    )
    container: Annotated[str | None, Flag("container")] = Field(
        default=None,
        description="Name of the container. Defaults to the pod's default container.",
        max_length=63,
        pattern=CONTAINER_PATTERN,
    )


@register
class Exec(Operation):
    """Runs a command. There is no dry run, so the plan only checks the account's permissions."""

    parameters: ExecParameters = Field(alias="exec")

    headline = Phrase("Run a command in {name}")
    is_predictable = False
    example = {"command": ["date"]}
    kinds = ("Pod",)
    command = Command("exec", without_kind=True, runs_program=True, selector=False)
    role = Role("exec", "Run commands in containers. A command has all permissions of its pod.")
    verbs = ()
    writes_fields = is_deletion = False
    other_permissions = (
        "get pods/exec",
        "create pods/exec",
        *(f"get {resource_name(kind)}" for kind in WITH_PODS),
    )
    earns_trust = False  # The command differs each time.
    repeatable = False

    @property
    def argv(self) -> Sequence[str]:
        return self.parameters.command

    def risk(self, live: JsonObject | None) -> Reason:
        return Risk.HIGH, "a command runs with all permissions of the pod"

    def adds_risk(self, draft: Draft) -> str | None:
        return next((access.reason for access in node_access(part(draft.live, "spec"))), None)

    def adds_risk_for_reading_files(self, draft: Draft) -> bool:
        return all(access.only_reads_files for access in node_access(part(draft.live, "spec")))

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        return AffectedPods(workloads=(self.one.key,))

    @classmethod
    def read_arguments(cls, words: Sequence[str]) -> dict[str, Any]:
        if is_interactive(words):
            raise RejectedError(
                "Interactive",
                "An interactive shell or console cannot be approved, because its commands are not "
                "known in advance. Specify the command to run: kubectl exec POD -- COMMAND. Pass a "
                f"statement as an argument, as in psql -c 'SQL'. {SESSION}",
            )
        if len(words) > MAX_WORDS:
            raise RejectedError("Invalid", f"Use a command of at most {MAX_WORDS} words.")
        return {"command": words}

    def write_arguments(self) -> list[str]:
        return list(self.parameters.command)

    async def plan(self, api: Api) -> Draft:
        """Check that the container runs, and that the account may run commands in it."""
        path = await path_of(api, self.one)
        live = await api.get(path)
        container = _container(self, live)
        for verb in _VERBS:
            await _check_permission(api, verb, path)
        line = clip(command_on_one_line(self.parameters.command), _LINE_LIMIT)
        return Draft(
            target=reference(path, self.one.kind, live),
            changes=_changes(self, container),
            summary=f"Run in {self.one.described}, container {container}: {line}",
            live=live,
        )

    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        """Run the command; an exit status other than 0 raises ``RejectedError``."""
        path = await path_of(api, planned.target)
        container = await _check_unchanged(api, self, planned, path)
        command = self.parameters.command
        try:
            finished = await api.run(path, container, command, printed=context.printed)
        except AbsentError as error:
            raise RejectedError(
                "TargetNotFound",
                f"{planned.described} no longer exists ({error}), so the command did not run. If "
                "you still need the command, create a new request for a running pod.",
            ) from error
        context.printed.exit_code = finished.code
        if finished.code != 0:
            # Messages reach Events and chat, so they never quote the output.
            raise RejectedError("CommandFailed", f"exit status {finished.code}")
        output = labelled(finished.stdout, finished.stderr)
        return Outcome(changed=True, message="exit status 0", output=output)

    async def trace(self, api: Api, planned: PlannedChange, context: StepContext) -> Trace:
        return Trace.NONE

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        return _DONE

    def gone(self, planned: PlannedChange) -> Progress:
        return _DONE

    def title(self, planned: PlannedChange) -> Phrase:
        """Return a title with the whole command or none of it: its beginning can look harmless."""
        command = command_on_one_line(self.parameters.command)
        if len(command) > _TITLE_LIMIT or contains_secret(list(self.parameters.command)):
            return self.headline
        return Phrase("Run {command} in {name}").of(command=command)

    def effect(self, steps: Sequence[PlannedChange], pods: int) -> tuple[Phrase, ...]:
        return (Phrase("Runs a command whose effect is unknown."),)


async def _check_unchanged(
    api: Api, operation: Exec, planned: PlannedChange, path: ObjectPath
) -> str:
    """Return the container's name, if pod and container are still as approved."""
    where = planned.described
    try:
        live = await api.get(path)
    except AbsentError as error:
        raise StaleError(f"{where} was deleted after the plan was made.") from error
    planned.check_same_object(live)
    with planned.stale_if_rejected():
        container = _container(operation, live)
    if not planned.is_signed(_changes(operation, container)):
        raise StaleError(f"{where} has a different default container than in the plan.")
    return container


async def _check_permission(api: Api, verb: str, path: ObjectPath) -> None:
    what = {"resource": "pods", "subresource": "exec", "name": path.name}
    if not await account_may(api, {"verb": verb, "namespace": path.namespace, **what}):
        # For the default account, the planner adds the command that grants it.
        advice = (
            " Bind it to a role with the rule {apiGroups: [''], resources: [pods/exec], verbs: "
            "[get, create]} (ClusterRole countersign-can-exec has it)."
        )
        raise RejectedError(
            "Forbidden",
            f"Service account {api.account} does not have permission to {verb} pods/exec in "
            f"{path.namespace}.{'' if api.account.name == EXECUTOR else advice}",
        )


def _changes(operation: Exec, container: str) -> tuple[Change, ...]:
    line = shlex.join(operation.parameters.command)  # Plans of format 1 are compared by this text.
    field = f"command in container {container}"
    return (Change(field=field, after=line, signed=(container,)),)


def _container(operation: Exec, live: JsonObject) -> str:
    """Return the chosen or default container. Raises ``RejectedError`` if it does not run."""
    where, wanted = operation.one.key, operation.parameters.container
    names = [str(each.get("name")) for each in listed(part(live, "spec"), "containers")]
    name = wanted or strings(live, "metadata", "annotations").get(_DEFAULT_CONTAINER)
    if not name:
        name = names[0] if names else ""
    status = next((c for c in containers_of(live, ephemeral=True) if c.name == name), None)
    if status is None:
        there = clip(", ".join(names), _NAMES_SHOWN) or "none"
        text = f"{where} has no container {clip(name, 63)}; it has {there}."
        if name in names:  # The kubelet has not reported it.
            text = f"{where} has no container {clip(name, 63)} yet. Its containers: {there}."
        raise RejectedError("Invalid", text)
    if status.state != "running":
        state = clip(status.state or "unknown", _NAMES_SHOWN)
        raise RejectedError(
            "Invalid",
            f"Container {name} of {where} is not running (it is {state}). Specify a running pod.",
        )
    return name
