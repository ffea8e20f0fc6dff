"""The values that mean the same as a missing field in the spec of one of Kubernetes' own kinds."""

from countersign.operations.model.field_path import FieldPath

_DEFAULTS = {
    "0": (
        "minReadySeconds",
        "updateStrategy.rollingUpdate.maxSurge|partition",
        "env.*.valueFrom.resourceFieldRef.divisor",
        "*Probe.initialDelaySeconds",
    ),
    "1": (
        "replicas|completions|parallelism|failedJobsHistoryLimit",
        "updateStrategy.rollingUpdate.maxUnavailable",
        "*Probe.timeoutSeconds|successThreshold",
    ),
    "3": ("successfulJobsHistoryLimit", "*Probe.failureThreshold"),
    "6": ("backoffLimit",),
    "10": ("revisionHistoryLimit", "*Probe.periodSeconds"),
    "30": ("terminationGracePeriodSeconds",),
    "420": ("volumes.*.*.defaultMode",),
    "600": ("progressDeadlineSeconds",),
    "25%": ("strategy.rollingUpdate.max*",),
    "true": ("allocateLoadBalancerNodePorts|enableServiceLinks",),
    "false": (
        "suspend|manualSelector|paused|hostNetwork|hostPID|hostIPC|stdin|tty",
        "volumes.*.*.readOnly",
        "volumeMounts.*.readOnly",
    ),
    "": ("priorityClassName", "volumes.*.hostPath.type", "volumeMounts.*.subPath", "env.*.value"),
    "{}": (
        "**.metadata",
        "**.metadata.labels|annotations",
        "securityContext|nodeSelector|affinity|resources",
        "resources.limits|requests",
    ),
    "/dev/termination-log": ("terminationMessagePath",),
    "Allow": ("concurrencyPolicy",),
    "Always": ("restartPolicy",),
    "Cluster": ("internalTrafficPolicy|externalTrafficPolicy",),
    "ClusterFirst": ("dnsPolicy",),
    "ClusterIP": ("type",),
    "default-scheduler": ("schedulerName",),
    "File": ("terminationMessagePolicy",),
    "Filesystem": ("volumeMode", "volumeClaimTemplates.*.spec.volumeMode"),
    "HTTP": ("*Probe.httpGet.scheme", "lifecycle.*.httpGet.scheme"),
    "None": ("sessionAffinity",),
    "NonIndexed": ("completionMode",),
    "OrderedReady": ("podManagementPolicy",),
    "Pending": ("volumeClaimTemplates.*.status.phase",),
    "PersistentVolumeClaim": ("volumeClaimTemplates.*.kind",),
    "Retain": ("persistentVolumeClaimRetentionPolicy.*",),
    "RollingUpdate": ("strategy|updateStrategy.type",),
    "TCP": ("ports.*.protocol",),
    "TerminatingOrFailed": ("podReplacementPolicy",),
    "v1": ("env.*.valueFrom.fieldRef.apiVersion", "volumeClaimTemplates.*.apiVersion"),
}
"""For each value, the patterns of its fields within their container, pod template or spec."""


def is_default(path: FieldPath, text: str) -> bool:
    """Whether the API server gives a field this value if a manifest has none."""
    # In an init container, Always is no default, and makes it a sidecar.
    if not path.is_within("spec") or (path.container and path[-1] == "restartPolicy"):
        return False
    return text in _DEFAULTS and path.local.matches(*_DEFAULTS[text])
