COUNTERSIGN_NAMESPACE: {type: string}
COUNTERSIGN_IDENTITY: {type: string}
COUNTERSIGN_CLUSTER_NAME:
  type: string
  restrictions: {maxLength: 63}
COUNTERSIGN_WATCH_NAMESPACES:
  type: array
  items: {type: string}
COUNTERSIGN_APPROVER_GROUPS:
  type: array
  items: {type: string}
COUNTERSIGN_TEAM_APPROVER_GROUPS:
  type: object
  additionalProperties:
    type: array
    items: {type: string}
COUNTERSIGN_PROBE_HOST: {type: string, default: 0.0.0.0}
COUNTERSIGN_PROBE_PORT: {type: integer, default: 8080}
COUNTERSIGN_LOG_FORMAT:
  type: string
  default: auto
  choices: [auto, json, console]
COUNTERSIGN_LOG_LEVEL:
  type: string
  default: info
  choices: [debug, info, warning, error]
COUNTERSIGN_LEASE_SECONDS:
  type: number
  default: 15.0
  restrictions: {exclusiveMinimum: 1}
COUNTERSIGN_PARALLEL:
  type: integer
  default: 32
  restrictions: {minimum: 1}
COUNTERSIGN_REQUEST_TIMEOUT:
  type: number
  default: 30.0
  restrictions: {exclusiveMinimum: 0}
COUNTERSIGN_SWEEP_SECONDS:
  type: number
  default: 60.0
  restrictions: {exclusiveMinimum: 0}
COUNTERSIGN_CHECK_HELPED: {type: boolean, default: true}
COUNTERSIGN_REVERT_CHECK_SECONDS:
  type: number
  default: 300.0
  restrictions: {exclusiveMinimum: 0}
COUNTERSIGN_OBSERVE_SECONDS:
  type: integer
  default: 120
  restrictions: {minimum: 0, maximum: 3600}
COUNTERSIGN_REVERT_WATCH_SECONDS:
  type: number
  default: 20.0
  restrictions: {minimum: 0}
COUNTERSIGN_KEEP_OLD_VALUES_SECONDS:
  type: integer
  default: 604800
  restrictions: {minimum: 0, maximum: 31622400}
COUNTERSIGN_NOTIFICATIONS: {type: string or null}
COUNTERSIGN_PROMETHEUS_URL: {type: string or null}
COUNTERSIGN_PROMETHEUS_USERNAME: {type: string or null}
COUNTERSIGN_PROMETHEUS_PASSWORD: {type: string or null}
COUNTERSIGN_PROMETHEUS_TOKEN_FILE: {type: string or null}
COUNTERSIGN_PROMETHEUS_CA_FILE: {type: string or null}
COUNTERSIGN_STORE: {type: string, default: configmap}
COUNTERSIGN_STORE_URL: {type: string or null}
COUNTERSIGN_LOCALE:
  type: string
  default: en
  choices: [en, zh-TW]
COUNTERSIGN_TIME_ZONE: {type: string, default: UTC}
COUNTERSIGN_KNOWLEDGE_SHARDS:
  type: integer
  default: 32
  restrictions: {minimum: 1, maximum: 64}
COUNTERSIGN_KNOWLEDGE_ENTRIES:
  type: integer or null
  restrictions: {minimum: 64}
COUNTERSIGN_SERVER_URL: {type: string}
COUNTERSIGN_SERVER_ISSUER: {type: string}
COUNTERSIGN_SERVER_DISCOVERY_URL: {type: string or null}
COUNTERSIGN_SERVER_CLIENT_ID: {type: string}
COUNTERSIGN_SERVER_CLIENT_SECRET: {type: string or null}
COUNTERSIGN_SERVER_SCOPES: {type: string, default: openid email groups}
COUNTERSIGN_SERVER_LOGOUT_URL:
  type: string or null
  restrictions: {pattern: '^https?://\S+$'}
COUNTERSIGN_SERVER_SESSION_KEY:
  type: string
  restrictions: {minLength: 32}
COUNTERSIGN_SERVER_HOST: {type: string, default: 0.0.0.0}
COUNTERSIGN_SERVER_PORT: {type: integer, default: 8080}
COUNTERSIGN_SERVER_MCP: {type: boolean}
COUNTERSIGN_SERVER_ALERTS: {type: boolean}
COUNTERSIGN_SERVER_ALERT_NAMESPACE: {type: string, default: namespace}
COUNTERSIGN_SERVER_ALERT_CATEGORY: {type: string, default: category}
COUNTERSIGN_SERVER_ALERT_SERVICES: {type: string, default: deployment statefulset daemonset container}
COUNTERSIGN_SERVER_IDENTITY:
  type: string
  default: token
  choices: [token, impersonation]
COUNTERSIGN_SERVER_TOKEN:
  type: string
  default: id
  choices: [id, access]
COUNTERSIGN_SERVER_USERNAME_CLAIM: {type: string or null}
COUNTERSIGN_SERVER_USERNAME_PREFIX: {type: string or null}
COUNTERSIGN_SERVER_GROUPS_CLAIM: {type: string, default: groups}
COUNTERSIGN_SERVER_GROUPS_PREFIX: {type: string}
