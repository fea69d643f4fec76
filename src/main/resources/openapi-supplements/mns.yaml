# What MNS's OpenAPI document has besides what Springdoc reads from the controllers: see platform.openapi.Supplement.
# Several operations share a path and method, and differ only in a parameter or in the root element of the body. OpenAPI
# does not allow that, so all but the simplest of them have this difference appended to the name of a path variable,
# where it changes only the name, or to a path without variables. `x-status` is the status that an example returns if
# they are tried in order.
info:
  title: Polyqueue as Alibaba Cloud MNS
  version: '2015-06-06'
  summary: All 28 MNS operations, and related endpoints. Alibaba Cloud now calls the service Simple Message Queue.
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
  license: {name: Apache 2.0, identifier: Apache-2.0}
externalDocs:
  description: Alibaba Cloud's MNS developer reference
  url: https://www.alibabacloud.com/help/en/mns/developer-reference/request-protocol-description
x-placeholders:
  1-receipt-handle-of-a-message:
    - {operation: ReceiveMessage, pointer: /ReceiptHandle}
    - {operation: BatchReceiveMessage, pointer: /Message/0/ReceiptHandle}
    - {operation: ChangeMessageVisibility, pointer: /ReceiptHandle}
security:
  - {}
  - signature: []
tags:
  - {name: Queues, description: 'Create, find and configure queues'}
  - {name: Messages, description: 'Send, peek at, receive and delete messages'}
  - name: Topics
    description: Create, find and configure topics
  - {name: Subscriptions, description: 'Choose who receives published messages, and publish a message'}
  - name: Account
    description: The caller's account settings, which have no effect
  - {name: Cleaning up, description: 'Delete subscriptions, topics and queues'}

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
    subscriptionName:
      schema: {$ref: '#/components/schemas/SubscriptionName'}
      example: to-orders
    x-mns-ret-number: {example: 10}
    x-mns-with-meta: {example: 'true'}
    numOfMessages: {example: 16}
    waitseconds: {example: 2}
  responses:
    '403': {$ref: '#/components/responses/Denied'}
    '408': {$ref: '#/components/responses/Expired'}
    '500': {$ref: '#/components/responses/ServerError'}

