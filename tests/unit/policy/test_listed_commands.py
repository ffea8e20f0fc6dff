"""Commands that policies approve in advance, through the reconciler."""

from dataclasses import replace

import pytest

from countersign.api.phase import Phase
from countersign.cluster.interface import OUTPUT_LIMIT, CommandResult, ObjectPath
from countersign.notifications.request_updates import news
from countersign.policy.explain import explain
from countersign.policy.facts import past_approval
from countersign.policy.replay import DifferenceKind, Replay, finished_request
from countersign.policy.summary import approved_automatically
from countersign.stores.records import ExecutionFilter
from tests.support.harnesses.listed_commands import DF, LISTS, TEAM, proposed
from tests.support.harnesses.operation import pod
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import RESTART_WEB, absolute, after, policy, under
from tests.support.virtual_time import LoopClock, in_virtual_time

LIMITS = {
    "freeze": {"freezeWindows": [absolute(-1, 1)]},
    "rate limit": {"rateLimit": {"count": 1, "per": "1h"}},
    "cooldown": {"cooldown": "1h"},
}


async def earlier_command():
    approval = past_approval((await proposed()).request, after(0))
    return replace(approval, facts=replace(approval.facts, uid="earlier"), running=True)


async def test_a_listed_command_runs_without_approver_safeguards_or_messages():
    harness = await proposed(incident="inc-1", ending=CommandResult(0, "a\tb\n", "c\n"))
    request = harness.request
    assert request.phase is Phase.SUCCEEDED
    assert request.status.approval.reason == "approvedCommands of team"
    assert request.status.plan.safeguards.to_json() == {}
    assert request.command_output.to_json() == {"exitCode": 0, "stdout": "a\tb\n", "stderr": "c\n"}
    assert (news(request), list(request.status.tasks)) == ([], ["knowledge"])
    assert (await harness.entry()).tags[0] == "listed_command"
    assert await harness.store.executions(ExecutionFilter()) == []
    assert approved_automatically(TEAM) == "listed commands"


async def test_several_listed_commands_are_approved_together():
    harness = await proposed(DF, "kubectl exec web-abc-1 -- uptime")
    assert (harness.phase, len(harness.cluster.ran)) == (Phase.SUCCEEDED, 2)


def mounting(path, *, read_only=True, **spec):
    live = pod()
    live["spec"] |= {"volumes": [{"name": "node", "hostPath": {"path": path}}], **spec}
    mounts = [{"name": "node", "mountPath": "/agent", "readOnly": read_only}]
    live["spec"]["containers"][0]["volumeMounts"] = mounts
    return live


async def test_a_listed_command_runs_in_a_pod_that_only_reads_harmless_files_of_its_node():
    status = (await proposed(live=mounting("/var/run/datadog"))).request.status
    assert (status.phase, status.risk_level) == (Phase.SUCCEEDED, "critical")
    assert status.plan.risk_reasons[1] == "the pod mounts /var/run/datadog of its node"


async def test_a_plan_for_such_a_pod_is_stale_once_the_pod_has_a_privileged_container():
    harness = await proposed(live=mounting("/var/run/datadog"), required_signatures=1)
    assert harness.request.status.plan.critical_for_reading_files
    debugger = {"name": "debug", "securityContext": {"privileged": True}}
    path = ObjectPath("v1", "pods", "shop", "web-abc-1")
    harness.cluster.change(path, lambda live: live["spec"].update(ephemeralContainers=[debugger]))
    harness.clock.advance(seconds=120)
    harness.sign("alice", "bob")
    await harness.reconcile()
    await harness.reconcile()
    assert (harness.phase, harness.cluster.ran) == (Phase.PENDING, [])
    assert "privileged container" in harness.message


def privileged():
    live = pod()
    live["spec"]["hostPID"] = True
    return live


@pytest.mark.parametrize(
    ("actions", "options", "why"),
    [
        ([f"{DF} /"], {}, 'unlike "df -h", "uptime"'),
        (["kubectl exec web-abc-1 -- df"], {}, "needs an approval"),
        (["kubectl exec web-abc-1 -- 'df -h'"], {}, "without the quotes"),
        ([DF, "kubectl exec web-abc-1 -- env"], {}, "needs an approval"),
        ([DF, RESTART_WEB], {}, "Waiting"),
        ([DF, "kubectl rollout status deployment/web"], {}, "Waiting"),
        ([DF], {"live": privileged()}, "critical risk"),
        ([DF], {"risk_level": "critical"}, "critical risk"),
        ([DF], {"live": mounting("/var/run/datadog", read_only=False)}, "critical risk"),
        ([DF], {"live": mounting("/var/run/docker.sock")}, "critical risk"),
        ([DF], {"live": mounting("/var/run")}, "critical risk"),
        ([DF], {"live": mounting("/var/log", hostNetwork=True)}, "critical risk"),
        ([DF], {"live": mounting("/var/log"), "risk_level": "critical"}, "critical risk"),
        (["kubectl exec web-abc-1 -- env"], {"live": mounting("/var/log")}, "needs an approval"),
        ([DF], {"required_signatures": 1}, "requiredSignatures"),
        ([DF], {"submitted_by": "velero"}, "backup"),
        ([DF], {"policies": (TEAM, policy(signatures=1))}, "has no approvedCommands"),
        ([DF], {"policies": (TEAM, policy(approvedCommands=[["ps"]]))}, 'unlike "ps"'),
        ([DF], {"policies": (policy(match={"targetNames": ["db-*"]}, **LISTS),)}, "Waiting"),
    ],
)
async def test_anything_else_waits_for_approvers(actions, options, why):
    harness = await proposed(*actions, **options)
    assert (harness.condition("Approved"), harness.cluster.ran) == ("False/SignaturesMissing", [])
    assert why in harness.message
    explained = explain(harness.request, harness.policies.circumstances, after(0))
    assert why in "".join(explained.not_automatic or [explained.message])
    if "policies" not in options:
        assert harness.request.status.plan.safeguards.url_checks


