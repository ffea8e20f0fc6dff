"""Reads a pasted text as ``bash -e`` would, without running anything.

- ``statements`` separates commands from comments, prompts and pasted ``output``.
- ``variables`` fills in the values that the text itself assigns.
- ``pipelines`` takes pipes, redirections, ``||`` and ``--context`` off a command.
- ``outline`` decides which commands are changes or checks, and which are left out.

Only clients use this package. The operator gets plain commands.
"""
