"""Protected namespaces: their mode, their writers, and the changes made without approval."""
