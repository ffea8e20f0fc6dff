"""A pasted text has the effect that it has in `bash -e`, or is rejected before it changes anything.

`SEED=1000 COUNT=200 .venv/bin/pytest tests/twin/test_runbooks.py` tries other runbooks.

These differences are kept on purpose:

- A failure anywhere in an `&&` list ends the request. The script has `|| exit` after the list.
- Reads that are left out count as successful. The script has `|| true` after them.
- What would fail halfway is rejected at planning. That counts as a rejection.
- `set env` adds variables in alphabetical order. It is rejected if one needs another order.
- Each step is verified. No change here breaks a workload, so that only makes a request wait for
  rollouts that bash overtakes, and revision numbers are not compared.
"""

import math
import subprocess
import textwrap
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass

import pytest
import yaml

from devcluster.credentials.kubeconfig import write_private
from tests.support.cluster.steps import pod_of_test
from tests.support.eventually import PATIENCE, is_rolled_out
from tests.twin.comparisons import (
    COUNT,
    FIRST,
    ROLLOUT_COUNTERS,
    SEEDS,
    difference_of,
    serve_widgets,
    without,
)
from tests.twin.repairs import Repair
from tests.twin.runbooks import CONTEXT, runbook_of, starting_objects
from tests.twin.twins import Twin, twin

# A small sample can have many texts that must be rejected.
LEAST_ACCEPTED = math.ceil(COUNT * (0.75 if COUNT >= 200 else 0.5))


@dataclass(frozen=True)
class Result:
    seed: int
    accepted: bool = False
    stopped_early: bool = False
    rejection: str = ""
    fault: str = ""
    details: str = ""


@contextmanager
def _started(cluster, directory, seed, *, executor: bool) -> Iterator[Twin]:
    # A twin waits for the workloads that its repair names, and `green` never starts.
    with twin(cluster, Repair(seed), directory, executor=executor) as side:
        for name, text in runbook_of(seed).files.items():
            (side.directory / name).write_text(text)
        side.team.create(*starting_objects())
        side.team.becomes("Deployment", "web", is_rolled_out, "to be rolled out")
        side.team.becomes(
            "Deployment", "green", lambda live: live["status"].get("replicas"), "to have a pod"
        )
        yield side
        side.team.kubectl("delete", "services", "--all", "--wait=false")  # Addresses run out.


def _state(side: Twin):
    state = without(ROLLOUT_COUNTERS, side.state())
    for live in state.values():
        live["metadata"].setdefault("annotations", {})  # The revision may have been the only one.
        for container in (
            live.get("spec", {}).get("template", {}).get("spec", {}).get("containers", ())
        ):
            container.get("env", []).sort(key=lambda variable: variable["name"])
    if pod_of_test(side.team):
        state["Pod/smoke"] = {"metadata": {}}
    if held := side.team.find("ConfigMap", "held"):
        state["ConfigMap/held"]["metadata"] |= {
            "finalizers": held["metadata"].get("finalizers"),
            "deleted": "deletionTimestamp" in held["metadata"],
        }
    return state


def _run_in_bash(side: Twin, seed) -> subprocess.CompletedProcess[str]:
    """The context has the name of the requester's, but the admin's permissions."""
    cluster, namespace = side.team.cluster, side.team.namespace
    config = yaml.safe_load(cluster.kubeconfig.read_text())
    admin = next(entry["context"] for entry in config["contexts"] if entry["name"] == "admin")
    config["contexts"] = [{"name": CONTEXT, "context": admin | {"namespace": namespace}}]
    config["current-context"] = CONTEXT
    kubeconfig = write_private(side.directory / "kubeconfig", yaml.safe_dump(config))
    return subprocess.run(
        ["bash", "-e", "-c", runbook_of(seed, namespace).script],
        cwd=side.directory,
        env=cluster.env | {"KUBECONFIG": str(kubeconfig)},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=PATIENCE,
        check=False,
    )


