"""Plans the reverse of each step, and decides whether a plan gets the default rollback."""
