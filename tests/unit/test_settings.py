"""Settings from the environment."""

import os

import pytest
from pydantic import ValidationError

from countersign.settings import Locale, Settings
from tests.support.for_each import for_each


@pytest.fixture(autouse=True)
def empty_environment(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in list(os.environ):
        if name.startswith(("COUNTERSIGN_", "POD_")):
            monkeypatch.delenv(name)


def test_without_any_variable_everything_has_a_default() -> None:
    settings = Settings()
    assert settings.namespace == "countersign-system"
    assert settings.identity
    assert settings.watch_namespaces == []
    assert (settings.probe_host, settings.probe_port) == ("0.0.0.0", 8080)
    assert (settings.lease_seconds, settings.parallel) == (15, 32)
    assert (settings.knowledge_shards, settings.knowledge_entries) == (32, None)
    assert settings.notifications is None


def test_an_empty_notifications_setting_counts_as_unset(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COUNTERSIGN_NOTIFICATIONS", "")
    assert Settings().notifications is None


def test_variables_are_read(monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in {
        "NAMESPACE": "ops",
        "IDENTITY": "me",
        "WATCH_NAMESPACES": '["shop", "db"]',
        "LEASE_SECONDS": "2",
        "LOG_FORMAT": "json",
        "PARALLEL": "4",
        "LOCALE": "zh-TW",
        "TIME_ZONE": "Asia/Taipei",
    }.items():
        monkeypatch.setenv(f"COUNTERSIGN_{name}", value)
    settings = Settings()
    assert (settings.namespace, settings.identity) == ("ops", "me")
    assert settings.watch_namespaces == ["shop", "db"]
    assert (settings.lease_seconds, settings.parallel) == (2.0, 4)
    assert settings.log_format == "json"
    assert (settings.locale, settings.time_zone) == (Locale.ZH_TW, "Asia/Taipei")


def test_a_trailing_newline_is_not_part_of_a_secret(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("COUNTERSIGN_STORE", "sql\n")
    monkeypatch.setenv("COUNTERSIGN_STORE_URL", "sqlite:////x\n")
    settings = Settings()
    assert settings.store_url is not None
    assert (settings.store, settings.store_url.get_secret_value()) == ("sql", "sqlite:////x")


def test_in_a_pod_its_name_and_namespace_are_used(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("POD_NAME", "operator-7d1f")
    monkeypatch.setenv("POD_NAMESPACE", "ops")
    assert (Settings().identity, Settings().namespace) == ("operator-7d1f", "ops")


def test_the_sql_store_needs_a_url() -> None:
    with pytest.raises(ValidationError, match="needs COUNTERSIGN_STORE_URL"):
        Settings(store="sql")


def test_no_setting_that_is_a_secret_is_ever_shown(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COUNTERSIGN_STORE_URL", "postgresql://me:s3cret@db/knowledge")
    assert "s3cret" not in repr(Settings(store="sql"))
    monkeypatch.setenv("COUNTERSIGN_STORE", "mongodb")
    with pytest.raises(ValidationError) as caught:
        Settings()
    assert "s3cret" not in str(caught.value)


WRONG = {
    "CLUSTER_NAME": "x" * 64,
    "LEASE_SECONDS": "0",
    "PARALLEL": "0",
    "KNOWLEDGE_SHARDS": "65",
    "KNOWLEDGE_ENTRIES": "1",
    "LOCALE": "zh",
    "LOG_FORMAT": "xml",
    "LOG_LEVEL": "loud",
    "REQUEST_TIMEOUT": "-1",
    "SWEEP_SECONDS": "0",
    "TIME_ZONE": "Taipei",
    "PROBE_PORT": "http",
}


@for_each("name", WRONG)
def test_an_invalid_setting_is_rejected_by_name(name: str) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv(f"COUNTERSIGN_{name}", WRONG[name])
        with pytest.raises(ValidationError, match=f"1 validation error .*\n{name.lower()}"):
            Settings()
