"""Warnings are ranked, and those that do not fit are counted."""

from countersign.lifecycle.planning.warnings.order import with_notices
from countersign.schema.notices import Notice
from tests.support.objects.builders import plan


def notices(reason, count):
    return [Notice.of(reason, f"{reason} {number}.") for number in range(count)]


def test_the_ninth_warning_comes_first_if_it_is_the_worst():
    ranked = with_notices(plan(), notices("Helm", 8) + notices("Autoscaled", 1))
    assert (ranked.all_notices[0].reason, len(ranked.all_notices)) == ("Autoscaled", 9)
    assert ranked.warnings[::7] == ("Autoscaled 0.", "2 more warnings are not shown.")


def test_repeated_warnings_do_not_hide_another_kind():
    ranked = with_notices(plan(), notices("GitOps", 20) + notices("Helm", 1))
    assert [notice.reason for notice in ranked.notices[:3]] == ["GitOps", "Helm", "GitOps"]
    assert ranked.all_notices[-1].text == "5 more warnings are not shown."
