"""Bots that keep one message for each request up to date, and receive clicks."""
