"""Building a notifier from the settings file, or reporting why it is invalid."""

from pathlib import Path

import pytest
from typer.testing import CliRunner

from countersign.cli.app import app
from countersign.errors import ConfigError
from countersign.notifications.notifier import notifier_from
from countersign.runtime import bootstrap
from countersign.settings import Settings
from tests.support.fakes.reconciler_parts import FakeMeter
from tests.support.virtual_time import FakeClock

FILE = """
channels: {sre: {type: slack, url: {file: SECRET}}}
routes: [{channels: [sre]}]
"""


@pytest.fixture
def file(tmp_path: Path, plain_http: None) -> Path:
    """A file of settings whose secret is beside it."""
    (tmp_path / "url").write_text("https://hooks.example/s3cr3t\n")
    path = tmp_path / "notifications.yaml"
    path.write_text(FILE.replace("SECRET", str(tmp_path / "url")))
    return path


def test_a_valid_file_creates_a_notifier(file: Path) -> None:
    assert notifier_from(file, FakeClock(), FakeMeter()) is not None


def test_disabled_notifications_need_no_secrets(file: Path) -> None:
    (file.parent / "url").unlink()
    file.write_text("enabled: false\n" + file.read_text())
    assert notifier_from(file, FakeClock(), FakeMeter()) is None


def test_a_missing_secret_is_reported_with_its_channel(file: Path) -> None:
    (file.parent / "url").unlink()
    with pytest.raises(ConfigError, match=r"channels\.sre: the file .*url: it cannot be read"):
        notifier_from(file, FakeClock(), FakeMeter())


def test_a_secret_that_is_empty_or_too_long_is_rejected(file: Path) -> None:
    longest = "https://hooks.example/".ljust(4096, "x")
    (file.parent / "url").write_text(longest)
    assert notifier_from(file, FakeClock(), FakeMeter()) is not None
    for secret, why in {" \n": "is empty", longest + "x": "is longer than 4096"}.items():
        (file.parent / "url").write_text(secret)
        with pytest.raises(ConfigError, match=why):
            notifier_from(file, FakeClock(), FakeMeter())


def test_a_missing_file_is_reported(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match=r"notifications \(.*none.yaml\): it cannot be read"):
        notifier_from(tmp_path / "none.yaml", FakeClock(), FakeMeter())


@pytest.fixture
def senseless(file: Path) -> Path:
    """A settings file that is rejected."""
    file.write_text("channels: {}")
    return file


async def test_the_operator_does_not_start_with_an_invalid_file(senseless: Path) -> None:
    with pytest.raises(ConfigError, match="channels"):
        await bootstrap.assemble(Settings(notifications=senseless))


def test_the_command_reports_an_invalid_file_and_exits_with_2(senseless: Path) -> None:
    result = CliRunner().invoke(app, ["run"], env={"COUNTERSIGN_NOTIFICATIONS": str(senseless)})
    assert result.exit_code == 2
    assert str(senseless) in result.output
    assert "Traceback" not in result.output
