"""A pipeline that releases a chart does what `helm upgrade --wait` does, all week long.

`SEED=1000 COUNT=40 .venv/bin/pytest tests/twin/test_chart_weeks.py` tries other weeks.
"""

import os
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.cluster.own_operators import without_operator
from tests.twin.chart_weeks.journal import recording
from tests.twin.chart_weeks.play import play
from tests.twin.chart_weeks.week import EXPIRY, KINDS_OF_CHANGES, generate
from tests.twin.comparisons import SEEDS

FIXED = 3118
CHOSEN = SEEDS if os.environ.get("SEED") else (FIXED,)


@pytest.fixture
def operator(cluster):
    """As it is installed, but with a short observation."""
    env = {"COUNTERSIGN_CHECK_HELPED": "true", "COUNTERSIGN_OBSERVE_SECONDS": "1"}
    with without_operator(cluster):
        yield cluster.start_operator(env=env)


@pytest.mark.timeout(300 + 180 * len(CHOSEN))
def test_a_pipeline_releases_a_chart_as_helm_does(cluster, operator, tmp_path, capsys):
    weeks = list(map(generate, CHOSEN))
    with recording(cluster, tmp_path) as journal, ThreadPoolExecutor(4) as pool:
        results = list(pool.map(lambda week: play(cluster, journal, tmp_path, week), weeks))
    outcomes = Counter(outcome for played in results for outcome in played.outcomes)
    with capsys.disabled():
        print(f"\n{outcomes.total()} runs in {len(weeks)} weeks:")
        for outcome, count in outcomes.most_common():
            print(f"{count:6} {outcome}")
    reports = [
        "\n".join((f"# Seed {week.seed}", *played.story, *played.faults))
        for week, played in zip(weeks, results, strict=True)
        if played.faults
    ]
    if reports:
        pytest.fail("\n\n".join(reports), pytrace=False)


def test_the_fixed_week_has_most_kinds_of_changes():
    kinds = {*commit.changes for commit in generate(FIXED).commits}
    assert KINDS_OF_CHANGES - kinds == {"nothing", EXPIRY}
