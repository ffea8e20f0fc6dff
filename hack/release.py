"""Writes what a release contains beside the image to dist/: ``make release-files``.

The names of the repository and the registry are arguments, so nothing in the source has them.
"""

import argparse
import hashlib
import io
import re
import shutil
import sys
import tarfile
import textwrap
import tomllib
from pathlib import Path

import yaml

ROOT = Path(__file__).parents[1]
DIST = ROOT / "dist"
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
VERSION = PROJECT["version"]

_PLUGIN = f"""\
#!/bin/sh
# Runs the plugin, which the first call installs into a folder of its own.
set -e
python3 -c 'import sys; sys.exit(sys.version_info < (3, 15))' ||
  {{ echo "kubectl countersign needs Python 3.15 or newer as python3." >&2; exit 1; }}
place=${{XDG_CACHE_HOME:-$HOME/.cache}}/countersign/plugin-{VERSION}
if [ ! -x "$place/bin/kubectl-countersign" ]; then
  echo "Installing kubectl countersign {VERSION}, once." >&2
  rm -rf "$place"
  python3 -m venv "$place"
  "$place/bin/pip" install --quiet --disable-pip-version-check \\
    "$(dirname "$(readlink -f "$0")")"/*.whl >&2
fi
exec "$place/bin/kubectl-countersign" "$@"
"""


def notes(changelog: str, repository: str) -> str:
    """The changes of this version, with links that work outside the repository.

    Before it is released, they are under "Unreleased".
    """
    sections = dict(re.findall(r"(?ms)^## \[(.+?)\].*?\n(.*?)(?=^## \[|\Z)", changelog))
    text = sections.get(VERSION) or sections["Unreleased"]
    text = re.sub(r"\n +(?!- )", " ", text.strip())  # GitHub would keep the line breaks.
    return re.sub(r"\]\((?!\w+:)", f"]({repository}/blob/v{VERSION}/", text) + "\n"


def plugin(wheel: Path) -> bytes:
    """The archive that krew installs: the wheel, and a program that runs what it contains."""
    file = io.BytesIO()
    with tarfile.open(fileobj=file, mode="w:gz") as archive:
        program = tarfile.TarInfo("kubectl-countersign")
        program.mode, program.size = 0o755, len(_PLUGIN)
        archive.addfile(program, io.BytesIO(_PLUGIN.encode()))
        archive.add(wheel, wheel.name)
        archive.add(ROOT / "LICENSE", "LICENSE")
    return file.getvalue()


def krew_manifest(archive: bytes, url: str, repository: str) -> str:
    """What https://krew.sigs.k8s.io/docs/developer-guide/plugin-manifest/ describes."""
    platforms = {"key": "os", "operator": "In", "values": ["darwin", "linux"]}
    manifest = {
        "apiVersion": "krew.googlecontainertools.github.com/v1alpha2",
        "kind": "Plugin",
        "metadata": {"name": "countersign"},
        "spec": {
            "version": f"v{VERSION}",
            "homepage": repository,
            "shortDescription": "Propose changes, and approve those of others",
            "description": textwrap.dedent("""\
                Agents, pipelines and colleagues propose changes to a cluster. With this plugin you
                read what they would do, approve or deny them, and follow them. The cluster needs
                the operator of the same project.
                """),
            "caveats": "It needs Python 3.15 or newer as python3.\n",
            "platforms": [
                {
                    "selector": {"matchExpressions": [platforms]},
                    "uri": url,
                    "sha256": hashlib.sha256(archive).hexdigest(),
                    "bin": "kubectl-countersign",
                }
            ],
        },
    }
    return yaml.safe_dump(manifest, sort_keys=False)


def write_chart(folder: Path, repository: str, registry: str) -> None:
    """Copy the chart to a new folder, and add where its source and its image are published."""
    shutil.copytree(ROOT / "charts" / "countersign", folder)
    image = f"{registry}/countersign"
    values = (folder / "values.yaml").read_text()
    (folder / "values.yaml").write_text(
        values.replace("  repository: countersign\n", f"  repository: {image}\n")
    )
    chart = yaml.safe_load((folder / "Chart.yaml").read_text())
    chart |= {"home": repository, "sources": [repository]}
    images = [{"name": "countersign", "image": f"{image}:{VERSION}"}]
    chart["annotations"]["artifacthub.io/images"] = yaml.safe_dump(images)  # Helm requires strings.
    (folder / "Chart.yaml").write_text(yaml.safe_dump(chart, sort_keys=False))


def main() -> None:
    """Write the files. The wheel is there."""
    arguments = argparse.ArgumentParser(description=__doc__)
    arguments.add_argument("repository", help="https://github.com/OWNER/NAME")
    arguments.add_argument("registry", help="for example ghcr.io/OWNER")
    arguments.add_argument("--tag", help="the tag that is released, which has to fit the version")
    given = arguments.parse_args()
    changelog = (ROOT / "CHANGELOG.md").read_text()
    if given.tag and given.tag != f"v{VERSION}":
        sys.exit(f"The tag is {given.tag}, but the version in pyproject.toml is {VERSION}.")
    if given.tag and f"\n## [{VERSION}]" not in changelog:
        sys.exit(f"CHANGELOG.md has no section [{VERSION}]: rename [Unreleased].")
    (DIST / "notes.md").write_text(notes(changelog, given.repository))

    [wheel] = DIST.glob("*.whl")
    archive, name = plugin(wheel), f"kubectl-countersign-{VERSION}.tar.gz"
    url = f"{given.repository}/releases/download/v{VERSION}/{name}"
    (DIST / name).write_bytes(archive)
    (DIST / "countersign.yaml").write_text(krew_manifest(archive, url, given.repository))

    write_chart(DIST / "chart", given.repository, given.registry)


if __name__ == "__main__":
    main()
