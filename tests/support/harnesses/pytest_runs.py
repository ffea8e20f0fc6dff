"""Runs pytest in a process of its own, to test our plugins for it."""

import os
import subprocess
import sys
from pathlib import Path


def output_of_pytest(folder, *options, **variables):
    env = {"PYTHONPATH": str(Path(__file__).parents[3]), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    env["PYTEST_ADDOPTS"] = ""  # Those of CI belong to a plugin that is not loaded here.
    return subprocess.run(
        [sys.executable, "-m", "pytest", "-p", "tests.support.failures", *options],
        cwd=folder,
        env=os.environ | env | variables,
        capture_output=True,
        text=True,
        check=False,
    ).stdout
