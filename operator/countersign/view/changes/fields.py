"""Names, words and ranks the change of one field: ``memory limit 512Mi → 64Mi``.

The rank is a guess from names and values. It decides what is shown first, and never the risk.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby, pairwise, takewhile

from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.operations.impact.dangerous_changes import DangerousChange
from countersign.operations.model.change import HIDDEN, is_hidden, words_of
from countersign.operations.model.field_labels import label_of
from countersign.operations.model.field_path import FieldPath, key_text
from countersign.operations.model.images import is_image
from countersign.operations.objects.quantities import amount
from countersign.text.quoting import command_on_one_line
from countersign.text.untrusted import clip_words, escape
from countersign.view.changes.rows import compare_lines, has_several_lines, unless_hidden
from countersign.view.model import NetLine, Rank

LONGEST_COMMAND = 200
UNSHOWN_COMMAND = Phrase("a command that is not shown here: read it")
ADDED, REMOVED = Phrase("add {part}"), Phrase("{field} removed")
_PULL_SECRET = ("**.imagePullSecrets.*", "**.imagePullSecrets.*.name")
_WIDTH, _CONTEXT = 80, 20
_KEY = re.compile(r"[^\s:=]++(?:\s*+[:=]\s*+|\s++)(?=\S++$)")
_LIST_SEPARATOR = re.compile(r"[,;&] ?| (?=-)")
_DIGEST = re.compile(r"(sha256:[0-9a-f]{12})[0-9a-f]{52}")
_METADATA = ("metadata.labels|annotations", "spec.**.metadata.labels|annotations")
_VARIABLE = "spec.**.*ontainers.*.env.*"
SETTINGS = ("data|binaryData|stringData", "**.env.*")
_AMOUNTS = ("**.replicas|*Replicas|*Seconds|*Limit|*Threshold", "**.resources.*.**")
_CONNECTION = re.compile(r"(?i)host|url|addr|endpoint|dsn|(?<![a-z])port|auth|tls|ssl|://")
_DEFAULTED = "**.protocol|nodePort|allocateLoadBalancerNodePorts|externalTrafficPolicy|defaultMode"
"""The API server usually fills these in, next to the field that the requester has set."""
_NUMBER = re.compile(r"(\d{1,15}(?:\.\d{1,15})?)")
_SWITCH = re.compile(r"""(?i)\b(?:true|false|on|off|none|0)["';,]*$""")
_LONGEST = 200


@dataclass
class FieldHistory:
    """The value of a field before the first step and after each step; None if it is not set.

    ``dangers`` has the worst danger of each value, by its index.
    """

    path: FieldPath
    values: list[str | None]
    dangers: dict[int, DangerousChange] = field(default_factory=dict)
    is_command: bool = False
    is_summary: bool = False
    """Whether it stands for several fields, which only the step shows exactly."""

    @property
    def is_image(self) -> bool:
        return is_image(self.path, *self.values)

    @property
    def is_dangerous(self) -> bool:
        return bool(self.dangers) or self.is_command

    @property
    def shown(self) -> list[str | None]:
        """The values to show: the first, the last and the dangerous ones.

        All are shown for a command, and for a field that ends with the value that it began with.
        """
        if self.values[0] == self.values[-1] or self.is_command:
            return self.values
        return [self.values[index] for index in sorted({0, *self.dangers, len(self.values) - 1})]


def with_moved_variables(fields: Sequence[FieldHistory]) -> list[FieldHistory]:
    """Join the fields of a variable that gets another source. It is neither removed nor added."""
    groups: dict[FieldPath, list[FieldHistory]] = {}
    for history in fields:
        groups.setdefault(history.path.start(_VARIABLE) or history.path, []).append(history)
    return [*_as_one_if_moved(path, group) for path, group in groups.items()]


def _as_one_if_moved(variable: FieldPath, fields: list[FieldHistory]) -> list[FieldHistory]:
    old = {h.path: h.values[0] for h in fields if h.values[0] and h.values[1:] == [None]}
    new = {h.path: h.values[1] for h in fields if h.values[-1] and h.values[:-1] == [None]}
    if not (old and new) or len(old) + len(new) != len(fields):
        return fields
    dangers = [*history.dangers.values() for history in fields]
    worst = {1: max(dangers, key=lambda danger: danger.severity)} if dangers else {}
    sources = [_source(len(variable), values) for values in (old, new)]
    return [FieldHistory(variable, [*sources], worst, is_summary=True)]


