Transform: AWS::Serverless-2016-10-31
Parameters:
  Stage: {Type: String}
Resources:
  News:
    Type: AWS::SNS::Topic
    Properties: {TopicName: !Sub 'news-${Stage}'}
  Orders1234ABCD:
    Type: AWS::SQS::Queue
    Properties: {QueueName: !Sub 'orders-${Stage}'}
  Jobs:
    Type: AWS::SQS::Queue
    Properties: {QueueName: jobs}
  Impostor:
    Type: AWS::SQS::Queue
    Properties: {QueueName: Jobs}
  Billing:
    Type: AWS::Serverless::Function
    Properties:
      Environment: {Variables: {QUEUE_URL: !Ref Orders1234ABCD, TABLE: !ImportValue table}}
      Events:
        Order: {Type: SQS, Properties: {Queue: !GetAtt Orders1234ABCD.Arn}}
        News: {Type: SNS, Properties: {Topic: !Ref News}}
  Nightly: {Type: AWS::Events::Rule, Properties: {Targets: [{Arn: !GetAtt Jobs.Arn}]}}
