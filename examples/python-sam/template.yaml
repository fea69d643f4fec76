AWSTemplateFormatVersion: '2010-09-09'
Transform: AWS::Serverless-2016-10-31
Description: Stores each order, and then sends one invoice for it

Globals:
  Function:
    Handler: app.lambda_handler
    Layers:
      - !Ref ShopLayer
    Runtime: python3.15
    Timeout: 20

Resources:
  Orders:
    Type: AWS::SQS::Queue

  StoredOrders:
    Type: AWS::SQS::Queue

  Invoices:
    Type: AWS::SQS::Queue

  OrderTable:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions:
        - AttributeName: id
          AttributeType: S
      KeySchema:
        - AttributeName: id
          KeyType: HASH

  ShopLayer:
    Type: AWS::Serverless::LayerVersion
    Properties:
      ContentUri: layer/

  Ordering:
    Type: AWS::Serverless::Function
    Properties:
      CodeUri: ordering/
      Environment:
        Variables:
          TABLE_NAME: !Ref OrderTable
          QUEUE_URL: !Ref StoredOrders
      Policies:
        - DynamoDBWritePolicy:
            TableName: !Ref OrderTable
        - SQSSendMessagePolicy:
            QueueName: !GetAtt StoredOrders.QueueName
      Events:
        Order:
          Type: SQS
          Properties:
            Queue: !GetAtt Orders.Arn

  Invoicing:
    Type: AWS::Serverless::Function
    Properties:
      CodeUri: invoicing/
      Environment:
        Variables:
          TABLE_NAME: !Ref OrderTable
          QUEUE_URL: !Ref Invoices
      Policies:
        - DynamoDBCrudPolicy:
            TableName: !Ref OrderTable
        - SQSSendMessagePolicy:
            QueueName: !GetAtt Invoices.QueueName
      Events:
        StoredOrder:
          Type: SQS
          Properties:
            Queue: !GetAtt StoredOrders.Arn
