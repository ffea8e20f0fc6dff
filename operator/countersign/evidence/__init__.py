"""What the cluster shows of a change: whether it is in effect, and whether pods are healthy.

This package is also called the judge. ``changes`` says what has become of a changed object,
``pods`` how its pods are doing, and ``checks`` what URLs and controllers report. ``judging`` reads
those during an execution, and decides. ``results`` derives the outcome from the stored status.
"""