operations:
  CreateQueue:
    parameters:
      Content-MD5: {$ref: '#/components/parameters/ContentMd5'}
    examples:
      plain:
        summary: With ten minutes to delete a received message
        x-status: 201
        value: |
          <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
            <VisibilityTimeout>600</VisibilityTimeout>
          </Queue>
      defaults:
        summary: The same queue, with every attribute specified
        x-status: 204
        value: |
          <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
            <DelaySeconds>0</DelaySeconds>
            <MaximumMessageSize>65536</MaximumMessageSize>
            <MessageRetentionPeriod>345600</MessageRetentionPeriod>
            <VisibilityTimeout>600</VisibilityTimeout>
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
      '200': null
      '201': {$ref: '#/components/responses/Created'}
      '204': {$ref: '#/components/responses/Unchanged'}
      '400': {$ref: '#/components/responses/BadQueueDocument'}
      '409': {$ref: '#/components/responses/QueueExists'}

  GetQueueAttributes:
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          text/xml:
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
      '400': {$ref: '#/components/responses/BadQueueRequest'}
      '404': {$ref: '#/components/responses/NoQueue'}

  SetQueueAttributes:
    path: /queues/{queueName?metaoverride=true}
    parameters:
      queueName:
        in: path
        schema: {$ref: '#/components/schemas/Name'}
        example: orders
      metaoverride:
        in: query
        required: true
        description: Distinguishes an update from a create request
        schema:
          type: string
          enum: ['true']
      Content-MD5: {$ref: '#/components/parameters/ContentMd5'}
    examples:
      visibility:
        summary: Long polling, and a ten-minute visibility timeout
        x-status: 204
        value: |
          <Queue xmlns="http://mns.aliyuncs.com/doc/v1">
            <VisibilityTimeout>600</VisibilityTimeout>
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
      '404': {$ref: '#/components/responses/NoQueue'}

  ListQueue:
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          text/xml:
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
      '400': {$ref: '#/components/responses/BadRequest'}

  SendMessage:
    parameters:
      Content-MD5: {$ref: '#/components/parameters/ContentMd5'}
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
        summary: 'Refused: priority above 16'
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
            example: |
              <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
              </Message>
      '400': {$ref: '#/components/responses/BadMessageDocument'}
      '404': {$ref: '#/components/responses/NoQueue'}

  ReceiveMessage:
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          text/xml:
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
      '400': {$ref: '#/components/responses/BadQueueRequest'}
      '404': {$ref: '#/components/responses/NoMessage'}

  ChangeMessageVisibility:
    parameters:
      ReceiptHandle: {example: 1-receipt-handle-of-a-message}
      VisibilityTimeout: {example: 900}
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          text/xml:
            example: |
              <ChangeVisibility xmlns="http://mns.aliyuncs.com/doc/v1">
                <ReceiptHandle>1-its-next-receipt-handle</ReceiptHandle>
                <NextVisibleTime>1767323945678</NextVisibleTime>
              </ChangeVisibility>
      '400': {$ref: '#/components/responses/BadVisibilityRequest'}
      '404': {$ref: '#/components/responses/NoMessage'}

  DeleteMessage:
    parameters:
      ReceiptHandle: {example: 1-receipt-handle-of-a-message}
    responses:
      '204': {$ref: '#/components/responses/NoContent'}
      '400': {$ref: '#/components/responses/BadHandleRequest'}
      '404': {$ref: '#/components/responses/NoMessage'}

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
      '200': null
      '201':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          text/xml:
            schema: {$ref: '#/components/schemas/BatchSendMessageResponse'}
            example: |
              <Messages xmlns="http://mns.aliyuncs.com/doc/v1">
                <Message>
                  <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                  <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
                </Message>
              </Messages>
      '400': {$ref: '#/components/responses/BadQueueDocument'}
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
          text/xml:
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
      '404': {$ref: '#/components/responses/NoMessage'}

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
          text/xml:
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
      '404': {$ref: '#/components/responses/NoMessage'}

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
          text/xml:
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
      '400': {$ref: '#/components/responses/BadQueueRequest'}
      '404': {$ref: '#/components/responses/NoMessage'}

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
        value: |
          <ReceiptHandles xmlns="http://mns.aliyuncs.com/doc/v1">
            <ReceiptHandle>1-receipt-handle-of-a-message</ReceiptHandle>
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
    requestBody: {required: true}
    responses:
      '200': null
      '204': {$ref: '#/components/responses/NoContent'}
      '400': {$ref: '#/components/responses/BadHandlesDocument'}
      '404': {$ref: '#/components/responses/SomeNotDeleted'}

  CreateTopic:
    parameters:
      Content-MD5: {$ref: '#/components/parameters/ContentMd5'}
    examples:
      plain:
        summary: With defaults
        x-status: 201
        value: |
          <Topic xmlns="http://mns.aliyuncs.com/doc/v1"/>
      defaults:
        summary: The same topic, with every attribute specified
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
      '200': null
      '201': {$ref: '#/components/responses/Created'}
      '204': {$ref: '#/components/responses/Unchanged'}
      '400': {$ref: '#/components/responses/BadTopicDocument'}
      '409': {$ref: '#/components/responses/TopicExists'}

  GetTopicAttributes:
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          text/xml:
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
      '404': {$ref: '#/components/responses/NoTopic'}

  SetTopicAttributes:
    path: /topics/{topicName?metaoverride=true}
    parameters:
      topicName:
        in: path
        schema: {$ref: '#/components/schemas/Name'}
        example: events
      metaoverride:
        in: query
        required: true
        description: Distinguishes an update from a create request
        schema:
          type: string
          enum: ['true']
      Content-MD5: {$ref: '#/components/parameters/ContentMd5'}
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
      '404': {$ref: '#/components/responses/NoTopic'}

  ListTopic:
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          text/xml:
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

  Subscribe:
    parameters:
      Content-MD5: {$ref: '#/components/parameters/ContentMd5'}
    examples:
      queue:
        summary: A queue that receives only messages with one tag, without an envelope
        x-status: 201
        value: |
          <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
            <Endpoint>acs:mns:cn-local:1234567890123456:queues/orders</Endpoint>
            <NotifyContentFormat>SIMPLIFIED</NotifyContentFormat>
            <FilterTag>red</FilterTag>
          </Subscription>
      defaults:
        summary: The same subscription, with every attribute specified
        x-status: 204
        value: |
          <Subscription xmlns="http://mns.aliyuncs.com/doc/v1">
            <Endpoint>acs:mns:cn-local:1234567890123456:queues/orders</Endpoint>
            <NotifyStrategy>BACKOFF_RETRY</NotifyStrategy>
            <NotifyContentFormat>SIMPLIFIED</NotifyContentFormat>
            <FilterTag>red</FilterTag>
          </Subscription>
      refused-difference:
        summary: 'Refused: the subscription already exists for a queue. Change the name to subscribe an HTTP endpoint'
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
      '200': null
      '201': {$ref: '#/components/responses/Created'}
      '204': {$ref: '#/components/responses/Unchanged'}
      '400': {$ref: '#/components/responses/BadEndpointDocument'}
      '404': {$ref: '#/components/responses/NoTopic'}
      '409': {$ref: '#/components/responses/SubscriptionExists'}

  GetSubscriptionAttributes:
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          text/xml:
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
      '404': {$ref: '#/components/responses/NoSubscription'}

  SetSubscriptionAttributes:
    path: /topics/{topicName}/subscriptions/{subscriptionName?metaoverride=true}
    parameters:
      subscriptionName:
        in: path
        schema: {$ref: '#/components/schemas/SubscriptionName'}
        example: to-orders
      metaoverride:
        in: query
        required: true
        description: Distinguishes an update from a create request
        schema:
          type: string
          enum: ['true']
      Content-MD5: {$ref: '#/components/parameters/ContentMd5'}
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
      '404': {$ref: '#/components/responses/NoSubscription'}

  ListSubscriptionByTopic:
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          text/xml:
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
      '404': {$ref: '#/components/responses/NoTopic'}

  PublishMessage:
    tags: [Subscriptions]
    parameters:
      Content-MD5: {$ref: '#/components/parameters/ContentMd5'}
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
            example: |
              <Message xmlns="http://mns.aliyuncs.com/doc/v1">
                <MessageId>0123456789ABCDEF0123456789ABCDEF</MessageId>
                <MessageBodyMD5>8B1A9953C4611296A827ABF8C47804D7</MessageBodyMD5>
              </Message>
      '400': {$ref: '#/components/responses/BadTopicDocument'}
      '404': {$ref: '#/components/responses/NoTopic'}

  GetSigningCertificate:
    security:
      - {}
    responses:
      '200':
        description: Success
        content:
          application/x-pem-file:
            schema: {type: string, pattern: ^-----BEGIN CERTIFICATE-----\n}
      '403': null
      '408': null

  SetAccountAttributes:
    path: /?accountmeta=true
    parameters:
      accountmeta:
        in: query
        required: true
        schema:
          type: string
          enum: ['true']
      Content-MD5: {$ref: '#/components/parameters/ContentMd5'}
    examples:
      bucket:
        summary: With a logging bucket and tracing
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

  GetAccountAttributes:
    path: /?accountmeta=true
    parameters:
      accountmeta:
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
          text/xml:
            example: |
              <Account xmlns="http://mns.aliyuncs.com/doc/v1">
                <LoggingBucket>logs</LoggingBucket>
                <TraceEnabled>1</TraceEnabled>
              </Account>
      '400': {$ref: '#/components/responses/BadRequest'}

  GetAccount:
    path: /?account
    parameters:
      account:
        in: query
        required: true
        description: Must be present, with any value
        schema: {type: string}
        example: 'true'
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          text/xml:
            example: |
              <Account xmlns="http://mns.aliyuncs.com/doc/v1">
                <AccountId>1234567890123456</AccountId>
              </Account>
      '400': {$ref: '#/components/responses/BadRequest'}

  OpenService:
    responses:
      '200':
        description: Success
        headers:
          x-mns-request-id: {$ref: '#/components/headers/RequestId'}
          x-mns-version: {$ref: '#/components/headers/Version'}
        content:
          text/xml:
            example: |
              <OpenService xmlns="http://mns.aliyuncs.com/doc/v1">
                <OrderId>1767323045678</OrderId>
              </OpenService>
      '400': {$ref: '#/components/responses/BadRequest'}

  Unsubscribe:
    tags: [Cleaning up]
    responses:
      '204': {$ref: '#/components/responses/NoContent'}
      '400': {$ref: '#/components/responses/BadSubscriptionRequest'}

  DeleteTopic:
    tags: [Cleaning up]
    responses:
      '204': {$ref: '#/components/responses/NoContent'}
      '400': {$ref: '#/components/responses/BadTopicRequest'}

  DeleteQueue:
    tags: [Cleaning up]
    responses:
      '204': {$ref: '#/components/responses/NoContent'}
      '400': {$ref: '#/components/responses/BadQueueRequest'}

