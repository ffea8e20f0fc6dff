"""The Services to which an Ingress, or a route of the Gateway API or OpenShift, sends traffic."""

from collections.abc import Iterator, Sequence

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.operations.model.change import Change

_GATEWAY_ROUTES = ("HTTPRoute", "GRPCRoute", "TCPRoute", "TLSRoute", "UDPRoute")
ROUTES = (
    "Ingress",
    "Route.route.openshift.io",
    *(f"{kind}.gateway.networking.k8s.io" for kind in _GATEWAY_ROUTES),
)
"""The kinds that name such Services, with their groups."""
_INVENTED = "use-annotation"
"""With this port, AWS's load balancer controller takes the name for an action in an annotation."""


def new_backends(changes: Sequence[Change], route: JsonObject) -> set[str]:
    """Return the names of the Services in its own namespace that changes have added to a route.

    ``route`` is the object after the changes. A Service that only moves within a list is not new.
    """
    written = {change.after for change in changes} - {change.before for change in changes}
    # The name of a list's element is part of the path, and no value.
    written.update(key for change in changes if change.after for key in change.path)
    namespace = part(route, "metadata").get("namespace")
    own = (each for each in _backends(route) if each.get("namespace") in (None, namespace))
    return {name for backend in own if (name := str(backend.get("name"))) in written}


def _backends(route: JsonObject) -> Iterator[JsonObject]:
    """Yield each reference to a Service that gets traffic."""
    spec, rules = part(route, "spec"), listed(part(route, "spec"), "rules")
    if route.get("kind") == "Ingress":
        backends = [part(spec, "defaultBackend")]
        for rule in rules:
            backends += (part(path, "backend") for path in listed(part(rule, "http"), "paths"))
        services = filter(None, (part(backend, "service") for backend in backends))
        yield from (each for each in services if part(each, "port").get("name") != _INVENTED)
        return
    references = [part(spec, "to"), *listed(spec, "alternateBackends")]
    for rule in rules:
        references += listed(rule, "backendRefs")
    for reference in filter(None, references):
        is_service = reference.get("kind") in (None, "", "Service") and not reference.get("group")
        if is_service and reference.get("weight") != 0:
            yield reference
