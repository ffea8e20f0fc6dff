accepted:
  type: object
  fields:
    global: {type: object}
    enabled: {type: boolean}
    createNamespace: {type: boolean}
    crds:
      type: object
      fields:
        enabled: {type: boolean}
    clusterName:
      type: string
      restrictions: {maxLength: 63}
    image:
      type: object
      fields:
        repository:
          type: string
          restrictions: {minLength: 1}
        tag: {type: string}
        pullPolicy:
          choices: ['', Always, IfNotPresent, Never]
    commonLabels: &id001
      type: object
      additionalProperties: {type: string}
    imagePullSecrets:
      type: array
      items: {type: object}
    nodeSelector: *id001
    tolerations:
      type: array
      items: {type: object}
    affinity: {type: object}
    priorityClassName: {type: string}
    podAnnotations: *id001
    podLabels: *id001
    podSecurityContext: {type: object}
    securityContext: {type: object}
    operator:
      type: object
      fields:
        replicas:
          type: integer
          restrictions: {minimum: 0}
        env: &id004
          type: object
          fields:
            COUNTERSIGN_NAMESPACE: &id002 {type: '[''string'', ''number'', ''boolean'', ''array''] or object'}
            COUNTERSIGN_IDENTITY: *id002
            COUNTERSIGN_CLUSTER_NAME: *id002
            COUNTERSIGN_WATCH_NAMESPACES: *id002
            COUNTERSIGN_APPROVER_GROUPS: *id002
            COUNTERSIGN_TEAM_APPROVER_GROUPS: *id002
            COUNTERSIGN_PROBE_HOST: *id002
            COUNTERSIGN_PROBE_PORT: *id002
            COUNTERSIGN_LOG_FORMAT: *id002
            COUNTERSIGN_LOG_LEVEL: *id002
            COUNTERSIGN_LEASE_SECONDS: *id002
            COUNTERSIGN_PARALLEL: *id002
            COUNTERSIGN_REQUEST_TIMEOUT: *id002
            COUNTERSIGN_SWEEP_SECONDS: *id002
            COUNTERSIGN_CHECK_HELPED: *id002
            COUNTERSIGN_REVERT_CHECK_SECONDS: *id002
            COUNTERSIGN_OBSERVE_SECONDS: *id002
            COUNTERSIGN_REVERT_WATCH_SECONDS: *id002
            COUNTERSIGN_KEEP_OLD_VALUES_SECONDS: *id002
            COUNTERSIGN_NOTIFICATIONS: *id002
            COUNTERSIGN_PROMETHEUS_URL: *id002
            COUNTERSIGN_PROMETHEUS_USERNAME: *id002
            COUNTERSIGN_PROMETHEUS_PASSWORD: *id002
            COUNTERSIGN_PROMETHEUS_TOKEN_FILE: *id002
            COUNTERSIGN_PROMETHEUS_CA_FILE: *id002
            COUNTERSIGN_STORE: *id002
            COUNTERSIGN_STORE_URL: *id002
            COUNTERSIGN_LOCALE: *id002
            COUNTERSIGN_TIME_ZONE: *id002
            COUNTERSIGN_KNOWLEDGE_SHARDS: *id002
            COUNTERSIGN_KNOWLEDGE_ENTRIES: *id002
            COUNTERSIGN_SERVER_URL: *id002
            COUNTERSIGN_SERVER_ISSUER: *id002
            COUNTERSIGN_SERVER_DISCOVERY_URL: *id002
            COUNTERSIGN_SERVER_CLIENT_ID: *id002
            COUNTERSIGN_SERVER_CLIENT_SECRET: *id002
            COUNTERSIGN_SERVER_SCOPES: *id002
            COUNTERSIGN_SERVER_LOGOUT_URL: *id002
            COUNTERSIGN_SERVER_SESSION_KEY: *id002
            COUNTERSIGN_SERVER_HOST: *id002
            COUNTERSIGN_SERVER_PORT: *id002
            COUNTERSIGN_SERVER_MCP: *id002
            COUNTERSIGN_SERVER_ALERTS: *id002
            COUNTERSIGN_SERVER_ALERT_NAMESPACE: *id002
            COUNTERSIGN_SERVER_ALERT_CATEGORY: *id002
            COUNTERSIGN_SERVER_ALERT_SERVICES: *id002
            COUNTERSIGN_SERVER_IDENTITY: *id002
            COUNTERSIGN_SERVER_TOKEN: *id002
            COUNTERSIGN_SERVER_USERNAME_CLAIM: *id002
            COUNTERSIGN_SERVER_USERNAME_PREFIX: *id002
            COUNTERSIGN_SERVER_GROUPS_CLAIM: *id002
            COUNTERSIGN_SERVER_GROUPS_PREFIX: *id002
        notifications:
          type: object
          fields:
            enabled: {type: boolean}
            expiringSoon: {type: string}
            webPage: {type: string}
            channels:
              type: object
              additionalProperties:
                type: object
                fields:
                  type:
                    choices: [slack, discord, webhook, apprise]
                  url: &id003
                    type: object
                    fields:
                      file: {type: string}
                      env: {type: string}
                  signingKey: *id003
                restrictions:
                  required: [type, url]
            bots:
              type: object
              additionalProperties:
                type: object
                fields:
                  service:
                    choices: [slack, telegram]
                  chat: {type: string}
                  topic:
                    type: integer
                    restrictions: {minimum: 1}
                  token: *id003
                  appToken: *id003
                  approvals: {type: boolean}
                  apiUrl: {type: string}
                restrictions:
                  required: [service, chat, token]
            routes:
              type: array
              items: {type: object}
        resources: &id005
          type: object
          fields:
            requests: {type: object}
            limits: {type: object}
            claims: {type: array}
        serviceAccount: &id006
          type: object
          fields:
            annotations: *id001
        volumes:
          type: array
          items: {type: object}
        volumeMounts:
          type: array
          items: {type: object}
        allowFrom:
          type: array
          items: {type: object}
    server:
      type: object
      fields:
        enabled: {type: boolean}
        replicas:
          type: integer
          restrictions: {minimum: 0}
        env: *id004
        mcp: {type: boolean}
        alerts: {type: boolean}
        impersonation: {type: boolean}
        resources: *id005
        serviceAccount: *id006
        volumes:
          type: array
          items: {type: object}
        volumeMounts:
          type: array
          items: {type: object}
        allowFrom:
          type: array
          items: {type: object}
        service:
          type: object
          fields:
            type:
              choices: [ClusterIP, NodePort, LoadBalancer]
            annotations: *id001
        ingress:
          type: object
          fields:
            enabled: {type: boolean}
            className: {type: string}
            host: {type: string}
            tlsSecretName: {type: string}
            annotations: *id001
        httpRoute:
          type: object
          fields:
            enabled: {type: boolean}
            parentRefs:
              type: array
              items: {type: object}
            hostnames:
              type: array
              items: {type: string}
            annotations: *id001
    checks:
      type: object
      fields:
        prometheusUrl:
          type: string
          restrictions: {pattern: '^(https?://[^/?#@ ]+(/[^?#@ ]*)?)?$'}
        basicAuthSecret: {type: string}
        bearerTokenSecret: {type: string}
        caConfigMap: {type: string}
    relay:
      type: object
      fields:
        enabled: {type: boolean}
        namespaces:
          type: object
          additionalProperties:
            choices: [low, medium]
        groups:
          type: array
          items:
            type: string
            restrictions: {minLength: 1}
        env: *id004
        resources: *id005
        volumes:
          type: array
          items: {type: object}
        volumeMounts:
          type: array
          items: {type: object}
        allowFrom:
          type: array
          items: {type: object}
    archive:
      type: object
      fields:
        enabled: {type: boolean}
        to:
          choices: [database, volume, discard]
        commandsAfterDays: &id007
          type: integer
          restrictions: {minimum: 7, maximum: 36500}
        othersAfterDays: *id007
        schedule:
          type: string
          restrictions: {minLength: 1}
        claim:
          type: object
          fields:
            existing: {type: string}
            size:
              type: string
              restrictions: {pattern: '^[0-9]+(\.[0-9]+)?([KMGTP]i|[kMGTP])?$'}
            storageClassName: {type: string}
        env: *id004
        resources: *id005
        volumes:
          type: array
          items: {type: object}
        volumeMounts:
          type: array
          items: {type: object}
    prometheus: &id008
      type: object
      fields:
        enabled: {type: boolean}
        labels: *id001
    grafana: *id008
    teams:
      type: object
      additionalProperties:
        type: object
        fields:
          manageNamespace: {type: boolean, default: true}
          labels: *id001
          annotations: *id001
          allow:
            type: array
            items: {type: string}
          allowKinds:
            type: array
            items:
              type: string
              restrictions: {pattern: '^[A-Za-z][A-Za-z0-9-]*(\.[a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$'}
          allowObjects:
            type: array
            items:
              type: string
              restrictions: {pattern: '^[A-Za-z][A-Za-z0-9-]*(\.[a-z0-9]([-a-z0-9.]*[a-z0-9])?)?/[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'}
          view: &id009
            type: array
            items:
              type: string
              restrictions: {pattern: \S}
          viewers: *id009
          proposers: *id009
          approvers:
            type: array
            items:
              type: object
              fields:
                group:
                  type: string
                  restrictions: {pattern: \S}
                upTo:
                  default: medium
                  choices: [low, medium, high, critical]
              restrictions:
                required: [group]
          ownRequests: *id009
          shells: *id009
          portForward: *id009
          knowledgeReaders: *id009
          incidentJudges: *id009
          playbookApprovers: *id009
          agents:
            type: array
            items:
              type: object
              fields:
                name:
                  type: string
                  restrictions: {maxLength: 253, pattern: '^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$'}
                view: {type: boolean}
              restrictions:
                required: [name]
          policy: {type: object}
          gitApprovals: {type: boolean}
          readPolicies: {type: boolean}
          protection:
            type: object
            fields:
              mode:
                choices: [refuse, warn, audit]
              writers:
                type: array
                items:
                  type: string
                  restrictions: {pattern: '^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/[a-z0-9][-.a-z0-9]{0,252}|namespace:[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?|user:[^,\s]([^,\n]*[^,\s])?)$'}
            restrictions:
              required: [mode]
    namespaceReaders:
      type: [array, 'null']
      items:
        type: string
        restrictions: {pattern: \S}
    extraObjects:
      type: array
      items:
        type: object
        restrictions:
          required: [apiVersion, kind, metadata]
