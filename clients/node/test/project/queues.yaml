sqs:
  queues:
    - name: orders
    - name: orders-dead
oci:
  compartmentId: shop
  queues:
    - displayName: billing
mns:
  topics:
    - name: news
