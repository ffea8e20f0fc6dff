"""Runs nights in several processes, and prints their totals.

Those processes import the function that they run, which they cannot do from ``__main__.py``.
"""

import logging
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from functools import partial

import structlog

from tests.support.nights.kubectl import compare
from tests.support.nights.limits import check
from tests.support.nights.night import night_of


def _in_night(judge, seed):
    structlog.configure(wrapper_class=structlog.make_filtering_bound_logger(logging.ERROR))
    try:
        return judge(night_of(seed))
    except Exception as error:
        error.add_note(f"in the night of seed {seed}")
        raise


def against_rules(first, count=1):
    totals = Counter()
    with ProcessPoolExecutor() as pool:
        for found in pool.map(partial(_in_night, check), range(first, first + count)):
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


def against_kubectl(first, count=1):
    totals = Counter()
    with ProcessPoolExecutor() as pool:
        for found in pool.map(partial(_in_night, compare), range(first, first + count)):
            if found.verdict == "worse" or count == 1:
                print(found.story, end="\n\n", flush=True)
            totals.update(filter(None, (found.verdict, found.outage and f"outages {found.outage}")))
    print(*(f"{number:6} {what}" for what, number in sorted(totals.items())), sep="\n")
    is_better = totals["better"] >= 10 * totals["worse"]
    return int(not (is_better and totals["outages ended"] >= 3 * totals["outages caused"]))
