"""Turns a proposal into the plan that approvers review. Start with ``planner.py``."""
