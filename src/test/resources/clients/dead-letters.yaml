sqs:
  queues:
    - {name: orders, deadLetterQueue: {name: orders-dead, maxReceiveCount: 1}}
    - name: orders-dead
