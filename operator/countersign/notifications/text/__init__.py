"""The content of chat messages, and how it is fitted to each service."""
