"""One contract for logs and commands, and for what an account may do."""

from countersign.cluster.impersonation import KubernetesCluster
from countersign.cluster.interface import (
    OUTPUT_LIMIT,
    CommandResult,
    JsonObject,
    ObjectPath,
    ServiceAccount,
)
from countersign.errors import NoAccountError
from tests.support.eventually import eventually
from tests.support.fakes.api_server import forbidden
from tests.support.harnesses.contract import (
    ApiServer,
    FakeServer,
    OpenNamespace,
    RealServer,
    config_map,
    pod,
    rejection,
    running,
    said,
)

# --- Permissions ----------------------------------------------------------------------------------

REVIEWS = ObjectPath("authorization.k8s.io/v1", "selfsubjectaccessreviews", None)


def review(verb: str, resource: str, subresource: str, namespace: str) -> JsonObject:
    wanted = {
        "verb": verb,
        "resource": resource,
        "subresource": subresource,
        "namespace": namespace,
        "name": "web",
    }
    return {
        "apiVersion": REVIEWS.api_version,
        "kind": "SelfSubjectAccessReview",
        "spec": {"resourceAttributes": wanted},
    }


async def test_a_review_reports_what_an_account_may_do(api_server: ApiServer) -> None:
    asked = review("create", "pods", "exec", api_server.namespace)
    answer = await api_server.api.create(REVIEWS, asked, dry_run=True)
    assert answer["status"]["allowed"] is True
    assert answer["spec"] == asked["spec"]
    stranger = api_server.stranger("create", "pods/exec")
    answer = await api_server.port.acting_as(stranger).create(REVIEWS, asked, dry_run=True)
    assert answer["status"]["allowed"] is False


async def test_nothing_is_changed_as_an_account_that_is_deleted(api_server: ApiServer) -> None:
    path = api_server.put(config_map())
    collection = ObjectPath("v1", "configmaps", api_server.namespace)
    account = api_server.deleted_account()
    api = api_server.port.acting_as(account)
    for change in (
        api.patch(path, {}),
        api.create(collection, config_map("new")),
        api.delete(path, {}),
        api.run(pods(api_server, "web"), None, ["true"]),
    ):
        error = await rejection(change)
        assert isinstance(error, NoAccountError)
        assert (error.code, str(error)) == (403, f"service account {account} does not exist")


async def test_what_rbac_forbids_is_forbidden_in_its_own_words(
    open_namespace: OpenNamespace,
) -> None:
    async with open_namespace(operator=True) as opened:
        account = ServiceAccount(opened.namespace, "countersign-executor")
        path = ObjectPath("apps/v1", "deployments", opened.namespace, "web")
        api = KubernetesCluster(opened.connection).acting_as(account)
        error = await rejection(api.patch(path, {}))
    wanted = forbidden(account)
    assert (error.code, error.reason, str(error)) == (wanted.code, wanted.reason, str(wanted))


# --- Containers -----------------------------------------------------------------------------------


def pods(api_server: ApiServer, name: str) -> ObjectPath:
    return ObjectPath("v1", "pods", api_server.namespace, name)


async def test_reading_logs_requires_an_existing_pod_and_an_unambiguous_container(
    api_server: ApiServer,
) -> None:
    two = [{"name": name, "image": "example/web:1"} for name in ("main", "side")]
    api_server.put(pod())
    api_server.put(pod("two", containers=two))
    logs = api_server.api.logs
    assert await said(logs(pods(api_server, "none"), None)) == (
        404,
        "NotFound",
        'pods "none" not found',
    )
    assert await said(logs(pods(api_server, "web"), "other")) == (
        400,
        "BadRequest",
        "container other is not valid for pod web",
    )
    assert await said(logs(pods(api_server, "two"), None)) == (
        400,
        "BadRequest",
        "a container name must be specified for pod two, choose one of: [main side]",
    )


async def test_a_pod_that_is_on_no_node_has_written_nothing(api_server: ApiServer) -> None:
    api_server.put(pod(node=None))
    assert await api_server.api.logs(pods(api_server, "web"), "main") == ""


async def test_exec_fails_for_a_missing_pod_a_missing_container_or_an_unscheduled_pod(
    api_server: ApiServer,
) -> None:
    api_server.put(pod())
    api_server.put(pod("idle", node=None))
    for name, container, refused in (
        ("none", "main", (404, "NotFound", 'pods "none" not found')),
        ("web", "other", (400, "BadRequest", "container other is not valid for pod web")),
        ("idle", None, (400, "BadRequest", "pod idle does not have a host assigned")),
    ):
        run = api_server.api.run(pods(api_server, name), container, ["true"])
        assert await said(run) == refused


def at_work(api_server: ApiServer) -> ObjectPath:
    """A pod on a node that runs it. In memory, the test simulates the node."""
    if isinstance(api_server, FakeServer):
        return running(api_server)
    assert isinstance(api_server, RealServer)
    path, admin = (
        api_server.put(pod(node=None, schedulerName="default-scheduler")),
        api_server.admin,
    )

    def runs() -> bool:
        live = admin.get("Pod", api_server.namespace, path.name)
        return bool(live["status"].get("phase") == "Running")

    eventually(runs, what="the pod to run")
    return path


async def test_the_end_of_what_a_container_and_a_command_have_written_is_kept(
    api_server: ApiServer,
) -> None:
    path = at_work(api_server)
    digits = "0123456789" * (OUTPUT_LIMIT // 10 + 100)
    if isinstance(api_server, FakeServer):
        api_server.port.written[path.name, None] = f"{digits} plays this pod.\n"
        api_server.port.endings.append(CommandResult(0, digits, ""))
    log = await api_server.api.logs(path, "main")
    assert log.endswith("plays this pod.\n")
    assert len(log) <= OUTPUT_LIMIT
    command = ["printf", "%s", digits]
    finished = await api_server.api.run(path, "main", command)
    assert finished == CommandResult(0, "…" + digits[1 - OUTPUT_LIMIT :], "")
