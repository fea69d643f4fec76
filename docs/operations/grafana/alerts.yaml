# Prometheus alerting rules. docs/operations/troubleshooting.md explains what to do about each alert.
groups:
  - name: polyqueue
    rules:
      - alert: PolyqueueDown
        expr: up{job="polyqueue"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Polyqueue server {{ $labels.instance }} is not responding

      - alert: PolyqueueDatabaseUnavailable
        expr: polyqueue_database_available == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: The database for {{ $labels.instance }} cannot store messages

      - alert: PolyqueueWriterStalled
        expr: polyqueue_batch_stalled_seconds > 5
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} is stalled waiting for the database ({{ $labels.executor }})'

      - alert: PolyqueueServerErrors
        expr: |
          sum by (instance, api, action) (rate(polyqueue_requests_seconds_count{outcome="server_error"}[5m]))
            / sum by (instance, api, action) (rate(polyqueue_requests_seconds_count[5m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value | humanizePercentage }} of {{ $labels.action }} requests are failing on {{ $labels.instance }}'

      - alert: PolyqueueRequestsSlow
        # Receives are excluded because they wait for messages
        expr: |
          histogram_quantile(0.99, sum by (le, instance, api, action) (
            rate(polyqueue_requests_seconds_bucket{action!~"ReceiveMessage|BatchReceiveMessage|GetMessages"}[5m]))) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The p99 latency of {{ $labels.action }} is {{ $value | humanizeDuration }} on {{ $labels.instance }}

      - alert: PolyqueueRequestsRefused
        expr: sum by (instance, executor) (increase(polyqueue_batch_refused_requests_total[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} is throttling requests because its database cannot keep up ({{ $labels.executor }})'

      - alert: PolyqueueRequestsDenied
        expr: sum by (instance, api) (increase(polyqueue_requests_seconds_count{outcome="denied"}[10m])) > 20
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanize }} requests to {{ $labels.instance }} were denied ({{ $labels.api }})'

      - alert: PolyqueueCertificateExpires
        expr: ssl_chain_expiry_seconds{source="keystore"} < 7 * 86400
        labels: {severity: critical}
        annotations:
          summary: The TLS certificate for {{ $labels.instance }} expires in {{ $value | humanizeDuration }}

      - alert: PolyqueueOldTransaction
        expr: max(polyqueue_database_oldest_xmin_age) > 100000
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: A transaction or a replication slot holds back vacuum by {{ $value | humanize }} transactions

      - alert: PolyqueueMemoryLow
        expr: max by (instance) (jvm_gc_overhead) > 0.2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time on garbage collection'

      - alert: PolyqueueMessagesOld
        # Adjust both thresholds to your workload. Dead-letter queues are excluded by name
        expr: |
          max by (api, account, region, queue, queue_name, consumer_group, consumer_group_name) (
            polyqueue_consumer_group_oldest_message_age_seconds{queue_name!~"(?i).*(dlq|dead).*"}) > 3600
          or on (api, account, region, queue)
          max by (api, account, region, queue) (polyqueue_queue_oldest_message_age_seconds)
            * on (api, account, region, queue) group_left (queue_name)
              topk by (api, account, region, queue) (1, polyqueue_queue_info{queue_name!~"(?i).*(dlq|dead).*"}) > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            A message has been in queue {{ $labels.queue_name }}
            {{- with $labels.consumer_group_name }} (consumer group {{ . }}){{ end }} for {{ $value | humanizeDuration }}

      - alert: PolyqueueDeadLetters
        expr: |
          max by (api, account, region, queue) (polyqueue_queue_dead_letters)
            * on (api, account, region, queue) group_left (queue_name)
              topk by (api, account, region, queue) (1, last_over_time(polyqueue_queue_info[10m])) > 0
        keep_firing_for: 2m # across a restart, which leaves a gap in the gauge
        labels: {severity: warning}
        annotations:
          summary: Queue {{ $labels.queue_name }} holds {{ $value | humanize }} dead letters

      - alert: PolyqueueLateDeletes
        expr: |
          sum by (api, account, region, queue) (rate(polyqueue_deleted_late_messages_total[10m]))
            * on (api, account, region, queue) group_left (queue_name)
              topk by (api, account, region, queue) (1, last_over_time(polyqueue_queue_info[10m])) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: Consumers of queue {{ $labels.queue_name }} keep outlasting the visibility timeout

      - alert: PolyqueueMessagesExpired
        expr: |
          sum by (api, account, region, queue) (increase(polyqueue_expired_messages_total[10m]))
            * on (api, account, region, queue) group_left (queue_name)
              topk by (api, account, region, queue) (1, last_over_time(polyqueue_queue_info[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: '{{ $value | humanize }} messages in queue {{ $labels.queue_name }} expired before they were processed'

      - alert: PolyqueueArchiveShortened
        expr: max(polyqueue_archive_shortened) > 0
        keep_firing_for: 2m # across a restart, which leaves a gap in the gauge
        labels: {severity: warning}
        annotations:
          summary: 'Archives that are shorter than their period, for lack of room: {{ $value }}'

      - alert: PolyqueuePushesDropped
        expr: sum by (api, account, region, topic) (increase(polyqueue_topic_pushes_total{outcome="dropped"}[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanize }} messages from topic {{ $labels.topic }} could not be delivered to a subscriber'

      - alert: PolyqueueFunctionUnreachable
        # The range must exceed 5 minutes, the longest that a topic waits between attempts
        expr: |
          sum by (instance, account, region, function) (
              rate(polyqueue_function_invocations_seconds_count{outcome=~"not_reached|unknown_function"}[6m])) > 0
            unless sum by (instance, account, region, function) (
              rate(polyqueue_function_invocations_seconds_count{outcome=~"success|function_error|endpoint_error"}[6m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} cannot reach function {{ $labels.function }}'
