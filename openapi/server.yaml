# The endpoints of Spring Boot's actuator, those that follow LocalStack and ElasticMQ, and these documents. Written by hand.
openapi: 3.1.0
info:
  title: Polyqueue's server
  version: "1"
  summary: Health checks, metrics, LocalStack and ElasticMQ endpoints, and API documents.
  description: |
    These endpoints never change a queue or a message. To learn who can use them, see
    `docs/operations/access-control.md` in the source code. To view the API documents and send requests from a browser,
    open `/swagger-ui.html`.

    Errors that are not described here have a body like `{"code":"NotFound","message":"Not Found","status":404}`.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
servers:
  - url: ..
    description: The server that served this page
security:
  - {}
tags:
  - name: Health
    description: Server health
  - name: Metrics
    description: Server and queue metrics
  - name: LocalStack
    description: LocalStack's own endpoints and the health checks of floci and MiniStack, for scripts and users that rely on them
  - name: ElasticMQ
    description: ElasticMQ's own endpoints, for scripts and users that rely on them
  - name: Documents
    description: The APIs as OpenAPI documents

paths:
  /:
    get:
      operationId: openStartPage
      tags: [Documents]
      summary: Open the web console
      responses:
        '302':
          description: To `/console/`, or to `/swagger-ui.html` if the console is off
          headers:
            Location: {schema: {type: string}}
  /actuator:
    get:
      operationId: listEndpoints
      tags: [Health]
      summary: List the endpoints under /actuator
      responses:
        '200':
          description: Links by name
          content:
            application/vnd.spring-boot.actuator.v3+json:
              schema: {$ref: '#/components/schemas/Links'}
  /actuator/health:
    get:
      operationId: getHealth
      tags: [Health]
      summary: Overall health
      description: Reports the server's own state, and whether its database can store messages.
      responses:
        '200': {$ref: '#/components/responses/Up'}
        '503': {$ref: '#/components/responses/NotUp'}
  /actuator/health/readiness:
    get:
      operationId: getReadiness
      tags: [Health]
      summary: Whether the server accepts requests and its database can store messages
      description: For load balancers and Kubernetes, which route requests only to servers that are ready.
      responses:
        '200': {$ref: '#/components/responses/Up'}
        '503': {$ref: '#/components/responses/NotUp'}
  /actuator/health/liveness:
    get:
      operationId: getLiveness
      tags: [Health]
      summary: Whether the process is healthy
      description: For Kubernetes, which restarts unhealthy servers. A database outage does not count as unhealthy.
      responses:
        '200': {$ref: '#/components/responses/Up'}
        '503': {$ref: '#/components/responses/NotUp'}
  /actuator/info:
    get:
      operationId: getInfo
      tags: [Health]
      summary: Show the version, the commit and the schema version
      responses:
        '200':
          description: The build. `git` is absent if the commit is unknown
          content:
            application/vnd.spring-boot.actuator.v3+json:
              schema:
                type: object
                properties:
                  build:
                    type: object
                    properties:
                      group: {type: string}
                      artifact: {type: string}
                      name: {type: string}
                      version: {type: string}
                  git:
                    type: object
                    properties:
                      commit:
                        type: object
                        properties:
                          id: {type: string}
                  schema:
                    type: object
                    properties:
                      version: {type: string}
  /actuator/metrics:
    get:
      operationId: listMetrics
      tags: [Metrics]
      summary: List the names of all metrics
      responses:
        '200':
          description: The names
          content:
            application/vnd.spring-boot.actuator.v3+json:
              schema: {$ref: '#/components/schemas/MetricNames'}
  /actuator/metrics/{name}:
    get:
      operationId: getMetric
      tags: [Metrics]
      summary: Read one metric
      parameters:
        - name: name
          in: path
          required: true
          description: A name from *listMetrics*
          schema: {type: string}
          example: jvm.memory.used
        - name: tag
          in: query
          description: Return only measurements with this tag, `name:value`
          schema: {type: string, pattern: '^[^:]+:.*$'}
          example: area:heap
      responses:
        '200':
          description: The measurements
          content:
            application/vnd.spring-boot.actuator.v3+json:
              schema: {$ref: '#/components/schemas/Metric'}
        '404':
          description: The metric does not exist
  /actuator/prometheus:
    get:
      operationId: scrape
      tags: [Metrics]
      summary: Read all metrics, for Prometheus
      description: '`docs/operations/metrics.md` in the source code describes the metrics.'
      parameters:
        - name: includedNames
          in: query
          description: Return only series with these names
          schema: {type: string}
          example: jvm_memory_used_bytes
      responses:
        '200':
          description: Metrics in the Prometheus text format
          content:
            text/plain:
              schema: {type: string}

  /health:
    get:
      operationId: elasticMqHealth
      tags: [ElasticMQ]
      summary: ElasticMQ's health check
      description: If the request's host has port 4566, the response is the same as for `/_localstack/health`, as in older versions of LocalStack.
      responses:
        '200':
          description: Ready
          content:
            text/plain:
              schema: {type: string}
              example: OK
        '503':
          description: Not ready
          content:
            text/plain:
              schema: {type: string}
  /statistics/queues:
    get:
      operationId: elasticMqStatistics
      tags: [ElasticMQ]
      summary: Count the messages in each SQS queue in the default account
      responses:
        '200':
          description: The queues, by name
          content:
            application/json:
              schema:
                type: array
                items:
                  type: object
                  required: [name, statistics]
                  properties:
                    name: {type: string}
                    statistics:
                      type: object
                      properties:
                        approximateNumberOfVisibleMessages: {type: integer}
                        approximateNumberOfInvisibleMessages: {type: integer}
                        approximateNumberOfMessagesDelayed: {type: integer}
  /statistics/queues/{name}:
    get:
      operationId: elasticMqQueue
      tags: [ElasticMQ]
      summary: Get the attributes of an SQS queue in the default account
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}, example: peeked}
      responses:
        '200':
          description: All attributes, as `GetQueueAttributes` returns them
          content:
            application/json:
              schema:
                type: object
                required: [name, attributes]
                properties:
                  name: {type: string}
                  attributes: {type: object, additionalProperties: {type: string}}
        '404':
          description: There is no such queue
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
  /_localstack/health:
    get:
      operationId: localStackHealth
      tags: [LocalStack]
      summary: LocalStack's health check
      parameters:
        - name: Polyqueue-Init-Script
          in: header
          description: If this header is present, with any value, the server reports that it is ready while its init scripts are still running. In the container image, curl and wget send it automatically from init scripts.
          schema: {type: string}
      responses:
        '200':
          description: Ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LocalStackHealth'}
              example:
                services: {sns: running, sqs: running, sts: running}
                features: {sns: available, sqs: available, sts: available, initScripts: initialized}
                edition: community
                version: 1.0.0
        '503':
          description: Not ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LocalStackHealth'}
              example:
                services: {sns: starting, sqs: starting, sts: starting}
                features: {sns: starting, sqs: starting, sts: starting, initScripts: initializing}
                edition: community
                version: 1.0.0
    head:
      operationId: localStackHealthHead
      tags: [LocalStack]
      summary: LocalStack's health check, without a response body
      responses:
        '200':
          description: Ready
        '503':
          description: Not ready
  /_localstack/init:
    get:
      operationId: localStackStages
      tags: [LocalStack]
      summary: Completed stages, and the state of the init scripts
      responses:
        '200':
          description: Ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stages'}
              example: {completed: {BOOT: true, START: true, READY: true, SHUTDOWN: false}, scripts: []}
        '503':
          description: Not ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stages'}
  /_localstack/init/{stage}:
    get:
      operationId: localStackStage
      tags: [LocalStack]
      summary: Whether a stage is complete, and the state of its init scripts
      parameters:
        - name: stage
          in: path
          required: true
          schema: {type: string, enum: [boot, start, ready, shutdown]}
          example: ready
      responses:
        '200':
          description: Ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stage'}
              example: {completed: true, scripts: [{stage: READY, name: queues.sh, state: SUCCESSFUL}]}
        '404':
          description: There is no such stage
        '503':
          description: Not ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stage'}
  /_floci/health:
    get:
      operationId: flociHealth
      tags: [LocalStack]
      summary: floci's health check
      description: The response is the same as for `/_localstack/health`.
      responses:
        '200':
          description: Ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LocalStackHealth'}
        '503':
          description: Not ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LocalStackHealth'}
  /_floci/init:
    get:
      operationId: flociStages
      tags: [LocalStack]
      summary: Completed stages, in floci's format
      responses:
        '200':
          description: Ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FlociStages'}
              example: {completed: {boot: true, start: true, ready: true, shutdown: false}}
        '503':
          description: Not ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FlociStages'}
  /_ministack/health:
    get:
      operationId: miniStackHealth
      tags: [LocalStack]
      summary: MiniStack's health check
      description: The response is the same as for `/_localstack/health`.
      responses:
        '200':
          description: Ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LocalStackHealth'}
        '503':
          description: Not ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LocalStackHealth'}
  /_ministack/ready:
    get:
      operationId: miniStackReady
      tags: [LocalStack]
      summary: MiniStack's readiness check
      description: The response is the same as for `/_localstack/health`.
      responses:
        '200':
          description: Ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LocalStackHealth'}
        '503':
          description: Not ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LocalStackHealth'}

  /_aws/sns/sms-messages:
    parameters:
      - {name: accountId, in: query, description: "Default: the caller's account", schema: {type: string}}
      - {name: region, in: query, description: "Default: the caller's region", schema: {type: string}}
      - {name: phoneNumber, in: query, description: 'Default: all phone numbers', schema: {type: string}}
    get:
      operationId: peekSmsMessages
      tags: [LocalStack]
      summary: Show the text messages that SNS would have sent
      description: >-
        Requires the test tools. Shows the latest 4 MiB of messages. If the server has keys configured, sign the request
        for `sns` with a key that belongs to the account and is not limited to specific topics.
      responses:
        '200':
          description: The messages by phone number, oldest first
          content:
            application/json:
              schema:
                type: object
                required: [sms_messages, region]
                properties:
                  sms_messages: {type: object, additionalProperties: {type: array, items: {type: object}}}
                  region: {type: string}
        '400':
          description: The test tools are off
        '403':
          description: The caller is not allowed, or the request came from a web page that is not allowed
        '429':
          description: The response is too large for the memory that is free now
    delete:
      operationId: deleteSmsMessages
      tags: [LocalStack]
      summary: Clear the list of text messages
      description: Their events stay in the history.
      responses:
        '204':
          description: Cleared
        '400':
          description: The test tools are off
        '403':
          description: The caller is not allowed, or the request came from a web page that is not allowed

  /_aws/sqs/messages:
    get:
      operationId: peekMessages
      tags: [LocalStack]
      summary: Show all messages in an SQS queue without changing them
      description: |
        Does not hide messages or count as a receive. Standard queues are listed in the order in which messages can be
        received, and FIFO queues in the order in which they were sent. The response is limited to the first 10,000
        messages and about 16 MiB of bodies.

        Each message includes all its attributes and system attributes, plus `IsVisible` and `IsDelayed`.

        The response has the same format as *ReceiveMessage* in the query protocol: XML or, with
        `Accept: application/json`, JSON with the same elements. You can also use this URL as an SQS SDK's endpoint.
        *ReceiveMessage* then returns all messages, and all other actions are rejected.
      parameters:
        - $ref: '#/components/parameters/QueueUrl'
        - $ref: '#/components/parameters/ShowInvisible'
        - $ref: '#/components/parameters/ShowDelayed'
      responses:
        '200': {$ref: '#/components/responses/Messages'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
    post:
      operationId: peekMessagesByPost
      tags: [LocalStack]
      summary: Show all messages in an SQS queue, using POST
      description: The parameters can also be sent as a form.
      parameters:
        - $ref: '#/components/parameters/QueueUrl'
        - $ref: '#/components/parameters/ShowInvisible'
        - $ref: '#/components/parameters/ShowDelayed'
      responses:
        '200': {$ref: '#/components/responses/Messages'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
  /_aws/sqs/messages/{region}/{account}/{queue}:
    parameters:
      - name: region
        in: path
        required: true
        schema: {type: string}
        example: us-east-1
      - name: account
        in: path
        required: true
        schema: {type: string, pattern: '^[0-9]{12}$'}
        example: '000000000000'
      - name: queue
        in: path
        required: true
        description: The queue name
        schema: {type: string}
        example: peeked
      - $ref: '#/components/parameters/ShowInvisible'
      - $ref: '#/components/parameters/ShowDelayed'
    get:
      operationId: peekMessagesOfPath
      tags: [LocalStack]
      summary: Show all messages in the SQS queue named in the path
      responses:
        '200': {$ref: '#/components/responses/Messages'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
    post:
      operationId: peekMessagesOfPathByPost
      tags: [LocalStack]
      summary: Show all messages in an SQS queue, using POST
      responses:
        '200': {$ref: '#/components/responses/Messages'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}

  /openapi/{document}:
    get:
      operationId: getDocument
      tags: [Documents]
      summary: Get an OpenAPI document
      parameters:
        - name: document
          in: path
          required: true
          schema: {$ref: '#/components/schemas/DocumentName'}
          example: server.yaml
      responses:
        '200':
          description: The document, in OpenAPI 3.1
          content:
            application/yaml:
              schema: {type: string}
        '404':
          description: The document does not exist
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}

components:
  parameters:
    QueueUrl:
      name: QueueUrl
      in: query
      required: true
      description: >-
        Only the account and the queue name are used, plus the region if the host or path contains one. Any host and
        port work, including LocalStack's.
      schema: {type: string}
      example: http://sqs.us-east-1.localhost.localstack.cloud:4566/000000000000/peeked
    ShowInvisible:
      name: ShowInvisible
      in: query
      description: Whether to include messages in flight
      schema: {type: boolean, default: false}
      example: true
    ShowDelayed:
      name: ShowDelayed
      in: query
      description: Whether to include delayed messages
      schema: {type: boolean, default: false}
      example: true
  headers:
    RequestId:
      description: The request ID
      required: true
      schema: {type: string, format: uuid}
  responses:
    Up:
      description: Healthy
      content:
        application/vnd.spring-boot.actuator.v3+json:
          schema: {$ref: '#/components/schemas/Health'}
          example: {status: UP, components: {db: {status: UP}, readinessState: {status: UP}}}
    NotUp:
      description: Not healthy
      content:
        application/vnd.spring-boot.actuator.v3+json:
          schema: {$ref: '#/components/schemas/Health'}
          example:
            status: DOWN
            components:
              db: {status: DOWN, details: {reason: The database is out of disk space. Sends are rejected until space is available.}}
              readinessState: {status: UP}
    Messages:
      description: The messages, if there are any
      headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
      content:
        text/xml:
          schema: {type: string, pattern: '^<\?xml version="1\.0"\?><ReceiveMessageResponse '}
        application/json:
          schema: {$ref: '#/components/schemas/Peek'}
    Refused:
      description: >-
        The queue does not exist (`AWS.SimpleQueueService.NonExistentQueue`), the request does not name a queue
        (`MissingParameter`), it asks for another action (`InvalidAction`), or it came from a web page that is not
        allowed (403)
      headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
      content:
        text/xml:
          schema: {type: string, pattern: '^<\?xml version="1\.0"\?><ErrorResponse '}
        application/json:
          schema: {$ref: '#/components/schemas/PeekRefused'}
  schemas:
    Links:
      type: object
      required: [_links]
      properties:
        _links:
          type: object
          additionalProperties:
            type: object
            required: [href]
            properties:
              href: {type: string}
              templated: {type: boolean}
    Health:
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [UP, DOWN, OUT_OF_SERVICE, UNKNOWN]}
        groups: {type: array, items: {type: string}}
        components:
          type: object
          additionalProperties:
            type: object
            required: [status]
            properties:
              status: {type: string, enum: [UP, DOWN, OUT_OF_SERVICE, UNKNOWN]}
              details: {type: object, description: The reason if the database is not `UP`}
    MetricNames:
      type: object
      required: [names]
      properties:
        names: {type: array, items: {type: string}}
    Metric:
      type: object
      required: [name, measurements, availableTags]
      properties:
        name: {type: string}
        description: {type: string}
        baseUnit: {type: string}
        measurements:
          type: array
          items:
            type: object
            required: [statistic, value]
            properties:
              statistic: {type: string}
              value: {type: number}
        availableTags:
          type: array
          items:
            type: object
            required: [tag, values]
            properties:
              tag: {type: string}
              values: {type: array, items: {type: string}}
    LocalStackHealth:
      type: object
      required: [services, features, edition, version]
      properties:
        services:
          type: object
          required: [sns, sqs, sts]
          properties:
            sns: {type: string, enum: [running, starting]}
            sqs: {type: string, enum: [running, starting]}
            sts: {type: string, enum: [running, starting]}
        features:
          type: object
          description: Also lists the services, for scripts that search the response for the word `available`
          required: [sns, sqs, sts, initScripts]
          properties:
            sns: {type: string, enum: [available, starting]}
            sqs: {type: string, enum: [available, starting]}
            sts: {type: string, enum: [available, starting]}
            initScripts: {type: string, enum: [initialized, initializing]}
        edition: {type: string, enum: [community]}
        version: {type: string, description: Polyqueue's version}
    Stages:
      type: object
      required: [completed, scripts]
      properties:
        completed:
          type: object
          required: [BOOT, START, READY, SHUTDOWN]
          properties:
            BOOT: {type: boolean}
            START: {type: boolean}
            READY: {type: boolean}
            SHUTDOWN: {type: boolean}
        scripts: {$ref: '#/components/schemas/InitScripts'}
    FlociStages:
      type: object
      required: [completed]
      properties:
        completed:
          type: object
          required: [boot, start, ready, shutdown]
          properties:
            boot: {type: boolean}
            start: {type: boolean}
            ready: {type: boolean}
            shutdown: {type: boolean}
    Stage:
      type: object
      required: [completed, scripts]
      properties:
        completed: {type: boolean}
        scripts: {$ref: '#/components/schemas/InitScripts'}
    InitScripts:
      type: array
      items:
        type: object
        required: [stage, name, state]
        properties:
          stage: {type: string, enum: [BOOT, START, READY, SHUTDOWN]}
          name: {type: string}
          state: {type: string, enum: [UNKNOWN, RUNNING, SUCCESSFUL, ERROR], description: '`UNKNOWN` until the script starts'}
    Peek:
      type: object
      required: [ReceiveMessageResponse]
      properties:
        ReceiveMessageResponse:
          type: object
          required: [ReceiveMessageResult, ResponseMetadata]
          properties:
            ReceiveMessageResult:
              type: object
              properties:
                Message: {type: array, items: {$ref: '#/components/schemas/PeekedMessage'}}
            ResponseMetadata:
              type: object
              required: [RequestId]
              properties:
                RequestId: {type: string, format: uuid}
    PeekedMessage:
      type: object
      required: [MessageId, ReceiptHandle, MD5OfBody, Body, Attribute]
      properties:
        MessageId: {type: string}
        ReceiptHandle: {type: string, description: 'Not usable, because the message was not received'}
        MD5OfBody: {type: string, pattern: '^[0-9a-f]{32}$'}
        Body: {type: string}
        Attribute:
          type: array
          items:
            type: object
            required: [Name, Value]
            properties:
              Name: {type: string}
              Value: {type: string}
        MD5OfMessageAttributes: {type: string, pattern: '^[0-9a-f]{32}$'}
        MessageAttribute:
          type: array
          items:
            type: object
            required: [Name, Value]
            properties:
              Name: {type: string}
              Value:
                type: object
                required: [DataType]
                properties:
                  DataType: {type: string}
                  StringValue: {type: string}
                  BinaryValue: {type: string, contentEncoding: base64}
    PeekRefused:
      type: object
      required: [ErrorResponse]
      properties:
        ErrorResponse:
          type: object
          required: [Error, RequestId]
          properties:
            Error:
              type: object
              required: [Code, Type]
              properties:
                Code: {type: string}
                Message: {type: string}
                Type: {type: string, enum: [Sender, Receiver]}
            RequestId: {type: string, format: uuid}
    DocumentName:
      type: string
      enum: [sqs.yaml, sns.yaml, lambda.yaml, oci-queue.yaml, mns.yaml, smq-json.yaml, mns-open.yaml, console.yaml, test-tools.yaml, server.yaml]
    Problem:
      type: object
      description: An error in RFC 9457 format
      required: [code, status, title, detail]
      properties:
        code: {type: string}
        status: {type: integer}
        title: {type: string}
        detail: {type: string}
        instance: {type: string}
