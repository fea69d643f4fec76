sqs:
  queues:
    - name: billing
      Policy: # on AWS, a topic cannot deliver without one
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal: {Service: sns.amazonaws.com}
            Action: sqs:SendMessage
            Resource: "*"
            Condition: {ArnLike: {"aws:SourceArn": "arn:aws:sns:*:*:orders"}} # in production, name your account
    - name: shipping
      Policy:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal: {Service: sns.amazonaws.com}
            Action: sqs:SendMessage
            Resource: "*"
            Condition: {ArnLike: {"aws:SourceArn": "arn:aws:sns:*:*:orders"}}
    - name: invoices
    - name: labels
sns:
  topics:
    - name: orders
      subscriptions:
        - queue: billing
          RawMessageDelivery: true
        - queue: shipping
          FilterPolicy: {delivery: [parcel]}
