# Generated from the controllers. To update: mvn test -Dtest=GeneratedDocumentsIT -Dopenapi.write=true
openapi: 3.1.0
info:
  title: "Polyqueue as Alibaba Cloud MNS: messages in JSON"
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
  license:
    name: Apache 2.0
    identifier: Apache-2.0
  version: 2026-04-09
  summary: "The ten operations of SMQProxy, the API that Alibaba Cloud's generated SDKs use for messages."
externalDocs:
  description: Alibaba Cloud's Go SDK for this API (we found no published reference)
  url: https://github.com/alibabacloud-go/smqproxy-20260409
servers:
- url: ..
  description: This server
security:
- {}
- signature: []
tags:
- name: Messages
  description: "Send, peek at, receive and delete messages"
- name: Topics
  description: Publish to topics
paths:
  /queues/{queueName}/messages:
    get:
      tags:
      - Messages
      summary: Receive a message
      description: "Returns the first message with the lowest priority number, and hides it for the queue's `VisibilityTimeout`. Delete the message before that timeout expires. If there is no message, the response is 404."
      operationId: ReceiveMessage
      parameters:
      - name: queueName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: orders
      - name: waitseconds
        in: query
        description: "How long to wait for a message. Default: the queue's `PollingWaitSeconds`"
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 30
          minimum: 0
        example: 2
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      responses:
        "200":
          description: Success
          headers:
            x-mns-request-id:
              $ref: "#/components/headers/RequestId"
            x-mns-version:
              $ref: "#/components/headers/Version"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JsonReceivedMessage"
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
        "400":
          $ref: "#/components/responses/BadQueueRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NoMessage"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
    put:
      tags:
      - Messages
      summary: Change a message's visibility timeout
      description: "The response contains a new receipt handle. The old one becomes invalid, unless `polyqueue.mns.strict-handles` is off. A delayed message stays delayed until the new timeout expires."
      operationId: ChangeMessageVisibility
      parameters:
      - name: queueName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: orders
      - name: ReceiptHandle
        in: query
        description: The message's latest receipt handle
        required: true
        schema:
          type: string
        example: 2-receipt-handle-of-a-message
      - name: VisibilityTimeout
        in: query
        description: "In seconds, counted from now"
        required: true
        schema:
          type: integer
          format: int32
          maximum: 43200
          minimum: 1
        example: 900
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      responses:
        "200":
          description: Success
          headers:
            x-mns-request-id:
              $ref: "#/components/headers/RequestId"
            x-mns-version:
              $ref: "#/components/headers/Version"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChangeMessageVisibilityResponse"
              example:
                ReceiptHandle: 2-its-next-receipt-handle
                NextVisibleTime: 1767323945678
        "400":
          $ref: "#/components/responses/BadHandleRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NoMessage"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
    post:
      tags:
      - Messages
      summary: Send a message
      description: "For a delayed message, the response includes a `ReceiptHandle`. You can use it to delete the message or change its visibility until the delay ends."
      operationId: SendMessage
      parameters:
      - name: queueName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: orders
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - $ref: "#/components/parameters/ContentMd5"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/JsonSendRequest"
            examples:
              plain:
                summary: A text message
                value:
                  MessageBody: Hello
                x-status: 201
              everything:
                summary: A message with all fields
                value:
                  MessageBody: Hello again
                  DelaySeconds: 0
                  Priority: 9
                  UserProperties:
                    color:
                      DataType: STRING
                      StringValue: red
                    icon:
                      DataType: BINARY
                      BinaryValue: AAEC
                  MessageGroupId: customer-7
                x-status: 201
              delayed:
                summary: Hidden for an hour
                value:
                  MessageBody: Later
                  DelaySeconds: 3600
                x-status: 201
              refused-priority:
                summary: "Refused: priority above 16"
                value:
                  MessageBody: Hello
                  Priority: 17
                x-status: 400
        required: true
      responses:
        "201":
          description: Success
          headers:
            x-mns-request-id:
              $ref: "#/components/headers/RequestId"
            x-mns-version:
              $ref: "#/components/headers/Version"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JsonSendResponse"
              example:
                MessageId: 0123456789ABCDEF0123456789ABCDEF
                MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7
        "400":
          $ref: "#/components/responses/BadQueueRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NoQueue"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
    delete:
      tags:
      - Messages
      summary: Delete a message
      operationId: DeleteMessage
      parameters:
      - name: queueName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: orders
      - name: ReceiptHandle
        in: query
        description: The message's latest receipt handle
        required: true
        schema:
          type: string
        example: 2-receipt-handle-of-a-message
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      responses:
        "204":
          $ref: "#/components/responses/NoContent"
        "400":
          $ref: "#/components/responses/BadHandleRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NoMessage"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
  /queues/{queueName#Messages}/messages:
    post:
      tags:
      - Messages
      summary: Send up to 16 messages
      description: "The messages can total at most 65536 bytes. If some are rejected, the others are still sent, but the response is a 500 with an entry for each message."
      operationId: BatchSendMessage
      parameters:
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - name: queueName#Messages
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: orders
      - $ref: "#/components/parameters/ContentMd5"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/JsonBatchSendRequest"
            examples:
              two:
                summary: Two messages
                value:
                  Messages:
                  - MessageBody: One
                  - MessageBody: Two
                    Priority: 16
                x-status: 201
              refused-in-part:
                summary: "Refused: the second message"
                value:
                  Messages:
                  - MessageBody: Three
                  - MessageBody: Four
                    Priority: 99
                x-status: 500
              refused-empty:
                summary: "Refused: empty list"
                value:
                  Messages: []
                x-status: 400
        required: true
      responses:
        "400":
          $ref: "#/components/responses/BadQueueRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NoQueue"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/SomeNotSent"
        "201":
          description: Success
          headers:
            x-mns-request-id:
              $ref: "#/components/headers/RequestId"
            x-mns-version:
              $ref: "#/components/headers/Version"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JsonBatchSendResponse"
              example:
                Messages:
                - MessageId: 0123456789ABCDEF0123456789ABCDEF
                  MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7
  /queues/{queueName?peekonly=true}/messages:
    get:
      tags:
      - Messages
      summary: Peek at a message
      description: "Returns the message that a receive would return now, without changing it. If there is no message, the response is 404."
      operationId: PeekMessage
      parameters:
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - name: queueName?peekonly=true
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: orders
      - name: peekonly
        in: query
        required: true
        schema:
          type: string
          enum:
          - "true"
      responses:
        "200":
          description: Success
          headers:
            x-mns-request-id:
              $ref: "#/components/headers/RequestId"
            x-mns-version:
              $ref: "#/components/headers/Version"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JsonPeekedMessage"
              example:
                MessageId: 0123456789ABCDEF0123456789ABCDEF
                MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7
                MessageBody: Hello
                EnqueueTime: 1767323045678
                FirstDequeueTime: 1767323045678
                DequeueCount: 0
                Priority: 8
        "400":
          $ref: "#/components/responses/BadQueueRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NoMessage"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
  /queues/{queueName?peekonly=true&numOfMessages=16}/messages:
    get:
      tags:
      - Messages
      summary: Peek at up to 16 messages
      description: "The response is always a list, even if you ask for one message."
      operationId: BatchPeekMessage
      parameters:
      - name: numOfMessages
        in: query
        description: The maximum number of messages
        required: true
        schema:
          type: integer
          format: int32
          maximum: 16
          minimum: 1
        example: 16
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - name: queueName?peekonly=true&numOfMessages=16
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: orders
      - name: peekonly
        in: query
        required: true
        schema:
          type: string
          enum:
          - "true"
      responses:
        "200":
          description: Success
          headers:
            x-mns-request-id:
              $ref: "#/components/headers/RequestId"
            x-mns-version:
              $ref: "#/components/headers/Version"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JsonBatchPeekResponse"
              example:
                Messages:
                - MessageId: 0123456789ABCDEF0123456789ABCDEF
                  MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7
                  MessageBody: Hello
                  EnqueueTime: 1767323045678
                  FirstDequeueTime: 1767323045678
                  DequeueCount: 0
                  Priority: 8
        "400":
          $ref: "#/components/responses/BadQueueRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NoMessage"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
  /queues/{queueName?numOfMessages=16}/messages:
    get:
      tags:
      - Messages
      summary: Receive up to 16 messages
      description: "Returns as soon as at least one message is available. The response is always a list, even if you ask for one message."
      operationId: BatchReceiveMessage
      parameters:
      - name: numOfMessages
        in: query
        description: The maximum number of messages
        required: true
        schema:
          type: integer
          format: int32
          maximum: 16
          minimum: 1
        example: 16
      - name: waitseconds
        in: query
        description: "How long to wait for a message. Default: the queue's `PollingWaitSeconds`"
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 30
          minimum: 0
        example: 2
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - name: queueName?numOfMessages=16
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: orders
      responses:
        "200":
          description: Success
          headers:
            x-mns-request-id:
              $ref: "#/components/headers/RequestId"
            x-mns-version:
              $ref: "#/components/headers/Version"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JsonBatchReceiveResponse"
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
        "400":
          $ref: "#/components/responses/BadQueueRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NoMessage"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
  /queues/{queueName#ReceiptHandles}/messages:
    delete:
      tags:
      - Messages
      summary: Delete up to 16 messages
      description: "If some cannot be deleted, the response is a 404 that lists them. The others are still deleted."
      operationId: BatchDeleteMessage
      parameters:
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - name: queueName#ReceiptHandles
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: orders
      - $ref: "#/components/parameters/ContentMd5"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/JsonBatchDeleteRequest"
            examples:
              received:
                summary: A received message. You can list up to 16
                value:
                  ReceiptHandles:
                  - 2-receipt-handle-of-a-message
                x-status: 204
              refused-handle:
                summary: "Refused: invalid handle"
                value:
                  ReceiptHandles:
                  - garbage
                x-status: 404
              refused-empty:
                summary: "Refused: empty list"
                value:
                  ReceiptHandles: []
                x-status: 400
        required: true
      responses:
        "400":
          $ref: "#/components/responses/BadHandleRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/SomeNotDeleted"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "204":
          $ref: "#/components/responses/NoContent"
  /topics/{topicName}/messages:
    post:
      tags:
      - Topics
      summary: Publish a message
      description: "By the time you receive the response, the message is in all subscribed queues, with a different ID in each. It is posted to HTTP endpoints in the background."
      operationId: PublishMessage
      parameters:
      - name: topicName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: events
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - $ref: "#/components/parameters/ContentMd5"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/JsonPublishRequest"
            examples:
              tagged:
                summary: With a tag and a group
                value:
                  MessageBody: Hello
                  MessageTag: red
                  MessageGroupId: customer-7
                x-status: 201
              refused-empty:
                summary: "Refused: no body"
                value:
                  MessageTag: red
                x-status: 400
        required: true
      responses:
        "201":
          description: Success
          headers:
            x-mns-request-id:
              $ref: "#/components/headers/RequestId"
            x-mns-version:
              $ref: "#/components/headers/Version"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JsonPublishResponse"
              example:
                MessageId: 0123456789ABCDEF0123456789ABCDEF
                MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7
        "400":
          $ref: "#/components/responses/BadTopicRequest"
        "403":
          $ref: "#/components/responses/Denied"
        "404":
          $ref: "#/components/responses/NoTopic"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
components:
  schemas:
    BatchDeleteError:
      type: object
      description: Why a message could not be deleted.
      properties:
        ErrorCode:
          type: string
          description: '`MessageNotExist` or `ReceiptHandleError`'
        ErrorMessage:
          type: string
        ReceiptHandle:
          type: string
          description: The handle from the request
      required:
      - ErrorCode
      - ErrorMessage
      - ReceiptHandle
    ChangeMessageVisibilityResponse:
      type: object
      description: The new state of a hidden message.
      properties:
        ReceiptHandle:
          type: string
          description: The handle to use from now on
        NextVisibleTime:
          type: integer
          format: int64
          description: In milliseconds since 1970
      required:
      - NextVisibleTime
      - ReceiptHandle
    ErrorResponse:
      type: object
      description: An error.
      properties:
        Code:
          type: string
          description: A machine-readable error code
        Message:
          type: string
          description: A human-readable message. Its wording can change
        RequestId:
          type: string
          description: The same as the `x-mns-request-id` header
        HostId:
          type: string
          description: The scheme and host that the request was sent to
        StringToSign:
          type: string
          description: "Only for `SignatureDoesNotMatch`: the text that the signature should cover"
      required:
      - Code
      - HostId
      - Message
      - RequestId
    JsonBatchDeleteRequest:
      type: object
      description: The receipt handles of the messages to delete.
      properties:
        ReceiptHandles:
          type: array
          items:
            type: string
          maxItems: 16
          minItems: 0
      required:
      - ReceiptHandles
    JsonBatchPeekResponse:
      type: object
      description: One to 16 messages that can be received.
      properties:
        Messages:
          type: array
          items:
            $ref: "#/components/schemas/JsonPeekedMessage"
      required:
      - Messages
    JsonBatchReceiveResponse:
      type: object
      description: One to 16 messages that are now hidden from other consumers.
      properties:
        Messages:
          type: array
          items:
            $ref: "#/components/schemas/JsonReceivedMessage"
      required:
      - Messages
    JsonBatchSendRequest:
      type: object
      description: A batch of messages for a queue.
      properties:
        Messages:
          type: array
          description: "Each message is validated separately, so an invalid one does not fail the others"
          items:
            $ref: "#/components/schemas/JsonSendRequest"
          maxItems: 16
          minItems: 1
      required:
      - Messages
    JsonBatchSendResponse:
      type: object
      description: The outcome of a batch of messages.
      properties:
        Code:
          type: string
          description: "Only if a message was rejected: the first error's code"
        Message:
          type: string
          description: "Only if a message was rejected: the first error's text"
        Messages:
          type: array
          description: In request order. Messages without an error were sent
          items:
            $ref: "#/components/schemas/JsonBatchSendResult"
      required:
      - Messages
    JsonBatchSendResult:
      type: object
      description: "The outcome of one message in a batch: its ID and digest if it was sent, or an error if it was not."
      properties:
        MessageId:
          type: string
        MessageBodyMD5:
          type: string
          description: "The MD5 digest of the UTF-8 body, in uppercase hexadecimal"
        ErrorCode:
          type: string
        ErrorMessage:
          type: string
    JsonPeekedMessage:
      type: object
      description: A message that can be received.
      properties:
        MessageId:
          type: string
        MessageBodyMD5:
          type: string
          description: "The MD5 digest of the UTF-8 body, in uppercase hexadecimal"
        MessageBody:
          type: string
        EnqueueTime:
          type: integer
          format: int64
          description: In milliseconds since 1970
        FirstDequeueTime:
          type: integer
          format: int64
          description: "In milliseconds since 1970. If the message was never received, the time when it arrived"
        DequeueCount:
          type: integer
          format: int32
          description: The number of receives so far
        Priority:
          type: integer
          format: int32
        MessageGroupId:
          type: string
        UserProperties:
          type: object
          additionalProperties:
            $ref: "#/components/schemas/UserProperty"
      required:
      - DequeueCount
      - EnqueueTime
      - FirstDequeueTime
      - MessageBody
      - MessageBodyMD5
      - MessageId
      - Priority
    JsonPublishRequest:
      type: object
      description: "A message for a topic. `MessageAttributes` are ignored: they are for email, SMS and mobile push, which are not sent."
      properties:
        MessageBody:
          type: string
          description: Any text that XML allows
          minLength: 1
        MessageTag:
          type: string
          description: The tag that subscriptions filter by. A subscription's filter tag is limited to 16 characters
          maxLength: 64
          minLength: 0
        MessageGroupId:
          type: string
          description: Required for delivery to subscribed FIFO queues. Otherwise it is only stored and returned
      required:
      - MessageBody
    JsonPublishResponse:
      type: object
      description: A message that was published.
      properties:
        MessageId:
          type: string
        MessageBodyMD5:
          type: string
          description: "The MD5 digest of the UTF-8 body, in uppercase hexadecimal"
      required:
      - MessageBodyMD5
      - MessageId
    JsonReceivedMessage:
      type: object
      description: A message that is now hidden from other consumers.
      properties:
        MessageId:
          type: string
        MessageBodyMD5:
          type: string
          description: "The MD5 digest of the UTF-8 body, in uppercase hexadecimal"
        MessageBody:
          type: string
        ReceiptHandle:
          type: string
          description: Opaque. Valid until it is used or the message becomes visible again
        EnqueueTime:
          type: integer
          format: int64
          description: In milliseconds since 1970
        FirstDequeueTime:
          type: integer
          format: int64
          description: In milliseconds since 1970
        NextVisibleTime:
          type: integer
          format: int64
          description: In milliseconds since 1970
        DequeueCount:
          type: integer
          format: int32
          description: "The number of receives, including this one"
        Priority:
          type: integer
          format: int32
        MessageGroupId:
          type: string
        UserProperties:
          type: object
          additionalProperties:
            $ref: "#/components/schemas/UserProperty"
      required:
      - DequeueCount
      - EnqueueTime
      - FirstDequeueTime
      - MessageBody
      - MessageBodyMD5
      - MessageId
      - NextVisibleTime
      - Priority
      - ReceiptHandle
    JsonSendRequest:
      type: object
      description: A message for a queue.
      properties:
        MessageBody:
          type: string
          description: Any text that XML allows. Required
        DelaySeconds:
          type: integer
          format: int32
          description: "0 to 604800. Default: the queue's delay"
        Priority:
          type: integer
          format: int32
          description: "1 is received first, 16 last. Default 8. FIFO queues return the priority but ignore it"
        UserProperties:
          type: object
          additionalProperties:
            $ref: "#/components/schemas/UserProperty"
          description: "Up to 50, by name"
        MessageGroupId:
          type: string
          description: "Required by FIFO queues, which deliver each group's messages in order, one at a time. Other queues return it but ignore it"
      required:
      - MessageBody
    JsonSendResponse:
      type: object
      description: A message that was sent.
      properties:
        MessageId:
          type: string
        MessageBodyMD5:
          type: string
          description: "The MD5 digest of the UTF-8 body, in uppercase hexadecimal"
        ReceiptHandle:
          type: string
          description: Only for delayed messages
      required:
      - MessageBodyMD5
      - MessageId
    Name:
      type: string
      description: "Letters, digits and hyphens, not starting with a hyphen"
      maxLength: 256
      pattern: "^[A-Za-z0-9][A-Za-z0-9-]*$"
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
    UserProperty:
      type: object
      description: A user property's value.
      properties:
        DataType:
          type: string
          description: "`STRING`, `NUMBER`, `BOOLEAN` or `BINARY`. Required. Case-insensitive in requests"
        StringValue:
          type: string
          description: For all types except `BINARY`
        BinaryValue:
          type: string
          description: "For `BINARY`, in Base64"
      required:
      - DataType
  responses:
    NoContent:
      description: Success
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
    BadQueueRequest:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - enum:
                    - InvalidQueueName
                    - QueueNameLengthError
                    - FifoMissingMessageGroupId
          example:
            Code: InvalidArgument
            Message: The value of Priority should between 1 and 16
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    BadHandleRequest:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - enum:
                    - InvalidQueueName
                    - QueueNameLengthError
                    - MissingReceiptHandle
                    - MissingVisibilityTimeout
                    - ReceiptHandleError
          example:
            Code: ReceiptHandleError
            Message: The receipt handle you provide is not valid.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    BadTopicRequest:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - enum:
                    - TopicNameInvalid
                    - TopicNameLengthError
          example:
            Code: InvalidArgument
            Message: MessageBody must not be empty
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    Denied:
      description: "The server requires signatures, and the signature is invalid or its key does not have the required permission"
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  enum:
                  - InvalidAccessKeyId
                  - SignatureDoesNotMatch
                  - AccessDenied
          example:
            Code: InvalidAccessKeyId
            Message: The access Id you provided is not exist.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    NoQueue:
      description: The queue does not exist
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  enum:
                  - QueueNotExist
          example:
            Code: QueueNotExist
            Message: The queue name you provided is not exist.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    NoMessage:
      description: "The queue does not exist, there is no message, or the receipt handle was already used or has expired"
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  enum:
                  - QueueNotExist
                  - MessageNotExist
          example:
            Code: MessageNotExist
            Message: Message not exist.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    SomeNotDeleted:
      description: "The queue does not exist, or the messages in `Errors` could not be deleted. In that case, the response has the first error's code"
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  enum:
                  - QueueNotExist
                  - MessageNotExist
                  - ReceiptHandleError
                Errors:
                  type: array
                  items:
                    $ref: "#/components/schemas/BatchDeleteError"
          example:
            Code: MessageNotExist
            Message: Message not exist.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
            Errors:
            - ErrorCode: MessageNotExist
              ErrorMessage: Message not exist.
              ReceiptHandle: 2-receipt-handle-of-a-message
    NoTopic:
      description: The topic does not exist
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  enum:
                  - TopicNotExist
          example:
            Code: TopicNotExist
            Message: The topic name you provided is not exist.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    Expired:
      description: The date of a signed request differs from the server's time by more than 15 minutes
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  enum:
                  - TimeExpired
          example:
            Code: TimeExpired
            Message: The http request you sent is expired.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    ServerError:
      description: "A server error. After `InternalError`, a retry may succeed"
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  enum:
                  - InternalError
                  - InternalServerError
          example:
            Code: InternalError
            Message: Interal error.
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
    SomeNotSent:
      description: "A server error, or some of the `Messages` were rejected and the others sent. In that case, the response has the first error's code"
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  enum:
                  - InternalError
                  - InternalServerError
                  - InvalidArgument
                  - FifoMissingMessageGroupId
                Messages:
                  type: array
                  items:
                    $ref: "#/components/schemas/JsonBatchSendResult"
          example:
            Code: InvalidArgument
            Message: The value of Priority should between 1 and 16
            RequestId: 565C6D3F3035302D8A8B4567
            HostId: http://localhost:9324
            Messages:
            - MessageId: 0123456789ABCDEF0123456789ABCDEF
              MessageBodyMD5: 8B1A9953C4611296A827ABF8C47804D7
            - ErrorCode: InvalidArgument
              ErrorMessage: The value of Priority should between 1 and 16
  parameters:
    Version:
      name: x-mns-version
      in: header
      description: "Selects the JSON API. Without this header, the request goes to the XML API"
      required: true
      schema:
        type: string
        enum:
        - 2026-04-09
    Date:
      name: x-mns-date
      in: header
      description: "For signed requests from clients that cannot set `Date`, such as web pages. Must be within 15 minutes of the server's time, unless the server's clock skew check is off"
      schema:
        type: string
        examples:
        - "Mon, 30 Nov 2026 17:04:56 GMT"
    ContentMd5:
      name: Content-MD5
      in: header
      description: The body's MD5 digest in Base64. Checked only if the server requires signed requests
      schema:
        type: string
        contentEncoding: base64
  headers:
    RequestId:
      description: Unique for each request
      required: true
      schema:
        type: string
        pattern: "^[0-9A-F]{24}$"
    Version:
      description: Always the same
      required: true
      schema:
        type: string
        enum:
        - 2026-04-09
  securitySchemes:
    signature:
      type: apiKey
      description: "`MNS4-HMAC-SHA256 Credential=<key id>/<date>/<region>/mns/aliyun_v4_request,Signature=<signature>`, as Alibaba Cloud's clients generate it. This page cannot sign requests, so it works only if the server has no keys configured."
      name: Authorization
      in: header
x-operation-order:
- SendMessage
- ReceiveMessage
- ChangeMessageVisibility
- DeleteMessage
- BatchSendMessage
- PeekMessage
- BatchPeekMessage
- BatchReceiveMessage
- BatchDeleteMessage
- PublishMessage
x-placeholders:
  "2-receipt-handle-of-a-message":
  - operation: ReceiveMessage
    pointer: /ReceiptHandle
  - operation: BatchReceiveMessage
    pointer: /Messages/0/ReceiptHandle
  - operation: ChangeMessageVisibility
    pointer: /ReceiptHandle
