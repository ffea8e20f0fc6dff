"""Connections to the API server, directly or through kubectl, and their credentials."""
