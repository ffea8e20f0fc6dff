"""Parses the objects of a command: ``deploy/web``, ``deploy web api``, ``pods -l app=web``."""

from collections.abc import Collection, Sequence

from countersign.cluster.kinds import is_cluster_scoped
from countersign.operations.model.lookup import WITH_PODS, kinds_to_search, stands_for_pod
from countersign.operations.model.operation import MAX_TARGETS, Operation
from countersign.operations.model.target import ALL, Target
from countersign.parsing.arguments import Arguments
from countersign.parsing.kinds import Kind, find_kind, is_built_in, parse_kind
from countersign.parsing.names import valid_name, valid_namespace, valid_selector
from countersign.parsing.rejection import ParseError, RejectionClass, one_of, quote
from countersign.parsing.shell import command_line

OperationTypes = Sequence[type[Operation]]
"""The operations of a command. The kind of the target decides which one is meant."""
_MAX_SUGGESTION = 200
_A_DEPLOYMENT = Target(kind="Deployment", name="any")
_FORM = "Write the kind and the name of an object, for example deployment/web"


def parse_targets(
    types: OperationTypes, words: Sequence[str], arguments: Arguments
) -> tuple[Target, ...]:
    """The objects that the words name or the selector selects."""
    if arguments.value("selector") is not None:
        return (_selected(types, _only_kind(words), arguments),)
    if _is_one_name(words) and kinds_to_search(types[-1]):
        return (_target(Kind("Deployment"), words[0], arguments).of_kind(""),)
    return _named(types, _kinds_and_names(words), arguments)


def select_all(
    arguments: Arguments, words: Sequence[str], by_default: Collection[str] = ()
) -> None:
    """Turn ``--all`` into a selector. A kind in ``by_default`` without a name means the same."""
    is_kind = len(words) == 1 and "/" not in words[0]
    kind = find_kind(words[0]) if is_kind else None
    is_implied = kind is not None and kind.name in by_default
    if arguments.is_set("all") and len(words) > is_kind:
        raise ParseError(
            "Both a name and --all are given. Use only one of them.", RejectionClass.AMBIGUOUS
        )
    if arguments.is_set("all") and arguments.flags.get("selector", [ALL]) != [ALL]:
        raise ParseError(
            "Both a selector and --all are given. Use only one of them.", RejectionClass.AMBIGUOUS
        )
    if arguments.is_set("all") or is_implied:
        arguments.flags.setdefault("selector", [ALL])


def _is_one_name(words: Sequence[str]) -> bool:
    if len(words) != 1 or words[0].lower() == "all":
        return False
    return not {"/", ","} & set(words[0]) and not is_built_in(words[0])


def parse_targets_of_kind(
    types: OperationTypes, words: Sequence[str], arguments: Arguments
) -> tuple[Target, ...]:
    """Return the targets of a command such as ``cordon``, whose kind is implied.

    The command has names or a selector. Raises ``ParseError``.
    """
    [kind] = types[-1].kinds or ()
    if arguments.value("selector") is not None:
        if words:
            raise _name_and_selector(words[0])
        return (_selected(types, Kind(kind), arguments),)
    if not words:
        raise ParseError(
            f"The command names no {kind}. Write its name after the verb.", RejectionClass.NO_TARGET
        )
    if "/" not in words[0] and is_built_in(words[0]) and len(words) > 1:
        raise ParseError(
            f"kubectl reads {quote(words[0])} as a name here. Remove it, or write "
            f"{kind.lower()}/NAME."
        )
    pairs = [_kind_and_name(word) if "/" in word else (Kind(kind), word) for word in words]
    return _named(types, pairs, arguments)


def _selected(types: OperationTypes, kind: Kind, arguments: Arguments) -> Target:
    selector = valid_selector(arguments.value("selector") or "")
    target = _target(kind, "any", arguments).model_copy(update={"name": None, "selector": selector})
    _reject_other_kinds(types, [target], arguments)
    return target


