# Mounts the archive's volume for an hour, so that you can copy its file for an export (docs/guides/audit.md).
# On OpenShift, remove runAsUser.
apiVersion: v1
kind: Pod
metadata:
  name: archive-reader
  namespace: countersign-system
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 1
  securityContext:
    runAsNonRoot: true
    runAsUser: 65532  # The user that writes the archive.
    seccompProfile:
      type: RuntimeDefault
  containers:
  - name: reader
    image: busybox:1.37
    # While it runs, the nightly job cannot mount the volume on another node.
    command: [sleep, "3600"]
    securityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities:
        drop: [ALL]
    volumeMounts:
    - name: archive
      mountPath: /archive
      readOnly: true
  volumes:
  - name: archive
    persistentVolumeClaim:
      claimName: countersign-archive
