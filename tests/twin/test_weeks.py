"""A run of the guide's pipeline passes exactly if its three conditions hold, all week long.

A release that returns warns its approver, and no other does.

`SEED=1000 COUNT=40 .venv/bin/pytest tests/twin/test_weeks.py` tries other weeks.
"""

import os
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.cluster.own_operators import without_operator
from tests.twin.comparisons import SEEDS
from tests.twin.weeks.play import play
from tests.twin.weeks.week import SETTINGS, generate

FIXED = (2, 6, 7, 11)
CHOSEN = SEEDS if os.environ.get("SEED") else FIXED


@pytest.fixture
def operator(cluster):
    """As it is installed: the later check of a request notices what has overwritten it."""
    with without_operator(cluster):
        yield cluster.start_operator(env={"COUNTERSIGN_CHECK_HELPED": "true"})


@pytest.mark.timeout(300 + 60 * len(CHOSEN))
def test_a_run_passes_exactly_if_its_conditions_hold(cluster, operator, tmp_path, capsys):
    weeks = list(map(generate, CHOSEN))
    with ThreadPoolExecutor(4) as pool:
        results = list(pool.map(lambda week: play(cluster, tmp_path, week), weeks))
    outcomes = Counter(outcome for played in results for outcome in played.outcomes)
    warnings = Counter(kind for played in results for kind in played.warnings)
    with capsys.disabled():
        print(f"\n{outcomes.total()} runs in {len(weeks)} weeks:")
        for outcome, count in outcomes.most_common():
            print(f"{count:6} {outcome}")
        print(f"Warnings of their requests: {dict(warnings)}")
    reports = [
        "\n".join((f"# Seed {week.seed}, {week.settings}", *played.story, *played.faults))
        for week, played in zip(weeks, results, strict=True)
        if played.faults
    ]
    if reports:
        pytest.fail("\n\n".join(reports), pytrace=False)
    assert outcomes["passed"]
    assert warnings["had to be warned"]


def test_the_fixed_weeks_have_all_settings():
    assert {generate(seed).settings for seed in FIXED} == set(SETTINGS)
