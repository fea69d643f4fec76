# Polyqueue's SNS API. All actions are a POST to the root and differ only in a parameter. OpenAPI needs a path for each, so
# the paths include that parameter. The examples can be tried in this order.
openapi: 3.1.0
info:
  title: Polyqueue as Amazon SNS
  version: "2010-03-31"
  summary: The 21 Amazon SNS actions for topics and subscriptions, plus the STS action GetCallerIdentity.
  description: |
    You can run the examples from top to bottom. Swagger UI replaces placeholders such as `arn-of-a-subscription` with
    the ARNs from earlier responses, unless you type your own values. Replace `token-of-a-confirmation` with the `Token`
    from a confirmation message. To receive the messages, create a queue named `shipping` in the *Amazon SQS* document.

    * **Requests** are `POST /` or `GET /`. Send parameters in the query string, as shown here, or in a form body, as
      the SDKs do.
    * **Responses** are XML. To get JSON instead, send `Accept: application/json` or the parameter `ContentType=JSON`.
    * **Lists and maps** are numbered from 1: `Tags.member.1.Key`, `Tags.member.2.Key`.
    * **Credentials**, accounts and regions work as they do for SQS. Sign requests for the `sns` service.
    * **Text messages** are accepted but never sent. The actions for SMS settings and mobile push fail with
      `InvalidAction`.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
externalDocs:
  description: Amazon SNS API Reference
  url: https://docs.aws.amazon.com/sns/latest/api/welcome.html
servers:
  - url: ..
    description: The server that served this page
x-placeholders:
  arn-of-a-subscription:
    - {operation: Subscribe, pointer: /SubscribeResult/SubscriptionArn}
  arn-of-a-confirmed-subscription:
    - {operation: ConfirmSubscription, pointer: /ConfirmSubscriptionResult/SubscriptionArn}
security:
  - {}
  - signature: []
tags:
  - name: Topics
    description: Create, find and configure topics
  - name: Subscriptions
    description: Choose who receives published messages
  - name: Messages
    description: Publish messages, and verify their signatures
  - name: Access and tags
    description: Policies are enforced only if the server requires signed requests
  - name: Cleaning up
    description: Delete subscriptions and topics

