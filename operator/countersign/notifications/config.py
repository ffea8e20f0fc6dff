"""The configuration file of notifications: channels, routes and references to secrets."""

import os
from collections.abc import Iterator
from enum import StrEnum
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Annotated, Any, Literal, Self

from pydantic import AfterValidator, BaseModel, ConfigDict, Field, ValidationError, model_validator
from pydantic.alias_generators import to_camel

from countersign.api.duration import Duration
from countersign.api.phase import Phase
from countersign.errors import ConfigError
from countersign.network.http import address
from countersign.notifications.message import Notification, NotificationStep
from countersign.notifications.protection import Message, ProtectionNotification
from countersign.notifications.request_updates import DEFAULT_LEAD
from countersign.operations.model.risk import Risk
from countersign.schema.resources import DEFAULT_NAMESPACE
from countersign.text.documents import DocumentError, read_file
from countersign.text.files import read_text

ChannelName = Annotated[str, Field(pattern=r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?$", max_length=63)]
Glob = Annotated[str, Field(min_length=1, max_length=253)]
Mention = Annotated[str, Field(pattern=r"^([SUW][A-Z0-9]{2,20}|@[A-Za-z0-9_]{1,32})$")]
"""The ID of a group or user in Slack, or a user name in Telegram."""
_SECRET_LIMIT = 4096
_FIELD_LIMIT = 30


class ChannelType(StrEnum):
    """The service behind a channel."""

    SLACK = "slack"
    DISCORD = "discord"
    WEBHOOK = "webhook"
    APPRISE = "apprise"


class _ConfigModel(BaseModel):
    """Rejects unknown fields, so that a typo cannot silence a channel."""

    model_config = ConfigDict(
        alias_generator=to_camel, extra="forbid", frozen=True, hide_input_in_errors=True
    )


class SecretReference(_ConfigModel):
    """A secret in a file (of a mounted Secret) or in an environment variable."""

    file: str | None = Field(default=None, pattern=r"^/.")
    env: str | None = Field(default=None, pattern=r"^[A-Za-z_][A-Za-z0-9_]*$")

    @model_validator(mode="after")
    def _has_one_source(self) -> Self:
        if (self.file is None) == (self.env is None):
            raise ValueError("specify exactly one of file and env")
        return self

    def __str__(self) -> str:
        return f"the file {self.file}" if self.file else f"the environment variable {self.env}"

    def read(self) -> str:
        """Read the current value of the secret. Raises ``ConfigError``."""
        try:
            text = read_text(Path(self.file)) if self.file else os.environ.get(self.env or "", "")
        except ConfigError as error:
            raise ConfigError(f"{self}: {error}") from None
        text = text.strip()
        if not text:
            raise ConfigError(f"{self} is empty")
        if not text.isprintable():  # Also false for bytes that are not UTF-8.
            raise ConfigError(f"{self} contains invisible characters")
        if len(text) > _SECRET_LIMIT:
            raise ConfigError(f"{self} is longer than {_SECRET_LIMIT} characters")
        return text


class ChannelConfig(_ConfigModel):
    """An address that receives messages."""

    type: ChannelType
    url: SecretReference
    signing_key: SecretReference | None = None

    @model_validator(mode="after")
    def _only_webhooks_are_signed(self) -> Self:
        if (self.type is ChannelType.WEBHOOK) != (self.signing_key is not None):
            raise ValueError(
                "signingKey is required for channels of type webhook, and not allowed for others"
            )
        return self


class BotConfig(_ConfigModel):
    """A bot that keeps one message for each request up to date."""

    model_config = ConfigDict(coerce_numbers_to_str=True)

    service: Literal["slack", "telegram"]
    chat: str = Field(pattern=r"^(-?[0-9]{1,20}|[CG][A-Z0-9]{2,20})$")
    """The ID of the channel or group. Slack cannot edit a message by the name of its channel."""
    topic: int | None = Field(default=None, ge=1)
    """The ID of a topic, if the Telegram group is a forum."""
    token: SecretReference
    app_token: SecretReference | None = None
    approvals: bool = False
    api_url: str | None = Field(default=None, pattern=r"^https?://\S*[^/\s]$")

    @model_validator(mode="after")
    def _can_listen(self) -> Self:
        if self.service == "slack" and self.approvals and self.app_token is None:
            raise ValueError("approvals in Slack require appToken")
        if self.service == "telegram" and not self.chat.startswith("-"):
            raise ValueError("chat must be the ID of a group, which is a negative number")
        if self.service == "slack" and self.topic is not None:
            raise ValueError("topic is only for Telegram")
        return self

    def can_mention(self, mention: str) -> bool:
        return mention.startswith("@") == (self.service == "telegram")


class Route(_ConfigModel):
    """Sends messages to channels. A field that is empty matches every message."""

    channels: tuple[ChannelName, ...] = Field(min_length=1)
    namespaces: tuple[Glob, ...] = ()
    risks: tuple[Risk, ...] = ()
    steps: tuple[NotificationStep, ...] = ()
    phases: tuple[Phase, ...] = ()
    protection: bool | None = None
    """Whether it also sends the messages about protected namespaces; see ``reports_protection``."""
    remind_after: Duration | None = None
    """How long after its creation the route's bots remind of a request that needs approval."""
    mention: tuple[Mention, ...] = Field(default=(), max_length=10)
    """Mentioned in the reminder or, without one, in the bots' messages and replies that match."""

    def matches(self, message: Notification) -> bool:
        """Whether all fields match a message. An unknown risk matches every route."""
        return (
            _in(self.steps, message.step)
            and _in(self.phases, message.phase)
            and (message.risk_level == "unknown" or _in(self.risks, message.risk_level))
            and any(map(self._covers, (*message.namespaces, message.request_namespace)))
        )

    def reports_protection(self, namespace: str, channel: ChannelType) -> bool:
        """Whether a channel of this route gets the messages about a namespace's protection.

        By default, only routes that do not select certain requests send them, and not to webhooks,
        whose receivers may rely on the fields of a request.
        """
        wanted = self.protection
        if wanted is None:
            wanted = channel is not ChannelType.WEBHOOK and not (
                self.risks or self.steps or self.phases
            )
        return wanted and self._covers(namespace)

    def _covers(self, namespace: str) -> bool:
        return not self.namespaces or any(fnmatchcase(namespace, each) for each in self.namespaces)


class NotificationConfig(_ConfigModel):
    """The content of the configuration file."""

    enabled: bool = True
    expiring_soon: Duration = DEFAULT_LEAD
    web_page: Annotated[str, AfterValidator(address)] | None = None
    channels: dict[ChannelName, ChannelConfig] = Field(default={}, min_length=1, max_length=64)
    bots: dict[ChannelName, BotConfig] = Field(default={}, max_length=64)
    routes: tuple[Route, ...] = Field(min_length=1, max_length=256)
    relay_user: str = Field(
        default=f"system:serviceaccount:{DEFAULT_NAMESPACE}:countersign-relay", min_length=1
    )
    """The relay's user name. Its permissions decide which messages have buttons."""

    @model_validator(mode="after")
    def _channels_and_routes_match(self) -> Self:
        if both := sorted(self.channels.keys() & self.bots.keys()):
            raise ValueError(f"{', '.join(both)} is the name of both a channel and a bot")
        known = self.channels.keys() | self.bots.keys()
        named = {*route.channels for route in self.routes}
        if unknown := sorted(named - known):
            raise ValueError(f"no channel is named {', '.join(unknown)}")
        if unused := sorted(known - named):
            raise ValueError(f"no route sends to {', '.join(unused)}")
        for route in self.routes:
            if route.remind_after is not None and self.bots.keys().isdisjoint(route.channels):
                raise ValueError("a route with remindAfter must send to a bot")
        return self

    @property
    def bots_with_approvals(self) -> dict[str, BotConfig]:
        return {name: bot for name, bot in self.bots.items() if bot.approvals}

    def warnings(self) -> Iterator[str]:
        """Settings that have no effect, which is no reason to keep the operator from starting."""
        for index, route in enumerate(self.routes):
            bots = [self.bots[name] for name in route.channels if name in self.bots]
            for mention in route.mention:
                if not any(bot.can_mention(mention) for bot in bots):
                    yield (
                        f"routes.{index}: no bot of this route can mention {mention}. Slack needs "
                        "the ID of a group or user, and Telegram a name such as @alice."
                    )

    def channels_for(self, message: Message) -> tuple[str, ...]:
        """Return the names of the channels that receive a message."""

        def leads_to(route: Route, name: str) -> bool:
            if name in self.bots:
                return False
            if isinstance(message, ProtectionNotification):
                return route.reports_protection(message.namespace, self.channels[name].type)
            # A pipeline makes a dry run in each release, which only programs want to hear of.
            is_for_users = self.channels[name].type is not ChannelType.WEBHOOK
            if is_for_users and message.approval_request.spec.dry_run:
                return False
            return route.matches(message)

        names = (name for route in self.routes for name in route.channels if leads_to(route, name))
        return tuple(dict.fromkeys(names))


def read_config(path: Path) -> NotificationConfig:
    """Read the file. Raises ``ConfigError``."""
    return parse_config(read_text(path))


def parse_config(text: str) -> NotificationConfig:
    """Parse the file. Raises ``ConfigError``.

    The error never quotes a value: it may be a secret that was written into the file by mistake.
    """
    try:
        documents = read_file(text).documents
    except DocumentError as error:
        raise ConfigError(str(error)) from None
    if len(documents) > 1:
        raise ConfigError("it must contain a single YAML document")
    try:
        return NotificationConfig.model_validate(documents[0] if documents else None)
    except ValidationError as error:
        raise ConfigError("; ".join(_sentence(each) for each in _causes(error))) from None


def _causes(error: ValidationError) -> list[Any]:
    """Return the errors without those that have a more precise one.

    A list with an invalid item, for example, is also reported as empty.
    """
    errors = error.errors()
    places = [each["loc"] for each in errors]
    return [
        each
        for each in errors
        if not any(place != each["loc"] == place[: len(each["loc"])] for place in places)
    ]


_SECRETS = (["url"], ["signingKey"], ["token"], ["appToken"])
_TEXTS = {
    "tuple_type": "must be a list",
    "too_short": "must not be empty",
    "bool_type": "must be true or false",
    "bool_parsing": "must be true or false",
    "dict_type": "must be a map of names to settings",
    "model_type": "must be a map",
    "string_type": "must be a string",
}


def _sentence(error: Any) -> str:
    """Describe an error in plain English, with its place in the file."""
    kind, where = error["type"], [str(part) for part in error["loc"]]
    if kind == "extra_forbidden":
        # A name that could be a secret is not shown.
        *where, name = where
        shown = name if name.isidentifier() and len(name) <= _FIELD_LIMIT else "a field"
        return f"{'.'.join(where) or 'the file'}: {shown} is not known here"
    place = ".".join(part for part in where if part != "[key]") or "the file"
    text = error["msg"].removeprefix("Value error, ").replace("Input should be", "write")
    text = _TEXTS.get(kind, text)
    if where[-1:] in _SECRETS and kind in ("model_type", "model_attributes_type"):
        text = "secrets are not allowed in this file; use {file: …} or {env: …}"
    if kind == "value_error" and where[-1:] in (["expiringSoon"], ["remindAfter"]):
        text = "must be a duration such as 30m or 1h"
    if kind == "string_pattern_mismatch" and where[-1] == "chat":
        text = "must be the ID of the channel or group, not its name"
    return f"{place}: {text}"


def _in(wanted: tuple[Any, ...], value: str) -> bool:
    return not wanted or value in wanted
