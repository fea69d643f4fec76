# Prometheus alerting rules. Each alert has a section in docs/operations/operating.md that says what to do.
groups:
  - name: polyqueue
    rules:
      - alert: PolyqueueDown
        expr: up{job="polyqueue"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The Polyqueue server {{ $labels.instance }} does not respond

      - alert: PolyqueueDatabaseUnavailable
        expr: polyqueue_database_available == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: The database of {{ $labels.instance }} does not store messages

      - alert: PolyqueueWriterStalled
        expr: polyqueue_batch_stalled_seconds > 5
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} makes no progress in storing messages ({{ $labels.executor }})'

      - alert: PolyqueueServerErrors
        expr: |
          sum by (instance, api, action) (rate(polyqueue_requests_seconds_count{outcome="server_error"}[5m]))
            / sum by (instance, api, action) (rate(polyqueue_requests_seconds_count[5m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value | humanizePercentage }} of {{ $labels.action }} requests fail on {{ $labels.instance }}'

      - alert: PolyqueueRequestsSlow
        # Receives wait for messages, so they are left out
        expr: |
          histogram_quantile(0.99, sum by (le, instance, api, action) (
            rate(polyqueue_requests_seconds_bucket{action!~"ReceiveMessage|BatchReceiveMessage|GetMessages"}[5m]))) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: One of 100 {{ $labels.action }} requests takes more than {{ $value | humanizeDuration }} on {{ $labels.instance }}

      - alert: PolyqueueRequestsRefused
        expr: sum by (instance, executor) (increase(polyqueue_batch_refused_requests_total[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} refuses requests, because its database is slower than its clients ({{ $labels.executor }})'

      - alert: PolyqueueRequestsDenied
        expr: sum by (instance, api) (increase(polyqueue_requests_seconds_count{outcome="denied"}[10m])) > 20
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanize }} requests to {{ $labels.instance }} were not allowed ({{ $labels.api }})'

      - alert: PolyqueueCertificateExpires
        expr: ssl_chain_expiry_seconds{source="keystore"} < 7 * 86400
        labels: {severity: critical}
        annotations:
          summary: The TLS certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}

      - alert: PolyqueueOldTransaction
        expr: max(polyqueue_database_oldest_transaction_age_seconds) > 1800
        labels: {severity: warning}
        annotations:
          summary: A transaction in the database has been open for {{ $value | humanizeDuration }}

      - alert: PolyqueueMemoryLow
        expr: max by (instance) (jvm_gc_overhead) > 0.2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time on garbage collection'

      - alert: PolyqueueMessagesOld
        # Choose how long your messages may wait. Dead-letter queues are left out by their name
        expr: |
          max by (api, account, region, queue) (
            polyqueue_queue_oldest_message_age_seconds{queue!~"(?i).*(dlq|dead).*"}) > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A message has been in the queue {{ $labels.queue }} for {{ $value | humanizeDuration }}

      - alert: PolyqueueDeadLetters
        expr: sum by (api, account, region, queue) (increase(polyqueue_dead_lettered_messages_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: Consumers of {{ $labels.queue }} have failed with {{ $value | humanize }} messages

      - alert: PolyqueueMessagesExpired
        expr: sum by (api, account, region, queue) (increase(polyqueue_expired_messages_total[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: '{{ $value | humanize }} messages of {{ $labels.queue }} were deleted unread, after their retention period'

      - alert: PolyqueuePushesDropped
        expr: sum by (api, account, region, topic) (increase(polyqueue_topic_pushes_total{outcome="dropped"}[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanize }} messages of the topic {{ $labels.topic }} could not be delivered to a subscriber'

      - alert: PolyqueueFunctionUnreachable
        # A topic pauses for up to 5 minutes between attempts, so the range is longer than that
        expr: |
          sum by (instance, account, region, function) (
              rate(polyqueue_function_invocations_seconds_count{outcome=~"not_reached|unknown_function"}[6m])) > 0
            unless sum by (instance, account, region, function) (
              rate(polyqueue_function_invocations_seconds_count{outcome=~"success|function_error"}[6m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} cannot reach the function {{ $labels.function }}'
