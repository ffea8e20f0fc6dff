"""Where the API server has the index of the managed namespaces."""

from __future__ import annotations

INDEX = "/api/v1/namespaces/countersign-system/configmaps/countersign-namespaces"