async def test_a_policy_that_matches_only_one_of_the_pods_approves_nothing():
    other = pod()
    other["metadata"] |= {"name": "db-0", "uid": "db"}
    steps = [{"action": DF}, {"action": "kubectl exec db-0 -- df -h"}]
    harness = ReconcilerHarness(action=None, steps=steps)
    harness.policies.circumstances = under(policy(match={"targetNames": ["web-*"]}, **LISTS))
    for live in (pod(), other):
        harness.cluster.put(live)
    await harness.reconcile()
    assert "No policy that matches all of its objects" in harness.message


@pytest.mark.parametrize(
    ("require", "reason"),
    [({"deny": {"message": "No."}}, "Denied"), ({"suspend": True}, "Suspended")],
)
async def test_denial_and_suspension_stop_it(require, reason):
    harness = await proposed(policies=(TEAM, policy(**require)))
    assert (harness.condition("Approved"), harness.cluster.ran) == (f"False/{reason}", [])


@pytest.mark.parametrize("limit", LIMITS)
@pytest.mark.parametrize("match", [None, {"operations": ["Exec"]}], ids=["any", "Exec"])
async def test_a_limit_delays_it_only_if_its_policy_names_exec(limit, match):
    policies = (TEAM, policy(match=match, **LIMITS[limit]))
    harness = await proposed(policies=policies, past=[await earlier_command()])
    assert harness.phase is (Phase.PENDING if match else Phase.SUCCEEDED)


async def test_listed_commands_use_up_no_limit_of_other_requests():
    automatic = {"riskAtMost": "high", "limitPerHour": 1}
    limits = policy(autoApprove=automatic, **LIMITS["rate limit"], **LIMITS["cooldown"])
    harness = await proposed(policies=(limits,), past=[await earlier_command()] * 3)
    assert (harness.phase, harness.request.status.plan.flapping) == (Phase.SUCCEEDED, None)


@in_virtual_time
async def test_a_listed_command_takes_no_slot_of_repairs():
    harness = ReconcilerHarness(clock=LoopClock(), parallel=1, action=DF)
    harness.cluster.put(pod())
    harness.policies.circumstances = under(TEAM)
    async with harness.slots_taken():
        for _ in range(3):
            await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED


async def test_a_command_that_is_no_longer_listed_does_not_start():
    harness = ReconcilerHarness(action=DF)
    harness.cluster.put(pod())
    harness.policies.circumstances = under(TEAM)
    while harness.phase is not Phase.APPROVED:
        await harness.reconcile()
    harness.policies.circumstances = under()
    await harness.reconcile()
    assert (harness.phase, harness.cluster.ran) == (Phase.PENDING, [])


@pytest.mark.parametrize(
    ("ending", "stored"),
    [
        (CommandResult(3, "a", "b"), {"exitCode": 3, "stdout": "a", "stderr": "b"}),
        (CommandResult(0, "x" * 9000, ""), {"truncated": True}),
        (CommandResult(0, "\x1b[2J", ""), {"stdout": "�[2J", "altered": True}),
        (CommandResult(0, "", "DB_PASSWORD=hunter2"), {"altered": True}),
    ],
)
async def test_the_output_and_the_exit_code_are_fields(ending, stored):
    output = (await proposed(ending=ending)).request.status.result.command
    assert stored.items() <= output.to_json().items()
    assert len(output.stdout) <= OUTPUT_LIMIT
    assert "hunter2" not in output.stderr


async def test_a_policy_test_finds_the_commands_that_a_list_would_have_approved():
    harness = await proposed(policies=())
    harness.clock.advance(seconds=600)
    await harness.approve()
    await harness.reconcile()
    past = finished_request(harness.request, harness.request.status.plan, after(601), after(601))
    [(_, difference)] = Replay(under(TEAM)).run([past], [])
    assert difference.kind is DifferenceKind.WITHOUT_PEOPLE
    assert not list(Replay(under(policy(approvedCommands=[["df"]]))).run([past], []))
