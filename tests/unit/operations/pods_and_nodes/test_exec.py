"""Exec runs a command once, in exactly the pod that was approved, and keeps its output."""

from contextlib import nullcontext
from typing import Any

import pytest

from countersign.cluster.interface import OUTPUT_LIMIT, CommandResult, JsonObject
from countersign.errors import ApiError, RejectedError, StaleError
from countersign.operations.exec import Exec, ExecParameters
from countersign.operations.model.plan_format import VALUE_LIMIT
from tests.support.fakes.api_server import EXECUTOR, LostResponse, forbidden, not_found, unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness, on, pod, recreated

COMMAND = ("cat", "/tmp/it's here")
DEFAULT = "kubectl.kubernetes.io/default-container"


class Harness(OperationHarness):
    """One pod, and Exec."""

    def __init__(
        self,
        live: JsonObject | None = None,
        command: tuple[str, ...] = COMMAND,
        container: str | None = None,
    ) -> None:
        given = ExecParameters(command=command, container=container)
        super().__init__(on("Exec", "Pod", "web-abc-1", parameters=given))
        self.path = self.cluster.put(live or pod())

    async def planned(self) -> Harness:
        self.step = await self.plan()
        return self


def two_containers(**metadata: Any) -> JsonObject:
    live = pod(**metadata)
    live["spec"]["containers"].append({"name": "side", "image": "side:1"})
    live["status"]["containerStatuses"].append({"name": "side", "state": {"running": {}}})
    return live


# --- The command ----------------------------------------------------------------------------------


@for_each(
    ("text", "is_shell"),
    [
        ("env", False),
        ("env A=1", False),
        ("env A=1 date", False),
        ("env bash", True),
        ("su - web", True),
        ("su - web -c date", False),
        ("su --command=date", False),
        ("bash --norc", True),
        ("bash -lc date", False),
        ("bash check.sh", False),
    ],
)
def test_only_a_shell_without_a_command_is_rejected(text: str, is_shell: bool) -> None:
    words = text.split()
    with pytest.raises(RejectedError, match="interactive shell") if is_shell else nullcontext():
        assert Exec.read_arguments(words) == {"command": words}


def test_a_command_has_64_words_at_most() -> None:
    assert Exec.read_arguments(["a"] * 64) == {"command": ["a"] * 64}
    with pytest.raises(RejectedError, match="at most 64 words"):
        Exec.read_arguments(["a"] * 65)


# --- Planning -------------------------------------------------------------------------------------


async def test_planning_checks_the_permission_and_runs_nothing() -> None:
    harness = Harness()
    draft = await harness.of.plan(harness.api)
    assert harness.cluster.calls == ["get", "review", "review"]
    asked = [body["spec"]["resourceAttributes"] for body in harness.cluster.bodies]
    assert [each.pop("verb") for each in asked] == ["get", "create"]
    expected = {
        "resource": "pods",
        "subresource": "exec",
        "namespace": "shop",
        "name": "web-abc-1",
    }
    assert asked == [expected, expected]
    assert harness.cluster.asked_as == {EXECUTOR}
    [change] = draft.changes
    assert (change.field, change.before) == ("command in container main", None)
    assert change.after == """cat '/tmp/it'"'"'s here'"""
    assert draft.undo is None
    assert harness.cluster.ran == []
    assert harness.of.repeatable is False


@for_each("verb", ["get", "create"])
async def test_a_missing_permission_is_named(verb: str) -> None:
    harness = Harness()
    harness.cluster.denied.add((verb, "pods/exec"))
    with pytest.raises(
        RejectedError, match=rf"permission to {verb} pods/exec in shop\.$"
    ) as caught:
        await harness.plan()
    assert caught.value.reason == "Forbidden"


async def test_an_access_review_without_a_result_counts_as_denied() -> None:
    harness = Harness()

    async def silent(*args: Any, **more: Any) -> JsonObject:
        return {}

    harness.cluster.create = silent  # type: ignore[method-assign]
    with pytest.raises(RejectedError):
        await harness.plan()