defaults:
  enabled: true
  createNamespace: false
  crds: {enabled: true}
  clusterName: ''
  image: {repository: countersign, tag: '', pullPolicy: ''}
  commonLabels: {}
  imagePullSecrets: []
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ''
  podAnnotations: {}
  podLabels: {}
  podSecurityContext: {}
  securityContext: {}
  operator:
    replicas: 2
    env: {}
    notifications: {}
    resources:
      requests: {cpu: 200m, memory: 96Mi}
      limits: {memory: 512Mi}
    serviceAccount:
      annotations: {}
    volumes: []
    volumeMounts: []
    allowFrom: []
  server:
    enabled: false
    replicas: 2
    env: {}
    mcp: false
    alerts: false
    impersonation: false
    resources: &id010
      requests: {cpu: 20m, memory: 96Mi}
      limits: {memory: 256Mi}
    serviceAccount:
      annotations: {}
    volumes: []
    volumeMounts: []
    allowFrom: []
    service:
      type: ClusterIP
      annotations: {}
    ingress:
      enabled: false
      className: ''
      host: ''
      tlsSecretName: ''
      annotations: {nginx.ingress.kubernetes.io/proxy-buffer-size: 16k}
    httpRoute:
      enabled: false
      parentRefs: []
      hostnames: []
      annotations: {}
  checks: {prometheusUrl: '', basicAuthSecret: '', bearerTokenSecret: '', caConfigMap: ''}
  relay:
    enabled: false
    namespaces: {}
    groups: []
    env: {}
    resources: *id010
    volumes: []
    volumeMounts: []
    allowFrom: []
  archive:
    enabled: false
    to: database
    commandsAfterDays: 7
    othersAfterDays: 90
    schedule: 17 3 * * *
    claim: {existing: '', size: 10Gi, storageClassName: ''}
    env: {}
    resources:
      requests: {cpu: 50m, memory: 128Mi}
      limits: {memory: 512Mi}
    volumes: []
    volumeMounts: []
  prometheus:
    enabled: false
    labels: {}
  grafana:
    enabled: false
    labels: {grafana_dashboard: '1'}
  teams: {}
  extraObjects: []
