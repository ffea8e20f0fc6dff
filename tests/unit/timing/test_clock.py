"""The API server's time, known from its answers."""

from datetime import datetime, timedelta
from email.utils import format_datetime
from types import SimpleNamespace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from countersign.errors import ApiError
from countersign.timing import clock as clock_module
from countersign.timing.clock import ServerClock
from tests.support.for_each import for_each
from tests.support.virtual_time import START

MONTH = 30 * 86400.0


class Machine:
    """Where the clock runs: ``monotonic`` counts seconds, its own clock is ``ahead`` of the server's."""

    def __init__(self, ahead: float = 0.0) -> None:
        self.seconds = 1000.0
        self.server = START + timedelta(milliseconds=700)
        self.ahead = ahead
        self.clock = ServerClock()

    def monotonic(self) -> float:
        return self.seconds

    def time(self) -> float:
        return self.server.timestamp() + self.ahead

    def wait(self, seconds: float) -> None:
        self.seconds += seconds
        self.server += timedelta(seconds=seconds)

    def ask(self, there: float = 0.01, back: float = 0.01, **headers: str) -> None:
        """One answer, and how long it took to the server and back."""
        asked = self.seconds
        self.wait(there)
        date = format_datetime(self.server, usegmt=True)
        self.wait(back)
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(clock_module, "time", self)
            self.clock.synchronize({"Date": date, **headers}, asked)

    def now(self) -> datetime:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(clock_module, "time", SimpleNamespace(monotonic=self.monotonic))
            return self.clock.now()

    @property
    def off(self) -> float:
        """By how many seconds the clock is ahead of the server."""
        return (self.now() - self.server).total_seconds()


def test_there_is_no_time_before_the_first_answer() -> None:
    with pytest.raises(ApiError, match="no response from the API server had a Date"):
        ServerClock().now()


@for_each("headers", [{}, {"Date": "yesterday"}, {"Date": ""}])
def test_a_response_without_a_date_does_not_set_the_clock(headers: dict[str, str]) -> None:
    clock = ServerClock()
    clock.synchronize(headers, 0.0)
    with pytest.raises(ApiError):
        clock.now()


def test_a_machine_whose_clock_is_right_keeps_its_fractions_of_a_second() -> None:
    machine = Machine()
    machine.ask()
    assert machine.off == pytest.approx(0, abs=1e-5)


@for_each("ahead", [MONTH, -MONTH, 5.0, -5.0])
def test_a_machine_whose_clock_is_wrong_has_the_servers_time(ahead: float) -> None:
    machine = Machine(ahead)
    machine.ask()
    assert abs(machine.off) < 1.1
    for _ in range(20):
        machine.wait(3.13)
        machine.ask()
    assert abs(machine.off) < 0.1


def test_what_happens_to_the_machines_clock_later_does_not_matter() -> None:
    machine = Machine()
    machine.ask()
    machine.ahead = MONTH
    machine.wait(100)
    machine.ask()
    assert machine.off == pytest.approx(0, abs=1e-5)


def test_a_slow_answer_does_not_put_the_clock_back() -> None:
    machine = Machine()
    machine.ask()
    machine.ask(there=0.01, back=30)
    machine.ask(there=30, back=0.01)
    assert machine.off == pytest.approx(0, abs=1e-5)


def test_a_cached_response_does_not_set_the_clock() -> None:
    machine = Machine()
    machine.ask()
    machine.server -= timedelta(hours=1)
    machine.ask(Age="3600")
    machine.server += timedelta(hours=1)
    assert machine.off == pytest.approx(0, abs=1e-5)


@for_each("step", [-MONTH, MONTH])
def test_a_correction_of_the_server_clock_is_followed(step: float) -> None:
    machine = Machine()
    machine.ask()
    machine.server += timedelta(seconds=step)
    machine.ask()
    assert abs(machine.off) < 1.1


DELAY = st.floats(0, 10)


@given(ahead=st.floats(-MONTH, MONTH), asked=st.lists(st.tuples(DELAY, DELAY, DELAY), min_size=1))
def test_the_clock_is_off_by_at_most_a_second_plus_the_fastest_round_trip(
    ahead: float, asked: list[tuple[float, float, float]]
) -> None:
    machine = Machine(ahead)
    fastest = 100.0
    for pause, there, back in asked:
        machine.wait(pause)
        machine.ask(there, back)
        fastest = min(fastest, there + back)
        assert abs(machine.off) <= 1 + fastest + 1e-3
