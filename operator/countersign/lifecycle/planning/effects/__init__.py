"""Measures what the drafted steps affect, and how risky that is."""
