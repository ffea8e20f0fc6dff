"""Executes approved requests. Read ``engine.py``, ``next_action.py`` and ``steps/`` first."""
