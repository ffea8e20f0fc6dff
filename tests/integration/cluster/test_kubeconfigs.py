"""Whatever kubeconfig works with kubectl works with the plugin and the operator."""

import os
import signal
import socket
import subprocess
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import psutil
import pytest
import yaml
from kopf._cogs.clients.auth import APIContext

from countersign.cli.plugin.app import invoke
from countersign.cluster.connection import Call
from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import AbsentError, ApiError
from countersign.runtime.kopf_runtime import log_in
from devcluster import Cluster
from tests.support.eventually import eventually
from tests.support.network.fault_proxy import Fault, FaultProxy, refused
from tests.support.network.proxies import http_connect, proxy_to, socks5

NOWHERE = "https://kubernetes.example:6443"
"""A name that only a proxy knows."""
PLUGIN = """\
#!/bin/sh
{first}
echo '{{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential",
  "status": {{"token": "{token}"}}}}'
"""


@dataclass
class Place:
    """A folder with a kubeconfig that a case changes."""

    folder: Path
    cluster: dict[str, Any]
    user: dict[str, Any]
    stack: ExitStack
    env: dict[str, str] = field(default_factory=dict)
    encoding: str = "utf-8"
    newline: str = "\n"

    def log_in(self, first: str = "", **settings: Any) -> None:
        """Let a program fetch the token."""
        program = self.folder / "bin" / "login"
        program.parent.mkdir()
        program.write_text(PLUGIN.format(first=first, token=self.user.pop("token")))
        program.chmod(0o700)
        self.user["exec"] = {
            "apiVersion": "client.authentication.k8s.io/v1",
            "command": "./bin/login",
            "interactiveMode": "IfAvailable",
            **settings,
        }

    def hide_behind(self, handshake: Any) -> int:
        """Let only a proxy know the server."""
        port: int = self.stack.enter_context(proxy_to(self.cluster["server"], handshake))
        self.cluster.update({"server": NOWHERE, "tls-server-name": "127.0.0.1"})
        return port


def relative_login_plugin(place: Place) -> None:
    place.log_in()


def login_plugin_that_asks(place: Place) -> None:
    place.log_in('echo "Open https://login.example/device and enter WDJB-MJHT." >&2')


def login_plugin_that_knows_the_cluster(place: Place) -> None:
    place.log_in(
        'case "$KUBERNETES_EXEC_INFO" in *server*) ;; *) exit 1;; esac', provideClusterInfo=True
    )


def proxy_of_the_environment(place: Place) -> None:
    place.env["HTTPS_PROXY"] = f"http://127.0.0.1:{place.hide_behind(http_connect)}"


def proxy_of_the_kubeconfig(place: Place) -> None:
    place.cluster["proxy-url"] = f"http://127.0.0.1:{place.hide_behind(http_connect)}"


def ssh_tunnel(place: Place) -> None:
    place.cluster["proxy-url"] = f"socks5://127.0.0.1:{place.hide_behind(socks5)}"


def impersonation(place: Place) -> None:
    place.user.update({"as": "eve", "as-groups": ["system:masters"]})


def token_file(place: Place) -> None:
    (place.folder / "token").write_text(place.user.pop("token") + "\n")
    place.user["tokenFile"] = "token"


def saved_by_windows(place: Place) -> None:
    place.encoding, place.newline = "utf-16", "\r\n"


def saved_with_a_byte_order_mark(place: Place) -> None:
    place.encoding = "utf-8-sig"


CASES: dict[Callable[[Place], None], str] = {
    relative_login_plugin: "",
    login_plugin_that_asks: "",
    login_plugin_that_knows_the_cluster: "",
    proxy_of_the_environment: "",
    proxy_of_the_kubeconfig: "",
    ssh_tunnel: "works only together with kubectl, and not on Windows: its proxy is socks5",
    impersonation: "works only together with kubectl, and not on Windows: its user impersonates",
    token_file: "",
    saved_by_windows: "",
    saved_with_a_byte_order_mark: "",
}
"""A change to the kubeconfig, and the plugin's message about it if kubectl is missing."""


@pytest.fixture
def place(cluster: Cluster, tmp_path: Path) -> Iterator[Place]:
    config = yaml.safe_load(cluster.kubeconfig.read_text())
    users = {each["name"]: each["user"] for each in config["users"]}
    with ExitStack() as stack:
        yield Place(tmp_path, config["clusters"][0]["cluster"], users["admin"], stack)


def written(place: Place) -> dict[str, str]:
    """Write the kubeconfig. Returns the environment for it."""
    config = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": "c", "cluster": place.cluster}],
        "users": [{"name": "u", "user": place.user}],
        "contexts": [{"name": "it", "context": {"cluster": "c", "user": "u", "namespace": "shop"}}],
        "current-context": "it",
    }
    file = place.folder / "config"
    with file.open("w", encoding=place.encoding, newline=place.newline) as output:
        yaml.safe_dump(config, output)
    return {**os.environ, **place.env, "KUBECONFIG": str(file)}


