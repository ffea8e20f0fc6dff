"""Settings, from environment variables ``COUNTERSIGN_*``."""

import os
import re
import socket
from pathlib import Path
from typing import Any, ClassVar, Literal
from zoneinfo import ZoneInfo

from pydantic import Field, FilePath, SecretStr, field_validator, model_validator
from pydantic_settings import BaseSettings, SettingsConfigDict

from countersign.i18n.language import Locale
from countersign.network.prometheus import Prometheus
from countersign.stores.opening import STORES


class EnvironmentSettings(BaseSettings):
    """Settings from environment variables."""

    model_config = SettingsConfigDict(hide_input_in_errors=True)  # A value may be a secret.
    needs: ClassVar[dict[str, tuple[str, object]]] = {}
    """Settings that have no effect unless another one has this value."""

    @model_validator(mode="before")
    @classmethod
    def _without_line_breaks(cls, values: dict[str, Any]) -> dict[str, Any]:
        """Strip the line break that ``echo`` has added to a value in a Secret."""
        return {
            key: each.strip() if isinstance(each, str) else each for key, each in values.items()
        }


class Settings(EnvironmentSettings):
    """The operator's settings. See ``docs/reference/settings.md``. Times are in seconds."""

    model_config = SettingsConfigDict(env_prefix="COUNTERSIGN_")
    needs = {"store_url": ("store", "sql"), "knowledge_shards": ("store", "configmap")}

    namespace: str = Field(
        default_factory=lambda: os.environ.get("POD_NAMESPACE", "countersign-system")
    )
    """Namespace of the Lease and the knowledge base."""
    identity: str = Field(default_factory=lambda: os.environ.get("POD_NAME", socket.gethostname()))
    """Name of this replica in the Lease and in Events."""
    cluster_name: str = Field(default="", max_length=63)
    """Name of the cluster in notifications and in suggested commands."""
    watch_namespaces: list[str] = []
    """Namespaces whose requests are processed, as a JSON list; by default all."""
    approver_groups: list[str] = []
    """Groups that may be able to approve requests, as a JSON list."""
    team_approver_groups: dict[str, list[str]] = {}
    """The same for single namespaces, as a JSON object of lists."""
    probe_host: str = "0.0.0.0"  # noqa: S104
    """Address of the HTTP server for probes and metrics; empty for all, of IPv4 and IPv6."""
    probe_port: int = 8080
    """Port of /healthz, /readyz and /metrics."""
    log_format: Literal["auto", "json", "console"] = "auto"
    """``auto`` is ``console`` (coloured) on a terminal and ``json`` elsewhere."""
    log_level: Literal["debug", "info", "warning", "error"] = "info"
    """Messages of lower levels are not logged."""
    lease_seconds: float = Field(default=15.0, gt=1)
    """How long the Lease is valid without renewal."""
    parallel: int = Field(default=32, ge=1)
    """Executions at the same time."""
    request_timeout: float = Field(default=30.0, gt=0)
    """Timeout of a request to the API server."""
    sweep_seconds: float = Field(default=60.0, gt=0)
    """An unfinished request without progress is checked again after this time."""
    check_helped: bool = True
    """Whether to check later that changes to workloads and repairs of incidents helped."""
    revert_check_seconds: float = Field(default=300.0, gt=0)
    """The time between a success and the check whether it lasted and helped."""
    observe_seconds: int = Field(default=120, ge=0, le=3600)
    """How long a change is observed, unless its request or a policy names a period."""
    revert_watch_seconds: float = Field(default=20.0, ge=0)
    """If a controller may overwrite a change, the request watches it this long before it ends."""
    keep_old_values_seconds: int = Field(default=7 * 86_400, ge=0, le=366 * 86_400)
    """How long the old values of a ConfigMap outlast their request's end; 0 for no limit."""
    notifications: Path | None = None
    """Configuration file of the notifications; without it they are off."""
    prometheus_url: str | None = None
    """Base URL of the Prometheus for checks on metrics; without it no check passes."""
    prometheus_username: str | None = None
    """User name for basic authentication."""
    prometheus_password: SecretStr | None = None
    """Password for basic authentication."""
    prometheus_token_file: FilePath | None = None
    """File with a bearer token."""
    prometheus_ca_file: FilePath | None = None
    """File with the certificate authorities to trust instead of the system's."""
    store: str = "configmap"
    """Store of the knowledge base."""
    store_url: SecretStr | None = None
    """URL of the database if the store is ``sql``."""
    locale: Locale = Locale.EN
    """Language of chat messages, timelines and knowledge entries."""
    time_zone: str = "UTC"
    """Time zone of the times in them, as an IANA name."""
    knowledge_shards: int = Field(default=32, ge=1, le=64)
    """Number of ConfigMaps for the knowledge base; small ones are faster to write."""
    knowledge_entries: int | None = Field(default=None, ge=64)
    """If set, ConfigMaps delete the oldest knowledge entries beyond this number."""

    @property
    def prometheus(self) -> Prometheus | None:
        """The Prometheus for checks on metrics, if there is one."""
        if self.prometheus_url is None:
            return None
        password = self.prometheus_password
        return Prometheus(
            self.prometheus_url,
            self.prometheus_username,
            password.get_secret_value() if password else None,
            self.prometheus_token_file,
            self.prometheus_ca_file,
        )

    @field_validator(
        "notifications",
        "prometheus_url",
        "prometheus_username",
        "prometheus_password",
        "prometheus_token_file",
        "prometheus_ca_file",
        mode="before",
    )
    @classmethod
    def _empty_is_none(cls, value: object) -> object:
        return None if value == "" else value

    @field_validator("prometheus_url")
    @classmethod
    def _is_a_base_url(cls, value: str | None) -> str | None:
        if value is not None and not re.fullmatch(r"https?://[^/?#@\s]+(/[^?#@\s]*)?", value):
            raise ValueError(
                "must be a URL without credentials or a query, such as http://prometheus:9090"
            )
        return value

    @model_validator(mode="after")
    def _one_login_for_prometheus(self) -> Settings:
        if (self.prometheus_username is None) != (self.prometheus_password is None):
            raise ValueError(
                "set both COUNTERSIGN_PROMETHEUS_USERNAME and COUNTERSIGN_PROMETHEUS_PASSWORD"
            )
        if self.prometheus_username is not None and self.prometheus_token_file is not None:
            raise ValueError(
                "set COUNTERSIGN_PROMETHEUS_USERNAME or COUNTERSIGN_PROMETHEUS_TOKEN_FILE, not both"
            )
        return self

    @field_validator("time_zone")
    @classmethod
    def _time_zone_exists(cls, value: str) -> str:
        try:
            return ZoneInfo(value).key
        except LookupError, ValueError, OSError:  # OSError: the name of a region, like Europe
            raise ValueError("must be an IANA time zone name, such as Asia/Taipei") from None

    @field_validator("store")
    @classmethod
    def _store_exists(cls, value: str) -> str:
        if value not in STORES:
            raise ValueError(f"must be one of {', '.join(STORES)}")
        return value

    @model_validator(mode="after")
    def _sql_needs_a_url(self) -> Settings:
        if self.store == "sql" and self.store_url is None:
            raise ValueError(
                "COUNTERSIGN_STORE=sql needs COUNTERSIGN_STORE_URL: sqlite:////path/knowledge.db "
                "or postgresql://USER:PASSWORD@HOST/DATABASE, from a Secret"
            )
        return self
