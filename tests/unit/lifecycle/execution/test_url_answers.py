"""The reason that a URL's progress gives for rounds that are missing."""

from datetime import UTC, datetime

import pytest

from countersign.api.url_progress import Round, UrlProgress
from countersign.lifecycle.execution.context import UrlSeries
from countersign.lifecycle.execution.observation.url_answers import with_gaps


@pytest.mark.parametrize(("delayed", "reasons"), [(0, (True, None)), (1, (None, True))])
def test_one_delayed_round_is_not_blamed_on_a_rate_limit(delayed, reasons):
    baseline = Round(at=datetime(2027, 1, 1, tzinfo=UTC), failures=0, requests=20)
    progress = with_gaps(UrlProgress(rounds=(baseline,)), UrlSeries(rounds=[None], delayed=delayed))
    assert (progress.rate_limited, progress.operator_delayed) == reasons
