"""Builds the operations of a proposal from files, or from the request that it undoes."""
