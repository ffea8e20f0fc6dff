"""Builds or downloads the programs of the cluster, at pinned versions."""
