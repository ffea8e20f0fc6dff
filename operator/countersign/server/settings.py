"""The settings of the server, from environment variables ``COUNTERSIGN_SERVER_*``."""

from typing import Annotated, ClassVar, Literal

from pydantic import AfterValidator, Field, SecretStr, field_validator, model_validator
from pydantic_settings import SettingsConfigDict

from countersign.network.http import address, origin
from countersign.server.alerts import LabelNames
from countersign.settings import EnvironmentSettings


class ServerSettings(EnvironmentSettings):
    """The settings of ``countersign server``. ``docs/reference/settings.md`` explains them."""

    model_config = SettingsConfigDict(env_prefix="COUNTERSIGN_SERVER_")
    needs: ClassVar[dict[str, tuple[str, object]]] = {
        "token": ("identity", "token"),
        **dict.fromkeys(("alert_namespace", "alert_category", "alert_services"), ("alerts", True)),
        **dict.fromkeys(
            ("username_claim", "username_prefix", "groups_claim", "groups_prefix"),
            ("identity", "impersonation"),
        ),
    }

    url: Annotated[str, AfterValidator(address)]
    """The external URL of the web UI, for example ``https://approvals.example.com``."""
    issuer: str
    """URL of the OpenID Connect provider."""
    discovery_url: str | None = None
    """URL of its metadata, if that is elsewhere; ``discoveryURL`` in Kubernetes."""
    client_id: str
    """This server's name at the provider."""
    client_secret: SecretStr | None = None
    """This server's secret at the provider; none for a public client."""
    scopes: str = "openid email groups"
    """The scopes that a login asks for. By default only those that the provider knows."""
    logout_url: Annotated[str, Field(pattern=r"^https?://\S+$")] | None = None
    """Where users log out of the provider, if the page that it advertises needs more parameters."""
    session_key: SecretStr = Field(min_length=32)
    """Encrypts the cookies. All replicas need the same one: ``openssl rand -base64 32``."""
    host: str = "0.0.0.0"  # noqa: S104
    """Address of the HTTP server; empty for all, of IPv4 and IPv6."""
    port: int = 8080
    """Port of the HTTP server."""
    mcp: bool = False
    """Whether agents can use the MCP server at ``/mcp``."""
    alerts: bool = False
    """Whether Alertmanager can report incidents at ``/alerts``."""
    alert_namespace: str = "namespace"
    """The label of alerts that contains the namespace."""
    alert_category: str = "category"
    """The label of alerts that contains the incident's category."""
    alert_services: str = "deployment statefulset daemonset container"
    """Labels of alerts; the first one that an alert has names the affected service."""
    identity: Literal["token", "impersonation"] = "token"
    """Whether the API server accepts the provider's tokens, or the server impersonates users."""
    token: Literal["id", "access"] = "id"  # noqa: S105 - which one, not a secret
    """Which of the provider's tokens the API server receives. GKE and AKS need ``access``."""
    username_claim: str | None = None
    """With impersonation: the claim that contains the user name that kubectl uses."""
    username_prefix: str | None = None
    """With impersonation: what comes before it in kubectl; nothing if it is empty or ``-``."""
    groups_claim: str = "groups"
    """With impersonation: the claim that contains the groups."""
    groups_prefix: str = ""
    """With impersonation: what comes before each of them in kubectl."""

    @property
    def alert_labels(self) -> LabelNames:
        """Which labels of alerts determine what an incident contains."""
        return LabelNames(self.alert_namespace, self.alert_category, self.alert_services.split())

    @property
    def origin(self) -> str:
        """The URL as browsers write it."""
        return origin(self.url)

    @property
    def redirect_uri(self) -> str:
        """The URL that the provider sends users back to."""
        return f"{self.url}/callback"

    @field_validator("username_prefix")
    @classmethod
    def _as_in_the_api_servers_flag(cls, prefix: str | None) -> str | None:
        return "" if prefix == "-" else prefix

    @model_validator(mode="after")
    def _names_are_mapped(self) -> ServerSettings:
        if self.identity == "impersonation" and None in (self.username_claim, self.username_prefix):
            raise ValueError(
                "with impersonation, COUNTERSIGN_SERVER_USERNAME_CLAIM and "
                "COUNTERSIGN_SERVER_USERNAME_PREFIX must produce the name that a user has in "
                "kubectl: under another name, users could approve their own requests"
            )
        return self
