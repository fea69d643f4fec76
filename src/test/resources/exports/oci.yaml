oci:
  queues:
    - displayName: bills
      compartmentId: ocid1.compartment.oc1..staging
      capabilities:
        - type: CONSUMER_GROUPS
          isPrimaryConsumerGroupEnabled: false
          primaryConsumerGroupDisplayName: archive
        - type: LARGE_MESSAGES
      consumerGroups:
        - displayName: audit
        - displayName: expenses
          filter: :type = "expense"
          isEnabled: false
          deadLetterQueueDeliveryCount: 3
    - displayName: orders
      compartmentId: ocid1.compartment.oc1..production
    - displayName: orders
      compartmentId: ocid1.compartment.oc1..staging
      retentionInSeconds: 3600
      visibilityInSeconds: 45
      timeoutInSeconds: 0
      deadLetterQueueDeliveryCount: 5
      channelConsumptionLimit: 50
      customEncryptionKeyId: ocid1.key.oc1..first
      freeformTags:
        temporary: 'true'
      definedTags:
        operations:
          cost: '42'
    - displayName: orders (2)
      compartmentId: ocid1.compartment.oc1..staging
