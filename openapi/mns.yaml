# Generated from the controllers. To update: mvn test -Dtest=GeneratedDocumentsIT -Dopenapi.write=true
openapi: 3.1.0
info:
  title: Polyqueue as Alibaba Cloud MNS
  description: |
    You can run the examples from top to bottom. Swagger UI replaces the placeholder
    `1-receipt-handle-of-a-message` with the latest receipt handle, unless you type your own.

    * **Keys** are checked only if the server has any configured. In that case, every request needs a signature and a
      date.
    * **The account and region** come from host names such as `1234567890123456.mns.cn-hangzhou.example`. For other
      hosts, the server's defaults apply. All paths shown here also work with a path prefix.
    * **XML responses** use the namespace `http://mns.aliyuncs.com/doc/v1` without prefixes, and the element order shown
      here. In requests, order and namespace do not matter, and unknown elements are ignored.
    * **Message bodies** are text, which the server does not change. The Java, Python and PHP clients send Base64 by
      default.
    * **Timestamps** are in milliseconds since 1970 for messages, and in seconds for everything else.
    * **Paths** such as `/queues/{queueName?metaoverride=true}` stand for `/queues/{queueName}`. The variable's suffix
      shows what identifies the operation: a query parameter, or the body's root element.
    * **Query parameter names** are case-insensitive.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
  version: 2015-06-06
  summary: "All 28 MNS operations, and related endpoints. Alibaba Cloud now calls the service Simple Message Queue."
externalDocs:
  description: Alibaba Cloud's MNS developer reference
  url: https://www.alibabacloud.com/help/en/mns/developer-reference/request-protocol-description
servers:
- url: ..
  description: This server
security:
- {}
- signature: []
tags:
- name: Queues
  description: "Create, find and configure queues"
- name: Messages
  description: "Send, peek at, receive and delete messages"
- name: Topics
  description: "Create, find and configure topics"
- name: Subscriptions
  description: "Choose who receives published messages, and publish a message"
- name: Account
  description: "The caller's account settings, which have no effect"
- name: Cleaning up
  description: "Delete subscriptions, topics and queues"
