sqs:
  queues:
    - name: orders
    - name: invoices
