"""Reads the cluster during an execution, and decides whether a step is verified or fails."""
