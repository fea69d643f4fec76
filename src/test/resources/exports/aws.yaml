sqs:
  queues:
    - name: dead
      region: eu-central-1
      KmsMasterKeyId: alias/aws/sqs
    - name: orders
      region: eu-central-1
      VisibilityTimeout: 45
      Policy: '{"Statement":[{"Effect":"Allow","Principal":"*","Action":"sqs:SendMessage","Resource":"*","Condition":{"StringEquals":{"aws:SourceArn":"arn:aws:sns:eu-central-1:000000000000:events","aws:SourceAccount":"000000000000"}}}]}'
      deadLetterQueue:
        name: dead
        maxReceiveCount: 3
      tags:
        cost: '1e3'
        team: shop
        é: ''
    - name: orders
    - name: orphan
      region: eu-central-1
    - name: pay.fifo
      region: eu-central-1
      FifoQueue: true
      ContentBasedDeduplication: true
lambda:
  functions:
    - name: bill
      region: eu-central-1
      endpoint: http://x:1
      Timeout: 9
      triggers:
        - queue: orders
          Enabled: false
          BatchSize: 20
          MaximumBatchingWindowInSeconds: 2
          FunctionResponseTypes:
            - ReportBatchItemFailures
          FilterCriteria:
            Filters:
              - Pattern: '{"body":["a"]}'
          ScalingConfig:
            MaximumConcurrency: 2
          Tags:
            team: shop
sns:
  topics:
    - name: events
      region: eu-central-1
      DisplayName: '007'
      SignatureVersion: 2
      subscriptions:
        - Protocol: lambda
          Endpoint: arn:aws:lambda:eu-central-1:000000000000:function:audit
        - queue: orders
          RawMessageDelivery: true
          FilterPolicyScope: MessageBody
          FilterPolicy: '{"kind":["paid"]}'
          deadLetterQueue: dead
    - name: pay.fifo
      region: eu-central-1
      FifoTopic: true
      FifoThroughputScope: MessageGroup
