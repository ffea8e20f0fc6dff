# Generated from manifests/ by `make generate`; do not edit.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-operator
  namespace: countersign-system
spec:
  clusterIP: None
  ports:
  - name: metrics
    port: 8080
    targetPort: probes
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: countersign
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-operator
  namespace: countersign-system
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/name: countersign
  template:
    metadata:
      labels:
        app.kubernetes.io/component: operator
        app.kubernetes.io/name: countersign
    spec:
      containers:
      - args:
        - run
        env:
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
        - name: COUNTERSIGN_PROBE_HOST
        - name: COUNTERSIGN_PROBE_PORT
          value: "8080"
        image: countersign:0.13.0
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /healthz
            port: probes
          timeoutSeconds: 10
        name: operator
        ports:
        - containerPort: 8080
          name: probes
        readinessProbe:
          httpGet:
            path: /readyz
            port: probes
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 200m
            memory: 96Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 150
          httpGet:
            path: /healthz
            port: probes
          periodSeconds: 2
          timeoutSeconds: 10
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: countersign-operator
      terminationGracePeriodSeconds: 45
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: operator
            app.kubernetes.io/name: countersign
        matchLabelKeys:
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-operator
  namespace: countersign-system
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/name: countersign
  unhealthyPodEvictionPolicy: AlwaysAllow
