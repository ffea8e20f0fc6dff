"""One test for a whole table."""

import functools
import inspect
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from typing import Any, Self

import pytest

Test = Callable[..., Any]


def for_each(names: str | tuple[str, ...], rows: Iterable[Any]) -> Callable[[Test], Test]:
    """Run a test with each row of a table, and report all rows that fail.

    Use it like ``pytest.mark.parametrize``, which makes a test of each row. That takes longer than
    most functions need for one. Here, all rows share the fixtures.
    """
    table = [
        {names: row} if isinstance(names, str) else dict(zip(names, row, strict=True))
        for row in rows
    ]
    assert table, "a table without rows tests nothing"

    def decorate(test: Test) -> Test:
        @functools.wraps(test)
        def run(**others: Any) -> None:
            with _Errors(len(table)) as errors:
                for row in table:
                    with errors.noted(row):
                        test(**row, **others)

        @functools.wraps(test)
        async def run_async(**others: Any) -> None:
            with _Errors(len(table)) as errors:
                for row in table:
                    with errors.noted(row):
                        await test(**row, **others)

        chosen = run_async if inspect.iscoroutinefunction(test) else run
        signature = inspect.signature(test)
        others = [each for name, each in signature.parameters.items() if name not in table[0]]
        chosen.__signature__ = signature.replace(parameters=others)
        return chosen

    return decorate


class _Errors:
    """Keeps the error of each row, and raises them together at the end."""

    def __init__(self, rows: int) -> None:
        self._rows = rows
        self._found: list[BaseException] = []

    @contextmanager
    def noted(self, row: dict[str, Any]) -> Iterator[None]:
        try:
            yield
        except (Exception, pytest.fail.Exception) as error:  # noqa: BLE001
            error.add_note(f"with {row}")
            self._found.append(error)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        if self._found:
            raise BaseExceptionGroup(f"{len(self._found)} of {self._rows} rows fail", self._found)
