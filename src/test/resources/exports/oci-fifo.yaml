oci:
  queues:
    - displayName: orders
      compartmentId: shop
      queueType: FIFO
      fifoConfig:
        deduplicationWindowSeconds: 600
        isContentBasedDedupEnabled: true
    - displayName: orders (2)
      compartmentId: shop
      queueType: FIFO
