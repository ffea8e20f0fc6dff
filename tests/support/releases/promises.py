"""What Countersign offers to programs, as plain data, and what of it a later version has broken.

``tests/compat/promises`` has the interfaces of the latest release. To replace them with those of
this checkout, run ``.venv/bin/python -m tests.support.releases.promises``.
"""

import asyncio
import inspect
import json
import re
from collections.abc import Callable, Collection, Iterable, Iterator
from enum import EnumType
from pathlib import Path
from typing import Any, Literal, get_args, get_origin

import typer.main
import yaml
from typer.core import TyperOption

from countersign import client
from countersign.cli.app import app
from countersign.cli.plugin.app import create_app
from countersign.cli.plugin.exits import Exit
from countersign.manifests import crds
from countersign.notifications.config import NotificationConfig
from countersign.notifications.message import Notification
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.parsing import parse
from countersign.server.settings import ServerSettings
from countersign.settings import Settings
from countersign.telemetry.metrics import PrometheusMeter
from tests.support.objects.manifests import MANIFESTS, documents
lazy from countersign.mcp.tools import create_server

JsonObject = dict[str, Any]
ROOT = Path(__file__).parents[3]
FOLDER = ROOT / "tests" / "compat" / "promises"
_FIELD = re.compile(r"has\(self\.(\w+)\)")
INTERFACES: dict[str, Callable[[], JsonObject]] = {}


def _interface(read: Callable[[], JsonObject]) -> Callable[[], JsonObject]:
    INTERFACES[read.__name__.replace("_", "-")] = read
    return read


def broken_promises(name: str) -> list[str]:
    """What an interface lacks of the latest release, unless exceptions.yaml explains it."""
    exceptions = _written("exceptions")
    lacking = missing(_written(name), offered(name))
    return [each for each in lacking if not any(part in each for part in exceptions)]


def offered(name: str) -> JsonObject:
    """An interface as it is now."""
    return dict(json.loads(json.dumps(INTERFACES[name]())))


def _written(name: str) -> JsonObject:
    return yaml.load((FOLDER / f"{name}.yaml").read_text(), yaml.CSafeLoader) or {}


def missing(old: Any, new: Any, where: str = "") -> Iterator[str]:
    """List what a new version lacks for users of the old one.

    Objects and lists may grow, but not shrink. ``restrictions`` may only be relaxed.
    """
    if isinstance(old, dict) and isinstance(new, dict):
        for name in [each for each in old if each != "restrictions"]:
            if name in new:
                yield from missing(old[name], new[name], f"{where} {name}".strip())
            else:
                yield f"{where} {name} is gone".strip()
        known = old.get("restrictions", {})
        for name, value in new.get("restrictions", {}).items():
            was = known.get(name)
            if isinstance(value, list):
                binding = [each for each in value if not _needs_new_field(each, old)]
                yield from (
                    f"{where}: {name} {each} is new" for each in _stricter(was or (), binding)
                )
            elif was is None or not _is_relaxed(name, was, value):
                yield f"{where}: {name} was {was}, is {value}"
    elif isinstance(old, list) and isinstance(new, list):
        yield from (f"{where} {each} is gone" for each in old if each not in new)
    elif where.endswith(" type") and isinstance(new, list):  # A schema can allow several.
        yield from missing([old], new, where)
    elif old != new:
        yield f"{where} was {old!r}, is {new!r}"


def _stricter(old: Iterable[str], new: Iterable[str]) -> Iterator[str]:
    """The new restrictions, without those of operations and fields that did not exist."""
    known = {*_by_operation(text) for text in old}
    fields = {*_FIELD.findall(text) for text in known}
    for each in (_about(fields, each) for text in new for each in _by_operation(text)):
        operations = set(re.findall(r"self\.type (?:==|in) \[?'(\w+)'", each))
        is_allowed = each in known or any(_adds_alternative(text, each) for text in known)
        if not is_allowed and all(
            any(f"'{name}'" in text for text in known) for name in operations
        ):
            yield each


def _needs_new_field(rule: str, old: JsonObject) -> bool:
    """Whether a rule is ``… || !has(FIELD) || …``, for a field that the old schema lacks."""
    outside = re.sub(r"has\(([\w.]+)\)", r"has:\1", rule)
    while (without_group := re.sub(r"\([^()]*\)", "", outside)) != outside:
        outside = without_group
    alternatives = outside.split(" || ") if "fields" in old and "?" not in outside else ()
    absent = (re.fullmatch(r"!has:(?:self|oldSelf)\.([\w.]+)", each) for each in alternatives)
    return any(not _has_field(old, found[1].split(".")) for found in absent if found)


def _has_field(node: JsonObject, path: list[str]) -> bool:
    fields = node.get("fields", {})
    return not path or (path[0] in fields and _has_field(fields[path[0]], path[1:]))


def _adds_alternative(old: str, new: str) -> bool:
    """Whether a rule is ``old || …``. In CEL, only ``?:`` binds less tightly than ``||``."""
    return new.startswith(f"{old} || ") and "?" not in new


