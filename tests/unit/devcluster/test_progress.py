"""What is made of the lines that Go prints."""

import pytest

from devcluster.system.progress import Compilation, Transfer, reporter


def fed(*lines: str, expected: int = 4, finished: bool = False) -> Compilation:
    """A compilation that has seen these lines."""
    compilation = Compilation("Kubernetes", expected, finished=finished)
    for line in lines:
        compilation.feed(f"{line}\n")
    return compilation


def test_the_progress_recognises_downloads_packages_and_messages() -> None:
    compilation = fed(
        "go: downloading go.uber.org/zap v1.28.0",
        "internal/goarch",
        "errors",
        "gopkg.in/yaml.v3",
        "# go.etcd.io/etcd/server/v3",
        "main.go:7:2: undefined: moon",
    )
    assert (compilation.downloads, compilation.packages) == (1, 3)
    assert list(compilation.messages) == [
        "# go.etcd.io/etcd/server/v3",
        "main.go:7:2: undefined: moon",
    ]


def test_only_the_end_of_a_long_error_is_kept() -> None:
    compilation = fed(*(f"x.go:{number}: wrong" for number in range(100)))
    assert len(compilation.messages) == 20
    assert compilation.messages[-1] == "x.go:99: wrong"


def test_progress_follows_the_packages_and_is_complete_only_when_the_build_ends() -> None:
    assert fed("errors").share == pytest.approx(0.25)
    assert fed(*["errors"] * 9).share == pytest.approx(0.99)
    assert fed(*["errors"] * 3, finished=True).share == pytest.approx(1.0)


def test_the_text_reports_what_is_going_on() -> None:
    assert str(fed("go: downloading a.b/c v1.0.0")) == "Kubernetes: 1 modules downloaded"
    assert str(fed("errors")) == "Kubernetes: 1 of about 4 packages compiled"
    assert str(fed("errors", finished=True)) == "Kubernetes: built"


def test_a_download_is_counted_in_bytes() -> None:
    transfer = Transfer("etcd.tar.gz", 24_000_000, received=6_000_000)
    assert (str(transfer), transfer.share) == ("etcd.tar.gz: 6 of 24 MB", 0.25)
    assert str(Transfer("etcd.tar.gz", 0, received=6_000_000)) == "etcd.tar.gz: 6 MB"


def test_in_a_pipe_there_are_lines_at_most_every_half_minute(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    now = 0.0
    monkeypatch.setattr("devcluster.system.progress.time.monotonic", lambda: now)
    with reporter(quiet=False) as progress:
        for now in (1.0, 29.0, 31.0, 45.0, 62.0):  # noqa: B007 - the clock above reads it
            progress.update(fed("errors"))
        progress.update(fed("errors", finished=True))
    lines = capsys.readouterr().err.splitlines()
    assert len(lines) == 3
    assert lines[0] == "Kubernetes: 1 of about 4 packages compiled (0:31)"
    assert lines[2] == "Kubernetes: built (1:02)"


def test_quiet_reports_nothing(capsys: pytest.CaptureFixture[str]) -> None:
    with reporter(quiet=True) as progress:
        progress.say("hello")
        progress.update(fed(finished=True))
    assert capsys.readouterr() == ("", "")
