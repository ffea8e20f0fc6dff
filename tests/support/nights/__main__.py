"""Runs many nights: `.venv/bin/python -m tests.support.nights FIRST_SEED COUNT`.

It prints the story of each night that breaks a rule, and then how many nights each limit excuses.
"""

from __future__ import annotations

import logging
import sys
from collections import Counter
from concurrent.futures import ProcessPoolExecutor

import structlog

from tests.support.nights.limits import check
from tests.support.nights.night import night_of


def _check(seed):
    structlog.configure(wrapper_class=structlog.make_filtering_bound_logger(logging.ERROR))
    try:
        return check(night_of(seed))
    except Exception as error:
        error.add_note(f"in the night of seed {seed}")
        raise


def main(first, count=1):
    totals = Counter()
    with ProcessPoolExecutor() as pool:
        for found in pool.map(_check, range(first, first + count)):
            if found.violations or count == 1:
                print(found, end="\n\n", flush=True)
            totals["nights"] += 1
            totals["nights that break a rule"] += bool(found.violations)
            totals["nights that only a limit excuses"] += bool(
                found.excused and not found.violations
            )
            totals.update(f"broken: {rule}" for rule in found.violations)
            totals.update(f"excused: {limit}" for limit in {name for _, name in found.excused})
            totals.update(f"excused: {limit} ({rule})" for rule, limit in found.excused)
    print(*(f"{number:6} {what}" for what, number in sorted(totals.items())), sep="\n")
    return int(totals["nights that break a rule"] > 0)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