paths:
  '/?Action=CreateTopic':
    post:
      operationId: CreateTopic
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_CreateTopic.html
      tags: [Topics]
      summary: Create a topic
      description: >-
        If the topic already exists with the same attributes and tags, returns its ARN and changes nothing.
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [CreateTopic]}
        - name: Name
          in: query
          required: true
          description: Up to 256 letters, digits, hyphens and underscores. FIFO topic names end in `.fifo`
          schema: {type: string}
          example: 'order-events'
        - name: Attributes.entry.1.key
          in: query
          description: '`FifoTopic`, or any attribute that *SetTopicAttributes* accepts'
          schema: {type: string}
          example: 'DisplayName'
        - name: Attributes.entry.1.value
          in: query
          schema: {type: string}
          example: 'Orders'
        - name: Tags.member.1.Key
          in: query
          description: 1 to 128 characters. A topic can have up to 50 tags
          schema: {type: string}
          example: 'team'
        - name: Tags.member.1.Value
          in: query
          description: 'Up to 256 characters'
          schema: {type: string}
          example: 'billing'
        - name: DataProtectionPolicy
          in: query
          description: Stored, but has no effect
          schema: {type: string}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: CreateTopicResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [CreateTopicResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  CreateTopicResult:
                    type: object
                    required: [TopicArn]
                    additionalProperties: false
                    properties:
                      TopicArn: {type: string}
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=ListTopics':
    post:
      operationId: ListTopics
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_ListTopics.html
      tags: [Topics]
      summary: List topics
      description: >-
        Sorted by name, 100 per page.
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [ListTopics]}
        - {$ref: '#/components/parameters/NextToken'}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: ListTopicsResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [ListTopicsResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  ListTopicsResult:
                    type: object
                    required: [Topics]
                    additionalProperties: false
                    properties:
                      Topics: {$ref: '#/components/schemas/Topics'}
                      NextToken: {type: string}
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=SetTopicAttributes':
    post:
      operationId: SetTopicAttributes
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_SetTopicAttributes.html
      tags: [Topics]
      summary: Change a topic attribute
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [SetTopicAttributes]}
        - {$ref: '#/components/parameters/TopicArn'}
        - name: AttributeName
          in: query
          required: true
          description: '`DisplayName`, `Policy`, `DeliveryPolicy`, `SignatureVersion`, `MaximumMessageSize`, `TracingConfig`, `KmsMasterKeyId`, or a feedback role or sample rate. FIFO topics also accept `ContentBasedDeduplication`, `FifoThroughputScope` and `ArchivePolicy`'
          schema: {type: string}
          example: 'DeliveryPolicy'
        - name: AttributeValue
          in: query
          schema: {type: string}
          example: '{"http":{"defaultHealthyRetryPolicy":{"minDelayTarget":1,"maxDelayTarget":60,"numRetries":5,"backoffFunction":"geometric"}}}'
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: SetTopicAttributesResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [ResponseMetadata]
                additionalProperties: false
                properties:
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=GetTopicAttributes':
    post:
      operationId: GetTopicAttributes
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_GetTopicAttributes.html
      tags: [Topics]
      summary: Get a topic's attributes
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [GetTopicAttributes]}
        - {$ref: '#/components/parameters/TopicArn'}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: GetTopicAttributesResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [GetTopicAttributesResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  GetTopicAttributesResult:
                    type: object
                    required: [Attributes]
                    additionalProperties: false
                    properties:
                      Attributes: {$ref: '#/components/schemas/Attributes'}
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=Subscribe':
    post:
      operationId: Subscribe
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_Subscribe.html
      tags: [Subscriptions]
      summary: Subscribe to a topic
      description: >-
        If the subscription already exists with the same attributes, returns its ARN and changes nothing. Only `sqs`,
        `http`, `https` and `lambda` deliver messages. HTTP endpoints, email addresses and queues in other accounts must
        confirm the subscription.
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [Subscribe]}
        - {$ref: '#/components/parameters/TopicArn'}
        - name: Protocol
          in: query
          required: true
          schema: {type: string, enum: [sqs, http, https, email, email-json, sms, lambda, firehose, application]}
          example: 'sqs'
        - name: Endpoint
          in: query
          required: true
          description: For example, a URL or a queue ARN. The queue does not have to exist yet
          schema: {type: string}
          example: 'arn:aws:sqs:us-east-1:000000000000:shipping'
        - name: Attributes.entry.1.key
          in: query
          description: Any attribute that *SetSubscriptionAttributes* accepts
          schema: {type: string}
          example: 'RawMessageDelivery'
        - name: Attributes.entry.1.value
          in: query
          schema: {type: string}
          example: 'true'
        - name: Attributes.entry.2.key
          in: query
          schema: {type: string}
          example: 'RedrivePolicy'
        - name: Attributes.entry.2.value
          in: query
          schema: {type: string}
          example: '{"deadLetterTargetArn":"arn:aws:sqs:us-east-1:000000000000:shipping-dead"}'
        - name: ReturnSubscriptionArn
          in: query
          description: 'Whether to return the ARN of a pending subscription, instead of `pending confirmation`'
          schema: {type: boolean}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: SubscribeResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [SubscribeResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  SubscribeResult:
                    type: object
                    required: [SubscriptionArn]
                    additionalProperties: false
                    properties:
                      SubscriptionArn: {type: string}
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=ConfirmSubscription':
    post:
      operationId: ConfirmSubscription
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_ConfirmSubscription.html
      tags: [Subscriptions]
      summary: Confirm a subscription
      description: >-
        Does not require a signature. The `SubscribeURL` in a confirmation message calls this action.
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [ConfirmSubscription]}
        - {$ref: '#/components/parameters/TopicArn'}
        - name: Token
          in: query
          required: true
          description: The token from the confirmation message. Valid for two days
          schema: {type: string}
          example: 'token-of-a-confirmation'
        - name: AuthenticateOnUnsubscribe
          in: query
          description: If `true` in a signed request, *Unsubscribe* also requires a signature
          schema: {type: string}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: ConfirmSubscriptionResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [ConfirmSubscriptionResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  ConfirmSubscriptionResult:
                    type: object
                    required: [SubscriptionArn]
                    additionalProperties: false
                    properties:
                      SubscriptionArn: {type: string}
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=SetSubscriptionAttributes':
    post:
      operationId: SetSubscriptionAttributes
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_SetSubscriptionAttributes.html
      tags: [Subscriptions]
      summary: Change a subscription attribute
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [SetSubscriptionAttributes]}
        - name: SubscriptionArn
          in: query
          required: true
          schema: {type: string}
          example: 'arn-of-a-subscription'
        - name: AttributeName
          in: query
          required: true
          description: '`RawMessageDelivery`, `FilterPolicy`, `FilterPolicyScope`, `RedrivePolicy`, `DeliveryPolicy` or `SubscriptionRoleArn`'
          schema: {type: string}
          example: 'FilterPolicy'
        - name: AttributeValue
          in: query
          schema: {type: string}
          example: '{"kind":["order",{"prefix":"ref"}],"$or":[{"size":[{"numeric":[">",0]}]},{"test":[{"exists":false}]}]}'
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: SetSubscriptionAttributesResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [ResponseMetadata]
                additionalProperties: false
                properties:
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=GetSubscriptionAttributes':
    post:
      operationId: GetSubscriptionAttributes
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_GetSubscriptionAttributes.html
      tags: [Subscriptions]
      summary: Get a subscription's attributes
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [GetSubscriptionAttributes]}
        - name: SubscriptionArn
          in: query
          required: true
          schema: {type: string}
          example: 'arn-of-a-subscription'
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: GetSubscriptionAttributesResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [GetSubscriptionAttributesResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  GetSubscriptionAttributesResult:
                    type: object
                    required: [Attributes]
                    additionalProperties: false
                    properties:
                      Attributes: {$ref: '#/components/schemas/Attributes'}
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=ListSubscriptions':
    post:
      operationId: ListSubscriptions
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_ListSubscriptions.html
      tags: [Subscriptions]
      summary: List the caller's subscriptions
      description: >-
        100 per page.
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [ListSubscriptions]}
        - {$ref: '#/components/parameters/NextToken'}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: ListSubscriptionsResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [ListSubscriptionsResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  ListSubscriptionsResult:
                    type: object
                    required: [Subscriptions]
                    additionalProperties: false
                    properties:
                      Subscriptions: {$ref: '#/components/schemas/Subscriptions'}
                      NextToken: {type: string}
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=ListSubscriptionsByTopic':
    post:
      operationId: ListSubscriptionsByTopic
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_ListSubscriptionsByTopic.html
      tags: [Subscriptions]
      summary: List a topic's subscriptions
      description: >-
        100 per page.
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [ListSubscriptionsByTopic]}
        - {$ref: '#/components/parameters/TopicArn'}
        - {$ref: '#/components/parameters/NextToken'}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: ListSubscriptionsByTopicResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [ListSubscriptionsByTopicResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  ListSubscriptionsByTopicResult:
                    type: object
                    required: [Subscriptions]
                    additionalProperties: false
                    properties:
                      Subscriptions: {$ref: '#/components/schemas/Subscriptions'}
                      NextToken: {type: string}
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=Publish':
    post:
      operationId: Publish
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_Publish.html
      tags: [Messages]
      summary: Publish a message
      description: >-
        By the time you receive the response, the message is in all subscribed queues. You can pass `TargetArn` instead
        of `TopicArn`. You can also pass `PhoneNumber`, but no text message is sent.
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [Publish]}
        - {$ref: '#/components/parameters/TopicArn'}
        - name: Message
          in: query
          required: true
          description: At most `MaximumMessageSize` bytes, including attributes
          schema: {type: string}
          example: '{"id": 17}'
        - name: Subject
          in: query
          description: Up to 100 characters. Appears only in the JSON envelope
          schema: {type: string}
          example: 'Order placed'
        - name: MessageStructure
          in: query
          description: If `json`, the message is a JSON object with one string per protocol and one for `default`
          schema: {type: string}
        - name: MessageGroupId
          in: query
          description: 'Required for FIFO topics'
          schema: {type: string}
        - name: MessageDeduplicationId
          in: query
          description: 'Only for FIFO topics; required without `ContentBasedDeduplication`'
          schema: {type: string}
        - name: MessageAttributes.entry.1.Name
          in: query
          schema: {type: string}
          example: 'kind'
        - name: MessageAttributes.entry.1.Value.DataType
          in: query
          description: '`String`, `String.Array`, `Number` or `Binary`, optionally followed by a dot and your own label'
          schema: {type: string}
          example: 'String'
        - name: MessageAttributes.entry.1.Value.StringValue
          in: query
          schema: {type: string}
          example: 'order'
        - name: MessageAttributes.entry.1.Value.BinaryValue
          in: query
          description: In Base64
          schema: {type: string}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: PublishResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [PublishResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  PublishResult:
                    type: object
                    required: [MessageId]
                    additionalProperties: false
                    properties:
                      MessageId: {type: string}
                      SequenceNumber: {type: string}
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=PublishBatch':
    post:
      operationId: PublishBatch
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_PublishBatch.html
      tags: [Messages]
      summary: Publish up to ten messages
      description: >-
        One invalid entry fails the whole request.
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [PublishBatch]}
        - {$ref: '#/components/parameters/TopicArn'}
        - name: PublishBatchRequestEntries.member.1.Id
          in: query
          required: true
          description: 'Up to 80 letters, digits, hyphens and underscores; unique in the batch'
          schema: {type: string}
          example: 'first'
        - name: PublishBatchRequestEntries.member.1.Message
          in: query
          required: true
          description: At most `MaximumMessageSize` bytes, including attributes
          schema: {type: string}
          example: '{"id": 17}'
        - name: PublishBatchRequestEntries.member.1.Subject
          in: query
          description: Up to 100 characters. Appears only in the JSON envelope
          schema: {type: string}
          example: 'Order placed'
        - name: PublishBatchRequestEntries.member.1.MessageStructure
          in: query
          description: If `json`, the message is a JSON object with one string per protocol and one for `default`
          schema: {type: string}
        - name: PublishBatchRequestEntries.member.1.MessageGroupId
          in: query
          description: 'Required for FIFO topics'
          schema: {type: string}
        - name: PublishBatchRequestEntries.member.1.MessageDeduplicationId
          in: query
          description: 'Only for FIFO topics; required without `ContentBasedDeduplication`'
          schema: {type: string}
        - name: PublishBatchRequestEntries.member.1.MessageAttributes.entry.1.Name
          in: query
          schema: {type: string}
          example: 'kind'
        - name: PublishBatchRequestEntries.member.1.MessageAttributes.entry.1.Value.DataType
          in: query
          description: '`String`, `String.Array`, `Number` or `Binary`, optionally followed by a dot and your own label'
          schema: {type: string}
          example: 'String'
        - name: PublishBatchRequestEntries.member.1.MessageAttributes.entry.1.Value.StringValue
          in: query
          schema: {type: string}
          example: 'order'
        - name: PublishBatchRequestEntries.member.1.MessageAttributes.entry.1.Value.BinaryValue
          in: query
          description: In Base64
          schema: {type: string}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: PublishBatchResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [PublishBatchResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  PublishBatchResult:
                    type: object
                    required: [Successful, Failed]
                    additionalProperties: false
                    properties:
                      Successful: {$ref: '#/components/schemas/Successful'}
                      Failed: {$ref: '#/components/schemas/Failed'}
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  /SimpleNotificationService-{id}.pem:
    get:
      operationId: GetSigningCertificate
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/dg/sns-verify-signature-of-message.html
      tags: [Messages]
      summary: Get the certificate for verifying messages
      description: Does not require a signature. A message's `SigningCertURL` points here.
      parameters:
        - name: id
          in: path
          required: true
          schema: {type: string}
          example: 9c6465fa7f48f5cacd23014631ec1136
      responses:
        '200':
          description: One X.509 certificate
          content:
            application/x-pem-file:
              schema: {type: string, pattern: '^-----BEGIN CERTIFICATE-----'}

  '/?Action=TagResource':
    post:
      operationId: TagResource
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_TagResource.html
      tags: [Access and tags]
      summary: Add tags to a topic
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [TagResource]}
        - {$ref: '#/components/parameters/ResourceArn'}
        - name: Tags.member.1.Key
          in: query
          required: true
          description: 1 to 128 characters. A topic can have up to 50 tags
          schema: {type: string}
          example: 'team'
        - name: Tags.member.1.Value
          in: query
          required: true
          description: 'Up to 256 characters'
          schema: {type: string}
          example: 'billing'
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: TagResourceResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [TagResourceResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  TagResourceResult:
                    type: object
                    additionalProperties: false
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=ListTagsForResource':
    post:
      operationId: ListTagsForResource
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_ListTagsForResource.html
      tags: [Access and tags]
      summary: List a topic's tags
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [ListTagsForResource]}
        - {$ref: '#/components/parameters/ResourceArn'}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: ListTagsForResourceResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [ListTagsForResourceResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  ListTagsForResourceResult:
                    type: object
                    required: [Tags]
                    additionalProperties: false
                    properties:
                      Tags: {$ref: '#/components/schemas/Tags'}
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=UntagResource':
    post:
      operationId: UntagResource
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_UntagResource.html
      tags: [Access and tags]
      summary: Remove tags from a topic
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [UntagResource]}
        - {$ref: '#/components/parameters/ResourceArn'}
        - name: TagKeys.member.1
          in: query
          required: true
          schema: {type: string}
          example: 'team'
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: UntagResourceResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [UntagResourceResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  UntagResourceResult:
                    type: object
                    additionalProperties: false
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=AddPermission':
    post:
      operationId: AddPermission
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_AddPermission.html
      tags: [Access and tags]
      summary: Add a statement to a topic's policy
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [AddPermission]}
        - {$ref: '#/components/parameters/TopicArn'}
        - name: Label
          in: query
          required: true
          description: The statement's `Sid`
          schema: {type: string}
          example: 'partner'
        - name: AWSAccountId.member.1
          in: query
          required: true
          description: '12 digits'
          schema: {type: string}
          example: '111122223333'
        - name: ActionName.member.1
          in: query
          required: true
          schema: {type: string}
          example: 'Publish'
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: AddPermissionResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [ResponseMetadata]
                additionalProperties: false
                properties:
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=RemovePermission':
    post:
      operationId: RemovePermission
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_RemovePermission.html
      tags: [Access and tags]
      summary: Remove a statement from a topic's policy
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [RemovePermission]}
        - {$ref: '#/components/parameters/TopicArn'}
        - name: Label
          in: query
          required: true
          schema: {type: string}
          example: 'partner'
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: RemovePermissionResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [ResponseMetadata]
                additionalProperties: false
                properties:
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=PutDataProtectionPolicy':
    post:
      operationId: PutDataProtectionPolicy
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_PutDataProtectionPolicy.html
      tags: [Access and tags]
      summary: Store a data protection policy
      description: >-
        The policy has no effect.
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [PutDataProtectionPolicy]}
        - {$ref: '#/components/parameters/ResourceArn'}
        - name: DataProtectionPolicy
          in: query
          required: true
          description: A JSON object. An empty value removes the policy
          schema: {type: string}
          example: '{"Name":"none","Version":"2021-06-01","Statement":[]}'
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: PutDataProtectionPolicyResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [ResponseMetadata]
                additionalProperties: false
                properties:
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=GetDataProtectionPolicy':
    post:
      operationId: GetDataProtectionPolicy
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_GetDataProtectionPolicy.html
      tags: [Access and tags]
      summary: Get the data protection policy
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [GetDataProtectionPolicy]}
        - {$ref: '#/components/parameters/ResourceArn'}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: GetDataProtectionPolicyResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [GetDataProtectionPolicyResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  GetDataProtectionPolicyResult:
                    type: object
                    additionalProperties: false
                    properties:
                      DataProtectionPolicy: {type: string}
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=GetCallerIdentity':
    post:
      operationId: GetCallerIdentity
      externalDocs:
        url: https://docs.aws.amazon.com/STS/latest/APIReference/API_GetCallerIdentity.html
      tags: [Access and tags]
      summary: Get the caller's account
      description: >-
        The only supported STS action. Sign it for the `sts` service. It requires no permissions.
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [GetCallerIdentity]}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: GetCallerIdentityResponse, namespace: 'https://sts.amazonaws.com/doc/2011-06-15/'}
                required: [GetCallerIdentityResult, ResponseMetadata]
                additionalProperties: false
                properties:
                  GetCallerIdentityResult:
                    type: object
                    required: [Arn, UserId, Account]
                    additionalProperties: false
                    properties:
                      Arn: {type: string}
                      UserId: {type: string}
                      Account: {type: string}
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '403':
          description: The signature is missing or invalid
          content:
            text/xml:
              schema: {type: string}

  '/?Action=Unsubscribe':
    post:
      operationId: Unsubscribe
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_Unsubscribe.html
      tags: [Cleaning up]
      summary: Delete a subscription
      description: >-
        Succeeds even if the subscription no longer exists. A message's `UnsubscribeURL` calls this action without a
        signature, which is rejected if the subscription's owner confirmed it with a signed request.
      parameters:
        - name: Token
          in: query
          description: On a server with keys, the secret in `UnsubscribeURL`, which replaces an owner's signature
          schema: {type: string}
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [Unsubscribe]}
        - name: SubscriptionArn
          in: query
          required: true
          schema: {type: string}
          example: 'arn-of-a-confirmed-subscription'
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: UnsubscribeResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [ResponseMetadata]
                additionalProperties: false
                properties:
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

  '/?Action=DeleteTopic':
    post:
      operationId: DeleteTopic
      externalDocs:
        url: https://docs.aws.amazon.com/sns/latest/api/API_DeleteTopic.html
      tags: [Cleaning up]
      summary: Delete a topic and its subscriptions
      description: >-
        Succeeds even if the topic no longer exists.
      parameters:
        - name: Action
          in: query
          required: true
          schema: {type: string, enum: [DeleteTopic]}
        - {$ref: '#/components/parameters/TopicArn'}
      responses:
        '200':
          description: Success
          headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
          content:
            text/xml:
              schema:
                type: object
                xml: {name: DeleteTopicResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
                required: [ResponseMetadata]
                additionalProperties: false
                properties:
                  ResponseMetadata: {$ref: '#/components/schemas/ResponseMetadata'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/Throttled'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/ServerError'}

components:
  securitySchemes:
    signature:
      type: apiKey
      in: header
      name: Authorization
      description: >-
        Signature version 4, such as `AWS4-HMAC-SHA256 Credential=111122223333/20260101/eu-west-1/sns/aws4_request,
        SignedHeaders=host, Signature=0`. If the server has no keys configured, only the access key ID and the region
        are used.

  parameters:
    TopicArn:
      name: TopicArn
      in: query
      required: true
      description: The topic's ARN, which must be in the request's region
      schema: {type: string}
      example: 'arn:aws:sns:us-east-1:000000000000:order-events'
    ResourceArn:
      name: ResourceArn
      in: query
      required: true
      description: The topic's ARN
      schema: {type: string}
      example: 'arn:aws:sns:us-east-1:000000000000:order-events'
    NextToken:
      name: NextToken
      in: query
      description: 'From the previous page'
      schema: {type: string}

  headers:
    RequestId:
      description: The request ID
      required: true
      schema: {type: string, format: uuid}

  responses:
    Refused:
      description: '`InvalidParameter`, `ValidationError`, `ParameterValueInvalid` for message attributes, `Throttling`, which SDKs retry, or an error specific to the action'
      headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
      content:
        text/xml:
          schema: {$ref: '#/components/schemas/ErrorResponse'}
    Forbidden:
      description: '`AuthorizationError`, or the signature is missing or invalid'
      headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
      content:
        text/xml:
          schema: {$ref: '#/components/schemas/ErrorResponse'}
    NotFound:
      description: '`NotFound`; for tags, `ResourceNotFound`'
      headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
      content:
        text/xml:
          schema: {$ref: '#/components/schemas/ErrorResponse'}
    Throttled:
      description: '`Throttled`, from an injected fault. A rate limit or overload gets 400 `Throttling`'
      headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
      content:
        text/xml:
          schema: {$ref: '#/components/schemas/ErrorResponse'}
    ServerError:
      description: '`InternalError` or `ServiceUnavailable`. The request may still have taken effect'
      headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
      content:
        text/xml:
          schema: {$ref: '#/components/schemas/ErrorResponse'}

  schemas:
    Attributes:
      type: object
      additionalProperties: false
      properties:
        entry:
          type: array
          items:
            type: object
            required: [key, value]
            additionalProperties: false
            properties:
              key: {type: string}
              value: {type: string}
    Topics:
      type: object
      additionalProperties: false
      properties:
        member:
          type: array
          items:
            type: object
            required: [TopicArn]
            additionalProperties: false
            properties:
              TopicArn: {type: string}
    Tags:
      type: object
      additionalProperties: false
      properties:
        member:
          type: array
          items:
            type: object
            required: [Key, Value]
            additionalProperties: false
            properties:
              Key: {type: string}
              Value: {type: string}
    Subscriptions:
      type: object
      additionalProperties: false
      properties:
        member:
          type: array
          items:
            type: object
            required: [SubscriptionArn, Owner, Protocol, Endpoint, TopicArn]
            additionalProperties: false
            properties:
              SubscriptionArn: {type: string}
              Owner: {type: string}
              Protocol: {type: string}
              Endpoint: {type: string}
              TopicArn: {type: string}
    Successful:
      type: object
      additionalProperties: false
      properties:
        member:
          type: array
          items:
            type: object
            required: [Id, MessageId]
            additionalProperties: false
            properties:
              Id: {type: string}
              MessageId: {type: string}
              SequenceNumber: {type: string}
    Failed:
      type: object
      additionalProperties: false
      properties:
        member:
          type: array
          items:
            type: object
            required: [Id, Code, Message, SenderFault]
            additionalProperties: false
            properties:
              Id: {type: string}
              Code: {type: string}
              Message: {type: string}
              SenderFault: {type: string}
    ResponseMetadata:
      type: object
      required: [RequestId]
      properties:
        RequestId: {type: string, format: uuid}
    ErrorResponse:
      type: object
      xml: {name: ErrorResponse, namespace: 'http://sns.amazonaws.com/doc/2010-03-31/'}
      required: [Error, RequestId]
      properties:
        Error:
          type: object
          required: [Type, Code, Message]
          additionalProperties: false
          properties:
            Type: {type: string, enum: [Sender, Receiver]}
            Code: {type: string}
            Message: {type: string}
        RequestId: {type: string, format: uuid}
