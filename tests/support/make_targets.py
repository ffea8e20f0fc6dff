"""The folders of tests that have targets of their own in the Makefile."""

from pathlib import Path

PROJECT = Path(__file__).parents[2]
WITH_A_TARGET = {
    "tests/chaos": ["test-chaos"],
    "tests/twin": ["test-twin"],
    "tests/compat": ["test-stored"],
    "tests/argocd": ["test-argocd"],
    "tests/alertmanager": ["test-alerts"],
    "tests/chart": ["test-chart"],
    "tests/browser": ["test-browser"],
    "tests/image": ["test-image"],
    "tests/delivery": ["test-delivery"],
}
