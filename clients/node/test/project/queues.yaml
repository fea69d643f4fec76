sqs:
  queues:
    - name: orders
    - name: orders-dead
    - {name: payments.fifo, FifoQueue: true, ContentBasedDeduplication: true}
oci:
  compartmentId: shop
  queues:
    - displayName: billing
      capabilities: [{type: CONSUMER_GROUPS}]
      consumerGroups: [{displayName: audit}]
mns:
  queues:
    - name: mails
  topics:
    - name: news
