"""The quickstart and the tutorial for plain kubectl, as printed, outside the checkout."""

import os
import pty
import re
import shutil
import subprocess
import sys
import sysconfig
import tarfile
import urllib.parse
import urllib.request
import uuid
import venv
from itertools import chain
from pathlib import Path

import pytest
import yaml

from devcluster import Cluster, Options, start
from tests.support.cluster.team import Team
from tests.support.eventually import eventually

ROOT = Path(__file__).parents[3]
QUICKSTART = "docs/getting-started/quickstart.md"
PLAIN_KUBECTL = "docs/getting-started/kubectl.md"
KINDS = "crds,namespaces,clusterroles,clusterrolebindings,validatingadmissionpolicies,flowschemas"


def blocks(page: str) -> list[list[str]]:
    """The lines of each block of commands on a page."""
    text = (ROOT / page).read_text()
    return [each.splitlines() for each in re.findall(r"```shell\n(.*?)```", text, re.DOTALL)]


def files(page: str) -> dict[str, str]:
    """The files that a page asks its reader to save, by their names."""
    text = (ROOT / page).read_text()
    return dict(re.findall(r"(?:as|存成) `(\w+\.yaml)`.*?```yaml\n(.*?)```", text, re.DOTALL))


def folder_with_files(page: str, parent: Path) -> Path:
    (folder := parent / "work").mkdir()
    for name, text in files(page).items():
        (folder / name).write_text(text)
    return folder


def assert_shows_real_output(page: str, printed: str) -> None:
    """Times and spacing may differ, and an ellipsis stands for any text."""

    def normalized(text: str) -> str:
        return " ".join(re.sub(r"\b(?:[\d.]+(?:ms|m|s))+\b", "TIME", text).split())

    outputs = re.findall(r"```text\n(.*?)```", (ROOT / page).read_text(), re.DOTALL)
    assert outputs
    rest = normalized(printed)
    for part in filter(None, map(normalized, "…".join(outputs).split("…"))):
        assert part in rest
        rest = rest.partition(part)[2]


def built(target: str, source: Path, folder: Path) -> Path:
    command = [sys.executable, "-m", "hatchling", "build", "-t", target, "-d", folder]
    subprocess.run(command, cwd=source, check=True, capture_output=True)
    [file] = folder.iterdir()
    return file


@pytest.fixture
def programs(tmp_path: Path) -> Path:
    """The programs of a wheel built from the sdist. Only its dependencies are those of the tests."""
    with tarfile.open(built("sdist", ROOT, tmp_path / "sdist")) as archive:
        archive.extractall(tmp_path / "source", filter="data")
    [source] = (tmp_path / "source").iterdir()
    wheel = built("wheel", source, tmp_path / "wheel")
    venv.create(tmp_path / "venv", symlinks=True)
    folder = tmp_path / "venv" / "bin"
    install = [ROOT / ".tools/bin/uv", "pip", "install", "--python", folder / "python"]
    install += ["--no-index", "--no-deps", "--no-cache", wheel]
    subprocess.run(install, check=True, capture_output=True)
    [packages] = (tmp_path / "venv").glob("lib/*/site-packages")
    (packages / "dependencies.pth").write_text(sysconfig.get_path("purelib"))
    where = [folder / "python", "-c", "import countersign; print(countersign.__file__)"]
    assert subprocess.check_output(where, text=True).startswith(str(packages))
    return folder


def typed(commands: list[str], folder: Path, env: dict[str, str]) -> str:
    """Run commands at a terminal where the user answers yes. Returns their standard output."""
    keyboard, terminal = pty.openpty()
    with os.fdopen(keyboard, "r+b", buffering=0) as user, os.fdopen(terminal) as screen:
        user.write(b"y\n")
        shell = ["bash", "-e", "-o", "pipefail", "-c", "\n".join(commands)]
        streams = {"stdin": screen, "stderr": screen, "stdout": subprocess.PIPE}
        env = {**env, "TERM": "dumb"}
        done = subprocess.run(shell, cwd=folder, env=env, check=False, timeout=180, **streams)
        os.set_blocking(keyboard, False)
        assert done.returncode == 0, (done.stdout + (user.read() or b"")).decode()
    return done.stdout.decode()


def approve_in_the_web_ui(cluster: Cluster, command: str, env: dict[str, str]) -> None:
    """Open the link that the command prints, select the request in the inbox, and approve it."""
    ui = cluster.process("ui", command.split(), env={**env, "BROWSER": "true"})
    ui.start()
    try:
        link = eventually(lambda: re.search(r"(http://\S+)/login\S+", ui.tail()), what="the link")
        address, direct = link[1], urllib.request.ProxyHandler({})
        browser = urllib.request.build_opener(direct, urllib.request.HTTPCookieProcessor())
        with browser.open(link[0]) as inbox:
            assert 'href="/requests/try/scale' in inbox.read().decode()
        with browser.open(f"{address}/requests/try/scale") as page:
            form = page.read().decode().partition('action="/requests/try/scale/approve"')[2]
        fields = re.findall(r'name="(\w+)" value="([^"]*)"', form.partition("</form>")[0])
        browser.addheaders = [("Origin", address)]
        body = urllib.parse.urlencode(fields).encode()
        browser.open(f"{address}/requests/try/scale/approve", body).close()
    finally:
        ui.terminate()


