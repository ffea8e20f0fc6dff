"""A value that a requester states to be no password stays in the request."""

import pytest

from countersign.api.phase import Phase
from countersign.errors import ApiError
from countersign.i18n.language import ENGLISH
from countersign.notifications.bots.cards import card_of, present
from countersign.notifications.bots.confirmation import NOT_SHOWN, ChatLimits
from countersign.notifications.bots.telegram import TelegramBot
from countersign.notifications.config import NotificationConfig
from countersign.view.request import view_of
from tests.support.fakes.reconciler_parts import FakeNotifier
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import UNWATCHED, OperatorHarness
from tests.support.objects.builders import incident, workload
from tests.support.virtual_time import START, in_virtual_time

VALUE = "end-of-sentence"
ACTIONS = (
    f"kubectl set env deployment/web STOP_TOKEN={VALUE}",
    f"kubectl annotate deployment/web STOP_TOKEN={VALUE}",
    f"kubectl patch deployment/web -p 'metadata: {{annotations: {{STOP_TOKEN: {VALUE}}}}}'",
)
CONFIG = NotificationConfig.model_validate(
    {
        "bots": {"sre": {"service": "telegram", "chat": -1, "token": {"env": "T"}}},
        "routes": [{"channels": ["sre"]}],
    }
)
BOT = TelegramBot(CONFIG.bots["sre"], ENGLISH)


async def proposed(action):
    notifier = FakeNotifier()
    spec = {"not_passwords": ["STOP_TOKEN"], "description": f"Use {VALUE}.", "incident": "inc-2031"}
    operator = OperatorHarness(notifier=notifier, **(UNWATCHED | spec | {"action": action}))
    operator.cluster.put(workload(template={"spec": {"containers": [{"name": "main"}]}}))
    operator.incident_repository.put(incident())
    await operator.propose()
    return operator, notifier


def card(operator):
    return card_of(present(operator.request, CONFIG, "", START), BOT, ChatLimits())


@pytest.mark.slow
@for_each("action", ACTIONS)
@in_virtual_time
async def test_approvers_see_the_statement_and_the_value_but_not_in_chat(action):
    operator, _ = await proposed(action)
    view = view_of(operator.request)
    assert view.warnings[0].startswith("The requester states that there is no password in STOP_")
    assert VALUE in repr(view.net_change)
    assert [ticket.decision for ticket in card(operator).tickets] == ["Deny"]
    assert NOT_SHOWN.text in card(operator).text.prompt
    assert VALUE not in repr(card(operator))


@pytest.mark.slow
@for_each("action", ACTIONS)
@for_each("error", [None, f'Invalid value: "{VALUE}"', f'Invalid value: "{VALUE[:10]}…"'])
@in_virtual_time
async def test_the_value_is_in_no_message_event_entry_or_playbook(action, error):
    operator, notifier = await proposed(action)
    if error:
        operator.cluster.faults["patch"] += [ApiError(error, code=422)] * 3
    await operator.sign_it()
    assert operator.phase is (Phase.FAILED if error else Phase.SUCCEEDED), operator.message
    assert (error or "") in operator.message
    sent = [message.model_dump_json() for message in notifier.messages]
    elsewhere = (sent, card(operator), operator.status_writer.posted, vars(operator.store))
    assert len(sent) > 1
    assert await operator.entry()
    assert VALUE[:10] not in repr((elsewhere, operator.incident_repository.incidents))
    assert not operator.incident_repository.playbooks


@in_virtual_time
async def test_a_password_that_only_the_plan_names_is_shown_to_approvers_but_not_in_chat():
    path = "/spec/template/spec/containers/0/env/0/value"
    patch = f"[{{op: replace, path: {path}, value: {VALUE}}}]"
    operator = OperatorHarness(action=f"kubectl patch deployment/web --type=json -p '{patch}'")
    main = {"name": "main", "env": [{"name": "DB_PASSWORD", "value": "hunter2"}]}
    operator.cluster.put(workload(template={"spec": {"containers": [main]}}))
    await operator.propose()
    assert VALUE in repr(view_of(operator.request).net_change)
    assert VALUE not in repr(card(operator))
    assert "hunter2" not in repr(operator.request)


@in_virtual_time
async def test_the_undo_of_an_annotation_does_not_store_an_old_password():
    operator = OperatorHarness(action="kubectl annotate deployment/web token-")
    operator.cluster.objects[operator.path]["metadata"]["annotations"] = {"token": "hunter2"}
    await operator.propose()
    assert operator.request.status.plan.changes_anything
    assert "hunter2" not in repr(operator.request)


@pytest.mark.slow
@in_virtual_time
async def test_with_very_many_values_whole_sentences_are_hidden_instead_of_searched():
    values = " ".join(f"STOP_TOKEN={VALUE}{number}" for number in range(100))
    operator, notifier = await proposed(f"kubectl annotate deployment/web note='{values}'")
    await operator.sign_it()
    assert operator.phase is Phase.SUCCEEDED
    assert {message.message for message in notifier.messages} == {"(hidden)"}
    sent = [message.model_dump_json() for message in notifier.messages]
    assert await operator.entry()
    assert VALUE not in repr((sent, card(operator), vars(operator.store)))
