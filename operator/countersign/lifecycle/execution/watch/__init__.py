"""The watch, under which an attempt waits: a table of stages, a pure decision, and one loop.

The sources of evidence that it runs are in the package ``observation``.
"""
