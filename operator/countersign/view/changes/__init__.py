"""The changes of a plan: the net change of each object, and the rows of each step."""
