"""Proposes a playbook when an incident opens.

The operator has no permission to create requests. It does so as the service account
``countersign-responder``, which a team creates in its namespace if it wants this. Policies decide
who has to approve the request, as for any other.
"""

from collections.abc import Awaitable, Callable, Collection, Iterable

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident, IncidentResponse
from countersign.api.playbook import PlaybookState
from countersign.cluster.interface import Api, ObjectPath, ServiceAccount
from countersign.errors import ApiError, NoAccountError, RefusedError
from countersign.incidents.backends import Backends
from countersign.incidents.matching import describe, responses
from countersign.incidents.trust import per_object
from countersign.operations.model.operation import Operation
from countersign.parsing.request_secrets import secret_problem
from countersign.parsing.runbook import parse_steps
from countersign.policy.facts import PastApproval, TargetRef, facts_of
from countersign.policy.requirements.limits import flapping
from countersign.schema.resources import API_VERSION, KIND, PLURAL
from countersign.text.suggestions import suggested
from countersign.text.untrusted import clip_before
from countersign.timing.limiter import KeyedLimiter

RESPONDER = "countersign-responder"
"""The service account that proposes playbooks."""
_MAX_CONCURRENT = 16
_NAME_LIMIT = 48
_OTHERS_SHOWN = 5


Approvals = Callable[[], Awaitable[Collection[PastApproval]]]
"""Returns what was approved lately, in all namespaces."""


class Responder:
    """Decides once for each incident whether to propose a playbook."""

    def __init__(self, backends: Backends, approvals: Approvals) -> None:
        self._cluster = backends.cluster
        self._repository = backends.repository
        self._clock = backends.clock
        self._approvals = approvals
        self._language = backends.language
        # One after the other, so that two incidents do not lead to two requests for one target.
        self._limiter = KeyedLimiter(in_all=_MAX_CONCURRENT, of_each=1)

    async def respond(self, incident: Incident) -> IncidentResponse | None:
        """Propose the most trusted playbook that is for a new incident.

        Returns None if the namespace has no account for this. Raises ``ApiError`` if it should be
        tried again, which does not create a second request.
        """
        account = ServiceAccount(incident.metadata.namespace, RESPONDER, "Propose")
        try:
            api = self._cluster.acting_as(account)
            await api.check_account()
            async with self._limiter.of(account.namespace):
                return await self._propose(incident, api)
        except NoAccountError:
            return None
        except RefusedError as error:
            return _nothing(f"No playbook was proposed: {error}.")

    async def _propose(self, incident: Incident, api: Api) -> IncidentResponse:
        namespace, name = api.account.namespace, request_name(incident)
        playbooks = await self._repository.list_playbooks(namespace, PlaybookState.APPROVED)
        found = responses(playbooks, incident, self._clock.now())
        if not found:
            return _nothing("No approved playbook matches this alert.")
        playbook, operations = found[0]
        if obstacle := await self._obstacle(targets_of(operations, namespace), namespace, name):
            use = f"--playbook {playbook.metadata.name} --incident {incident.metadata.name}"
            return _nothing(
                f"Playbook {playbook.metadata.name} was not proposed. {obstacle}",
                f" To propose it anyway: {suggested(f'propose {use}')}",
            )
        others = ", ".join(each.metadata.name for each, _ in found[1 : 1 + _OTHERS_SHOWN])
        remark = f"Other matching playbooks: {others}" if others else None
        steps = [{"operation": each.to_json()} for each in operations]
        spec = {
            **({"steps": steps} if len(steps) > 1 else steps[0]),
            "playbook": playbook.metadata.name,
            "incident": incident.metadata.name,
            "description": self._language.translate(describe(playbook, incident, remark=remark)),
            "requestedBy": api.account.user,
        }
        if problem := secret_problem(spec):
            return _nothing(f"Playbook {playbook.metadata.name} was not proposed. {problem}")
        body = {"apiVersion": API_VERSION, "kind": KIND, "metadata": {"name": name}, "spec": spec}
        try:
            path = ObjectPath(API_VERSION, PLURAL, namespace)
            await api.create(path, body)
        except ApiError as error:
            if error.reason != "AlreadyExists":  # Created before a crash, or by another operator.
                raise
        return IncidentResponse(request=name)

    async def _obstacle(
        self, targets: Collection[TargetRef], namespace: str, name: str
    ) -> str | None:
        """Return why not to propose a repair: another request has a target, or one is flapping.

        Returns None if neither is so, or if our own request, called ``name``, is already open.
        """
        requests = await self._repository.open_requests(namespace)
        if any(each.metadata.name == name for each in requests):
            return None  # It was proposed before, but the status of the incident was not written.
        for each in requests:
            if not _targets(each).isdisjoint(targets):
                return f"Request {each.metadata.name} targets the same object."
        return flapping(targets, await self._approvals(), self._clock.now())


def request_name(incident: Incident) -> str:
    """The name of the request for an incident: always the same, so that there is only one."""
    metadata = incident.metadata
    return f"{metadata.name[:_NAME_LIMIT].rstrip('-.')}-{metadata.uid[:8]}"


def targets_of(operations: Iterable[Operation], namespace: str) -> frozenset[TargetRef]:
    """The objects that operations name."""
    targets = (one.one for each in operations for one in per_object(each, namespace) or ())
    return frozenset(TargetRef(each.kind, each.namespace, each.name or "") for each in targets)


def _targets(request: ApprovalRequest) -> frozenset[TargetRef]:
    """The objects that a request is about, as far as they are known before its plan."""
    if request.status.plan is not None:
        return frozenset(facts_of(request, request.status.plan).targets)
    actions = parse_steps([step.operation or step.action or "" for step in request.spec.all_steps])
    operations = (action.meaning for action in actions if isinstance(action.meaning, Operation))
    return targets_of(operations, request.metadata.namespace)


def _nothing(why: str, hint: str = "") -> IncidentResponse:
    return IncidentResponse(message=clip_before(why, hint))
