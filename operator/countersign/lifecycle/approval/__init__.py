"""Decides whether a planned request may run. Start with ``stage.py``."""
