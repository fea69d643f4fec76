# The project that scripts/serverless-offline.sh starts
service: orders
frameworkVersion: '3'

provider:
  name: aws
  runtime: nodejs24.x # the newest that serverless-offline 13 runs. Version 3 of the framework warns about it
  region: us-east-1

plugins:
  - serverless-offline-sqs
  - serverless-offline

custom:
  serverless-offline-sqs:
    autoCreate: true
    endpoint: ${env:ENDPOINT}
    region: us-east-1
    accessKeyId: test
    secretAccessKey: test

functions:
  consume:
    handler: handler.consume
    events:
      - sqs:
          arn: !GetAtt Orders.Arn
  failOnce:
    handler: handler.failOnce

resources:
  Resources:
    Orders:
      Type: AWS::SQS::Queue
      Properties:
        QueueName: ${env:QUEUE}
        VisibilityTimeout: 45
