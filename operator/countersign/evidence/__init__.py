"""What the cluster shows of a change: whether it is in effect, and whether pods are healthy.

This package is also called the judge. ``reader.py`` reads the targets and their pods. ``effect.py``
says what has become of a changed object, and ``comparison.py`` how its pods are doing.
``verdicts.py`` has what follows from both.
"""
