"""The timeline of recent events."""

from countersign.api.status import TimelineEvent
from countersign.api.timeline import translated, with_event
from tests.support.objects.builders import after
from tests.support.virtual_time import START


def test_an_event_reports_what_who_and_when() -> None:
    [event] = with_event((), "exec", "success", "Executed", "web @ shop", now=START)
    assert event == TimelineEvent(
        type="exec",
        status="success",
        title="Executed",
        description="web @ shop",
        actor="countersign",
        actor_role="executor",
        time=START,
    )


def test_the_timeline_keeps_the_latest_20_oldest_first() -> None:
    timeline: tuple[TimelineEvent, ...] = ()
    for number in range(25):
        timeline = with_event(timeline, "exec", "warning", f"event {number}", now=after(number))
    assert [event.title for event in timeline] == [f"event {number}" for number in range(5, 25)]


def test_texts_are_shortened_to_what_the_fields_hold() -> None:
    [event] = with_event((), "sign", "success", "t" * 999, "d" * 9999, now=START, actor="a" * 999)
    assert (len(event.title), len(event.description), len(event.actor)) == (256, 1024, 256)
    assert TimelineEvent.model_validate(event.to_json()) == event
    assert translated(event, lambda text: text * 2) == event


def test_an_earlier_timeline_is_left_as_it_was() -> None:
    earlier = with_event((), "plan", "success", "Planned", now=START)
    with_event(earlier, "sign", "success", "Signed", now=START)
    assert len(earlier) == 1
