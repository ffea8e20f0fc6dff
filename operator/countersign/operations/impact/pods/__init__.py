"""Lists what the pods of a built-in workload can do, and finds what a change adds to that."""
