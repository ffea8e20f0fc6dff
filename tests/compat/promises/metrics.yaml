countersign_decisions:
  type: counter
  labels: [decision]
countersign_execution_seconds:
  type: histogram
  labels: [operation, phase]
countersign_outcomes:
  type: counter
  labels: [phase, health]
countersign_retries:
  type: counter
  labels: [operation]
countersign_failed_effects:
  type: counter
  labels: [effect]
countersign_notifications:
  type: counter
  labels: [channel, result]
countersign_notification_channel_failing:
  type: gauge
  labels: [channel]
countersign_chat_approvals:
  type: gauge
  labels: [bot]
countersign_leading:
  type: gauge
  labels: []
countersign_pending_requests:
  type: gauge
  labels: []
countersign_oldest_pending_seconds:
  type: gauge
  labels: []
countersign_approval_wait_seconds:
  type: gauge
  labels: [namespace, risk, unhealthy]
countersign_overdue_reviews:
  type: gauge
  labels: [namespace]
countersign_stored_requests:
  type: gauge
  labels: []
countersign_stored_requests_bytes:
  type: gauge
  labels: []
countersign_blocking_policies:
  type: gauge
  labels: [reason]
