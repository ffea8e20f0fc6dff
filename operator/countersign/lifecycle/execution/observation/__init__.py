"""Watches pods, URLs, metrics and other writers for signs that a change has done harm.

Start at ``observer.py``.
"""
