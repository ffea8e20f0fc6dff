"""Each timeline gets a right verdict, and every interface and record gives the same true answer.

Each timeline runs once, as the repair of an incident. The simulated pods, objects and pages are the
oracle, for each status that the operator writes.
"""

import asyncio
import re
from dataclasses import dataclass
from statistics import median

import pytest

from benchmarks.incidents.incident import GOOD_IMAGE
from countersign.api.approval_request import ApprovalRequest
from countersign.i18n.language import Language, Locale
from countersign.notifications.request_updates import news
from countersign.view.offers import KEEP, offers
from countersign.view.result.build import result_of
from countersign.view.state import label_of
from countersign.view.summary import summary_of
from tests.support.fakes.api_server.clients import body_of
from tests.support.fakes.pages import served_by_pods
from tests.support.harnesses import timelines
from tests.support.harnesses.interfaces import (
    chat_headline,
    in_text,
    shown_outcomes,
    shown_states,
    state_of,
)
from tests.support.harnesses.readiness import agreed_readiness
from tests.support.harnesses.timelines import NEW_IMAGE, Timeline, Workload, proposed, timed_verdict
from tests.support.objects.builders import incident
from tests.support.properties import sampled, sampled_if_brief
from tests.support.virtual_time import START, in_virtual_time, now
from tests.unit.evidence.timelines import TIMELINES, WRONG

pytestmark = pytest.mark.slow

PAGES = {
    "a page that its pods serve": served_by_pods,
    "a page that stays down": lambda _: 503,
    "a page that always redirects": lambda _: 302,
}
WITH_PAGES = [
    timeline.having(name=f"{timeline.name}, with {name}", url=page)
    for offset, (name, page) in enumerate(PAGES.items())
    for timeline in TIMELINES[offset :: 4 * len(PAGES)]
]
"""Every fourth timeline also runs with a URL check."""
POLL = 7
"""Seconds for which the operator's knowledge of pods can be outdated."""
ROUND = 11
"""The same for a page."""
DOUBT = 600
"""The most seconds for which a pod that has crashed or flapped does not count as serving."""


@dataclass(frozen=True)
class Moment:
    """A status that the operator has written, and what was true then."""

    request: ApprovalRequest
    seconds: int
    """How many seconds the simulation had measured."""
    has_values: list[bool]
    """For each object whose change the oracle knows: whether it has the new value."""

    @property
    def outcome(self):
        stored = self.request.status.outcome
        return stored.health, stored.change


def has_values(timeline, harness):
    for of, cluster in zip(timeline.workloads, harness.workloads, strict=True):
        if of.change == "release":
            yield cluster.live["spec"]["template"]["spec"]["containers"][0]["image"] == NEW_IMAGE
        elif of.change == "scale" and not of.autoscaled:
            yield cluster.live["spec"]["replicas"] == of.to
        elif of.change.startswith(("ConfigMap", "mounted")):
            yield cluster.settings["VERSION"] == "2"
        elif of.change == "Service selector":
            [service] = (v for k, v in harness.cluster.objects.items() if k.plural == "services")
            yield service["spec"]["selector"] != {"app": "web"}


async def run(timeline):
    harness, moments = await proposed(timeline), []
    repair = harness.request.spec.model_copy(update={"incident": "inc-2031"})
    harness.request = harness.request.model_copy(update={"spec": repair})
    harness.incident_repository.put(incident())

    def watch(kind, body):
        if kind != "DELETED":
            values = list(has_values(timeline, harness))
            request = ApprovalRequest.model_validate(body)
            moments.append(Moment(request, len(harness.workload.serving), values))

    harness.status_writer.watchers.append(watch)
    await harness.approve()
    await harness.execute(down=timeline.operator_down, canceled_at=timeline.canceled_at)
    harness.status_writer.watchers.clear()
    watch("MODIFIED", body_of(harness.request))
    return harness, moments