paths:
  /queues/{queueName}:
    get:
      tags:
      - Queues
      summary: Get a queue
      description: The three message counts are exact.
      operationId: GetQueueAttributes
      parameters:
      - name: queueName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: orders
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
            text/xml:
              schema:
                $ref: "#/components/schemas/QueueMeta"
              example: |
                <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
                  <QueueName>orders</QueueName>
                  <DelaySeconds>0</DelaySeconds>
                  <MaximumMessageSize>65536</MaximumMessageSize>
                  <MessageRetentionPeriod>345600</MessageRetentionPeriod>
                  <VisibilityTimeout>600</VisibilityTimeout>
                  <CreateTime>1767323045</CreateTime>
                  <LastModifyTime>1767323045</LastModifyTime>
                  <PollingWaitSeconds>1</PollingWaitSeconds>
                  <ActiveMessages>2</ActiveMessages>
                  <InactiveMessages>0</InactiveMessages>
                  <DelayMessages>0</DelayMessages>
                  <LoggingEnabled>False</LoggingEnabled>
                  <MessageType>0</MessageType>
                  <EnableSSE>False</EnableSSE>
                </Queue>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadQueueRequest"
        "404":
          $ref: "#/components/responses/NoQueue"
    put:
      tags:
      - Queues
      summary: Create a queue
      description: "If it already exists with the same attributes, it is left unchanged and the response is 204. Omitted attributes are compared using their defaults."
      operationId: CreateQueue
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
          text/xml:
            schema:
              $ref: "#/components/schemas/QueueAttributes"
            examples:
              plain:
                summary: With ten minutes to delete a received message
                value: |
                  <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
                    <VisibilityTimeout>600</VisibilityTimeout>
                  </Queue>
                x-status: 201
              defaults:
                summary: "The same queue, with every attribute specified"
                value: |
                  <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
                    <DelaySeconds>0</DelaySeconds>
                    <MaximumMessageSize>65536</MaximumMessageSize>
                    <MessageRetentionPeriod>345600</MessageRetentionPeriod>
                    <VisibilityTimeout>600</VisibilityTimeout>
                    <PollingWaitSeconds>0</PollingWaitSeconds>
                    <LoggingEnabled>False</LoggingEnabled>
                  </Queue>
                x-status: 204
              refused-difference:
                summary: "Refused: exists with a different delay"
                value: |
                  <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
                    <DelaySeconds>60</DelaySeconds>
                  </Queue>
                x-status: 409
              refused-value:
                summary: "Refused: more than twelve hours"
                value: |
                  <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
                    <VisibilityTimeout>43201</VisibilityTimeout>
                  </Queue>
                x-status: 400
      responses:
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "201":
          $ref: "#/components/responses/Created"
        "204":
          $ref: "#/components/responses/Unchanged"
        "400":
          $ref: "#/components/responses/BadQueueDocument"
        "409":
          $ref: "#/components/responses/QueueExists"
    delete:
      tags:
      - Cleaning up
      summary: Delete a queue and its messages
      description: Succeeds even if it does not exist.
      operationId: DeleteQueue
      parameters:
      - name: queueName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: orders
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      responses:
        "204":
          $ref: "#/components/responses/NoContent"
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadQueueRequest"
  /queues/{queueName?metaoverride=true}:
    put:
      tags:
      - Queues
      summary: Configure a queue
      description: Changes only the attributes in the request.
      operationId: SetQueueAttributes
      parameters:
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - name: queueName?metaoverride=true
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: orders
      - name: metaoverride
        in: query
        description: Distinguishes an update from a create request
        required: true
        schema:
          type: string
          enum:
          - "true"
      - $ref: "#/components/parameters/ContentMd5"
      requestBody:
        content:
          text/xml:
            schema:
              $ref: "#/components/schemas/QueueAttributes"
            examples:
              visibility:
                summary: "Long polling, and a ten-minute visibility timeout"
                value: |
                  <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
                    <VisibilityTimeout>600</VisibilityTimeout>
                    <PollingWaitSeconds>1</PollingWaitSeconds>
                  </Queue>
                x-status: 204
              refused-size:
                summary: "Refused: less than 1 KiB"
                value: |
                  <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MaximumMessageSize>1023</MaximumMessageSize>
                  </Queue>
                x-status: 400
        required: true
      responses:
        "204":
          $ref: "#/components/responses/NoContent"
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadQueueDocument"
        "404":
          $ref: "#/components/responses/NoQueue"
  /queues:
    get:
      tags:
      - Queues
      summary: List queues
      description: "Returns the results for the request's account and region, sorted by name."
      operationId: ListQueue
      parameters:
      - name: x-mns-prefix
        in: header
        description: Return only names that start with this prefix
        required: false
        schema:
          type: string
          default: ""
      - name: x-mns-marker
        in: header
        description: The `NextMarker` from the previous response
        required: false
        schema:
          type: string
          default: ""
      - name: x-mns-ret-number
        in: header
        description: The maximum number of results
        required: false
        schema:
          type: integer
          format: int32
          default: 1000
          maximum: 1000
          minimum: 1
        example: 10
      - name: x-mns-with-meta
        in: header
        description: '`true` to return the attributes in addition to the URL and the name'
        required: false
        schema:
          type: string
          default: "false"
        example: "true"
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
            text/xml:
              schema:
                $ref: "#/components/schemas/ListQueueResponse"
              example: |
                <Queues xmlns="http://mns.aliyuncs.com/doc/v1">
                  <Queue>
                    <QueueURL>http://localhost:9324/queues/orders</QueueURL>
                    <QueueName>orders</QueueName>
                    <DelaySeconds>0</DelaySeconds>
                    <MaximumMessageSize>65536</MaximumMessageSize>
                    <MessageRetentionPeriod>345600</MessageRetentionPeriod>
                    <VisibilityTimeout>600</VisibilityTimeout>
                    <CreateTime>1767323045</CreateTime>
                    <LastModifyTime>1767323045</LastModifyTime>
                    <PollingWaitSeconds>1</PollingWaitSeconds>
                    <ActiveMessages>2</ActiveMessages>
                    <InactiveMessages>0</InactiveMessages>
                    <DelayMessages>0</DelayMessages>
                    <LoggingEnabled>False</LoggingEnabled>
                    <MessageType>0</MessageType>
                    <EnableSSE>False</EnableSSE>
                  </Queue>
                </Queues>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadRequest"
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
            text/xml:
              schema:
                $ref: "#/components/schemas/ReceivedMessage"
              example: |
                <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                  <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                  <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
                  <MessageBody>Hello</MessageBody>
                  <ReceiptHandle>1-receipt-handle-of-a-message</ReceiptHandle>
                  <EnqueueTime>1767323045678</EnqueueTime>
                  <FirstDequeueTime>1767323046678</FirstDequeueTime>
                  <NextVisibleTime>1767323646678</NextVisibleTime>
                  <DequeueCount>1</DequeueCount>
                  <Priority>8</Priority>
                </Message>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadQueueRequest"
        "404":
          $ref: "#/components/responses/NoMessage"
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
        example: 1-receipt-handle-of-a-message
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
            text/xml:
              schema:
                $ref: "#/components/schemas/ChangeMessageVisibilityResponse"
              example: |
                <ChangeVisibility xmlns="http://mns.aliyuncs.com/doc/v1">
                  <ReceiptHandle>1-its-next-receipt-handle</ReceiptHandle>
                  <NextVisibleTime>1767323945678</NextVisibleTime>
                </ChangeVisibility>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadVisibilityRequest"
        "404":
          $ref: "#/components/responses/NoMessage"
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
          text/xml:
            schema:
              $ref: "#/components/schemas/SendMessageRequest"
            examples:
              plain:
                summary: A text message
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody>Hello</MessageBody>
                  </Message>
                x-status: 201
              everything:
                summary: A message with all fields
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody>Hello again</MessageBody>
                    <DelaySeconds>0</DelaySeconds>
                    <Priority>9</Priority>
                    <UserProperties>
                      <PropertyValue><Name>colour</Name><Value>red</Value><Type>STRING</Type></PropertyValue>
                      <PropertyValue><Name>amount</Name><Value>42</Value><Type>NUMBER</Type></PropertyValue>
                    </UserProperties>
                    <SystemProperties>
                      <SystemPropertyValue>
                        <Name>traceparent</Name>
                        <Value>00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01</Value>
                        <Type>STRING</Type>
                      </SystemPropertyValue>
                    </SystemProperties>
                    <MessageGroupId>customer-7</MessageGroupId>
                  </Message>
                x-status: 201
              delayed:
                summary: Hidden for an hour
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody>Later</MessageBody>
                    <DelaySeconds>3600</DelaySeconds>
                  </Message>
                x-status: 201
              refused-priority:
                summary: "Refused: priority above 16"
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody>Hello</MessageBody>
                    <Priority>17</Priority>
                  </Message>
                x-status: 400
              refused-empty:
                summary: "Refused: empty message"
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody/>
                  </Message>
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
            text/xml:
              schema:
                $ref: "#/components/schemas/SendMessageResponse"
              example: |
                <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                  <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                  <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
                </Message>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadMessageDocument"
        "404":
          $ref: "#/components/responses/NoQueue"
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
        example: 1-receipt-handle-of-a-message
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      responses:
        "204":
          $ref: "#/components/responses/NoContent"
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadHandleRequest"
        "404":
          $ref: "#/components/responses/NoMessage"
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
          text/xml:
            schema:
              $ref: "#/components/schemas/BatchSendMessageRequest"
            examples:
              two:
                summary: Two messages
                value: |
                  <Messages xmlns="http://mns.aliyuncs.com/doc/v1">
                    <Message>
                      <MessageBody>One</MessageBody>
                    </Message>
                    <Message>
                      <MessageBody>Two</MessageBody>
                      <Priority>16</Priority>
                    </Message>
                  </Messages>
                x-status: 201
              refused-in-part:
                summary: "Refused: the second message"
                value: |
                  <Messages xmlns="http://mns.aliyuncs.com/doc/v1">
                    <Message>
                      <MessageBody>Three</MessageBody>
                    </Message>
                    <Message>
                      <MessageBody>Four</MessageBody>
                      <Priority>99</Priority>
                    </Message>
                  </Messages>
                x-status: 500
              refused-empty:
                summary: "Refused: empty list"
                value: |
                  <Messages xmlns="http://mns.aliyuncs.com/doc/v1"/>
                x-status: 400
        required: true
      responses:
        "403":
          $ref: "#/components/responses/Denied"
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
            text/xml:
              schema:
                $ref: "#/components/schemas/BatchSendMessageResponse"
              example: |
                <Messages xmlns="http://mns.aliyuncs.com/doc/v1">
                  <Message>
                    <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                    <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
                  </Message>
                </Messages>
        "400":
          $ref: "#/components/responses/BadQueueDocument"
        "404":
          $ref: "#/components/responses/NoQueue"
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
            text/xml:
              schema:
                $ref: "#/components/schemas/PeekedMessage"
              example: |
                <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                  <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                  <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
                  <MessageBody>Hello</MessageBody>
                  <EnqueueTime>1767323045678</EnqueueTime>
                  <FirstDequeueTime>1767323045678</FirstDequeueTime>
                  <DequeueCount>0</DequeueCount>
                  <Priority>8</Priority>
                </Message>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadQueueRequest"
        "404":
          $ref: "#/components/responses/NoMessage"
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
            text/xml:
              schema:
                $ref: "#/components/schemas/BatchPeekMessageResponse"
              example: |
                <Messages xmlns="http://mns.aliyuncs.com/doc/v1">
                  <Message>
                    <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                    <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
                    <MessageBody>Hello</MessageBody>
                    <EnqueueTime>1767323045678</EnqueueTime>
                    <FirstDequeueTime>1767323045678</FirstDequeueTime>
                    <DequeueCount>0</DequeueCount>
                    <Priority>8</Priority>
                  </Message>
                </Messages>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadQueueRequest"
        "404":
          $ref: "#/components/responses/NoMessage"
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
            text/xml:
              schema:
                $ref: "#/components/schemas/BatchReceiveMessageResponse"
              example: |
                <Messages xmlns="http://mns.aliyuncs.com/doc/v1">
                  <Message>
                    <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                    <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
                    <MessageBody>Hello</MessageBody>
                    <ReceiptHandle>1-receipt-handle-of-a-message</ReceiptHandle>
                    <EnqueueTime>1767323045678</EnqueueTime>
                    <FirstDequeueTime>1767323046678</FirstDequeueTime>
                    <NextVisibleTime>1767323646678</NextVisibleTime>
                    <DequeueCount>1</DequeueCount>
                    <Priority>8</Priority>
                  </Message>
                </Messages>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadQueueRequest"
        "404":
          $ref: "#/components/responses/NoMessage"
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
          text/xml:
            schema:
              $ref: "#/components/schemas/BatchDeleteMessageRequest"
            examples:
              received:
                summary: A received message. You can list up to 16
                value: |
                  <ReceiptHandles xmlns="http://mns.aliyuncs.com/doc/v1">
                    <ReceiptHandle>1-receipt-handle-of-a-message</ReceiptHandle>
                  </ReceiptHandles>
                x-status: 204
              refused-handle:
                summary: "Refused: invalid handle"
                value: |
                  <ReceiptHandles xmlns="http://mns.aliyuncs.com/doc/v1">
                    <ReceiptHandle>garbage</ReceiptHandle>
                  </ReceiptHandles>
                x-status: 404
              refused-empty:
                summary: "Refused: empty list"
                value: |
                  <ReceiptHandles xmlns="http://mns.aliyuncs.com/doc/v1"/>
                x-status: 400
        required: true
      responses:
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "204":
          $ref: "#/components/responses/NoContent"
        "400":
          $ref: "#/components/responses/BadHandlesDocument"
        "404":
          $ref: "#/components/responses/SomeNotDeleted"
  /topics/{topicName}:
    get:
      tags:
      - Topics
      summary: Get a topic
      operationId: GetTopicAttributes
      parameters:
      - name: topicName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: events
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
            text/xml:
              schema:
                $ref: "#/components/schemas/TopicMeta"
              example: |
                <Topic xmlns="http://mns.aliyuncs.com/doc/v1">
                  <TopicName>events</TopicName>
                  <CreateTime>1767323045</CreateTime>
                  <LastModifyTime>1767323045</LastModifyTime>
                  <MaximumMessageSize>65536</MaximumMessageSize>
                  <MessageRetentionPeriod>86400</MessageRetentionPeriod>
                  <MessageCount>0</MessageCount>
                  <LoggingEnabled>True</LoggingEnabled>
                </Topic>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadTopicRequest"
        "404":
          $ref: "#/components/responses/NoTopic"
    put:
      tags:
      - Topics
      summary: Create a topic
      description: "If it already exists with the same attributes, it is left unchanged and the response is 204. Omitted attributes are compared using their defaults."
      operationId: CreateTopic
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
          text/xml:
            schema:
              $ref: "#/components/schemas/TopicAttributes"
            examples:
              plain:
                summary: With defaults
                value: |
                  <Topic xmlns="http://mns.aliyuncs.com/doc/v1"/>
                x-status: 201
              defaults:
                summary: "The same topic, with every attribute specified"
                value: |
                  <Topic xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MaximumMessageSize>65536</MaximumMessageSize>
                    <LoggingEnabled>False</LoggingEnabled>
                  </Topic>
                x-status: 204
              refused-difference:
                summary: "Refused: exists with a different message size"
                value: |
                  <Topic xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MaximumMessageSize>1024</MaximumMessageSize>
                  </Topic>
                x-status: 409
              refused-size:
                summary: "Refused: too large"
                value: |
                  <Topic xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MaximumMessageSize>65537</MaximumMessageSize>
                  </Topic>
                x-status: 400
      responses:
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "201":
          $ref: "#/components/responses/Created"
        "204":
          $ref: "#/components/responses/Unchanged"
        "400":
          $ref: "#/components/responses/BadTopicDocument"
        "409":
          $ref: "#/components/responses/TopicExists"
    delete:
      tags:
      - Cleaning up
      summary: Delete a topic and its subscriptions
      description: Succeeds even if it does not exist.
      operationId: DeleteTopic
      parameters:
      - name: topicName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: events
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      responses:
        "204":
          $ref: "#/components/responses/NoContent"
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadTopicRequest"
  /topics/{topicName?metaoverride=true}:
    put:
      tags:
      - Topics
      summary: Configure a topic
      description: Changes only the attributes in the request.
      operationId: SetTopicAttributes
      parameters:
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - name: topicName?metaoverride=true
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: events
      - name: metaoverride
        in: query
        description: Distinguishes an update from a create request
        required: true
        schema:
          type: string
          enum:
          - "true"
      - $ref: "#/components/parameters/ContentMd5"
      requestBody:
        content:
          text/xml:
            schema:
              $ref: "#/components/schemas/TopicAttributes"
            examples:
              logging:
                summary: "With logging, which has no effect"
                value: |
                  <Topic xmlns="http://mns.aliyuncs.com/doc/v1">
                    <LoggingEnabled>True</LoggingEnabled>
                  </Topic>
                x-status: 204
              refused-logging:
                summary: "Refused: neither true nor false"
                value: |
                  <Topic xmlns="http://mns.aliyuncs.com/doc/v1">
                    <LoggingEnabled>perhaps</LoggingEnabled>
                  </Topic>
                x-status: 400
        required: true
      responses:
        "204":
          $ref: "#/components/responses/NoContent"
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadTopicDocument"
        "404":
          $ref: "#/components/responses/NoTopic"
  /topics:
    get:
      tags:
      - Topics
      summary: List topics
      description: "Returns the results for the request's account and region, sorted by name."
      operationId: ListTopic
      parameters:
      - name: x-mns-prefix
        in: header
        description: Return only names that start with this prefix
        required: false
        schema:
          type: string
          default: ""
      - name: x-mns-marker
        in: header
        description: The `NextMarker` from the previous response
        required: false
        schema:
          type: string
          default: ""
      - name: x-mns-ret-number
        in: header
        description: The maximum number of results
        required: false
        schema:
          type: integer
          format: int32
          default: 1000
          maximum: 1000
          minimum: 1
        example: 10
      - name: x-mns-with-meta
        in: header
        description: '`true` to return the attributes in addition to the URL and the name'
        required: false
        schema:
          type: string
          default: "false"
        example: "true"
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
            text/xml:
              schema:
                $ref: "#/components/schemas/ListTopicResponse"
              example: |
                <Topics xmlns="http://mns.aliyuncs.com/doc/v1">
                  <Topic>
                    <TopicURL>http://localhost:9324/topics/events</TopicURL>
                    <TopicName>events</TopicName>
                    <CreateTime>1767323045</CreateTime>
                    <LastModifyTime>1767323045</LastModifyTime>
                    <MaximumMessageSize>65536</MaximumMessageSize>
                    <MessageRetentionPeriod>86400</MessageRetentionPeriod>
                    <MessageCount>0</MessageCount>
                    <LoggingEnabled>True</LoggingEnabled>
                  </Topic>
                </Topics>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadRequest"
  /topics/{topicName}/subscriptions/{subscriptionName}:
    get:
      tags:
      - Subscriptions
      summary: Get a subscription
      operationId: GetSubscriptionAttributes
      parameters:
      - name: topicName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: events
      - name: subscriptionName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/SubscriptionName"
        example: to-orders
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
            text/xml:
              schema:
                $ref: "#/components/schemas/SubscriptionMeta"
              example: |
                <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
                  <SubscriptionName>to-orders</SubscriptionName>
                  <Subscriber>1234567890123456</Subscriber>
                  <TopicOwner>1234567890123456</TopicOwner>
                  <TopicName>events</TopicName>
                  <Endpoint>acs:mns:cn-local:1234567890123456:queues/orders</Endpoint>
                  <NotifyStrategy>BACKOFF_RETRY</NotifyStrategy>
                  <NotifyContentFormat>SIMPLIFIED</NotifyContentFormat>
                  <FilterTag>red</FilterTag>
                  <CreateTime>1767323045</CreateTime>
                  <LastModifyTime>1767323045</LastModifyTime>
                </Subscription>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadSubscriptionRequest"
        "404":
          $ref: "#/components/responses/NoSubscription"
    put:
      tags:
      - Subscriptions
      summary: Subscribe an endpoint to a topic
      description: |-
        The endpoint receives all messages published from then on. If the subscription already exists with the same attributes, it is left unchanged and the response is 204.

        If the server requires keys, you can subscribe a queue only if you have permission to send to it, and an HTTP endpoint only if its host is in `polyqueue.push.hosts`.
      operationId: Subscribe
      parameters:
      - name: topicName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: events
      - name: subscriptionName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/SubscriptionName"
        example: to-orders
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - $ref: "#/components/parameters/ContentMd5"
      requestBody:
        content:
          text/xml:
            schema:
              $ref: "#/components/schemas/SubscribeRequest"
            examples:
              queue:
                summary: "A queue that receives only messages with one tag, without an envelope"
                value: |
                  <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
                    <Endpoint>acs:mns:cn-local:1234567890123456:queues/orders</Endpoint>
                    <NotifyContentFormat>SIMPLIFIED</NotifyContentFormat>
                    <FilterTag>red</FilterTag>
                  </Subscription>
                x-status: 201
              defaults:
                summary: "The same subscription, with every attribute specified"
                value: |
                  <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
                    <Endpoint>acs:mns:cn-local:1234567890123456:queues/orders</Endpoint>
                    <NotifyStrategy>BACKOFF_RETRY</NotifyStrategy>
                    <NotifyContentFormat>SIMPLIFIED</NotifyContentFormat>
                    <FilterTag>red</FilterTag>
                  </Subscription>
                x-status: 204
              refused-difference:
                summary: "Refused: the subscription already exists for a queue. Change the name to subscribe an HTTP endpoint"
                value: |
                  <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
                    <Endpoint>http://localhost:8080/notifications</Endpoint>
                    <NotifyStrategy>EXPONENTIAL_DECAY_RETRY</NotifyStrategy>
                    <NotifyContentFormat>JSON</NotifyContentFormat>
                  </Subscription>
                x-status: 409
              refused-endpoint:
                summary: "Refused: invalid endpoint"
                value: |
                  <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
                    <Endpoint>somewhere</Endpoint>
                  </Subscription>
                x-status: 400
        required: true
      responses:
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "201":
          $ref: "#/components/responses/Created"
        "204":
          $ref: "#/components/responses/Unchanged"
        "400":
          $ref: "#/components/responses/BadEndpointDocument"
        "404":
          $ref: "#/components/responses/NoTopic"
        "409":
          $ref: "#/components/responses/SubscriptionExists"
    delete:
      tags:
      - Cleaning up
      summary: Delete a subscription
      description: Also drops its undelivered messages. Succeeds even if the subscription or the topic does not exist.
      operationId: Unsubscribe
      parameters:
      - name: topicName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: events
      - name: subscriptionName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/SubscriptionName"
        example: to-orders
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      responses:
        "204":
          $ref: "#/components/responses/NoContent"
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadSubscriptionRequest"
  /topics/{topicName}/subscriptions/{subscriptionName?metaoverride=true}:
    put:
      tags:
      - Subscriptions
      summary: Configure a subscription
      description: "Changes the retry strategy and the filter tag, if the request includes them. The endpoint and its format cannot be changed."
      operationId: SetSubscriptionAttributes
      parameters:
      - name: topicName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: events
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - name: subscriptionName?metaoverride=true
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/SubscriptionName"
        example: to-orders
      - name: metaoverride
        in: query
        description: Distinguishes an update from a create request
        required: true
        schema:
          type: string
          enum:
          - "true"
      - $ref: "#/components/parameters/ContentMd5"
      requestBody:
        content:
          text/xml:
            schema:
              $ref: "#/components/schemas/SubscriptionAttributes"
            examples:
              patient:
                summary: Retry for a day
                value: |
                  <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
                    <NotifyStrategy>EXPONENTIAL_DECAY_RETRY</NotifyStrategy>
                  </Subscription>
                x-status: 204
              refused-tag:
                summary: "Refused: more than 16 characters"
                value: |
                  <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
                    <FilterTag>somewhat-too-long</FilterTag>
                  </Subscription>
                x-status: 400
        required: true
      responses:
        "204":
          $ref: "#/components/responses/NoContent"
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadSubscriptionDocument"
        "404":
          $ref: "#/components/responses/NoSubscription"
  /topics/{topicName}/subscriptions:
    get:
      tags:
      - Subscriptions
      summary: List a topic's subscriptions
      description: Sorted by name.
      operationId: ListSubscriptionByTopic
      parameters:
      - name: topicName
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/Name"
        example: events
      - name: x-mns-prefix
        in: header
        description: Return only names that start with this prefix
        required: false
        schema:
          type: string
          default: ""
      - name: x-mns-marker
        in: header
        description: The `NextMarker` from the previous response
        required: false
        schema:
          type: string
          default: ""
      - name: x-mns-ret-number
        in: header
        description: The maximum number of results
        required: false
        schema:
          type: integer
          format: int32
          default: 1000
          maximum: 1000
          minimum: 1
        example: 10
      - name: x-mns-with-meta
        in: header
        description: '`true` to return the attributes in addition to the URL and the name'
        required: false
        schema:
          type: string
          default: "false"
        example: "true"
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
            text/xml:
              schema:
                $ref: "#/components/schemas/ListSubscriptionResponse"
              example: |
                <Subscriptions xmlns="http://mns.aliyuncs.com/doc/v1">
                  <Subscription>
                    <SubscriptionURL>http://localhost:9324/topics/events/subscriptions/to-orders</SubscriptionURL>
                    <SubscriptionName>to-orders</SubscriptionName>
                    <Subscriber>1234567890123456</Subscriber>
                    <TopicOwner>1234567890123456</TopicOwner>
                    <TopicName>events</TopicName>
                    <Endpoint>acs:mns:cn-local:1234567890123456:queues/orders</Endpoint>
                    <NotifyStrategy>BACKOFF_RETRY</NotifyStrategy>
                    <NotifyContentFormat>SIMPLIFIED</NotifyContentFormat>
                    <FilterTag>red</FilterTag>
                    <CreateTime>1767323045</CreateTime>
                    <LastModifyTime>1767323045</LastModifyTime>
                  </Subscription>
                </Subscriptions>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadTopicRequest"
        "404":
          $ref: "#/components/responses/NoTopic"
  /topics/{topicName}/messages:
    post:
      tags:
      - Subscriptions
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
          text/xml:
            schema:
              $ref: "#/components/schemas/PublishMessageRequest"
            examples:
              tagged:
                summary: With a tag
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody>Hello</MessageBody>
                    <MessageTag>red</MessageTag>
                  </Message>
                x-status: 201
              everything:
                summary: With all fields
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody>Hello</MessageBody>
                    <MessageTag>blue</MessageTag>
                    <UserProperties>
                      <PropertyValue><Name>colour</Name><Value>blue</Value><Type>STRING</Type></PropertyValue>
                    </UserProperties>
                    <SystemProperties>
                      <SystemPropertyValue>
                        <Name>baggage</Name>
                        <Value>customer=7</Value>
                        <Type>STRING</Type>
                      </SystemPropertyValue>
                    </SystemProperties>
                    <MessageGroupId>customer-7</MessageGroupId>
                  </Message>
                x-status: 201
              refused-tag:
                summary: "Refused: tag longer than 16 characters"
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody>Hello</MessageBody>
                    <MessageTag>somewhat-too-long</MessageTag>
                  </Message>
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
            text/xml:
              schema:
                $ref: "#/components/schemas/PublishMessageResponse"
              example: |
                <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                  <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                  <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
                </Message>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadTopicDocument"
        "404":
          $ref: "#/components/responses/NoTopic"
  /topics/.push/certificate.pem:
    get:
      tags:
      - Subscriptions
      summary: Get the certificate for pushed messages
      description: "Use it to verify the signature of a message posted to an HTTP endpoint. The message's `x-mns-signing-cert-url` header contains this URL, in Base64. You do not need a key to read the certificate."
      operationId: GetSigningCertificate
      parameters:
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      responses:
        "200":
          description: Success
          content:
            application/x-pem-file:
              schema:
                type: string
                pattern: ^-----BEGIN CERTIFICATE-----\n
        "500":
          $ref: "#/components/responses/ServerError"
      security:
      - {}
  /?accountmeta=true:
    get:
      tags:
      - Account
      summary: Get the account's logging options
      operationId: GetAccountAttributes
      parameters:
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - name: accountmeta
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
            text/xml:
              schema:
                $ref: "#/components/schemas/AccountAttributes"
              example: |
                <Account xmlns="http://mns.aliyuncs.com/doc/v1">
                  <LoggingBucket>logs</LoggingBucket>
                  <TraceEnabled>1</TraceEnabled>
                </Account>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadRequest"
    put:
      tags:
      - Account
      summary: Set the account's logging options
      description: "The options are stored and returned, but nothing is logged."
      operationId: SetAccountAttributes
      parameters:
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - name: accountmeta
        in: query
        required: true
        schema:
          type: string
          enum:
          - "true"
      - $ref: "#/components/parameters/ContentMd5"
      requestBody:
        content:
          text/xml:
            schema:
              $ref: "#/components/schemas/AccountAttributes"
            examples:
              bucket:
                summary: With a logging bucket and tracing
                value: |
                  <Account xmlns="http://mns.aliyuncs.com/doc/v1">
                    <LoggingBucket>logs</LoggingBucket>
                    <TraceEnabled>1</TraceEnabled>
                  </Account>
                x-status: 204
              refused-trace:
                summary: "Refused: not a number"
                value: |
                  <Account xmlns="http://mns.aliyuncs.com/doc/v1">
                    <TraceEnabled>yes</TraceEnabled>
                  </Account>
                x-status: 400
        required: true
      responses:
        "204":
          $ref: "#/components/responses/NoContent"
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadDocument"
  /?account:
    get:
      tags:
      - Account
      summary: Get the account ID
      description: Used by old Java clients.
      operationId: GetAccount
      parameters:
      - $ref: "#/components/parameters/Version"
      - $ref: "#/components/parameters/Date"
      - name: account
        in: query
        description: "Must be present, with any value"
        required: true
        schema:
          type: string
        example: "true"
      responses:
        "200":
          description: Success
          headers:
            x-mns-request-id:
              $ref: "#/components/headers/RequestId"
            x-mns-version:
              $ref: "#/components/headers/Version"
          content:
            text/xml:
              schema:
                $ref: "#/components/schemas/GetAccountResponse"
              example: |
                <Account xmlns="http://mns.aliyuncs.com/doc/v1">
                  <AccountId>1234567890123456</AccountId>
                </Account>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadRequest"
  /commonbuy/openservice:
    post:
      tags:
      - Account
      summary: Activate the service
      description: "Has no effect: the service is always active. Returns a completed order."
      operationId: OpenService
      parameters:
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
            text/xml:
              schema:
                $ref: "#/components/schemas/OpenServiceResponse"
              example: |
                <OpenService xmlns="http://mns.aliyuncs.com/doc/v1">
                  <OrderId>1767323045678</OrderId>
                </OpenService>
        "403":
          $ref: "#/components/responses/Denied"
        "408":
          $ref: "#/components/responses/Expired"
        "500":
          $ref: "#/components/responses/ServerError"
        "400":
          $ref: "#/components/responses/BadRequest"
