"""The judge keeps its rules in simulated nights, in which any situation can meet any other.

To read the story of one night, or to try many other seeds:

    .venv/bin/python -m tests.support.nights 17
    .venv/bin/python -m tests.support.nights 10000 1000
"""

import re
import subprocess
import sys
from dataclasses import replace
from itertools import chain
from pathlib import Path

import pytest

from tests.support.nights import rules
from tests.support.nights.limits import LIMITS, check
from tests.support.nights.night import (
    LATE_JOB,
    Accident,
    Cancellation,
    Ending,
    Interruption,
    LaterRequest,
    NewPods,
    Night,
    OldPods,
    Rollout,
    Url,
    Worker,
    Writer,
    night_of,
)
from tests.support.nights.run import run
from tests.support.nights.world import untouched_manifest
from tests.support.properties import sampled, sampled_if_brief

pytestmark = pytest.mark.slow

MIGRATION = OldPods("are broken by the first new pod")


def is_slow(night):
    pods, start, strategy = night.rollout
    return pods >= 3 and start >= 30 and strategy in ("default", "one by one")


def is_slow_and_bad(night):
    return rules.has_slow_bad_release(night) and is_slow(night)


def is_checked_and_calm(night):
    return rules.is_calm(night) and night.url


SITUATIONS = {
    (876, 1464, 2338, 2964): lambda n: is_slow_and_bad(n) and not n.has_mirror,
    (4414, 8529, 24759, 29271): lambda n: is_slow_and_bad(n) and n.has_mirror,
    (191, 572, 582, 1121): lambda n: is_checked_and_calm(n) and is_slow(n) and n.old == MIGRATION,
    (2, 3, 65, 93): is_checked_and_calm,
    (456, 598, 813, 1174): lambda n: rules.has_failing_check(n) and n.ending,
    (323, 573): lambda n: rules.has_failing_check(n) and n.metric == "is broken by the change",
    (53, 83, 98, 236): lambda n: rules.has_failing_check(n) and n.new.what == "cannot start",
    (164, 399, 528, 1019): lambda n: n.new.what == "flap" and n.old.what == "fail",
    (405, 1369, 3859, 5130): lambda n: n.old.what == "fail" and n.metric == "is a rate",
    (344, 595, 669, 1104): lambda n: (
        n.untouched == "crashes" and rules.is_calm(n._replace(untouched=None))
    ),
}
"""The first seeds with what a rule is about. Chance alone can leave that out of a hundred."""
CHOSEN = sorted(chain(*SITUATIONS))
OTHERS = [seed for seed in range(1, 101) if seed not in CHOSEN][: 100 - len(CHOSEN)]
SEEDS = [*CHOSEN, *OTHERS]
REFERENCE = Path(__file__).parents[3] / "docs" / "reference"


def text_of(page):
    return " ".join((REFERENCE / page).read_text().replace("*", "").split())


@pytest.mark.parametrize("seed", [*sampled_if_brief(CHOSEN), *sampled(OTHERS)])
def test_a_night_breaks_a_rule_only_under_a_known_limit(seed):
    found = check(night_of(seed))
    assert not found.violations, str(found)


def test_the_seeds_have_every_kind_of_input():
    nights = [night_of(seed) for seed in SEEDS]
    lacking = {name for name in Night._fields if not any(getattr(n, name) for n in nights)}
    assert lacking == {"label"}, "only the variations of a night have one"
    assert len({night.old.what for night in nights}) == 5
    assert len({night.new.what for night in nights}) == 6


def test_the_chosen_seeds_still_have_their_situations():
    for seeds, has_situation in SITUATIONS.items():
        assert [seed for seed in seeds if not has_situation(night_of(seed))] == []


def test_each_limit_is_a_line_of_the_manual():
    text = text_of("limits.md")
    assert [limit.name for limit in LIMITS if f"- {limit.line}" not in text] == []


def test_the_manual_states_the_times_of_the_rules():
    text = text_of("verdicts.md")
    assert f"starts within {rules.ROLLBACK_WITHIN} seconds" in text
    assert f"ends within {rules.END_WITHIN // 60} minutes" in text


def is_excused(result, request, rule=rules.RIGHT_STAYS):
    return any(limit.excuses(rules.Breach(rule, result, request, "")) for limit in LIMITS)


def test_a_failed_test_excuses_only_the_rollback_that_it_has_caused():
    result = run(Night(ending=Ending("test", fails=True)))
    (request,) = result.requests
    assert is_excused(result, request)
    assert not is_excused(result, replace(request, cause="UrlWorse"))
    assert not is_excused(result, replace(request, has_failed_last_step=False))
    assert not is_excused(result, replace(request, name="try-2"))
    assert not is_excused(result, request, rules.HEALTHY_IS_TRUE)


def test_an_accident_excuses_no_earlier_rollback():
    result = run(Night(accident=Accident("a dependency fails for a minute", 60)))
    (request,) = result.requests
    assert is_excused(result, request)
    assert not is_excused(result, replace(request, rolled_back=59))