def run(env: dict[str, str], *words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(words, capture_output=True, text=True, check=False, env=env, timeout=60)


@pytest.mark.parametrize("change", CASES, ids=lambda each: each.__name__)
def test_the_plugin_reads_what_kubectl_reads(
    place: Place,
    change: Callable[[Place], None],
    monkeypatch: pytest.MonkeyPatch,
    capfd: pytest.CaptureFixture[str],
) -> None:
    change(place)
    env = written(place)
    kubectl = run(env, "kubectl", "get", "approvals", "--output=name")
    assert (kubectl.returncode, kubectl.stdout) == (0, ""), kubectl.stderr

    def ours(**changed: str) -> tuple[int, str, str]:
        """The plugin in this process, because its start takes most of its time."""
        for name, value in (env | changed).items():
            monkeypatch.setenv(name, value)
        return invoke(["list", "--output=name"]), *capfd.readouterr()

    assert ours() == (0, "", kubectl.stderr)
    without_kubectl = ours(PATH="")
    if rejection := CASES[change]:
        assert rejection in without_kubectl[2]
    else:
        assert without_kubectl == (0, "", kubectl.stderr)


@pytest.fixture(params=["direct", "proxy"])
def other_address(
    request: pytest.FixtureRequest, place: Place, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A kubeconfig whose server has a name that its certificate lacks, as with a tunnel."""
    server = place.cluster["server"].replace("127.0.0.1", "localhost")
    if request.param == "proxy":
        proxy_of_the_kubeconfig(place)
        closed = place.stack.enter_context(socket.socket())  # Only the proxy leads anywhere.
        closed.bind(("127.0.0.1", 0))
        server = f"https://localhost:{closed.getsockname()[1]}"
    place.cluster.update({"server": server, "tls-server-name": "127.0.0.1"})
    monkeypatch.setenv("KUBECONFIG", written(place)["KUBECONFIG"])


@pytest.mark.usefixtures("other_address")
async def test_kopf_expects_the_tls_server_name() -> None:
    context = APIContext(await log_in())
    try:
        async with context.session.get(f"{context.server}/api") as answer:
            assert answer.status == 200
    finally:
        await context.close()


@pytest.mark.usefixtures("other_address")
async def test_a_websocket_expects_the_tls_server_name() -> None:
    connection = HttpsConnection((await load_context()).configuration, timeout=30)
    call = Call("GET", "/api/v1/namespaces/default/pods/missing/exec")
    try:
        with pytest.raises(ApiError) as raised:
            await anext(connection.messages(call, "v5.channel.k8s.io"))
    finally:
        await connection.close()
    assert isinstance(raised.value, AbsentError), (
        raised.value
    )  # The API server itself has answered.


def test_the_server_can_be_below_a_path_and_the_credentials_can_expire(cluster: Cluster) -> None:
    with FaultProxy(cluster, "/k8s/clusters/c-1", secure=True) as proxy:
        env = {**os.environ, "KUBECONFIG": str(proxy.kubeconfig(cluster.kubeconfig))}
        expired = proxy.inject(Fault(lambda asked: asked.method == "GET", refused(401)))
        done = run(env, "kubectl", "countersign", "list", "--output=name")
    assert (done.returncode, done.stderr, expired.met) == (0, "", 1)


def test_a_failed_login_is_reported_and_not_repeated(place: Place) -> None:
    place.log_in("echo 'Your session has ended.' >&2; exit 7")
    done = run(written(place), "kubectl", "countersign", "list")
    assert done.returncode == 5
    assert done.stderr.count("Your session has ended.") == 1
    assert "proxy_server.go" not in done.stderr  # kubectl's own log.
    assert "Authentication failed: exec: executable" in done.stderr
    assert "failed with exit code 7" in done.stderr


def test_kubectl_ends_with_the_plugin_even_if_that_is_killed(place: Place) -> None:
    """No one else can use its socket meanwhile."""
    env = {**written(place), "TMPDIR": str(place.folder)}
    words = ["kubectl-countersign", "list", "--watch", "--output=name"]
    with subprocess.Popen(words, env=env, stdout=subprocess.PIPE) as running:
        proxy = eventually(lambda: _proxy_of(running.pid), what="kubectl to run")
        [folder] = place.folder.glob("countersign-*")
        assert folder.stat().st_mode & 0o777 == 0o700
        running.send_signal(signal.SIGKILL)
    eventually(lambda: not proxy.is_running(), what="kubectl to end")
    eventually(lambda: not folder.exists(), what="its folder to be removed")


def _proxy_of(process: int) -> psutil.Process | None:
    below = psutil.Process(process).children(recursive=True)
    return next((each for each in below if "proxy" in each.cmdline()), None)