components:
  securitySchemes:
    signature:
      type: apiKey
      in: header
      name: Authorization
      description: >-
        `MNS <key id>:<signature>` (HMAC-SHA1) or `MNS4-HMAC-SHA256 Credential=<key
        id>/<date>/<region>/mns/aliyun_v4_request,Signature=<signature>`, as Alibaba Cloud's clients generate it. This
        page cannot sign requests, so it works only if the server has no keys configured.
  parameters:
    Version:
      name: x-mns-version
      in: header
      required: true
      description: >-
        Clients always send this header. On MNS paths it is optional, except in requests from web pages, because
        browsers need permission to send it to another server
      schema:
        type: string
        enum: ['2015-06-06']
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
      description: >-
        The Base64 encoding of the body's MD5 digest, either as raw bytes or as the 32 lowercase hexadecimal digits that
        Alibaba Cloud's clients use. Checked only if the server requires signed requests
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
        enum: ['2015-06-06']
    Location:
      description: The resource's URL, based on the address that the request was sent to. A subscription's URL has no scheme
      required: true
      schema: {type: string}
  responses:
    Created:
      description: Created
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
        Location: {$ref: '#/components/headers/Location'}
    Unchanged:
      description: Already exists with the same attributes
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
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code: {$ref: '#/components/schemas/RequestProblem'}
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - enum: [MalformedXML, QueueNumExceededLimit]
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - {$ref: '#/components/schemas/QueueNameProblem'}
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - {$ref: '#/components/schemas/QueueNameProblem'}
                      - {const: MalformedXML}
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - {$ref: '#/components/schemas/QueueNameProblem'}
                      - {enum: [MalformedXML, FifoMissingMessageGroupId]}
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - {$ref: '#/components/schemas/QueueNameProblem'}
                      - {const: ReceiptHandleError}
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
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - {$ref: '#/components/schemas/QueueNameProblem'}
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
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - {$ref: '#/components/schemas/QueueNameProblem'}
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
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - {$ref: '#/components/schemas/TopicNameProblem'}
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - {$ref: '#/components/schemas/TopicNameProblem'}
                      - enum: [MalformedXML, QueueNumExceededLimit]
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - {$ref: '#/components/schemas/TopicNameProblem'}
                      - {$ref: '#/components/schemas/SubscriptionNameProblem'}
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - {$ref: '#/components/schemas/TopicNameProblem'}
                      - {$ref: '#/components/schemas/SubscriptionNameProblem'}
                      - {const: MalformedXML}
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
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    anyOf:
                      - {$ref: '#/components/schemas/RequestProblem'}
                      - {$ref: '#/components/schemas/TopicNameProblem'}
                      - {$ref: '#/components/schemas/SubscriptionNameProblem'}
                      - enum: [MalformedXML, EndpointInvalid, QueueNameLengthError, QueueNumExceededLimit]
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>MalformedXML</Code>
              <Message>The XML you provided was not well-formed.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    Denied:
      description: The server requires signatures, and the signature is invalid or its key does not have the required permission
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    enum: [InvalidAccessKeyId, SignatureDoesNotMatch, AccessDenied]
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code: {const: QueueNotExist}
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
              - {$ref: '#/components/schemas/ErrorResponse'}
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
              - {$ref: '#/components/schemas/BatchDeleteMessageResponse'}
              - allOf:
                  - {$ref: '#/components/schemas/ErrorResponse'}
                  - properties:
                      Code: {const: QueueNotExist}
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code: {const: TopicNotExist}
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
              - {$ref: '#/components/schemas/ErrorResponse'}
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
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code: {const: TimeExpired}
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
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code: {const: QueueAlreadyExist}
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
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code: {const: TopicAlreadyExist}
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
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code: {const: SubscriptionAlreadyExist}
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>SubscriptionAlreadyExist</Code>
              <Message>The subscription you want to create already exists.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    ServerError:
      description: The database is not responding (try again later), or the server has a bug
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            allOf:
              - {$ref: '#/components/schemas/ErrorResponse'}
              - properties:
                  Code:
                    enum: [InternalError, InternalServerError]
          example: |
            <Error xmlns="http://mns.aliyuncs.com/doc/v1">
              <Code>InternalError</Code>
              <Message>Interal error.</Message>
              <RequestId>565C6D3F3035302D8A8B4567</RequestId>
              <HostId>http://localhost:9324</HostId>
            </Error>
    SomeNotSent:
      description: Some messages were rejected, the database is not responding, or the server has a bug
      headers:
        x-mns-request-id: {$ref: '#/components/headers/RequestId'}
        x-mns-version: {$ref: '#/components/headers/Version'}
      content:
        text/xml:
          schema:
            oneOf:
              - {$ref: '#/components/schemas/BatchSendMessageResponse'}
              - allOf:
                  - {$ref: '#/components/schemas/ErrorResponse'}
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
                <ErrorMessage>The value of Priority should between 1 and 16</ErrorMessage>
              </Message>
            </Messages>
  schemas:
    Name:
      description: Letters, digits and hyphens, not starting with a hyphen
      type: string
      maxLength: 256
      pattern: ^[A-Za-z0-9][A-Za-z0-9-]*$
    SubscriptionName:
      description: Letters, digits and hyphens, not starting with a hyphen
      type: string
      maxLength: 255
      pattern: ^[A-Za-z0-9][A-Za-z0-9-]*$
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
    QueueNameProblem:
      enum: [InvalidQueueName, QueueNameLengthError]
    TopicNameProblem:
      enum: [TopicNameInvalid, TopicNameLengthError]
    SubscriptionNameProblem:
      enum: [SubscriptionNameInvalid, SubscriptionNameLengthError]
