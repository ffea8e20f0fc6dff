"""Turns the actions of a request into the ordered steps and waits of its plan."""
