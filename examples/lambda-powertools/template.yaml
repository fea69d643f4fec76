AWSTemplateFormatVersion: '2010-09-09'
Transform: AWS::Serverless-2016-10-31
Description: Sends one invoice for each order that the shop publishes

Resources:
  ShopEvents:
    Type: AWS::SNS::Topic

  OrdersSubscription:
    Type: AWS::SNS::Subscription
    Properties:
      TopicArn: !Ref ShopEvents
      Protocol: sqs
      Endpoint: !GetAtt Orders.Arn
      RawMessageDelivery: true
      FilterPolicy:
        kind: [order]

  Orders:
    Type: AWS::SQS::Queue
    Properties:
      VisibilityTimeout: 30
      RedrivePolicy:
        deadLetterTargetArn: !GetAtt DeadOrders.Arn
        maxReceiveCount: 3

  OrdersPolicy:
    Type: AWS::SQS::QueuePolicy
    Properties:
      Queues: [!Ref Orders]
      PolicyDocument:
        Version: '2012-10-17'
        Statement:
          - Effect: Allow
            Principal:
              Service: sns.amazonaws.com
            Action: sqs:SendMessage
            Resource: !GetAtt Orders.Arn
            Condition:
              ArnEquals:
                aws:SourceArn: !Ref ShopEvents

  DeadOrders:
    Type: AWS::SQS::Queue

  Invoices:
    Type: AWS::SQS::Queue

  Invoicing:
    Type: AWS::Serverless::Function
    Properties:
      CodeUri: .
      Handler: invoicing.handler
      Runtime: nodejs26.x
      Timeout: 5
      Environment:
        Variables:
          INVOICES_URL: !Ref Invoices
      Policies:
        - SQSSendMessagePolicy:
            QueueName: !GetAtt Invoices.QueueName
      Events:
        Order:
          Type: SQS
          Properties:
            Queue: !GetAtt Orders.Arn
            BatchSize: 5
            FunctionResponseTypes: [ReportBatchItemFailures]
