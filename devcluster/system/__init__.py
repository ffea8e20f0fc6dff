"""Processes, ports, signals and tools of the local machine."""
