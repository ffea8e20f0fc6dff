"""How pods and their workloads are doing, compared with the time before a change."""
