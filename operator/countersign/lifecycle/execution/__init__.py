"""Executes approved requests. Read ``engine.py``, ``next_action.py`` and ``step.py`` first."""
