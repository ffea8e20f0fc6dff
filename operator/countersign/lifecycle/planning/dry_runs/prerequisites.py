"""Plans a step that the API server rejects now, but may accept once the earlier steps have run."""

import re
from collections.abc import Sequence
from contextlib import suppress
from http import HTTPStatus
from typing import Any

from countersign.cluster.interface import Api, JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import part
from countersign.errors import ApiError, is_denial, is_transient
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.operations.bases.simulation import patched
from countersign.operations.model.operation import Draft
from countersign.operations.objects.differences import compare
from countersign.operations.objects.hiding import differences
from countersign.operations.reverse.dependencies import names_object

_Values = set[tuple[str, str]]
"""Names of fields with their values, such as ``("nodePort", "30080")``."""


class ApiAfterEarlierSteps:
    """An ``Api`` for dry runs that tolerates errors which earlier steps will remove.

    If one of the ``earlier`` steps explains an error, the call returns the submitted object as if
    it had been accepted. ``assumed`` then has the reason why the step is not validated.
    """

    def __init__(self, api: Api) -> None:
        self._api = api
        self.earlier: Sequence[Drafted] = ()
        self.assumed: str | None = None

    def __getattr__(self, name: str) -> Any:
        """Delegate all other methods to the API."""
        return getattr(self._api, name)

    async def create(
        self, path: ObjectPath, body: JsonObject, *, dry_run: bool = False
    ) -> JsonObject:
        """Create an object. If an earlier step explains a rejection, return the body instead."""
        try:
            return await self._api.create(path, body, dry_run=dry_run)
        except ApiError as error:
            if freed := self._attribute_to_earlier_step(error, path, body):
                await self.create(path, _without(freed, body), dry_run=dry_run)
            return body

    async def patch(
        self, path: ObjectPath, body: JsonObject | list[JsonObject], **options: Any
    ) -> JsonObject:
        """Patch an object. If an earlier step explains a rejection, return a simulated result."""
        try:
            return await self._api.patch(path, body, **options)
        except ApiError as error:
            if isinstance(body, list) or path.subresource or not self._may_explain(error):
                raise
            submitted = body
            with suppress(ApiError):  # An apply can create the object.
                live = await self._api.get(path)
                submitted = patched(live, body, options.get("form", PatchType.STRATEGIC))
            if freed := self._attribute_to_earlier_step(error, path, submitted):
                if (rest := _without(freed, body)) == body:
                    raise
                await self.patch(path, rest, **options)
            return submitted

    def _may_explain(self, error: ApiError) -> bool:
        """Whether an earlier step could explain an error: there is one, and the error is final."""
        return bool(self.earlier) and not is_transient(error)

    def _attribute_to_earlier_step(
        self, error: ApiError, path: ObjectPath, submitted: JsonObject
    ) -> _Values:
        """Record in ``assumed`` which earlier step removes an error's cause, or raise the error.

        Returns the conflicting values, such as a node port, that the earlier step frees. The dry
        run must pass without them, because their conflict can hide a denial.
        """
        for operation, draft in self.earlier if self._may_explain(error) else ():
            name = draft.target.key
            if _exceeds_changed_quota(
                error, path, draft
            ):  # Admission checks quotas after everything else.
                self.assumed = f"an earlier step changes {name}"
                return set()
            if is_denial(error):
                continue
            if operation.is_deletion and (freed := _conflicting_values(error, submitted, draft)):
                self.assumed = f"an earlier step deletes {name}"
                return freed
            if not operation.is_deletion and _depends_on(error, submitted, path, draft):
                verb = "changes" if draft.live else "creates"
                self.assumed = f"an earlier step {verb} {name}"
                return set()
        raise error


def _exceeds_changed_quota(error: ApiError, path: ObjectPath, changed: Draft) -> bool:
    """Whether the error is that a quota is full, and the draft changes that quota."""
    target = changed.target
    is_quota = (target.kind, target.namespace) == ("ResourceQuota", path.namespace)
    return is_quota and bool(changed.changes) and f"exceeded quota: {target.name}," in str(error)


def _conflicting_values(error: ApiError, submitted: JsonObject, deleted: Draft) -> _Values:
    """Return the values that an "already in use" error names, if a deleted object has them."""
    if "already" not in str(error) or submitted.get("kind") != deleted.target.kind:
        return set()
    words = set(re.findall(r"[\w.:-]*\w", str(error)))
    own, taken = _spec_values(submitted), _spec_values(deleted.live)
    return {
        (field, value) for field, value in own & taken if field in str(error) and value in words
    }


def _spec_values(body: JsonObject | None) -> _Values:
    """Return the name and value of each field in an object's spec, at any depth."""
    return {(leaf.path[-1], str(leaf.after)) for leaf in compare({}, part(body, "spec"))}


def _without(values: _Values, body: Any) -> Any:
    """Return a copy of a JSON body without these pairs of field and value, at any depth."""
    if isinstance(body, dict):
        return {k: _without(values, v) for k, v in body.items() if (k, str(v)) not in values}
    return [_without(values, item) for item in body] if isinstance(body, list) else body


def _depends_on(error: ApiError, submitted: JsonObject, path: ObjectPath, changed: Draft) -> bool:
    """Whether an error is about an object that the submitted one refers to, and a step changes.

    An object that is invalid in itself stays invalid, whatever happens to other objects.
    """
    target, text = changed.target, str(error).lower()
    if error.code not in (HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND) or not changed.changes:
        return False
    is_in_scope = target.namespace in (None, path.namespace)
    is_in_error = target.kind.lower() in text or f'"{target.name}" not found' in text
    return is_in_scope and is_in_error and names_object(differences({}, submitted), target)
