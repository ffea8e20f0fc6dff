"""The life of a request: planning, approval, execution and follow-up tasks.

``reconciler.py`` takes a request through these stages, and writes its status.
"""
