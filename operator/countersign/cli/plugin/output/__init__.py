"""Lays out requests for the terminal, and writes them."""
