"""Full-text search in English and Chinese, the same in every store.

English words are reduced to their stems, and camel case is also split, so that ``loop`` finds
``CrashLoopBackOff``. Chinese has no spaces, so each pair of neighbouring characters is a term:
重啟 finds 已經重啟. Rare terms count more than frequent ones, and a term in the title counts more
than in a tag or in the content.
"""

import heapq
import math
import operator
import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from itertools import filterfalse
from typing import Literal

from countersign.stores.records import LISTED_COMMAND, KnowledgeEntry

_CJK = "\u3040-\u30ff\u3400-\u4dbf\u4e00-\u9fff\uac00-\ud7af\uf900-\ufaff\U00020000-\U0003fffd"
_CJK_TERM = re.compile(rf"[{_CJK}]+")
_CJK_OR_WORD = re.compile(rf"([{_CJK}]+)|([^\W_{_CJK}]+)")
_CAMEL_CASE_PART = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+|[0-9]+")
_MIN_STEM_LENGTH = 3
_MAX_WORD_LENGTH = 64
"""Longer words are hashes, keys or base64, and not indexed."""
_MAX_QUERY_TERMS = 48
_KNOWN_WORDS = 1 << 15
_FEW_TERMS = 6
"""With more, splitting a text is faster than looking for each of them."""
_ASCII = bytes(range(128))
_PUNCTUATION = bytes(each for each in _ASCII if not chr(each).isalnum())
_WITHOUT_PUNCTUATION = bytes.maketrans(_PUNCTUATION, b" " * len(_PUNCTUATION))
_TITLE_WEIGHT, _TAG_WEIGHT, _CONTENT_WEIGHT = 3, 2, 1
_CONTAINED_WEIGHT = 0.6
"""The weight of a term that contains the one in the query."""
_SIMILAR_WEIGHT = 0.5
"""The weight of a term with similar spelling, times the similarity."""
_MIN_SIMILARITY = 0.5
_MIN_SIMILAR_LENGTH = 3
"""Shorter words match only themselves."""


@dataclass(frozen=True)
class Query:
    """A search. Every filter that is set has to match."""

    text: str = ""
    """Words in English or Chinese. One has to match; entries that match more of them are first."""
    tags: tuple[str, ...] = ()
    """An entry needs all of them."""
    category: str | None = None
    outcome: Literal["success", "failure"] | None = None
    namespace: str | None = None
    since: datetime | None = None
    limit: int = 20

    @property
    def all_tags(self) -> tuple[str, ...]:
        """The tags, including the one for the outcome."""
        return (*self.tags, self.outcome) if self.outcome else self.tags

    @property
    def excluded_tag(self) -> str | None:
        """The tag of entries that do not match. There can be far more of them than of repairs."""
        return None if LISTED_COMMAND in self.tags else LISTED_COMMAND

    @property
    def terms(self) -> tuple[str, ...]:
        """The first distinct terms of the text."""
        return tuple(dict.fromkeys(terms(self.text)))[:_MAX_QUERY_TERMS]

    def matches(self, entry: KnowledgeEntry) -> bool:
        """Whether an entry passes the filters. The text is not considered."""
        return (
            set(self.all_tags) <= set(entry.tags)
            and self.excluded_tag not in entry.tags
            and self.category in (None, entry.category)
            and self.namespace in (None, entry.namespace)
            and (self.since is None or self.since <= entry.created_at)
        )


def best_ids(entries: Iterable[KnowledgeEntry], query: Query) -> list[str]:
    """Return the IDs of the best entries, or of the newest without a text. It keeps no entry."""
    relevant = _RelevantTerms(query.terms)
    index: defaultdict[str, dict[str, int]] = defaultdict(dict)
    times: dict[str, datetime] = {}
    for entry in filter(query.matches, entries):
        times[entry.id] = entry.created_at
        for term, weight in indexed_terms(entry, relevant.of).items() if query.text else ():
            index[term][entry.id] = weight
        relevant.narrow(index)
    if not query.text.strip():
        return heapq.nlargest(query.limit, times, key=times.__getitem__)
    scores = score({term: similar_terms(term, index) for term in query.terms}, index, len(times))
    return heapq.nlargest(query.limit, scores, key=lambda id_: (scores[id_], times[id_]))


