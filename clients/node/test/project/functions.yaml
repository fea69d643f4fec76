Transform: AWS::Serverless-2016-10-31
Globals: {Function: {Timeout: 600}}
Resources:
  A: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 600}}
  B: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 600}}
  C: {Type: AWS::SQS::Queue}
  OutA: {Type: AWS::SQS::Queue}
  OutB: {Type: AWS::SQS::Queue}
  First:
    Type: AWS::Serverless::Function
    Properties:
      Environment:
        Variables:
          QUEUE_URL: !Ref OutA
          ONLY_FIRST: first
          TOKEN: '{{resolve:secretsmanager:x}}'
          AWS_ENDPOINT_URL_SQS: http://127.0.0.1:1
          AWS_PROFILE: production
      Events: {Job: {Type: SQS, Properties: {Queue: !GetAtt A.Arn}}}
  Second:
    Type: AWS::Serverless::Function
    Properties:
      Environment: {Variables: {QUEUE_URL: !Ref OutB}}
      Events: {Job: {Type: SQS, Properties: {Queue: !GetAtt B.Arn, FunctionResponseTypes: [ReportBatchItemFailures]}}}
  Slow:
    Type: AWS::Serverless::Function
    Properties:
      Timeout: 1
      Environment: !ImportValue environment
      Events: {Job: {Type: SQS, Properties: {Queue: !GetAtt C.Arn}}}
