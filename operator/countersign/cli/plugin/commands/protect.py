"""The command ``protect``."""

import shlex
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Annotated

import typer

from countersign.cli.plugin.options import ClusterOptions, command
from countersign.cli.plugin.output.lines import Line, indented, line, sentences
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError, lacks_permission
from countersign.errors import ApiError
from countersign.schema.resources import IMPERSONATION_RISK, SHELL_RISKS
from countersign.text.suggestions import suggested
lazy from countersign.client.api import Client
lazy from countersign.client.granted import Subject
lazy from countersign.client.protection.namespaces import (
    Protection,
    ProtectionPlan,
    apply_protection,
    missing_permissions,
    named_writers,
    plan_protection,
)
lazy from countersign.client.protection.write_access import WriteAccess
lazy from countersign.client.protection.writers import writer_for

_DONE = {
    "refuse": "Changes in namespace {} now require approval.",
    "warn": "Unapproved changes in namespace {} now cause a warning.",
    "audit": "Unapproved changes in namespace {} are now marked in the API server's audit log.",
    None: "Namespace {} is no longer protected.",
}
_UNVERIFIED = (
    "Namespace {} has the label for mode {} now. It is not known whether that has an effect, "
    "because you may not read admission policies and their bindings."
)


@dataclass(frozen=True)
class ProtectionOptions:
    """The mode and the writers."""

    writer: Annotated[
        list[str] | None,
        typer.Option(
            "--writer",
            metavar="WRITER",
            help="Allow direct changes by NAMESPACE/ACCOUNT (only from its pods), user:NAME or "
            "namespace:NAME (all its service accounts); may be repeated.",
        ),
    ] = None
    no_writer: Annotated[
        list[str] | None, typer.Option(metavar="WRITER", help="Remove a writer. May be repeated.")
    ] = None
    warn: Annotated[
        bool, typer.Option("--warn", help="Allow unapproved changes, but return a warning.")
    ] = False
    audit: Annotated[
        bool,
        typer.Option(
            "--audit", help="Allow unapproved changes, but mark them in the API server's audit log."
        ),
    ] = False
    off: Annotated[bool, typer.Option("--off", help="Turn off protection.")] = False


@dataclass(frozen=True)
class SafetyOptions:
    """What to do about the checks."""

    dry_run: Annotated[
        bool,
        typer.Option(
            "--dry-run", help="List whose changes would be rejected, without changing anything."
        ),
    ] = False
    yes: Annotated[
        bool, typer.Option("--yes", "-y", help="Start rejecting even if programs may break.")
    ] = False
    force: Annotated[
        bool, typer.Option("--force", help="Add a writer even if other users can act as it.")
    ] = False


@command
async def protect(
    where: ClusterOptions,
    wanted: ProtectionOptions,
    safety: SafetyOptions,
    namespaces: Annotated[
        list[str] | None, typer.Argument(metavar="NAMESPACE", help="The namespaces to protect.")
    ] = None,
) -> None:
    """Reject unapproved changes in a namespace.

    \b
      kubectl countersign protect shop --dry-run
      kubectl countersign protect shop --warn
      kubectl countersign protect shop --writer flux-system/kustomize-controller
      kubectl countersign protect shop --off

    Lists whose changes are allowed and whose are rejected. Kubernetes itself keeps working; Argo CD
    and other programs must be named as writers. If unnamed programs may write in the namespace, the
    command stops before it changes anything.

    Requires the get, patch and protect verbs on the namespace, which cluster administrators have.
    """
    if wanted.warn + wanted.audit + wanted.off > 1:
        raise ClientError("Specify only one of --warn, --audit and --off.")
    async with where.connect() as client:
        chosen = [client.chosen_namespace] if client.chosen_namespace else []
        names = list(dict.fromkeys(namespaces or chosen))
        if not names:
            raise ClientError("Specify a namespace: kubectl countersign protect NAMESPACE --warn.")
        try:
            objections = await _protect(client, names, wanted, safety)
        except ApiError as error:
            if lacks_permission(error) and (missing := await missing_permissions(client, names)):
                raise ClientError(" ".join(missing)) from error
            raise
        if objections:
            # Advice to add --yes or --force does not help a user who lacks permission.
            missing = [] if safety.dry_run else await missing_permissions(client, names)
            raise ClientError(" ".join(["Nothing was changed.", *(missing or objections)]))


async def _protect(
    client: Client, names: list[str], wanted: ProtectionOptions, safety: SafetyOptions
) -> list[str]:
    """Plan, apply and report the change. Returns the objections, if any prevent it."""
    milder = Protection.WARN if wanted.warn else Protection.AUDIT if wanted.audit else None
    mode = None if wanted.off else milder or Protection.REFUSE
    add, remove, screen = wanted.writer or (), wanted.no_writer or (), Screen()
    plans = [await plan_protection(client, each, mode, add, remove) for each in names]
    objections = [*_objections(plan, safety) for plan in plans]
    applies = not (objections or safety.dry_run)
    for plan in plans:
        if applies:
            await apply_protection(client, plan)
        screen.print_lines(_report(plan, applied=applies))
    return objections


