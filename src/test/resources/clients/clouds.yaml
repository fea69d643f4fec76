oci:
  compartmentId: shop
  queues:
    - {displayName: orders, capabilities: [{type: CONSUMER_GROUPS}], consumerGroups: [{displayName: billing}]}
mns:
  queues:
    - name: mails
