"""Gives the cluster a name, as a process does at its start."""

from collections.abc import Iterator
from contextlib import contextmanager

from countersign.text.suggestions import set_cluster_name


@contextmanager
def named_cluster(name: str) -> Iterator[None]:
    set_cluster_name(name)
    try:
        yield
    finally:
        set_cluster_name("")
