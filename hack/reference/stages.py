"""The table of stages, which the manual and the architecture page both show."""

import re

from countersign.lifecycle.execution.watch.stages import ROLES, Roles

_START = "<!-- This table is generated from the stages of the watch by `make generate`. -->"
_END = "<!-- End of the generated table. -->"


def with_table(page: str) -> str:
    """Return a page with the present table between its markers."""
    sources = [name.replace("_", " ").capitalize().replace("Url", "URL") for name in Roles._fields]
    rows = [["Stage", "What happens", *sources], ["---"] * (2 + len(sources))]
    for stage, roles in ROLES.items():
        name = stage.name.replace("_", " ").capitalize()
        rows.append([name, stage.value, *(role.value for role in roles)])
    table = "\n".join(f"| {' | '.join(row)} |" for row in rows)
    block = f"{_START}\n\n{table}\n\n{_END}"
    text, count = re.subn(f"(?s){re.escape(_START)}.*{re.escape(_END)}", lambda _: block, page)
    if not count:
        raise ValueError("the page has no markers for the table of stages")
    return text
