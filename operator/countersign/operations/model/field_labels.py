"""What titles and the net change call well-known fields: ``memory limit``, ``label tier``."""

from functools import lru_cache

from countersign.i18n.phrase import Phrase
from countersign.operations.model.field_path import FieldPath, key_text

_PROBES = (
    ("livenessProbe", Phrase("liveness probe")),
    ("readinessProbe", Phrase("readiness probe")),
    ("startupProbe", Phrase("startup probe")),
)
_PROBE_SETTINGS = (
    ("httpGet.path", Phrase("{probe} path")),
    ("httpGet|tcpSocket|grpc.port", Phrase("{probe} port")),
    ("initialDelaySeconds", Phrase("{probe} initial delay")),
    ("periodSeconds", Phrase("{probe} period")),
    ("timeoutSeconds", Phrase("{probe} timeout")),
    ("failureThreshold", Phrase("{probe} failure threshold")),
)
_LABELS = (
    ("image", Phrase("image")),
    ("imagePullPolicy", Phrase("image pull policy")),
    ("replicas", Phrase("replicas")),
    ("minReplicas", Phrase("minimum replicas")),
    ("maxReplicas", Phrase("maximum replicas")),
    ("serviceAccountName", Phrase("service account")),
    ("terminationGracePeriodSeconds", Phrase("termination grace period")),
    ("strategy|updateStrategy.type", Phrase("update strategy")),
    ("resources.limits.memory", Phrase("memory limit")),
    ("resources.requests.memory", Phrase("memory request")),
    ("resources.limits.cpu", Phrase("CPU limit")),
    ("resources.requests.cpu", Phrase("CPU request")),
    *_PROBES,
    *(
        (f"{probe}.{setting}", label.of(probe=name))
        for probe, name in _PROBES
        for setting, label in _PROBE_SETTINGS
    ),
)
"""The labels of single fields, by their paths within their container, pod template or spec."""
_LABELS_OF_ENTRIES = (
    ("imagePullSecrets", Phrase("image pull Secret {key}")),
    ("resources.limits", Phrase("{key} limit")),
    ("resources.requests", Phrase("{key} request")),
    ("env", Phrase("env {key}")),
    ("nodeSelector", Phrase("node selector {key}")),
    ("metadata.labels", Phrase("label {key}")),
    ("metadata.annotations", Phrase("annotation {key}")),
    ("template.metadata.labels", Phrase("pod label {key}")),
    ("template.metadata.annotations", Phrase("pod annotation {key}")),
    ("data|binaryData|stringData", None),
)
"""The labels of the entries of maps and lists. Without one, the key stands alone."""
_SEALED = "sealedsecrets.bitnami.com/"


@lru_cache(256)  # Each line of a change asks several times, and most paths are common.
def label_of(path: FieldPath) -> Phrase | str | None:
    """Return the label of a well-known field, or its key if that is enough; None for others."""
    local = path.local
    if label := next((label for field, label in _LABELS if local.matches(field)), None):
        return label.of(key="")
    if local.matches("env.*.valueFrom.*.**"):
        return Phrase("env {key}").of(key=f"{key_text(local[1])} {FieldPath(local[3:])}")
    if local.matches("env.*.value", "imagePullSecrets.*.name"):
        local = FieldPath(local[:-1])
    if local.matches("template.metadata.annotations.*") and local[-1].startswith(_SEALED):
        return Phrase("Secret annotation {key}").of(key=key_text(local[-1]))
    for outer, label in _LABELS_OF_ENTRIES:
        if local.matches(f"{outer}.*"):
            return label.of(key=key_text(local[-1])) if label else key_text(local[-1])
    around = local.start("securityContext", "strategy.rollingUpdate")
    return str(FieldPath(local[len(around) :])) if around and around != local else None
