"""Creates all parts of the operator from its settings."""

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from functools import partial

from countersign.cluster.connection import Connection
from countersign.cluster.impersonation import KubernetesCluster
from countersign.cluster.transport.credentials import load_configuration, load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.i18n.language import Language
from countersign.incidents.backends import Backends
from countersign.incidents.repository import IncidentRepository
from countersign.incidents.service import IncidentService
from countersign.incidents.trust import TrustProvider
from countersign.lifecycle.approval.approvers import ApproverFinder
from countersign.lifecycle.approval.chat_approvals import RelayedEntries
from countersign.lifecycle.approval.decider import Decider
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.lifecycle.approval.signature_checks import SignatureChecker
from countersign.lifecycle.approval.undone_requests import UndoneRequests
from countersign.lifecycle.followups.expiry import Expiry
from countersign.lifecycle.followups.outbox import Outbox
from countersign.lifecycle.followups.temporary_requests import TemporaryRequests
from countersign.lifecycle.reconciler import Reconciler
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.notifications.bots.follower import Follower
from countersign.notifications.bots.source import RequestSource
from countersign.notifications.notifier import Notifier, notifier_from
from countersign.runtime.controller import RequestController
from countersign.runtime.incident_controller import IncidentController
from countersign.runtime.leadership import Leadership
from countersign.runtime.namespace_index import NamespaceIndex
from countersign.runtime.policy_watch import PolicyWatch
from countersign.runtime.protection_watch import ProtectionWatch
from countersign.runtime.seen_protection import SeenProtection
from countersign.runtime.storage_watch import StorageWatch
from countersign.runtime.watchdog import Watchdog
from countersign.settings import Settings
from countersign.stores.opening import open_store
from countersign.stores.store import Store, StoreOptions
from countersign.telemetry.metrics import PrometheusMeter
from countersign.timing.clock import Clock, ServerClock


@dataclass(frozen=True)
class Parts:
    """The parts that the process runs and closes."""

    settings: Settings
    connection: Connection
    meter: PrometheusMeter
    leadership: Leadership
    watchdog: Watchdog
    policy_cache: PolicyCache
    policies: PolicyWatch
    protection: ProtectionWatch
    requests: RequestController
    incidents: IncidentController
    index: NamespaceIndex
    storage: StorageWatch
    expiry: Expiry
    temporary: TemporaryRequests
    store: Store
    outbox: Outbox
    notifier: Notifier | None
    follower: Follower | None = None


async def assemble(settings: Settings) -> Parts:
    """Create the operator.

    Raises ``StoreError`` if the store's settings are wrong, ``ConfigError`` if there is no cluster
    or the notifications' file is not valid.
    """
    clock, meter, watchdog = ServerClock(), PrometheusMeter(), Watchdog()
    language = Language(settings.locale, settings.time_zone)
    notifier = _notifier(settings, clock, meter, language)
    configuration, timeout = await load_configuration(), settings.request_timeout
    # The Lease has its own connection, so that other requests cannot delay its renewal. Its
    # responses also set the clock; others may come from an extension API server.
    lease_connection = HttpsConnection(configuration, timeout=timeout, clock=clock)
    report = None if notifier is None else partial(_delivery_report, notifier)
    leadership = Leadership(settings, lease_connection, clock, watchdog.stalled_seconds, report)
    connection = HttpsConnection(configuration, timeout=timeout, is_leading=leadership.is_leading)
    store, repository = knowledge_store(settings, connection), IncidentRepository(connection)
    cluster = KubernetesCluster(connection)
    backends = Backends(cluster, store, repository, clock, language, settings.cluster_name)
    status_writer = KubernetesStatusWriter(connection, clock, instance=settings.identity)
    outbox = _outbox(settings, backends, status_writer, meter, notifier)
    policy_cache, sweep = _policy_cache(clock, meter), settings.sweep_seconds
    protection = ProtectionWatch(
        connection,
        clock,
        notifier,
        seen=SeenProtection(connection, settings.namespace),
        instance=settings.identity,
        namespaces=settings.watch_namespaces,
    )
    reconciler = Reconciler(
        backends.cluster,
        clock,
        status_writer,
        outbox,
        meter,
        _decider(settings, connection, backends, policy_cache),
        repository,
        parallel=settings.parallel,
        is_writer=protection.is_writer,
        keep_old_values=settings.keep_old_values_seconds,
        observe=settings.observe_seconds,
        revert_watch=settings.revert_watch_seconds,
        prometheus=settings.prometheus,
    )
    requests = RequestController(
        reconciler, status_writer, outbox, policy_cache, clock, sweep=sweep
    )
    meter.measure_unanswered(
        waits=requests.unanswered.longest_waits, overdue_reviews=requests.unanswered.overdue_reviews
    )
    incident_service = IncidentService(backends, policy_cache.approvals)
    index = NamespaceIndex(connection, settings.namespace, settings.cluster_name)
    return Parts(
        settings=settings,
        connection=connection,
        meter=meter,
        leadership=leadership,
        watchdog=watchdog,
        policy_cache=policy_cache,
        policies=PolicyWatch(
            policy_cache,
            requests.requeue,
            clock,
            connection,
            status_writer.write_policy_status,
            namespaces=settings.watch_namespaces,
        ),
        protection=protection,
        requests=requests,
        incidents=IncidentController(incident_service, retry_after=sweep),
        expiry=Expiry(backends, status_writer, settings.watch_namespaces),
        temporary=TemporaryRequests(connection, clock, settings.watch_namespaces),
        index=index,
        storage=StorageWatch(connection, meter, store, settings.store, index, clock),
        store=store,
        outbox=outbox,
        notifier=notifier,
        follower=_follower(settings, notifier, connection, clock, policy_cache, meter),
    )


