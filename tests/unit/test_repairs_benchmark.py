"""The cases and the rules of the benchmark of repairs, which is run by hand."""

from pathlib import Path

from benchmarks.repairs.__main__ import counts, problems
from benchmarks.repairs.cases import read_cases
from benchmarks.repairs.objects import manifests
from benchmarks.repairs.trial import Outcome, setup_command
from tests.support.for_each import for_each

CASES = read_cases(Path(__file__).parents[2] / "benchmarks/repairs/cases.yaml")
SETUP = "kubectl countersign setup -n shop --allow-kind stores.example.org"


def test_the_objects_of_each_case_can_be_expanded() -> None:
    assert all(item["metadata"]["name"] for case in CASES for item in manifests(case, 1))


@for_each(
    ("error", "command"),
    [
        (f"Ask an administrator to run: {SETUP}", SETUP),
        (f"Ask an administrator to run {SETUP}.\n", SETUP),
        (f"Run {SETUP} and {SETUP}", None),
        ("Ask an administrator.", None),
    ],
)
def test_only_a_single_setup_command_is_run(error: str, command: str | None) -> None:
    assert setup_command(error) == command


def test_both_counts_are_reported() -> None:
    assert counts("All", list(Outcome)) == (
        "All: 1 of 5 run as typed, and 2 with at most one setup command"
    )


@for_each("outcome", list(Outcome))
def test_a_fix_that_must_be_rejected_has_no_other_good_outcome(outcome: Outcome) -> None:
    results = [(case, outcome) for case in CASES if case.rejected]
    assert len(problems(results, direct=False)) == (0 if outcome is Outcome.REJECTED else 4)
