# Unit tests of the alerts in manifests/samples/prometheus.yaml, for `promtool test rules`.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
- name: No replica leads, or none is there.
  interval: 1m
  input_series:
  - {series: 'countersign_leading{pod="a"}', values: '1x9 0x20'}
  - {series: 'countersign_leading{pod="b"}', values: '0x9 _x20'}
  alert_rule_test:
  - {eval_time: 9m, alertname: CountersignDown}
  - eval_time: 16m
    alertname: CountersignDown
    exp_alerts:
    - exp_labels: {severity: critical}
      exp_annotations:
        summary: No operator is working, so nothing is planned, approved or executed.

- name: The other replica takes over within five minutes.
  interval: 1m
  input_series:
  - {series: 'countersign_leading{pod="a"}', values: '1x9 _x20'}
  - {series: 'countersign_leading{pod="b"}', values: '0x11 1x20'}
  alert_rule_test:
  - {eval_time: 25m, alertname: CountersignDown}

- name: Everything has been stopped for half an hour.
  interval: 1m
  input_series:
  - {series: 'countersign_blocking_policies{reason="Suspended", pod="a"}', values: '0 1x60'}
  - {series: 'countersign_blocking_policies{reason="PolicyInvalid", pod="a"}', values: '0x60'}
  alert_rule_test:
  - {eval_time: 20m, alertname: CountersignStopped}
  - eval_time: 40m
    alertname: CountersignStopped
    exp_alerts:
    - exp_labels: {severity: warning, reason: Suspended}
      exp_annotations:
        summary: 'A policy lets nothing start (Suspended): kubectl get approvalpolicies'

- name: No one answers a repair for 20 minutes, or another request for 40.
  interval: 1m
  input_series:
  - {series: 'countersign_approval_wait_seconds{namespace="shop", risk="high", unhealthy="true", pod="a"}', values: '0+60x20 stale'}
  - {series: 'countersign_approval_wait_seconds{namespace="mail", risk="low", unhealthy="false", pod="a"}', values: '0+60x40 stale'}
  alert_rule_test:
  - {eval_time: 15m, alertname: CountersignRepairWaits}
  - eval_time: 16m
    alertname: CountersignRepairWaits
    exp_alerts:
    - exp_labels: {severity: critical, namespace: shop, risk: high}
      exp_annotations: &repair
        summary: 'A request for an unhealthy workload has lacked approvals for 15 minutes: kubectl get approvals -n shop'
  - {eval_time: 23m, alertname: CountersignRepairWaits}
  - {eval_time: 30m, alertname: CountersignRequestWaits}
  - eval_time: 31m
    alertname: CountersignRequestWaits
    exp_alerts:
    - exp_labels: {severity: warning, namespace: mail, risk: low}
      exp_annotations: &request
        summary: 'A request has lacked approvals for 30 minutes: kubectl get approvals -n mail'
  - {eval_time: 43m, alertname: CountersignRequestWaits}

- name: A repair has one alert, which lasts while the leader changes.
  interval: 1m
  input_series:
  - {series: 'countersign_approval_wait_seconds{namespace="shop", risk="high", unhealthy="true", pod="a"}', values: '0+60x40 stale'}
  - {series: 'countersign_approval_wait_seconds{namespace="shop", risk="high", unhealthy="true", pod="b"}', values: '_x42 2520+60x10'}
  alert_rule_test:
  - eval_time: 41m
    alertname: CountersignRepairWaits
    exp_alerts: &one
    - {exp_labels: {severity: critical, namespace: shop, risk: high}, exp_annotations: *repair}
  - {eval_time: 42m, alertname: CountersignRepairWaits, exp_alerts: *one}
  - {eval_time: 45m, alertname: CountersignRequestWaits}

- name: An approved request waits for its time.
  interval: 1h
  input_series:
  - {series: 'countersign_oldest_pending_seconds{pod="a"}', values: '0+3600x6'}
  alert_rule_test:
  - {eval_time: 5h, alertname: CountersignRequestWaits}

