"""Parses ``kubectl run --rm -i``, which runs a command once, as the Apply of a test pod.

kubectl has no dry run for this form, so the manifest is built here, as kubectl builds it.
"""

import json
from collections.abc import Iterable

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.operations.apply import Apply, ApplyParameters
from countersign.operations.bases.manifest import TEST
from countersign.operations.model.target import Target
from countersign.operations.objects.accumulation import (
    InvalidPatchError,
    merge_patched,
    strategic_patched,
)
from countersign.operations.objects.interactive import is_interactive
from countersign.parsing.arguments import Arguments, reject_other_flags, whole_number
from countersign.parsing.flags import BY_NAME, KubectlFlag
from countersign.parsing.names import valid_name, valid_namespace
from countersign.parsing.rejection import TEST_FORM, ParseError, RejectionClass, quote
from countersign.text.documents import DocumentError, document

_OWN_FLAGS = (
    KubectlFlag("labels", "l"),
    *map(KubectlFlag, ("annotations", "env", "image", "image-pull-policy", "port", "restart")),
    *map(KubectlFlag, ("override-type", "overrides")),
    *(KubectlFlag(name, takes_value=False) for name in ("attach", "command", "privileged", "rm")),
)
RUN_FLAGS = {
    flag.name: flag for flag in (*BY_NAME.values(), *_OWN_FLAGS) if flag.name != "selector"
}
_ACCEPTED = {"context", "kubeconfig", "namespace", *(flag.name for flag in _OWN_FLAGS)}
_MAX_PORT = 65_535


def is_attached(arguments: Arguments) -> bool:
    """Whether a ``kubectl run`` is meant to wait for its command, and not only to create a pod."""
    return any(map(arguments.matters, ("attach", "rm", "stdin", "tty")))


def read_test(arguments: Arguments) -> Apply:
    """Return the operation for the arguments after ``kubectl run``. Raises ``ParseError``."""
    reject_other_flags(arguments, _ACCEPTED)
    command = [*arguments.positionals[1:], *(arguments.after_dashes or ())]
    pod = _overridden(_pod("".join(arguments.positionals[:1]), command, arguments), arguments)
    _check_command(pod, command, has_terminal=arguments.is_set("tty"))
    required = {
        "NAME": arguments.positionals,
        "--rm": arguments.is_set("rm"),
        "-i": arguments.is_set("attach" if "attach" in arguments.flags else "stdin"),
        "--restart=Never": arguments.value("restart") == "Never",
        "--image": arguments.value("image"),
    }
    if missing := ", ".join(word for word, is_given in required.items() if not is_given):
        raise ParseError(
            f"To run a command once, kubectl run requires {missing}. For example: {TEST_FORM}",
            RejectionClass.UNSUPPORTED,
        )
    name = valid_name(arguments.positionals[0])
    target = Target(kind="Pod", name=name, namespace=valid_namespace(arguments.value("namespace")))
    own: JsonObject = {"name": name, "annotations": {TEST: "true"}}
    own |= {"namespace": target.namespace} if target.namespace else {}
    manifest = json.dumps(pod | merge_patched(pod, {"metadata": own}), ensure_ascii=False)
    return Apply(target=target, apply=ApplyParameters(manifest=manifest, client_side=True))


def _check_command(pod: JsonObject, written: list[str], *, has_terminal: bool) -> None:
    """Reject a pod that has lost the ``written`` command to its overrides, or starts a shell."""
    container = next(iter(listed(part(pod, "spec"), "containers")), {})
    program, words = (container.get(field) or [] for field in ("command", "args"))
    if not (isinstance(program, list) and isinstance(words, list)):
        raise ParseError("In --overrides, command and args must be lists. Put them in brackets.")
    final = [*program, *words]
    if written and written not in (program, words, final):
        raise ParseError(
            "--overrides replaces the container, so the command would not run. Use "
            "--override-type=strategic, give the container the name of the pod, and write the "
            "command only once. docs/reference/actions.md#tests has an example."
        )
    if (final or has_terminal) and is_interactive(list(map(str, final))):
        raise ParseError(
            "An interactive shell or console cannot be approved. Specify the command to run: "
            f"{TEST_FORM}",
            RejectionClass.INTERACTIVE,
        )


def _pod(name: str, command: list[str], arguments: Arguments) -> JsonObject:
    """Return the manifest of a test pod. It has no input or terminal, because no one attaches."""
    port, labels = arguments.value("port"), arguments.value("labels")
    container = {
        "name": name,
        "image": arguments.value("image"),
        "command" if arguments.is_set("command") else "args": command,
        "env": [{"name": k, "value": v} for k, v in _pairs(arguments.flags.get("env", ()))],
        "imagePullPolicy": arguments.value("image-pull-policy"),
        "ports": port and [{"containerPort": whole_number(port, "--port", 1, _MAX_PORT)}],
        "securityContext": arguments.is_set("privileged") and {"privileged": True},
    }
    containers = [{field: value for field, value in container.items() if value}]
    metadata = {
        "name": name,
        "labels": dict(_pairs(labels.split(","))) if labels else {"run": name},
        "annotations": dict(_pairs(arguments.flags.get("annotations", ()))),
    }
    spec = {"containers": containers, "restartPolicy": "Never"}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}


def _pairs(words: Iterable[str]) -> Iterable[tuple[str, str]]:
    for word in words:
        key, equals, value = word.partition("=")
        if not (key and equals):
            raise ParseError(f"{quote(word)} is not a valid pair. Write KEY=VALUE.")
        yield key, value


def _overridden(pod: JsonObject, arguments: Arguments) -> JsonObject:
    if not (text := arguments.value("overrides")):
        return pod
    form = arguments.value("override-type") or "merge"
    try:
        patch = document(text)
        if form not in ("merge", "strategic") or not isinstance(patch, dict):
            raise ParseError("--overrides must be a merge or strategic patch. Write one of those.")
        return dict(merge_patched(pod, patch) if form == "merge" else strategic_patched(pod, patch))
    except (DocumentError, InvalidPatchError) as error:
        raise ParseError(f"--overrides cannot be read: {error}.") from error
