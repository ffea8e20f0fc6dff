"""Runs a comparison for each seed, and reports its faults with commands that reproduce them."""

import difflib
import os
import shlex
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

import pytest
import yaml

from tests.support.cluster.caller import Caller, place
from tests.support.eventually import eventually
from tests.support.objects.workloads import WIDGET_CRD
from tests.twin.repairs import Repair, generate
from tests.twin.twins import release_of, start_of

FIRST, COUNT = int(os.environ.get("SEED") or 1), int(os.environ.get("COUNT") or 40)
SEEDS = range(FIRST, FIRST + COUNT)
ROLLOUT_COUNTERS = ("deployment.kubernetes.io/revision", "deprecated.daemonset.template.generation")


@dataclass(frozen=True)
class Comparison:
    repair: Repair
    outcome: str
    fault: str = ""


def without(unwanted, value):
    """The value without some keys of its maps."""
    if isinstance(value, dict):
        return {key: without(unwanted, item) for key, item in value.items() if key not in unwanted}
    if isinstance(value, list):
        return [without(unwanted, item) for item in value]
    return value


def difference_of(expected, actual) -> str:
    lines = (yaml.safe_dump(state).splitlines(keepends=True) for state in (expected, actual))
    return "".join(difflib.unified_diff(*lines, "expected", "after the request"))


def report(comparison: Comparison) -> str:
    """The fault, and commands that reproduce it in an empty namespace."""
    repair = comparison.repair
    files = ({"start.json": start_of(repair)} if repair.existing else {}) | repair.files
    return "\n".join(
        (
            f"# Seed {repair.seed}: {comparison.outcome}",
            *(f"# {line}" for line in comparison.fault.splitlines()),
            *(f"printf %s {shlex.quote(text)} > {name}" for name, text in files.items()),
            *(["kubectl apply -f start.json"] if repair.existing else []),
            *map(release_of, repair.released),
            f"kubectl countersign propose {shlex.quote(' && '.join(repair.commands))}",
        )
    )


def serve_widgets(cluster):
    cluster.kubectl("apply", "-f", "-", input=yaml.safe_dump(WIDGET_CRD))
    widgets = place("Widget", "default")
    eventually(lambda: Caller(cluster).ask("GET", widgets).code == 200, what="widgets to be served")


def compare_all(compare, cluster, tmp_path, capsys):
    serve_widgets(cluster)

    def compared(seed):
        try:
            return compare(cluster, tmp_path, seed)
        except AssertionError as error:
            return Comparison(generate(seed), "did not finish", str(error)[:500])

    with ThreadPoolExecutor(6) as pool:
        comparisons = list(pool.map(compared, SEEDS))
    with capsys.disabled():
        print(f"\n{COUNT} repairs from seed {FIRST}:")
        for outcome, count in Counter(each.outcome for each in comparisons).most_common():
            print(f"{count:6} {outcome}")
    if faults := [report(comparison) for comparison in comparisons if comparison.fault]:
        pytest.fail("\n\n".join(faults), pytrace=False)
