name: shop
sqs:
  queues:
    - name: orders
      VisibilityTimeout: 5
      deadLetterQueue: {name: orders-dead, maxReceiveCount: 2}
    - name: orders-dead

lambda:
  functions:
    - name: billing
      endpoint: http://billing:8080/2015-03-31/functions/function/invocations
      triggers:
        - {queue: orders, BatchSize: 5, FunctionResponseTypes: [ReportBatchItemFailures]}