def counts(cluster, moment, seconds):
    """Return the serving and the desired pods in each of the last seconds."""
    recent = slice(max(0, moment.seconds - seconds), moment.seconds)
    return list(zip(cluster.serving[recent], cluster.desired[recent], strict=True))


def check_health(timeline, harness, moment):
    health, request = moment.outcome[0], moment.request
    judged = {record.name.name for record in request.status.workloads}
    clusters = [cluster for cluster in harness.workloads if cluster.name in judged]
    if health == "Healthy":
        assert timeline.url is not PAGES["a page that stays down"]
        for cluster in clusters:
            # The judge tolerates a tenth or one of three, and pods that an autoscaler is adding.
            had = cluster.desired[0]
            assert any(
                serving >= min(desired, had or desired) - max(desired // 10, desired >= 3)
                for serving, desired in counts(cluster, moment, POLL)
            ), f"{cluster.name} lacks pods"
    if health == "Failing":
        has_failed_check = bool(timeline.metric and any(timeline.metric))
        is_page_down = timeline.url is PAGES["a page that stays down"]
        recent = (*counts(cluster, moment, DOUBT) for cluster in harness.workloads)
        lacks_pods = any(serving < max(desired, 1) for serving, desired in recent)
        # A wrong selector is rolled back before the simulation's next second.
        lacks_pods |= timeline.workloads[0].change == "Service selector" and any(moment.has_values)
        assert has_failed_check or is_page_down or lacks_pods, "nothing is failing"
    if request.phase.terminal and health is not None:
        is_down = any(
            all(desired and not serving for serving, desired in counts(cluster, moment, ROUND))
            for cluster in clusters
        )
        is_page_down = timeline.url is PAGES["a page that stays down"]
        was_measured = any(url.was_requested_again for url in request.progress.url_checks)
        assert health == "Failing" or not (is_down or (is_page_down and was_measured))
    assert health != "Progressing" or not request.phase.terminal


def check_change(moment):
    change, values = moment.outcome[1], moment.has_values
    if change == "Applied":
        assert all(values)
    elif change in ("None", "RolledBack", "Overwritten"):
        assert not any(values)
    elif change == "Partial" and moment.request.phase.terminal and len(values) > 1:
        assert len(set(values)) == 2


async def check_interfaces(harness, request):
    stored = request.status.outcome
    shown = await shown_outcomes(request, harness.clock.now())
    assert shown == dict.fromkeys(shown, (stored.health, stored.change))
    agreed_readiness(request)
    summary = summary_of(request)
    states = await shown_states(request, harness.clock.now())
    assert {
        name: text
        for name, text in states.items()
        if text not in (summary.state, summary.short_state)
    } == {}
    assert summary.tone != "good" or request.phase == "Succeeded"
    if request.phase.terminal and label_of(request).endswith("rolled back"):
        assert summary.state.startswith("Rolled back")
        assert summary.short_state.startswith("Rolled back")
        in_chat = chat_headline(request, harness.clock.now())
        assert re.match("[🟠🔴] Rolled back", in_chat), in_chat
    if stored.health == "Failing":
        assert state_of(request)[1] == "bad"
        assert KEEP not in offers(request)


def check_wording(request):
    """The message of a result is short, has each fact once, and can be told in Chinese."""
    message, result = request.status.message, result_of(request)
    words = message.split()
    assert len(words) <= 45 or len(request.status.plan.steps) > 1, message
    counts = re.findall(r"\d+(?: of |/)\d+", message)
    assert len(counts) == len(set(counts)), message
    assert message.startswith(" ".join((*result.heading, result.account)).strip())
    if request.progress.rolled_back:
        cause = r"crashed|could not|not ready|were missing|failed|did not finish|cancelled"
        other = r"timed out|No pod is known|lost all its ready"
        assert re.search(f"{cause}|{other}", " ".join(words[:25])), message
    chinese = result_of(request, Language(Locale.ZH_TW))
    for text in (*chinese.heading, chinese.account, chinese.next_step, *chinese.caveats):
        assert not re.search(r"[a-z]+ [a-z]+ [a-z]+", text), text


async def check_records(harness):
    """Return whether the request counts as a success, if all records agree on that."""
    request, entry = harness.request, await harness.entry()
    stored, helped = request.status.outcome, request.status.helped
    is_success = request.phase == "Succeeded" and request.status.result.health != "Failing"
    is_success = is_success and not (helped and helped.answer == "No")
    [linked] = harness.incident_repository.incidents.values()
    assert (linked.phase == "Resolved") == is_success
    assert ("success" in entry.tags, "failure" in entry.tags) == (is_success, not is_success)
    assert any(item.reply for item in news(request)) == (not is_success)
    assert stored.health != "Failing" or not is_success
    return is_success


_shown_before = set()
"""The states of `check_moments` that all interfaces have shown, in any timeline."""


async def check_moments(timeline, harness, moments):
    for moment in moments:
        request = moment.request
        try:
            check_health(timeline, harness, moment)
            # Another writer's change is noticed at the next poll.
            if request.phase.terminal or not any(of.writer for of in timeline.workloads):
                check_change(moment)
            summary = summary_of(request)
            state = (request.phase, moment.outcome, summary.state, summary.short_state)
            if state not in _shown_before:  # Rendering them all takes longer than the simulation.
                await check_interfaces(harness, request)
                _shown_before.add(state)
        except AssertionError as error:
            error.add_note(f"{moment.outcome} at second {moment.seconds}: {request.status.message}")
            raise


@dataclass(frozen=True)
class Ending:
    """How a timeline has ended. `verdict` is in the words of `Timeline.right`."""

    verdict: str
    message: str


@in_virtual_time
async def check_timeline(timeline, endings):
    harness, moments = await run(timeline)
    verdict, message = timed_verdict(timeline, harness), harness.message
    await check_moments(timeline, harness, moments)
    check_wording(harness.request)
    await harness.reconcile()  # The tasks that follow the execution.
    is_success = await check_records(harness)
    assert in_text((await harness.entry()).content) == moments[-1].outcome
    assert bool(harness.incident_repository.playbooks) == is_success
    assert harness.meter.outcomes == [(harness.phase, moments[-1].outcome[0])]

    await harness.follow_up()
    await check_records(harness)
    await check_interfaces(harness, harness.request)
    health_at_the_end, health = moments[-1].outcome[0], harness.request.status.outcome.health
    assert health != "Healthy" or health_at_the_end == "Healthy"
    endings[timeline.name] = Ending(verdict, message)


def expected_results(timeline):
    return WRONG[timeline.name][:1] if timeline.name in WRONG else timeline.right


@pytest.fixture(scope="module")
def ending_of():
    """Simulates and checks a timeline, unless another test has already done that."""
    endings = {}

    def ending(timeline):
        if timeline.name not in endings:
            check_timeline(timeline, endings)
        return endings[timeline.name]

    return ending


@pytest.mark.parametrize(
    "timeline", sampled_if_brief(TIMELINES), ids=lambda timeline: timeline.name
)
def test_a_timeline_has_one_true_outcome_and_a_right_verdict_unless_listed(timeline, ending_of):
    ending = ending_of(timeline)
    verdicts = [each.removesuffix(", helped") for each in expected_results(timeline)]
    assert ending.verdict in verdicts, ending.message


@pytest.mark.parametrize(
    "timeline",
    sampled_if_brief(each for each in TIMELINES if not each.may_help),
    ids=lambda each: each.name,
)
@in_virtual_time
async def test_the_later_check_credits_no_useless_change_unless_listed(timeline):
    """This runs without an incident, whose open alert would prevent the credit anyway."""
    result, harness = await timelines.result_of(timeline)
    assert result in expected_results(timeline), harness.message


@pytest.mark.parametrize("timeline", sampled(WITH_PAGES), ids=lambda timeline: timeline.name)
def test_a_timeline_with_a_page_has_one_true_outcome(timeline):
    check_timeline(timeline, {})


# --- Pages that depend on the change, and writers that act after the end --------------------------


def has_new_image(harness):
    return any(pod.container["image"] == NEW_IMAGE for pod in harness.workload.answering[-1])


DEPENDENT_PAGES = {
    "repaired": lambda harness: 200 if has_new_image(harness) else 503,
    "broken": lambda harness: 503 if has_new_image(harness) else 200,
    "broken late": lambda harness: 503 if has_new_image(harness) and now() > 170 else 200,
    "down": lambda _: 503,
    "unaffected": lambda _: 200,
}
EVENTS = [
    ("repaired", {}, (200, GOOD_IMAGE)),
    ("repaired", {"rollback": None}, (60, GOOD_IMAGE)),
    ("repaired", {"then": "kubectl create job migrate --from=cronjob/smoke"}, None),
    ("broken", {"rollback": None}, (200, GOOD_IMAGE)),
    ("broken", {"rollback": None}, None),
    ("broken late", {"metric": [0], "observe": 20}, None),
    ("broken late", {}, (200, "localhost/web:3")),
    ("down", {}, (200, "localhost/web:3")),
    ("unaffected", {"metric": [0], "observe": 20}, (60, GOOD_IMAGE)),
]
"""A page, fields of the timeline, and when another writer sets which image.

The observation ends at about second 140. `tests/support/nights` combines such events at random.
"""


def check_page(works, request):
    """`works` has, for each second, whether the page would have answered."""
    outcome = request.status.outcome
    if outcome is None or outcome.observed_at is None:
        return
    second = int((outcome.observed_at - START).total_seconds())
    recent = works[max(0, second - ROUND) : second + 1]
    told = f"{outcome} at second {second}: {request.status.message}"
    # While a request runs, it reports what it knows. At its end, it has to look again.
    if outcome.health == "Healthy" and request.phase.terminal:
        assert any(recent), told
    if outcome.health == "Failing" and request.phase.terminal:
        assert not all(recent), told


@pytest.mark.parametrize(("page", "fields", "write"), sampled_if_brief(EVENTS), ids=str)
@in_virtual_time
async def test_the_health_is_true_of_the_page_at_its_time(page, fields, write):
    url, works, written = DEPENDENT_PAGES[page], [], []
    harness = await proposed(Timeline("", (), Workload(2), url=url, **fields))

    async def measure():
        while True:
            works.append(url(harness) == 200)
            await asyncio.sleep(1)

    measuring = asyncio.create_task(measure())
    if write is not None:
        harness.workload.at(write[0], lambda cluster: cluster.patch_container(image=write[1]))
    await harness.approve()
    harness.status_writer.watchers.append(lambda _, body: written.append(body))
    await harness.execute()
    at_the_end = harness.request.status.outcome.health
    await harness.follow_up()
    measuring.cancel()
    for body in written:
        check_page(works, ApprovalRequest.model_validate(body))
    health = harness.request.status.outcome.health
    assert health == at_the_end or (at_the_end != "Failing" and health != "Healthy")
    if write is None and "metric" not in fields:  # Nothing excuses a lack of knowledge.
        assert health == ("Healthy" if works[int(now()) - 330] else "Failing"), harness.message
    await check_interfaces(harness, harness.request)


def test_the_median_message_has_at_most_25_words(ending_of):
    assert (
        median(len(ending_of(each).message.split()) for each in sampled_if_brief(TIMELINES)) <= 25
    )


def test_each_wrong_result_belongs_to_one_timeline_and_is_not_right():
    right = {timeline.name: timeline.right for timeline in TIMELINES}
    assert len(right) == len(TIMELINES)
    assert [name for name, (result, _) in WRONG.items() if result in right[name]] == []
