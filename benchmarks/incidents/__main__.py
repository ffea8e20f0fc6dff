"""`make bench-incidents`: starts a cluster with real nodes, and runs `shift.py` in it."""

import os
import shutil
import sys

from benchmarks.incidents.options import parse
from devcluster.options import EXTRA_IMAGE
from devcluster.programs.packages import debian_image
from tests.node.cluster import run_on_nodes

if __name__ == "__main__":
    # Without these programs, run_on_nodes reports what is missing.
    if parse(sys.argv[1:]).scenarios and shutil.which("mmdebstrap") and shutil.which("podman"):
        packages = ("nginx", "gunicorn", "redis-server", "curl")
        archive = debian_image("localhost/shop:1", packages, ("gunicorn", "app:app"))
        os.environ[EXTRA_IMAGE] = str(archive)
    sys.exit(run_on_nodes("bench-incidents", "benchmarks.incidents.shift", sys.argv[1:]))
