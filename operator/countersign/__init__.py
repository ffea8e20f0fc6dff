"""Countersign: actions on a cluster that require human approval."""
