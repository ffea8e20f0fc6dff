"""The advice for permissions that the executor service account lacks."""

import pytest

from countersign.api.phase import Phase
from countersign.i18n.language import Language, Locale
from countersign.text.untrusted import MESSAGE_LIMIT
from tests.support.fakes.api_server import EXECUTOR, unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import ReconcilerHarness

SETUP = "kubectl countersign setup -n shop"


async def without_account(action: str) -> ReconcilerHarness:
    harness = ReconcilerHarness(action=action)
    harness.cluster.deleted_accounts.add(EXECUTOR)
    await harness.reconcile()
    return harness


@pytest.mark.slow
@for_each(
    ("action", "options"),
    [
        ("kubectl delete widget a", "--allow-kind widgets.example.com"),
        ("kubectl scale widget a --replicas=2", "--allow Scale --allow-kind widgets.example.com"),
        ("kubectl delete clusterwidget a", "--allow-object clusterwidgets.example.com/a"),
        ("kubectl label node a b a=b", "--allow-object nodes/a,nodes/b"),
        ("kubectl cordon a", "--allow CordonNode"),
        ("kubectl delete configmap a", "--allow DeleteResource"),
        ("kubectl delete limitrange a", "--allow quotas"),
        ("kubectl exec deploy/web -- date", "--allow Exec"),
    ],
)
async def test_the_command_has_the_narrowest_grant(action: str, options: str) -> None:
    assert (await without_account(action)).message.endswith(f"{SETUP} {options}")


async def test_an_operation_that_only_the_allowlist_lacks_needs_no_grantable_kind() -> None:
    harness = ReconcilerHarness(action="kubectl delete secret key")
    harness.cluster.allowed_operations = ("Scale",)
    await harness.reconcile()
    assert harness.message.endswith(f"{SETUP} --allow DeleteResource")


async def test_a_command_that_does_not_fit_is_shortened_by_whole_grants() -> None:
    names = [letter * 200 for letter in "abcdef"]
    message = (await without_account(f"kubectl delete pv {' '.join(names)}")).message
    assert len(message) <= MESSAGE_LIMIT
    assert "the next request names the rest" in message
    objects = ",".join(f"persistentvolumes/{name}" for name in names[:3])
    assert message.endswith(f"{SETUP} --allow-object {objects}")


async def test_the_plan_is_tried_again_if_an_access_review_gets_no_answer() -> None:
    harness = ReconcilerHarness(action="kubectl delete widget a")
    harness.cluster.deleted_accounts.add(EXECUTOR)
    harness.cluster.faults["review"].append(unavailable())
    await harness.reconcile()
    assert (harness.phase, harness.condition("Planned")) == (Phase.PENDING, "Unknown/Retrying")


async def test_the_translation_keeps_the_command_at_the_end() -> None:
    message = (await without_account("kubectl label namespace shop a=b")).message
    translated = Language(Locale.ZH_TW).translate(message)
    assert translated.endswith(f"再重新申請：{SETUP} --allow-object namespaces/shop")
    assert "requester" not in translated
