"""Official releases are taken if they can be had and are the right ones. Otherwise Go builds."""

import hashlib
import io
import platform
import tarfile
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Event, Thread

import httpx
import pytest

from devcluster.programs import downloads
from devcluster.programs.binaries import Binaries
from devcluster.programs.builder import build
from devcluster.programs.go import Go
from devcluster.programs.pins import CONTROL_PLANE
from devcluster.system.ports import free_port

MACHINE = {"x86_64": "linux-amd64", "aarch64": "linux-arm64"}[platform.machine()]
KUBERNETES, ETCD, KWOK = "server-{}.tar.gz", "etcd-{}.tar.gz", "kwok-{}"
FindGo = Callable[[Path], Go]


def archive(*members: str) -> bytes:
    """A compressed archive, in which each file contains its own name."""
    file = io.BytesIO()
    with tarfile.open(fileobj=file, mode="w:gz") as tar:
        for name in members:
            member = tarfile.TarInfo(name)
            member.size = len(name)
            tar.addfile(member, io.BytesIO(name.encode()))
    return file.getvalue()


class Releases:
    """A server of releases, and what it was asked for."""

    def __init__(self) -> None:
        programs = ("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet")
        self.files = {
            f"/{KUBERNETES.format(MACHINE)}": archive(*(f"server/bin/{each}" for each in programs)),
            f"/{ETCD.format(MACHINE)}": archive("etcd-v3/README.md", "etcd-v3/etcd"),
            f"/{KWOK.format(MACHINE)}": b"kwok",
        }
        self.asked: list[str] = []
        self.answers = Event()
        self.answers.set()

    def checksums(self, address: str) -> str:
        lines = [
            f"{hashlib.sha256(content).hexdigest()}  {address}{path}\n"
            for path, content in self.files.items()
        ]
        return "".join(["# The releases\n", *lines])


@pytest.fixture
def releases(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Releases]:
    """Releases on this machine, in the place of the official ones."""
    releases = Releases()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            releases.asked.append(self.path)
            releases.answers.wait()
            content = releases.files[self.path]
            self.send_response(200)
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

        def log_message(self, format: str, *args: object) -> None:  # noqa: A002
            """Not onto the terminal of the tests."""

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    Thread(target=server.serve_forever, kwargs={"poll_interval": 0.001}).start()
    pins = tmp_path / "pins" / CONTROL_PLANE.name
    pins.mkdir(parents=True)
    for name in ("go.mod", "go.sum"):
        (pins / name).touch()
    address = f"http://127.0.0.1:{server.server_port}"
    (pins / "checksums").write_text(releases.checksums(address))
    monkeypatch.setattr("devcluster.programs.pins.BUILD_FOLDER", pins.parent)
    monkeypatch.setenv("COUNTERSIGN_DOWNLOAD", "1")
    monkeypatch.setenv("NO_PROXY", "*")
    yield releases
    releases.answers.set()
    server.shutdown()
    server.server_close()


def test_releases_are_downloaded_and_nothing_is_built(
    releases: Releases, tmp_path: Path, find_fake_go: FindGo, fake_go_folder: Path
) -> None:
    folder = build(root=tmp_path, find=find_fake_go)
    assert Binaries(folder).has_controllers
    assert Binaries(folder).has_kwok
    assert {each.name for each in folder.iterdir()} == {*CONTROL_PLANE.programs, "stages"}
    assert (folder / "kube-apiserver").read_text() == "server/bin/kube-apiserver"
    assert (folder / "kwok").stat().st_mode & 0o111
    assert not (fake_go_folder / "built").exists()
    assert releases.asked == list(releases.files)


def test_a_release_with_another_checksum_is_not_used(
    releases: Releases,
    tmp_path: Path,
    find_fake_go: FindGo,
    capsys: pytest.CaptureFixture[str],
) -> None:
    releases.files[f"/{ETCD.format(MACHINE)}"] = archive("etcd-v3/etcd")
    folder = build(root=tmp_path, find=find_fake_go)
    assert "does not have the checksum of the release" in capsys.readouterr().err
    assert (folder / "kube-apiserver").read_text() == "k8s.io/kubernetes/cmd/kube-apiserver"
    assert {each.name for each in folder.iterdir()} == {*CONTROL_PLANE.programs, "stages"}


def test_programs_are_built_if_the_server_does_not_answer(
    releases: Releases,
    tmp_path: Path,
    find_fake_go: FindGo,
    fake_go_folder: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(downloads, "_TIMEOUT", httpx.Timeout(0.1))
    releases.answers.clear()
    build(root=tmp_path, find=find_fake_go)
    assert (fake_go_folder / "built").exists()


def test_programs_are_built_if_the_server_cannot_be_reached(
    releases: Releases,
    tmp_path: Path,
    find_fake_go: FindGo,
    fake_go_folder: Path,
    capsys: pytest.CaptureFixture[str],
) -> None:
    nowhere = f"http://127.0.0.1:{free_port()}"
    (CONTROL_PLANE.folder / "checksums").write_text(releases.checksums(nowhere))
    build(root=tmp_path, find=find_fake_go)
    assert "It could not be downloaded: " in capsys.readouterr().err
    assert (fake_go_folder / "built").exists()


def test_no_server_is_asked_unless_downloads_are_on(
    releases: Releases,
    tmp_path: Path,
    find_fake_go: FindGo,
    fake_go_folder: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("COUNTERSIGN_DOWNLOAD", "0")
    build(root=tmp_path, find=find_fake_go)
    assert (fake_go_folder / "built").exists()
    assert not releases.asked