- name: A review is overdue until it is written.
  interval: 1m
  input_series:
  - {series: 'countersign_overdue_reviews{namespace="shop", pod="a"}', values: '_x10 1x10 stale'}
  alert_rule_test:
  - {eval_time: 9m, alertname: CountersignReviewOverdue}
  - eval_time: 10m
    alertname: CountersignReviewOverdue
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop}
      exp_annotations: &review
        summary: 'The review of a break-glass approval is overdue: kubectl countersign list --to-sign -n shop'
  - {eval_time: 23m, alertname: CountersignReviewOverdue}

- name: Evaluated centrally, an unanswered request names its cluster.
  interval: 1m
  input_series:
  - {series: 'countersign_approval_wait_seconds{cluster="eu", namespace="shop", risk="high", unhealthy="true"}', values: '0+60x40'}
  - {series: 'countersign_approval_wait_seconds{cluster="us", namespace="shop", risk="high", unhealthy="true"}', values: '_x30 0+60x10'}
  - {series: 'countersign_approval_wait_seconds{cluster="us", namespace="mail", risk="low", unhealthy="false"}', values: '0+60x40'}
  - {series: 'countersign_overdue_reviews{cluster="eu", namespace="shop"}', values: '1x40'}
  - {series: 'countersign_overdue_reviews{cluster="us", namespace="shop"}', values: '2x40'}
  alert_rule_test:
  - eval_time: 35m
    alertname: CountersignRepairWaits
    exp_alerts:
    - {exp_labels: {severity: critical, cluster: eu, namespace: shop, risk: high}, exp_annotations: *repair}
  - eval_time: 35m
    alertname: CountersignRequestWaits
    exp_alerts:
    - {exp_labels: {severity: warning, cluster: us, namespace: mail, risk: low}, exp_annotations: *request}
  - eval_time: 35m
    alertname: CountersignReviewOverdue
    exp_alerts:
    - {exp_labels: {severity: warning, cluster: eu, namespace: shop}, exp_annotations: *review}
    - {exp_labels: {severity: warning, cluster: us, namespace: shop}, exp_annotations: *review}

- name: Knowledge entries cannot be written.
  interval: 1m
  input_series:
  - {series: 'countersign_failed_effects_total{effect="knowledge", pod="a"}', values: '_x10 1+1x30'}
  - {series: 'countersign_failed_effects_total{effect="event", pod="a"}', values: '_x10 1x30'}
  alert_rule_test:
  - {eval_time: 11m, alertname: CountersignFollowUpFails}
  - eval_time: 25m
    alertname: CountersignFollowUpFails
    exp_alerts:
    - exp_labels: {severity: warning, effect: knowledge}
      exp_annotations:
        summary: Knowledge entries, Events or messages fail again and again (knowledge).

- name: A single message was lost, the first one ever.
  interval: 1m
  input_series:
  - {series: 'countersign_notifications_total{channel="sre", result="dead", pod="a"}', values: '_x10 1x200'}
  - {series: 'countersign_notifications_total{channel="owners", result="delivered", pod="a"}', values: '_x10 1+1x200'}
  alert_rule_test:
  - eval_time: 15m
    alertname: CountersignMessageLost
    exp_alerts:
    - exp_labels: {severity: warning, channel: sre}
      exp_annotations:
        summary: Messages to sre were given up. The operator's log says why.
  - {eval_time: 2h, alertname: CountersignMessageLost}

- name: A bot's token is revoked, and another channel fails briefly.
  interval: 1m
  input_series:
  - {series: 'countersign_notification_channel_failing{channel="sre", pod="a"}', values: '0x9 1x20 0x10'}
  - {series: 'countersign_notification_channel_failing{channel="owners", pod="a"}', values: '0x9 1x2 0x30'}
  alert_rule_test:
  - {eval_time: 12m, alertname: CountersignChannelFails}
  - eval_time: 16m
    alertname: CountersignChannelFails
    exp_alerts:
    - exp_labels: {severity: warning, channel: sre}
      exp_annotations:
        summary: 'Messages to sre fail, so requests can go unnoticed: kubectl countersign status'
  - {eval_time: 35m, alertname: CountersignChannelFails}

