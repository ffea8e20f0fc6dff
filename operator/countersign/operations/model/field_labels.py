"""What titles and the net change call well-known fields: ``memory limit``, ``label tier``."""

import re
from functools import lru_cache

from countersign.i18n.phrase import Phrase

CONTAINER = re.compile(r"spec\.[\w.]*?(\w*[cC]ontainer)s\[([^\]]*)\](?=\.)")
_SPEC = re.compile(r"^(?:spec\.(?:jobTemplate\.spec\.)?(?:template\.spec\.)?|\.)")
_PROBES = (
    (r"livenessProbe", Phrase("liveness probe")),
    (r"readinessProbe", Phrase("readiness probe")),
    (r"startupProbe", Phrase("startup probe")),
)
_PROBE_SETTINGS = (
    (r"httpGet\.path", Phrase("{probe} path")),
    (r"(?:httpGet|tcpSocket|grpc)\.port", Phrase("{probe} port")),
    (r"initialDelaySeconds", Phrase("{probe} initial delay")),
    (r"periodSeconds", Phrase("{probe} period")),
    (r"timeoutSeconds", Phrase("{probe} timeout")),
    (r"failureThreshold", Phrase("{probe} failure threshold")),
)
_LABELS = (
    (r"image", Phrase("image")),
    (r"imagePullPolicy", Phrase("image pull policy")),
    (r"replicas", Phrase("replicas")),
    (r"minReplicas", Phrase("minimum replicas")),
    (r"maxReplicas", Phrase("maximum replicas")),
    (r"imagePullSecrets\[(.*)\](?:\.name)?", Phrase("image pull Secret {key}")),
    (r"serviceAccountName", Phrase("service account")),
    (r"terminationGracePeriodSeconds", Phrase("termination grace period")),
    (r"(?:strategy|updateStrategy)\.type", Phrase("update strategy")),
    (r"resources\.limits\.memory", Phrase("memory limit")),
    (r"resources\.requests\.memory", Phrase("memory request")),
    (r"resources\.limits\.cpu", Phrase("CPU limit")),
    (r"resources\.requests\.cpu", Phrase("CPU request")),
    (r"resources\.limits[.\[](.*?)\]?", Phrase("{key} limit")),
    (r"resources\.requests[.\[](.*?)\]?", Phrase("{key} request")),
    *_PROBES,
    *(
        (rf"{probe}\.{setting}", label.of(probe=name))
        for probe, name in _PROBES
        for setting, label in _PROBE_SETTINGS
    ),
    (r"env\[(.*)\](?:\.value|\.valueFrom\.(.*))?", Phrase("env {key}")),
    (r"nodeSelector[.\[](.*?)\]?", Phrase("node selector {key}")),
    (r"metadata\.labels[.\[](.*?)\]?", Phrase("label {key}")),
    (r"metadata\.annotations[.\[](.*?)\]?", Phrase("annotation {key}")),
    (r"template\.metadata\.labels[.\[](.*?)\]?", Phrase("pod label {key}")),
    (
        r"template\.metadata\.annotations\[(sealedsecrets\.bitnami\.com/.*)\]",
        Phrase("Secret annotation {key}"),
    ),
    (r"template\.metadata\.annotations[.\[](.*?)\]?", Phrase("pod annotation {key}")),
    (r"(?:data|binaryData|stringData)[.\[]([^\[\]]*)\]?", None),
    (r"(?:securityContext|strategy\.rollingUpdate)\.(.*)", None),
)
"""The label of each field whose path matches. The groups are its key, which can stand alone."""
_PATTERNS = tuple((re.compile(pattern), label) for pattern, label in _LABELS)


def short_path(path: str) -> str:
    """Return the path of a field within its container, pod template or ``spec``."""
    container = CONTAINER.match(path)
    return _SPEC.sub("", path[container.end() :] if container else path)


@lru_cache(256)  # Each line of a change asks several times, and most paths are common.
def label_of(path: str) -> Phrase | str | None:
    """Return the label of a well-known field, or its key if that is enough; None for others."""
    name = short_path(path)
    for pattern, label in _PATTERNS:
        if match := pattern.fullmatch(name):
            key = " ".join(filter(None, match.groups()))
            return label.of(key=key) if label else key
    return None
