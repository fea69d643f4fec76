sqs:
  queues:
    - name: orders
    - name: orders-dead
    - {name: payments.fifo, FifoQueue: true, ContentBasedDeduplication: true}
oci:
  compartmentId: shop
  queues:
    - displayName: billing
mns:
  topics:
    - name: news
