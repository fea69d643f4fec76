sqs:
  queues:
    - name: refunds