- name: The relay loses the connection of one bot, and is then scaled to zero.
  interval: 1m
  input_series:
  - {series: 'countersign_chat_approvals{bot="sre", pod="a"}', values: '1x60'}
  - {series: 'countersign_chat_approvals{bot="shop", pod="a"}', values: '1x60'}
  - {series: 'countersign_relay_connected{bot="sre", pod="r"}', values: '1x9 0x19 stale'}
  - {series: 'countersign_relay_connected{bot="shop", pod="r"}', values: '1x29 stale'}
  alert_rule_test:
  - {eval_time: 9m, alertname: CountersignRelayDown}
  - eval_time: 20m
    alertname: CountersignRelayDown
    exp_alerts:
    - &sre
      exp_labels: {severity: warning, bot: sre}
      exp_annotations:
        summary: 'No relay answers the buttons of sre: kubectl countersign status'
  - eval_time: 40m
    alertname: CountersignRelayDown
    exp_alerts:
    - *sre
    - exp_labels: {severity: warning, bot: shop}
      exp_annotations:
        summary: 'No relay answers the buttons of shop: kubectl countersign status'

- name: The stored requests are too large, as only the leader knows.
  interval: 1m
  input_series:
  - {series: 'countersign_stored_requests_bytes{pod="a"}', values: '419430400x9 419430401x80'}
  - {series: 'countersign_stored_requests_bytes{pod="b"}', values: 'NaN+0x90'}
  alert_rule_test:
  - {eval_time: 65m, alertname: CountersignManyRequests}
  - eval_time: 75m
    alertname: CountersignManyRequests
    exp_alerts:
    - exp_labels: {severity: warning}
      exp_annotations:
        summary: 'etcd holds more than 400 MiB of requests. For the cause, run: kubectl countersign status'

- name: No operator was ever scraped.
  alert_rule_test:
  - eval_time: 6m
    alertname: CountersignDown
    exp_alerts:
    - exp_labels: {severity: critical}
      exp_annotations: &down
        summary: No operator is working, so nothing is planned, approved or executed.

- name: Evaluated centrally, a healthy cluster hides neither one without a leader nor one without pods.
  interval: 1m
  input_series:
  - {series: 'countersign_leading{cluster="eu", pod="a"}', values: '1x30'}
  - {series: 'countersign_leading{cluster="eu", pod="b"}', values: '0x30'}
  - {series: 'countersign_leading{cluster="us", pod="a"}', values: '1x9 0x20'}
  - {series: 'countersign_leading{cluster="asia", pod="a"}', values: '1x9 stale'}
  alert_rule_test:
  - {eval_time: 9m, alertname: CountersignDown}
  - eval_time: 25m
    alertname: CountersignDown
    exp_alerts:
    - {exp_labels: {severity: critical, cluster: us}, exp_annotations: *down}
    - {exp_labels: {severity: critical, cluster: asia}, exp_annotations: *down}

- name: Evaluated centrally, the relays and failures of different clusters do not count together.
  interval: 1m
  input_series:
  - {series: 'countersign_chat_approvals{cluster="eu", bot="sre"}', values: '1x30'}
  - {series: 'countersign_chat_approvals{cluster="us", bot="sre"}', values: '1x30'}
  - {series: 'countersign_relay_connected{cluster="eu", bot="sre"}', values: '1x30'}
  - {series: 'countersign_failed_effects_total{cluster="eu", effect="event"}', values: '0x9 2x20'}
  - {series: 'countersign_failed_effects_total{cluster="us", effect="event"}', values: '0x9 2x20'}
  alert_rule_test:
  - {eval_time: 25m, alertname: CountersignFollowUpFails}
  - eval_time: 25m
    alertname: CountersignRelayDown
    exp_alerts:
    - exp_labels: {severity: warning, cluster: us, bot: sre}
      exp_annotations:
        summary: 'No relay answers the buttons of sre: kubectl countersign status'
