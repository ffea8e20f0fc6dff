"""Decides what needs attention, and which command fixes it or shows more."""

import re
import shlex
from collections.abc import Iterator, Sequence
from datetime import timedelta

from pydantic import Field

from countersign.client.approvers import APPROVER_ROLE
from countersign.client.installation.inventory import COMPONENT, Inventory
from countersign.client.installation.storage import NOUNS, TOO_MANY_BYTES, Job, mebibytes
from countersign.client.records.archive_report import Success
from countersign.client.times import age
from countersign.cluster.objects import selector_query
from countersign.operations.model.risk import Risk
from countersign.operations.model.roles import EXECUTOR
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.match import PolicyMatch
from countersign.schema.models import LeanModel
from countersign.schema.resources import ARCHIVE_NAME, INSTALL_COMMAND
from countersign.text.suggestions import suggested

_RELAY = "countersign-relay"
_NAMED = 3
"""The most requests or namespaces that a sentence names."""
_RECENT_RUN = timedelta(days=2)
"""The archive usually runs every night."""


class Problem(LeanModel):
    """Something that needs attention."""

    message: str
    command: str = Field(description="What fixes it, or shows more.")


def problems_of(found: Inventory, operator_namespace: str) -> Iterator[Problem]:
    """Everything that needs attention, the most important first."""
    yield from _of_enforcement(found)
    yield from _of_operator(found, operator_namespace)
    yield from _of_workloads(found, operator_namespace)
    yield from _of_notifications(found, operator_namespace)
    yield from _of_relay(found, operator_namespace)
    yield from _of_store(found, operator_namespace)
    yield from _of_archive(found, operator_namespace)
    yield from _of_stored_requests(found, operator_namespace)
    yield from _of_unreadable(found, operator_namespace)
    yield from _of_policies(found)
    yield from _of_thresholds(found)
    yield from _of_accounts(found)
    yield from _of_selectors(found)
    yield from _of_approvers(found)
    yield from _of_versions(found)


def _of_enforcement(found: Inventory) -> Iterator[Problem]:
    if found.enforcement is None:
        return
    missing = list(found.enforcement.missing)
    unprotected: list[str] = []
    for mode, names in found.labeled.items():
        if lacking := found.enforcement.by_mode.get(mode):
            missing += lacking
            unprotected += names
    if not missing:
        return
    message = f"Admission rules are missing or have no effect: {_named([*dict.fromkeys(missing)])}."
    if unprotected:
        message += f" Protection is not fully enforced in namespace {_named(unprotected)}."
    # An older package would also install older CRDs.
    package = f", with version {found.manifests} or newer of the package" if found.manifests else ""
    yield Problem(
        message=f"{message} Run helm upgrade if you use Helm, or else this{package}:",
        command=INSTALL_COMMAND,
    )


def _of_workloads(found: Inventory, namespace: str) -> Iterator[Problem]:
    for each in found.workloads or ():
        start = (
            f"The upgrade of {each.name} is stuck" if each.upgrading else f"{each.name} is degraded"
        )
        if each.broken:
            pod = each.broken[0]
            command = "logs" if pod.crashed else "describe pod"
            yield Problem(
                message=f"{start} ({len(each.broken)} of {each.replicas} pods failing). "
                f"Pod {pod.name}: {pod.reason}.",
                command=f"kubectl {command} {pod.name} -n {namespace}",
            )
        elif each.failure is not None:
            yield Problem(
                message=f"{start}: {each.failure}.",
                command=f"kubectl describe deployment {each.name} -n {namespace}",
            )


def _of_notifications(found: Inventory, namespace: str) -> Iterator[Problem]:
    report = found.operator.deliveries
    for name, failure in report.failing.items() if report else ():
        yield Problem(
            message=f"Notifications to {name} have been failing for {age(failure.since, found.now)}"
            f", so requests can go unnoticed: {failure.error.rstrip('.')}.",
            command=_operator_logs(namespace),
        )


def _of_relay(found: Inventory, namespace: str) -> Iterator[Problem]:
    report = found.operator.deliveries
    if report is None or not report.needs_relay or found.workloads is None:
        return
    relay = next((workload for workload in found.workloads if workload.name == _RELAY), None)
    if relay is not None and relay.ready:
        return
    state, command = "has no ready pod", f"kubectl describe deployment {_RELAY} -n {namespace}"
    if relay is None:
        state, command = "is not installed", f"kubectl get deployments -n {namespace}"
    elif relay.replicas:
        command = f"kubectl logs -n {namespace} deployment/{_RELAY}"
    yield Problem(
        message=f"The relay {state}, so clicks on Approve and Deny in chat can go unanswered.",
        command=command,
    )


