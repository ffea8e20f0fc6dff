type: object
fields:
  enabled: {type: boolean, default: true}
  expiringSoon:
    type: string
    default: PT1H
    restrictions: &id001 {maxLength: 32, pattern: '^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$'}
  webPage: {type: string or null}
  channels:
    type: object
    restrictions: {maxProperties: 64}
  bots:
    type: object
    restrictions: {maxProperties: 64}
  routes:
    type: array
    items:
      type: object
      fields:
        channels:
          type: array
          items:
            type: string
            restrictions: {maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'}
          restrictions: {minItems: 1}
        namespaces:
          type: array
          items:
            type: string
            restrictions: {minLength: 1, maxLength: 253}
        risks:
          type: array
          items:
            type: string
            choices: [low, medium, high, critical]
        steps:
          type: array
          items:
            type: string
            choices: [signature-wanted, decided, executed, stale, expiring-soon]
        phases:
          type: array
          items:
            type: string
            choices: [Pending, Approved, Executing, Succeeded, Failed, Denied, Expired, Cancelled]
        protection: {type: boolean or null}
        remindAfter:
          type: string or null
          restrictions: *id001
        mention:
          type: array
          items:
            type: string
            restrictions: {pattern: '^([SUW][A-Z0-9]{2,20}|@[A-Za-z0-9_]{1,32})$'}
          restrictions: {maxItems: 10}
      restrictions:
        required: [channels]
    restrictions: {minItems: 1, maxItems: 256}
  relayUser:
    type: string
    default: system:serviceaccount:countersign-system:countersign-relay
    restrictions: {minLength: 1}
restrictions:
  required: [routes]
