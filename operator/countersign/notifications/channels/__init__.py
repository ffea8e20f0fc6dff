"""The channels that send messages, one module for each type, and their queue."""
