"""The file that configures channels and routes."""

from datetime import timedelta
from typing import Any

import pytest

from countersign.api.phase import Phase
from countersign.errors import ConfigError
from countersign.notifications.config import parse_config
from countersign.notifications.message import NotificationStep
from tests.support.for_each import for_each
from tests.support.objects.builders import request
from tests.support.objects.messages import message

SECRET = "https://hooks.example/services/T0/B0/s3cr3t"
FILE = """
channels:
  sre: {type: slack, url: {file: /secrets/sre}}
  audit: {type: webhook, url: {env: AUDIT_URL}, signingKey: {file: /secrets/audit}}
routes:
- channels: [sre]
  namespaces: ["shop-*"]
  risks: [high, critical]
  steps: [signature-wanted, executed]
  phases: [Pending, Failed]
- channels: [audit, sre]
  namespaces: [db]
- channels: [audit]
"""


CONFIG = parse_config(FILE)


def way(**fields: Any) -> tuple[str, ...]:
    shop = {"namespace": "shop-eu", "request_namespace": "shop-eu", "risk_level": "high"}
    return CONFIG.channels_for(message(**{**shop, **fields}))


def test_a_message_is_sent_once_to_each_channel_of_the_matching_routes() -> None:
    assert way() == ("sre", "audit")
    assert way(namespace="db") == ("sre", "audit")


@for_each(
    "other",
    [
        {"namespace": "shop", "request_namespace": "shop"},
        {"risk_level": "low"},
        {"step": NotificationStep.STALE},
        {"phase": Phase.SUCCEEDED},
    ],
)
def test_all_conditions_of_a_route_must_match(other: dict[str, Any]) -> None:
    assert way(**other) == ("audit",)


def test_only_webhooks_hear_of_dry_runs() -> None:
    assert way(approval_request=request(dry_run=True)) == ("audit",)


def test_an_unknown_risk_matches_every_route() -> None:
    assert way(risk_level="unknown") == ("sre", "audit")


def test_the_target_s_namespace_counts_as_well_as_the_requests() -> None:
    assert way(request_namespace="ops") == ("sre", "audit")
    assert way(namespace="ops") == ("sre", "audit")


def test_the_namespace_of_each_target_counts() -> None:
    elsewhere = {"namespace": "ops", "request_namespace": "ops"}
    assert way(**elsewhere, namespaces=("ops", "shop-eu")) == ("sre", "audit")
    assert way(**elsewhere, namespaces=("ops",)) == ("audit",)


def test_omitted_fields_have_defaults() -> None:
    assert (CONFIG.enabled, CONFIG.expiring_soon) == (True, timedelta(hours=1))


WRONG = {
    "": "the file",
    "[]": "the file",
    "{": "line 2, column 1 cannot be read",
    "a: b: c": "line 1, column 5 cannot be read",
    "\x00": "line 1 contains a NUL character",
    "\x01": "some character cannot be read",
    FILE + "---\na: 1": "a single YAML document",
    FILE + "extra: 1": "the file: extra is not known here",
    FILE.replace("namespaces: [db]", "namespace: [db]"): "routes.1: namespace is not known here",
    FILE.replace("{type: slack", "{type: pager"): "channels.sre.type",
    FILE.replace("[audit, sre]", "[audit, ops]"): "no channel is named ops",
    FILE.replace("[high, critical]", "[huge]"): "routes.0.risks.0",
    FILE.replace("[signature-wanted", "[wanted"): "routes.0.steps.0",
    FILE.replace("- channels: [audit]\n", "").replace("[audit, sre]", "[sre]"): (
        "no route sends to audit"
    ),
    FILE.replace("{env: AUDIT_URL}", "{env: AUDIT_URL, file: /x}"): "exactly one of file and env",
    FILE.replace("{env: AUDIT_URL}", "{}"): "exactly one of file and env",
    FILE.replace("/secrets/sre", "secrets/sre"): "channels.sre.url.file",
    FILE.replace(", signingKey: {file: /secrets/audit}", ""): "signingKey is required for",
    FILE.replace("slack, url", "slack, signingKey: {env: KEY}, url"): "signingKey is required for",
    FILE.replace("{file: /secrets/sre}", SECRET): "secrets are not allowed in this file",
    FILE.replace("{file: /secrets/sre}", f"{{file: '{SECRET}'}}"): "channels.sre.url.file",
    FILE.replace("{file: /secrets/sre}", f"{{'{SECRET}': x}}"): "a field is not known here",
    FILE.replace("{file: /secrets/sre}", f"{{{'s3cr3t' * 6}: x}}"): "a field is not known here",
    FILE.replace("{file: /secrets/sre}", f"{{{SECRET}"): "cannot be read",
    FILE.replace("  sre:", "  SRE/1:"): "channels.SRE/1",
    FILE + "expiringSoon: soon": "expiringSoon: must be a duration",
    "channels: {}\nroutes: []": "channels",
    FILE + "routes: [{channels: [audit, sre]}]": "line 14 contains a key a second time",
    FILE.replace("{env: AUDIT_URL}", f"{{env: A, env: '{SECRET}'}}"): "line 4 contains a key",
    FILE + "expiringSoon: 2026-02-30": "expiringSoon: must be a duration",
    FILE + "enabled: " + "9" * 5000: "line 14 contains too large a number",
    "- " * 500: "nested deeper than 48 levels",
    f"'{SECRET}': a\n'{SECRET}': b": "line 2 contains a key a second time",
    f'{{"{SECRET}": 1, "{SECRET}": 2}}': "line 1 contains a key a second time",
    f"a: !{SECRET} b": "line 1 contains a tag",
    "a: *s3cr3t": "line 1 has an alias without",
    FILE.replace("namespaces: [db]", "namespaces: db"): "routes.1.namespaces: must be a list",
    FILE.replace("channels: [audit, sre]", "channels: []"): "routes.1.channels: must not be empty",
    FILE + "enabled: maybe": "enabled: must be true or false",
    FILE
    + "webPage: https://a.example/page": "webPage: specify only https:// and the host, for example",
}


@for_each("text", WRONG)
def test_an_invalid_file_is_rejected_with_the_place_but_without_secrets(
    text: str,
) -> None:
    with pytest.raises(ConfigError) as caught:
        parse_config(text)
    assert WRONG[text] in str(caught.value)
    assert "s3cr3t" not in str(caught.value)
    assert caught.value.__cause__ is None
    for jargon in ("tuple", "Tuple", "Input", "dictionary", "instance"):
        assert jargon not in str(caught.value)


def test_yaml_merge_keys_are_not_duplicate_keys() -> None:
    text = FILE.replace("{type: slack,", "&sre {type: slack,") + "\n"
    text = text.replace("routes:", "  ops: {<<: *sre, url: {env: OPS}}\nroutes:\n- channels: [ops]")
    ops = parse_config(text).channels["ops"]
    assert (ops.type, str(ops.url)) == ("slack", "the environment variable OPS")
