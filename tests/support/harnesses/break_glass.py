"""A policy that lets the engineer on call approve her own request, and her attempt to do so."""

from countersign.i18n.language import Language, Locale
from tests.support.fakes.pages import CART
from tests.support.objects.builders import policy, signature, signed

RULES = {"groups": ["on-call"], "ownRequests": {"riskAtMost": "high"}, "reviewWithin": "72h"}


def team(check=CART, **rules):
    return policy("team", rollbackOnFailure=True, urlChecks=[check], breakGlass=RULES | rules)


def break_glass(harness):
    fields = {"groups": ("on-call",), "break_glass": True, "comment": "It is down."}
    entry = signature("olga", plan=harness.request.status.plan.digest, **fields)
    harness.request = signed(harness.request, entry)


async def objection(harness):
    """Break the glass as the requester. Returns why that does not count, or None if it does."""
    break_glass(harness)
    await harness.reconcile()
    if harness.phase == "Approved":
        assert harness.request.is_approved_by_requester
        return None
    why = harness.request.status.own_approval.why_not
    assert harness.phase == "Pending"
    assert "needs an approver" not in Language(Locale.ZH_TW).translate(why)
    assert " it " not in Language(Locale.ZH_TW).translate(why)
    return why
