"""Reads what users propose: texts, options and files."""