def _about(fields: Collection[str], text: str) -> str:
    """Leave out of a rule whether other fields than these are there, or have been added."""
    for name in set(_FIELD.findall(text)).difference(fields):
        text = re.sub(rf" \|\| has\(self\.{name}\)( != has\(oldSelf\.{name}\))?", "", text)
    return text


def _by_operation(text: str) -> list[str]:
    """Split the rule for several operations into one for each."""
    names = re.search(r"!\(self\.type in \[(.*?)\]\)", text)
    return [text.replace(names[1], each) for each in names[1].split(", ")] if names else [text]


def _is_relaxed(name: str, old: Any, new: Any) -> bool:
    """Whether a restriction allows all that it allowed before."""
    if isinstance(new, str):
        return bool(new == old)
    return bool(new >= old if "max" in name.lower() else new <= old)


def _filled(**values: Any) -> JsonObject:
    """Leave out what is empty or false, but not numbers."""
    return {name: each for name, each in values.items() if each or type(each) in (int, float)}


# --- Programs -------------------------------------------------------------------------------------


@_interface
def commands() -> JsonObject:
    found: JsonObject = {"exit statuses": {each.name: each.value for each in Exit}}
    for program, its in (("countersign", app), ("kubectl countersign", create_app())):
        found |= _with_subcommands(program, typer.main.get_command(its))
    return found


def _with_subcommands(words: str, command: Any) -> JsonObject:
    found = {words: _command(command)}
    for name, each in getattr(command, "commands", {}).items():
        found |= _with_subcommands(f"{words} {name}", each)
    return found


def _command(command: Any) -> JsonObject:
    options = [each for each in command.params if isinstance(each, TyperOption)]
    names = ((name, each) for each in options for name in (*each.opts, *each.secondary_opts))
    return _filled(
        arguments=" ".join(each.name for each in command.params if each not in options),
        options={name: _option(each) for name, each in names},
        restrictions=_filled(required=[each.name for each in command.params if each.required]),
    )


def _option(option: TyperOption) -> JsonObject:
    kind = option.type_descriptor.annotation
    is_choice = get_origin(kind) is Literal or isinstance(kind, EnumType)
    return _filled(
        type="" if is_choice else kind.__name__,
        choices=list(get_args(kind) or kind) if is_choice else [],
        default=option.default,
        restrictions=_filled(minimum=option.min, maximum=option.max),
    )


@_interface
def settings() -> JsonObject:
    found: JsonObject = {}
    for kind in (Settings, ServerSettings):
        prefix = kind.model_config["env_prefix"]
        fields = schema(kind.model_json_schema(), "input")["fields"]
        found |= {f"{prefix}{name}".upper(): each for name, each in fields.items()}
    return found


@_interface
def notifications() -> JsonObject:
    """The file that configures channels and routes."""
    return schema(NotificationConfig.model_json_schema(), "input")


@_interface
def chart() -> JsonObject:
    """The values of the Helm chart: what it accepts, and the defaults."""
    folder = ROOT / "charts" / "countersign"
    accepted = json.loads((folder / "values.schema.json").read_text())
    defaults = yaml.safe_load((folder / "values.yaml").read_text())
    return {"accepted": schema(accepted, "input"), "defaults": defaults}


@_interface
def actions() -> JsonObject:
    """The operations that texts mean."""
    found = {text: parse(text) for text in _written("actions")}
    return {text: each.to_json() for text, each in found.items() if isinstance(each, Operation)}


@_interface
def tools() -> JsonObject:
    """The tools for agents."""

    async def nobody(_: Any) -> Any:
        raise AssertionError

    found = asyncio.run(create_server(nobody).list_tools())
    return {
        each.name: {
            "takes": schema(each.input_schema, "input"),
            "answers": schema(each.output_schema or {}, "answer"),
        }
        for each in found
    }


@_interface
def webhook() -> JsonObject:
    """The data of events."""
    return schema(Notification.model_json_schema(mode="serialization"), "answer")


@_interface
def metrics() -> JsonObject:
    """Types and labels."""
    collectors: Any = PrometheusMeter().registry._collector_to_names
    return {
        each._name: {"type": each._type, "labels": list(each._labelnames)} for each in collectors
    }


@_interface
def python() -> JsonObject:
    """The public names."""
    return {client.__name__: {name: _named(getattr(client, name)) for name in client.__all__}}


def _named(thing: Any) -> JsonObject:
    """Parameters with their positions, and the members of classes."""
    members = vars(thing) if inspect.isclass(thing) else {}
    is_called = callable(thing) and not isinstance(thing, EnumType)
    try:
        parameters = list(inspect.signature(thing).parameters.values()) if is_called else []
    except ValueError:  # An exception.
        parameters = []
    return _filled(
        parameters={
            each.name: "by name" if each.kind is each.KEYWORD_ONLY else at
            for at, each in enumerate(parameters)
        },
        members={name: _named(each) for name, each in members.items() if not name.startswith("_")},
        restrictions=_filled(
            required=[
                each.name
                for each in parameters
                if each.default is each.empty
                and each.kind not in (each.VAR_POSITIONAL, each.VAR_KEYWORD)
            ]
        ),
    )


