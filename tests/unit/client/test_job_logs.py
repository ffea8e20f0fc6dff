"""Clients read the log of a Job with the user's own permissions, and show it."""

from typing import Any

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.cli.plugin.output.details import brief, details
from countersign.client.api import Client
from countersign.client.person import Person
from countersign.client.targets import job_logs
from countersign.cluster.connection import Call
from countersign.cluster.interface import OUTPUT_LIMIT
from countersign.errors import ApiError
from countersign.i18n.language import ENGLISH
from countersign.operations.bases.stamp import STAMP
from countersign.server import request_page
from countersign.server.pages import User
from tests.support.fakes.api_server import forbidden, not_found, unavailable
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.harnesses.mcp_tools import connected
from tests.support.harnesses.operation import pod
from tests.support.objects.builders import pending
from tests.support.objects.plans import step
from tests.support.objects.sequences import EXEC, NOW, entry, sequence

UID = pending().metadata.uid
RUN = step("RunJob", "report", kind="CronJob", with_={"name": "now"})
JOB = {"metadata": {"name": "now", "uid": "job-1", "annotations": {STAMP: UID}}}
PODS = {"items": [pod("now-b", creationTimestamp="2026-01-01T00:00:09Z")]}
COMMAND = "kubectl logs job/now -n shop"


def ended(*steps: dict[str, Any], output: str | None = None) -> ApprovalRequest:
    steps = steps or (RUN,)
    progress = {"writer": "w", "steps": [entry(index) for index in range(len(steps))]}
    result = {"durationMilliseconds": 1, "message": "Done.", "changed": True, "output": output}
    status = {"progress": progress, "result": result, "missingSignatures": None}
    return sequence(*steps, safeguards={}, phase="Succeeded", **status)


async def test_the_log_is_that_of_the_last_pod_without_passwords() -> None:
    pods = {"items": [*PODS["items"], pod("now-a", creationTimestamp="2026-01-01T00:00:00Z")]}
    server = Server(JOB, pods, "password=hunter2\n42 rows\n")
    [log] = await job_logs.read(server.client, ended())
    assert log == job_logs.JobLog("now", "password=(hidden)\n42 rows")
    assert ("labelSelector", "batch.kubernetes.io/controller-uid=job-1") in server.calls[1].query
    assert server.calls[2].path == "/api/v1/namespaces/shop/pods/now-b/log"
    assert not any(call.account for call in server.calls)


@for_each("where", ["containerStatuses", "initContainerStatuses"])
async def test_the_log_is_that_of_the_container_that_has_failed(where: str) -> None:
    live = pod("now-b")
    failed = {"name": "dump", "state": {"terminated": {"exitCode": 1}}}
    live["status"].setdefault(where, []).append(failed)
    server = Server(JOB, {"items": [live]}, "disk full")
    await job_logs.read(server.client, ended())
    assert ("container", "dump") in server.calls[2].query


async def test_a_long_and_hostile_log_is_bounded_and_harmless() -> None:
    text = "\x1b]0;owned\x07\u202e" + "x" * 3 * OUTPUT_LIMIT + "\nlast\t\x1b[8mline\u202e\r\n"
    [log] = await job_logs.read(Server(JOB, PODS, text).client, ended())
    assert len(log.text) <= OUTPUT_LIMIT
    assert log.text.startswith("…")
    assert log.text.endswith("x\nlast\tline�")


@for_each(
    ("answers", "says"),
    [
        ((forbidden(),), "not allowed"),
        ((JOB, PODS, forbidden()), "not allowed"),
        ((not_found(),), "are gone"),
        ((JOB, {"items": []}), "are gone"),
        (({"metadata": {"uid": "later", "annotations": {STAMP: "another"}}},), "are gone"),
        ((JOB, unavailable()), "cannot be read now"),
    ],
)
async def test_a_missing_log_has_a_reason_and_a_command(answers: Any, says: str) -> None:
    [log] = await job_logs.read(Server(*answers).client, ended())
    sentence = ENGLISH.word(log.why_missing)
    assert says in sentence
    assert sentence.endswith(COMMAND)


async def test_the_job_of_a_later_step_is_found_beside_the_output_of_a_command() -> None:
    job = {"metadata": {"uid": "job-1", "annotations": {STAMP: f"{UID}.1"}}}
    request = ended(EXEC, step("RunJob", "report", kind="CronJob"), output="ready")
    [log] = await job_logs.read(Server(job, PODS, "42 rows").client, request)
    assert log == job_logs.JobLog(f"report-{UID[:8]}-1", "42 rows")


@for_each("request_", [sequence(RUN), ended(EXEC), ended(output="stored by an earlier release")])
async def test_nothing_is_read_unless_a_log_is_lacking(request_: ApprovalRequest) -> None:
    assert await job_logs.read(Server().client, request_) == ()


SHOWN = [("42 rows", "42 rows"), (forbidden(), COMMAND)]


@for_each(("answer", "shown"), SHOWN)
async def test_the_plugin_shows_the_log_or_why_it_cannot(answer: Any, shown: str) -> None:
    logs = await job_logs.read(Server(JOB, PODS, answer).client, ended())
    assert shown in str(list(details(ended(), NOW, logs=logs)))
    assert shown in str(list(brief(ended(), NOW, logs=logs)))


@pytest.mark.slow
async def test_an_agent_gets_the_end_of_the_log_or_the_reason_why_not() -> None:
    stored = ended().to_json()
    server = JobServer(stored, "x" * 3000 + " 42 rows")
    async with connected(*[server.answer] * 12) as (agent, _):
        answer = await agent.call("show_request", name="scale-web")
        assert answer["output"]["text"].endswith("42 rows")
        server.log = forbidden()
        answer = await agent.call("show_request", name="scale-web")
    assert "output" not in answer
    assert answer["note"].endswith(COMMAND)


@pytest.mark.slow
@for_each(("answer", "shown"), [("<b>42", "&lt;b&gt;42"), (forbidden(), COMMAND)])
async def test_the_web_ui_shows_the_log_or_why_it_cannot(answer: Any, shown: str) -> None:
    connection: Any = Server(*[JobServer(ended().to_json(), answer).answer] * 50)
    user = User(Client(connection, "shop"), Person("alice", ("sre",)))
    assert shown in await request_page.request(user, "shop/scale-web")


class JobServer:
    """Answers by path, for clients that make other calls in between."""

    def __init__(self, request: dict[str, Any], log: str | ApiError) -> None:
        self.request, self.log = request, log

    def answer(self, call: Call) -> Any:
        if call.method == "POST":
            return {"status": {"allowed": True}}
        known = {"scale-web": self.request, "now": JOB, "pods": PODS, "log": self.log}
        last = call.path.rpartition("/")[2]
        return known.get(last, {"items": []} if last.endswith("s") else not_found())
