name: shop
sqs:
  queues:
    - name: orders
      deadLetterQueue: {name: orders-dead, maxReceiveCount: 3}
    - name: orders-dead
    - name: invoices