def _source(depth: int, values: Mapping[FieldPath, str | None]) -> str:
    """Return a variable's value, or its source: ``configMapKeyRef(key=region, name=places)``."""
    first = next(iter(values))
    if not first.matches(f"{_VARIABLE}.valueFrom.*.*"):  # With set env, a source is one field.
        return values[first] or ""
    settings = ", ".join(f"{path[-1]}={value}" for path, value in values.items())
    return f"{first[depth + 1]}({settings})"


def field_name(
    path: FieldPath, *, with_container: bool = False, language: Language = ENGLISH
) -> str:
    """Return what users of kubectl call a field. Keys and other identifiers are not translated."""
    container = path.container
    label = label_of(path) or str(path.local)
    name = language.word(label) if isinstance(label, Phrase) else label
    if len(name) > _WIDTH:
        name = f"{name[:_CONTEXT]}…{name[-2 * _CONTEXT :]}"
    return f"{name} ({key_text(container[-1])})" if container and with_container else name


def field_lines(history: FieldHistory, name: str, language: Language) -> Iterator[NetLine]:
    """Yield one line for a field, or one for each changed line of a text or word of a command."""
    name = name.replace(field_name(history.path), field_name(history.path, language=language), 1)
    values = history.shown
    texts = _texts(values)
    is_multiline = any(has_several_lines(text, None) for text in texts)
    is_unchanged_list = texts != values and len(set(texts)) == 1
    # Two hidden words look the same, so a comparison by words would miss their change.
    is_comparable = not any(map(is_hidden, values[1:]))
    is_unmarked_command = history.is_command and is_comparable and not history.dangers
    if is_multiline and not is_unchanged_list and not history.is_dangerous:
        for before, after in pairwise(texts):
            yield from _changed_lines(name, before, after, language)
    elif is_unmarked_command and all(arguments := [*map(_arguments, values)]):
        for before, after in pairwise(arguments):
            yield from _changed_arguments(name, before, after, language)
    elif history.is_image and texts == values and _share_repository(texts):
        tag = language.word(Phrase("{field} tag").of(field=name))
        yield _field_line(history, name, tag, list(map(tag_of, texts)), language)
    else:
        yield _field_line(history, name, name, values, language)


def _texts(values: Sequence[str | None]) -> list[str]:
    """Return the values as texts to compare; none if one of them is not set or is hidden.

    If they differ in more than fits into a line, each item of a list gets its own line, as in JSON
    or in options.
    """
    texts = [value for value in values if value is not None and not value.startswith(HIDDEN)]
    if texts != values:
        return []
    if any(has_several_lines(text, None) for text in texts):
        return texts
    is_too_wide = any(len(text or "") > _WIDTH for text in _differing(texts))
    if not is_too_wide:
        return texts
    return [_LIST_SEPARATOR.sub("\n", "\n".join(words_of(text)) or text) for text in texts]


def _share_repository(images: Sequence[str]) -> bool:
    return len({image.removesuffix(tag_of(image)) for image in images}) == 1


def _field_line(
    history: FieldHistory, name: str, label: str, stated: Sequence[str | None], language: Language
) -> NetLine:
    """Return the only line of a field: ``label`` and ``stated``, with its rank and worst danger."""
    values, is_command = history.shown, history.is_command
    shown = [short_value(value, language, is_command=is_command) for value in _differing(stated)]
    first, last = values[0], values[-1]
    worst = max(history.dangers.values(), key=lambda danger: danger.severity, default=None)
    mark = worst.rule.note if worst else None
    is_restored = first is not None and first == last
    if mark and is_restored:
        mark = Phrase("Between the steps: {note}").of(note=mark)
    text, added = _worded(label, stated, shown, language), ""
    if None in (first, last) and history.path.matches(*_PULL_SECRET):  # Its name is its value.
        added = name if last else ""
        text = language.word(ADDED.of(part=name) if last else REMOVED.of(field=name))
    return NetLine(
        text,
        Rank.DANGER if history.is_dangerous else field_rank(history.path, name, first, last),
        mark=language.word(mark) if mark else "",
        severity=worst.severity if worst else 0,
        field=name,
        is_removal=first is not None and last is None,
        is_exact=values == history.values
        and not history.is_summary
        and "…" not in name
        and _are_short(values, is_command=is_command),
        old="" if first is None else shown[0],
        new="" if last is None else shown[-1],
        added=added,
        is_image=history.is_image,
    )


