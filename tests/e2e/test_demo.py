"""`make demo`, as a new user sees it."""

import os
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Generator, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from types import SimpleNamespace

import psutil
import pytest
from typer.testing import CliRunner

from devcluster.demo import __main__ as command_line
from devcluster.demo import details, steps_zh_tw
from devcluster.demo.commands import Result, UnexpectedResultError, check
from devcluster.demo.steps import STORY
from devcluster.demo.story import Run
from devcluster.demo.terminal import Terminal
from devcluster.programs.packages import conda_folder, conda_programs
from devcluster.programs.pins import OLDER_PACKAGES
from devcluster.system.ports import free_port

DEMO = [sys.executable, "-m", "devcluster.demo"]
ROOT = Path(__file__).parents[2]
THEIRS = "apiVersion: v1\nkind: Config\ncurrent-context: production\n"
ESCAPE = "\x1b"


@pytest.fixture
def folder() -> Iterator[Path]:
    """Where the demo keeps its state; a short path, for it holds sockets."""
    with tempfile.TemporaryDirectory(prefix="demo-") as name:
        yield Path(name)


OTHERS = {"--locale=zh-TW": steps_zh_tw.STORY, "--full": details.STORY}


@pytest.fixture(scope="module")
def others() -> Iterator[dict[str, tuple[Path, subprocess.Popen[str]]]]:
    """The other demos, which run beside the default one: each mostly waits."""
    with ExitStack() as stack:
        demos = {}
        for option in OTHERS:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="demo-")))
            output = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
            demo = subprocess.Popen([*DEMO, option], env=environment(folder), **output)
            demos[option] = folder, stack.enter_context(demo)
        yield demos


def environment(folder: Path, **more: str) -> dict[str, str]:
    """A user's environment, with their own kubeconfig and without color settings."""
    (folder / "theirs").write_text(THEIRS)
    forced = ("FORCE_COLOR", "TTY_COMPATIBLE", "TTY_INTERACTIVE")
    ours = {name: value for name, value in os.environ.items() if name not in forced}
    return {**ours, "KUBECONFIG": str(folder / "theirs"), "TMPDIR": str(folder), **more}


def assert_nothing_is_left(folder: Path) -> None:
    """No process, no file, and their kubeconfig as it was."""
    assert [file.name for file in folder.iterdir()] == ["theirs"]
    assert (folder / "theirs").read_text() == THEIRS
    left = [
        process.info["cmdline"]
        for process in psutil.process_iter(["cmdline", "environ"])
        if (process.info["environ"] or {}).get("TMPDIR", "").startswith(str(folder))
    ]
    assert left == []


@contextmanager
def no_cluster(*_: object, **__: object) -> Generator[tuple[object, object]]:
    """In place of the demo's own."""
    yield None, SimpleNamespace(tail=lambda: "what the operator logged")


@pytest.mark.extended
def test_the_demo_shows_every_step_and_runs_until_a_signal_and_leaves_nothing_behind(
    folder: Path, others: object
) -> None:
    with (
        subprocess.Popen(
            [*DEMO, "--keep"],
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
            env=environment(folder),
        ) as demo,
        ExitStack() as stack,
    ):
        stack.callback(demo.terminate)  # After a failure, it would keep running.
        assert demo.stdout is not None
        assert demo.stderr is not None
        printed = ""
        for line in demo.stdout:
            printed += line
            if "Web UI: " in line:
                break
        assert "Press Ctrl-C to stop the cluster" in printed
        for number, step in enumerate(STORY.steps, 1):
            assert f"\n{number}. {step.title}\n" in printed
            assert f"\n✓ {step.conclusion}\n" in printed
        assert printed.partition("Every step ran as expected")[0].count("\n") < 180
        assert "export KUBECONFIG=" in printed
        assert demo.poll() is None
        demo.send_signal(signal.SIGTERM)
        assert demo.wait(60) == 128 + signal.SIGTERM
        assert ESCAPE not in printed + demo.stderr.read()
    assert_nothing_is_left(folder)


@pytest.mark.extended
@pytest.mark.parametrize("option", OTHERS)
def test_the_demo_in_chinese_and_the_one_with_all_chapters(others, option: str) -> None:
    """Every command and chat message is compared with the story."""
    folder, demo = others[option]
    printed, _ = demo.communicate(timeout=240)
    assert demo.returncode == 0, printed
    for number, step in enumerate(OTHERS[option].steps, 1):
        assert f"\n{number}. {step.title}\n" in printed
        assert f"\n✓ {step.conclusion}\n" in printed
    assert_nothing_is_left(folder)


