apiVersion: apps/v1
kind: Deployment
metadata:
  name: countersign-operator
  namespace: countersign-system
  labels:
    app.kubernetes.io/component: operator
spec:
  # One replica holds the leader Lease, and the others are on standby.
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: countersign
      app.kubernetes.io/component: operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: countersign
        app.kubernetes.io/component: operator
    spec:
      serviceAccountName: countersign-operator
      # Time to finish running executions and release the Lease.
      terminationGracePeriodSeconds: 45
      securityContext:
        # No user ID is set: the image has one, and OpenShift accepts only IDs in the namespace's range.
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      # Prefers different nodes, but a cluster with one node can run both replicas.
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        # During a rollout, do not count the old pods, which are about to be deleted.
        matchLabelKeys: [pod-template-hash]
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: countersign
            app.kubernetes.io/component: operator
      containers:
      - name: operator
        image: countersign
        args: [run]
        env:
        # The replica's identity in the Lease, and the namespace of the Lease.
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        # An empty host selects all addresses, of IPv4 and IPv6. With value: "", each apply would be a change.
        - name: COUNTERSIGN_PROBE_HOST
        - name: COUNTERSIGN_PROBE_PORT
          value: "8080"
        ports:
        # /healthz, /readyz and /metrics, on every replica.
        - name: probes
          containerPort: 8080
        # The probes are patient, because a restart on a starved node only adds to its load.
        startupProbe:
          httpGet:
            path: /healthz
            port: probes
          periodSeconds: 2
          timeoutSeconds: 10
          failureThreshold: 150
        livenessProbe:
          httpGet:
            path: /healthz
            port: probes
          timeoutSeconds: 10
          failureThreshold: 6
        readinessProbe:
          httpGet:
            path: /readyz
            port: probes
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          requests:
            # With less, a busy node delays the operator too much to check URLs.
            cpu: 200m
            memory: 96Mi
          # No CPU limit: a throttled leader can lose its Lease.
          limits:
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