def _propose_and_approve(side: Twin, seed):
    runbook = runbook_of(seed, side.team.namespace)
    text = runbook.text
    for name in runbook.files:  # The plugin shares its working directory with the other threads.
        text = text.replace(name, str(side.directory / name))
    status = side.request_by("runbook", "propose", text, "--no-rollback-on-failure")  # As bash.
    return side.approved("runbook") if "plan" in status else status


def compare(cluster, directory, seed) -> Result:
    with _started(cluster, directory, seed, executor=True) as ours:
        start = _state(ours)
        status = _propose_and_approve(ours, seed)
        left = _state(ours)
    message = " ".join(status["message"].split()).replace(f"{ours.directory}/", "")
    if "plan" not in status:
        changed = difference_of(start, left)
        fault = "rejected, but objects changed" if changed else ""
        return Result(seed, rejection=message, fault=fault, details=changed)
    with _started(cluster, directory, seed, executor=False) as plain:
        bash = _run_in_bash(plain, seed)
        difference = difference_of(_state(plain), left)
    stopped, fault = bash.returncode != 0, ""
    if difference or status["phase"] != ("Failed" if stopped else "Succeeded"):
        fault = (
            f"{'different' if difference else 'same'} objects, "
            f"bash {'stopped' if stopped else 'finished'}, request {status['phase']}"
        )
    details = f"bash: {bash.stderr.strip()[-300:]}\nCountersign: {message}\n{difference}"
    return Result(seed, accepted=True, stopped_early=stopped, fault=fault, details=details)


def _summary(results: list[Result]) -> Iterator[str]:
    rejected = [result for result in results if result.rejection]
    yield f"\n{COUNT} runbooks from seed {FIRST}:"
    yield f"{sum(result.accepted for result in results):6} accepted"
    yield f"{sum(result.stopped_early for result in results):6} of those stopped early in bash"
    for fault, count in Counter(result.fault for result in results if result.fault).most_common():
        yield f"{count:6} broke the rule: {fault}"
    yield f"{len(rejected):6} rejected"
    for result in rejected:
        doubts = ", ".join(runbook_of(result.seed).doubts) or "ordinary"
        yield f"       seed {result.seed} ({doubts}): {result.rejection}"


def _report(result: Result) -> str:
    text = textwrap.indent(runbook_of(result.seed).text, "    ")
    return f"Seed {result.seed}: {result.fault}\n{text}\n{result.details}"


@pytest.mark.extended
@pytest.mark.timeout(300 + 10 * COUNT)
def test_random_runbooks_agree_with_bash(cluster, operator, tmp_path, capsys):
    serve_widgets(cluster)

    def compared(seed):
        try:
            return compare(cluster, tmp_path, seed)
        except (AssertionError, subprocess.TimeoutExpired) as error:
            return Result(seed, fault="did not finish", details=str(error)[:500])

    with ThreadPoolExecutor(6) as pool:
        results = list(pool.map(compared, SEEDS))
    with capsys.disabled():
        print("\n".join(_summary(results)))
    faults = [_report(result) for result in results if result.fault]
    if sum(result.accepted for result in results) < LEAST_ACCEPTED:
        faults.append(f"Fewer than {LEAST_ACCEPTED} runbooks were accepted.")
    if COUNT >= 40 and not any(result.stopped_early for result in results):
        faults.append("No runbook that stops early was accepted.")
    if faults:
        pytest.fail("\n\n".join(faults), pytrace=False)


def test_each_script_is_valid_and_each_line_has_a_kind():
    for runbook in map(runbook_of, range(200)):
        assert [line.text for line in runbook.lines] == runbook.text.splitlines()
        assert all(line.kinds for line in runbook.lines)
        command = ["bash", "-n", "-c", runbook.script]
        parsed = subprocess.run(command, capture_output=True, text=True, check=False)
        assert (parsed.returncode, parsed.stderr) == (0, ""), runbook.script
