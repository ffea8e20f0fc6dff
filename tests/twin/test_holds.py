"""Random writes to a held object and to a twin without a hold keep the five rules of holds.

1. A hold never breaks a write.
2. It keeps only the approved value against the one that it replaced.
3. It leaves nothing behind.
4. It is visible.
5. It lasts while Git is unchanged, whenever a sync read the object, or says that it ended.

`make test-twin SEED=1000 COUNT=200` tries other sequences.
"""

import json
import random
import re
import shlex
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime

import pytest

from tests.support.cluster.caller import place
from tests.support.cluster.holds import HELD, outcome
from tests.support.cluster.steps import steps
from tests.support.cluster.team import TERMINAL, Team
from tests.support.eventually import eventually
from tests.twin.comparisons import COUNT, FIRST, SEEDS, serve_widgets
from tests.twin.holds.endings import Ending
from tests.twin.holds.manifests import Subject
from tests.twin.holds.pair import OURS, TWIN, WRITERS, Pair, comparable
from tests.twin.holds.rules import BrokenRuleError, Delay, Holds, differing
from tests.twin.holds.syncs import (
    Patch,
    client_side_patch,
    differs_client_side,
    differs_server_side,
)
from tests.twin.twins import grant_nodes_and_widgets

WRITES = 10
ADOPTED = "promised holds on objects that Argo CD has adopted client-side"
PARTIAL = "commits that overruled only some fields of a hold"
RELEASE_AFTER_MERGE = "release"
"""A plan that cannot detect when Git agrees shows this command."""


class DivergedError(Exception):
    """A write is valid for only one of the objects, and not because of a hold."""


