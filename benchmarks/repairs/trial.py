"""Runs one case: causes the fault, proposes the fix, approves it, and checks the result."""

import json
import shlex
import subprocess
from dataclasses import dataclass, field
from enum import StrEnum
from pathlib import Path
from typing import Any, Final

from benchmarks.repairs import objects
from benchmarks.repairs.cases import SHELL_HELPERS, Case
from benchmarks.repairs.cluster import Api, BrokenCaseError, apply, required, run, until
from countersign.api.phase import ENDED, Phase
from countersign.cli.plugin.exits import Exit

ALLOWED: Final = (
    "AbortArgoRollout,Annotate,Apply,CordonNode,DeletePod,DeleteResource,DrainNode,EvictPod,Exec,"
    "Label,Patch,PauseRollout,PromoteArgoRollout,ReconcileFlux,RestartArgoRollout,RestartRollout,"
    "ResumeFlux,ResumeRollout,RetryArgoRollout,RollbackApplication,RollbackRollout,RunJob,Scale,"
    "SetBounds,SetEnv,SetImage,SetResources,SuspendFlux,SyncApplication,TaintNode,UncordonNode"
)
"""All that ``setup --allow`` offered in 0.3.0. It is fixed, so that results stay comparable."""
SETUP: Final = "kubectl countersign setup "
_REQUEST_SECONDS, _CHECK_SECONDS, _ROLLOUT_SECONDS = 120, 30, 5


class Outcome(StrEnum):
    """How a case has ended. A fix that is not rejected and does not repair the fault has failed."""

    AS_TYPED = "as typed"
    AFTER_SETUP = "after setup"
    REJECTED = "rejected"
    FAILED = "failed"
    BROKEN = "broken case"


@dataclass(frozen=True)
class Result:
    """An outcome, with the error or the ``setup`` command that explains it."""

    outcome: Outcome
    detail: str = ""


def setup_command(error: str) -> str | None:
    """The one ``setup`` command with which an error ends; None if it has none, or several."""
    if error.count(SETUP) != 1:
        return None
    return error[error.index(SETUP) :].splitlines()[0].strip().removesuffix(".")


@dataclass
class Trial:
    """One case in the cluster. ``directory`` is the requester's, and does not exist yet."""

    case: Case
    api: Api
    directory: Path
    requester_kubeconfig: Path
    closed_port: int
    log: list[str] = field(default_factory=list)

    def run(self, *, direct: bool) -> Result:
        """With ``direct``, an administrator runs the fix without Countersign."""
        try:
            self._cause_fault()
        except BrokenCaseError as error:
            return Result(Outcome.BROKEN, str(error))
        return self._fix_directly() if direct else self._fix_with_requests()

    def _cause_fault(self) -> None:
        case, namespace = self.case, self.case.namespace
        self.directory.mkdir()
        for name, content in case.files.items():
            (self.directory / name).parent.mkdir(parents=True, exist_ok=True)
            (self.directory / name).write_text(content)
        definitions = [objects.definition(kind) for kind in case.kinds]
        apply([objects.manifest("v1", "Namespace", namespace), *definitions], namespace)
        if definitions:
            required(run("kubectl", "wait", "crd", "--all", "--for=condition=Established"))
        required(run(*SETUP.split(), "-n", namespace, "--allow", ALLOWED))
        apply(objects.manifests(case, self.closed_port), namespace)
        self._let_workloads_start()
        if case.setup:
            required(self._shell(case.setup))
            self._let_workloads_start()
        if case.check and self._is_repaired():
            raise BrokenCaseError("the check passes before the fix")

    def _let_workloads_start(self) -> None:
        """Wait only briefly, because some faults keep them from starting."""
        until(lambda: self.api.are_deployments_available(self.case.namespace), _ROLLOUT_SECONDS)

    def _fix_directly(self) -> Result:
        if self.case.planned:
            return Result(Outcome.AS_TYPED, "not run: simulated pods run no commands")
        fixed = self._shell(self.case.fix)
        self.log.append(f"$ {self.case.fix}\n{fixed.stdout}")
        return Result(Outcome.FAILED, fixed.stdout) if fixed.returncode else self._checked()

    def _fix_with_requests(self) -> Result:
        first = self._request(f"{self.case.name}-1")
        command = setup_command(first.detail) if first.outcome is Outcome.REJECTED else None
        if command is None:
            return first
        granted = run(*shlex.split(command))
        self.log.append(f"$ {command}\n{granted.stdout}")
        if granted.returncode:
            return Result(Outcome.REJECTED, f"{command}: {granted.stdout}")
        second = self._request(f"{self.case.name}-2")
        return (
            Result(Outcome.AFTER_SETUP, command) if second.outcome is Outcome.AS_TYPED else second
        )

    def _request(self, name: str) -> Result:
        case = self.case
        proposed = run(
            *("kubectl", "countersign", "propose", case.fix, "-n", case.namespace, "--name", name),
            *("--wait", "--for=planned", "--timeout", f"{_REQUEST_SECONDS}s"),
            directory=self.directory,
            environment={"KUBECONFIG": str(self.requester_kubeconfig)},
        )
        self.log.append(f"$ propose\n{case.fix}\n\n{proposed.stdout}")
        status = self._status(name)
        if proposed.returncode or "plan" not in status:
            is_rejected = proposed.returncode == Exit.REFUSED or status.get("phase") == Phase.FAILED
            outcome = Outcome.REJECTED if is_rejected else Outcome.FAILED
            return Result(outcome, status.get("message") or proposed.stdout)
        if case.planned:
            if case.planned in json.dumps(status["plan"]):
                return Result(Outcome.AS_TYPED, "only planned: simulated pods run no commands")
            return Result(Outcome.FAILED, f"the plan does not contain {case.planned}")
        self.api.approve(case.namespace, name, status["plan"]["digest"])
        until(lambda: self._status(name).get("phase") in ENDED, _REQUEST_SECONDS)
        status = self._status(name)
        ending = f"{status.get('phase')}: {status.get('message')}"
        self.log.append(f"{ending} ({status.get('riskLevel')} risk)")
        has_succeeded = status.get("phase") == Phase.SUCCEEDED
        return self._checked() if has_succeeded else Result(Outcome.FAILED, ending)

    def _checked(self) -> Result:
        if until(self._is_repaired, _CHECK_SECONDS):
            return Result(Outcome.AS_TYPED)
        return Result(Outcome.FAILED, "the fix ran, but the fault is still there")

    def _status(self, name: str) -> dict[str, Any]:
        if self.case.meanwhile:
            self._shell(self.case.meanwhile)
        return self.api.status(self.case.namespace, name)

    def _is_repaired(self) -> bool:
        return self._shell(self.case.check).returncode == 0

    def _shell(self, script: str) -> subprocess.CompletedProcess[str]:
        command = ("bash", "-ec", SHELL_HELPERS + script)
        return run(*command, directory=self.directory, environment={"NS": self.case.namespace})