def wait_for_permission(cluster: Cluster, namespace: str, *user: str) -> None:
    """The API server reads new role bindings from a cache."""
    question = ("auth", "can-i", "patch", "approvals", "-n", namespace, *user)
    eventually(lambda: not cluster.kubectl(*question, check=False).returncode, what="the roles")


def wait_for_protection(cluster: Cluster) -> None:
    """Admission reads a namespace's label from a cache, which a reader is too slow to outrun."""

    def is_rejected() -> bool:
        probe = ("create", "configmap", uuid.uuid4().hex, "-n", "try")
        return cluster.kubectl(*probe, check=False).returncode != 0

    eventually(is_rejected, what="the protection")


@pytest.mark.oldest
def test_the_quickstart_executes_two_approved_changes_once_and_leaves_nothing_behind(
    programs: Path, tmp_path: Path
) -> None:
    [pipx], (install, run), *middle, (*remove, uninstall) = blocks(QUICKSTART)
    set_up, *in_terminal, (propose, ui), results, protect, [direct] = middle
    assert pipx.startswith("pipx install ")
    assert uninstall == "pipx uninstall countersign-operator"
    folder = folder_with_files(QUICKSTART, tmp_path)
    with start(Options(install=False)) as cluster:
        env = {**cluster.env, "PATH": f"{programs}{os.pathsep}{cluster.env['PATH']}"}
        env["COUNTERSIGN_PROBE_PORT"] = "0"
        applied = typed([install], folder, env)
        is_old = cluster.project_manifests.name == "before-1.36"
        assert ("mutatingadmissionpolicy" in applied) is not is_old
        operator = cluster.process("operator", ["env", "-C", folder, *run.split()], env=env)
        operator.start()
        try:
            cluster.wait_until_in_force(line.split()[0] for line in applied.splitlines())
            typed(set_up, folder, env)
            wait_for_permission(cluster, "try", "--as=alice", "--as-group=sre")
            printed = typed([*chain(*in_terminal), propose], folder, env)
            approve_in_the_web_ui(cluster, ui, env)
            printed += typed([*results, "kubectl countersign status", *protect], folder, env)
            wait_for_protection(cluster)
            printed += typed([f"! {direct} 2>&1"], folder, env)
        finally:
            operator.terminate()
            print(operator.tail())
        for page in (QUICKSTART, "README.md", "README.zh-TW.md"):
            assert_shows_real_output(page, printed)
        outcome = "jsonpath={.items[*].status.phase} {.items[*].spec.signatures[*].signer}"
        requests = cluster.kubectl("get", "approvals", "-n", "try", "-o", outcome).stdout
        assert requests == "Succeeded Succeeded bob bob"
        sizes = "jsonpath={.items[*].spec.replicas}"
        revisions = cluster.kubectl("get", "replicasets", "-n", "try", "-o", sizes).stdout
        assert sorted(revisions.split()) == ["0", "2"]

        typed(remove, folder, env)
        assert "countersign" not in cluster.kubectl("get", KINDS, "-o", "name").stdout


def test_the_readme_shows_the_commands_of_the_quickstart_up_to_the_first_result() -> None:
    assert files("README.md") == files(QUICKSTART) != {}
    readme = [line for each in blocks("README.md") for line in each if not line.startswith("make ")]
    steps = [*each for each in blocks(QUICKSTART)]
    assert readme == steps[: steps.index("kubectl get approvals -n try") + 1]
    [english], [chinese] = (files(name).values() for name in ("README.md", "README.zh-TW.md"))
    assert yaml.safe_load(chinese) == yaml.safe_load(english)


@pytest.mark.oldest
@pytest.mark.skipif(not shutil.which("jq"), reason="the tutorial needs jq")
def test_the_tutorial_without_the_plugin_leads_to_the_status_the_event_and_the_knowledge_entry(
    cluster: Cluster, operator: object, tmp_path: Path
) -> None:
    set_up, propose, approve, read_status, *read_records, clean_up = blocks(PLAIN_KUBECTL)
    folder, team = folder_with_files(PLAIN_KUBECTL, tmp_path), Team(cluster, "demo")
    (programs := tmp_path / "bin").mkdir()
    for name in ("bash", "jq", "kubectl"):
        (programs / name).symlink_to(shutil.which(name, path=cluster.env["PATH"]))
    env = {**cluster.env, "PATH": str(programs)}

    typed(set_up, folder, env)
    wait_for_permission(cluster, "demo", "--as=bob")
    printed = typed([*propose, *approve, *read_status], folder, env)
    team.ended("scale")  # The knowledge entry and the Event can follow the result.
    team.assert_events("scale", "Planned", "Approved", "Succeeded")
    printed += typed([*chain(*read_records)], folder, env)

    assert_shows_real_output(PLAIN_KUBECTL, printed)
    web = team.get("Deployment", "web")
    assert (web["spec"]["replicas"], web["metadata"]["generation"]) == (3, 2)
    typed(clean_up, folder, env)
