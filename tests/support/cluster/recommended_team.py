"""The team that the manual recommends for production, and its users, who have no other permissions."""

import re
from copy import deepcopy
from pathlib import Path
from typing import Any

import yaml

from devcluster import Cluster

GUIDES = Path(__file__).parents[3] / "docs/guides"
INSTALL = GUIDES.parent / "getting-started/install.md"
PRODUCTION = INSTALL.with_name("production.md")
USERS = {
    "dana": ["shop-developers"],
    "sam": ["shop-sre"],
    "sara": ["shop-sre"],
    "olga": ["shop-on-call"],
    "lee": ["shop-leads"],
    "lena": ["shop-leads"],
}


def yaml_blocks(*pages: Path) -> list[str]:
    """The YAML examples of some pages, with a real name for the placeholder of the registry."""
    text = "".join(page.read_text() for page in pages).replace("REGISTRY", "example")
    return re.findall(r"```yaml\n(.*?)```", text, re.DOTALL)


def values_in(page: Path) -> dict[str, Any]:
    """The first YAML example of a page."""
    return yaml.safe_load(yaml_blocks(page)[0])


def teams(url: str | None = None) -> dict[str, Any]:
    """The team in `billing`, and in `shop` with the optional setup for Helm.

    Without the URL of their page, they have no policy, as in the first installation.
    """
    billing = values_in(PRODUCTION)["teams"]["shop"]
    billing["protection"]["mode"] = "refuse"  # The last step before production.
    if url is None:
        del billing["policy"]
    else:
        billing["policy"]["urlChecks"][0]["url"] = url
    shop, for_helm = deepcopy(billing), values_in(GUIDES / "everyday.md")["teams"]["shop"]
    shop["approvers"] = for_helm["approvers"]
    shop["protection"] |= for_helm["protection"]
    return {"shop": shop, "billing": billing}


def write_kubeconfig(cluster: Cluster, file: Path, user: str, token: str = "") -> Path:
    """Write a kubeconfig for one of `USERS`, or for the service account that has the token."""
    view = cluster.kubectl("config", "view", "--minify", "--flatten", "--raw")
    config = yaml.safe_load(view.stdout)
    [entry] = config["users"]
    impersonating = entry["user"] | {"as": user, "as-groups": USERS.get(user)}
    entry["user"] = {"token": token} if token else impersonating
    config["contexts"][0]["context"]["namespace"] = "shop"
    file.write_text(yaml.safe_dump(config))
    return file


BLOCKS = yaml_blocks(PRODUCTION, GUIDES / "teams.md")
[_COMMAND] = re.findall(r"(?m)^helm (upgrade .*)$", INSTALL.read_text().replace("\\\n", ""))
UPGRADE = _COMMAND.replace(" --values values.yaml", "").split()
"""The arguments of the guide's `helm upgrade`, without its file of values."""
