mns:
  queues:
    - name: dead
      region: cn-hangzhou
      QueueType: fifo
    - name: failing
      region: cn-hangzhou
      QueueType: fifo
      DlqPolicy:
        DeadLetterTargetQueue: dead
        MaxReceiveCount: 3
      tags:
        team: shop
    - name: orders
      VisibilityTimeout: 45
      PollingWaitSeconds: 5
      LoggingEnabled: true
  topics:
    - name: events
      MaximumMessageSize: 2048
      subscriptions:
        - name: to-orders
          Endpoint: acs:mns:cn-local:1234567890123456:queues/orders
          NotifyStrategy: EXPONENTIAL_DECAY_RETRY
          NotifyContentFormat: SIMPLIFIED
          FilterTag: paid
