"""Every interface shows once what blocks a request."""

from datetime import timedelta

import pytest

from countersign.cli.plugin.output.details import brief
from countersign.i18n.language import ENGLISH
from countersign.notifications.bots.cards import card_of, present
from countersign.notifications.bots.telegram import TelegramBot
from countersign.policy.approval_policy import ParsedPolicy
from countersign.server import request_page
from tests.support.for_each import for_each
from tests.support.harnesses.pages import user_who_sees
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.bot_config import CONFIG
from tests.support.objects.builders import START, absolute, policy, under


@pytest.mark.slow
@for_each(
    ("blocking", "fact"),
    [
        (policy(suspend=True, suspendMessage="Failover."), "Failover."),
        (policy(freezeWindows=[absolute(-1, 2)]), "freeze window release"),
    ],
)
async def test_a_block_is_shown_once(
    blocking: ParsedPolicy, fact: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    for shown in await every_interface(ReconcilerHarness(), blocking, monkeypatch):
        assert (shown.count(fact), shown.count("An approval given now counts")) == (1, 1)


async def test_approvers_read_that_a_request_expires_before_its_time(monkeypatch):
    harness = ReconcilerHarness(not_before=START + timedelta(hours=30))
    for shown in await every_interface(harness, policy(expiresAfter="4h"), monkeypatch):
        assert shown.count("expires before it can run") == 1


async def every_interface(harness, blocking, monkeypatch):
    monkeypatch.setenv("T", "1:a")
    harness.policies.circumstances = under(blocking)
    await harness.reconcile()
    await harness.reconcile()
    request = harness.request
    message = present(request, CONFIG, "", START)
    assert message is not None
    return (
        await request_page.request(user_who_sees(request.to_json()), request.metadata.name),
        " ".join(line.plain for line in brief(request, request.metadata.creation_timestamp)),
        str(card_of(message, TelegramBot(CONFIG.bots["sre"], ENGLISH)).text),
    )
