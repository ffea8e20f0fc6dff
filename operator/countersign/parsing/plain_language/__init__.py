"""Parses plain sentences in English and Chinese."""
