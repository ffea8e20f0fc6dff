"""`make bench-incidents`: starts a cluster with real nodes, and runs `shift.py` in it."""

from __future__ import annotations

import sys

from benchmarks.incidents.options import parse
from tests.node.cluster import run_on_nodes

if __name__ == "__main__":
    parse(sys.argv[1:])
    sys.exit(run_on_nodes("bench-incidents", "benchmarks.incidents.shift", sys.argv[1:]))
