# The MNS dialect of Polyqueue. Several operations share a path and method, and differ only in a parameter or in the root
# element of the body. OpenAPI does not allow that, so all but the simplest of them have this difference appended to the name
# of a path variable, where it changes only the name, or to a path without variables. Parameters are also listed with the
# operation. The examples can be tried in this order, leaving the deletions for the end; `x-status` is the status that an
# example then returns.
openapi: 3.1.0
info:
  title: Polyqueue as Alibaba Cloud MNS
  version: "2015-06-06"
  summary: All 28 operations of MNS, now called Simple Message Queue, and related endpoints.
  description: |
    You can run the examples as they are, in this order but with the deletions at the end, after replacing the receipt
    handles: `1-receipt-handle-of-a-message` with the `ReceiptHandle` from *ReceiveMessage*, `1-its-next-receipt-handle` with
    the one from *ChangeMessageVisibility*, and the others with those from *BatchReceiveMessage*.

    * **Keys** are only checked if the server has any configured. Then every request needs a signature and a date.
    * **Account and region** come from host names such as `1234567890123456.mns.cn-hangzhou.example`. For other hosts, the
      server's own apply. All paths here also work with a path prefix.
    * **XML responses** use the namespace `http://mns.aliyuncs.com/doc/v1` without prefixes, and the element order shown
      here. In requests, order and namespace do not matter, and unknown elements are ignored.
    * **Message bodies** are text, which the server does not change. The Java, Python and PHP clients send Base64 by default.
    * **Times** of messages are in milliseconds since 1970, all others in seconds.
    * **Paths** such as `/queues/{queueName?metaoverride=true}` stand for `/queues/{queueName}`. The suffix of the variable
      identifies the operation: it is a parameter, or the root element of the body.
    * **Query parameter names** are case-insensitive.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
servers:
  - url: ..
    description: The server that served this page
security:
  - {}
  - signature: []
tags:
  - name: Queues
    description: Create, find, configure and delete queues
  - name: Messages
    description: Send, peek at, receive and delete messages
  - name: Topics
    description: Create, find, configure and delete topics, and publish to them
  - name: Subscriptions
    description: Define who gets the published messages
  - name: Account
    description: The caller's account settings, which have no effect

