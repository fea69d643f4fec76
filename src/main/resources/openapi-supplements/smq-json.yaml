# What the controllers do not say about openapi/smq-json.yaml. The class Supplement describes the format, and mns.yaml
# explains the suffixes of path variables and `x-status`.
info:
  title: 'Polyqueue as Alibaba Cloud MNS: messages in JSON'
  version: '2026-04-09'
  summary: The ten operations of SMQProxy, the API that Alibaba Cloud's generated SDKs use for messages.
  description: |
    This API cannot create queues or topics. First run *CreateQueue*, *SetQueueAttributes* and *CreateTopic* in the
    *Alibaba Cloud MNS* document. Both APIs share the same queues, topics and messages.

    Then you can run the examples from top to bottom. Swagger UI replaces the placeholder
    `2-receipt-handle-of-a-message` with the latest receipt handle, unless you type your own.

    * **Keys, accounts and regions** work as in the XML API.
    * **Requests** are parsed as JSON regardless of their content type. Unknown fields are ignored, and null counts as
      absent.
    * **Message bodies** are text, which neither the server nor the generated SDKs encode or decode.
    * **Timestamps** are in milliseconds since 1970.
    * **Paths** such as `/queues/{queueName?peekonly=true}/messages` stand for `/queues/{queueName}/messages`. The
      variable's suffix shows what identifies the operation: a query parameter, or a field in the body.
    * **Query parameter names** are case-insensitive.
  license: {name: Apache 2.0, identifier: Apache-2.0}
externalDocs:
  description: Alibaba Cloud's Go SDK for this API (we found no published reference)
  url: https://github.com/alibabacloud-go/smqproxy-20260409
x-placeholders:
  2-receipt-handle-of-a-message:
    - {operation: ReceiveMessage, pointer: /ReceiptHandle}
    - {operation: BatchReceiveMessage, pointer: /Messages/0/ReceiptHandle}
    - {operation: ChangeMessageVisibility, pointer: /ReceiptHandle}
security:
  - {}
  - signature: []
tags:
  - {name: Messages, description: 'Send, peek at, receive and delete messages'}
  - {name: Topics, description: Publish to topics}

everyOperation:
  parameters:
    x-mns-version: {$ref: '#/components/parameters/Version'}
    x-mns-date: {$ref: '#/components/parameters/Date'}
    queueName:
      schema: {$ref: '#/components/schemas/Name'}
      example: orders
    topicName:
      schema: {$ref: '#/components/schemas/Name'}
      example: events
    numOfMessages: {example: 16}
    waitseconds: {example: 2}
  responses:
    '400': {$ref: '#/components/responses/BadQueueRequest'}
    '403': {$ref: '#/components/responses/Denied'}
    '404': {$ref: '#/components/responses/NoMessage'}
    '408': {$ref: '#/components/responses/Expired'}
    '500': {$ref: '#/components/responses/ServerError'}

