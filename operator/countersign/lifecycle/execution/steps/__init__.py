"""Applies and verifies the steps of a plan, and waits between them. Start at ``step_runner.py``."""