def _notifier(
    settings: Settings, clock: Clock, meter: PrometheusMeter, language: Language
) -> Notifier | None:
    if settings.notifications is None:
        return None
    return notifier_from(
        settings.notifications, clock, meter, language, cluster=settings.cluster_name
    )


def _follower(
    settings: Settings,
    notifier: Notifier | None,
    connection: Connection,
    clock: Clock,
    policies: PolicyCache,
    meter: PrometheusMeter,
) -> Follower | None:
    if notifier is None or not notifier.config.bots:
        return None
    cluster = settings.cluster_name
    source = RequestSource(notifier.config, cluster, connection, clock, policies.context)
    return Follower(source, settings, notifier.health, meter)


def _outbox(
    settings: Settings,
    backends: Backends,
    status_writer: KubernetesStatusWriter,
    meter: PrometheusMeter,
    notifier: Notifier | None,
) -> Outbox:
    return Outbox(
        backends,
        status_writer,
        meter,
        notifier=notifier,
        revert_check_delay=timedelta(seconds=settings.revert_check_seconds),
        check_helped=settings.check_helped,
    )


def _decider(
    settings: Settings, connection: Connection, backends: Backends, policies: PolicyCache
) -> Decider:
    return Decider(
        policies,
        backends.clock,
        TrustProvider(backends),
        ApproverFinder(
            connection, policies, settings.approver_groups, settings.team_approver_groups
        ),
        UndoneRequests(backends.repository, connection),
        SignatureChecker(connection, settings.namespace),
        RelayedEntries(connection),
    )


def _policy_cache(clock: Clock, meter: PrometheusMeter) -> PolicyCache:
    cache = PolicyCache(clock)
    meter.measure(
        pending=cache.pending,
        oldest_pending=cache.oldest_pending,
        suspending=cache.suspending,
        invalid=cache.invalid,
    )
    return cache


def _delivery_report(notifier: Notifier) -> str:
    return notifier.health.report.model_dump_json(by_alias=True)


def knowledge_store(settings: Settings, connection: Connection | None) -> Store:
    """The store that the settings name. Raises ``StoreError`` if they are wrong."""
    options = StoreOptions(
        connection=connection,
        namespace=settings.namespace,
        shards=settings.knowledge_shards,
        entries=settings.knowledge_entries,
        url=settings.store_url.get_secret_value() if settings.store_url is not None else "",
    )
    return open_store(settings.store, options)


@asynccontextmanager
async def opened_store(settings: Settings) -> AsyncIterator[Store]:
    """Open the store for a command. Raises ``StoreError`` or ``KubeconfigError``."""
    async with AsyncExitStack() as stack:
        connection = None
        if settings.store == "configmap":
            context = await load_context()
            connection = HttpsConnection(context.configuration, timeout=settings.request_timeout)
            stack.push_async_callback(connection.close)
        store = knowledge_store(settings, connection)
        stack.push_async_callback(store.close)
        yield store
