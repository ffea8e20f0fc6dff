"""Counts how many repairs run through Countersign as an engineer would first type them.

    python -m devcluster run --operator -- python -m benchmarks.repairs [FILE]

Exits with status 1 if a case cannot be set up, or if a fix that must be rejected is not.
"""

import argparse
import socket
import sys
import tempfile
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from benchmarks.repairs.cases import Case, read_cases
from benchmarks.repairs.cluster import Api, required, run
from benchmarks.repairs.trial import Outcome, Trial


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("file", type=Path, nargs="?", default=Path(__file__).parent / "cases.yaml")
    parser.add_argument("--only", nargs="+", metavar="NAME", help="run only these cases")
    parser.add_argument(
        "--direct", action="store_true", help="test the cases: run each fix without Countersign"
    )
    parser.add_argument("--logs", type=Path, metavar="DIRECTORY", help="save plans and results")
    parser.add_argument("--jobs", type=int, default=4, help="how many cases run at a time")
    options = parser.parse_args()
    cases = read_cases(options.file)
    if unknown := set(options.only or ()) - {case.name for case in cases}:
        parser.error(f"{options.file} has no case {min(unknown)}")
    cases = [case for case in cases if not options.only or case.name in options.only]
    outcomes = run_cases(cases, options.jobs, options.logs, direct=options.direct)
    results = list(zip(cases, outcomes, strict=True))
    if options.direct:
        print(f"{outcomes.count(Outcome.AS_TYPED)} of {len(cases)} run without Countersign")
    else:
        for source in sorted({*case.sources for case in cases}):
            print(counts(source, [outcome for case, outcome in results if source in case.sources]))
        print(counts("All", outcomes))
    sys.exit("\n".join(problems(results, direct=options.direct)) or None)


def run_cases(
    cases: Sequence[Case], jobs: int, logs: Path | None, *, direct: bool
) -> list[Outcome]:
    """Run the cases, and print a line for each."""
    with tempfile.TemporaryDirectory() as directory, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))  # It never listens, so calls to the webhooks fail.
        api, kubeconfig = Api(), Path(directory, "agent.kubeconfig")
        view = run("kubectl", "config", "view", "--raw", "--minify", "--flatten", "--context=agent")
        kubeconfig.write_text(required(view))

        def run_case(case: Case) -> Outcome:
            trial = Trial(
                case, api, Path(directory, case.name), kubeconfig, closed.getsockname()[1]
            )
            result = trial.run(direct=direct)
            if logs:
                logs.mkdir(parents=True, exist_ok=True)
                entries = (*trial.log, f"{result.outcome}: {result.detail}\n")
                (logs / f"{case.name}.txt").write_text("\n\n".join(entries))
            detail = " ".join(result.detail.split())[:170]
            print(f"{result.outcome:11} {case.name:26} {detail}", flush=True)
            return result.outcome

        with ThreadPoolExecutor(jobs) as pool:
            return list(pool.map(run_case, cases))


def counts(title: str, outcomes: Sequence[Outcome]) -> str:
    """How many cases run without a ``setup`` command, and how many with at most one."""
    count = Counter(outcomes)
    as_typed = count[Outcome.AS_TYPED]
    return (
        f"{title}: {as_typed} of {len(outcomes)} run as typed, and "
        f"{as_typed + count[Outcome.AFTER_SETUP]} with at most one setup command"
    )


def problems(results: Sequence[tuple[Case, Outcome]], *, direct: bool) -> list[str]:
    """The reasons for which the benchmark fails."""
    broken = [case.name for case, outcome in results if outcome is Outcome.BROKEN]
    accepted = [
        case.name
        for case, outcome in results
        if case.rejected and not direct and outcome not in (Outcome.REJECTED, Outcome.BROKEN)
    ]
    return [
        *(f"{name} could not be set up." for name in broken),
        *(f"{name} must be rejected, but was not." for name in accepted),
    ]


if __name__ == "__main__":
    main()
