"""What the cluster shows of a change: whether it is in effect, and whether pods are healthy."""