@pytest.mark.skipif(not shutil.which("micromamba"), reason="it requires micromamba")
@pytest.mark.extended
def test_without_a_download_the_demo_runs_on_the_older_kubernetes_of_conda_forge(
    folder: Path, tmp_path: Path
) -> None:
    """The cache has only those packages, and the proxy for downloads does not listen."""
    conda_folder(OLDER_PACKAGES, tmp_path).parent.symlink_to(conda_programs(OLDER_PACKAGES).parent)
    settings = {
        "COUNTERSIGN_CACHE": str(tmp_path),
        "COUNTERSIGN_DOWNLOAD": "1",
        "https_proxy": f"http://127.0.0.1:{free_port()}",
        "no_proxy": "127.0.0.1",
    }
    env = environment(folder, **settings)
    demo = subprocess.run(DEMO, capture_output=True, text=True, check=False, env=env, timeout=240)
    assert demo.returncode == 0, demo.stdout + demo.stderr
    assert "Starting Kubernetes 1.34.3 " in demo.stdout
    assert STORY.end in demo.stdout
    assert_nothing_is_left(folder)


def test_without_keep_it_ends_with_what_to_do_next(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(command_line, "demo_cluster", no_cluster)
    monkeypatch.setattr(command_line, "run_command", lambda *_: Result("", 0))
    monkeypatch.setattr(command_line, "check", lambda *_: None)
    monkeypatch.setattr(command_line, "raise_on_signals", lambda: None)
    printed = CliRunner().invoke(command_line.app)
    assert printed.exit_code == 0, printed.output
    assert "Next steps:" in printed.output


def test_a_cluster_that_cannot_be_started_is_one_sentence(folder: Path) -> None:
    env = environment(folder, KUBEBUILDER_ASSETS="/nonexistent")
    printed = subprocess.run(DEMO, capture_output=True, text=True, check=False, env=env, timeout=60)
    assert printed.returncode == 1
    assert printed.stderr.startswith("error: KUBEBUILDER_ASSETS is /nonexistent, which has no etcd")
    assert len(printed.stderr.splitlines()) == 1
    assert "Starting" not in printed.stdout, (
        "the start is announced before there is anything to start"
    )
    assert_nothing_is_left(folder)


def test_a_step_that_comes_out_otherwise_is_shown_and_ends_with_status_1(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    result = Result("No resources found in shop namespace.", 0)
    monkeypatch.setattr(command_line, "demo_cluster", no_cluster)
    monkeypatch.setattr(command_line, "run_command", lambda *_: result)
    monkeypatch.setattr(command_line, "raise_on_signals", lambda: None)
    printed = CliRunner().invoke(command_line.app)
    assert printed.exit_code == 1
    assert "This command had an unexpected result:\nkubectl get pods" in printed.output
    assert "and printed:\nNo resources found in shop namespace." in printed.output
    assert "what the operator logged" in printed.output
    assert "2. " not in printed.output


@pytest.mark.parametrize(
    ("fails", "result"),
    [
        (False, Result("forbidden", 1)),
        (True, Result("forbidden", 0)),
        (True, Result("created", 1)),
    ],
)
def test_a_demo_command_passes_only_with_the_expected_words_and_status(
    fails: bool, result: Result
) -> None:
    run = Run("kubectl create", shows=("forbidden",), fails=fails)
    with pytest.raises(UnexpectedResultError, match="had an unexpected result"):
        check(run, result)
    check(run, Result("It is forbidden.", 1 if fails else 0))


def test_a_long_line_of_output_can_be_copied(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("FORCE_COLOR", "1")  # As on a terminal.
    monkeypatch.setenv("COLUMNS", "80")
    command = f"kubectl countersign approve {'scale-web ' * 10}-n shop"
    Terminal().output(command)
    assert command in capsys.readouterr().out


def test_the_tour_shows_every_step_and_command_of_the_demo() -> None:
    tour = (ROOT / "docs/getting-started/tour.md").read_text()
    for number, step in enumerate(STORY.steps, 1):
        assert f"\n## {number}. {step.title}\n" in tour
    actions = [*step.actions for step in STORY.steps]
    commands = [action.command for action in actions if isinstance(action, Run)]
    missing = [command for command in commands if f"$ {command}\n" not in tour]
    assert missing == []
