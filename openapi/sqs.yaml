# The SQS API of Polyqueue. All actions are a POST to the root and differ only in a header, so each path item has its own
# URL fragment, which browsers do not send. The examples can be tried in this order.
openapi: 3.1.0
info:
  title: Polyqueue as Amazon SQS
  version: "2012-11-05"
  summary: All 23 Amazon SQS actions, in the JSON protocol.
  description: |
    You can run the examples from top to bottom. Swagger UI replaces placeholders such as
    `receipt-handle-of-a-message` with the handles from earlier responses, unless you type your own values.

    * **Credentials** are checked only if the server has keys configured. In that case, every request must be signed. A
      12-digit access key ID selects the account with that number. All other callers use the server's default account,
      `000000000000`. The signature's scope determines the region.
    * **Queues** are identified by URL or by name alone. Only the account and the queue name in a URL are used.
    * **Protocols.** This document describes the JSON protocol. The query protocol (XML) that older clients use works at
      the same addresses. Both protocols also work at a queue's own URL.
    * **Headers.** Every response includes `x-amzn-RequestId`. Errors also include `x-amzn-query-error`, which holds the
      code that clients display.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
externalDocs:
  description: Amazon SQS API Reference
  url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/Welcome.html
servers:
  - url: ..
    description: The server that served this page
x-placeholders:
  receipt-handle-of-a-message:
    - {operation: ReceiveMessage, pointer: /Messages/0/ReceiptHandle}
  receipt-handle-of-another-message:
    - {operation: ReceiveMessage, pointer: /Messages/1/ReceiptHandle}
    - {operation: ReceiveMessage, pointer: /Messages/0/ReceiptHandle}
  handle-of-a-move-task:
    - {operation: StartMessageMoveTask, pointer: /TaskHandle}
security:
  - {}
  - signature: []
tags:
  - name: Queues
    description: Create, find and configure queues
  - name: Access and tags
    description: Policies are enforced only if the server requires signed requests
  - name: Messages
    description: Send, receive and delete messages
  - name: Dead letters
    description: >-
      Find a dead-letter queue's source queues, and move its messages back. First run the dead-letter examples under
      *CreateQueue*, *SetQueueAttributes* and *SendMessageBatch*. The example task moves one message per second, so send
      that batch a few times if you want time to cancel it
  - name: Cleaning up
    description: Delete messages and queues

