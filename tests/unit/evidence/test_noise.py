"""Generated incidents keep their rules while other things happen in the namespace.

To try other seeds, and to count the violations and the exemptions:

    SEED=1000 COUNT=1000 .venv/bin/pytest -q --tb=line tests/unit/evidence/test_noise.py
"""

from __future__ import annotations

import os
from collections import Counter
from dataclasses import fields

import pytest

from tests.support.harnesses.incidents import incident
from tests.support.noise.checks import BETTER, check
from tests.support.noise.generator import (
    Autoscaler,
    Dependency,
    LostPod,
    Noise,
    SecondRequest,
    any_incident_of,
    noise_of,
)
from tests.support.properties import sampled

pytestmark = pytest.mark.slow

FIRST, COUNT = int(os.environ.get("SEED") or 1), int(os.environ.get("COUNT") or 36)


@pytest.fixture(scope="module")
def totals(pytestconfig):
    """Printed at the end, if you have chosen the seeds."""
    counts = Counter()
    yield counts
    if os.environ.keys() & {"SEED", "COUNT"}:
        with pytestconfig.pluginmanager.getplugin("capturemanager").global_and_fixture_disabled():
            print("", *(f"{n:6} {what}" for what, n in sorted(counts.items())), sep="\n")


@pytest.mark.parametrize("seed", sampled(range(FIRST, FIRST + COUNT)))
def test_an_incident_with_noise_keeps_the_four_rules_and_both_properties(seed, totals):
    found = check(any_incident_of(seed), noise_of(seed))
    totals.update({"seeds": 1, "seeds with a violation": int(bool(found.violations))})
    totals.update(f"seeds that test: {name}" for name in found.tested)
    totals.update(f"violations: {name}" for name in found.violations)
    totals.update(f"exemptions: {limit} ({name})" for name, limit in found.exemptions.items())
    assert found.violations == {}, found.description


@pytest.mark.parametrize(
    "noise",
    [
        Noise(dependency=Dependency(44, "unready")),
        Noise(dependency=Dependency(44, "crash")),
        Noise(dependency=Dependency(44, "crash"), operator_down=(46, 70)),
        Noise(sidecar="sidecar", sidecar_crash=44),
        Noise(lost_pod=LostPod(44, 400)),
        Noise(autoscaler=Autoscaler(44, 0)),
        Noise(autoscaler=Autoscaler(44, 2), quota=0),
        Noise(second_request=SecondRequest(44, "crashing release")),
    ],
    ids=str,
)
def test_a_repair_stays_if_noise_begins_just_after_the_workload_was_better(noise):
    """Few seeds hit this moment."""
    found = check(incident("recreate", "down", "memory"), noise)
    assert BETTER in found.tested
    assert found.violations == {}, found.description


def test_the_seeds_of_make_test_have_every_kind_of_noise():
    drawn = [noise_of(seed) for seed in range(1, 37)]
    missing = [f.name for f in fields(Noise) if all(getattr(n, f.name) is None for n in drawn)]
    assert missing == []