def _objections(plan: ProtectionPlan, safety: SafetyOptions) -> Iterator[str]:
    """The reasons not to apply a plan, except those that the user has overruled."""
    if plan.access is None:
        return
    for writer, others in plan.new_broad_writers.items() if not safety.force else ():
        if others:
            yield (
                f"These can act as {writer.text}, and could then write in namespace "
                f"{plan.namespace} without an approval: {', '.join(map(str, others))}. Remove "
                "that permission, or add --force."
            )
        elif plan.access.unseen:
            yield f"It is not known who can act as {writer.text}. To accept that, add --force."
    if not plan.starts_rejecting or safety.yes:
        return
    if plan.access.programs:
        yield (
            f"Programs that may write in namespace {plan.namespace} would be rejected. Name them "
            "with --writer, start with --warn, or add --yes to reject their changes."
        )
    elif plan.access.unseen:
        yield (
            f"It is not known which programs write in namespace {plan.namespace}. Start with "
            "--warn, or add --yes to protect it anyway."
        )


def _report(plan: ProtectionPlan, *, applied: bool) -> Iterator[Line]:

    name, access = plan.namespace, plan.access
    if not applied:
        yield sentences((f"Namespace {name} is unchanged.", "bold"))
        yield sentences(_modes(plan))
    elif plan.mode is None or plan.is_verified:
        yield sentences((_DONE[plan.mode].format(name), "bold"))
    else:
        yield sentences((_UNVERIFIED.format(name, plan.mode), "bold"))
    if applied and plan.mode is not None and plan.mode_before not in (None, plan.mode):
        changed = f"Its protection mode has changed from {plan.mode_before} to {plan.mode}."
        yield sentences(("! ", "bold yellow"), changed)
    if access is None or plan.mode is None:
        return
    if not access.has_executor:
        setup = suggested(f"setup -n {name} --allow restart,scale")
        yield sentences(("! ", "bold red"), f"Nothing can be approved there yet: {setup}")
    enforced = applied and plan.is_verified and plan.mode == "refuse"
    yield from _passing(access, name)
    yield from _rejected(access, "are rejected" if enforced else "would be rejected")
    yield line()
    if access.unseen:
        yield sentences(("! ", "bold red"), "These lists may be incomplete.")
        yield from (indented("  ", each) for each in access.unseen)
    yield sentences("Access that is granted outside RBAC, such as by cloud IAM, is not listed.")
    if access.programs:
        yield sentences(f"To name all these programs as writers: {_naming(plan, access)}")
    yield sentences(f"To see recent direct changes: {suggested(f'changes -n {name}')}")


def _modes(plan: ProtectionPlan) -> str:
    """The current mode, and the one that the plan would set."""
    before, after = plan.mode_before or "off", plan.mode or "off"
    if before == after:
        return f"Its protection mode is already {before}."
    return f"Its protection mode would change from {before} to {after}."


def _passing(access: WriteAccess, namespace: str) -> Iterator[Line]:
    yield from (line(), line("Can write without an approval:"))
    yield line("  Kubernetes itself: control plane, kubelets and built-in controllers")
    for subject, reason in access.passing.items():
        yield from _entry(access, subject, reason.value)
    elsewhere = [each for each in access.executors if each.namespace != namespace]
    yield from _section(
        "Can write for requests that are approved in their own namespace",
        (line(f"  {each}") for each in elsewhere),
    )
    yield from _section("Can open shells", (line(f"  {each}") for each in access.shell_holders))
    if access.shell_holders:
        yield indented("  ", SHELL_RISKS)
    approvers = (line(f"  {each}") for each in access.impersonating_approvers)
    yield from _section("Approvers who can act as its service accounts", approvers)
    if access.impersonating_approvers:
        yield indented("  ", IMPERSONATION_RISK)


def _rejected(access: WriteAccess, verdict: str) -> Iterator[Line]:
    programs = access.programs.items()
    yield from _section(
        f"Programs whose changes {verdict}",
        (*_entry(access, each, evidence) for each, evidence in programs),
    )
    yield from _section(
        f"Writers whose changes {verdict} unless they come from a pod",
        (*_entry(access, each, "no pod found") for each in access.idle_writers),
    )
    if access.idle_writers:
        yield indented(
            "  ", "For other credentials, name user:system:serviceaccount:NAMESPACE:NAME."
        )
    yield from _section(
        f"Others whose changes {verdict}", (line(f"  {each}") for each in access.others)
    )


def _entry(access: WriteAccess, subject: Subject, remark: str) -> Iterator[Line]:
    yield indented("  ", f"{subject} ({remark})")
    if others := access.impersonators.get(subject):
        yield indented("    ", f"Can act as it: {', '.join(map(str, others))}")


def _section(heading: str, lines: Iterable[Line]) -> list[Line]:
    found = list(lines)
    return [line(), line(f"{heading}:"), *found] if found else []


def _naming(plan: ProtectionPlan, access: WriteAccess) -> str:
    """Return the ``protect`` command that also names each program in use as a ``--writer``."""
    before = named_writers(plan.live)
    wanted = dict.fromkeys((*plan.writers, *map(writer_for, access.programs)))
    words = ["protect", plan.namespace]
    words += [] if plan.mode == "refuse" else [f"--{plan.mode}"]
    words += [word for each in wanted if each not in before for word in ("--writer", each.text)]
    return suggested(shlex.join(words))
