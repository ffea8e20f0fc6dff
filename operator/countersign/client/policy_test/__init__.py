"""Checks policy files, and replays past requests against them."""
