"""SyncApplication and RollbackApplication: like ``argocd app sync`` and ``argocd app rollback``."""

import re
from abc import abstractmethod
from collections.abc import Iterator, Sequence
from typing import Annotated, Any

from pydantic import Field

from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.objects import part
from countersign.errors import RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.patch_operation import DRY_RUN
from countersign.operations.bases.simulation import unplannable
from countersign.operations.bases.stamp import path_of, reference
from countersign.operations.bases.sync_operation import REVISION, SyncOperation, user_of
from countersign.operations.model.affected_pods import AffectedPods, of_unknown_kind
from countersign.operations.model.change import Change
from countersign.operations.model.command import Command
from countersign.operations.model.first_format import VALUE_LIMIT
from countersign.operations.model.operation import Draft, register
from countersign.operations.model.parameters import Flag, Parameters
from countersign.operations.model.risk import Reason, Risk
from countersign.operations.model.roles import Role
from countersign.operations.model.target import Target
from countersign.operations.objects import application
from countersign.operations.objects.application import COMMIT, Release, history, tracked
from countersign.operations.objects.secrets import without_secrets
from countersign.text.untrusted import clip

KIND = "Application.v1alpha1.argoproj.io"
_NAMESPACES = "namespaces"
_LISTED = 10
_ID = re.compile("0|[1-9][0-9]{0,8}")
Prune = Annotated[
    bool,
    Flag("prune"),
    Field(description="Delete the objects of the Application that the revision does not contain."),
]


def _command(verb: str, arguments: re.Pattern[str] | None = None) -> Command:
    namespace = application.DEFAULT_NAMESPACE
    return Command(f"app {verb}", "argocd", namespace, arguments=arguments, selector=False)