components:
  schemas:
    AccountAttributes:
      type: object
      description: An account's logging options.
      properties:
        LoggingBucket:
          type: string
          description: "Always present in responses, and empty if it was never set"
          maxLength: 255
          minLength: 0
        TraceEnabled:
          type: integer
          format: int32
          description: Absent if it was never set
          maximum: 2147483647
          minimum: 0
      xml:
        name: Account
        namespace: http://mns.aliyuncs.com/doc/v1
    BatchDeleteError:
      type: object
      additionalProperties: false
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
    BatchDeleteMessageRequest:
      type: object
      description: The receipt handles of the messages to delete.
      properties:
        ReceiptHandle:
          type: array
          items:
            type: string
          maxItems: 16
          minItems: 1
      required:
      - ReceiptHandle
      xml:
        name: ReceiptHandles
        namespace: http://mns.aliyuncs.com/doc/v1
    BatchDeleteMessageResponse:
      type: object
      additionalProperties: false
      description: The messages in a batch that could not be deleted.
      properties:
        Error:
          type: array
          items:
            $ref: "#/components/schemas/BatchDeleteError"
      xml:
        name: Errors
        namespace: http://mns.aliyuncs.com/doc/v1
    BatchPeekMessageResponse:
      type: object
      additionalProperties: false
      description: One to 16 messages that can be received.
      properties:
        Message:
          type: array
          items:
            $ref: "#/components/schemas/PeekedMessage"
      xml:
        name: Messages
        namespace: http://mns.aliyuncs.com/doc/v1
    BatchReceiveMessageResponse:
      type: object
      additionalProperties: false
      description: One to 16 messages that are now hidden from other consumers.
      properties:
        Message:
          type: array
          items:
            $ref: "#/components/schemas/ReceivedMessage"
      xml:
        name: Messages
        namespace: http://mns.aliyuncs.com/doc/v1
    BatchSendMessageRequest:
      type: object
      description: A batch of messages for a queue.
      properties:
        Message:
          type: array
          description: "Each message is validated separately, so an invalid one does not fail the others"
          items:
            $ref: "#/components/schemas/SendMessageRequest"
          maxItems: 16
          minItems: 1
      required:
      - Message
      xml:
        name: Messages
        namespace: http://mns.aliyuncs.com/doc/v1
    BatchSendMessageResponse:
      type: object
      additionalProperties: false
      description: The outcome of a batch of messages.
      properties:
        Message:
          type: array
          description: In request order. Messages without an error were sent
          items:
            $ref: "#/components/schemas/BatchSendResult"
      xml:
        name: Messages
        namespace: http://mns.aliyuncs.com/doc/v1
    BatchSendResult:
      oneOf:
      - $ref: "#/components/schemas/SendMessageResponse"
      - $ref: "#/components/schemas/RefusedMessage"
    ChangeMessageVisibilityResponse:
      type: object
      additionalProperties: false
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
      xml:
        name: ChangeVisibility
        namespace: http://mns.aliyuncs.com/doc/v1
    ErrorResponse:
      type: object
      additionalProperties: false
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
      xml:
        name: Error
        namespace: http://mns.aliyuncs.com/doc/v1
    GetAccountResponse:
      type: object
      additionalProperties: false
      description: The request's account.
      properties:
        AccountId:
          type: string
      required:
      - AccountId
      xml:
        name: Account
        namespace: http://mns.aliyuncs.com/doc/v1
    ListQueueResponse:
      type: object
      additionalProperties: false
      description: A page of queues.
      properties:
        Queue:
          type: array
          description: Sorted by name
          items:
            $ref: "#/components/schemas/ListedQueue"
        NextMarker:
          type: string
          description: The value for `x-mns-marker` in the next request; absent on the last page
      xml:
        name: Queues
        namespace: http://mns.aliyuncs.com/doc/v1
    ListSubscriptionResponse:
      type: object
      additionalProperties: false
      description: A page of subscriptions.
      properties:
        Subscription:
          type: array
          description: Sorted by name
          items:
            $ref: "#/components/schemas/ListedSubscription"
        NextMarker:
          type: string
          description: The value for `x-mns-marker` in the next request; absent on the last page
      xml:
        name: Subscriptions
        namespace: http://mns.aliyuncs.com/doc/v1
    ListTopicResponse:
      type: object
      additionalProperties: false
      description: A page of topics.
      properties:
        Topic:
          type: array
          description: Sorted by name
          items:
            $ref: "#/components/schemas/ListedTopic"
        NextMarker:
          type: string
          description: The value for `x-mns-marker` in the next request; absent on the last page
      xml:
        name: Topics
        namespace: http://mns.aliyuncs.com/doc/v1
    ListedQueue:
      oneOf:
      - $ref: "#/components/schemas/QueueSummary"
      - $ref: "#/components/schemas/QueueMeta"
    ListedSubscription:
      oneOf:
      - $ref: "#/components/schemas/SubscriptionSummary"
      - $ref: "#/components/schemas/SubscriptionMeta"
    ListedTopic:
      oneOf:
      - $ref: "#/components/schemas/TopicSummary"
      - $ref: "#/components/schemas/TopicMeta"
    Name:
      type: string
      description: "Letters, digits and hyphens, not starting with a hyphen"
      maxLength: 256
      pattern: "^[A-Za-z0-9][A-Za-z0-9-]*$"
    OpenServiceResponse:
      type: object
      additionalProperties: false
      description: The order that activated the service.
      properties:
        OrderId:
          type: integer
          format: int64
      required:
      - OrderId
      xml:
        name: OpenService
        namespace: http://mns.aliyuncs.com/doc/v1
    PeekedMessage:
      type: object
      additionalProperties: false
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
        SystemProperties:
          $ref: "#/components/schemas/SystemProperties"
        UserProperties:
          $ref: "#/components/schemas/UserProperties"
      required:
      - DequeueCount
      - EnqueueTime
      - FirstDequeueTime
      - MessageBody
      - MessageBodyMD5
      - MessageId
      - Priority
      xml:
        name: Message
        namespace: http://mns.aliyuncs.com/doc/v1
    PropertyValue:
      type: object
      additionalProperties: false
      description: A user property.
      properties:
        Name:
          type: string
          description: "Letters, digits, underscores, hyphens, and single dots between them"
          maxLength: 256
          minLength: 0
          pattern: "^(?!\\.|.*\\.\\.)[A-Za-z0-9_.-]*[A-Za-z0-9_-]$"
        Value:
          type: string
          description: "`true` or `false` if the type is `BOOLEAN`, and in Base64 if it is `BINARY`"
          maxLength: 4096
          minLength: 0
        Type:
          type: string
          pattern: ^(STRING|NUMBER|BOOLEAN|BINARY)$
      required:
      - Name
      - Type
      - Value
    PublishMessageRequest:
      type: object
      description: "A message for a topic. `MessageAttributes` are ignored: they are for email and SMS, which are not sent."
      properties:
        MessageBody:
          type: string
          description: Any text that XML allows
          maxLength: 2147483647
          minLength: 1
        MessageTag:
          type: string
          description: The tag that subscriptions filter by
          maxLength: 16
          minLength: 0
        UserProperties:
          $ref: "#/components/schemas/UserProperties"
        SystemProperties:
          $ref: "#/components/schemas/SystemProperties"
        MessageGroupId:
          type: string
          description: Required for delivery to subscribed FIFO queues. Otherwise it is only stored and returned
      required:
      - MessageBody
      xml:
        name: Message
        namespace: http://mns.aliyuncs.com/doc/v1
    PublishMessageResponse:
      type: object
      additionalProperties: false
      description: A message that was published.
      properties:
        MessageId:
          type: string
        MessageBodyMD5:
          type: string
          description: "The MD5 digest of the UTF-8 body, in uppercase hexadecimal"
        MessageGroupId:
          type: string
      required:
      - MessageBodyMD5
      - MessageId
      xml:
        name: Message
        namespace: http://mns.aliyuncs.com/doc/v1
    QueueAttributes:
      type: object
      description: The queue attributes that a request can set.
      properties:
        DelaySeconds:
          type: integer
          format: int32
          description: The delay for messages that do not specify their own; default 0
          maximum: 604800
          minimum: 0
        MaximumMessageSize:
          type: integer
          format: int32
          description: "In bytes, including the message's properties; default 65536"
          maximum: 65536
          minimum: 1024
        MessageRetentionPeriod:
          type: integer
          format: int32
          description: In seconds; default 345600. At most 604800 if `polyqueue.mns.strict-retention` is set
          maximum: 1296000
          minimum: 60
        VisibilityTimeout:
          type: integer
          format: int32
          description: "How long a received message stays hidden, in seconds; default 30"
          maximum: 43200
          minimum: 1
        PollingWaitSeconds:
          type: integer
          format: int32
          description: How long a receive without `waitseconds` waits; default 0
          maximum: 30
          minimum: 0
        LoggingEnabled:
          type: string
          description: "Case-insensitive. Stored, but has no effect"
          enum:
          - "True"
          - "False"
      xml:
        name: Queue
        namespace: http://mns.aliyuncs.com/doc/v1
    QueueMeta:
      type: object
      additionalProperties: false
      description: A queue with its attributes and message counts.
      properties:
        QueueURL:
          type: string
          description: Only in lists
        QueueName:
          type: string
        DelaySeconds:
          type: integer
          format: int64
        MaximumMessageSize:
          type: integer
          format: int32
          description: In bytes
        MessageRetentionPeriod:
          type: integer
          format: int64
          description: In seconds
        VisibilityTimeout:
          type: integer
          format: int64
          description: In seconds
        CreateTime:
          type: integer
          format: int64
          description: In seconds since 1970
        LastModifyTime:
          type: integer
          format: int64
          description: In seconds since 1970
        PollingWaitSeconds:
          type: integer
          format: int64
        ActiveMessages:
          type: integer
          format: int64
          description: Messages that can be received
        InactiveMessages:
          type: integer
          format: int64
          description: Messages that were received and are still hidden
        DelayMessages:
          type: integer
          format: int64
          description: Messages that are delayed and have never been received
        LoggingEnabled:
          type: string
          enum:
          - "True"
          - "False"
        MessageType:
          type: integer
          format: int32
          description: "Always 0, the only value that MNS is known to send"
        EnableSSE:
          type: string
          description: "Always false: messages are not encrypted"
          enum:
          - "True"
          - "False"
      required:
      - ActiveMessages
      - CreateTime
      - DelayMessages
      - DelaySeconds
      - EnableSSE
      - InactiveMessages
      - LastModifyTime
      - LoggingEnabled
      - MaximumMessageSize
      - MessageRetentionPeriod
      - MessageType
      - PollingWaitSeconds
      - QueueName
      - VisibilityTimeout
      xml:
        name: Queue
        namespace: http://mns.aliyuncs.com/doc/v1
    QueueNameProblem:
      enum:
      - InvalidQueueName
      - QueueNameLengthError
    QueueSummary:
      type: object
      additionalProperties: false
      description: A queue without its attributes.
      properties:
        QueueURL:
          type: string
        QueueName:
          type: string
      required:
      - QueueName
      - QueueURL
    ReceivedMessage:
      type: object
      additionalProperties: false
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
          description: Opaque. Valid until the message becomes visible again or is deleted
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
        SystemProperties:
          $ref: "#/components/schemas/SystemProperties"
        UserProperties:
          $ref: "#/components/schemas/UserProperties"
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
      xml:
        name: Message
        namespace: http://mns.aliyuncs.com/doc/v1
    RefusedMessage:
      type: object
      additionalProperties: false
      description: A message in a batch that could not be sent.
      properties:
        ErrorCode:
          type: string
          description: '`InvalidArgument` or `MalformedXML`'
        ErrorMessage:
          type: string
      required:
      - ErrorCode
      - ErrorMessage
    RequestProblem:
      description: Errors that any request can return
      enum:
      - InvalidRequestURL
      - InvalidQueryString
      - InvalidVersionHeader
      - MissingAuthorizationHeader
      - InvalidAuthorizationHeader
      - MissingDateHeader
      - InvalidDateHeader
      - InvalidDigest
      - InvalidArgument
      - QpsLimitExceeded
    SendMessageRequest:
      type: object
      description: A message for a queue.
      properties:
        MessageBody:
          type: string
          description: Any text that XML allows
          maxLength: 2147483647
          minLength: 1
        DelaySeconds:
          type: integer
          format: int32
          description: "Default: the queue's delay"
          maximum: 604800
          minimum: 0
        Priority:
          type: integer
          format: int32
          description: "1 is received first, 16 last. Default 8. FIFO queues return the priority but ignore it"
          maximum: 16
          minimum: 1
        UserProperties:
          $ref: "#/components/schemas/UserProperties"
        SystemProperties:
          $ref: "#/components/schemas/SystemProperties"
        MessageGroupId:
          type: string
          description: "Required by FIFO queues, which deliver each group's messages in order, one at a time. Other queues return it but ignore it"
      required:
      - MessageBody
      xml:
        name: Message
        namespace: http://mns.aliyuncs.com/doc/v1
    SendMessageResponse:
      type: object
      additionalProperties: false
      description: A message that was sent.
      properties:
        MessageId:
          type: string
        MessageBodyMD5:
          type: string
          description: "The MD5 digest of the UTF-8 body, in uppercase hexadecimal"
        ReceiptHandle:
          type: string
          description: "Only for delayed messages. In a batch, only if `polyqueue.mns.batch-send-handles` is set"
        MessageGroupId:
          type: string
          description: The value from the request. Absent from batches with errors
      required:
      - MessageBodyMD5
      - MessageId
      xml:
        name: Message
        namespace: http://mns.aliyuncs.com/doc/v1
    SubscribeRequest:
      type: object
      description: A new subscription.
      properties:
        Endpoint:
          type: string
          description: "Messages are posted to `http://host/path` and `https://host/path` endpoints. In `acs:mns:region:account:queues/name`, only the name is used. For `mail:directmail:address`, `sms:directsms:number` and `push:...`, the server only writes a log line"
        NotifyStrategy:
          type: string
          description: "`BACKOFF_RETRY`, the default: three retries within a minute. `EXPONENTIAL_DECAY_RETRY`: 176 retries within a day"
          enum:
          - BACKOFF_RETRY
          - EXPONENTIAL_DECAY_RETRY
        NotifyContentFormat:
          type: string
          description: The envelope around each message; default `XML`. `SIMPLIFIED` means no envelope
          enum:
          - XML
          - JSON
          - SIMPLIFIED
        FilterTag:
          type: string
          description: "Deliver only messages with this tag. Default: all messages"
          maxLength: 16
          minLength: 0
      required:
      - Endpoint
      xml:
        name: Subscription
        namespace: http://mns.aliyuncs.com/doc/v1
    SubscriptionAttributes:
      type: object
      description: The subscription attributes that a request can change.
      properties:
        NotifyStrategy:
          type: string
          description: "`BACKOFF_RETRY`: three retries within a minute. `EXPONENTIAL_DECAY_RETRY`: 176 retries within a day"
          enum:
          - BACKOFF_RETRY
          - EXPONENTIAL_DECAY_RETRY
        FilterTag:
          type: string
          description: Deliver only messages with this tag. Empty means all messages
          maxLength: 16
          minLength: 0
      xml:
        name: Subscription
        namespace: http://mns.aliyuncs.com/doc/v1
    SubscriptionMeta:
      type: object
      additionalProperties: false
      description: A subscription with its attributes.
      properties:
        SubscriptionURL:
          type: string
          description: Only in lists
        SubscriptionName:
          type: string
        Subscriber:
          type: string
          description: The topic's account
        TopicOwner:
          type: string
          description: The topic's account
        TopicName:
          type: string
        Endpoint:
          type: string
        NotifyStrategy:
          type: string
          enum:
          - BACKOFF_RETRY
          - EXPONENTIAL_DECAY_RETRY
        NotifyContentFormat:
          type: string
          enum:
          - XML
          - JSON
          - SIMPLIFIED
        FilterTag:
          type: string
          description: Absent if the subscription receives all messages
        CreateTime:
          type: integer
          format: int64
          description: In seconds since 1970
        LastModifyTime:
          type: integer
          format: int64
          description: In seconds since 1970
      required:
      - CreateTime
      - Endpoint
      - LastModifyTime
      - NotifyContentFormat
      - NotifyStrategy
      - Subscriber
      - SubscriptionName
      - TopicName
      - TopicOwner
      xml:
        name: Subscription
        namespace: http://mns.aliyuncs.com/doc/v1
    SubscriptionName:
      type: string
      description: "Letters, digits and hyphens, not starting with a hyphen"
      maxLength: 255
      pattern: "^[A-Za-z0-9][A-Za-z0-9-]*$"
    SubscriptionNameProblem:
      enum:
      - SubscriptionNameInvalid
      - SubscriptionNameLengthError
    SubscriptionSummary:
      type: object
      additionalProperties: false
      description: A subscription without its attributes.
      properties:
        SubscriptionURL:
          type: string
        SubscriptionName:
          type: string
      required:
      - SubscriptionName
      - SubscriptionURL
    SystemProperties:
      type: object
      additionalProperties: false
      description: "Message properties that have a special meaning to Alibaba Cloud's clients, such as the trace context."
      properties:
        SystemPropertyValue:
          type: array
          items:
            $ref: "#/components/schemas/SystemPropertyValue"
    SystemPropertyValue:
      type: object
      additionalProperties: false
      description: "A system property. Other names and types are rejected, because Alibaba Cloud's clients would fail to receive the message."
      properties:
        Name:
          type: string
          pattern: ^(traceparent|tracestate|baggage|DLQMessageType|DLQSourceArn|DLQOriginMessageId)$
        Value:
          type: string
        Type:
          type: string
          pattern: ^STRING$
      required:
      - Name
      - Type
      - Value
    TopicAttributes:
      type: object
      description: The topic attributes that a request can set.
      properties:
        MaximumMessageSize:
          type: integer
          format: int32
          description: "In bytes, including the message's properties; default 65536"
          maximum: 65536
          minimum: 1024
        LoggingEnabled:
          type: string
          description: "Case-insensitive. Stored, but has no effect"
          enum:
          - "True"
          - "False"
      xml:
        name: Topic
        namespace: http://mns.aliyuncs.com/doc/v1
    TopicMeta:
      type: object
      additionalProperties: false
      description: A topic with its attributes.
      properties:
        TopicURL:
          type: string
          description: Only in lists
        TopicName:
          type: string
        CreateTime:
          type: integer
          format: int64
          description: In seconds since 1970
        LastModifyTime:
          type: integer
          format: int64
          description: In seconds since 1970
        MaximumMessageSize:
          type: integer
          format: int32
          description: In bytes
        MessageRetentionPeriod:
          type: integer
          format: int64
          description: "In seconds, always one day"
        MessageCount:
          type: integer
          format: int64
          description: Messages that some subscriptions have not received yet
        LoggingEnabled:
          type: string
          enum:
          - "True"
          - "False"
      required:
      - CreateTime
      - LastModifyTime
      - LoggingEnabled
      - MaximumMessageSize
      - MessageCount
      - MessageRetentionPeriod
      - TopicName
      xml:
        name: Topic
        namespace: http://mns.aliyuncs.com/doc/v1
    TopicNameProblem:
      enum:
      - TopicNameInvalid
      - TopicNameLengthError
    TopicSummary:
      type: object
      additionalProperties: false
      description: A topic without its attributes.
      properties:
        TopicURL:
          type: string
        TopicName:
          type: string
      required:
      - TopicName
      - TopicURL
    UserProperties:
      type: object
      additionalProperties: false
      description: The properties that the sender attached to a message.
      properties:
        PropertyValue:
          type: array
          items:
            $ref: "#/components/schemas/PropertyValue"
          maxItems: 50
          minItems: 0
  responses:
    Created:
      description: Created
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
        Location:
          $ref: "#/components/headers/Location"
    Unchanged:
      description: Already exists with the same attributes
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
        Location:
          $ref: "#/components/headers/Location"
    NoContent:
      description: Success
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
    BadRequest:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  $ref: "#/components/schemas/RequestProblem"
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InvalidArgument</Code>
              <Message>The value of x-mns-ret-number should between 1 and 1000</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadDocument:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - enum:
                    - MalformedXML
                    - QueueNumExceededLimit
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InvalidArgument</Code>
              <Message>The value of TraceEnabled should between 0 and 2147483647</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadQueueRequest:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - $ref: "#/components/schemas/QueueNameProblem"
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InvalidQueueName</Code>
              <Message>The queue name you provided is invalid. QueueName should start with alpha and contain only alpha, digit or -.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadQueueDocument:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - $ref: "#/components/schemas/QueueNameProblem"
                  - const: MalformedXML
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InvalidArgument</Code>
              <Message>The value of VisibilityTimeout should between 1 and 43200 seconds.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadMessageDocument:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - $ref: "#/components/schemas/QueueNameProblem"
                  - enum:
                    - MalformedXML
                    - FifoMissingMessageGroupId
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>FifoMissingMessageGroupId</Code>
              <Message>A message for a FIFO queue needs a MessageGroupId</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadHandleRequest:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - $ref: "#/components/schemas/QueueNameProblem"
                  - const: ReceiptHandleError
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>ReceiptHandleError</Code>
              <Message>The receipt handle you provide is not valid.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadVisibilityRequest:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - $ref: "#/components/schemas/QueueNameProblem"
                  - enum:
                    - MissingReceiptHandle
                    - MissingVisibilityTimeout
                    - ReceiptHandleError
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>MissingVisibilityTimeout</Code>
              <Message>VisibilityTimeout is required.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadHandlesDocument:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - $ref: "#/components/schemas/QueueNameProblem"
                  - enum:
                    - MalformedXML
                    - MissingReceiptHandle
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>MissingReceiptHandle</Code>
              <Message>ReceiptHandle is required.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadTopicRequest:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - $ref: "#/components/schemas/TopicNameProblem"
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>TopicNameInvalid</Code>
              <Message>The topic name you provided is invalid. TopicName should start with alpha or digit and contain only alpha, digit or -.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadTopicDocument:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - $ref: "#/components/schemas/TopicNameProblem"
                  - enum:
                    - MalformedXML
                    - QueueNumExceededLimit
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InvalidArgument</Code>
              <Message>The value of MaximumMessageSize should between 1024 and 65536 bytes.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadSubscriptionRequest:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - $ref: "#/components/schemas/TopicNameProblem"
                  - $ref: "#/components/schemas/SubscriptionNameProblem"
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>SubscriptionNameInvalid</Code>
              <Message>The subscription name you provided is invalid. SubscriptionName should start with alpha or digit and contain only alpha, digit or -.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadSubscriptionDocument:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - $ref: "#/components/schemas/TopicNameProblem"
                  - $ref: "#/components/schemas/SubscriptionNameProblem"
                  - const: MalformedXML
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InvalidArgument</Code>
              <Message>FilterTag must not have more than 16 characters</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadEndpointDocument:
      description: Request refused
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  anyOf:
                  - $ref: "#/components/schemas/RequestProblem"
                  - $ref: "#/components/schemas/TopicNameProblem"
                  - $ref: "#/components/schemas/SubscriptionNameProblem"
                  - enum:
                    - MalformedXML
                    - EndpointInvalid
                    - QueueNameLengthError
                    - QueueNumExceededLimit
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>MalformedXML</Code>
              <Message>The XML you provided was not well-formed.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    Denied:
      description: "The server requires signatures, and the signature is invalid or its key does not have the required permission"
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  enum:
                  - InvalidAccessKeyId
                  - SignatureDoesNotMatch
                  - AccessDenied
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InvalidAccessKeyId</Code>
              <Message>The access Id you provided is not exist.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    NoQueue:
      description: The queue does not exist
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  const: QueueNotExist
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>QueueNotExist</Code>
              <Message>The queue name you provided is not exist.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    NoMessage:
      description: "The queue does not exist, there is no message, or the receipt handle has expired"
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  enum:
                  - QueueNotExist
                  - MessageNotExist
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>MessageNotExist</Code>
              <Message>Message not exist.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    SomeNotDeleted:
      description: "The queue does not exist, or some messages could not be deleted"
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            oneOf:
            - $ref: "#/components/schemas/BatchDeleteMessageResponse"
            - allOf:
              - $ref: "#/components/schemas/ErrorResponse"
              - properties:
                  Code:
                    const: QueueNotExist
          example: |
            <Errors xmlns="http://mns.aliyuncs.com/doc/v1">
              <Error>
                <ErrorCode>MessageNotExist</ErrorCode>
                <ErrorMessage>Message not exist.</ErrorMessage>
                <ReceiptHandle>1-receipt-handle-of-a-message</ReceiptHandle>
              </Error>
            </Errors>
    NoTopic:
      description: The topic does not exist
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  const: TopicNotExist
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>TopicNotExist</Code>
              <Message>The topic name you provided is not exist.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    NoSubscription:
      description: The topic or the subscription does not exist
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  enum:
                  - TopicNotExist
                  - SubscriptionNotExist
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>SubscriptionNotExist</Code>
              <Message>The subscription name you provided is not exist.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    Expired:
      description: The date of a signed request differs from the server's time by more than 15 minutes
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  const: TimeExpired
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>TimeExpired</Code>
              <Message>The http request you sent is expired.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    QueueExists:
      description: The queue exists with different attributes
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  const: QueueAlreadyExist
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>QueueAlreadyExist</Code>
              <Message>The queue you want to create is already exist.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    TopicExists:
      description: The topic exists with different attributes
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  const: TopicAlreadyExist
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>TopicAlreadyExist</Code>
              <Message>The topic you want to create already exists.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    SubscriptionExists:
      description: The subscription exists with different attributes
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  const: SubscriptionAlreadyExist
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>SubscriptionAlreadyExist</Code>
              <Message>The subscription you want to create already exists.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    ServerError:
      description: "The database is not responding (try again later), or the server has a bug"
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            allOf:
            - $ref: "#/components/schemas/ErrorResponse"
            - properties:
                Code:
                  enum:
                  - InternalError
                  - InternalServerError
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InternalError</Code>
              <Message>Interal error.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    SomeNotSent:
      description: "Some messages were rejected, the database is not responding, or the server has a bug"
      headers:
        x-mns-request-id:
          $ref: "#/components/headers/RequestId"
        x-mns-version:
          $ref: "#/components/headers/Version"
      content:
        text/xml:
          schema:
            oneOf:
            - $ref: "#/components/schemas/BatchSendMessageResponse"
            - allOf:
              - $ref: "#/components/schemas/ErrorResponse"
              - properties:
                  Code:
                    enum:
                    - InternalError
                    - InternalServerError
          example: |
            <Messages xmlns="http://mns.aliyuncs.com/doc/v1">
              <Message>
                <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
              </Message>
              <Message>
                <ErrorCode>InvalidArgument</ErrorCode>
                <ErrorMessage>The value of Priority should between 1 and 16</ErrorMessage>
              </Message>
            </Messages>
  parameters:
    Version:
      name: x-mns-version
      in: header
      description: "Clients always send this header. On MNS paths it is optional, except in requests from web pages, because browsers need permission to send it to another server"
      required: true
      schema:
        type: string
        enum:
        - 2015-06-06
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
      description: "The Base64 encoding of the body's MD5 digest, either as raw bytes or as the 32 lowercase hexadecimal digits that Alibaba Cloud's clients use. Checked only if the server requires signed requests"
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
        - 2015-06-06
    Location:
      description: "The resource's URL, based on the address that the request was sent to. A subscription's URL has no scheme"
      required: true
      schema:
        type: string
  securitySchemes:
    signature:
      type: apiKey
      description: "`MNS <key id>:<signature>` (HMAC-SHA1) or `MNS4-HMAC-SHA256 Credential=<key id>/<date>/<region>/mns/aliyun_v4_request,Signature=<signature>`, as Alibaba Cloud's clients generate it. This page cannot sign requests, so it works only if the server has no keys configured."
      name: Authorization
      in: header
x-operation-order:
- CreateQueue
- GetQueueAttributes
- SetQueueAttributes
- ListQueue
- SendMessage
- ReceiveMessage
- ChangeMessageVisibility
- DeleteMessage
- BatchSendMessage
- PeekMessage
- BatchPeekMessage
- BatchReceiveMessage
- BatchDeleteMessage
- CreateTopic
- GetTopicAttributes
- SetTopicAttributes
- ListTopic
- Subscribe
- GetSubscriptionAttributes
- SetSubscriptionAttributes
- ListSubscriptionByTopic
- PublishMessage
- GetSigningCertificate
- SetAccountAttributes
- GetAccountAttributes
- GetAccount
- OpenService
- Unsubscribe
- DeleteTopic
- DeleteQueue
x-placeholders:
  "1-receipt-handle-of-a-message":
  - operation: ReceiveMessage
    pointer: /ReceiptHandle
  - operation: BatchReceiveMessage
    pointer: /Message/0/ReceiptHandle
  - operation: ChangeMessageVisibility
    pointer: /ReceiptHandle
