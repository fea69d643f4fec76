sqs:
  queues:
    - name: orders
    - name: orders-dead
oci:
  queues:
    - displayName: billing
mns:
  topics:
    - name: news
