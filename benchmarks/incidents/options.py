"""The options of the benchmark, which are checked before a cluster is started."""

from __future__ import annotations

import argparse
from collections.abc import Sequence


def parse(arguments: Sequence[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="python -m benchmarks.incidents",
        description="Repair generated incidents on real nodes, and judge the results by traffic.",
    )
    parser.add_argument("--seed", type=int, default=1, help="seed of the first incident")
    parser.add_argument("--count", type=int, default=12, help="number of incidents")
    parser.add_argument("--parallel", type=int, default=6, help="incidents at the same time")
    parser.add_argument("--details", action="store_true", help="print traffic and status as JSON")
    return parser.parse_args(arguments)
