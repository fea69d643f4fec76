sqs:
  queues:
    - name: orders
      deadLetterQueue: {name: orders-dead, maxReceiveCount: 3}
    - name: orders-dead
    - name: other-0
    - name: other-1
    - name: other-2
    - name: other-3
    - name: other-4
    - name: other-5
    - name: other-6
    - name: other-7
    - name: other-8
    - name: other-9
    - name: other-10
    - name: other-11
    - name: other-12
    - name: other-13
    - name: other-14
    - name: other-15
    - name: other-16
    - name: other-17
sns:
  topics:
    - name: events
      subscriptions:
        - queue: other-0
        - queue: other-1
        - queue: other-2
        - queue: other-3
        - queue: other-4
        - queue: other-5
        - queue: other-6
        - queue: other-7
        - queue: other-8
        - queue: other-9
