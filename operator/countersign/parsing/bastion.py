"""Rewrites ``ssh HOST COMMAND`` as a command for the pod of ``manifests/samples/bastion.yaml``."""

import shlex
from collections.abc import Mapping
from typing import Any

from countersign.parsing.shell import command_line

BASTION_NAMESPACE = "bastion"
BASTION_SSH = ("kubectl", "exec", "-n", BASTION_NAMESPACE, "bastion-0", "--", "ssh")


def bastion_command(ssh: Mapping[str, Any]) -> str:
    """Return the kubectl command for a parsed ssh command (``Foreign.described``).

    Only the user, host and port are kept, because the bastion has its own keys and options.
    """
    port, user = ssh.get("port"), ssh.get("user")
    options = ["-p", str(port)] if port else []
    host = f"{user}@{ssh['name']}" if user else ssh["name"]
    # ssh joins the words of the command and has a shell on the host read them again. So words that
    # a shell changes stay together.
    words = ssh["command"].split(" ")
    if any(shlex.quote(word) != word for word in words):
        words = [ssh["command"]]
    return command_line([*BASTION_SSH, *options, host, *words])