def test_a_bad_second_release_is_not_kept_while_the_page_is_down():
    """The old pods that were still starting made it look like a repair."""
    night = Night(
        rollout=Rollout(4, 45),
        worker=Worker(Rollout(1, 3), NewPods("work"), serves_page=False, is_first=False),
        operator=Interruption("restarts", 80, 1),
        later=(LaterRequest(40, "web", NewPods("fail", 1, 45)),),
        seed=731208,
    )
    result = run(night)
    assert result.world.history[-1].failing == 0, result.story
    assert not check(night).violations


def test_chance_failures_in_the_baseline_delay_a_rollback_but_do_not_prevent_it():
    """With three, a round needs ten failures, which new pods that fail 60% do not always reach."""
    night = Night(
        new=NewPods("fail", 0.6),
        rollout=Rollout(2, 45),
        form="file",
        rollback="required",
        url=Url(0.05),
        seed=910048,
    )
    result = run(night)
    assert result.world.rounds(0, 5)[0].failed == 3
    assert result.requests[0].rolled_back, result.story
    assert result.world.history[-1].failing == 0, result.story


@pytest.mark.parametrize("rollback", ["requested", "required"])
@pytest.mark.parametrize("untouched", ["crashes", "lacks a pod"])
def test_an_untouched_workload_that_was_broken_rolls_nothing_back(untouched, rollback):
    (request,) = run(Night(form="file", untouched=untouched, rollback=rollback)).requests
    assert (request.cause, request.rolled_back, request.health) == (None, None, "Failing")
    assert request.message.startswith("reports is still")
    assert "this request has not changed its pods" in request.message


def test_neither_does_a_broken_one_that_uses_the_changed_config_map(monkeypatch):
    def with_settings():
        live = untouched_manifest()
        container = live["spec"]["template"]["spec"]["containers"][0]
        container["envFrom"] = [{"configMapRef": {"name": "settings"}}]
        return live

    for module in ("world", "run"):
        monkeypatch.setattr(f"tests.support.nights.{module}.untouched_manifest", with_settings)
    result = run(Night(form="file", untouched="crashes", rollback="required"))
    assert result.requests[0].rolled_back is None, result.story


@pytest.mark.parametrize("rollback", ["requested", "required"])
@pytest.mark.parametrize(("new", "is_kept"), [("work", True), ("fail", False)])
def test_a_late_job_rolls_a_release_back_only_on_harm(new, is_kept, rollback):
    night = Night(new=NewPods(new), ending=Ending("Job", LATE_JOB), rollback=rollback)
    result = run(night)
    assert result.world.releases == {"web": "2" if is_kept else "1"}, result.story
    assert not check(night).violations


@pytest.mark.parametrize(("new", "is_kept"), [("work", True), ("fail", False)])
def test_a_step_that_a_later_request_has_made_stale_rolls_back_only_on_harm(new, is_kept):
    night = Night(
        new=NewPods(new, seconds=100),
        rollout=Rollout(3, 20),
        worker=Worker(Rollout(1, 3), NewPods("work"), serves_page=False, is_first=False),
        rollback="required",
        later=(LaterRequest(10, "worker", NewPods("work"), has_url=False),),
    )
    result = run(night)
    assert result.requests[0].harness.request.progress.failure.cause == "Stale"
    assert result.world.releases == {"web": "2" if is_kept else "1", "worker": "3"}, result.story


@pytest.mark.parametrize(
    "inputs",
    [
        {"accident": Accident("a dependency fails for a minute", 44)},
        {
            "accident": Accident("a dependency fails for a minute", 44),
            "operator": Interruption("restarts", 46, 24),
        },
        {"accident": Accident("a sidecar crashes", 44), "helper": "sidecar"},
        {"accident": Accident("a node is lost", 44)},
        {"accident": Accident("a quota admits no more pods", 1), "writer": Writer("scale up", 44)},
        {"later": (LaterRequest(44, "web", NewPods("crash")),)},
    ],
    ids=str,
)
def test_a_repair_stays_if_something_else_fails_just_after_the_workload_was_better(inputs):
    """Few seeds hit this moment, and some of these inputs are a known limit at other times."""
    result = run(Night(OldPods("crash"), rollout=Rollout(2, 3, "Recreate"), url=None, **inputs))
    assert result.requests[0].rolled_back is None, result.story


@pytest.mark.parametrize("operator", [None, Interruption("restarts", 103, 200)], ids=str)
def test_the_round_that_has_caused_a_rollback_says_nothing_of_the_restored_pods(operator):
    """An approver stops the rollback, so that no round follows it."""
    result = run(
        Night(
            new=NewPods("fail", 1, 45),
            rollout=Rollout(3, 45, "default"),
            rollback="required",
            operator=operator,
            cancellation=Cancellation(105, rolls_back=False),
        )
    )
    assert result.requests[0].rolled_back, result.story
    assert "restored pods fail" not in result.story


@pytest.mark.parametrize(
    ("words", "total"),
    [(["17", "2"], "nights"), (["kubectl", "17", "2"], "better|equal|worse")],
    ids=["rules", "kubectl"],
)
def test_the_documented_command_counts_each_night(words, total):
    command = [sys.executable, "-m", "tests.support.nights", *words]
    root = Path(__file__).parents[3]
    done = subprocess.run(command, cwd=root, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    assert sum(map(int, re.findall(rf"^ +(\d+) (?:{total})$", done.stdout, re.MULTILINE))) == 2
