"""Reads the targets of requests with the user's own permissions."""
