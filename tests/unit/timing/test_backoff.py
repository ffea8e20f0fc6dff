"""When failed tasks are tried again."""

from datetime import timedelta

from countersign.timing.backoff import Backoff
from tests.support.virtual_time import START


def test_a_task_waits_twice_as_long_after_each_failure_until_it_succeeds() -> None:
    backoff = Backoff()

    def wait_after_failure(task: str = "event") -> float:
        backoff.failed("uid", task, START)
        at = backoff.retry_at("uid", task)
        assert at is not None
        return (at - START) / timedelta(seconds=1)

    assert [wait_after_failure() for _ in range(6)] == [30, 60, 120, 240, 480, 600]
    assert wait_after_failure("other") == 30
    backoff.succeeded("uid", "event")
    assert wait_after_failure() == 30
    assert wait_after_failure("other") == 60
    backoff.forget("uid")
    assert backoff.retry_at("uid", "event") is None


def test_nothing_is_kept_of_a_request_whose_tasks_have_succeeded() -> None:
    backoff = Backoff()
    for task in ("event", "other"):
        backoff.failed("uid", task, START)
    backoff.succeeded("uid", "event")
    assert backoff.retry_at("uid", "other") is not None
    backoff.succeeded("uid", "other")
    assert backoff._retries == {}
