"""Whether the changes of a request are in place, and what has replaced them."""
