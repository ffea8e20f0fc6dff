"""Finds, exports and archives past requests."""