paths:
  '/queues/{queueName}':
    parameters:
      - $ref: '#/components/parameters/QueueName'
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    put:
      operationId: CreateQueue
      tags: [Queues]
      summary: Create a queue
      description: >-
        If the queue exists with the same attributes (defaults for absent ones), it stays unchanged and the response is
        204.
      parameters:
        - $ref: '#/components/parameters/ContentMd5'
      requestBody:
        required: false
        content:
          text/xml:
            schema: {$ref: '#/components/schemas/NewQueue'}
            examples:
              plain:
                summary: With defaults
                x-status: 201
                value: |
                  <Queue xmlns="http://mns.aliyuncs.com/doc/v1"/>
              defaults:
                summary: The same again, with every attribute
                x-status: 204
                value: |
                  <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
                    <DelaySeconds>0</DelaySeconds>
                    <MaximumMessageSize>65536</MaximumMessageSize>
                    <MessageRetentionPeriod>345600</MessageRetentionPeriod>
                    <VisibilityTimeout>30</VisibilityTimeout>
                    <PollingWaitSeconds>0</PollingWaitSeconds>
                    <LoggingEnabled>False</LoggingEnabled>
                  </Queue>
              refused-difference:
                summary: 'Refused: exists with a different delay'
                x-status: 409
                value: |
                  <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
                    <DelaySeconds>60</DelaySeconds>
                  </Queue>
              refused-value:
                summary: 'Refused: more than twelve hours'
                x-status: 400
                value: |
                  <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
                    <VisibilityTimeout>43201</VisibilityTimeout>
                  </Queue>
      responses:
        '201': {$ref: '#/components/responses/Created'}
        '204': {$ref: '#/components/responses/Unchanged'}
        '400': {$ref: '#/components/responses/BadQueueDocument'}
        '403': {$ref: '#/components/responses/Denied'}
        '408': {$ref: '#/components/responses/Expired'}
        '409': {$ref: '#/components/responses/QueueExists'}
        '500': {$ref: '#/components/responses/ServerError'}
    get:
      operationId: GetQueueAttributes
      tags: [Queues]
      summary: Get a queue
      description: The three message counts are exact.
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/Queue'}
              example: |
                <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
                  <QueueName>orders</QueueName>
                  <CreateTime>1767323045</CreateTime>
                  <LastModifyTime>1767323045</LastModifyTime>
                  <VisibilityTimeout>45</VisibilityTimeout>
                  <MaximumMessageSize>65536</MaximumMessageSize>
                  <MessageRetentionPeriod>345600</MessageRetentionPeriod>
                  <DelaySeconds>0</DelaySeconds>
                  <PollingWaitSeconds>1</PollingWaitSeconds>
                  <InactiveMessages>0</InactiveMessages>
                  <ActiveMessages>2</ActiveMessages>
                  <DelayMessages>0</DelayMessages>
                  <LoggingEnabled>False</LoggingEnabled>
                </Queue>
        '400': {$ref: '#/components/responses/BadQueueRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoQueue'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}
    delete:
      operationId: DeleteQueue
      tags: [Queues]
      summary: Delete a queue and its messages
      description: Succeeds even if it does not exist.
      responses:
        '204': {$ref: '#/components/responses/NoContent'}
        '400': {$ref: '#/components/responses/BadQueueRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/queues/{queueName?metaoverride=true}':
    parameters:
      - name: 'queueName?metaoverride=true'
        in: path
        required: true
        schema: {$ref: '#/components/schemas/Name'}
        example: orders
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    put:
      operationId: SetQueueAttributes
      tags: [Queues]
      summary: Configure a queue
      description: Changes only the attributes in the request.
      parameters:
        - $ref: '#/components/parameters/MetaOverride'
        - $ref: '#/components/parameters/ContentMd5'
      requestBody:
        required: true
        content:
          text/xml:
            schema: {$ref: '#/components/schemas/NewQueue'}
            examples:
              visibility:
                summary: A visibility timeout of 45 seconds, and long polling
                x-status: 204
                value: |
                  <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
                    <VisibilityTimeout>45</VisibilityTimeout>
                    <PollingWaitSeconds>1</PollingWaitSeconds>
                  </Queue>
              refused-size:
                summary: 'Refused: less than 1 KiB'
                x-status: 400
                value: |
                  <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MaximumMessageSize>1023</MaximumMessageSize>
                  </Queue>
      responses:
        '204': {$ref: '#/components/responses/NoContent'}
        '400': {$ref: '#/components/responses/BadQueueDocument'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoQueue'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/queues':
    parameters:
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    get:
      operationId: ListQueue
      tags: [Queues]
      summary: List queues
      description: Returns those of the addressed account and region, sorted by name.
      parameters:
        - $ref: '#/components/parameters/Prefix'
        - $ref: '#/components/parameters/Marker'
        - $ref: '#/components/parameters/ReturnNumber'
        - $ref: '#/components/parameters/WithMeta'
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/Queues'}
              example: |
                <Queues xmlns="http://mns.aliyuncs.com/doc/v1">
                  <Queue>
                    <QueueURL>http://localhost:9324/queues/orders</QueueURL>
                    <QueueName>orders</QueueName>
                    <CreateTime>1767323045</CreateTime>
                    <LastModifyTime>1767323045</LastModifyTime>
                    <VisibilityTimeout>45</VisibilityTimeout>
                    <MaximumMessageSize>65536</MaximumMessageSize>
                    <MessageRetentionPeriod>345600</MessageRetentionPeriod>
                    <DelaySeconds>0</DelaySeconds>
                    <PollingWaitSeconds>1</PollingWaitSeconds>
                    <InactiveMessages>0</InactiveMessages>
                    <ActiveMessages>2</ActiveMessages>
                    <DelayMessages>0</DelayMessages>
                    <LoggingEnabled>False</LoggingEnabled>
                  </Queue>
                </Queues>
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/queues/{queueName}/messages':
    parameters:
      - $ref: '#/components/parameters/QueueName'
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    post:
      operationId: SendMessage
      tags: [Messages]
      summary: Send a message
      description: >-
        For a delayed message, the response has a `ReceiptHandle`. You can use it to delete the message or change its
        visibility until the delay ends.
      parameters:
        - $ref: '#/components/parameters/ContentMd5'
      requestBody:
        required: true
        content:
          text/xml:
            schema: {$ref: '#/components/schemas/NewMessage'}
            examples:
              plain:
                summary: A text message
                x-status: 201
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody>Hello</MessageBody>
                  </Message>
              everything:
                summary: A message with all fields
                x-status: 201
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
              delayed:
                summary: Hidden for an hour
                x-status: 201
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody>Later</MessageBody>
                    <DelaySeconds>3600</DelaySeconds>
                  </Message>
              refused-priority:
                summary: 'Refused: the highest priority number is 16'
                x-status: 400
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody>Hello</MessageBody>
                    <Priority>17</Priority>
                  </Message>
              refused-empty:
                summary: 'Refused: empty message'
                x-status: 400
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody/>
                  </Message>
      responses:
        '201':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/SentMessage'}
              example: |
                <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                  <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                  <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
                </Message>
        '400': {$ref: '#/components/responses/BadQueueDocument'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoQueue'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}
    get:
      operationId: ReceiveMessage
      tags: [Messages]
      summary: Receive a message
      description: >-
        Returns the first message with the lowest priority number, and hides it for the queue's `VisibilityTimeout`.
        Delete it before that ends. If there is no message, the response is 404.
      parameters:
        - $ref: '#/components/parameters/WaitSeconds'
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/ReceivedMessage'}
              example: |
                <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                  <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                  <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
                  <MessageBody>Hello</MessageBody>
                  <ReceiptHandle>1-receipt-handle-of-a-message</ReceiptHandle>
                  <EnqueueTime>1767323045678</EnqueueTime>
                  <FirstDequeueTime>1767323046678</FirstDequeueTime>
                  <NextVisibleTime>1767323091678</NextVisibleTime>
                  <DequeueCount>1</DequeueCount>
                  <Priority>8</Priority>
                </Message>
        '400': {$ref: '#/components/responses/BadQueueRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoMessage'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}
    put:
      operationId: ChangeMessageVisibility
      tags: [Messages]
      summary: Change a message's visibility timeout
      description: >-
        The new timeout starts now. The response has a new receipt handle. The old one remains valid until its own expiry,
        unless the server is set to `polyqueue.mns.strict-handles`.
      parameters:
        - $ref: '#/components/parameters/ReceiptHandle'
        - $ref: '#/components/parameters/VisibilityTimeout'
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/ChangeVisibility'}
              example: |
                <ChangeVisibility xmlns="http://mns.aliyuncs.com/doc/v1">
                  <ReceiptHandle>1-its-next-receipt-handle</ReceiptHandle>
                  <NextVisibleTime>1767323105678</NextVisibleTime>
                </ChangeVisibility>
        '400': {$ref: '#/components/responses/BadVisibilityRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoMessage'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}
    delete:
      operationId: DeleteMessage
      tags: [Messages]
      summary: Delete a message
      parameters:
        - $ref: '#/components/parameters/NextReceiptHandle'
      responses:
        '204': {$ref: '#/components/responses/NoContent'}
        '400': {$ref: '#/components/responses/BadHandleRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoMessage'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/queues/{queueName#Messages}/messages':
    parameters:
      - name: 'queueName#Messages'
        in: path
        required: true
        schema: {$ref: '#/components/schemas/Name'}
        example: orders
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    post:
      operationId: BatchSendMessage
      tags: [Messages]
      summary: Send up to 16 messages
      description: >-
        All messages together can have at most 65536 bytes. If some are refused, the others are still sent, but the
        response is a 500 with an entry for each message.
      parameters:
        - $ref: '#/components/parameters/ContentMd5'
      requestBody:
        required: true
        content:
          text/xml:
            schema: {$ref: '#/components/schemas/NewMessages'}
            examples:
              two:
                summary: Two messages
                x-status: 201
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
              refused-in-part:
                summary: 'Refused: the second message'
                x-status: 500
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
              refused-empty:
                summary: 'Refused: empty list'
                x-status: 400
                value: |
                  <Messages xmlns="http://mns.aliyuncs.com/doc/v1"/>
      responses:
        '201':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/SentMessages'}
              example: |
                <Messages xmlns="http://mns.aliyuncs.com/doc/v1">
                  <Message>
                    <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                    <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
                  </Message>
                </Messages>
        '400': {$ref: '#/components/responses/BadQueueDocument'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoQueue'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/SomeNotSent'}

  '/queues/{queueName?peekonly=true}/messages':
    parameters:
      - name: 'queueName?peekonly=true'
        in: path
        required: true
        schema: {$ref: '#/components/schemas/Name'}
        example: orders
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    get:
      operationId: PeekMessage
      tags: [Messages]
      summary: Peek at a message
      description: Returns what a receive would get now, without changing it. If there is no message, the response is 404.
      parameters:
        - $ref: '#/components/parameters/PeekOnly'
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/PeekedMessage'}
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
        '400': {$ref: '#/components/responses/BadQueueRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoMessage'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/queues/{queueName?peekonly=true&numOfMessages=16}/messages':
    parameters:
      - name: 'queueName?peekonly=true&numOfMessages=16'
        in: path
        required: true
        schema: {$ref: '#/components/schemas/Name'}
        example: orders
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    get:
      operationId: BatchPeekMessage
      tags: [Messages]
      summary: Peek at up to 16 messages
      description: With `numOfMessages`, the response is always a list, even for 1.
      parameters:
        - $ref: '#/components/parameters/PeekOnly'
        - $ref: '#/components/parameters/NumOfMessages'
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/PeekedMessages'}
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
        '400': {$ref: '#/components/responses/BadQueueRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoMessage'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/queues/{queueName?numOfMessages=16}/messages':
    parameters:
      - name: 'queueName?numOfMessages=16'
        in: path
        required: true
        schema: {$ref: '#/components/schemas/Name'}
        example: orders
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    get:
      operationId: BatchReceiveMessage
      tags: [Messages]
      summary: Receive up to 16 messages
      description: >-
        Returns as soon as there is at least one message. With `numOfMessages`, the response is always a list, even for
        1.
      parameters:
        - $ref: '#/components/parameters/NumOfMessages'
        - $ref: '#/components/parameters/WaitSeconds'
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/ReceivedMessages'}
              example: |
                <Messages xmlns="http://mns.aliyuncs.com/doc/v1">
                  <Message>
                    <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                    <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
                    <MessageBody>Hello</MessageBody>
                    <ReceiptHandle>1-receipt-handle-of-another-message</ReceiptHandle>
                    <EnqueueTime>1767323045678</EnqueueTime>
                    <FirstDequeueTime>1767323046678</FirstDequeueTime>
                    <NextVisibleTime>1767323091678</NextVisibleTime>
                    <DequeueCount>1</DequeueCount>
                    <Priority>8</Priority>
                  </Message>
                </Messages>
        '400': {$ref: '#/components/responses/BadQueueRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoMessage'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/queues/{queueName#ReceiptHandles}/messages':
    parameters:
      - name: 'queueName#ReceiptHandles'
        in: path
        required: true
        schema: {$ref: '#/components/schemas/Name'}
        example: orders
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    delete:
      operationId: BatchDeleteMessage
      tags: [Messages]
      summary: Delete up to 16 messages
      description: If some messages cannot be deleted, the response is a 404 that lists them. The others are still deleted.
      parameters:
        - $ref: '#/components/parameters/ContentMd5'
      requestBody:
        required: true
        content:
          text/xml:
            schema: {$ref: '#/components/schemas/ReceiptHandles'}
            examples:
              two:
                summary: Two messages
                x-status: 204
                value: |
                  <ReceiptHandles xmlns="http://mns.aliyuncs.com/doc/v1">
                    <ReceiptHandle>1-receipt-handle-of-another-message</ReceiptHandle>
                    <ReceiptHandle>1-receipt-handle-of-a-third-message</ReceiptHandle>
                  </ReceiptHandles>
              refused-handle:
                summary: 'Refused: invalid handle'
                x-status: 404
                value: |
                  <ReceiptHandles xmlns="http://mns.aliyuncs.com/doc/v1">
                    <ReceiptHandle>garbage</ReceiptHandle>
                  </ReceiptHandles>
              refused-empty:
                summary: 'Refused: empty list'
                x-status: 400
                value: |
                  <ReceiptHandles xmlns="http://mns.aliyuncs.com/doc/v1"/>
      responses:
        '204': {$ref: '#/components/responses/NoContent'}
        '400': {$ref: '#/components/responses/BadHandlesDocument'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/SomeNotDeleted'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/topics/{topicName}':
    parameters:
      - $ref: '#/components/parameters/TopicName'
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    put:
      operationId: CreateTopic
      tags: [Topics]
      summary: Create a topic
      description: >-
        If the topic exists with the same attributes (defaults for absent ones), it stays unchanged and the response is
        204.
      parameters:
        - $ref: '#/components/parameters/ContentMd5'
      requestBody:
        required: false
        content:
          text/xml:
            schema: {$ref: '#/components/schemas/NewTopic'}
            examples:
              plain:
                summary: With defaults
                x-status: 201
                value: |
                  <Topic xmlns="http://mns.aliyuncs.com/doc/v1"/>
              defaults:
                summary: The same again, with every attribute
                x-status: 204
                value: |
                  <Topic xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MaximumMessageSize>65536</MaximumMessageSize>
                    <LoggingEnabled>False</LoggingEnabled>
                  </Topic>
              refused-difference:
                summary: 'Refused: exists with a different message size'
                x-status: 409
                value: |
                  <Topic xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MaximumMessageSize>1024</MaximumMessageSize>
                  </Topic>
              refused-size:
                summary: 'Refused: too large'
                x-status: 400
                value: |
                  <Topic xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MaximumMessageSize>65537</MaximumMessageSize>
                  </Topic>
      responses:
        '201': {$ref: '#/components/responses/Created'}
        '204': {$ref: '#/components/responses/Unchanged'}
        '400': {$ref: '#/components/responses/BadTopicDocument'}
        '403': {$ref: '#/components/responses/Denied'}
        '408': {$ref: '#/components/responses/Expired'}
        '409': {$ref: '#/components/responses/TopicExists'}
        '500': {$ref: '#/components/responses/ServerError'}
    get:
      operationId: GetTopicAttributes
      tags: [Topics]
      summary: Get a topic
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/Topic'}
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
        '400': {$ref: '#/components/responses/BadTopicRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoTopic'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}
    delete:
      operationId: DeleteTopic
      tags: [Topics]
      summary: Delete a topic and its subscriptions
      description: Succeeds even if it does not exist.
      responses:
        '204': {$ref: '#/components/responses/NoContent'}
        '400': {$ref: '#/components/responses/BadTopicRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/topics/{topicName?metaoverride=true}':
    parameters:
      - name: 'topicName?metaoverride=true'
        in: path
        required: true
        schema: {$ref: '#/components/schemas/Name'}
        example: events
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    put:
      operationId: SetTopicAttributes
      tags: [Topics]
      summary: Configure a topic
      description: Changes only the attributes in the request.
      parameters:
        - $ref: '#/components/parameters/MetaOverride'
        - $ref: '#/components/parameters/ContentMd5'
      requestBody:
        required: true
        content:
          text/xml:
            schema: {$ref: '#/components/schemas/NewTopic'}
            examples:
              logging:
                summary: With logging, which has no effect
                x-status: 204
                value: |
                  <Topic xmlns="http://mns.aliyuncs.com/doc/v1">
                    <LoggingEnabled>True</LoggingEnabled>
                  </Topic>
              refused-logging:
                summary: 'Refused: neither true nor false'
                x-status: 400
                value: |
                  <Topic xmlns="http://mns.aliyuncs.com/doc/v1">
                    <LoggingEnabled>perhaps</LoggingEnabled>
                  </Topic>
      responses:
        '204': {$ref: '#/components/responses/NoContent'}
        '400': {$ref: '#/components/responses/BadTopicDocument'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoTopic'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/topics':
    parameters:
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    get:
      operationId: ListTopic
      tags: [Topics]
      summary: List topics
      description: Returns those of the addressed account and region, sorted by name.
      parameters:
        - $ref: '#/components/parameters/TopicPrefix'
        - $ref: '#/components/parameters/Marker'
        - $ref: '#/components/parameters/ReturnNumber'
        - $ref: '#/components/parameters/WithMeta'
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/Topics'}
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
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/topics/{topicName}/subscriptions/{subscriptionName}':
    parameters:
      - $ref: '#/components/parameters/TopicName'
      - $ref: '#/components/parameters/SubscriptionName'
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    put:
      operationId: Subscribe
      tags: [Subscriptions]
      summary: Subscribe an endpoint to a topic
      description: >-
        The endpoint gets all messages published from then on. If the subscription exists with the same attributes, it
        stays unchanged and the response is 204.
      parameters:
        - $ref: '#/components/parameters/ContentMd5'
      requestBody:
        required: true
        content:
          text/xml:
            schema: {$ref: '#/components/schemas/NewSubscription'}
            examples:
              queue:
                summary: A queue that gets messages with one tag, in their original form
                x-status: 201
                value: |
                  <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
                    <Endpoint>acs:mns:cn-local:1234567890123456:queues/orders</Endpoint>
                    <NotifyContentFormat>SIMPLIFIED</NotifyContentFormat>
                    <FilterTag>red</FilterTag>
                  </Subscription>
              defaults:
                summary: The same again, with every attribute
                x-status: 204
                value: |
                  <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
                    <Endpoint>acs:mns:cn-local:1234567890123456:queues/orders</Endpoint>
                    <NotifyStrategy>BACKOFF_RETRY</NotifyStrategy>
                    <NotifyContentFormat>SIMPLIFIED</NotifyContentFormat>
                    <FilterTag>red</FilterTag>
                  </Subscription>
              refused-difference:
                summary: 'Refused: exists for a queue. Under another name, this subscribes an HTTP endpoint'
                x-status: 409
                value: |
                  <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
                    <Endpoint>http://localhost:8080/notifications</Endpoint>
                    <NotifyStrategy>EXPONENTIAL_DECAY_RETRY</NotifyStrategy>
                    <NotifyContentFormat>JSON</NotifyContentFormat>
                  </Subscription>
              refused-endpoint:
                summary: 'Refused: invalid endpoint'
                x-status: 400
                value: |
                  <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
                    <Endpoint>somewhere</Endpoint>
                  </Subscription>
      responses:
        '201': {$ref: '#/components/responses/Created'}
        '204': {$ref: '#/components/responses/Unchanged'}
        '400': {$ref: '#/components/responses/BadEndpointDocument'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoTopic'}
        '408': {$ref: '#/components/responses/Expired'}
        '409': {$ref: '#/components/responses/SubscriptionExists'}
        '500': {$ref: '#/components/responses/ServerError'}
    get:
      operationId: GetSubscriptionAttributes
      tags: [Subscriptions]
      summary: Get a subscription
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/Subscription'}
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
        '400': {$ref: '#/components/responses/BadSubscriptionRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoSubscription'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}
    delete:
      operationId: Unsubscribe
      tags: [Subscriptions]
      summary: Delete a subscription
      description: Also drops its undelivered messages. Succeeds even if the subscription or the topic does not exist.
      responses:
        '204': {$ref: '#/components/responses/NoContent'}
        '400': {$ref: '#/components/responses/BadSubscriptionRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/topics/{topicName}/subscriptions/{subscriptionName?metaoverride=true}':
    parameters:
      - $ref: '#/components/parameters/TopicName'
      - name: 'subscriptionName?metaoverride=true'
        in: path
        required: true
        schema: {$ref: '#/components/schemas/SubscriptionName'}
        example: to-orders
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    put:
      operationId: SetSubscriptionAttributes
      tags: [Subscriptions]
      summary: Configure a subscription
      description: >-
        Changes the strategy and the tag, if they are in the request. The endpoint and its format cannot be changed.
      parameters:
        - $ref: '#/components/parameters/MetaOverride'
        - $ref: '#/components/parameters/ContentMd5'
      requestBody:
        required: true
        content:
          text/xml:
            schema: {$ref: '#/components/schemas/ChangedSubscription'}
            examples:
              patient:
                summary: Retry for a day
                x-status: 204
                value: |
                  <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
                    <NotifyStrategy>EXPONENTIAL_DECAY_RETRY</NotifyStrategy>
                  </Subscription>
              refused-tag:
                summary: 'Refused: more than 16 characters'
                x-status: 400
                value: |
                  <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
                    <FilterTag>somewhat-too-long</FilterTag>
                  </Subscription>
      responses:
        '204': {$ref: '#/components/responses/NoContent'}
        '400': {$ref: '#/components/responses/BadSubscriptionDocument'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoSubscription'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/topics/{topicName}/subscriptions':
    parameters:
      - $ref: '#/components/parameters/TopicName'
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    get:
      operationId: ListSubscriptionByTopic
      tags: [Subscriptions]
      summary: List the subscriptions of a topic
      description: Sorted by name.
      parameters:
        - $ref: '#/components/parameters/SubscriptionPrefix'
        - $ref: '#/components/parameters/Marker'
        - $ref: '#/components/parameters/ReturnNumber'
        - $ref: '#/components/parameters/WithMeta'
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/Subscriptions'}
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
        '400': {$ref: '#/components/responses/BadTopicRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoTopic'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/topics/{topicName}/messages':
    parameters:
      - $ref: '#/components/parameters/TopicName'
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    post:
      operationId: PublishMessage
      tags: [Topics]
      summary: Publish a message
      description: >-
        When the response arrives, the message is in all subscribed queues, with a separate ID in each. It is posted to
        HTTP endpoints in the background.
      parameters:
        - $ref: '#/components/parameters/ContentMd5'
      requestBody:
        required: true
        content:
          text/xml:
            schema: {$ref: '#/components/schemas/Publication'}
            examples:
              tagged:
                summary: With a tag
                x-status: 201
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody>Hello</MessageBody>
                    <MessageTag>red</MessageTag>
                  </Message>
              everything:
                summary: With all fields
                x-status: 201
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
                    <MessageAttributes><DirectMail>{"Subject":"Hello"}</DirectMail></MessageAttributes>
                  </Message>
              refused-tag:
                summary: 'Refused: tag longer than 16 characters'
                x-status: 400
                value: |
                  <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                    <MessageBody>Hello</MessageBody>
                    <MessageTag>somewhat-too-long</MessageTag>
                  </Message>
      responses:
        '201':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/PublishedMessage'}
              example: |
                <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                  <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                  <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
                </Message>
        '400': {$ref: '#/components/responses/BadTopicDocument'}
        '403': {$ref: '#/components/responses/Denied'}
        '404': {$ref: '#/components/responses/NoTopic'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/topics/.push/certificate.pem':
    get:
      operationId: GetPushCertificate
      tags: [Subscriptions]
      summary: Get the certificate for pushed messages
      description: >-
        Messages posted to HTTP endpoints are signed with it, and contain this address in `x-mns-signing-cert-url`, in
        Base64. No key is needed to read it.
      security: [{}]
      responses:
        '200':
          description: Success
          content:
            application/x-pem-file:
              schema: {type: string, pattern: '^-----BEGIN CERTIFICATE-----\n'}

  '/?accountmeta=true':
    parameters:
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    put:
      operationId: SetAccountAttributes
      tags: [Account]
      summary: Set the account's logging options
      description: Stored and returned, but nothing is logged.
      parameters:
        - $ref: '#/components/parameters/AccountMeta'
        - $ref: '#/components/parameters/ContentMd5'
      requestBody:
        required: true
        content:
          text/xml:
            schema: {$ref: '#/components/schemas/NewAccount'}
            examples:
              bucket:
                summary: A bucket, and traces
                x-status: 204
                value: |
                  <Account xmlns="http://mns.aliyuncs.com/doc/v1">
                    <LoggingBucket>logs</LoggingBucket>
                    <TraceEnabled>1</TraceEnabled>
                  </Account>
              refused-trace:
                summary: 'Refused: not a number'
                x-status: 400
                value: |
                  <Account xmlns="http://mns.aliyuncs.com/doc/v1">
                    <TraceEnabled>yes</TraceEnabled>
                  </Account>
      responses:
        '204': {$ref: '#/components/responses/NoContent'}
        '400': {$ref: '#/components/responses/BadDocument'}
        '403': {$ref: '#/components/responses/Denied'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}
    get:
      operationId: GetAccountAttributes
      tags: [Account]
      summary: Get the account's logging options
      parameters:
        - $ref: '#/components/parameters/AccountMeta'
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/AccountAttributes'}
              example: |
                <Account xmlns="http://mns.aliyuncs.com/doc/v1">
                  <LoggingBucket>logs</LoggingBucket>
                  <TraceEnabled>1</TraceEnabled>
                </Account>
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/?account':
    parameters:
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    get:
      operationId: GetAccount
      tags: [Account]
      summary: Get the account ID
      description: Used by old Java clients.
      parameters:
        - $ref: '#/components/parameters/Account'
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/Account'}
              example: |
                <Account xmlns="http://mns.aliyuncs.com/doc/v1">
                  <AccountId>1234567890123456</AccountId>
                </Account>
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

  '/commonbuy/openservice':
    parameters:
      - $ref: '#/components/parameters/Version'
      - $ref: '#/components/parameters/Date'
    post:
      operationId: OpenService
      tags: [Account]
      summary: Activate the service
      description: 'Has no effect: the service is always active. Returns a completed order.'
      responses:
        '200':
          description: Success
          headers:
            x-mns-request-id: {$ref: '#/components/headers/RequestId'}
            x-mns-version: {$ref: '#/components/headers/Version'}
          content:
            text/xml:
              schema: {$ref: '#/components/schemas/OpenService'}
              example: |
                <OpenService xmlns="http://mns.aliyuncs.com/doc/v1">
                  <OrderId>1767323045678</OrderId>
                </OpenService>
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Denied'}
        '408': {$ref: '#/components/responses/Expired'}
        '500': {$ref: '#/components/responses/ServerError'}

components:
  securitySchemes:
    signature:
      type: apiKey
      in: header
      name: Authorization
      description: >-
        `MNS <key id>:<signature>` (HMAC-SHA1) or `MNS4-HMAC-SHA256 Credential=<key
        id>/<date>/<region>/mns/aliyun_v4_request,Signature=<signature>`, as created by Alibaba's clients. This page
        cannot sign requests, so it can only send them to servers without configured keys.

  parameters:
    Version:
      name: x-mns-version
      in: header
      required: true
      description: >-
        Clients always send it. On MNS paths, the server accepts requests without it, except from web pages: browsers
        need permission to send this header to another server
      schema: {type: string, enum: ['2015-06-06']}
    Date:
      name: x-mns-date
      in: header
      description: >-
        For signed requests from senders that cannot set `Date`, such as web pages. Must be within 15 minutes of the
        server's time, unless the server's clock skew check is off
      schema: {type: string, examples: ['Mon, 30 Nov 2026 17:04:56 GMT']}
    ContentMd5:
      name: Content-MD5
      in: header
      description: >-
        MD5 of the body in Base64, either of the digest itself or of its 32 lower-case hexadecimal digits, as Alibaba's
        clients send it. Checked only if requests must be signed
      schema: {type: string, contentEncoding: base64}
    QueueName:
      name: queueName
      in: path
      required: true
      schema: {$ref: '#/components/schemas/Name'}
      example: orders
    TopicName:
      name: topicName
      in: path
      required: true
      schema: {$ref: '#/components/schemas/Name'}
      example: events
    SubscriptionName:
      name: subscriptionName
      in: path
      required: true
      schema: {$ref: '#/components/schemas/SubscriptionName'}
      example: to-orders
    MetaOverride:
      name: metaoverride
      in: query
      required: true
      description: Distinguishes this request from a creation
      schema: {type: string, enum: ['true']}
    AccountMeta:
      name: accountmeta
      in: query
      required: true
      schema: {type: string, enum: ['true']}
    Account:
      name: account
      in: query
      required: true
      description: Must be present, with any value
      schema: {type: string}
      example: 'true'
    Prefix:
      name: x-mns-prefix
      in: header
      description: Return only names that start with this prefix
      schema: {type: string}
      example: order
    TopicPrefix:
      name: x-mns-prefix
      in: header
      description: Return only names that start with this prefix
      schema: {type: string}
      example: event
    SubscriptionPrefix:
      name: x-mns-prefix
      in: header
      description: Return only names that start with this prefix
      schema: {type: string}
      example: to-
    Marker:
      name: x-mns-marker
      in: header
      description: The `NextMarker` of the previous response
      schema: {type: string}
    ReturnNumber:
      name: x-mns-ret-number
      in: header
      description: Maximum number of results
      schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}
      example: 10
    WithMeta:
      name: x-mns-with-meta
      in: header
      description: Whether to return attributes in addition to the URL and name
      schema: {type: string, enum: ['true', 'false'], default: 'false'}
      example: 'true'
    PeekOnly:
      name: peekonly
      in: query
      required: true
      schema: {type: string, enum: ['true']}
    NumOfMessages:
      name: numOfMessages
      in: query
      required: true
      description: Maximum number of results
      schema: {type: integer, minimum: 1, maximum: 16}
      example: 16
    WaitSeconds:
      name: waitseconds
      in: query
      description: 'Seconds to wait for a message. Default: the queue''s `PollingWaitSeconds`'
      schema: {type: integer, minimum: 0, maximum: 30}
      example: 2
    ReceiptHandle:
      name: ReceiptHandle
      in: query
      required: true
      description: The message's latest receipt handle
      schema: {$ref: '#/components/schemas/ReceiptHandle'}
      example: 1-receipt-handle-of-a-message
    NextReceiptHandle:
      name: ReceiptHandle
      in: query
      required: true
      description: The message's latest receipt handle
      schema: {$ref: '#/components/schemas/ReceiptHandle'}
      example: 1-its-next-receipt-handle
    VisibilityTimeout:
      name: VisibilityTimeout
      in: query
      required: true
      description: Seconds, from now
      schema: {type: integer, minimum: 1, maximum: 43200}
      example: 60

  headers:
    RequestId:
      description: Unique for each request
      required: true
      schema: {type: string, pattern: '^[0-9A-F]{24}$'}
    Version:
      description: Always the same
      required: true
      schema: {type: string, enum: ['2015-06-06']}
    Location:
      description: The URL of the resource, based on the address that the request was sent to
      required: true
      schema: {type: string, format: uri}

  responses:
    Created:
      description: Created
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
        Location: {$ref: '#/components/headers/Location'}
    Unchanged:
      description: Exists with the same attributes
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
        Location: {$ref: '#/components/headers/Location'}
    NoContent:
      description: Success
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
    BadRequest:
      description: Request refused
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    $ref: '#/components/schemas/RequestProblem'
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InvalidArgument</Code>
              <Message>x-mns-ret-number must be a number from 1 to 1000</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadDocument:
      description: Request refused
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    anyOf:
                      - $ref: '#/components/schemas/RequestProblem'
                      - const: MalformedXML
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InvalidArgument</Code>
              <Message>TraceEnabled must be a number from 0 to 2147483647</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadQueueRequest:
      description: Request refused
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    anyOf:
                      - $ref: '#/components/schemas/RequestProblem'
                      - $ref: '#/components/schemas/QueueNameProblem'
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InvalidQueueName</Code>
              <Message>A queue name must consist of letters, digits and hyphens and start with a letter or a digit: a_b</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadQueueDocument:
      description: Request refused
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    anyOf:
                      - $ref: '#/components/schemas/RequestProblem'
                      - $ref: '#/components/schemas/QueueNameProblem'
                      - const: MalformedXML
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InvalidArgument</Code>
              <Message>VisibilityTimeout must be a number from 1 to 43200</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadHandleRequest:
      description: Request refused
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    anyOf:
                      - $ref: '#/components/schemas/RequestProblem'
                      - $ref: '#/components/schemas/QueueNameProblem'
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    anyOf:
                      - $ref: '#/components/schemas/RequestProblem'
                      - $ref: '#/components/schemas/QueueNameProblem'
                      - enum: [MissingReceiptHandle, MissingVisibilityTimeout, ReceiptHandleError]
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    anyOf:
                      - $ref: '#/components/schemas/RequestProblem'
                      - $ref: '#/components/schemas/QueueNameProblem'
                      - enum: [MalformedXML, MissingReceiptHandle]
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    anyOf:
                      - $ref: '#/components/schemas/RequestProblem'
                      - $ref: '#/components/schemas/TopicNameProblem'
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>TopicNameInvalid</Code>
              <Message>A topic name must consist of letters, digits and hyphens and start with a letter or a digit: a_b</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadTopicDocument:
      description: Request refused
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    anyOf:
                      - $ref: '#/components/schemas/RequestProblem'
                      - $ref: '#/components/schemas/TopicNameProblem'
                      - const: MalformedXML
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InvalidArgument</Code>
              <Message>MaximumMessageSize must be a number from 1024 to 65536</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadSubscriptionRequest:
      description: Request refused
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    anyOf:
                      - $ref: '#/components/schemas/RequestProblem'
                      - $ref: '#/components/schemas/TopicNameProblem'
                      - $ref: '#/components/schemas/SubscriptionNameProblem'
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>SubscriptionNameInvalid</Code>
              <Message>A subscription name must consist of letters, digits and hyphens and start with a letter or a digit: a_b</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    BadSubscriptionDocument:
      description: Request refused
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    anyOf:
                      - $ref: '#/components/schemas/RequestProblem'
                      - $ref: '#/components/schemas/TopicNameProblem'
                      - $ref: '#/components/schemas/SubscriptionNameProblem'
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    anyOf:
                      - $ref: '#/components/schemas/RequestProblem'
                      - $ref: '#/components/schemas/TopicNameProblem'
                      - $ref: '#/components/schemas/SubscriptionNameProblem'
                      - enum: [MalformedXML, EndpointInvalid, QueueNameLengthError]
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>MalformedXML</Code>
              <Message>The subscription has no Endpoint</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    Denied:
      description: The server requires signatures, and the signature of this request is invalid
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    enum: [InvalidAccessKeyId, SignatureDoesNotMatch, AccessDenied]
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InvalidAccessKeyId</Code>
              <Message>The access Id you provided does not exist.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    NoQueue:
      description: The queue does not exist
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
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
      description: The queue does not exist, there is no message, or the receipt handle has expired
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    enum: [QueueNotExist, MessageNotExist]
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>MessageNotExist</Code>
              <Message>Message not exist.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    SomeNotDeleted:
      description: The queue does not exist, or some messages could not be deleted
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            oneOf:
              - $ref: '#/components/schemas/Errors'
              - allOf:
                  - $ref: '#/components/schemas/Error'
                  - properties:
                      Code:
                        const: QueueNotExist
          example: |
            <Errors xmlns="http://mns.aliyuncs.com/doc/v1">
              <Error>
                <ErrorCode>MessageNotExist</ErrorCode>
                <ErrorMessage>Message not exist.</ErrorMessage>
                <ReceiptHandle>1-receipt-handle-of-a-third-message</ReceiptHandle>
              </Error>
            </Errors>
    NoTopic:
      description: The topic does not exist
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    enum: [TopicNotExist, SubscriptionNotExist]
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    const: TopicAlreadyExist
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>TopicAlreadyExist</Code>
              <Message>The topic already exists with different attributes</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    SubscriptionExists:
      description: The subscription exists with different attributes
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    const: SubscriptionAlreadyExist
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>SubscriptionAlreadyExist</Code>
              <Message>The subscription already exists with different attributes</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    ServerError:
      description: The database does not respond (try again later), or the server has a bug
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  Code:
                    enum: [InternalError, InternalServerError]
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InternalError</Code>
              <Message>The service is temporarily unavailable; try again</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    SomeNotSent:
      description: Some messages were refused, the database does not respond, or the server has a bug
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            oneOf:
              - $ref: '#/components/schemas/PartlySentMessages'
              - allOf:
                  - $ref: '#/components/schemas/Error'
                  - properties:
                      Code:
                        enum: [InternalError, InternalServerError]
          example: |
            <Messages xmlns="http://mns.aliyuncs.com/doc/v1">
              <Message>
                <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
              </Message>
              <Message>
                <ErrorCode>InvalidArgument</ErrorCode>
                <ErrorMessage>Priority must be a number from 1 to 16</ErrorMessage>
              </Message>
            </Messages>

  schemas:
    Name:
      description: Letters, digits and hyphens, not starting with a hyphen
      type: string
      maxLength: 256
      pattern: '^[A-Za-z0-9][A-Za-z0-9-]*$'

    SubscriptionName:
      description: Letters, digits and hyphens, not starting with a hyphen
      type: string
      maxLength: 255
      pattern: '^[A-Za-z0-9][A-Za-z0-9-]*$'

    Error:
      type: object
      xml: {name: Error, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [Code, Message, RequestId, HostId]
      additionalProperties: false
      properties:
        Code: {type: string}
        Message:
          description: For humans. May change
          type: string
        RequestId:
          description: Same as in the header
          type: string
          pattern: '^[0-9A-F]{24}$'
        HostId:
          description: Scheme and host that the request was sent to
          type: string
          format: uri
        StringToSign:
          description: Only for `SignatureDoesNotMatch`. The text that the signature should cover
          type: string

    RequestProblem:
      description: Errors that any request can get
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

    QueueNameProblem:
      enum: [InvalidQueueName, QueueNameLengthError]

    TopicNameProblem:
      enum: [TopicNameInvalid, TopicNameLengthError]

    SubscriptionNameProblem:
      enum: [SubscriptionNameInvalid, SubscriptionNameLengthError]

    Seconds:
      description: Since 1970
      type: integer
      format: int64
      minimum: 0

    Milliseconds:
      description: Since 1970
      type: integer
      format: int64
      minimum: 1000000000000

    Flag:
      enum: ['True', 'False']

    NewFlag:
      description: Case-insensitive. Has no effect
      enum: ['True', 'False', 'true', 'false']

    Delay:
      description: Seconds
      type: integer
      minimum: 0
      maximum: 604800

    MessageSize:
      description: Bytes of a message, including its properties
      type: integer
      minimum: 1024
      maximum: 65536

    Retention:
      description: Seconds. At most 604800 if `polyqueue.mns.strict-retention` is set
      type: integer
      minimum: 60
      maximum: 1296000

    Visibility:
      description: Seconds
      type: integer
      minimum: 1
      maximum: 43200

    Wait:
      description: Seconds
      type: integer
      minimum: 0
      maximum: 30

    NextMarker:
      description: Value for `x-mns-marker` in the next request. Absent on the last page
      type: string
      minLength: 1

    NewQueue:
      type: object
      xml: {name: Queue, namespace: http://mns.aliyuncs.com/doc/v1}
      properties:
        DelaySeconds:
          description: For messages without their own delay; default 0
          $ref: '#/components/schemas/Delay'
        MaximumMessageSize:
          description: Default 65536
          $ref: '#/components/schemas/MessageSize'
        MessageRetentionPeriod:
          description: Default 345600. At most 604800 if `polyqueue.mns.strict-retention` is set
          $ref: '#/components/schemas/Retention'
        VisibilityTimeout:
          description: How long a received message is hidden; default 30
          $ref: '#/components/schemas/Visibility'
        PollingWaitSeconds:
          description: For receives without `waitseconds`; default 0
          $ref: '#/components/schemas/Wait'
        LoggingEnabled: {$ref: '#/components/schemas/NewFlag'}

    QueueAttributes:
      type: object
      properties:
        QueueName: {$ref: '#/components/schemas/Name'}
        CreateTime: {$ref: '#/components/schemas/Seconds'}
        LastModifyTime: {$ref: '#/components/schemas/Seconds'}
        VisibilityTimeout: {$ref: '#/components/schemas/Visibility'}
        MaximumMessageSize: {$ref: '#/components/schemas/MessageSize'}
        MessageRetentionPeriod: {$ref: '#/components/schemas/Retention'}
        DelaySeconds: {$ref: '#/components/schemas/Delay'}
        PollingWaitSeconds: {$ref: '#/components/schemas/Wait'}
        InactiveMessages:
          description: Received and hidden
          type: integer
          minimum: 0
        ActiveMessages:
          description: Can be received
          type: integer
          minimum: 0
        DelayMessages:
          description: Delayed and never received
          type: integer
          minimum: 0
        LoggingEnabled: {$ref: '#/components/schemas/Flag'}
      dependentRequired:
        CreateTime:
          - LastModifyTime
          - VisibilityTimeout
          - MaximumMessageSize
          - MessageRetentionPeriod
          - DelaySeconds
          - PollingWaitSeconds
          - InactiveMessages
          - ActiveMessages
          - DelayMessages
          - LoggingEnabled

    Queue:
      allOf:
        - $ref: '#/components/schemas/QueueAttributes'
      xml: {name: Queue, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [QueueName, CreateTime]
      unevaluatedProperties: false

    Queues:
      type: object
      xml: {name: Queues, namespace: http://mns.aliyuncs.com/doc/v1}
      additionalProperties: false
      properties:
        Queue:
          description: Absent if there are none
          type: array
          minItems: 1
          maxItems: 1000
          items:
            allOf:
              - required: [QueueURL, QueueName]
                properties:
                  QueueURL:
                    type: string
                    format: uri
              - $ref: '#/components/schemas/QueueAttributes'
            unevaluatedProperties: false
        NextMarker: {$ref: '#/components/schemas/NextMarker'}

    MessageBody:
      description: Any text that XML allows
      type: string
      minLength: 1

    Digest:
      description: MD5 digest of the body in UTF-8
      type: string
      pattern: '^[0-9A-F]{32}$'

    MessageId:
      type: string
      pattern: '^[0-9A-F]{32}$'

    ReceiptHandle:
      description: Opaque. Valid until the message becomes visible again or is deleted
      type: string
      maxLength: 100
      pattern: '^[0-9]+-[A-Za-z0-9_-]+$'

    UserProperties:
      type: object
      required: [PropertyValue]
      properties:
        PropertyValue:
          type: array
          maxItems: 50
          items:
            type: object
            required: [Name, Value, Type]
            properties:
              Name:
                type: string
                maxLength: 256
                pattern: '^[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)*$'
              Value:
                description: Not checked against the type. `BINARY` values are in Base64
                type: string
                maxLength: 4096
              Type:
                enum: [STRING, NUMBER, BOOLEAN, BINARY]

    SystemProperties:
      type: object
      required: [SystemPropertyValue]
      properties:
        SystemPropertyValue:
          type: array
          items:
            type: object
            required: [Name, Value, Type]
            properties:
              Name:
                enum: [traceparent, tracestate, baggage, DLQMessageType, DLQSourceArn, DLQOriginMessageId]
              Value: {type: string}
              Type:
                const: STRING

    MessageGroupId:
      description: Stored and returned, but has no effect
      type: string

    NewMessage:
      type: object
      xml: {name: Message, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [MessageBody]
      properties:
        MessageBody: {$ref: '#/components/schemas/MessageBody'}
        DelaySeconds:
          description: 'Default: the queue''s'
          $ref: '#/components/schemas/Delay'
        Priority:
          description: 1 is received first, 16 last. Default 8; 0 also means 8
          type: integer
          minimum: 0
          maximum: 16
        UserProperties: {$ref: '#/components/schemas/UserProperties'}
        SystemProperties: {$ref: '#/components/schemas/SystemProperties'}
        MessageGroupId: {$ref: '#/components/schemas/MessageGroupId'}

    NewMessages:
      type: object
      xml: {name: Messages, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [Message]
      properties:
        Message:
          type: array
          minItems: 1
          maxItems: 16
          items: {$ref: '#/components/schemas/NewMessage'}

    SentMessage:
      type: object
      xml: {name: Message, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [MessageId, MessageBodyMD5]
      additionalProperties: false
      properties:
        MessageId: {$ref: '#/components/schemas/MessageId'}
        MessageBodyMD5: {$ref: '#/components/schemas/Digest'}
        ReceiptHandle:
          description: Only for delayed messages. In a batch response, only if `polyqueue.mns.batch-send-handles` is set
          $ref: '#/components/schemas/ReceiptHandle'
        MessageGroupId:
          description: As it was sent. Absent from batch responses with errors
          $ref: '#/components/schemas/MessageGroupId'

    SentMessages:
      type: object
      xml: {name: Messages, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [Message]
      additionalProperties: false
      properties:
        Message:
          description: In the order of the request
          type: array
          minItems: 1
          maxItems: 16
          items: {$ref: '#/components/schemas/SentMessage'}

    RefusedMessage:
      type: object
      xml: {name: Message, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [ErrorCode, ErrorMessage]
      additionalProperties: false
      properties:
        ErrorCode:
          enum: [InvalidArgument, MalformedXML]
        ErrorMessage: {type: string}

    PartlySentMessages:
      type: object
      xml: {name: Messages, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [Message]
      additionalProperties: false
      properties:
        Message:
          description: In the order of the request. Messages without an error were sent
          type: array
          minItems: 1
          maxItems: 16
          items:
            oneOf:
              - $ref: '#/components/schemas/SentMessage'
              - $ref: '#/components/schemas/RefusedMessage'

    ReceivedMessage:
      type: object
      xml: {name: Message, namespace: http://mns.aliyuncs.com/doc/v1}
      required:
        - MessageId
        - MessageBodyMD5
        - MessageBody
        - ReceiptHandle
        - EnqueueTime
        - FirstDequeueTime
        - NextVisibleTime
        - DequeueCount
        - Priority
      additionalProperties: false
      properties:
        MessageId: {$ref: '#/components/schemas/MessageId'}
        MessageBodyMD5: {$ref: '#/components/schemas/Digest'}
        MessageBody: {$ref: '#/components/schemas/MessageBody'}
        ReceiptHandle: {$ref: '#/components/schemas/ReceiptHandle'}
        EnqueueTime: {$ref: '#/components/schemas/Milliseconds'}
        FirstDequeueTime: {$ref: '#/components/schemas/Milliseconds'}
        NextVisibleTime: {$ref: '#/components/schemas/Milliseconds'}
        DequeueCount: {type: integer, minimum: 1}
        Priority: {type: integer, minimum: 1, maximum: 16}
        MessageGroupId: {$ref: '#/components/schemas/MessageGroupId'}
        SystemProperties: {$ref: '#/components/schemas/SystemProperties'}
        UserProperties: {$ref: '#/components/schemas/UserProperties'}

    ReceivedMessages:
      type: object
      xml: {name: Messages, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [Message]
      additionalProperties: false
      properties:
        Message:
          type: array
          minItems: 1
          maxItems: 16
          items: {$ref: '#/components/schemas/ReceivedMessage'}

    PeekedMessage:
      type: object
      xml: {name: Message, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [MessageId, MessageBodyMD5, MessageBody, EnqueueTime, FirstDequeueTime, DequeueCount, Priority]
      additionalProperties: false
      properties:
        MessageId: {$ref: '#/components/schemas/MessageId'}
        MessageBodyMD5: {$ref: '#/components/schemas/Digest'}
        MessageBody: {$ref: '#/components/schemas/MessageBody'}
        EnqueueTime: {$ref: '#/components/schemas/Milliseconds'}
        FirstDequeueTime:
          description: The time of arrival if it was never received
          $ref: '#/components/schemas/Milliseconds'
        DequeueCount: {type: integer, minimum: 0}
        Priority: {type: integer, minimum: 1, maximum: 16}
        MessageGroupId: {$ref: '#/components/schemas/MessageGroupId'}
        SystemProperties: {$ref: '#/components/schemas/SystemProperties'}
        UserProperties: {$ref: '#/components/schemas/UserProperties'}

    PeekedMessages:
      type: object
      xml: {name: Messages, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [Message]
      additionalProperties: false
      properties:
        Message:
          type: array
          minItems: 1
          maxItems: 16
          items: {$ref: '#/components/schemas/PeekedMessage'}

    ChangeVisibility:
      type: object
      xml: {name: ChangeVisibility, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [ReceiptHandle, NextVisibleTime]
      additionalProperties: false
      properties:
        ReceiptHandle: {$ref: '#/components/schemas/ReceiptHandle'}
        NextVisibleTime: {$ref: '#/components/schemas/Milliseconds'}

    ReceiptHandles:
      type: object
      xml: {name: ReceiptHandles, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [ReceiptHandle]
      properties:
        ReceiptHandle:
          type: array
          minItems: 1
          maxItems: 16
          items: {$ref: '#/components/schemas/ReceiptHandle'}

    Errors:
      type: object
      xml: {name: Errors, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [Error]
      additionalProperties: false
      properties:
        Error:
          description: The messages that could not be deleted
          type: array
          minItems: 1
          maxItems: 16
          items:
            type: object
            required: [ErrorCode, ErrorMessage, ReceiptHandle]
            additionalProperties: false
            properties:
              ErrorCode:
                enum: [MessageNotExist, ReceiptHandleError]
              ErrorMessage: {type: string}
              ReceiptHandle:
                description: As it was sent
                type: string

    NewTopic:
      type: object
      xml: {name: Topic, namespace: http://mns.aliyuncs.com/doc/v1}
      properties:
        MaximumMessageSize:
          description: Default 65536
          $ref: '#/components/schemas/MessageSize'
        LoggingEnabled: {$ref: '#/components/schemas/NewFlag'}

    TopicAttributes:
      type: object
      properties:
        TopicName: {$ref: '#/components/schemas/Name'}
        CreateTime: {$ref: '#/components/schemas/Seconds'}
        LastModifyTime: {$ref: '#/components/schemas/Seconds'}
        MaximumMessageSize: {$ref: '#/components/schemas/MessageSize'}
        MessageRetentionPeriod:
          description: Seconds, always one day
          const: 86400
          type: integer
        MessageCount:
          description: Messages that some subscriptions have not received yet
          type: integer
          minimum: 0
        LoggingEnabled: {$ref: '#/components/schemas/Flag'}
      dependentRequired:
        CreateTime:
          - LastModifyTime
          - MaximumMessageSize
          - MessageRetentionPeriod
          - MessageCount
          - LoggingEnabled

    Topic:
      allOf:
        - $ref: '#/components/schemas/TopicAttributes'
      xml: {name: Topic, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [TopicName, CreateTime]
      unevaluatedProperties: false

    Topics:
      type: object
      xml: {name: Topics, namespace: http://mns.aliyuncs.com/doc/v1}
      additionalProperties: false
      properties:
        Topic:
          description: Absent if there are none
          type: array
          minItems: 1
          maxItems: 1000
          items:
            allOf:
              - required: [TopicURL, TopicName]
                properties:
                  TopicURL:
                    type: string
                    format: uri
              - $ref: '#/components/schemas/TopicAttributes'
            unevaluatedProperties: false
        NextMarker: {$ref: '#/components/schemas/NextMarker'}

    Endpoint:
      description: >-
        `http://host/path` or `https://host/path`: messages are posted there. `acs:mns:region:account:queues/name`: only
        the name matters. `mail:directmail:address`, `sms:directsms:number` or `push:...`: the server only logs a line
      type: string
      minLength: 1

    NotifyStrategy:
      description: '`BACKOFF_RETRY`: three retries within a minute. `EXPONENTIAL_DECAY_RETRY`: 176 retries within a day'
      enum: [BACKOFF_RETRY, EXPONENTIAL_DECAY_RETRY]

    NotifyContentFormat:
      description: The envelope of a message. `SIMPLIFIED` has none
      enum: [XML, JSON, SIMPLIFIED]

    Tag:
      type: string
      maxLength: 16

    NewSubscription:
      type: object
      xml: {name: Subscription, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [Endpoint]
      properties:
        Endpoint: {$ref: '#/components/schemas/Endpoint'}
        NotifyStrategy:
          description: How to retry failed deliveries. Default `BACKOFF_RETRY`
          $ref: '#/components/schemas/NotifyStrategy'
        NotifyContentFormat:
          description: The envelope of a message. `SIMPLIFIED` has none. Default `XML`
          $ref: '#/components/schemas/NotifyContentFormat'
        FilterTag:
          description: 'Deliver only messages with this tag. Default: all messages'
          $ref: '#/components/schemas/Tag'

    ChangedSubscription:
      type: object
      xml: {name: Subscription, namespace: http://mns.aliyuncs.com/doc/v1}
      properties:
        NotifyStrategy: {$ref: '#/components/schemas/NotifyStrategy'}
        FilterTag:
          description: Deliver only messages with this tag. Empty means all messages
          $ref: '#/components/schemas/Tag'

    SubscriptionAttributes:
      type: object
      properties:
        SubscriptionName: {$ref: '#/components/schemas/SubscriptionName'}
        Subscriber: {$ref: '#/components/schemas/AccountId'}
        TopicOwner: {$ref: '#/components/schemas/AccountId'}
        TopicName: {$ref: '#/components/schemas/Name'}
        Endpoint: {$ref: '#/components/schemas/Endpoint'}
        NotifyStrategy: {$ref: '#/components/schemas/NotifyStrategy'}
        NotifyContentFormat: {$ref: '#/components/schemas/NotifyContentFormat'}
        FilterTag:
          description: Absent if the subscription gets all messages
          $ref: '#/components/schemas/Tag'
        CreateTime: {$ref: '#/components/schemas/Seconds'}
        LastModifyTime: {$ref: '#/components/schemas/Seconds'}
      dependentRequired:
        CreateTime:
          - Subscriber
          - TopicOwner
          - TopicName
          - Endpoint
          - NotifyStrategy
          - NotifyContentFormat
          - LastModifyTime

    Subscription:
      allOf:
        - $ref: '#/components/schemas/SubscriptionAttributes'
      xml: {name: Subscription, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [SubscriptionName, CreateTime]
      unevaluatedProperties: false

    Subscriptions:
      type: object
      xml: {name: Subscriptions, namespace: http://mns.aliyuncs.com/doc/v1}
      additionalProperties: false
      properties:
        Subscription:
          description: Absent if there are none
          type: array
          minItems: 1
          maxItems: 1000
          items:
            allOf:
              - required: [SubscriptionURL, SubscriptionName]
                properties:
                  SubscriptionURL:
                    type: string
                    format: uri
              - $ref: '#/components/schemas/SubscriptionAttributes'
            unevaluatedProperties: false
        NextMarker: {$ref: '#/components/schemas/NextMarker'}

    Publication:
      type: object
      xml: {name: Message, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [MessageBody]
      properties:
        MessageBody: {$ref: '#/components/schemas/MessageBody'}
        MessageTag:
          description: Used by subscription filters
          $ref: '#/components/schemas/Tag'
        UserProperties: {$ref: '#/components/schemas/UserProperties'}
        SystemProperties: {$ref: '#/components/schemas/SystemProperties'}
        MessageGroupId: {$ref: '#/components/schemas/MessageGroupId'}
        MessageAttributes:
          description: Ignored. Meant for mail and SMS, which are not sent
          type: object

    PublishedMessage:
      type: object
      xml: {name: Message, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [MessageId, MessageBodyMD5]
      additionalProperties: false
      properties:
        MessageId: {$ref: '#/components/schemas/MessageId'}
        MessageBodyMD5: {$ref: '#/components/schemas/Digest'}
        MessageGroupId: {$ref: '#/components/schemas/MessageGroupId'}

    NewAccount:
      type: object
      xml: {name: Account, namespace: http://mns.aliyuncs.com/doc/v1}
      properties:
        LoggingBucket: {type: string}
        TraceEnabled:
          type: integer
          minimum: 0
          maximum: 2147483647

    AccountAttributes:
      type: object
      xml: {name: Account, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [LoggingBucket]
      additionalProperties: false
      properties:
        LoggingBucket:
          description: Empty if never set
          type: string
        TraceEnabled:
          description: Absent if never set
          type: integer
          minimum: 0

    AccountId:
      type: string
      pattern: '^[0-9]{1,20}$'

    Account:
      type: object
      xml: {name: Account, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [AccountId]
      additionalProperties: false
      properties:
        AccountId: {$ref: '#/components/schemas/AccountId'}

    OpenService:
      type: object
      xml: {name: OpenService, namespace: http://mns.aliyuncs.com/doc/v1}
      required: [OrderId]
      additionalProperties: false
      properties:
        OrderId: {type: integer, format: int64, minimum: 1}
