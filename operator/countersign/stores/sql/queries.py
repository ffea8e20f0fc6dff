"""Selects and searches records."""

import itertools
from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection, Sequence
from typing import Any

from sqlalchemy import Select, func, or_, select
from sqlalchemy.ext.asyncio import AsyncConnection

from countersign.schema.models import Model
from countersign.stores.records import ExecutionFilter, KnowledgeEntry, decode, key_of
from countersign.stores.search import (
    Query,
    needs_similar,
    same_terms,
    score,
    similar_terms,
    trigrams,
)
from countersign.stores.sql.schema import EXECUTIONS, KNOWLEDGE, TAGS, TARGETS, TERMS, VOCABULARY
from countersign.text.untrusted import one_line

_Document = tuple[str, str]
"""The ID of a record, and its JSON."""


def executions(wanted: ExecutionFilter) -> Select[Any]:
    columns = EXECUTIONS.c
    statement = select(columns.id, columns.document)
    if wanted.operation is not None:
        statement = statement.where(columns.operation == key_of(wanted.operation))
    if wanted.anomaly is not None:
        statement = statement.where(columns.anomaly == key_of(wanted.anomaly))
    if wanted.playbook is not None:
        namespace, name = map(key_of, wanted.playbook)
        statement = statement.where(columns.namespace == namespace, columns.playbook == name)
    if wanted.target is not None:
        acted_on = select(TARGETS.c.execution).where(TARGETS.c.target == key_of(wanted.target))
        statement = statement.where(columns.id.in_(acted_on))
    if wanted.since is not None:
        statement = statement.where(columns.finished_at >= wanted.since)
    if wanted.until is not None:
        statement = statement.where(columns.finished_at <= wanted.until)
    if wanted.namespace is not None:
        statement = statement.where(columns.namespace == key_of(wanted.namespace))
    return statement.order_by(columns.finished_at.desc(), columns.id.desc())


async def selected[AnyModel: Model](
    connection: AsyncConnection, model: type[AnyModel], documents: Select[Any], limit: int
) -> list[AnyModel]:
    """Return the first ``limit`` readable records of the selected IDs and documents."""

    async def page(start: int) -> Sequence[_Document]:
        rows = await connection.execute(documents.offset(start).limit(limit))
        return [(row.id, row.document) for row in rows]

    return await _first(page, model, limit)


async def _documents(connection: AsyncConnection, numbers: Sequence[int]) -> Sequence[_Document]:
    """Return the stored documents of the entries with these numbers, in the order given."""
    by_number = select(KNOWLEDGE.c.number, KNOWLEDGE.c.id, KNOWLEDGE.c.document)
    rows = await connection.execute(by_number.where(KNOWLEDGE.c.number.in_(numbers)))
    found = {row.number: (row.id, row.document) for row in rows}
    return [found[number] for number in numbers]


async def _first[AnyModel: Model](
    page: Callable[[int], Awaitable[Sequence[_Document]]], model: type[AnyModel], limit: int
) -> list[AnyModel]:
    """Return the first ``limit`` records that this version can read.

    ``page`` returns ``limit`` documents from a position on. Usually the first page is enough.
    """
    found: list[AnyModel] = []
    for start in itertools.count(0, limit):
        if len(found) >= limit:
            break
        documents = await page(start)
        found += filter(None, (decode(model, key, text) for key, text in documents))
        if len(documents) < limit:
            break
    return found[:limit]


# --- Search ---------------------------------------------------------------------------------------


async def search(connection: AsyncConnection, query: Query) -> list[KnowledgeEntry]:
    """Return the entries that match a query: the best first or, without words, the newest."""
    matching, limit = _matching(query), query.limit
    if query.text.strip():
        best = await _best(connection, query, matching)
        return await _first(
            lambda start: _documents(connection, best[start : start + limit]), KnowledgeEntry, limit
        )
    newest = matching.with_only_columns(KNOWLEDGE.c.id, KNOWLEDGE.c.document).order_by(
        KNOWLEDGE.c.created_at.desc(), KNOWLEDGE.c.number.desc()
    )
    return await selected(connection, KnowledgeEntry, newest, limit)


def _matching(query: Query) -> Select[Any]:
    """Select the numbers of the entries that pass the filters."""
    statement = select(KNOWLEDGE.c.number)
    for tag in query.all_tags:
        tagged = select(TAGS.c.entry).where(TAGS.c.tag == one_line(tag))
        statement = statement.where(KNOWLEDGE.c.number.in_(tagged))
    if query.excluded_tag is not None:
        has_tag = (TAGS.c.entry == KNOWLEDGE.c.number) & (TAGS.c.tag == query.excluded_tag)
        statement = statement.where(~select(TAGS.c.entry).where(has_tag).exists())
    if query.category is not None:
        statement = statement.where(KNOWLEDGE.c.category == one_line(query.category))
    if query.namespace is not None:
        statement = statement.where(KNOWLEDGE.c.namespace == one_line(query.namespace))
    if query.since is not None:
        statement = statement.where(KNOWLEDGE.c.created_at >= query.since)
    return statement


async def _best(connection: AsyncConnection, query: Query, matching: Select[Any]) -> list[int]:
    """Return the numbers of all entries that match the text, best first."""
    wanted = {term: same_terms(term) for term in query.terms}
    index = await _index(connection, set().union(*wanted.values()), matching)
    if missing := [term for term in query.terms if needs_similar(term, index)]:
        vocabulary = await _vocabulary(connection, missing)
        wanted |= {term: similar_terms(term, vocabulary) for term in missing}
        index |= await _index(connection, set().union(*wanted.values()) - index.keys(), matching)
    count = select(func.count()).select_from(matching.subquery())
    scores = score(wanted, index, (await connection.execute(count)).scalar_one())
    return sorted(scores, key=lambda number: (scores[number], number), reverse=True)


async def _index(
    connection: AsyncConnection, terms: Collection[str], matching: Select[Any]
) -> dict[str, dict[int, int]]:
    """Map each of the terms to the entries that contain it, with its weight there."""
    rows = select(TERMS.c.term, TERMS.c.entry, TERMS.c.weight).where(TERMS.c.term.in_(terms))
    if matching.whereclause is not None:
        rows = rows.where(TERMS.c.entry.in_(matching))
    index: defaultdict[str, dict[int, int]] = defaultdict(dict)
    for term, entry, weight in (await connection.execute(rows)).all():
        index[term][entry] = weight
    return dict(index)


async def _vocabulary(connection: AsyncConnection, terms: Sequence[str]) -> set[str]:
    """Return all terms that may be similar to some of ``terms``."""
    parts: set[str] = set().union(*map(trigrams, terms))
    similar = or_(*(VOCABULARY.c.term.contains(each, autoescape=True) for each in parts))
    found = await connection.scalars(select(VOCABULARY.c.term).where(similar))
    return set(found) - set(terms)