def _of_store(found: Inventory, namespace: str) -> Iterator[Problem]:
    if found.unrecorded:
        error = next(iter(found.unrecorded.values())).rstrip(".")
        yield Problem(
            message=f"The operator could not write {_named([*found.unrecorded])} to the knowledge "
            f"base, and will retry: {error}.",
            command=_operator_logs(namespace),
        )


def _of_archive(found: Inventory, namespace: str) -> Iterator[Problem]:
    if (claim := found.storage.unusable_claim) and found.storage.archive_job != "suspended":
        state = f"is {claim.phase}" if claim.phase else "does not exist"
        describe = f"kubectl describe pvc {claim.name} -n {namespace}"
        yield Problem(
            message=f"The archive cannot run, because its PersistentVolumeClaim {claim.name} "
            f"{state}.",
            command=describe if claim.phase else _archive_settings(namespace),
        )
    elif found.storage.archive_job == "failing":
        yield Problem(
            message="The last run of the archive did not succeed, so old requests stay in etcd.",
            command=_archive_jobs(namespace),
        )
    elif found.storage.archive_job == "unreported":
        yield Problem(
            message="The archive does not report what it removes, so exports cannot tell that "
            "they are incomplete. Use the chart value archive, or set the operator's image in the "
            "current sample, and apply it:",
            command="kubectl apply -f manifests/samples/archive.yaml",
        )


def _of_stored_requests(found: Inventory, namespace: str) -> Iterator[Problem]:
    census, last = found.storage.census, found.storage.last_archived
    job = found.storage.archive_job
    if census is None or census.request_bytes <= TOO_MANY_BYTES:
        return
    is_recent = last is not None and found.now - last.at <= _RECENT_RUN
    if last and is_recent and job not in ("suspended", "failing"):
        cause = _of_working_archive(census.requests, last, namespace)
    else:
        cause = _of_idle_archive(job, namespace)
    size = (
        f"etcd holds {mebibytes(census.request_bytes)} in {census.requests:,} requests, and "
        "accepts no writes when it is full."
    )
    yield Problem(message=f"{size} {cause.message}", command=cause.command)


def _of_unreadable(found: Inventory, namespace: str) -> Iterator[Problem]:
    census = found.storage.census
    if census is not None and census.unreadable:
        counts = ", ".join(
            f"{number:,} {NOUNS[kind]}{'' if number == 1 else 's'}"
            for kind, number in census.unreadable.items()
        )
        yield Problem(
            message=f"The operator skips what it cannot read in this cluster: {counts}. If a later "
            "version wrote them, upgrade the operator. Otherwise, fix or delete them. To find "
            'their names, search its log for "cannot be read":',
            command=f"{_operator_logs(namespace)} --tail=-1",
        )
    if found.unreadable:
        request_namespace, _, name = found.unreadable[0].partition("/")
        yield Problem(
            message=f"This plugin cannot read {_named(found.unreadable)}, so lists of what to "
            "approve are incomplete. Use the plugin of the operator's version, or kubectl:",
            command=f"kubectl get approval {name} -n {request_namespace} -o yaml",
        )


def _of_idle_archive(job: Job, namespace: str) -> Problem:
    """Why no archive removes requests."""
    if job == "suspended":
        return Problem(
            message="The archive is suspended. To resume it:",
            command=f"kubectl patch cronjob {ARCHIVE_NAME} -n {namespace} --type=merge "
            """-p '{"spec":{"suspend":false}}'""",
        )
    if job == "failing":
        return Problem(message="Fix the archive first.", command=_archive_jobs(namespace))
    if job == "absent":
        return Problem(
            message="No archive is scheduled. Set the chart value archive.enabled "
            "(docs/guides/operating.md). Without the chart, adapt the sample, and apply it:",
            command="kubectl apply -f manifests/samples/archive.yaml",
        )
    return Problem(
        message="No run of the archive is known in the last two days. Check that it is turned on, "
        "and its schedule.",
        command=_archive_settings(namespace),
    )


