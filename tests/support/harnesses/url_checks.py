"""A release whose page depends on its image, and what its URL check leads to."""

from tests.support.harnesses.timelines import NEW_IMAGE, Timeline, Workload

RELEASE = Timeline("a release with ready pods", (), Workload(2))


def page(before, after):
    """A page whose status, or function for it, depends on the image of `web`."""

    def answer(harness):
        status = after if harness.container["image"] == NEW_IMAGE else before
        return status() if callable(status) else status

    return answer


def seconds_from_last_step_to_rollback(harness):
    progress = harness.request.progress
    return (progress.rollback[0].started_at - progress.observed_since).total_seconds()


async def helped(harness):
    await harness.follow_up()
    return harness.request.status.helped