@for_each(
    ("live", "wanted", "container"),
    [
        (two_containers(), None, "main"),
        (two_containers(), "side", "side"),
        (two_containers(annotations={DEFAULT: "side"}), None, "side"),
        (two_containers(annotations={DEFAULT: "side"}), "main", "main"),
    ],
)
async def test_the_container_is_chosen_as_kubectl_does_and_named_in_the_plan(
    live: JsonObject, wanted: str | None, container: str
) -> None:
    harness = await Harness(live, container=wanted).planned()
    assert harness.step.changes[0].field == f"command in container {container}"
    await harness.execute(harness.step)
    assert harness.cluster.ran == [(harness.path, container, COMMAND)]


async def test_sidecar_and_ephemeral_containers_are_accepted() -> None:
    live = pod()
    live["status"]["initContainerStatuses"] = [{"name": "proxy", "state": {"running": {}}}]
    live["status"]["ephemeralContainerStatuses"] = [{"name": "debug", "state": {"running": {}}}]
    for name in ("proxy", "debug"):
        await Harness(live, container=name).planned()


@for_each(
    ("live", "container", "words"),
    [
        (pod(), "nope", "no container nope; it has main"),
        (pod() | {"status": {}}, None, "no container main yet"),
        (pod(annotations={DEFAULT: "x" * 99}), None, "no container x{62}…; it has"),
        (pod(phase="Failed"), None, "is not running .it is terminated"),
    ],
)
async def test_a_container_that_does_not_run_is_rejected(
    live: JsonObject, container: str | None, words: str
) -> None:
    with pytest.raises(RejectedError, match=words) as caught:
        await Harness(live, container=container).plan()
    assert caught.value.reason == "Invalid"


async def test_long_commands_that_differ_look_different() -> None:
    one = await Harness(command=("echo", "x" * 4000 + "1")).planned()
    two = await Harness(command=("echo", "x" * 4000 + "2")).planned()
    after = [harness.step.changes[0].after or "" for harness in (one, two)]
    assert after[0] != after[1]
    assert all(len(each) <= VALUE_LIMIT for each in after)


async def test_a_command_that_hides_something_is_shown_with_a_digest() -> None:
    step = (await Harness(command=("echo", "\u202e\x1b[8m")).planned()).step
    assert "sha256:" in (step.changes[0].after or "")
    assert "\x1b" not in step.summary


# --- Execution ------------------------------------------------------------------------------------


async def test_a_command_that_ends_well_leaves_its_output() -> None:
    harness = await Harness().planned()
    harness.cluster.endings.append(CommandResult(0, "three\nlines\nhere\n", ""))
    outcome = await harness.execute(harness.step)
    assert harness.cluster.calls == ["get", "run"]
    assert harness.cluster.ran == [(harness.path, "main", COMMAND)]
    assert (outcome.changed, outcome.message) == (True, "exit status 0")
    assert outcome.output == "three\nlines\nhere"
    assert (outcome.watched, outcome.live) == (None, None)


async def test_both_streams_are_kept_apart() -> None:
    harness = await Harness().planned()
    harness.cluster.endings.append(CommandResult(0, "out\n", "err\n"))
    outcome = await harness.execute(harness.step)
    assert outcome.output == "--- stdout ---\nout\n--- stderr ---\nerr"


async def test_no_output_can_forge_a_status_in_kubectl_describe() -> None:
    harness = await Harness().planned()
    harness.cluster.endings.append(CommandResult(0, "", "Status:\n  Phase: Failed"))
    outcome = await harness.execute(harness.step)
    assert outcome.output == "--- stderr ---\n| Status:\n|   Phase: Failed"


async def test_long_output_is_bounded_and_both_streams_are_seen() -> None:
    harness = await Harness().planned()
    harness.cluster.endings.append(CommandResult(0, "o" * 2 * OUTPUT_LIMIT, "e" * 2 * OUTPUT_LIMIT))
    output = (await harness.execute(harness.step)).output
    assert len(output) == OUTPUT_LIMIT
    assert output.count("o") > OUTPUT_LIMIT // 3
    assert output.count("e") > OUTPUT_LIMIT // 3