class _ApplicationOperation(SyncOperation):
    kinds = ("Application.argoproj.io",)
    role = Role(
        "argo-cd",
        "Sync and roll back Argo CD Applications. RBAC treats both as a `patch`, which can make "
        "Argo CD apply anything that the Application's project allows.",
    )
    earns_trust = False  # The content of Git differs each time.

    @abstractmethod
    def release_to_sync(self, live: JsonObject) -> Release:
        """What Argo CD is to apply. Raises ``RejectedError``."""

    @abstractmethod
    def summary(self, revision: str) -> str: ...

    @property
    @abstractmethod
    def prunes(self) -> bool: ...

    @classmethod
    def read_objects(cls, words: Sequence[str]) -> Sequence[str]:
        return [each if "/" in each else f"{KIND}/{each}" for each in words]

    @classmethod
    def write_objects(cls, targets: Sequence[Target]) -> list[str] | None:
        return [each.name for each in targets if each.name]

    @classmethod
    def reached_namespaces(cls, changes: Sequence[Change]) -> tuple[str, ...]:
        values = (each.after or "" for each in changes if each.field == _NAMESPACES)
        return tuple(name for each in values for name in each.split(", "))

    def in_words(self, change: Change) -> bool:
        return True

    def risk(self, live: JsonObject | None) -> Reason:
        return Risk.HIGH, "Argo CD applies a whole revision with its own permissions"

    def adds_risk(self, draft: Draft) -> str | None:
        return "objects that the revision does not contain are deleted" if self.prunes else None

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        return of_unknown_kind(self.one)

    def sync(self, live: JsonObject) -> JsonObject:
        """Return the value of ``operation.sync``: the release, ``prune`` and the sync options.

        Argo CD takes the options from there, and not from the Application's spec.
        """
        given = {"prune": self.prunes, "syncOptions": _options(live)}
        return self.release_to_sync(live).to_json() | {
            key: each for key, each in given.items() if each
        }

    async def plan(self, api: Api) -> Draft:
        path = await path_of(api, self.one)
        live = await api.get(path)
        if application.initiator(part(live, "operation")) == user_of(DRY_RUN):
            raise unplannable("an earlier step changes the same object")
        changes = self.changes(live)
        await self.write(api, live, DRY_RUN, dry_run=True)
        revisions = self.release_to_sync(live).revisions
        short = ", ".join(each[:7] if COMMIT.fullmatch(each) else each for each in revisions)
        target, warnings = reference(path, self.one.kind, live), tuple(self._warnings(live))
        return Draft(target, changes, self.summary(short), live, warnings=warnings)

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        self._check(live)
        release, spec = self.release_to_sync(live), part(live, "spec")
        before = next((each.described for each in reversed(history(live).values())), None)
        # The sources are approved, but not shown: not every reader may read the Application.
        signed = (REVISION, before, self.sync(live))
        where = part(spec, "destination")
        facts = {
            "project": spec.get("project"),
            "destination.server": without_secrets(where.get("server") or ""),
            "destination.name": where.get("name"),
            "destination.namespace": where.get("namespace"),
            _NAMESPACES: ", ".join(application.namespaces(live)),
            "syncOptions": ", ".join(_options(live)),
            "prune": "\n".join(_extraneous(live, release)) if self.prunes else "",
        }
        return (
            Change(field=REVISION, before=before, after=release.described, signed=signed),
            *(Change(field=field, after=value) for field, value in facts.items() if value),
        )

    def _check(self, live: JsonObject) -> None:
        where = self.one.described
        if part(live, "metadata").get("deletionTimestamp"):
            raise RejectedError("Invalid", f"{where} is being deleted.")
        if part(live, "spec", "sourceHydrator"):
            message = f"{where} uses the source hydrator, which is not supported."
            raise RejectedError("Unsupported", f"{message} Sync it in Argo CD.")
        if len(", ".join(application.namespaces(live))) > VALUE_LIMIT:  # A plan could shorten it.
            message = f"{where} has objects in too many namespaces for one plan."
            raise RejectedError("Unsupported", f"{message} Sync it in Argo CD.")

    def _check_not_automated(self, live: JsonObject) -> None:
        if application.is_automated(live):
            raise RejectedError(
                "Invalid",
                f"{self.one.described} has automated sync, so Argo CD would return to the tracked "
                "revision. Revert the commit in Git, or turn off automated sync first.",
            )

    def _warnings(self, live: JsonObject) -> Iterator[str]:
        release = self.release_to_sync(live)
        yield "The plan cannot show which fields Argo CD changes. Review the revision in Git."
        if release.sources != Release.of(part(live, "spec"), {}).sources:
            yield "That sync had another source or other parameters, which are applied too."
        if release != tracked(live):
            yield "Argo CD has not compared this revision, so it is unknown which objects change."
        elif names := application.out_of_sync(live, extraneous=False):
            yield f"Out of sync when the plan was made: {_some(names)}."
        elif not _extraneous(live, release):
            yield "No object was out of sync when the plan was made."
        if not self.prunes and (names := _extraneous(live, release)):
            yield f"Not in the revision, and kept without --prune: {_some(names)}."
        if application.is_syncing(live):
            yield "Another sync was in progress when the plan was made."
        if application.is_blocked_by_window(live):
            yield (
                "A sync window blocked that sync, and may block this one. Argo CD starts a blocked "
                "sync when the window allows it, even after the request has ended."
            )


def _options(live: JsonObject) -> list[str]:
    return list(part(live, "spec", "syncPolicy").get("syncOptions") or ())


def _extraneous(live: JsonObject, release: Release) -> list[str]:
    """The objects that a release is known not to contain."""
    return application.out_of_sync(live, extraneous=True) if release == tracked(live) else []


def _some(names: Sequence[str]) -> str:
    more = f" (+{len(names) - _LISTED})" if len(names) > _LISTED else ""
    return clip(", ".join(names[:_LISTED]), 900) + more


def _commit(text: str) -> str:
    if not COMMIT.fullmatch(text):
        raise RejectedError(
            "Invalid",
            "--revision requires a full commit ID of 40 characters, because a branch or tag can "
            "move. Omit it to sync the tracked revision.",
        )
    return text


class SyncApplicationParameters(Parameters):
    """Parameters of SyncApplication."""

    revision: Annotated[str | None, Flag("revision", read=_commit)] = Field(
        default=None,
        description="Full ID of the commit to sync. Defaults to the tracked revision, as Argo CD "
        "last saw it when the plan was made.",
        pattern=f"^{COMMIT.pattern}$",
        max_length=40,
    )
    prune: Prune = False


