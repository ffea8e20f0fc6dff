"""The generated pages in docs/reference/. Most modules have a function ``page`` for one."""
