"""Reads the state of an Argo Rollout: its revision, its step, and what it waits for."""

from dataclasses import dataclass

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, number, part, strings
from countersign.text.untrusted import clip

API_VERSION = "argoproj.io/v1alpha1"
_REVISION = "rollout.argoproj.io/revision"
_WORKLOAD_GENERATION = "rollout.argoproj.io/workload-generation"
_WORD_LIMIT = 64


@dataclass(frozen=True)
class ArgoRollout:
    """A Rollout as the API server returned it."""

    live: JsonObject

    @property
    def status(self) -> JsonObject:
        return part(self.live, "status")

    @property
    def strategy(self) -> JsonObject:
        """The settings of its canary or blue-green strategy."""
        return part(self.live, "spec", "strategy", "blueGreen" if self.is_blue_green else "canary")

    @property
    def is_blue_green(self) -> bool:
        return "blueGreen" in part(self.live, "spec", "strategy")

    @property
    def replicas(self) -> int:
        return number(part(self.live, "spec"), "replicas", 1)

    @property
    def pod_hash(self) -> str:
        """The hash of its newest pod template; empty until the controller has seen it."""
        return clip(str(self.status.get("currentPodHash") or ""), _WORD_LIMIT)

    @property
    def revision(self) -> str:
        written = strings(self.live, "metadata", "annotations").get(_REVISION)
        return clip(written or self.pod_hash, _WORD_LIMIT)

    @property
    def steps(self) -> list[JsonObject]:
        return listed(self.strategy, "steps")

    @property
    def step(self) -> int | None:
        """The index of the current step, or their number after the last; None without steps."""
        return number(self.status, "currentStepIndex") if self.steps else None

    @property
    def current_step(self) -> JsonObject:
        """The canary step that the Rollout is at; empty if there is none."""
        at = self.step
        return self.steps[at] if at is not None and 0 <= at < len(self.steps) else {}

    @property
    def position(self) -> str:
        """The Rollout's revision and step in words, such as ``revision 3, step 2 of 4``."""
        if not self.current_step:
            return f"revision {self.revision}"
        return f"revision {self.revision}, step {(self.step or 0) + 1} of {len(self.steps)}"

    @property
    def is_observed(self) -> bool:
        """Whether the status belongs to the current spec, and to that of its ``workloadRef``."""
        generation = part(self.live, "metadata").get("generation")
        if str(self.status.get("observedGeneration")) != str(generation):
            return False
        workload = strings(self.live, "metadata", "annotations").get(_WORKLOAD_GENERATION)
        observed = self.status.get("workloadObservedGeneration")
        if part(self.live, "spec", "workloadRef") and workload and observed:
            return str(observed) == workload
        return True

    @property
    def is_paused_by_user(self) -> bool:
        """Whether ``spec.paused`` is set.

        The controller then neither scales a canary nor switches a blue-green Service.
        """
        return bool(part(self.live, "spec").get("paused"))

    @property
    def is_complete(self) -> bool:
        """Whether the newest revision is the stable one."""
        return self.status.get("stableRS") == self.pod_hash

    @property
    def is_aborted(self) -> bool:
        return bool(self.status.get("abort"))

    @property
    def pauses(self) -> list[str]:
        """The reasons why the controller has paused it."""
        conditions = listed(self.status, "pauseConditions")
        return [clip(str(each.get("reason")), _WORD_LIMIT) for each in conditions]

    @property
    def waits_for_promotion(self) -> bool:
        """Whether the controller has paused it, and no timer will end that pause."""
        if self.pauses == ["CanaryPauseStep"]:
            return part(self.current_step, "pause").get("duration") is None
        if self.pauses == ["BlueGreenPause"]:
            is_manual = self.strategy.get("autoPromotionEnabled") is False
            return is_manual or not self.strategy.get("autoPromotionSeconds")
        return bool(self.pauses)

    @property
    def is_resuming(self) -> bool:
        """Whether its pause was cleared, and the controller has not acted on that yet."""
        return bool(self.status.get("controllerPause")) and not self.pauses

    @property
    def is_analyzing(self) -> bool:
        """Whether it waits for an analysis or an experiment, which can take any time."""
        if not self.is_blue_green:
            return not self.current_step.keys().isdisjoint({"analysis", "experiment"})
        runs = ("prePromotionAnalysisRunStatus", "postPromotionAnalysisRunStatus")
        return any(part(self.status, "blueGreen", run).get("status") == "Running" for run in runs)

    @property
    def active_hash(self) -> str | None:
        """The pod template that the active Service of a blue-green strategy selects."""
        return part(self.status, "blueGreen").get("activeSelector")

    @property
    def serves_only_stable(self) -> bool:
        """Whether no traffic goes to the newest revision."""
        if self.is_blue_green:
            return self.active_hash == self.status.get("stableRS")
        if "trafficRouting" in self.strategy:
            return number(part(self.status, "canary", "weights", "canary"), "weight") == 0
        return number(self.status, "updatedReplicas") == 0

    @property
    def last_transition(self) -> str:
        """When it was last paused, resumed, aborted or retried, as RFC 3339; empty if unknown."""
        conditions = listed(self.status, "conditions")
        found = next((each for each in conditions if each.get("type") == "Progressing"), {})
        return str(found.get("lastTransitionTime") or "")

    @property
    def message(self) -> str:
        said = self.status.get("message") or self.status.get("phase")
        return clip(str(said or "Argo Rollouts reports no status message"), 300)
