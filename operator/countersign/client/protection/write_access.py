"""Finds out whose changes protection would reject in a namespace, and whose it would let pass."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from functools import partial

from countersign.client.api import Client
from countersign.client.granted import ACCOUNT, GROUP, Grants, Subject
from countersign.client.impersonators import (
    AUTHENTICATION,
    account_name,
    bypasses,
    impersonates,
    impersonating_approvers,
)
from countersign.client.permitted import PermittedReader
from countersign.client.protection.writers import Exemption, Writer, exemption, writer_for
from countersign.client.transport.gather import gather
from countersign.cluster.access import allows
from countersign.cluster.discovery import served
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.kinds import BUILT_IN
from countersign.cluster.objects import part
from countersign.operations.model.roles import EXECUTOR
from countersign.schema import resources

_CHANGE = ("create", "update", "patch")
_WRITE = (*_CHANGE, "delete", "deletecollection")
_UNPROTECTED_GROUPS = {resources.GROUP, AUTHENTICATION, "authorization.k8s.io"}
_ALL_ACCOUNTS = {Subject(GROUP, "system:serviceaccounts"), Subject(GROUP, "system:authenticated")}
_SHELLS = ("pods/exec", "pods/attach")
_RUN_PODS = {
    "": ("pods", "pods/ephemeralcontainers", "replicationcontrollers"),
    "apps": ("deployments", "daemonsets", "statefulsets", "replicasets"),
    "batch": ("jobs", "cronjobs"),
}
RUNNING, SCHEDULED, WITHOUT_POD = "has pods", "has a CronJob", "writes without a pod"


@dataclass(frozen=True)
class WriteAccess:
    """The subjects that RBAC allows to write in a namespace, and the named writers."""

    passing: dict[Subject, Exemption]
    """Without the subjects that only Kubernetes' default bindings allow to write."""
    impersonators: dict[Subject, tuple[Subject, ...]]
    """For each writer, the subjects that would be rejected as themselves but can act as it."""
    programs: dict[Subject, str]
    """Rejected service accounts that are in use, each with the evidence for that."""
    others: tuple[Subject, ...]
    """Rejected users and groups, and service accounts that are not known to be in use."""
    idle_writers: tuple[Subject, ...]
    """Writers that pass only from a pod, and are not known to have one."""
    executors: tuple[Subject, ...]
    """Executor service accounts, whose changes pass for approved requests."""
    shell_holders: tuple[Subject, ...]
    impersonating_approvers: tuple[Subject, ...]
    has_executor: bool
    """False if the namespace is known to have no executor service account."""
    unseen: tuple[str, ...]
    """A sentence for each thing that the user may not read. If there are any, lists are partial."""


async def find_write_access(
    client: Client, namespace: str, writers: Sequence[Writer]
) -> WriteAccess:
    """Find everyone who can write in a namespace, and whether protection would reject them.

    The subjects come from roles and bindings; pods and CronJobs show which service accounts are in
    use. ``writers`` are the subjects that protection would let pass. Changes nothing. Raises
    ``ApiError``.
    """
    reader = PermittedReader(client)
    grants = Grants(reader)
    able, reporters = await _able_to_write(client, grants, namespace, writers)
    named = {each.subject for each in writers}
    able |= named
    executors = {each for each in able if _is_executor(each) and not exemption(each, writers)}
    able -= executors
    unsettled = {each for each in able if exemption(each, writers) in (None, Exemption.POD_WRITER)}
    in_use = await _accounts_in_use(reader, unsettled)
    able -= (reporters & in_use.keys()) - named
    able |= {each for each in in_use if _groups(each) & (unsettled - reporters)}

    programs = _programs(able, in_use, writers)
    reasons = {each: exemption(each, writers) for each in sorted(able - programs.keys())}
    idle = [
        each for each, why in reasons.items() if why is Exemption.POD_WRITER and each not in in_use
    ]
    acting = {
        each.subject: await _impersonators(grants, each, namespace, writers) for each in writers
    }
    executor = await reader.get(ObjectPath("v1", "serviceaccounts", namespace, EXECUTOR))
    return WriteAccess(
        passing={each: why for each, why in reasons.items() if why and each not in idle},
        impersonators=acting,
        programs=programs,
        others=tuple(each for each, why in reasons.items() if why is None),
        idle_writers=tuple(idle),
        executors=tuple(sorted(executors)),
        shell_holders=tuple(await grants.shell_holders(namespace)),
        impersonating_approvers=await impersonating_approvers(grants, namespace),
        has_executor=executor != {},
        unseen=tuple(dict.fromkeys(reader.unseen)),
    )