operations:
  SendMessage:
    parameters:
      Content-MD5: {$ref: '#/components/parameters/ContentMd5'}
    examples:
      plain:
        summary: A text message
        x-status: 201
        value: {MessageBody: Hello}
      everything:
        summary: A message with all fields
        x-status: 201
        value:
          MessageBody: Hello again
          DelaySeconds: 0
          Priority: 9
          UserProperties:
            color: {DataType: STRING, StringValue: red}
            icon: {DataType: BINARY, BinaryValue: AAEC}
          MessageGroupId: customer-7
      delayed:
        summary: Hidden for an hour
        x-status: 201
        value: {MessageBody: Later, DelaySeconds: 3600}
      refused-priority:
        summary: 'Refused: priority above 16'
        x-status: 400
        value: {MessageBody: Hello, Priority: 17}
    responses:
      '201':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          application/json:
            example:
              MessageId: 0123456789ABCDEF0123456789ABCDEF
              MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7
      '404': {$ref: '#/components/responses/NoQueue'}

  ReceiveMessage:
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          application/json:
            example:
              MessageId: 0123456789ABCDEF0123456789ABCDEF
              MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7
              MessageBody: Hello
              ReceiptHandle: 2-receipt-handle-of-a-message
              EnqueueTime: 1767323045678
              FirstDequeueTime: 1767323046678
              NextVisibleTime: 1767323646678
              DequeueCount: 1
              Priority: 8

  ChangeMessageVisibility:
    parameters:
      ReceiptHandle: {example: 2-receipt-handle-of-a-message}
      VisibilityTimeout: {example: 900}
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          application/json:
            example:
              ReceiptHandle: 2-its-next-receipt-handle
              NextVisibleTime: 1767323945678
      '400': {$ref: '#/components/responses/BadHandleRequest'}

  DeleteMessage:
    parameters:
      ReceiptHandle: {example: 2-receipt-handle-of-a-message}
    responses:
      '204': {$ref: '#/components/responses/NoContent'}
      '400': {$ref: '#/components/responses/BadHandleRequest'}

  BatchSendMessage:
    path: /queues/{queueName#Messages}/messages
    parameters:
      queueName:
        in: path
        schema: {$ref: '#/components/schemas/Name'}
        example: orders
      Content-MD5: {$ref: '#/components/parameters/ContentMd5'}
    examples:
      two:
        summary: Two messages
        x-status: 201
        value:
          Messages: [{MessageBody: One}, {MessageBody: Two, Priority: 16}]
      refused-in-part:
        summary: 'Refused: the second message'
        x-status: 500
        value:
          Messages: [{MessageBody: Three}, {MessageBody: Four, Priority: 99}]
      refused-empty:
        summary: 'Refused: empty list'
        x-status: 400
        value: {Messages: []}
    responses:
      '200': null
      '201':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JsonBatchSendResponse'}
            example:
              Messages:
                - MessageId: 0123456789ABCDEF0123456789ABCDEF
                  MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7
      '404': {$ref: '#/components/responses/NoQueue'}
      '500': {$ref: '#/components/responses/SomeNotSent'}

  PeekMessage:
    path: /queues/{queueName?peekonly=true}/messages
    parameters:
      queueName:
        in: path
        schema: {$ref: '#/components/schemas/Name'}
        example: orders
      peekonly:
        in: query
        required: true
        schema:
          type: string
          enum: ['true']
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          application/json:
            example:
              MessageId: 0123456789ABCDEF0123456789ABCDEF
              MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7
              MessageBody: Hello
              EnqueueTime: 1767323045678
              FirstDequeueTime: 1767323045678
              DequeueCount: 0
              Priority: 8

  BatchPeekMessage:
    path: /queues/{queueName?peekonly=true&numOfMessages=16}/messages
    parameters:
      queueName:
        in: path
        schema: {$ref: '#/components/schemas/Name'}
        example: orders
      peekonly:
        in: query
        required: true
        schema:
          type: string
          enum: ['true']
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          application/json:
            example:
              Messages:
                - MessageId: 0123456789ABCDEF0123456789ABCDEF
                  MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7
                  MessageBody: Hello
                  EnqueueTime: 1767323045678
                  FirstDequeueTime: 1767323045678
                  DequeueCount: 0
                  Priority: 8

  BatchReceiveMessage:
    path: /queues/{queueName?numOfMessages=16}/messages
    parameters:
      queueName:
        in: path
        schema: {$ref: '#/components/schemas/Name'}
        example: orders
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          application/json:
            example:
              Messages:
                - MessageId: 0123456789ABCDEF0123456789ABCDEF
                  MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7
                  MessageBody: Hello
                  ReceiptHandle: 2-receipt-handle-of-a-message
                  EnqueueTime: 1767323045678
                  FirstDequeueTime: 1767323046678
                  NextVisibleTime: 1767323646678
                  DequeueCount: 1
                  Priority: 8

  BatchDeleteMessage:
    path: /queues/{queueName#ReceiptHandles}/messages
    parameters:
      queueName:
        in: path
        schema: {$ref: '#/components/schemas/Name'}
        example: orders
      Content-MD5: {$ref: '#/components/parameters/ContentMd5'}
    examples:
      received:
        summary: A received message. You can list up to 16
        x-status: 204
        value:
          ReceiptHandles: [2-receipt-handle-of-a-message]
      refused-handle:
        summary: 'Refused: invalid handle'
        x-status: 404
        value: {ReceiptHandles: [garbage]}
      refused-empty:
        summary: 'Refused: empty list'
        x-status: 400
        value: {ReceiptHandles: []}
    requestBody: {required: true}
    responses:
      '200': null
      '204': {$ref: '#/components/responses/NoContent'}
      '400': {$ref: '#/components/responses/BadHandleRequest'}
      '404': {$ref: '#/components/responses/SomeNotDeleted'}

  PublishMessage:
    parameters:
      Content-MD5: {$ref: '#/components/parameters/ContentMd5'}
    examples:
      tagged:
        summary: With a tag and a group
        x-status: 201
        value: {MessageBody: Hello, MessageTag: red, MessageGroupId: customer-7}
      refused-empty:
        summary: 'Refused: no body'
        x-status: 400
        value: {MessageTag: red}
    responses:
      '201':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          application/json:
            example:
              MessageId: 0123456789ABCDEF0123456789ABCDEF
              MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7
      '400': {$ref: '#/components/responses/BadTopicRequest'}
      '404': {$ref: '#/components/responses/NoTopic'}

components:
  securitySchemes:
    signature:
      type: apiKey
      in: header
      name: Authorization
      description: >-
        `MNS4-HMAC-SHA256 Credential=<key id>/<date>/<region>/mns/aliyun_v4_request,Signature=<signature>`, as Alibaba
        Cloud's clients generate it. This page cannot sign requests, so it works only if the server has no keys
        configured.
  parameters:
    Version:
      name: x-mns-version
      in: header
      required: true
      description: Selects the JSON API. Without this header, the request goes to the XML API
      schema:
        type: string
        enum: ['2026-04-09']
    Date:
      name: x-mns-date
      in: header
      description: >-
        For signed requests from clients that cannot set `Date`, such as web pages. Must be within 15 minutes of the
        server's time, unless the server's clock skew check is off
      schema:
        type: string
        examples: ['Mon, 30 Nov 2026 17:04:56 GMT']
    ContentMd5:
      name: Content-MD5
      in: header
      description: The body's MD5 digest in Base64. Checked only if the server requires signed requests
      schema: {type: string, contentEncoding: base64}
  headers:
    RequestId:
      description: Unique for each request
      required: true
      schema: {type: string, pattern: '^[0-9A-F]{24}$'}
    Version:
      description: Always the same
      required: true
      schema:
        type: string
        enum: ['2026-04-09']
  responses:
    NoContent:
      description: Success
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
    BadQueueRequest:
      description: Request refused
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        application/json:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - enum: [InvalidQueueName, QueueNameLengthError, FifoMissingMessageGroupId]
          example:
            Code: InvalidArgument
            Message: The value of Priority should between 1 and 16
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    BadHandleRequest:
      description: Request refused
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        application/json:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - enum: [InvalidQueueName, QueueNameLengthError, MissingReceiptHandle, MissingVisibilityTimeout, ReceiptHandleError]
          example:
            Code: ReceiptHandleError
            Message: The receipt handle you provide is not valid.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    BadTopicRequest:
      description: Request refused
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        application/json:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - enum: [TopicNameInvalid, TopicNameLengthError]
          example:
            Code: InvalidArgument
            Message: MessageBody must not be empty
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    Denied:
      description: The server requires signatures, and the signature is invalid or its key does not have the required permission
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        application/json:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    enum: [InvalidAccessKeyId, SignatureDoesNotMatch, AccessDenied]
          example:
            Code: InvalidAccessKeyId
            Message: The access Id you provided is not exist.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    NoQueue:
      description: The queue does not exist
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        application/json:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    enum: [QueueNotExist]
          example:
            Code: QueueNotExist
            Message: The queue name you provided is not exist.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    NoMessage:
      description: The queue does not exist, there is no message, or the receipt handle was already used or has expired
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        application/json:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    enum: [QueueNotExist, MessageNotExist]
          example:
            Code: MessageNotExist
            Message: Message not exist.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    SomeNotDeleted:
      description: The queue does not exist, or the messages in `Errors` could not be deleted. In that case, the response has the first error's code
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        application/json:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    enum: [QueueNotExist, MessageNotExist, ReceiptHandleError]
                  Errors:
                    type: array
                    items: {$ref: '#/components/schemas/BatchDeleteError'}
          example:
            Code: MessageNotExist
            Message: Message not exist.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
            Errors:
              - {ErrorCode: MessageNotExist, ErrorMessage: Message not exist., ReceiptHandle: 2-receipt-handle-of-a-message}
    NoTopic:
      description: The topic does not exist
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        application/json:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    enum: [TopicNotExist]
          example:
            Code: TopicNotExist
            Message: The topic name you provided is not exist.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    Expired:
      description: The date of a signed request differs from the server's time by more than 15 minutes
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        application/json:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    enum: [TimeExpired]
          example:
            Code: TimeExpired
            Message: The http request you sent is expired.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    ServerError:
      description: A server error. After `InternalError`, a retry may succeed
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        application/json:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    enum: [InternalError, InternalServerError]
          example:
            Code: InternalError
            Message: Interal error.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    SomeNotSent:
      description: A server error, or some of the `Messages` were rejected and the others sent. In that case, the response has the first error's code
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        application/json:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    enum: [InternalError, InternalServerError, InvalidArgument, FifoMissingMessageGroupId]
                  Messages:
                    type: array
                    items: {$ref: '#/components/schemas/JsonBatchSendResult'}
          example:
            Code: InvalidArgument
            Message: The value of Priority should between 1 and 16
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
            Messages:
              - {MessageId: 0123456789ABCDEF0123456789ABCDEF, MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7}
              - {ErrorCode: InvalidArgument, ErrorMessage: The value of Priority should between 1 and 16}
  schemas:
    Name:
      description: Letters, digits and hyphens, not starting with a hyphen
      type: string
      maxLength: 256
      pattern: ^[A-Za-z0-9][A-Za-z0-9-]*$
    JsonSendRequest: {required: [messageBody]}
    UserProperty: {required: [dataType]}
    JsonBatchDeleteResponse: null
    RequestProblem:
      description: Errors that any request can return
      enum:
        - InvalidRequestURL
        - InvalidQueryString
        - MissingAuthorizationHeader
        - InvalidAuthorizationHeader
        - MissingDateHeader
        - InvalidDateHeader
        - InvalidDigest
        - InvalidArgument
        - QpsLimitExceeded
