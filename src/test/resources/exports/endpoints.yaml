sqs:
  queues:
    - name: orders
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
sns:
  topics:
    - name: events
      subscriptions:
        - Protocol: https
          Endpoint: https://localhost:1/hook
          RawMessageDelivery: true
        - Protocol: https
          Endpoint: https://localhost:1/hook?subscription=2
mns:
  topics:
    - name: events
      subscriptions:
        - name: hook
          Endpoint: http://localhost:1/hook
