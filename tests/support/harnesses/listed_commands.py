"""Proposes commands in a container under a policy that lists the approved ones."""

from tests.support.harnesses.operation import pod
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import policy, under

DF = "kubectl exec web-abc-1 -- df -h"
LISTS = {"approvedCommands": [["df", "-h"], ["uptime"]]}
TEAM = policy("team", rollbackOnFailure=True, urlChecks=[{"name": "a", "url": "http://a"}], **LISTS)


async def proposed(*actions, policies=(TEAM,), past=None, live=None, ending=None, **spec):
    """Reconcile a request until it has ended or waits."""
    written = {"action": None, "steps": [{"action": action} for action in actions]}
    written = written if len(actions) > 1 else {"action": actions[0] if actions else DF}
    harness = ReconcilerHarness(check_helped=True, **written, **spec)
    harness.cluster.put(live or pod())
    harness.cluster.endings.extend([ending] if ending else ())
    harness.policies.circumstances = under(*policies, past=past)
    while (await harness.reconcile()).status is not None:
        pass
    return harness
