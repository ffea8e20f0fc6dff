"""The exact reverse of a change to an object, and how the reverses of several steps relate."""
