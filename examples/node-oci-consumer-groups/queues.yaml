name: shop
oci:
  compartmentId: shop
  queues:
    - displayName: orders
      capabilities:
        - {type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: false}
      consumerGroups:
        - {displayName: billing, deadLetterQueueDeliveryCount: 3}
        - {displayName: review, filter: ':amount >= 1000'}
    - displayName: invoices
