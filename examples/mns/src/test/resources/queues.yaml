mns:
  queues:
    - name: orders
    - name: orders-dead
    - name: invoices
