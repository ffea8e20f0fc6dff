"""Full text search in databases."""

from sqlalchemy import select

from countersign.stores.search import Query
from countersign.stores.sql.schema import VOCABULARY
from tests.support.objects.store_records import entry
from tests.support.services.databases import opened


async def found(url: str, query: str, **more: object) -> list[str]:
    async with opened(url) as store:
        return [each.title for each in await store.search(Query(query, **more))]  # type: ignore[arg-type]


async def test_a_misspelt_word_finds_what_is_written_nearly_like_it_and_nothing_else(
    url: str,
) -> None:
    async with opened(url) as store:
        await store.save(entry(1, title="certificate expired"))
        await store.save(entry(2, title="certain controllers"))
    assert await found(url, "certifcate") == ["certificate expired"]
    assert await found(url, "zzyzx") == []


async def test_a_term_is_in_the_vocabulary_once_however_many_entries_have_it(url: str) -> None:
    async with opened(url) as store:
        for number in (1, 2):
            await store.save(entry(number, title="certificate"))
        async with store._engine.connect() as connection:
            terms = list(await connection.scalars(select(VOCABULARY.c.term)))
    assert terms.count("certificat") == 1


async def test_a_rare_word_finds_an_old_entry_among_many_with_the_common_ones(url: str) -> None:
    async with opened(url) as store:
        await store.save(entry(1, title="restart the unicorn"))
        for number in range(2, 100):
            await store.save(entry(number, title="restart the other one"))
    titles = await found(url, "restart the unicorn", limit=10)
    assert titles[0] == "restart the unicorn"
    # One word is enough: others follow, the newest of them.
    assert titles[1:] == ["restart the other one"] * 9


async def test_of_common_words_alone_the_entries_with_all_of_them_come_first(url: str) -> None:
    async with opened(url) as store:
        for number in range(1, 8):
            await store.save(entry(number, title="alpha beta"))
        for number in range(8, 100):
            await store.save(entry(number, title="alpha" if number % 2 else "beta"))
    assert await found(url, "alpha beta", limit=8) == ["alpha beta"] * 7 + ["alpha"]


async def test_a_match_in_the_title_or_tags_ranks_above_matches_in_the_content(url: str) -> None:
    async with opened(url) as store:
        await store.save(entry(1, title="latency"))
        await store.save(entry(2, tags=("latency",)))
        for number in range(3, 150):
            await store.save(entry(number, content="latency latency latency"))
    assert (await found(url, "latency", limit=2)) == ["latency", "entry 2"]


async def test_a_word_that_is_longer_in_small_letters_is_kept(url: str) -> None:
    async with opened(url) as store:
        await store.save(entry(1, title="ß" * 40))
    assert await found(url, "ß" * 40) == ["ß" * 40]