def _are_short(values: Sequence[str | None], *, is_command: bool) -> bool:
    """Whether a line shows these values in full."""
    texts = [value for value in values if value is not None]
    if is_command and len(texts) == 1 and (words := words_of(texts[0])):
        return len(command_on_one_line(words)) <= LONGEST_COMMAND
    return bool(texts) and all(len(text) <= _WIDTH and "\n" not in text for text in texts)


def _arguments(value: str | None) -> str:
    """Return a command with one argument in each line; empty if a line could not show one whole."""
    words = words_of(value)
    is_plain = all(word.isprintable() and 0 < len(word) <= _WIDTH for word in words)
    return "\n".join(words) if is_plain else ""


def _changed_arguments(name: str, before: str, after: str, language: Language) -> list[NetLine]:
    """Return a line for each argument of a command that changes. All of them rank as dangers."""
    lines = sorted(_changed_lines(name, before, after, language), key=lambda line: line.order)
    return [replace(line, rank=Rank.DANGER) for line in lines]


def _changed_lines(name: str, before: str, after: str, language: Language) -> Iterator[NetLine]:
    diff = compare_lines(before, after)
    for _, group in groupby(diff, key=lambda line: line.kind in ("before", "after")):
        block = list(group)
        old, new = ([d.text for d in block if d.kind == side] for side in ("before", "after"))
        if len(old) != len(new):
            for text in old:
                short = short_value(text.strip(), language)
                yield replace(_text_line(name, f"- {short}", [text], gone=True), old=short)
            for text in new:
                short = short_value(text.strip(), language)
                yield replace(_text_line(name, f"+ {short}", [text]), new=short)
            continue
        for pair in zip(old, new, strict=True):
            bare = [text.strip() for text in pair]
            shown = _differing(list(map(repr, pair)) if bare[0] == bare[1] else bare)
            key = _KEY.match(bare[0])
            if key and shown == bare and bare[1].startswith(key[0]):
                shown = [bare[0], bare[1].removeprefix(key[0])]
            was, now = (short_value(text, language) for text in shown)
            yield replace(_text_line(name, f"{was} → {now}", pair), old=was, new=now)


def _text_line(name: str, shown: str, texts: Sequence[str], *, gone: bool = False) -> NetLine:
    rank = setting_rank("", texts[0] if len(texts) > 1 else "", texts[-1])
    if all(re.match(r"\s*(#|//|$)", text) for text in texts):
        rank = Rank.METADATA
    elif gone:
        rank = Rank.REMOVAL
    return NetLine(f"{name}: {shown}", rank, field=name)


def _worded(
    name: str, values: Sequence[str | None], shown: Sequence[str], language: Language
) -> str:
    match values:
        case [None, None]:  # The plan has a danger for it, but no values.
            return name
        case [None, _]:
            return language.word(Phrase("{field} set to {value}").of(field=name, value=shown[1]))
        case [str(before), None]:
            text = REMOVED if before.startswith(HIDDEN) else Phrase("{field} removed (was {value})")
            return language.word(text.of(field=name, value=shown[0]))
        case [str(before), str(after)] if before.startswith(HIDDEN) and "\n" in after.strip():
            unknown = Phrase("{field} replaced {lines}. The old text is hidden: read the new one.")
            return language.word(unknown.of(field=name, lines=shown[1]))
        case _:
            return f"{name} {' → '.join(shown)}"


