"""The options of the benchmark, which are checked before a cluster is started."""

from __future__ import annotations

import argparse
from collections.abc import Sequence

from benchmarks.incidents.incident import Incident, incident_of
from benchmarks.incidents.indirect import indirect_incident_of

_GENERATORS = {
    "all": [incident_of, indirect_incident_of],
    "rollouts": [incident_of],
    "indirect": [indirect_incident_of],
}


def parse(arguments: Sequence[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="python -m benchmarks.incidents",
        description="Repair generated incidents on real nodes, and judge the results by traffic.",
    )
    parser.add_argument("--seed", type=int, default=1, help="seed of the first incident")
    parser.add_argument("--count", type=int, default=12, help="number of incidents")
    parser.add_argument(
        "--kinds",
        choices=_GENERATORS,
        default="all",
        help="rollouts: changes of a workload; indirect: drains, evictions, selectors, ports, "
        "stuck StatefulSets and reloaders; all (default): one of each for every seed",
    )
    parser.add_argument("--parallel", type=int, default=6, help="incidents at the same time")
    parser.add_argument("--details", action="store_true", help="print traffic and status as JSON")
    return parser.parse_args(arguments)


def selected(options: argparse.Namespace) -> list[Incident]:
    """Return the incidents that the options select."""
    seeds = range(options.seed, options.seed + options.count)
    return [of(seed) for seed in seeds for of in _GENERATORS[options.kinds]][: options.count]
