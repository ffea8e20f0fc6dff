"""One test for a whole table."""

import functools
import inspect
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from typing import Any, Self

import pytest

Test = Callable[..., Any]
Rows = Iterable[Any] | Callable[[], Iterable[Any]]


def for_each(names: str | tuple[str, ...], rows: Rows) -> Callable[[Test], Test]:
    """Run a test with each row of a table, and report all rows that fail.

    Use it like ``pytest.mark.parametrize``, which makes a test of each row. That takes longer than
    most functions need for one. Here, all rows share the fixtures. If the rows are slow to read,
    pass a function for them, which is only called if the test runs.
    """
    columns = (names,) if isinstance(names, str) else names
    listed = None if inspect.isfunction(rows) else list(rows)

    def table() -> list[dict[str, Any]]:
        values = list(rows()) if listed is None else listed
        assert values, "a table without rows tests nothing"
        cells = ([row] if isinstance(names, str) else row for row in values)
        return [dict(zip(columns, row, strict=True)) for row in cells]

    def decorate(test: Test) -> Test:
        @functools.wraps(test)
        def run(**others: Any) -> None:
            with _Errors() as errors:
                for row in table():
                    with errors.noted(row):
                        test(**row, **others)

        @functools.wraps(test)
        async def run_async(**others: Any) -> None:
            with _Errors() as errors:
                for row in table():
                    with errors.noted(row):
                        await test(**row, **others)

        chosen = run_async if inspect.iscoroutinefunction(test) else run
        signature = inspect.signature(test)
        others = [each for name, each in signature.parameters.items() if name not in columns]
        chosen.__signature__ = signature.replace(parameters=others)
        return chosen

    return decorate


class _Errors:
    """Keeps the error of each row, and raises them together at the end."""

    def __init__(self) -> None:
        self._rows = 0
        self._found: list[BaseException] = []

    @contextmanager
    def noted(self, row: dict[str, Any]) -> Iterator[None]:
        self._rows += 1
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