# --- The API server -------------------------------------------------------------------------------

_LIMITS = (
    *("minimum", "exclusiveMinimum", "maximum", "minLength", "maxLength", "pattern"),
    *("minItems", "maxItems", "maxProperties"),
)
_RULES = "x-kubernetes-validations"
Use = Literal["input", "answer", "stored"]


def schema(node: JsonObject, use: Use, definitions: JsonObject | None = None) -> JsonObject:
    """A JSON schema without descriptions.

    Input may get more choices. Readers of a response or a stored object may not know new ones, so
    those choices are compared as one string.
    """
    definitions = definitions or node.get("$defs", {})
    if reference := node.get("$ref"):
        node = {**definitions[reference.rpartition("/")[2]], **node}
    choices, required = node.get("enum", []), node.get("required")
    # Only requests for a new operation have it.
    may_grow = use == "input" or set(choices) == OPERATIONS.keys()
    options = [schema(each, use, definitions) for each in node.get("anyOf", ())]
    inner = {name: node.get(name) for name in ("items", "additionalProperties")}
    restrictions = _filled(
        **{name: node.get(name) for name in _LIMITS},
        required=required,
        rules=[each["rule"] for each in node.get(_RULES, ())],
    )
    return (options[0] if options else {}) | _filled(
        type=" or ".join(str(each.get("type")) for each in options) or node.get("type"),
        default=node.get("default"),
        choices=choices if may_grow else " ".join(map(str, choices)),
        always=required if use == "answer" else None,
        fields={
            name: schema(each, use, definitions)
            for name, each in node.get("properties", {}).items()
        },
        **{
            name: schema(each, use, definitions)
            for name, each in inner.items()
            if isinstance(each, dict)
        },
        **{name: each for name, each in node.items() if name.startswith("x-") and name != _RULES},
        restrictions=None if use == "answer" else restrictions,
    )


@_interface
def custom_resources() -> JsonObject:
    found = {}
    for crd in crds.all_crds():
        names, scope = crd["spec"]["names"], crd["spec"]["scope"]
        for version in crd["spec"]["versions"]:
            found[f"{names['kind']} {version['name']}"] = {
                "names": names,
                "scope": scope,
                "columns": [each["name"] for each in version["additionalPrinterColumns"]],
                "selectable": [each["jsonPath"] for each in version.get("selectableFields", ())],
                **schema(version["schema"]["openAPIV3Schema"], "stored"),
            }
    return found


@_interface
def manifests() -> JsonObject:
    """What users name in commands and manifests: folders, objects, permissions, labels, ports."""
    found: JsonObject = {}
    for file in sorted(MANIFESTS.rglob("*.yaml")):
        folder = str(file.parent.relative_to(MANIFESTS.parent))
        if file.name == "kustomization.yaml":
            found[folder] = {}
        elif file.parent.name != "samples":
            found |= {
                f"{each['kind']} {each['metadata']['name']}": _object(each)
                for each in documents(file)
            }
    return found


def _object(item: JsonObject) -> JsonObject:
    spec = item.get("spec", {})
    is_own = item["metadata"]["name"] in ("countersign-operator", "countersign-server")
    rights: dict[str, list[str]] = {}
    for rule in () if is_own else item.get("rules", ()):
        for resource in rule.get("resources", ()):
            for group in rule["apiGroups"]:
                rights.setdefault(f"{resource}.{group}".rstrip("."), []).extend(rule["verbs"])
    return _filled(
        namespace=item["metadata"].get("namespace"),
        labels=item["metadata"].get("labels"),
        rights=rights,
        role=item.get("roleRef", {}).get("name"),  # Neither this nor a selector can be changed.
        selector=spec.get("selector") if item["kind"] == "Deployment" else None,
        ports={each["name"]: each["port"] for each in spec.get("ports", ())},
    )


# --- Writing --------------------------------------------------------------------------------------

_SHARED_LENGTH = 60
_NO_EXCEPTIONS = """\
# What this version breaks on purpose, as the test says it or a part of that, and why. Each break
# that a program can notice needs an upgrade step in CHANGELOG.md.
"""


def _shared(value: Any, known: dict[str, Any]) -> Any:
    """Make equal parts the same object, which YAML writes once."""
    if isinstance(value, dict):
        value = {name: _shared(each, known) for name, each in value.items()}
    text = json.dumps(value)
    return known.setdefault(text, value) if len(text) > _SHARED_LENGTH else value


if __name__ == "__main__":
    (FOLDER / "exceptions.yaml").write_text(_NO_EXCEPTIONS)
    for _name in INTERFACES:
        _text = yaml.safe_dump(
            _shared(offered(_name), {}),
            sort_keys=False,
            allow_unicode=True,
            width=120,
            default_flow_style=None,
        )
        (FOLDER / f"{_name}.yaml").write_text(_text)