class _RelevantTerms:
    """Finds the terms of a text that can match a query. To find all takes several times as long."""

    def __init__(self, wanted: Sequence[str]) -> None:
        self._wanted = wanted
        self._same = {*same_terms(term) for term in wanted}
        parts = {*trigrams(term) for term in self._same}
        self._has_part = re.compile("|".join(map(re.escape, parts))).search
        self._unsure = [term for term in wanted if needs_similar(term, ())]
        """The terms of the query for which similar ones are needed, unless an entry has them."""
        self._exact = [each.encode() for each in self._same]
        self._irrelevant: set[bytes] = set()
        """Words that are known to have no relevant term."""
        self._of_word = lru_cache(maxsize=_KNOWN_WORDS)(self._relevant_in)

    def of(self, text: str) -> list[str]:
        if len(self._irrelevant) > _KNOWN_WORDS:  # Most of them are parts of IDs and times.
            self._irrelevant.clear()
        spaced = _spaced(text)
        needs_all = self._unsure or len(self._exact) > _FEW_TERMS
        words = spaced.split() if needs_all else _words_with(self._exact, spaced)
        found: list[str] = []
        for word in filterfalse(self._irrelevant.__contains__, words):
            piece = word.decode("utf-8", "surrogatepass")
            if self._has_part(piece.casefold()) and (relevant := self._of_word(piece)):
                found += relevant
            else:
                self._irrelevant.add(word)
        return found

    def narrow(self, vocabulary: Collection[str]) -> None:
        """Stop looking for similar terms once those of the query are all known to exist."""
        while self._unsure and not needs_similar(self._unsure[-1], vocabulary):
            self._unsure.pop()

    def _relevant_in(self, piece: str) -> list[str]:
        return [
            term
            for term in _split(piece)
            if term in self._same
            or (self._has_part(term) and any(_similarity(each, term) for each in self._wanted))
        ]


def _spaced(text: str) -> bytes:
    """Return a text with spaces for the punctuation of ASCII, which no term has, and at its end.

    It is in UTF-8, because one emoji makes ``str.translate`` and ``str.casefold`` slow.
    """
    encoded = unicodedata.normalize("NFKC", text).encode("utf-8", "surrogatepass")
    return encoded.translate(_WITHOUT_PUNCTUATION) + b" "


def _words_with(parts: Iterable[bytes], spaced: bytes) -> list[bytes]:
    """Return at least the words of a spaced text that contain one of the parts, in any case."""
    if not spaced.isascii():
        others = spaced.translate(None, _ASCII).decode("utf-8", "surrogatepass")
        if others != others.casefold():  # ``bytes.lower`` knows neither É nor ß.
            return spaced.split()
    lower, words = spaced.lower(), list[bytes]()
    for part in parts:
        end = 0
        while (at := lower.find(part, end)) >= 0:
            end = lower.index(b" ", at)
            words.append(spaced[lower.rfind(b" ", 0, at) + 1 : end])
    return words


def score[Key: (str, int)](
    wanted: Mapping[str, Mapping[str, float]], index: Mapping[str, Mapping[Key, int]], total: int
) -> dict[Key, float]:
    """Return the score of each entry that matches.

    ``wanted`` maps each term of the query to the terms that match it, with their weights (see
    ``similar_terms``). ``index`` maps terms to entries, with the weight of the term in the entry.
    ``total`` is the number of entries that were searched.
    """
    scores: defaultdict[Key, float] = defaultdict(float)
    matched = Counter[Key]()
    for alternatives in wanted.values():
        hits: dict[Key, float] = {}
        for term, similarity in alternatives.items():
            own = {key: weight * similarity for key, weight in index.get(term, {}).items()}
            hits |= own | {key: max(hits[key], own[key]) for key in hits.keys() & own.keys()}
        # Inverse document frequency, as in BM25.
        rarity = math.log1p((total - len(hits) + 0.5) / (len(hits) + 0.5))
        for key, hit in hits.items():
            scores[key] += rarity * hit
        matched.update(hits.keys())
    return {key: value * matched[key] / len(wanted) for key, value in scores.items()}


# --- Similar terms --------------------------------------------------------------------------------

_TAGS = {"成功": "success", "失敗": "failur", "失败": "failur"}
"""The terms of tags by their names in Chinese. Entries in all languages have the same tags."""