def _programs(
    able: set[Subject], in_use: dict[Subject, str], writers: Sequence[Writer]
) -> dict[Subject, str]:
    """The service accounts that protection would break, each with the evidence of its use."""
    found = {}
    for account in sorted(each for each in able if each.kind == ACCOUNT):
        reason = exemption(account, writers)
        if reason in (None, Exemption.POD_WRITER) and not writer_for(account).needs_pod:
            found[account] = WITHOUT_POD
        elif reason is None and account in in_use:
            found[account] = in_use[account]
    return found


def _is_executor(subject: Subject) -> bool:
    return subject.kind == ACCOUNT and subject.name.endswith(f"/{EXECUTOR}")


# --- Who may write --------------------------------------------------------------------------------


async def _able_to_write(
    client: Client, grants: Grants, namespace: str, writers: Sequence[Writer]
) -> tuple[set[Subject], set[Subject]]:
    """The subjects that may make changes which protection checks, except Kubernetes' defaults.

    Also returns those of them that may only write statuses and Leases.
    """
    known = (*BUILT_IN, *await served(client.connection))
    cluster_scoped = {(each.group, each.plural) for each in known if not each.namespaced}
    writes = partial(_writes, cluster_scoped=cluster_scoped, reports=True)
    able = await grants.subjects(namespace, writes)
    added = await grants.subjects(namespace, writes, defaults=False)
    beyond_reports = await grants.subjects(namespace, partial(writes, reports=False))
    able = {each for each in able if each in added or not exemption(each, writers)}
    return able, able - beyond_reports


def _writes(
    rule: JsonObject, *, cluster_scoped: Collection[tuple[str, str]], reports: bool
) -> bool:
    """Whether a rule allows changes that protection checks.

    ``reports`` includes statuses and Leases, which the pods of every service account can write.
    """
    return not {"*", *_WRITE}.isdisjoint(rule.get("verbs") or ()) and any(
        group not in _UNPROTECTED_GROUPS
        and resource != "events"
        and not resource.endswith("/finalizers")  # Only a permission; nothing is written there.
        and (reports or not (resource == "leases" or resource.endswith("/status")))
        and (group, resource.partition("/")[0]) not in cluster_scoped
        for group in rule.get("apiGroups") or ()
        for resource in rule.get("resources") or ()
    )


def _groups(account: Subject) -> set[Subject]:
    return {*_ALL_ACCOUNTS, Subject(GROUP, f"system:serviceaccounts:{account.namespace}")}


async def _accounts_in_use(reader: PermittedReader, subjects: set[Subject]) -> dict[Subject, str]:
    """The accounts with pods or CronJobs, in all namespaces that the subjects are from."""
    places: list[str | None] = [*sorted({each.namespace for each in subjects if each.namespace})]
    if subjects & _ALL_ACCOUNTS:
        places = [None]
    found = await gather(*(_in_use(reader, each) for each in places))
    return {**each for each in found}


async def _in_use(reader: PermittedReader, namespace: str | None) -> dict[Subject, str]:
    def account(item: JsonObject, *path: str) -> Subject:
        name = part(item, *path).get("serviceAccountName") or "default"
        return Subject(ACCOUNT, f"{part(item, 'metadata').get('namespace')}/{name}")

    where = f"namespace {namespace}" if namespace else "all namespaces"
    found = {}
    cron_jobs = ObjectPath("batch/v1", "cronjobs", namespace)
    async for each in reader.items(cron_jobs, f"the CronJobs of {where}"):
        found[account(each, "spec", "jobTemplate", "spec", "template", "spec")] = SCHEDULED
    pods, unfinished = (
        ObjectPath("v1", "pods", namespace),
        "status.phase!=Succeeded,status.phase!=Failed",
    )
    async for each in reader.items(pods, f"the pods of {where}", fieldSelector=unfinished):
        found[account(each, "spec")] = RUNNING
    return found


# --- Who can act as a writer ----------------------------------------------------------------------


async def _impersonators(
    grants: Grants, writer: Writer, protected: str, writers: Sequence[Writer]
) -> tuple[Subject, ...]:
    """The subjects that gain direct write access by acting as a writer."""
    target = writer.subject
    found: set[Subject] = set()
    if not writer.needs_pod:
        found |= await grants.subjects(target.namespace, partial(impersonates, target=target))
    if target.namespace not in (None, protected):  # In the protected one, this needs approval too.
        found |= await grants.subjects(target.namespace, partial(_controls_pods, target=target))
    found -= await grants.subjects(protected, partial(bypasses, namespace=protected))
    return tuple(sorted(each for each in found if not exemption(each, writers)))


def _controls_pods(rule: JsonObject, target: Subject) -> bool:
    """Whether a rule gives access to the tokens of pods in its namespace."""
    return (
        allows(rule, ["create"], "", "serviceaccounts/token", account_name(target))
        or any(allows(rule, ["get", "create"], "", each) for each in _SHELLS)
        or any(
            allows(rule, _CHANGE, group, each)
            for group, kinds in _RUN_PODS.items()
            for each in kinds
        )
    )