class Sequence:
    def __init__(self, team: Team, seed: int) -> None:
        self.chance = chance = random.Random(f"holds {seed}")
        self.subject = Subject.random(chance)
        weights = [4 if writer == "Argo CD, client-side" else 1 for writer in WRITERS]
        self.pair = Pair(team, self.subject, chance.choices(list(WRITERS), weights)[0])
        self.focus = self.subject.focus(chance)
        self.holds = Holds(sees_merges=self.pair.writer != "Helm, client-side")
        self.commits, self.approved, self.kept = [], {}, None
        self.has_written = self.is_skipped = False
        self.delay, self.endings = Delay(), []
        self.creator = chance.choice(("", "", "", "kubectl", "Helm"))
        self.log = [
            f"{self.subject.kind} by {self.pair.writer}, adopted from {self.creator or None}"
        ]
        self.counts = Counter()

    def run(self) -> None:
        pair, chance = self.pair, self.chance
        while pair.sync(TWIN, git := self.subject.first_commit(chance)):
            pass  # It is invalid.
        if self.creator:
            pair.team.delete(self.subject.kind, TWIN)
            pair.create_by_hand(git, self.creator)
            git |= {("metadata", "labels", "app.kubernetes.io/instance"): "shop"}
            assert pair.sync(TWIN, git) is None
        assert pair.sync(OURS, git) is None
        self.commits, self.holds.synced = [git], pair.values(TWIN)
        self.holds.git = comparable(self.subject.manifest(OURS, git))
        self.log.append(f"start {json.dumps(self.subject.manifest(OURS, git))}")
        writes = {self.sync: 3, self.commit: 5, self.merge: 2, self.revert: 2, self.request: 4}
        writes |= {self.edit: 1, self.release: 1, self.expire: 0.5, self.unheld_request: 1}
        if self.subject.kind == "Deployment":
            writes |= {self.undo: 2, self.held_rollback: 1}
        writes |= {
            self.overrule: 3,
            self.quick_fix: 2,
            self.late_sync: 0 if pair.is_server_side else 6,
        }
        for write in (
            chance.choice((self.request, self.request, self.quick_fix)),
            *self._some(writes, WRITES),
        ):
            self._check_after(write)
        while self.holds.by_name:
            self.release()
        self._check_after(lambda: self.sync(may_skip=False))
        for ending in self.endings:
            if ending.is_reverted:
                ending.check(pair.team, outcome(pair.team, ending.request))

    def _some(self, weights, count: int) -> list:
        return self.chance.choices(list(weights), weights=list(weights.values()), k=count)

    def _check_after(self, write) -> None:
        self.pair.settle()
        self.kept = None
        write()
        self.counts["writes"] += 1
        if not self.pair.has_valid_bookkeeping():
            raise BrokenRuleError("1: last-applied-configuration is invalid", "")
        self.holds.check_listed(listed := self._listed())
        if self.kept is None:  # It was no sync of the present object.
            return
        if bool(self.kept) != bool(listed) and (self.kept or self.holds.sees_merges):
            raise BrokenRuleError("4: holds does not list what is kept", f"{self.kept}, {listed}")
        if self.is_skipped:  # Rule 3 applies once the controller has synced.
            return
        if not listed and self.pair.marks() and not self.has_written:
            # On purpose: a client-side apply without a difference sends nothing, so the operator
            # removes the marks of a hold that a user has overwritten.
            for name in self.holds.by_name:
                outcome(self.pair.team, name)
        if not listed and (marks := self.pair.marks()):
            raise BrokenRuleError("3: marks are left behind", str(marks))

    def _listed(self) -> set[str]:
        listed = self.pair.listed()
        for ending in self.endings:
            ending.after_listing(listed, len(self.commits))
        return listed

    # --- Git ----------------------------------------------------------------------------------

    def commit(self) -> None:
        self.sync(self._change(self.commits[-1]))

    def overrule(self) -> None:
        """A request holds several fields, and a commit gives some of them a third value."""
        self._check_after(lambda: self.request(counts=(2, 3)))
        git, change = self.commits[-1], {}
        some = self.chance.sample(list(self.approved), len(self.approved))
        for keys in some[: self.chance.choice((1, 1, 2))]:
            known = (git[keys], self.approved[keys])
            thirds = [value for value in self.subject.choices[keys] if value not in known]
            change[keys] = self.chance.choice(thirds or known)
        self.sync(change)

    def merge(self) -> None:
        self.sync(self._merged())

    def _merged(self):
        """Git gets some or all of the approved values."""
        return {keys: new for keys, new in self.approved.items() if self.chance.random() < 0.7}

    def quick_fix(self) -> None:
        """A fix is merged and reverted while self-heal waits for its backoff."""
        self._check_after(self.request)
        self.sync(self.approved)
        self.revert()

    def revert(self) -> None:
        last, earlier = self.commits[-1], self.commits[-2:][0]
        self.sync({keys: value for keys, value in earlier.items() if last[keys] != value})

    def sync(self, change=None, *, may_skip: bool = True) -> None:
        pair, git = self.pair, self.commits[-1] | (change or {})
        self.log.append(f"sync {change or ''}")
        if may_skip and self._skips(git):
            self._finish_sync(git, None, Delay())
        else:
            self._finish_sync(git, lambda: pair.sync(OURS, git), Delay())

    def late_sync(self) -> None:
        """Other writes come between the read and the patch. Commits wait for the next sync."""
        pair, chance = self.pair, self.chance
        change = chance.choice(({}, {}, self._change(self.commits[-1]), self._merged()))
        git = self.commits[-1] | change
        self.log.append(f"a sync reads {change or ''}")
        if self._skips(git):
            self._finish_sync(git, None, Delay())
            return
        patch, self.delay = client_side_patch(pair, git), Delay()
        writes = {self.request: 8, self.release: 2, self.unheld_request: 1, self.edit: 1}
        writes |= {self.held_rollback: 1} if self.subject.kind == "Deployment" else {}
        for write in self._some(writes, chance.choice((1, 1, 2))):
            self._check_after(write)
        self.log.append(f"the sync patches {json.dumps(patch and patch.body)}")
        self._finish_sync(git, lambda: patch and patch.send(pair), self.delay)
        self.counts["late patches"] += patch is not None
        self.kept = None
        if following := chance.choice((self.sync, self.sync, self.commit, self.merge, None)):
            self._listed()
            following()

    def _skips(self, git) -> bool:
        """Argo CD syncs without a difference only for a user, or because another object has one."""
        pair = self.pair
        if not pair.writer.startswith("Argo CD") or self.chance.random() < 0.25:
            return False
        pair.settle()
        if pair.is_server_side:
            return not differs_server_side(pair, git)
        return not differs_client_side(pair, client_side_patch(pair, git))

    def _finish_sync(self, git, write, delay: Delay) -> None:
        """Without a write, the sync is skipped. A hold must notice a merge all the same."""
        pair, in_git = self.pair, comparable(self.subject.manifest(OURS, git))
        if pair.sync(TWIN, git):
            self.log.append("  is invalid without a hold")
            return
        before, twin, self.is_skipped = pair.written_by_git(), pair.values(TWIN), write is None
        if self.is_skipped:
            self.log.append("  is skipped")
            self.counts["skipped syncs"] += 1
            self.holds.skipped(twin, in_git)
        else:
            self._accepted(write)
            self.holds.unapplied.clear()
        self.has_written = pair.is_server_side or pair.written_by_git() != before
        self.commits += [git] if git != self.commits[-1] else []
        self.kept = self.holds.after_sync(ours := pair.values(OURS), twin, in_git, delay)
        self.counts["syncs in which a value was kept"] += bool(self.kept - delay.changed)
        for ending in self.endings:
            ending.after_sync(ours, len(self.commits))

    # --- Users --------------------------------------------------------------------------------

    def edit(self) -> None:
        patch = self.subject.patch(self._change({}))
        self.log.append(f"edit {json.dumps(patch)}")
        before = self.pair.values(OURS)
        if self.pair.edit(OURS, patch) is None:
            self._follow(before, lambda: self.pair.edit(TWIN, patch))
        else:
            self._accepted(lambda: self.pair.edit(OURS, patch))

    def undo(self) -> None:
        revisions = self.pair.team.every("ReplicaSet", f"app={OURS}")
        if len(revisions) > 1:
            self.log.append("rollout undo")
            before = self.pair.values(OURS)
            self._accepted(lambda: self.pair.kubectl("rollout", "undo", f"deployment/{OURS}"))
            self._follow(before, self.pair.copy_template)

    # --- Requests -----------------------------------------------------------------------------

    def request(self, hold: str | None = "1h", counts=(1, 1, 1, 2, 3)) -> str | None:
        change, patches = {}, []
        for _ in range(self.chance.choice(counts)):
            change |= (step := self._change(self.commits[-1] | change))
            patches.append(self.subject.patch(step))
        target = f"{self.subject.kind.lower()}/{OURS} --type={self.pair.form}"
        actions = [f"kubectl patch {target} -p {shlex.quote(json.dumps(p))}" for p in patches]
        self.approved |= change
        live = self.pair.get(OURS)
        name = self._execute(actions, hold, lambda: any(self.pair.edit(TWIN, p) for p in patches))
        if name:
            before, after, paths = comparable(live), self.pair.values(OURS), set()
            for patch in patches[:-1]:
                live = Patch(patch, self.pair.form).applied_to(live, self.pair)
                paths |= differing(before, comparable(live)) & differing(comparable(live), after)
            self.holds.rewritten(name, paths, after)
        return name

    def unheld_request(self) -> None:
        self.request(hold=None)

    def held_rollback(self) -> None:
        self._execute([f"kubectl rollout undo deployment/{OURS}"], "1h", self.pair.copy_template)

    def expire(self) -> None:
        if name := self.request(hold="3s"):
            until = datetime.fromisoformat(self.pair.team.request(name)["status"]["hold"]["until"])
            eventually(lambda: datetime.now(UTC) > until, what="the deadline")
            self.holds.end(name)
            self.sync()

    def release(self) -> None:
        if self.holds.by_name:
            name, team = self.chance.choice(list(self.holds.by_name)), self.pair.team
            self.log.append(f"release {name}")
            # It is rejected if the hold has ended.
            team.by("agent").merge("approval", team.namespace, name, {"spec": {"holdEnded": True}})
            outcome(team, name)
            self.holds.end(name)

    def _execute(self, actions, hold, follow) -> str | None:
        team, name = self.pair.team, f"request-{len(self.log)}"
        self.log.append(f"{name} with hold {hold}: {'; '.join(actions)}")
        spec = {"hold": hold} if hold else {}
        team.propose(name, **steps(*actions), verify={"enabled": False}, **spec)
        status = team.when(name, lambda status: "plan" in status or status.get("phase") in TERMINAL)
        if "plan" not in status:
            self.log.append(f"  {status['message']}")
            return None
        before = self.pair.values(OURS)
        while status["phase"] not in TERMINAL:  # Pods that start can raise the risk.
            team.approve(name)
            revision = status["plan"]["revision"]
            status = team.when(name, lambda s, r=revision: _is_over(s) or s["plan"]["revision"] > r)
        warnings = status["plan"].get("warnings", [])
        self.log += (f"  {warning}" for warning in warnings)
        assert status["phase"] == "Succeeded", status["message"]
        self.delay.has_request = True
        for ended, is_certain in self._follow(before, follow).items():
            has_ended = is_certain or ended not in self.pair.listed()
            if has_ended and not re.search(rf"/{ended}\b", str(warnings)):
                raise BrokenRuleError("4: a plan does not name the hold that it ends", ended)
        if hold is not None:
            self._start_hold(name, hold, before, warnings, is_rollback="undo" in actions[0])
        return name

    def _start_hold(self, name, hold, before, warnings, *, is_rollback: bool) -> None:
        self.counts["holds"] += 1
        if not self.holds.sees_merges and RELEASE_AFTER_MERGE not in str(warnings):
            raise BrokenRuleError("4: the plan does not say that a merge goes unnoticed", "")
        is_doubtful = any(words in str(warnings) for words in ("cannot keep", "may not be"))
        facts = {"is_promised": hold == "1h" and not is_doubtful, "is_rollback": is_rollback}
        started = self.holds.start(name, before, self.pair.values(OURS), **facts)
        if started.promised:
            is_adopted = bool(self.creator) and self.pair.writer == "Argo CD, client-side"
            self.counts[ADOPTED] += is_adopted
            values = {path: started.fields[path][1] for path in started.promised}
            self.endings.append(Ending(name, values))

    # --- Both objects -------------------------------------------------------------------------

    def _change(self, present):
        """New values for one or two settings."""
        choices = self.subject.choices
        return {
            keys: self.chance.choice([v for v in choices[keys] if v != present.get(keys, ...)])
            for keys in self.chance.sample(self.focus, self.chance.randint(1, 2))
        }

    def _follow(self, before, write) -> dict[str, bool]:
        """Make a write to the twin that was made to the held object."""
        twin_before = self.pair.values(TWIN)
        if write():
            raise DivergedError
        ours = self.pair.values(OURS)
        self.delay.changed |= differing(before, ours)
        for ending in self.endings:
            ending.after_write(ours)
        return self.holds.written(before, ours, twin_before, self.pair.values(TWIN))

    def _accepted(self, write) -> None:
        """Check rule 1: a write that is rejected must also be rejected without the hold."""
        if (error := write()) is None:
            return
        self.pair.edit(OURS, {"metadata": {"labels": {HELD: None}}})
        if write() is None or not self.pair.has_valid_bookkeeping():
            raise BrokenRuleError("1: a write was rejected", error)
        raise DivergedError


