"""The one watch that takes all samples of an attempt: pods, other writers, URLs and more.

Read ``stages.py``, ``decision.py`` and ``loop.py`` first. The other files take the samples.
"""