async def test_another_exit_status_is_a_failure_whose_message_quotes_no_output() -> None:
    harness = await Harness().planned()
    harness.cluster.endings.append(CommandResult(3, "out\n", "no such file\n"))
    with pytest.raises(RejectedError) as caught:
        await harness.execute(harness.step)
    assert (caught.value.reason, str(caught.value)) == ("CommandFailed", "exit status 3")


async def test_what_a_command_prints_is_kept_without_what_looks_like_a_secret() -> None:
    printed = (
        "LOG_LEVEL=debug\nDB_PASSWORD=hunter2\nretrying mysql --password hunter2\n"
        "> Authorization: Bearer hunter2\npostgres://web:hunter2@db/shop refused\n"
    )
    shown = (
        "LOG_LEVEL=debug\nDB_PASSWORD=(hidden)\nretrying mysql --password (hidden)\n"
        "> Authorization: Bearer (hidden)\npostgres://web:(hidden) refused"
    )
    harness = await Harness().planned()
    harness.cluster.endings.append(CommandResult(0, printed, ""))
    assert (await harness.execute(harness.step)).output == shown


async def test_a_name_at_the_end_of_a_line_hides_nothing_of_the_next() -> None:
    harness = await Harness().planned()
    harness.cluster.endings.append(CommandResult(0, "Enter password:\nready\n--token\nready", ""))
    assert (await harness.execute(harness.step)).output == "Enter password:\nready\n--token\nready"


async def test_another_pod_of_the_name_is_not_touched() -> None:
    harness = await Harness().planned()
    recreated(harness.path, harness.cluster)
    with pytest.raises(StaleError, match="recreated"):
        await harness.execute(harness.step)
    harness.cluster.vanish(harness.path)
    with pytest.raises(StaleError, match="deleted after the plan"):
        await harness.execute(harness.step)
    assert harness.cluster.ran == []


async def test_a_stopped_container_or_another_default_needs_a_new_approval() -> None:
    harness = await Harness(two_containers()).planned()
    harness.cluster.change(
        harness.path, lambda live: live["metadata"].update(annotations={DEFAULT: "side"})
    )
    with pytest.raises(StaleError, match="default container"):
        await harness.execute(harness.step)
    harness.cluster.change(harness.path, lambda live: live.update(status={}))
    with pytest.raises(StaleError):
        await harness.execute(harness.step)
    assert harness.cluster.ran == []


@for_each("fault", [forbidden(), unavailable(), ApiError("connection reset")])
async def test_errors_of_the_server_are_passed_on_as_they_are(fault: ApiError) -> None:
    harness = await Harness().planned()
    harness.cluster.endings.append(fault)
    with pytest.raises(ApiError) as caught:
        await harness.execute(harness.step)
    assert caught.value is fault


async def test_a_pod_that_has_just_been_deleted_is_reported_with_advice() -> None:
    harness = await Harness().planned()
    harness.cluster.endings.append(not_found('pods "web-abc-1"'))
    with pytest.raises(RejectedError, match="the command did not run") as caught:
        await harness.execute(harness.step)
    assert caught.value.reason == "TargetNotFound"
    assert "create a new request for a running pod" in str(caught.value)
    assert 'Pod shop/web-abc-1 no longer exists (pods "web-abc-1" not found)' in str(caught.value)


async def test_a_404_from_a_proxy_does_not_mean_that_the_pod_is_gone() -> None:
    harness = await Harness().planned()
    fault = ApiError("404 page not found", code=404)
    harness.cluster.endings.append(fault)
    with pytest.raises(ApiError) as caught:
        await harness.execute(harness.step)
    assert caught.value is fault


async def test_a_lost_answer_has_no_code() -> None:
    harness = await Harness().planned()
    harness.cluster.faults["run"].append(LostResponse())
    with pytest.raises(ApiError) as caught:
        await harness.execute(harness.step)
    assert caught.value.code is None
    assert len(harness.cluster.ran) == 1


async def test_there_is_nothing_to_wait_for() -> None:
    harness = await Harness().planned()
    assert harness.step.operation.progress(harness.step.planned, {}).state == "done"
    assert harness.step.operation.gone(harness.step.planned).state == "done"
