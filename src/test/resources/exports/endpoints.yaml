sqs:
  queues:
    - name: orders
sns:
  topics:
    - name: events
      subscriptions:
        - Protocol: https
          Endpoint: https://localhost:1/hook?subscription=2
          RawMessageDelivery: true
        - Protocol: https
          Endpoint: https://localhost:1/hook
lambda:
  functions:
    - name: plain
      endpoint: http://localhost:1
      concurrency: 2
    - name: secret
      endpoint: http://localhost:1/****/invocations
    - name: undeclared
      endpoint: ''
      triggers:
        - queue: orders
mns:
  topics:
    - name: events
      subscriptions:
        - name: hook
          Endpoint: http://localhost:1/hook