def _is_over(status) -> bool:
    return status["phase"] in TERMINAL and ("hold" in status or "hold" not in status["effects"])


def compare(cluster, seed) -> tuple[Counter, str]:
    """What happened in a sequence, and the report of a fault."""
    team = Team.new(cluster, "all")
    grant_nodes_and_widgets(team)
    sequence, result, details = Sequence(team, seed), "kept the rules", None
    try:
        sequence.run()
    except DivergedError:
        result = "kept the rules until a write was invalid for one object, also without a hold"
    except BrokenRuleError as error:
        result, details = f"broke rule {error.args[0]}", error.args[1]
    except AssertionError as error:
        result, details = "did not finish", str(error)[-1500:]
    finally:
        team.by("admin").ask("DELETE", place("Deployment", team.namespace)).accepted()
        team.clean_up()
    counts = {f"sequences {result}": 1, PARTIAL: sequence.holds.partial_commits}
    report = "\n".join((f"Seed {seed} {result}: {details}", *sequence.log))
    return sequence.counts + Counter(counts), "" if details is None else report


@pytest.mark.extended
@pytest.mark.timeout(300 + 20 * COUNT)
def test_random_writes_keep_the_rules_of_holds(cluster, operator, capsys):
    serve_widgets(cluster)
    with ThreadPoolExecutor(6) as pool:
        counts, reports = zip(*pool.map(lambda seed: compare(cluster, seed), SEEDS), strict=True)
    total = sum(counts, Counter())
    with capsys.disabled():
        print(f"\n{COUNT} sequences from seed {FIRST}:")
        for what, count in sorted(total.items()):
            print(f"{count:6} {what}")
    if any(reports):
        pytest.fail("\n\n".join(filter(None, reports)), pytrace=False)
    for what in ("syncs in which a value was kept", "late patches", "skipped syncs"):
        assert total[what] or COUNT < 10, f"no {what}"
    for what in (ADOPTED, PARTIAL):
        assert total[what] or COUNT < 50, f"no {what}"