paths:
  '/#X-Amz-Target=AmazonSQS.CreateQueue':
    post:
      operationId: CreateQueue
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_CreateQueue.html
      tags: [Queues]
      summary: Create a queue
      description: >-
        If the queue already exists with the same attributes and tags, returns its URL. If they differ, fails with
        `QueueNameExists`.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.CreateQueue]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueName]
              properties:
                QueueName: {$ref: '#/components/schemas/QueueName'}
                Attributes: {$ref: '#/components/schemas/SettableAttributes'}
                tags: {$ref: '#/components/schemas/Tags'}
            examples:
              standard:
                summary: A standard queue
                value: {QueueName: orders}
              dead-letter:
                summary: A dead-letter queue
                value: {QueueName: orders-dead}
              fifo:
                summary: A FIFO queue, with attributes and tags
                value:
                  QueueName: orders.fifo
                  Attributes: {FifoQueue: 'true', ContentBasedDeduplication: 'true'}
                  tags: {team: billing}
              refused-name:
                summary: 'Refused: space in the name'
                value: {QueueName: my orders}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema: {$ref: '#/components/schemas/QueueUrlResult'}
              example: {QueueUrl: http://localhost:9324/000000000000/orders}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueNameExists
                          - com.amazonaws.sqs#QueueDeletedRecently
                          - com.amazonaws.sqs#InvalidAttributeName
                          - com.amazonaws.sqs#InvalidAttributeValue
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/OverLimit'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.GetQueueUrl':
    post:
      operationId: GetQueueUrl
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_GetQueueUrl.html
      tags: [Queues]
      summary: Get a queue's URL
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.GetQueueUrl]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueName]
              properties:
                QueueName: {$ref: '#/components/schemas/QueueName'}
                QueueOwnerAWSAccountId:
                  description: 'Default: the caller''s account'
                  $ref: '#/components/schemas/Account'
            examples:
              known:
                summary: An existing queue
                value: {QueueName: orders}
              refused-unknown:
                summary: 'Refused: no such queue'
                value: {QueueName: nowhere}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema: {$ref: '#/components/schemas/QueueUrlResult'}
              example: {QueueUrl: http://localhost:9324/000000000000/orders}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.ListQueues':
    post:
      operationId: ListQueues
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_ListQueues.html
      tags: [Queues]
      summary: List queues
      description: >-
        Returns the queues in the caller's account and region, sorted by name. `NextToken` is present only if you set
        `MaxResults` and there are more queues.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.ListQueues]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              properties:
                QueueNamePrefix:
                  type: string
                  maxLength: 80
                MaxResults:
                  description: Default 1000
                  type: integer
                  minimum: 1
                  maximum: 1000
                NextToken: {$ref: '#/components/schemas/NextToken'}
            examples:
              all:
                summary: All
                value: {}
              some:
                summary: Filtered by name prefix, one page at a time
                value: {QueueNamePrefix: orders, MaxResults: 2}
              refused-page:
                summary: 'Refused: page too large'
                value: {MaxResults: 1001}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema:
                type: object
                additionalProperties: false
                properties:
                  QueueUrls:
                    description: Absent if there are none
                    type: array
                    minItems: 1
                    items:
                      type: string
                      format: uri
                  NextToken: {$ref: '#/components/schemas/NextToken'}
              example:
                QueueUrls: [http://localhost:9324/000000000000/orders, http://localhost:9324/000000000000/orders-dead]
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.SetQueueAttributes':
    post:
      operationId: SetQueueAttributes
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_SetQueueAttributes.html
      tags: [Queues]
      summary: Configure a queue
      description: Changes only the attributes in the request.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.SetQueueAttributes]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl, Attributes]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                Attributes: {$ref: '#/components/schemas/SettableAttributes'}
            examples:
              visibility-timeout:
                summary: Hide received messages for ten minutes
                value: {QueueUrl: http://localhost:9324/000000000000/orders, Attributes: {VisibilityTimeout: '600'}}
              dead-letters:
                summary: Move messages to the dead-letter queue after five receives
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  Attributes:
                    RedrivePolicy: '{"deadLetterTargetArn":"arn:aws:sqs:us-east-1:000000000000:orders-dead","maxReceiveCount":5}'
              policy:
                summary: Access policy for an SNS topic
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  Attributes:
                    Policy: '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"Service":"sns.amazonaws.com"},"Action":"sqs:SendMessage","Resource":"arn:aws:sqs:us-east-1:000000000000:orders","Condition":{"ArnEquals":{"aws:SourceArn":"arn:aws:sns:us-east-1:000000000000:news"}}}]}'
              refused-value:
                summary: 'Refused: more than twelve hours'
                value: {QueueUrl: http://localhost:9324/000000000000/orders, Attributes: {VisibilityTimeout: '43201'}}
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazonaws.sqs#InvalidAttributeName
                          - com.amazonaws.sqs#InvalidAttributeValue
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/OverLimit'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.GetQueueAttributes':
    post:
      operationId: GetQueueAttributes
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_GetQueueAttributes.html
      tags: [Queues]
      summary: Get a queue's attributes
      description: The three message counts are exact.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.GetQueueAttributes]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                AttributeNames:
                  description: '`All` or attribute names. Default: none'
                  type: array
                  items: {$ref: '#/components/schemas/AttributeName'}
            examples:
              all:
                summary: All
                value: {QueueUrl: http://localhost:9324/000000000000/orders, AttributeNames: [All]}
              counts:
                summary: The message counts
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  AttributeNames:
                    - ApproximateNumberOfMessages
                    - ApproximateNumberOfMessagesNotVisible
                    - ApproximateNumberOfMessagesDelayed
              refused-name:
                summary: 'Refused: unknown attribute'
                value: {QueueUrl: http://localhost:9324/000000000000/orders, AttributeNames: [Colour]}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema:
                type: object
                additionalProperties: false
                properties:
                  Attributes: {$ref: '#/components/schemas/QueueAttributes'}
              example: {Attributes: {QueueArn: arn:aws:sqs:us-east-1:000000000000:orders, VisibilityTimeout: '600'}}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazonaws.sqs#InvalidAttributeName
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.TagQueue':
    post:
      operationId: TagQueue
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_TagQueue.html
      tags: [Access and tags]
      summary: Tag a queue
      description: Overwrites existing tags with the same key.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.TagQueue]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl, Tags]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                Tags: {$ref: '#/components/schemas/Tags'}
            examples:
              two:
                summary: Two tags
                value: {QueueUrl: http://localhost:9324/000000000000/orders, Tags: {team: billing, stage: test}}
              refused-empty:
                summary: 'Refused: no tags'
                value: {QueueUrl: http://localhost:9324/000000000000/orders}
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.ListQueueTags':
    post:
      operationId: ListQueueTags
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_ListQueueTags.html
      tags: [Access and tags]
      summary: List a queue's tags
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.ListQueueTags]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
            examples:
              of-a-queue:
                summary: One queue
                value: {QueueUrl: http://localhost:9324/000000000000/orders}
              refused-unknown:
                summary: 'Refused: no such queue'
                value: {QueueUrl: nowhere}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema:
                type: object
                additionalProperties: false
                properties:
                  Tags: {$ref: '#/components/schemas/Tags'}
              example: {Tags: {team: billing, stage: test}}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.UntagQueue':
    post:
      operationId: UntagQueue
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_UntagQueue.html
      tags: [Access and tags]
      summary: Remove tags from a queue
      description: Ignores tags that the queue does not have.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.UntagQueue]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl, TagKeys]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                TagKeys:
                  type: array
                  minItems: 1
                  items:
                    type: string
            examples:
              one:
                summary: One tag
                value: {QueueUrl: http://localhost:9324/000000000000/orders, TagKeys: [stage]}
              refused-empty:
                summary: 'Refused: no keys'
                value: {QueueUrl: http://localhost:9324/000000000000/orders}
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.AddPermission':
    post:
      operationId: AddPermission
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_AddPermission.html
      tags: [Access and tags]
      summary: "Add a statement to a queue's policy"
      description: Updates the `Policy` attribute. The policy is enforced only if the server requires signed requests.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.AddPermission]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl, Label, AWSAccountIds, Actions]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                Label: {$ref: '#/components/schemas/Label'}
                AWSAccountIds:
                  type: array
                  minItems: 1
                  maxItems: 50
                  items: {$ref: '#/components/schemas/Account'}
                Actions:
                  description: Action names, or `*`
                  type: array
                  minItems: 1
                  maxItems: 7
                  items:
                    type: string
            examples:
              receive:
                summary: Allow another account to receive
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  Label: partner
                  AWSAccountIds: ['111122223333']
                  Actions: [ReceiveMessage, DeleteMessage]
              refused-action:
                summary: 'Refused: only the owner can delete a queue'
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  Label: partner-too
                  AWSAccountIds: ['111122223333']
                  Actions: [DeleteQueue]
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/OverLimit'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.RemovePermission':
    post:
      operationId: RemovePermission
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_RemovePermission.html
      tags: [Access and tags]
      summary: Remove a statement from a queue's policy
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.RemovePermission]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl, Label]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                Label:
                  description: The statement's `Sid`
                  type: string
                  minLength: 1
            examples:
              known:
                summary: The statement added by AddPermission
                value: {QueueUrl: http://localhost:9324/000000000000/orders, Label: partner}
              refused-unknown:
                summary: 'Refused: unknown label'
                value: {QueueUrl: http://localhost:9324/000000000000/orders, Label: nobody}
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.SendMessage':
    post:
      operationId: SendMessage
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_SendMessage.html
      tags: [Messages]
      summary: Send a message
      description: >-
        The message is written to disk before the response is sent. If you send the same message to a FIFO queue again
        within five minutes, you receive the same response and the message is not stored again.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.SendMessage]
        - $ref: '#/components/parameters/TraceId'
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl, MessageBody]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                MessageBody: {$ref: '#/components/schemas/MessageBody'}
                DelaySeconds: {$ref: '#/components/schemas/DelaySeconds'}
                MessageAttributes: {$ref: '#/components/schemas/MessageAttributes'}
                MessageSystemAttributes: {$ref: '#/components/schemas/MessageSystemAttributes'}
                MessageGroupId:
                  description: Required for FIFO queues. In a standard queue, identifies the tenant for fair queuing
                  $ref: '#/components/schemas/GroupOrDeduplicationId'
                MessageDeduplicationId:
                  description: Required for FIFO queues without content-based deduplication. Not allowed for standard queues
                  $ref: '#/components/schemas/GroupOrDeduplicationId'
            examples:
              text:
                summary: A text message
                value: {QueueUrl: http://localhost:9324/000000000000/orders, MessageBody: Hello}
              attributes:
                summary: With attributes and a delay
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  MessageBody: '{"order":4711}'
                  DelaySeconds: 0
                  MessageAttributes:
                    kind: {DataType: String, StringValue: order}
                    amount: {DataType: Number, StringValue: '42.50'}
                    seal: {DataType: Binary, BinaryValue: 'AAECAw=='}
                  MessageSystemAttributes:
                    AWSTraceHeader: {DataType: String, StringValue: 'Root=1-5759e988-bd862e3fe1be46a994272793'}
              fifo:
                summary: To a FIFO queue
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders.fifo
                  MessageBody: Hello
                  MessageGroupId: customer-7
                  MessageDeduplicationId: order-4711
              refused-empty:
                summary: 'Refused: no body'
                value: {QueueUrl: http://localhost:9324/000000000000/orders}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema:
                type: object
                required: [MessageId, MD5OfMessageBody]
                additionalProperties: false
                properties:
                  MessageId: {$ref: '#/components/schemas/MessageId'}
                  MD5OfMessageBody: {$ref: '#/components/schemas/Digest'}
                  MD5OfMessageAttributes: {$ref: '#/components/schemas/Digest'}
                  MD5OfMessageSystemAttributes: {$ref: '#/components/schemas/Digest'}
                  SequenceNumber: {$ref: '#/components/schemas/SequenceNumber'}
              example:
                MessageId: '1d0f7b0e-6c1f-4b1e-9b7c-0c6f0a5d2e11'
                MD5OfMessageBody: '8b1a9953c4611296a827abf8c47804d7'
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazonaws.sqs#InvalidMessageContents
                          - com.amazonaws.sqs#UnsupportedOperation
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.SendMessageBatch':
    post:
      operationId: SendMessageBatch
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_SendMessageBatch.html
      tags: [Messages]
      summary: Send up to ten messages
      description: >-
        An invalid request fails as a whole. Otherwise, each entry has its own result. The entries can total at most
        1048576 bytes.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.SendMessageBatch]
        - $ref: '#/components/parameters/TraceId'
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl, Entries]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                Entries:
                  type: array
                  minItems: 1
                  maxItems: 10
                  items:
                    type: object
                    required: [Id, MessageBody]
                    additionalProperties: false
                    properties:
                      Id: {$ref: '#/components/schemas/EntryId'}
                      MessageBody: {$ref: '#/components/schemas/MessageBody'}
                      DelaySeconds: {$ref: '#/components/schemas/DelaySeconds'}
                      MessageAttributes: {$ref: '#/components/schemas/MessageAttributes'}
                      MessageSystemAttributes: {$ref: '#/components/schemas/MessageSystemAttributes'}
                      MessageGroupId:
                        description: Required for FIFO queues. In a standard queue, identifies the tenant for fair queuing
                        $ref: '#/components/schemas/GroupOrDeduplicationId'
                      MessageDeduplicationId:
                        description: >-
                          Required for FIFO queues without content-based deduplication. Not allowed for standard queues
                        $ref: '#/components/schemas/GroupOrDeduplicationId'
            examples:
              two:
                summary: Two messages
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  Entries:
                    - {Id: first, MessageBody: One}
                    - Id: second
                      MessageBody: Two
                      MessageAttributes: {kind: {DataType: String, StringValue: order}}
              partly:
                summary: One message that is stored and one that fails
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  Entries: [{Id: good, MessageBody: Three}, {Id: bad, MessageBody: Four, MessageDeduplicationId: order-4711}]
              dead-letters:
                summary: Ten dead letters, for a move task
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders-dead
                  Entries:
                    - {Id: dead-1, MessageBody: Order 1}
                    - {Id: dead-2, MessageBody: Order 2}
                    - {Id: dead-3, MessageBody: Order 3}
                    - {Id: dead-4, MessageBody: Order 4}
                    - {Id: dead-5, MessageBody: Order 5}
                    - {Id: dead-6, MessageBody: Order 6}
                    - {Id: dead-7, MessageBody: Order 7}
                    - {Id: dead-8, MessageBody: Order 8}
                    - {Id: dead-9, MessageBody: Order 9}
                    - {Id: dead-10, MessageBody: Order 10}
              refused-ids:
                summary: 'Refused: duplicate ID'
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  Entries: [{Id: same, MessageBody: One}, {Id: same, MessageBody: Two}]
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema:
                type: object
                additionalProperties: false
                description: Empty lists are omitted
                properties:
                  Successful:
                    type: array
                    minItems: 1
                    maxItems: 10
                    items:
                      type: object
                      required: [Id, MessageId, MD5OfMessageBody]
                      additionalProperties: false
                      properties:
                        Id: {$ref: '#/components/schemas/EntryId'}
                        MessageId: {$ref: '#/components/schemas/MessageId'}
                        MD5OfMessageBody: {$ref: '#/components/schemas/Digest'}
                        MD5OfMessageAttributes: {$ref: '#/components/schemas/Digest'}
                        MD5OfMessageSystemAttributes: {$ref: '#/components/schemas/Digest'}
                        SequenceNumber: {$ref: '#/components/schemas/SequenceNumber'}
                  Failed: {$ref: '#/components/schemas/BatchFailures'}
              example:
                Successful:
                  - Id: good
                    MessageId: '1d0f7b0e-6c1f-4b1e-9b7c-0c6f0a5d2e11'
                    MD5OfMessageBody: '49f68a5c8493ec2c0bf489821c21fc3b'
                Failed:
                  - Id: bad
                    SenderFault: true
                    Code: InvalidParameterValue
                    Message: The request include parameter that is not valid for this queue type
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazonaws.sqs#EmptyBatchRequest
                          - com.amazonaws.sqs#TooManyEntriesInBatchRequest
                          - com.amazonaws.sqs#InvalidBatchEntryId
                          - com.amazonaws.sqs#BatchEntryIdsNotDistinct
                          - com.amazonaws.sqs#BatchRequestTooLong
                          - com.amazonaws.sqs#UnsupportedOperation
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.ReceiveMessage':
    post:
      operationId: ReceiveMessage
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_ReceiveMessage.html
      tags: [Messages]
      summary: Receive messages
      description: >-
        Waits for a message, and hides the returned messages for the visibility timeout. If no message arrives in time,
        the response is an empty object.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.ReceiveMessage]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                MaxNumberOfMessages:
                  description: Default 1
                  type: integer
                  minimum: 1
                  maximum: 10
                VisibilityTimeout:
                  description: 'Seconds. Default: the queue''s `VisibilityTimeout`'
                  $ref: '#/components/schemas/VisibilityTimeout'
                WaitTimeSeconds:
                  description: 'Seconds. Default: the queue''s `ReceiveMessageWaitTimeSeconds`'
                  type: integer
                  minimum: 0
                  maximum: 20
                MessageSystemAttributeNames:
                  description: '`All` or attribute names. Default: none'
                  type: array
                  items: {$ref: '#/components/schemas/SystemAttributeName'}
                AttributeNames:
                  description: The older name for `MessageSystemAttributeNames`
                  type: array
                  items: {$ref: '#/components/schemas/SystemAttributeName'}
                MessageAttributeNames:
                  description: '`All`, `.*`, a name, or a prefix followed by `.*`'
                  type: array
                  items:
                    type: string
                ReceiveRequestAttemptId:
                  description: FIFO only. Repeating the ID within five minutes returns the same messages again
                  $ref: '#/components/schemas/GroupOrDeduplicationId'
            examples:
              many:
                summary: Up to ten messages, with all attributes
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  MaxNumberOfMessages: 10
                  WaitTimeSeconds: 5
                  MessageSystemAttributeNames: [All]
                  MessageAttributeNames: [All]
              fifo:
                summary: From a FIFO queue
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders.fifo
                  MessageSystemAttributeNames: [All]
                  ReceiveRequestAttemptId: attempt-1
              empty:
                summary: From a queue whose messages are all in flight
                value: {QueueUrl: http://localhost:9324/000000000000/orders, WaitTimeSeconds: 0}
              refused-number:
                summary: 'Refused: more than ten'
                value: {QueueUrl: http://localhost:9324/000000000000/orders, MaxNumberOfMessages: 11}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema:
                type: object
                additionalProperties: false
                properties:
                  Messages:
                    type: array
                    minItems: 1
                    maxItems: 10
                    items: {$ref: '#/components/schemas/Message'}
              example:
                Messages:
                  - MessageId: '1d0f7b0e-6c1f-4b1e-9b7c-0c6f0a5d2e11'
                    ReceiptHandle: receipt-handle-of-a-message
                    MD5OfBody: '8b1a9953c4611296a827abf8c47804d7'
                    Body: Hello
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/OverLimit'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.ChangeMessageVisibility':
    post:
      operationId: ChangeMessageVisibility
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_ChangeMessageVisibility.html
      tags: [Messages]
      summary: Change a message's visibility timeout
      description: The new timeout starts now. 0 makes the message visible immediately.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.ChangeMessageVisibility]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl, ReceiptHandle, VisibilityTimeout]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                ReceiptHandle: {$ref: '#/components/schemas/ReceiptHandle'}
                VisibilityTimeout: {$ref: '#/components/schemas/VisibilityTimeout'}
            examples:
              longer:
                summary: One more minute
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  ReceiptHandle: receipt-handle-of-a-message
                  VisibilityTimeout: 60
              refused-long:
                summary: 'Refused: more than twelve hours'
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  ReceiptHandle: receipt-handle-of-a-message
                  VisibilityTimeout: 43201
              refused-handle:
                summary: 'Refused: invalid receipt handle'
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  ReceiptHandle: garbage
                  VisibilityTimeout: 60
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '404':
          description: Not found
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - {properties: {__type: {enum: [com.amazonaws.sqs#ReceiptHandleIsInvalid]}}}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.ChangeMessageVisibilityBatch':
    post:
      operationId: ChangeMessageVisibilityBatch
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_ChangeMessageVisibilityBatch.html
      tags: [Messages]
      summary: Change the visibility timeout of up to ten messages
      description: An entry fails with `ReceiptHandleIsInvalid` if its message was deleted or, in a FIFO queue, its receipt handle has expired.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.ChangeMessageVisibilityBatch]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl, Entries]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                Entries:
                  type: array
                  minItems: 1
                  maxItems: 10
                  items:
                    type: object
                    required: [Id, ReceiptHandle, VisibilityTimeout]
                    additionalProperties: false
                    properties:
                      Id: {$ref: '#/components/schemas/EntryId'}
                      ReceiptHandle: {$ref: '#/components/schemas/ReceiptHandle'}
                      VisibilityTimeout: {$ref: '#/components/schemas/VisibilityTimeout'}
            examples:
              two:
                summary: One valid entry, and one with an invalid handle
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  Entries:
                    - {Id: first, ReceiptHandle: receipt-handle-of-another-message, VisibilityTimeout: 60}
                    - {Id: second, ReceiptHandle: garbage, VisibilityTimeout: 60}
              refused-empty:
                summary: 'Refused: no entries'
                value: {QueueUrl: http://localhost:9324/000000000000/orders, Entries: []}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema: {$ref: '#/components/schemas/BatchResult'}
              example:
                Successful: [{Id: first}]
                Failed:
                  - Id: second
                    SenderFault: true
                    Code: ReceiptHandleIsInvalid
                    Message: 'The input receipt handle "garbage" is not a valid receipt handle.'
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazonaws.sqs#EmptyBatchRequest
                          - com.amazonaws.sqs#TooManyEntriesInBatchRequest
                          - com.amazonaws.sqs#InvalidBatchEntryId
                          - com.amazonaws.sqs#BatchEntryIdsNotDistinct
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.DeleteMessage':
    post:
      operationId: DeleteMessage
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_DeleteMessage.html
      tags: [Messages]
      summary: Delete a message
      description: Standard queues also accept receipt handles from earlier receives, and deleting a message twice is not an error.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.DeleteMessage]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl, ReceiptHandle]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                ReceiptHandle: {$ref: '#/components/schemas/ReceiptHandle'}
            examples:
              received:
                summary: A message from ReceiveMessage
                value: {QueueUrl: http://localhost:9324/000000000000/orders, ReceiptHandle: receipt-handle-of-a-message}
              refused-handle:
                summary: 'Refused: invalid receipt handle'
                value: {QueueUrl: http://localhost:9324/000000000000/orders, ReceiptHandle: garbage}
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '404':
          description: Not found
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - {properties: {__type: {enum: [com.amazonaws.sqs#ReceiptHandleIsInvalid]}}}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.DeleteMessageBatch':
    post:
      operationId: DeleteMessageBatch
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_DeleteMessageBatch.html
      tags: [Messages]
      summary: Delete up to ten messages
      description: In a FIFO queue, an entry with an expired receipt handle fails with `ReceiptHandleIsInvalid`.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.DeleteMessageBatch]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl, Entries]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                Entries:
                  type: array
                  minItems: 1
                  maxItems: 10
                  items:
                    type: object
                    required: [Id, ReceiptHandle]
                    additionalProperties: false
                    properties:
                      Id: {$ref: '#/components/schemas/EntryId'}
                      ReceiptHandle: {$ref: '#/components/schemas/ReceiptHandle'}
            examples:
              two:
                summary: One received message, and one invalid handle
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  Entries:
                    - {Id: first, ReceiptHandle: receipt-handle-of-another-message}
                    - {Id: second, ReceiptHandle: garbage}
              refused-ids:
                summary: 'Refused: space in an ID'
                value:
                  QueueUrl: http://localhost:9324/000000000000/orders
                  Entries: [{Id: first one, ReceiptHandle: receipt-handle-of-another-message}]
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema: {$ref: '#/components/schemas/BatchResult'}
              example:
                Successful: [{Id: first}]
                Failed: [{Id: second, SenderFault: true, Code: ReceiptHandleIsInvalid}]
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazonaws.sqs#EmptyBatchRequest
                          - com.amazonaws.sqs#TooManyEntriesInBatchRequest
                          - com.amazonaws.sqs#InvalidBatchEntryId
                          - com.amazonaws.sqs#BatchEntryIdsNotDistinct
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.ListDeadLetterSourceQueues':
    post:
      operationId: ListDeadLetterSourceQueues
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_ListDeadLetterSourceQueues.html
      tags: [Dead letters]
      summary: List a dead-letter queue's source queues
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.ListDeadLetterSourceQueues]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
                MaxResults:
                  description: Default 1000
                  type: integer
                  minimum: 1
                  maximum: 1000
                NextToken: {$ref: '#/components/schemas/NextToken'}
            examples:
              of-a-queue:
                summary: One queue
                value: {QueueUrl: http://localhost:9324/000000000000/orders-dead}
              refused-unknown:
                summary: 'Refused: no such queue'
                value: {QueueUrl: nowhere}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema:
                type: object
                required: [queueUrls]
                additionalProperties: false
                properties:
                  queueUrls:
                    type: array
                    items:
                      type: string
                      format: uri
                  NextToken: {$ref: '#/components/schemas/NextToken'}
              example: {queueUrls: [http://localhost:9324/000000000000/orders]}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.StartMessageMoveTask':
    post:
      operationId: StartMessageMoveTask
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_StartMessageMoveTask.html
      tags: [Dead letters]
      summary: Move messages out of a dead-letter queue
      description: >-
        The task runs in the background and resumes after a restart. Moved messages are given new IDs. Messages with no
        destination stay where they are, and the task fails after it has moved the rest. The example task takes one
        second per message in `orders-dead`, and you can cancel it during that time.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.StartMessageMoveTask]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [SourceArn]
              properties:
                SourceArn: {$ref: '#/components/schemas/Arn'}
                DestinationArn:
                  description: 'Default: the queue that each message came from'
                  $ref: '#/components/schemas/Arn'
                MaxNumberOfMessagesPerSecond:
                  description: 'Default: as fast as possible'
                  type: integer
                  minimum: 1
                  maximum: 500
            examples:
              slowly:
                summary: One message per second
                value:
                  SourceArn: arn:aws:sqs:us-east-1:000000000000:orders-dead
                  DestinationArn: arn:aws:sqs:us-east-1:000000000000:orders
                  MaxNumberOfMessagesPerSecond: 1
              refused-source:
                summary: 'Refused: not a dead-letter queue'
                value: {SourceArn: arn:aws:sqs:us-east-1:000000000000:orders}
              refused-unknown:
                summary: 'Refused: no such queue'
                value: {SourceArn: arn:aws:sqs:us-east-1:000000000000:nowhere}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema:
                type: object
                required: [TaskHandle]
                additionalProperties: false
                properties:
                  TaskHandle: {$ref: '#/components/schemas/TaskHandle'}
              example: {TaskHandle: handle-of-a-move-task}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '404':
          description: Not found
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - {properties: {__type: {enum: [com.amazonaws.sqs#ResourceNotFoundException]}}}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.ListMessageMoveTasks':
    post:
      operationId: ListMessageMoveTasks
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_ListMessageMoveTasks.html
      tags: [Dead letters]
      summary: List a queue's move tasks
      description: Newest first.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.ListMessageMoveTasks]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [SourceArn]
              properties:
                SourceArn: {$ref: '#/components/schemas/Arn'}
                MaxResults:
                  description: Default 1
                  type: integer
                  minimum: 1
                  maximum: 10
            examples:
              latest:
                summary: The latest ten
                value: {SourceArn: arn:aws:sqs:us-east-1:000000000000:orders-dead, MaxResults: 10}
              refused-number:
                summary: 'Refused: more than ten'
                value: {SourceArn: arn:aws:sqs:us-east-1:000000000000:orders-dead, MaxResults: 11}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema:
                type: object
                additionalProperties: false
                properties:
                  Results:
                    type: array
                    minItems: 1
                    maxItems: 10
                    items: {$ref: '#/components/schemas/MoveTask'}
              example:
                Results:
                  - TaskHandle: handle-of-a-move-task
                    Status: RUNNING
                    SourceArn: arn:aws:sqs:us-east-1:000000000000:orders-dead
                    ApproximateNumberOfMessagesMoved: 3
                    ApproximateNumberOfMessagesToMove: 20
                    StartedTimestamp: 1767322800000
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '404':
          description: Not found
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - {properties: {__type: {enum: [com.amazonaws.sqs#ResourceNotFoundException]}}}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.CancelMessageMoveTask':
    post:
      operationId: CancelMessageMoveTask
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_CancelMessageMoveTask.html
      tags: [Dead letters]
      summary: Cancel a move task
      description: Messages that were already moved stay in the destination.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.CancelMessageMoveTask]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [TaskHandle]
              properties:
                TaskHandle: {$ref: '#/components/schemas/TaskHandle'}
            examples:
              running:
                summary: A running task
                value: {TaskHandle: handle-of-a-move-task}
              refused-handle:
                summary: 'Refused: invalid task handle'
                value: {TaskHandle: garbage}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            application/x-amz-json-1.0:
              schema:
                type: object
                required: [ApproximateNumberOfMessagesMoved]
                additionalProperties: false
                properties:
                  ApproximateNumberOfMessagesMoved:
                    type: integer
                    minimum: 0
              example: {ApproximateNumberOfMessagesMoved: 3}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazon.coral.service#InvalidParameterValueException
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '404':
          description: Not found
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - {properties: {__type: {enum: [com.amazonaws.sqs#ResourceNotFoundException]}}}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.PurgeQueue':
    post:
      operationId: PurgeQueue
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_PurgeQueue.html
      tags: [Cleaning up]
      summary: Delete all messages in a queue
      description: Includes messages that are in flight or delayed.
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.PurgeQueue]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
            examples:
              of-a-queue:
                summary: One queue
                value: {QueueUrl: http://localhost:9324/000000000000/orders}
              refused-unknown:
                summary: 'Refused: no such queue'
                value: {QueueUrl: nowhere}
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403':
          description: A limit was reached, the server is overloaded, or the request came from a web page that is not allowed
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#PurgeQueueInProgress
                          - com.amazon.coral.service#AccessDeniedException
                          - com.amazonaws.sqs#RequestThrottled
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/#X-Amz-Target=AmazonSQS.DeleteQueue':
    post:
      operationId: DeleteQueue
      externalDocs:
        url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_DeleteQueue.html
      tags: [Cleaning up]
      summary: Delete a queue and its messages
      parameters:
        - name: X-Amz-Target
          in: header
          required: true
          schema:
            type: string
            enum: [AmazonSQS.DeleteQueue]
      requestBody:
        required: true
        content:
          application/x-amz-json-1.0:
            schema:
              type: object
              required: [QueueUrl]
              properties:
                QueueUrl: {$ref: '#/components/schemas/QueueUrl'}
            examples:
              of-a-queue:
                summary: One queue
                value: {QueueUrl: http://localhost:9324/000000000000/orders}
              refused-unknown:
                summary: 'Refused: no such queue'
                value: {QueueUrl: nowhere}
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400':
          description: Request refused
          headers:
            x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
            x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
          content:
            application/x-amz-json-1.0:
              schema:
                allOf:
                  - {$ref: '#/components/schemas/Error'}
                  - properties:
                      __type:
                        enum:
                          - com.amazonaws.sqs#QueueDoesNotExist
                          - com.amazon.coral.service#MissingRequiredParameterException
                          - com.amazon.coral.service#SerializationException
        '403': {$ref: '#/components/responses/Denied'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

components:
  securitySchemes:
    signature:
      type: apiKey
      in: header
      name: Authorization
      description: >-
        Signature version 4, such as `AWS4-HMAC-SHA256 Credential=111122223333/20260101/eu-west-1/sqs/aws4_request,
        SignedHeaders=host, Signature=0`. If the server has no keys configured, only the access key ID and the region
        are used.

  parameters:
    TraceId:
      name: X-Amzn-Trace-Id
      in: header
      required: false
      description: The default `AWSTraceHeader` system attribute for the messages you send
      schema:
        type: string
        maxLength: 1024

  headers:
    RequestId:
      description: The request ID
      required: true
      schema:
        type: string
        format: uuid
    QueryError:
      description: The error code that clients display, and whether the sender or the receiver caused the error
      required: true
      schema:
        type: string
        pattern: '^[A-Za-z.]+;(Sender|Receiver)$'

  responses:
    Done:
      description: Success, with an empty body
      headers:
        x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
    Denied:
      description: The request came from a web page that is not allowed, or the server is overloaded
      headers:
        x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
        x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
      content:
        application/x-amz-json-1.0:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  __type:
                    enum: [com.amazon.coral.service#AccessDeniedException, com.amazonaws.sqs#RequestThrottled]
    OverLimit:
      description: A limit was reached, the server is overloaded, or the request came from a web page that is not allowed
      headers:
        x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
        x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
      content:
        application/x-amz-json-1.0:
          schema:
            allOf:
              - {$ref: '#/components/schemas/Error'}
              - properties:
                  __type:
                    enum:
                      - com.amazonaws.sqs#OverLimit
                      - com.amazon.coral.service#AccessDeniedException
                      - com.amazonaws.sqs#RequestThrottled
    ServerError:
      description: 'Internal error: a bug in the server'
      headers:
        x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
        x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
      content:
        application/x-amz-json-1.0:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  __type:
                    enum: [com.amazon.coral.service#InternalFailure, com.amazon.coral.service#InternalError]
    Unavailable:
      description: The server is starting or stopping, or its database is not responding. Try again
      headers:
        x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}
        x-amzn-query-error: {$ref: '#/components/headers/QueryError'}
      content:
        application/x-amz-json-1.0:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  __type:
                    const: com.amazon.coral.service#ServiceUnavailable

  schemas:
    Error:
      type: object
      required: [__type]
      additionalProperties: false
      properties:
        __type:
          type: string
          description: The error's namespace and name, separated by `#`
          pattern: '^com\.amazon(aws\.sqs|\.coral\.service)#[A-Za-z]+$'
        message:
          type: string

    QueueUrl:
      description: The queue's URL or name
      type: string
      minLength: 1
      examples: ['http://localhost:9324/000000000000/orders']

    QueueName:
      description: >-
        Letters, digits, hyphens and underscores. FIFO queue names end in `.fifo`, which counts toward the length limit
      type: string
      minLength: 1
      maxLength: 80
      pattern: '^[A-Za-z0-9_-]+(\.fifo)?$'

    Arn:
      type: string
      pattern: '^arn:[a-z-]+:sqs:[a-z0-9-]+:[0-9]{12}:[A-Za-z0-9_-]+(\.fifo)?$'

    Account:
      type: string
      pattern: '^[0-9]{12}$'

    NextToken:
      description: Opaque. Absent on the last page
      type: string

    Label:
      type: string
      minLength: 1
      maxLength: 80
      pattern: '^[A-Za-z0-9_-]+$'

    EntryId:
      description: Identifies the entry within the batch
      type: string
      minLength: 1
      maxLength: 80
      pattern: '^[A-Za-z0-9_-]+$'

    ReceiptHandle:
      description: Opaque. Every receive returns a new one
      type: string
      minLength: 1
      maxLength: 1024

    TaskHandle:
      type: string
      minLength: 1

    VisibilityTimeout:
      description: Seconds
      type: integer
      minimum: 0
      maximum: 43200

    DelaySeconds:
      description: "Seconds until the message can be received. Default: the queue's delay. For FIFO queues, only 0 is allowed"
      type: integer
      minimum: 0
      maximum: 900

    GroupOrDeduplicationId:
      description: Letters, digits and punctuation
      type: string
      minLength: 1
      maxLength: 128
      pattern: '^[\x21-\x7E]+$'

    MessageBody:
      description: >-
        At least one byte, and at most the queue's `MaximumMessageSize` in UTF-8, including attributes. Characters that
        XML 1.0 does not allow are rejected
      type: string
      minLength: 1
      maxLength: 1048576

    Digest:
      description: Hexadecimal MD5 digest
      type: string
      pattern: '^[0-9a-f]{32}$'

    MessageId:
      type: string
      format: uuid

    SequenceNumber:
      description: FIFO only. Increases within a message group
      type: string
      pattern: '^[0-9]{20}$'

    Tags:
      description: 'Keys and values can contain letters, digits, whitespace and `_ . : / = + - @`, and cannot start with `aws:`'
      type: object
      maxProperties: 50
      propertyNames:
        minLength: 1
        maxLength: 128
      additionalProperties:
        type: string
        maxLength: 256

    MessageAttributeValue:
      type: object
      required: [DataType]
      additionalProperties: false
      properties:
        DataType:
          description: '`String`, `Number` or `Binary`, optionally followed by a dot and your own label'
          type: string
          maxLength: 256
          pattern: '^(String|Number|Binary)(\..+)?$'
        StringValue:
          description: For `String` and `Number`
          type: string
          minLength: 1
        BinaryValue:
          description: For `Binary`, in Base64
          type: string
          contentEncoding: base64
        StringListValues:
          description: Reserved by AWS. Any value fails with `UnsupportedOperation`
          type: array
          maxItems: 0
          items: {type: string}
        BinaryListValues:
          description: Reserved by AWS. Any value fails with `UnsupportedOperation`
          type: array
          maxItems: 0
          items: {type: string, contentEncoding: base64}

    MessageAttributes:
      description: Attributes count toward the message size
      type: object
      maxProperties: 10
      propertyNames:
        minLength: 1
        maxLength: 256
      additionalProperties: {$ref: '#/components/schemas/MessageAttributeValue'}

    MessageSystemAttributes:
      description: Only `AWSTraceHeader` can be sent, as a `String`
      type: object
      additionalProperties: false
      properties:
        AWSTraceHeader: {$ref: '#/components/schemas/MessageAttributeValue'}

    SystemAttributes:
      description: The requested attributes, if the message has them. Times are in milliseconds since 1970
      type: object
      additionalProperties: false
      properties:
        SenderId:
          type: string
        SentTimestamp: {$ref: '#/components/schemas/Digits'}
        ApproximateReceiveCount: {$ref: '#/components/schemas/Digits'}
        ApproximateFirstReceiveTimestamp: {$ref: '#/components/schemas/Digits'}
        MessageGroupId: {$ref: '#/components/schemas/GroupOrDeduplicationId'}
        MessageDeduplicationId: {$ref: '#/components/schemas/GroupOrDeduplicationId'}
        SequenceNumber: {$ref: '#/components/schemas/SequenceNumber'}
        AWSTraceHeader:
          type: string
        DeadLetterQueueSourceArn: {$ref: '#/components/schemas/Arn'}

    SystemAttributeName:
      type: string
      examples: [All, ApproximateReceiveCount, SentTimestamp, MessageGroupId]

    Digits:
      type: string
      pattern: '^[0-9]+$'

    Flag:
      type: string
      pattern: '^([Tt][Rr][Uu][Ee]|[Ff][Aa][Ll][Ss][Ee])$'

    Attributes:
      type: object
      properties:
        DelaySeconds:
          description: 0 to 900 seconds; default 0
          $ref: '#/components/schemas/Digits'
        MaximumMessageSize:
          description: 1024 to 1048576 bytes; default 1048576
          $ref: '#/components/schemas/Digits'
        MessageRetentionPeriod:
          description: 60 to 1209600 seconds; default 345600
          $ref: '#/components/schemas/Digits'
        ReceiveMessageWaitTimeSeconds:
          description: 0 to 20 seconds; default 0
          $ref: '#/components/schemas/Digits'
        VisibilityTimeout:
          description: 0 to 43200 seconds; default 30
          $ref: '#/components/schemas/Digits'
        Policy:
          description: An IAM policy, as a JSON string. Enforced only if the server requires signed requests. A statement without `Principal` or `Resource` has no effect
          type: string
        RedrivePolicy:
          description: A JSON string with `deadLetterTargetArn` and `maxReceiveCount` (1 to 1000)
          type: string
        RedriveAllowPolicy:
          description: A JSON string with `redrivePermission` (`allowAll`, `denyAll`, `byQueue`) and `sourceQueueArns`
          type: string
        KmsMasterKeyId:
          description: Stored and returned, but has no effect
          type: string
        KmsDataKeyReusePeriodSeconds:
          description: 60 to 86400 seconds; default 300
          $ref: '#/components/schemas/Digits'
        SqsManagedSseEnabled:
          description: Default true. Stored and returned, but has no effect
          $ref: '#/components/schemas/Flag'
        FifoQueue:
          description: Can only be `true`, and only when creating a queue whose name ends in `.fifo`
          $ref: '#/components/schemas/Flag'
        ContentBasedDeduplication:
          description: FIFO only; default false
          $ref: '#/components/schemas/Flag'
        DeduplicationScope:
          description: >-
            FIFO only; default `queue`. As in SQS, a new value is reported but has no effect: the queue keeps the scope
            it was created with
          enum: [queue, messageGroup]
        FifoThroughputLimit:
          description: FIFO only; default `perQueue`. `perMessageGroupId` requires the scope `messageGroup`
          enum: [perQueue, perMessageGroupId]

    SettableAttributes:
      description: All values are strings. An empty `Policy`, `RedrivePolicy` or `KmsMasterKeyId` removes the attribute
      allOf:
        - $ref: '#/components/schemas/Attributes'
      unevaluatedProperties: false

    QueueAttributes:
      description: The requested attributes, if the queue has them
      allOf:
        - $ref: '#/components/schemas/Attributes'
      unevaluatedProperties: false
      properties:
        QueueArn: {$ref: '#/components/schemas/Arn'}
        CreatedTimestamp:
          description: Seconds since 1970
          $ref: '#/components/schemas/Digits'
        LastModifiedTimestamp:
          description: Seconds since 1970
          $ref: '#/components/schemas/Digits'
        ApproximateNumberOfMessages:
          description: Messages that can be received
          $ref: '#/components/schemas/Digits'
        ApproximateNumberOfMessagesNotVisible:
          description: Messages in flight
          $ref: '#/components/schemas/Digits'
        ApproximateNumberOfMessagesDelayed:
          description: Messages that are still delayed
          $ref: '#/components/schemas/Digits'

    AttributeName:
      enum:
        - All
        - ApproximateNumberOfMessages
        - ApproximateNumberOfMessagesDelayed
        - ApproximateNumberOfMessagesNotVisible
        - ContentBasedDeduplication
        - CreatedTimestamp
        - DeduplicationScope
        - DelaySeconds
        - FifoQueue
        - FifoThroughputLimit
        - KmsDataKeyReusePeriodSeconds
        - KmsMasterKeyId
        - LastModifiedTimestamp
        - MaximumMessageSize
        - MessageRetentionPeriod
        - Policy
        - QueueArn
        - ReceiveMessageWaitTimeSeconds
        - RedriveAllowPolicy
        - RedrivePolicy
        - SqsManagedSseEnabled
        - VisibilityTimeout

    QueueUrlResult:
      type: object
      required: [QueueUrl]
      additionalProperties: false
      properties:
        QueueUrl:
          type: string
          format: uri

    BatchFailure:
      type: object
      required: [Id, SenderFault, Code]
      additionalProperties: false
      properties:
        Id: {$ref: '#/components/schemas/EntryId'}
        SenderFault:
          type: boolean
        Code:
          description: The same code as in `x-amzn-query-error`
          type: string
        Message:
          type: string

    BatchResult:
      description: Empty lists are omitted
      type: object
      additionalProperties: false
      properties:
        Successful:
          type: array
          minItems: 1
          maxItems: 10
          items:
            type: object
            required: [Id]
            additionalProperties: false
            properties:
              Id: {$ref: '#/components/schemas/EntryId'}
        Failed: {$ref: '#/components/schemas/BatchFailures'}

    BatchFailures:
      type: array
      minItems: 1
      maxItems: 10
      items: {$ref: '#/components/schemas/BatchFailure'}

    Message:
      type: object
      required: [MessageId, ReceiptHandle, MD5OfBody, Body]
      additionalProperties: false
      properties:
        MessageId: {$ref: '#/components/schemas/MessageId'}
        ReceiptHandle: {$ref: '#/components/schemas/ReceiptHandle'}
        MD5OfBody: {$ref: '#/components/schemas/Digest'}
        Body: {$ref: '#/components/schemas/MessageBody'}
        Attributes: {$ref: '#/components/schemas/SystemAttributes'}
        MD5OfMessageAttributes:
          description: Digest of the returned attributes
          $ref: '#/components/schemas/Digest'
        MessageAttributes: {$ref: '#/components/schemas/MessageAttributes'}

    MoveTask:
      type: object
      required: [Status, SourceArn, ApproximateNumberOfMessagesMoved, ApproximateNumberOfMessagesToMove, StartedTimestamp]
      additionalProperties: false
      properties:
        TaskHandle:
          description: Present while the task is running
          $ref: '#/components/schemas/TaskHandle'
        Status:
          enum: [RUNNING, COMPLETED, CANCELLING, CANCELLED, FAILED]
        SourceArn: {$ref: '#/components/schemas/Arn'}
        DestinationArn: {$ref: '#/components/schemas/Arn'}
        MaxNumberOfMessagesPerSecond:
          type: integer
          minimum: 1
          maximum: 500
        ApproximateNumberOfMessagesMoved:
          type: integer
          minimum: 0
        ApproximateNumberOfMessagesToMove:
          type: integer
          minimum: 0
        FailureReason:
          description: >-
            Present if the task failed. `CouldNotDetermineMessageSource` means that messages sent directly to this queue
            were left behind. `AWS.SimpleQueueService.NonExistentQueue` means that a destination queue does not exist
          type: string
        StartedTimestamp:
          description: Milliseconds since 1970
          type: integer