def _differing(values: Sequence[str | None]) -> Sequence[str | None]:
    """Leave out the common beginning and end of long values, so that the difference is shown."""
    texts = [value for value in values if value is not None and "\n" not in value.strip()]
    if len(texts) < len(values) or max(map(len, texts)) <= _WIDTH:
        return values
    if all(commands := [*map(words_of, texts)]):  # A part of their JSON would be no list anymore.
        texts = [*map(command_on_one_line, commands)]
    for _ in ("beginning", "end"):
        same = takewhile(lambda column: len({*column}) == 1, zip(*texts, strict=False))
        common = "".join(column[0] for column in same)
        boundary = re.compile(r"\W").search(common, max(len(common) - _CONTEXT, 0))
        cut = boundary.start() if boundary and len(common) > _CONTEXT else len(common) - _CONTEXT
        texts = [(f"…{text[cut:]}" if cut > 1 else text)[::-1] for text in texts]
    return texts


def short_value(value: str | None, language: Language, *, is_command: bool = False) -> str:
    """Fit a value into a line. A command is never cut, because its beginning can look harmless."""
    if value is None:
        return language.word(Phrase("(not set)"))
    if has_several_lines(value, None):
        return language.word(Phrase("({count} lines)").of(count=len(value.splitlines())))
    if is_command:
        value = command_on_one_line(words) if (words := words_of(value)) else value
        return language.word(UNSHOWN_COMMAND) if len(value) > LONGEST_COMMAND else escape(value)
    whole = _DIGEST.sub(r"\1…", unless_hidden(value, language) or "")
    text = escape(whole[: LONGEST_COMMAND + 1])
    return clip_words(text if text and text == text.strip() else f'"{text}"', LONGEST_COMMAND)


def field_rank(path: FieldPath, name: str, before: str | None, after: str | None) -> Rank:
    """Guess from its path and values how much the change of a field matters."""
    is_metadata, is_annotation = path.is_within(*_METADATA), "annotations" in path
    is_for_controller = is_annotation and "/" in name
    if is_metadata and not is_for_controller:
        return Rank.METADATA if before is None or is_annotation else Rank.CHANGE
    if after is None:
        return Rank.CHANGE if "rollingUpdate" in path[:-1] else Rank.REMOVAL  # With a new type.
    if is_image(path, before, after):
        return _image_rank(before or "", after)
    if is_metadata or path.is_within(*SETTINGS):
        return setting_rank(name, before, after)
    if before is None:
        return Rank.ADDITION if path.matches(_DEFAULTED) else Rank.BEHAVIOR
    return _amount_rank(before, after) if path.matches(*_AMOUNTS) else Rank.BEHAVIOR


def _amount_rank(before: str, after: str) -> Rank:
    """Rank a new number or quantity. An increase is routine if it at most doubles the amount."""
    old, new = amount(before), amount(after)
    if old and new and old < new:
        return Rank.ADDITION if new <= 2 * old else Rank.CHANGE
    return Rank.BEHAVIOR


def setting_rank(name: str, before: str | None, after: str) -> Rank:
    """Rank a value that only an application understands. A number that moves a little is last."""
    is_notable = _CONNECTION.search(f"{name} {after[:_LONGEST]}") or _SWITCH.search(after[-20:])
    if before is None:
        return Rank.CHANGE if is_notable else Rank.ADDITION
    if is_notable:
        return Rank.BEHAVIOR
    old, new = _NUMBER.split(before[:_LONGEST]), _NUMBER.split(after[:_LONGEST])
    if len(old) != len(new) or old[0] != new[0] or len(old) == 1:
        return Rank.CHANGE
    numbers = zip(map(float, old[1::2]), map(float, new[1::2]), strict=True)
    is_slight = old[::2] == new[::2] and all(was / 2 <= now <= was * 2 for was, now in numbers)
    return Rank.ADDITION if is_slight else Rank.BEHAVIOR


def _image_rank(before: str, after: str) -> Rank:
    """Rank a new image. Only a later version with the same first number is routine."""
    old, new = ([*map(int, re.findall(r"\d{1,15}", tag_of(image)))] for image in (before, after))
    return Rank.ADDITION if old[:1] == new[:1] and old < new else Rank.BEHAVIOR


def tag_of(image: str) -> str:
    """Return what follows the repository and its colon; empty if nothing does."""
    name, _, tag = image.rpartition("/")[2].partition(":")
    return "" if "@" in name else tag
