"""The result of a request that has started: built from its stored facts, for every interface."""