def _of_working_archive(stored: int, last: Success, namespace: str) -> Problem:
    """Why an archive that works leaves too many requests."""
    if last.managed * 2 > stored:
        return Problem(
            message=f"The archive leaves {last.managed:,} that Git or another program manages. "
            "Remove them from their source, and then from the cluster.",
            command="kubectl get approvals -A --sort-by=.metadata.creationTimestamp",
        )
    if last.only_commands:
        return Problem(
            message="The archive removes only listed commands. To move the others too, set the "
            "chart value archive.to to database or volume.",
            command=_archive_settings(namespace),
        )
    return Problem(
        message="The archive works, but requests stay too long for this load. Lower the chart "
        "values archive.commandsAfterDays and archive.othersAfterDays.",
        command=_archive_settings(namespace),
    )


def _archive_settings(namespace: str) -> str:
    return f"kubectl get cronjob {ARCHIVE_NAME} -n {namespace} -o yaml"


def _archive_jobs(namespace: str) -> str:
    return f"kubectl describe jobs,pods -n {namespace} -l {COMPONENT}=archive"


def _operator_logs(namespace: str) -> str:
    return f"kubectl logs -n {namespace} -l {COMPONENT}=operator --prefix"


def _of_operator(found: Inventory, namespace: str) -> Iterator[Problem]:
    operator, waiting = found.operator, found.waiting
    requests = _named(sorted(waiting, key=waiting.__getitem__))
    if operator.problem is not None:
        message = f"{operator.problem}: requests are not planned, approved or executed."
        if waiting:
            message += f" {requests} {'wait' if len(waiting) > 1 else 'waits'} for one."
        yield Problem(message=message, command=f"kubectl get pods -n {namespace}")
    elif waiting:
        since = age(min(waiting.values()), found.now)
        yield Problem(
            message=f"No operator has processed {requests} for {since}.",
            command=_operator_logs(namespace),
        )
    if operator.problem is not None or waiting:  # Not every user may read the operator's Lease.
        yield from _of_protection(found)


def _of_protection(found: Inventory) -> Iterator[Problem]:
    """Yield the advice for repairs without the operator, unless no namespace enforces it."""
    waiting = (key.partition("/")[0] for key in found.waiting)
    unknown = sorted({name for name in waiting if name not in found.namespaces.known})
    if names := found.protected.get("refuse"):
        start = f"changes in protected namespace {_named(names)} cannot be approved. Repair"
    elif unknown and not found.namespaces.complete:
        names, start = tuple(unknown), "repair"
    else:
        return
    yield Problem(
        message=f"Until then, {start} through Git. If you cannot, a cluster administrator can "
        "lower protection, and then give you write access (docs/guides/protection.md):",
        command=suggested(f"protect {names[0]} --warn", for_anyone=True),
    )


def _policies_in_scope(found: Inventory) -> Iterator[ParsedPolicy]:
    scope, selected = found.scope, found.namespaces.selected
    for policy in found.policies:
        if scope is None or selected(policy.namespace_selector, scope) is not False:
            yield policy


def _of_policies(found: Inventory) -> Iterator[Problem]:
    for policy in _policies_in_scope(found):
        if policy.problem is not None:
            yield Problem(
                message=f"Policy {policy.name} is not valid, so nothing that it matches is "
                f"approved: {policy.problem}.",
                command=f"kubectl edit approvalpolicy {policy.name}",
            )
        elif policy.require.suspend:
            why = policy.require.suspend_message or "its kill switch is on."
            what = "nothing" if policy.match == PolicyMatch() else "nothing that it matches"
            yield Problem(
                message=f"Policy {policy.name} lets {what} start: {why} To resume:",
                command=f"kubectl patch approvalpolicy {policy.name} --type=merge "
                """-p '{"spec":{"require":{"suspend":false}}}'""",
            )


