"""The documentation as a site: ``make site``. Its pages are the files that are read on GitHub."""

import html
import posixpath
import re
from pathlib import Path
from typing import Any

project = html_title = "Countersign"
extensions = ["myst_parser"]
root_doc = "README"
include_patterns = ["*.md", "docs/**.md", "benchmarks/README.md"]
html_theme = "furo"
html_static_path = ["static"]
html_copy_source = False
html_show_copyright = False
html_search_scorer = str(Path(__file__).parent / "static/scorer.js")
myst_heading_anchors = 4  # As on GitHub.
suppress_warnings = ["misc.highlighting_failure"]  # Commands can have several lines.

_ROW = re.compile(r"^\| ([^|]+) \| (.+\.md\).*) \|$", re.MULTILINE)
_DIAGRAM = re.compile(r"^```mermaid\n(.*?)^```$", re.DOTALL | re.MULTILINE)
_INDEXES = ("docs/contributing/decisions/README", "docs/contributing/rules/README")
_OUTSIDE_THE_NAVIGATION = "docs/guides/upgrading-older"


def _toctree(pages: str, caption: str = "") -> str:
    title = f":caption: {caption}\n" if caption else ""
    return f"\n\n```{{toctree}}\n{title}:hidden:\n:glob:\n\n{pages}\n```\n"


def _navigation() -> str:
    """One section for each row of the table in docs/README.md, with its names for the pages."""
    sections = []
    for caption, links in _ROW.findall(Path(__file__).with_name("README.md").read_text()):
        pages = re.findall(r"\[([^]]+)\]\(([^)#]+)\.md\)", links)
        entries = (f"{name} <{posixpath.normpath(f'docs/{path}')}>" for name, path in pages)
        sections.append(_toctree("\n".join(entries), caption))
    return "".join(sections) + _toctree("docs/README\n繁體中文 <README.zh-TW>", "More")


def _diagram(block: re.Match[str]) -> str:
    """A Mermaid block as the element that static/diagrams.js draws."""
    return f'```{{raw}} html\n<pre class="mermaid">{html.escape(block[1])}</pre>\n```'


def setup(app: Any) -> None:
    """Change what is different on a site."""

    def read(app: Any, page: str, text: list[str]) -> None:
        folder = Path(app.env.doc2path(page)).parent

        def without_folder(link: re.Match[str]) -> str:
            return link[1] if (folder / link[2]).is_dir() else link[0]

        text[0] = re.sub(r"\[([^]]+)\]\(([^)#:]+)\)", without_folder, text[0])
        text[0] = _DIAGRAM.sub(_diagram, text[0])
        if page == root_doc:
            text[0] += _navigation()
        elif page in _INDEXES:
            text[0] += _toctree("*")
        elif page == _OUTSIDE_THE_NAVIGATION:
            text[0] = f"---\norphan: true\n---\n{text[0]}"

    def add_scripts(app: Any, _page: str, _template: str, context: Any, _tree: Any) -> None:
        if '<pre class="mermaid">' in context.get("body", ""):
            app.add_js_file("mermaid.tiny.js")  # `make site` copies it into the site.
            app.add_js_file("diagrams.js")

    app.connect("html-page-context", add_scripts)
    app.connect("source-read", read)
