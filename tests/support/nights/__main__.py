"""Runs many nights: `.venv/bin/python -m tests.support.nights FIRST_SEED COUNT`.

It prints the story of each night that breaks a rule, and then how many nights each limit excuses.
With `kubectl` before the seed, it compares the default settings with plain kubectl instead, and
prints the nights that they make worse.
"""

import sys

from tests.support.nights.totals import against_kubectl, against_rules

if __name__ == "__main__":
    command = against_kubectl if sys.argv[1] == "kubectl" else against_rules
    sys.exit(command(*map(int, sys.argv[1 + (command is against_kubectl) :])))