@register
class SyncApplication(_ApplicationOperation):
    """Like ``argocd app sync``: Argo CD applies the commit that the plan shows."""

    parameters: SyncApplicationParameters = Field(
        default_factory=SyncApplicationParameters, alias="syncApplication"
    )
    headline = Phrase("Sync {name}")
    command = _command("sync")

    @property
    def prunes(self) -> bool:
        return self.parameters.prune

    def summary(self, revision: str) -> str:
        return f"Sync {self.one.described} to {revision}"

    def release_to_sync(self, live: JsonObject) -> Release:
        where, commit, current = self.one.described, self.parameters.revision, tracked(live)
        if current is not None and (commit is None or current.revisions == (commit,)):
            return current
        if commit is None:
            raise RejectedError(
                "Invalid",
                f"Argo CD has not compared {where} with its source, so the tracked revision is "
                "unknown. Check the conditions of the Application, and refresh it.",
            )
        wanted = Release.of(part(live, "spec"), {"revision": commit, "revisions": [commit]})
        if len(wanted.sources) > 1 or not application.is_git(wanted.sources[0]):
            message = f"--revision requires that the only source of {where} is a Git repository."
            raise RejectedError("Unsupported", f"{message} Remove it.")
        self._check_not_automated(live)
        return wanted

    def risk(self, live: JsonObject | None) -> Reason:
        commit = self.parameters.revision
        if commit is None or (live is not None and _is_known(commit, live)):
            return super().risk(live)
        return Risk.CRITICAL, "the commit is neither the tracked revision nor in the history"


def _is_known(commit: str, live: JsonObject) -> bool:
    releases = (tracked(live), *history(live).values())
    return any(each is not None and each.revisions == (commit,) for each in releases)


class RollbackApplicationParameters(Parameters):
    """Parameters of RollbackApplication."""

    history_id: int | None = Field(
        default=None,
        description="ID of the sync to return to, as argocd app history lists it. Defaults to the "
        "one before the last.",
        ge=0,
        le=999_999_999,
    )
    prune: Prune = False


@register
class RollbackApplication(_ApplicationOperation):
    """Like ``argocd app rollback``: Argo CD applies an earlier sync again, without its hooks."""

    parameters: RollbackApplicationParameters = Field(
        default_factory=RollbackApplicationParameters, alias="rollbackApplication"
    )
    headline = Phrase("Roll back {name}")
    command = _command("rollback", arguments=re.compile("[0-9]+"))

    @classmethod
    def read_arguments(cls, words: Sequence[str]) -> dict[str, Any]:
        if not words or not _ID.fullmatch(words[0]):
            return super().read_arguments(words)
        return {"history_id": int(words[0])} | super().read_arguments(words[1:])

    def write_arguments(self) -> list[str]:
        return [] if self.parameters.history_id is None else [str(self.parameters.history_id)]

    def check_parameters(self) -> None:
        if len(self.all_targets) > 1:
            message = "A rollback takes one Application, and optionally an ID from its history."
            raise RejectedError("Ambiguous", f"{message} Use several requests.")

    @property
    def depends_on_present(self) -> bool:
        return self.parameters.history_id is None

    @property
    def prunes(self) -> bool:
        return self.parameters.prune

    def summary(self, revision: str) -> str:
        return f"Roll back {self.one.described} to {revision}"

    def release_to_sync(self, live: JsonObject) -> Release:
        self._check_not_automated(live)
        syncs, wanted = history(live), self.parameters.history_id
        earlier = list(syncs.values())[-2:-1]
        found = next(iter(earlier), None) if wanted is None else syncs.get(wanted)
        if found is None or not found.is_pinned:
            raise RejectedError(
                "Invalid",
                f"The history of {self.one.described} has no such sync to return to. Choose an ID "
                "that argocd app history lists.",
            )
        return found

    def sync(self, live: JsonObject) -> JsonObject:
        return super().sync(live) | {"syncStrategy": {"apply": {}}}