def _named(
    types: OperationTypes, pairs: Sequence[tuple[Kind, str]], arguments: Arguments
) -> tuple[Target, ...]:
    if len(pairs) > MAX_TARGETS:
        raise ParseError(
            f"More than {MAX_TARGETS} objects are named. Use several requests.",
            RejectionClass.AMBIGUOUS,
        )
    targets = tuple(_target(kind, name, arguments) for kind, name in pairs)
    _reject_other_kinds(types, targets, arguments)
    if len(set(targets)) < len(targets):
        raise ParseError("An object is named twice. Name it once.")
    return targets


def _target(kind: Kind, name: str, arguments: Arguments) -> Target:
    namespace = valid_namespace(arguments.value("namespace"))
    return Target(
        kind=kind.name,
        api_version=kind.api_version,
        name=valid_name(name, kind.name),
        namespace=None if is_cluster_scoped(kind.name, kind.api_version) else namespace,
    )


def _reject_other_kinds(
    types: OperationTypes, targets: Sequence[Target], arguments: Arguments
) -> None:
    """Raise ``ParseError`` for an object that none of the operations works on."""
    for target in targets:
        if not any(each.works_on(target) or stands_for_pod(each, target) for each in types):
            names = one_of([each.__name__ for each in types])
            others = WITH_PODS if stands_for_pod(types[-1], _A_DEPLOYMENT) else ()
            kinds = one_of([*(known for each in types for known in each.kinds or ()), *others])
            instead = _meant(types, targets, arguments) or "Specify one of those kinds."
            raise ParseError(
                f"{names} works on {kinds} only, not on {target.kind}. {instead}",
                RejectionClass.UNSUPPORTED,
            )


def _meant(types: OperationTypes, targets: Sequence[Target], arguments: Arguments) -> str | None:
    """Ask whether another verb is meant, such as ``delete`` by restarting a pod.

    The suggested command has all objects and flags.
    """
    commands = [each.command for each in types if each.command]
    kinds = {target.kind for target in targets}
    verbs = [each.instead[kind] for each in commands for kind in kinds & each.instead.keys()]
    if not verbs or len(kinds) > 1 or targets[0].selector == ALL:
        return None
    objects = [each.short if each.name else each.kind for each in targets]
    words = ["kubectl", *verbs[0].split(), *map(str.lower, objects), *arguments.write_flags()]
    command = command_line(words)
    return f"Did you mean {command}?" if len(command) <= _MAX_SUGGESTION else None


def _only_kind(words: Sequence[str]) -> Kind:
    """The kind of the objects that a selector selects."""
    match words:
        case []:
            raise ParseError(
                "The selector has no kind. Specify one, for example pods.", RejectionClass.NO_TARGET
            )
        case [word] if "," in word:
            raise ParseError(
                f"{quote(word)} names several kinds. With a selector, create one request per kind.",
                RejectionClass.AMBIGUOUS,
            )
        case [word] if "/" not in word:
            return parse_kind(word)
        case _:
            raise _name_and_selector(words[-1])


def _kinds_and_names(words: Sequence[str]) -> list[tuple[Kind, str]]:
    """Read ``KIND/NAME …`` or ``KIND,… NAME …``."""
    if not words:
        raise ParseError(f"The command names no object. {_FORM}.", RejectionClass.NO_TARGET)
    if any("/" in word for word in words):
        return [_kind_and_name(word) for word in words]
    kinds, names = words[0].split(","), words[1:]
    if not names:
        known = all(map(is_built_in, kinds))
        raise ParseError(
            f"{quote(words[0])} is {'a kind without a name' if known else 'a name without a kind'}."
            f" {_FORM}.",
            RejectionClass.NO_TARGET if known else RejectionClass.AMBIGUOUS,
        )
    return [(kind, name) for kind in map(parse_kind, kinds) for name in names]


def _kind_and_name(word: str) -> tuple[Kind, str]:
    kind, slash, name = word.partition("/")
    if not slash:
        raise ParseError(
            f"{quote(word)} has no kind, but other arguments use the kind/name form. {_FORM}."
        )
    if not kind or not name:
        raise ParseError(f"{quote(word)} names no object. {_FORM}.", RejectionClass.NO_TARGET)
    return parse_kind(kind), name


def _name_and_selector(word: str) -> ParseError:
    return ParseError(
        f"Both a name ({quote(word)}) and a selector are given. Use only one of them. A selector "
        "with spaces must be quoted."
    )
