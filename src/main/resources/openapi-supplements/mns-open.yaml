# What the OpenAPI document of the management API of MNS has besides what Springdoc reads from the controllers: see
# platform.openapi.Supplement. All actions are at the path /, and OpenAPI needs a path for each, so the paths include
# the action.
info:
  title: 'Polyqueue as Alibaba Cloud MNS: management API'
  version: '2022-01-19'
  summary: The Mns-open API, which Terraform and the Alibaba Cloud CLI use to manage queues, topics and subscriptions.
  description: |
    You can run the examples from top to bottom. To send and receive messages, use the *Alibaba Cloud MNS* document.
    Both APIs share the same queues and topics.

    * **Requests** are `POST /` or `GET /`. Send parameters in the query string, as shown here, or in a form body. You
      can also send `Action` and `Version` in the `x-acs-action` and `x-acs-version` headers.
    * **Lists** are numbered from 1: `Tag.1.Key`, `Tag.2.Key`. Unknown and empty parameters are ignored.
    * **Keys** are checked only if the server has MNS keys configured. In that case, every request must be signed.
    * **The account and region** come from the host and the key, as in the XML API. `RegionId` is ignored.
  license: {name: Apache 2.0, identifier: Apache-2.0}
externalDocs:
  description: Alibaba Cloud's Mns-open API reference
  url: https://api.alibabacloud.com/document/Mns-open/2022-01-19/overview
security:
  - {}
  - acs3: []
  - rpc: []
tags:
  - {name: Queues, description: 'Create, find and configure queues'}
  - {name: Topics, description: 'Create, find and configure topics'}
  - {name: Subscriptions, description: Choose who receives published messages}
  - {name: Tags, description: Label queues and topics}
  - {name: Cleaning up, description: 'Delete subscriptions, topics and queues'}

everyOperation:
  parameters:
    Version: {$ref: '#/components/parameters/Version'}
    QueueName: {example: invoices}
    TopicName: {example: billing}
    SubscriptionName: {example: to-queue}
    PageSize: {example: 10}
  responses:
    '200': {description: Success}
    '400': {$ref: '#/components/responses/BadRequest'}
    '403': {$ref: '#/components/responses/Denied'}
    '404': {$ref: '#/components/responses/NotFound'}
    '500': {$ref: '#/components/responses/ServerError'}

operations:
  CreateQueue:
    parameters:
      Tag.1.Key: {example: team}
      Tag.1.Value: {example: billing}
    responses:
      '409': {$ref: '#/components/responses/Exists'}
  SetQueueAttributes:
    parameters:
      VisibilityTimeout: {example: 60}
      DlqPolicy: {example: '{"Enabled":false}'}
  GetQueueAttributes: {}
  ListQueue:
    parameters:
      QueueName: {example: null}
  CreateTopic:
    responses:
      '409': {$ref: '#/components/responses/Exists'}
  SetTopicAttributes:
    parameters:
      MaxMessageSize: {example: 2048}
  GetTopicAttributes: {}
  ListTopic:
    parameters:
      TopicName: {example: null}
  Subscribe:
    parameters:
      PushType: {example: queue}
      Endpoint: {example: 'acs:mns:cn-local:1234567890123456:/queues/invoices'}
      NotifyContentFormat: {example: SIMPLIFIED}
    responses:
      '409': {$ref: '#/components/responses/Exists'}
  SetSubscriptionAttributes:
    parameters:
      NotifyStrategy: {example: EXPONENTIAL_DECAY_RETRY}
      DlqPolicy: {example: '{"Enabled":false}'}
  GetSubscriptionAttributes: {}
  ListSubscriptionByTopic:
    parameters:
      TopicName: {example: null}
      SubscriptionName: {example: null}
  TagResources:
    parameters:
      ResourceType: {example: queue}
      ResourceId.1: {example: invoices}
      Tag.1.Key: {example: stage, required: true}
      Tag.1.Value: {example: test}
  UntagResources:
    parameters:
      ResourceType: {example: queue}
      ResourceId.1: {example: invoices}
      TagKey.1: {example: stage}

  Unsubscribe:
    tags: [Cleaning up]

  DeleteTopic:
    tags: [Cleaning up]

  DeleteQueue:
    tags: [Cleaning up]

components:
  securitySchemes:
    acs3:
      type: apiKey
      in: header
      name: Authorization
      description: >-
        `ACS3-HMAC-SHA256 Credential=<key id>,SignedHeaders=<names>,Signature=<signature>`, as Alibaba Cloud's clients
        generate it. This page cannot sign requests, so it works only if the server has no keys configured.
    rpc:
      type: apiKey
      in: query
      name: Signature
      description: RPC signature version 1, with the parameters `AccessKeyId` and `Timestamp`.
  parameters:
    Version:
      name: Version
      in: query
      required: true
      description: Distinguishes this API from SQS, which uses the same action names
      schema: {type: string, enum: ['2022-01-19']}
  responses:
    BadRequest:
      description: >-
        `Missing<Name>`, `InvalidArgument`, `EndpointInvalid`, an invalid name, `InvalidVersion`, `Throttling`, or a
        signature error: `SignatureDoesNotMatch`, `IncompleteSignature`, `InvalidTimeStamp.Expired`,
        `InvalidTimeStamp.Format`
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
    Denied:
      description: '`AccessDenied`: the key is not allowed to use the action, the account, or a queue or topic named in the request'
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
    NotFound:
      description: '`QueueNotExist`, `TopicNotExist`, `SubscriptionNotExist` or `InvalidAccessKeyId.NotFound`'
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
    Exists:
      description: '`QueueAlreadyExist`, `TopicAlreadyExist` or `SubscriptionAlreadyExist`: the resource already exists with different attributes'
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
    ServerError:
      description: '`InternalError`, which you can retry, or `InternalServerError`'
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
  schemas:
    Success:
      type: object
      description: The envelope around every result.
      required: [RequestId, Code, Status, Message, Success]
      properties:
        RequestId: {type: string}
        Code: {type: integer, enum: [200]}
        Status: {type: string, enum: [Success]}
        Message: {type: string}
        Success: {type: boolean, enum: [true]}
    Error:
      type: object
      required: [RequestId, HostId, Code, Message]
      properties:
        RequestId: {type: string}
        HostId: {type: string, description: The scheme and host that the request was sent to}
        Code: {type: string, description: A machine-readable error code}
        Message: {type: string, description: A human-readable message. Its wording can change}
        StringToSign: {type: string, description: 'Only for `SignatureDoesNotMatch`: the text that the signature should cover'}
