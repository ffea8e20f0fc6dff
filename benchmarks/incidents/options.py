"""The options of the benchmark, which are checked before a cluster is started."""

import argparse
from collections.abc import Sequence
from pathlib import Path

import yaml

from benchmarks.incidents.incident import Incident, incident_of
from benchmarks.incidents.indirect import indirect_incident_of
from benchmarks.incidents.shop.scenario import BUILT_IN, WAYS, Scenario, read

_GENERATORS = {
    "all": [incident_of, indirect_incident_of],
    "generated": [incident_of, indirect_incident_of],
    "rollouts": [incident_of],
    "indirect": [indirect_incident_of],
    "shop": [],
}


def parse(arguments: Sequence[str]) -> argparse.Namespace:
    """Return the options, with the selected incidents of the shop in ``scenarios``."""
    parser = argparse.ArgumentParser(
        prog="python -m benchmarks.incidents",
        description="Repair incidents on real nodes, and judge the results by traffic.",
    )
    parser.add_argument("--seed", type=int, default=1, help="seed of the first generated incident")
    parser.add_argument("--count", type=int, default=12, help="number of generated incidents")
    parser.add_argument(
        "--kinds",
        choices=_GENERATORS,
        default="all",
        help="rollouts: changes of a workload; indirect: drains, evictions, selectors, ports, "
        "stuck StatefulSets and reloaders; generated: one of each for every seed; "
        "shop: hand-designed incidents with nginx, gunicorn and Redis; all (default): all of these",
    )
    parser.add_argument("--name", nargs="+", help="run only these incidents of the shop")
    parser.add_argument(
        "--ways",
        nargs="+",
        choices=WAYS,
        default=WAYS,
        help="how to make the shop's changes: with kubectl, as a request, or as a request with a "
        "URL check (default: all)",
    )
    parser.add_argument(
        "--runs", type=int, default=1, help="how often to run each incident of the shop"
    )
    parser.add_argument(
        "--file", type=Path, help="run only the shop, with the incidents in this YAML file"
    )
    parser.add_argument(
        "--parallel", type=int, help="incidents at the same time (default: 6, and 8 in the shop)"
    )
    parser.add_argument("--details", action="store_true", help="print traffic and status as JSON")
    options = parser.parse_args(arguments)
    if options.name or options.file:
        if options.kinds not in ("all", "shop"):
            parser.error("--name and --file select incidents of the shop, so omit --kinds")
        options.kinds = "shop"
    try:
        options.scenarios = _scenarios(options) if options.kinds in ("all", "shop") else []
    except (OSError, ValueError, yaml.YAMLError) as error:
        parser.error(str(error))
    return options


def _scenarios(options: argparse.Namespace) -> list[Scenario]:
    scenarios = read(options.file or BUILT_IN)
    names = [scenario.name for scenario in scenarios]
    if not names or len(set(names)) < len(names):
        raise ValueError("list at least one incident, and give each a different name")
    if unknown := sorted(set(options.name or ()) - set(names)):
        raise ValueError(f"there is no incident {unknown[0]}; choose from {', '.join(names)}")
    return [scenario for scenario in scenarios if scenario.name in (options.name or names)]


def selected(options: argparse.Namespace) -> list[Incident]:
    """Return the generated incidents that the options select."""
    seeds = range(options.seed, options.seed + options.count)
    return [of(seed) for seed in seeds for of in _GENERATORS[options.kinds]][: options.count]