def _of_thresholds(found: Inventory) -> Iterator[Problem]:
    """Yield a problem for each threshold of a policy that its approvers cannot meet."""
    for policy in _policies_in_scope(found):
        for each in policy.require.thresholds:
            if not each.groups and (users := len(set(each.users))) < each.count:
                yield Problem(
                    message=f"Policy {policy.name} cannot be satisfied: {each.name} requires "
                    f"{each.count} approvals, but lists {users} user{'s' if users > 1 else ''}.",
                    command=f"kubectl edit approvalpolicy {policy.name}",
                )
    for unmet in found.unmet_thresholds:
        yield Problem(
            message=f"Policy {unmet.policy} requires approval from group "
            f"{' or '.join(unmet.groups)}, which has no permission to approve {unmet.risk} risk in "
            f"namespace {_named(unmet.namespaces)}. Change the policy, or grant the permission:",
            command=_binding(unmet.risk, f"group {unmet.groups[0]}", unmet.namespaces[0]),
        )


def _of_selectors(found: Inventory) -> Iterator[Problem]:
    namespaces = found.namespaces
    for policy in found.policies if namespaces.complete else ():
        selector = policy.namespace_selector
        if selector and not any(namespaces.selected(selector, each) for each in namespaces.known):
            yield Problem(
                message=f"Policy {policy.name} matches no namespace: none has "
                f"{selector_query(selector.to_json())}.",
                command="kubectl get namespaces --show-labels",
            )


def _of_accounts(found: Inventory) -> Iterator[Problem]:
    if found.accounts is None:
        return
    used = {each.metadata.namespace for each in found.requests} | {*found.accounts.proposing}
    needed = used if found.scope is None else {found.scope}
    lacking = sorted(needed - {*found.accounts.executing})
    if lacking:
        yield Problem(
            message=f"Requests cannot be executed in namespace {_named(lacking)}: there is "
            f"no service account {EXECUTOR}.",
            command=suggested(f"setup -n {lacking[0]} --allow restart,scale", for_anyone=True),
        )


def _of_approvers(found: Inventory) -> Iterator[Problem]:
    has_none = found.approvers.complete and not found.approvers.names
    if has_none:
        yield Problem(
            message="Only cluster administrators can approve: no one has an approver role.",
            command=suggested(
                f"setup -n {found.scope or 'NAMESPACE'} --approvers GROUP --up-to medium",
                for_anyone=True,
            ),
        )
    unbound: dict[tuple[Risk, str], list[str]] = {}
    for each in found.requests:
        known, risk, namespace = (
            each.status.approvers,
            each.status.risk_level,
            each.metadata.namespace,
        )
        if not each.status.missing_signatures or risk is None:
            continue
        if known and known.without_right:
            command = _binding(risk, known.without_right[0], namespace)
            yield Problem(message=f"{each.key}: {known.missing_right(risk)}", command=command)
        elif (
            not (known and known.described)
            and not has_none
            and not found.approvers.cover(risk, namespace)
        ):
            unbound.setdefault((risk, namespace), []).append(each.key)
    for (risk, namespace), keys in unbound.items():
        yield Problem(
            message=f"No one has the role {APPROVER_ROLE}{risk} in namespace {namespace}, which "
            f"is needed to approve {_named(keys)}.",
            command=_binding(risk, "group GROUP", namespace),
        )


def _binding(risk: str, subject: str, namespace: str) -> str:
    """The command that lets ``group sre`` or ``user dave`` approve a risk in a namespace."""
    kind, _, name = subject.partition(" ")
    binding = re.sub("[/%]", "-", f"approve-{risk}-{name}".lower())
    words = ["kubectl", "create", "rolebinding", binding, "-n", namespace]
    return shlex.join([*words, f"--clusterrole={APPROVER_ROLE}{risk}", f"--{kind}={name}"])


def _of_versions(found: Inventory) -> Iterator[Problem]:
    """Yield a problem if the installed manifests are older than the operator."""
    operator, manifests = _numbers(found.operator.version), _numbers(found.manifests)
    if operator and manifests and manifests < operator:
        yield Problem(
            message=f"The manifests are version {found.manifests}, older than the operator. "
            f"With version {'.'.join(map(str, operator))} of the package, run:",
            command=INSTALL_COMMAND,
        )


def _numbers(text: str | None) -> list[int]:
    """The numbers of a version, also of an image's tag; empty if there is none."""
    found = re.search(r"(?:^|:)v?(\d+(?:\.\d+)+)", text or "")
    return [int(each) for each in found[1].split(".")] if found else []


def _named(names: Sequence[str]) -> str:
    more = f" and {len(names) - _NAMED} more" if len(names) > _NAMED else ""
    return f"{', '.join(names[:_NAMED])}{more}"
