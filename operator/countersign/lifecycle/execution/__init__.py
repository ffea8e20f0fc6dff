"""Plans of format 3: several steps, an observation period and a rollback under one approval."""