def same_terms(term: str) -> dict[str, float]:
    """Return a term and those with the same meaning, with the weight 1."""
    return dict.fromkeys(filter(None, (term, _TAGS.get(term))), 1.0)


def similar_terms(term: str, vocabulary: Collection[str]) -> dict[str, float]:
    """Return the terms that match a term of the query, with weights up to 1.

    These are ``same_terms`` and, if ``needs_similar``, those that contain it or are spelt
    similarly.
    """
    found = same_terms(term)
    if needs_similar(term, vocabulary):
        similar = ((each, _similarity(term, each)) for each in vocabulary if each != term)
        found |= {each: similarity for each, similarity in similar if similarity}
    return found


def needs_similar(term: str, vocabulary: Collection[str]) -> bool:
    """Whether to look for similar terms: for a single Chinese character or an unknown word."""
    if is_cjk(term):
        return len(term) == 1
    return len(term) >= _MIN_SIMILAR_LENGTH and term not in vocabulary


def trigrams(term: str) -> set[str]:
    """Return all substrings of three characters, or the whole term if it is shorter.

    Every similar term contains at least one of them.
    """
    return {term[at : at + 3] for at in range(len(term) - 2)} or {term}


def _similarity(wanted: str, term: str) -> float:
    if wanted in term:
        return _CONTAINED_WEIGHT
    a, b = _padded_trigrams(wanted), _padded_trigrams(term)
    similarity = 2 * len(a & b) / (len(a) + len(b))
    return _SIMILAR_WEIGHT * similarity if similarity >= _MIN_SIMILARITY else 0.0


@lru_cache(maxsize=1 << 16)
def _padded_trigrams(term: str) -> frozenset[str]:
    """Return the trigrams of a term padded with spaces, so that its start and end count too."""
    return frozenset(trigrams(f"  {term} "))


# --- Terms of a text ------------------------------------------------------------------------------


def terms(text: str) -> list[str]:
    """Return the terms of a text in order."""
    found: list[str] = []
    for piece in _pieces(text):
        # Long pieces are rare, and would fill the cache.
        split = _cached_split if len(piece) <= _MAX_WORD_LENGTH else _split
        found += split(piece)
    return found


def indexed_terms(
    entry: KnowledgeEntry, terms_of: Callable[[str], list[str]] = terms
) -> dict[str, int]:
    """Return the terms of an entry. Each has the weight of the best place where it occurs."""
    tags = (*entry.tags, entry.category, entry.namespace, entry.request, entry.related_incident)
    found = dict.fromkeys(terms_of(entry.content), _CONTENT_WEIGHT)
    found |= dict.fromkeys(terms_of(" ".join(filter(None, tags))), _TAG_WEIGHT)
    return found | dict.fromkeys(terms_of(entry.title), _TITLE_WEIGHT)


def _pieces(text: str) -> list[str]:
    return unicodedata.normalize("NFKC", text).split()


def is_cjk(term: str) -> bool:
    """Whether a term is Chinese, Japanese or Korean."""
    return _CJK_TERM.fullmatch(term) is not None


def _split(piece: str) -> tuple[str, ...]:
    """Return the terms of a text without spaces."""
    found: list[str] = []
    for cjk, word in _CJK_OR_WORD.findall(piece):
        if cjk:
            found += map(operator.add, cjk, cjk[1:], strict=False) if len(cjk) > 1 else cjk
        elif len(word) <= _MAX_WORD_LENGTH:
            parts = _CAMEL_CASE_PART.findall(word)
            words = [word, *parts] if len(parts) > 1 else [word]
            found += (stem(each.casefold()) for each in words)
    return tuple(found)


_cached_split = lru_cache(maxsize=1 << 14)(_split)


def stem(word: str) -> str:
    """Remove the usual endings of an English word: restarts, restarted and restarting are equal."""
    if not (word.isascii() and word.isalpha()):
        return word
    for ending, exception in (("s", "ss"), ("ing", None), ("ed", "eed"), ("e", "ee")):
        if word.endswith(ending) and not (exception and word.endswith(exception)):
            shorter = word[: -len(ending)]
            word = shorter if len(shorter) >= _MIN_STEM_LENGTH else word
    return word
