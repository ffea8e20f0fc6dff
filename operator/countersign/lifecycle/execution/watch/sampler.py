"""``Sampler``: what the watch expects of a source."""

from __future__ import annotations

from abc import ABC, abstractmethod

from countersign.lifecycle.execution.watch.decision import OPEN, Finding


class Sampler(ABC):
    """Takes the samples of one source during one stage, and notes them in the journal.

    The watch calls ``start`` once, and then ``sample`` for as long as the finding is ``OPEN``.
    """

    async def start(self) -> Finding:
        """Do what has to precede the first sample."""
        return OPEN

    @abstractmethod
    async def sample(self) -> Finding:
        """Take one sample, and wait for as long as the source needs between two."""
