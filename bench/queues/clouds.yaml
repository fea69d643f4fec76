oci:
  compartmentId: shop
  queues:
    - displayName: orders
mns:
  queues:
    - name: orders
