# Everything outside the three queue APIs: queues as the console shows them, test tools, health, metrics, LocalStack endpoints and these documents.
openapi: 3.1.0
info:
  title: Polyqueue's administration
  version: "1"
  summary: Queues and their messages, test tools, health, metrics, messages in queues, and API documents.
  description: |
    Except for those below `/_polyqueue`, these endpoints are read-only: no request changes a queue or a message. They need no
    authentication. To view the documents and send requests from a browser, open `/swagger-ui.html`.

    The requests below `/_polyqueue/queues` are those of the web console at `/console/`. If `POLYQUEUE_CONSOLE_PASSWORD` is set,
    they need it (HTTP Basic, with any user name). If requests to an API must be signed, they are off without one. With
    `POLYQUEUE_CONSOLE=read-only`, those that change something get status 403.

    The test tools are on with the bundled PostgreSQL and with Docker Compose. Set `POLYQUEUE_TEST_TOOLS` to turn them on or
    off. Their requests are about one account: that of the parameter `account`, else the 12 digits of the access key in
    `Authorization`, else the default accounts of all three APIs.

    All other errors have a body like `{"code":"NotFound","message":"Not Found","status":404}`.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
servers:
  - url: /
    description: The server that served this page
security:
  - {}
tags:
  - name: Queues
    description: All queues of all three APIs and their messages. Looking at them changes nothing
  - name: Topics
    description: The topics of Alibaba Cloud MNS and their subscriptions
  - name: Test tools
    description: Watch messages, let time pass, make requests fail, and start again from a known state
  - name: Health
    description: Server health
  - name: Metrics
    description: Server and queue metrics
  - name: LocalStack
    description: LocalStack's own endpoints, for scripts and users that rely on them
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
  /_polyqueue/console:
    get:
      operationId: aboutConsole
      tags: [Queues]
      summary: What the console allows
      responses:
        '200':
          description: What can be done on this server
          content:
            application/json:
              schema:
                type: object
                required: [readOnly, testTools]
                properties:
                  readOnly: {type: boolean, description: Whether the requests of the console may change nothing}
                  testTools: {type: boolean, description: Whether the test tools are on}
  /_polyqueue/server:
    get:
      operationId: showServer
      tags: [Health]
      summary: Show how the server and its database are
      responses:
        '200':
          description: The server that responds
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Server'}
  /_polyqueue/apis:
    get:
      operationId: listApis
      tags: [Queues]
      summary: List the APIs with the names of their actions and errors
      responses:
        '200':
          description: The APIs
          content:
            application/json:
              schema:
                type: object
                required: [apis]
                properties:
                  apis:
                    type: array
                    items:
                      type: object
                      required: [api, account, region, actions, errors]
                      properties:
                        api: {type: string, enum: [SQS, OCI, MNS]}
                        account: {type: string, description: That of clients that name none}
                        region: {type: string, description: That of clients that name none}
                        actions: {type: array, items: {type: string}}
                        errors: {type: array, items: {type: string}}
  /_polyqueue/accounts:
    get:
      operationId: listAccounts
      tags: [Queues]
      summary: List the accounts that have queues
      responses:
        '200':
          description: At most 1,000 accounts by number
          content:
            application/json:
              schema:
                type: object
                required: [accounts]
                properties:
                  accounts:
                    type: array
                    items:
                      type: object
                      required: [account, queues]
                      properties:
                        account: {type: string}
                        queues: {type: integer, description: In all APIs and regions}
  /_polyqueue/queues:
    get:
      operationId: listQueues
      tags: [Queues]
      summary: List the queues of all APIs
      description: Sorted by name. With many messages, the counts may be some seconds old, and at first they may be missing.
      parameters:
        - name: search
          in: query
          description: A part of the name, in any case
          schema: {type: string}
          example: e
        - $ref: '#/components/parameters/Api'
        - name: account
          in: query
          schema: {type: string}
        - name: empty
          in: query
          description: Whether to include queues without messages
          schema: {type: boolean, default: true}
        - name: after
          in: query
          description: The value of `next` in the previous response
          schema: {type: string}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
          example: 10
      responses:
        '200':
          description: The queues
          content:
            application/json:
              schema:
                type: object
                required: [queues, total]
                properties:
                  queues: {type: array, items: {$ref: '#/components/schemas/Queue'}}
                  total: {type: integer, description: How many queues are on all pages}
                  next: {type: string, description: 'As `after`, selects the next page. Absent on the last one'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
    post:
      operationId: addQueue
      tags: [Queues]
      summary: Create a queue
      description: By the rules of its API. The body is as in a file of queues, see `docs/queues-from-a-file.md`.
      parameters:
        - name: api
          in: query
          schema: {type: string, enum: [SQS, OCI, MNS], default: SQS}
        - name: account
          in: query
          description: By default that of clients that name none
          schema: {type: string}
        - name: region
          in: query
          description: By default that of clients that name none
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QueueAttributes'}
            examples:
              queue: {value: {name: billing, VisibilityTimeout: 60, tags: {team: shop}}}
              refused: {value: {name: billing, VisibilityTimeout: -1}}
      responses:
        '201':
          description: The queue, which may have existed with the same attributes
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Queue'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
  /_polyqueue/queues/{queue}:
    parameters:
      - $ref: '#/components/parameters/Api'
      - $ref: '#/components/parameters/QueueAccount'
      - $ref: '#/components/parameters/QueueRegion'
    get:
      operationId: showQueue
      tags: [Queues]
      summary: Show a queue with its settings
      parameters:
        - $ref: '#/components/parameters/QueueName'
      responses:
        '200':
          description: The queue
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QueueDetails'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
    patch:
      operationId: changeQueue
      tags: [Queues]
      summary: Change attributes and tags of a queue
      description: |
        By the rules of its API, everything or nothing. The body is as in a file of queues, see `docs/queues-from-a-file.md`.
        Attributes that it does not have stay as they are. Tags replace all that there are.
      parameters:
        - $ref: '#/components/parameters/QueueName'
        - $ref: '#/components/parameters/Owner'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QueueAttributes'}
            examples:
              change: {value: {VisibilityTimeout: 60, tags: {team: shop}}}
              refused: {value: {VisibilityTimeout: -1}}
      responses:
        '204':
          description: Changed
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
    delete:
      operationId: removeQueue
      tags: [Queues]
      summary: Delete a queue with all its messages
      parameters:
        - $ref: '#/components/parameters/UnusedQueueName'
        - $ref: '#/components/parameters/Owner'
      responses:
        '204':
          description: Deleted
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/queues/{queue}/purge:
    post:
      operationId: emptyQueue
      tags: [Queues]
      summary: Delete all messages of a queue
      parameters:
        - $ref: '#/components/parameters/UnusedQueueName'
        - $ref: '#/components/parameters/Api'
        - $ref: '#/components/parameters/Owner'
        - $ref: '#/components/parameters/QueueRegion'
        - name: group
          in: query
          description: The only consumer group or dead-letter group to purge
          schema: {type: string}
      responses:
        '204':
          description: Purged
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/queues/{queue}/activity:
    get:
      operationId: showActivity
      tags: [Queues]
      summary: Show what happened in the last hour, and who waits for messages
      description: |
        Lists have a value for each minute since the start of the server, at most 60, the oldest first. Those of events have one more,
        for the last 60 seconds. Events and clients are those of the server that responds.
      parameters:
        - $ref: '#/components/parameters/QueueName'
        - $ref: '#/components/parameters/Api'
        - $ref: '#/components/parameters/QueueAccount'
        - $ref: '#/components/parameters/QueueRegion'
      responses:
        '200':
          description: The activity
          content:
            application/json:
              schema:
                type: object
                required: [sent, received, deleted, messages, waiting, waitingCount]
                properties:
                  sent: {type: array, items: {type: integer}}
                  received: {type: array, items: {type: integer}}
                  deleted: {type: array, items: {type: integer}}
                  messages: {type: array, items: {type: integer}, description: How many were in the queue at the end of the minute}
                  waiting:
                    type: array
                    description: Clients that wait for messages, at most 100
                    items:
                      type: object
                      required: [client, group, seconds, limit]
                      properties:
                        client: {type: string, description: Its address}
                        group: {type: string, description: Its consumer group}
                        channel: {type: string}
                        seconds: {type: integer, description: How long it waits at most}
                        limit: {type: integer, description: How many messages it takes at most}
                  waitingCount: {type: integer}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/queues/{queue}/redrive:
    parameters:
      - name: queue
        in: path
        required: true
        description: Name of a dead-letter queue
        schema: {type: string}
        example: failed
      - $ref: '#/components/parameters/Api'
      - $ref: '#/components/parameters/QueueAccount'
      - $ref: '#/components/parameters/QueueRegion'
    post:
      operationId: startRedrive
      tags: [Queues]
      summary: Return dead letters to the queues that they came from
      description: Runs in the background. *showQueue* reports the progress.
      responses:
        '201':
          description: Started
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Redrive'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
        '409':
          description: A redrive of the queue is already running
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Problem'}
    delete:
      operationId: stopRedrive
      tags: [Queues]
      summary: Stop the redrive if one is running
      description: Messages that were moved stay moved.
      responses:
        '204':
          description: Stopped
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/queues/{queue}/messages:
    get:
      operationId: listMessages
      tags: [Queues]
      summary: List or search messages without receiving them
      description: |
        Messages can also be selected by a field of a JSON body, such as `body.customer.id=42`, and by a message attribute, such as
        `attribute.color=red`, or `withoutAttribute=color`. `withoutSource=true` selects those that were never dead-lettered.

        A long search answers after a quarter of a second with what it has found, perhaps nothing. As long as there is a `next`,
        ask again with it as `after`.
      parameters:
        - $ref: '#/components/parameters/QueueName'
        - $ref: '#/components/parameters/Api'
        - $ref: '#/components/parameters/QueueAccount'
        - $ref: '#/components/parameters/QueueRegion'
        - $ref: '#/components/parameters/QueueGroup'
        - $ref: '#/components/parameters/State'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/SentAfter'
        - $ref: '#/components/parameters/SentBefore'
        - $ref: '#/components/parameters/MessageGroup'
        - $ref: '#/components/parameters/DeadLetterSource'
        - name: bodyContains
          in: query
          description: A part of the body, in this case only
          schema: {type: string}
        - name: order
          in: query
          description: By the time at which messages become visible. FIFO queues are always listed by message group
          schema: {type: string, enum: [newest, oldest], default: newest}
        - name: after
          in: query
          description: The value of `next` in the previous response
          schema: {type: string}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 500, default: 50}
      responses:
        '200':
          description: Messages with the beginnings of their bodies
          content:
            application/json:
              schema:
                type: object
                required: [messages, now, read]
                properties:
                  messages: {type: array, items: {$ref: '#/components/schemas/StoredMessage'}}
                  now: {type: string, format: date-time, description: By the clock of the account}
                  read: {type: integer, description: How many messages were looked at}
                  next: {type: string, description: 'As `after`, continues. Absent at the end'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
    post:
      operationId: sendMessage
      tags: [Queues]
      summary: Send a message to a queue of any API
      description: |
        The rules are those of the queue's API, and so are the errors. The message has the form in which *showMessage* shows messages:
        what only a stored message has is ignored.
      parameters:
        - $ref: '#/components/parameters/QueueName'
        - $ref: '#/components/parameters/Api'
        - $ref: '#/components/parameters/Owner'
        - $ref: '#/components/parameters/QueueRegion'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutgoingMessage'}
            examples:
              text: {value: {body: Hello}}
              json: {value: {body: '{"order": 4711}', delay: 5, attributes: [{name: source, type: String, value: shop}]}}
              refusedWithoutBody: {value: {delay: 5}}
      responses:
        '201':
          description: What became of the message
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SentMessage'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/queues/{queue}/messages/{message}:
    get:
      operationId: showMessage
      tags: [Queues]
      summary: Show a message without receiving it
      description: If the test tools are on, it includes what happened to the message, and also finds messages that are gone.
      parameters:
        - $ref: '#/components/parameters/QueueName'
        - $ref: '#/components/parameters/MessageKey'
        - $ref: '#/components/parameters/Api'
        - $ref: '#/components/parameters/QueueAccount'
        - $ref: '#/components/parameters/QueueRegion'
        - $ref: '#/components/parameters/QueueGroup'
        - name: body
          in: query
          description: Whether to include the body
          schema: {type: boolean, default: true}
      responses:
        '200':
          description: The message
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StoredMessage'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404':
          description: There is no such queue, or the message is no longer there
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Problem'}
  /_polyqueue/queues/{queue}/messages/{message}/replace:
    post:
      operationId: replaceMessage
      tags: [Queues]
      summary: Send a message in place of another one
      description: |
        For dead letters with a mistake: stores the new message, and deletes the other one afterwards. If the server stops in between,
        both are there. Nothing is sent if somebody has received, moved or deleted the other one since *listMessages*.
      parameters:
        - $ref: '#/components/parameters/QueueName'
        - $ref: '#/components/parameters/MessageKey'
        - $ref: '#/components/parameters/Api'
        - $ref: '#/components/parameters/Owner'
        - $ref: '#/components/parameters/QueueRegion'
        - $ref: '#/components/parameters/QueueGroup'
        - name: toSource
          in: query
          description: Whether to send it to the queue that the other one was dead-lettered from
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutgoingMessage'}
            examples:
              text: {value: {body: Corrected}}
              refusedWithoutBody: {value: {delay: 5}}
      responses:
        '201':
          description: What became of both messages
          content:
            application/json:
              schema:
                allOf:
                  - $ref: '#/components/schemas/SentMessage'
                  - type: object
                    required: [queue, original]
                    properties:
                      queue: {type: string, description: The `key` of the queue that it was sent to}
                      original:
                        type: string
                        enum: [deleted, kept, changed, unknown]
                        description: >-
                          What became of the other message: it is kept if the new one was not stored, and left alone if somebody has
                          changed it meanwhile
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
        '409':
          description: The other message is no longer as it was, so nothing was sent
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Problem'}
  /_polyqueue/queues/{queue}/actions:
    post:
      operationId: changeMessages
      tags: [Queues]
      summary: Delete, release or redrive some messages
      description: |
        Messages that somebody has received, moved or deleted since *listMessages* are left alone. Redriven messages return to the queue
        that they were dead-lettered from, as new messages.
      parameters:
        - $ref: '#/components/parameters/QueueName'
        - $ref: '#/components/parameters/Api'
        - $ref: '#/components/parameters/Owner'
        - $ref: '#/components/parameters/QueueRegion'
        - $ref: '#/components/parameters/QueueGroup'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [action, messages]
              properties:
                action: {$ref: '#/components/schemas/BulkAction'}
                messages:
                  type: array
                  minItems: 1
                  maxItems: 1000
                  items: {type: string}
                  description: The `key` of each message
            examples:
              release: {value: {action: release, messages: [0.1797740548791.1]}}
              refusedWithoutMessages: {value: {action: delete}}
      responses:
        '200':
          description: What became of them
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BulkResult'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/queues/{queue}/tasks:
    post:
      operationId: createTask
      tags: [Queues]
      summary: Delete, release or redrive all messages that match
      description: |
        Selects the messages, and then changes them in the background. Those that somebody else receives, moves or deletes in between are
        left alone. Messages are selected as in *listMessages*. *showTask* reports the progress, and so does *showQueue*.
      parameters:
        - $ref: '#/components/parameters/QueueName'
        - $ref: '#/components/parameters/Api'
        - $ref: '#/components/parameters/Owner'
        - $ref: '#/components/parameters/QueueRegion'
        - $ref: '#/components/parameters/QueueGroup'
        - $ref: '#/components/parameters/State'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/SentAfter'
        - $ref: '#/components/parameters/SentBefore'
        - $ref: '#/components/parameters/MessageGroup'
        - $ref: '#/components/parameters/DeadLetterSource'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [action]
              properties:
                action: {$ref: '#/components/schemas/BulkAction'}
                perSecond: {type: integer, minimum: 1, maximum: 1000000, description: 'The maximum number of messages per second. By default, there is no limit'}
                start: {type: boolean, default: true, description: 'If false, *startTask* does'}
            examples:
              release: {value: {action: release}}
              counted: {value: {action: delete, perSecond: 100, start: false}}
              refusedWithTypo: {value: {action: remove}}
      responses:
        '201':
          description: The task
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Task'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/queues/{queue}/tasks/{task}/start:
    post:
      operationId: startTask
      tags: [Queues]
      summary: Start a task that was created with `start` false
      parameters:
        - $ref: '#/components/parameters/QueueName'
        - $ref: '#/components/parameters/TaskId'
        - $ref: '#/components/parameters/Api'
        - $ref: '#/components/parameters/QueueAccount'
        - $ref: '#/components/parameters/QueueRegion'
        - name: perSecond
          in: query
          description: Another maximum number of messages per second
          schema: {type: integer, minimum: 1, maximum: 1000000}
      responses:
        '200':
          description: The task
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Task'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchTask'}
        '409':
          description: Its messages are still being selected, or it was started or stopped before
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Problem'}
  /_polyqueue/queues/{queue}/tasks/{task}:
    parameters:
      - $ref: '#/components/parameters/QueueName'
      - $ref: '#/components/parameters/TaskId'
      - $ref: '#/components/parameters/Api'
      - $ref: '#/components/parameters/QueueAccount'
      - $ref: '#/components/parameters/QueueRegion'
    get:
      operationId: showTask
      tags: [Queues]
      summary: Show the progress of a task
      responses:
        '200':
          description: The task
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Task'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchTask'}
    delete:
      operationId: stopTask
      tags: [Queues]
      summary: Stop a task
      description: What was done remains done.
      responses:
        '204':
          description: It has ended, now or before
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchTask'}
  /_polyqueue/queues/{queue}/export:
    get:
      operationId: exportMessages
      tags: [Queues]
      summary: Download messages as a file
      description: |
        Selects messages as *listMessages* does, with their bodies. Messages that are received meanwhile are in the file too, once. If the
        database stops responding in between, the last line has the field `error`.
      parameters:
        - $ref: '#/components/parameters/QueueName'
        - $ref: '#/components/parameters/Api'
        - $ref: '#/components/parameters/QueueAccount'
        - $ref: '#/components/parameters/QueueRegion'
        - $ref: '#/components/parameters/QueueGroup'
        - $ref: '#/components/parameters/State'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/SentAfter'
        - $ref: '#/components/parameters/SentBefore'
        - $ref: '#/components/parameters/MessageGroup'
        - $ref: '#/components/parameters/DeadLetterSource'
        - name: messages
          in: query
          description: The `key` of each message to download, separated by commas. By default, all that match
          schema: {type: string}
      responses:
        '200':
          description: A message in each line, in the form of *showMessage*
          content:
            application/x-ndjson:
              schema: {type: string}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/queues/{queue}/import:
    post:
      operationId: importMessages
      tags: [Queues]
      summary: Send the messages of a file to a queue of any API
      description: |
        For files from *exportMessages*, of which a request can have 16 MiB. The messages are sent in their order, by the rules of the
        queue's API. With curl, use `--data-binary @file`.
      parameters:
        - $ref: '#/components/parameters/QueueName'
        - $ref: '#/components/parameters/Api'
        - $ref: '#/components/parameters/Owner'
        - $ref: '#/components/parameters/QueueRegion'
      requestBody:
        required: true
        content:
          application/x-ndjson:
            schema: {type: string, description: 'A message in each line, as in *sendMessage*'}
            examples:
              lines: {value: "{\"body\": \"first\"}\n{\"body\": \"second\"}\n"}
              refusedWithoutLines: {value: "\n"}
      responses:
        '200':
          description: What became of the lines
          content:
            application/json:
              schema:
                type: object
                required: [sent, refused, refusals, leftOut]
                properties:
                  sent: {type: integer, description: How many messages are stored now}
                  refused: {type: integer, description: How many lines were not sent}
                  refusals:
                    type: array
                    description: The first 1000 of them
                    items:
                      type: object
                      required: [line, message]
                      properties:
                        line: {type: integer, description: 'Its number, from 1'}
                        message: {type: string, description: Why it was not sent}
                  leftOut:
                    type: array
                    items: {type: string}
                    description: Fields that some lines have, but messages of this queue cannot have
                  stoppedAt: {type: integer, description: 'The first line that was not sent, because the database did not respond'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/queues/{queue}/message-groups:
    get:
      operationId: listMessageGroups
      tags: [Queues]
      summary: List the message groups of a FIFO queue
      description: A message group is blocked while its first message is hidden, because somebody has received it or it is delayed.
      parameters:
        - name: queue
          in: path
          required: true
          description: Name of a FIFO queue. If several have it, add `api`, `account` or `region`
          schema: {type: string}
          example: ordered.fifo
        - $ref: '#/components/parameters/Api'
        - $ref: '#/components/parameters/QueueAccount'
        - $ref: '#/components/parameters/QueueRegion'
        - name: search
          in: query
          description: A part of the name, in any case
          schema: {type: string}
        - name: blocked
          in: query
          description: Whether to list only those that are blocked
          schema: {type: boolean, default: false}
        - name: order
          in: query
          description: >-
            By the age of the first message, or by how often it was received. The latter lists no more than `limit`, and only those
            whose first message was received
          schema: {type: string, enum: [oldest, received], default: oldest}
        - name: after
          in: query
          description: The value of `next` in the previous response
          schema: {type: string}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 500, default: 50}
      responses:
        '200':
          description: The message groups
          content:
            application/json:
              schema:
                type: object
                required: [groups, total, blocked, now]
                properties:
                  groups:
                    type: array
                    items:
                      type: object
                      required: [name, messages, first]
                      properties:
                        name: {type: string}
                        messages: {type: integer, description: 'How many it has; 1000 also stands for more'}
                        first: {$ref: '#/components/schemas/StoredMessage'}
                        holder: {type: string, description: Address of the client that has the first message. Absent if unknown}
                  total: {type: integer, description: How many the queue has}
                  blocked: {type: integer, description: How many of them are blocked}
                  now: {type: string, format: date-time, description: By the clock of the account}
                  next: {type: string, description: 'As `after`, selects the next page. Absent on the last one'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/queues/{queue}/dead-letters:
    get:
      operationId: countDeadLetters
      tags: [Queues]
      summary: Count dead letters by source and cause
      description: |
        Counts for a quarter of a second. As long as there is a `next`, ask again with it as `after`, and add the numbers. To redrive what
        was counted, use *createTask* with `source` and `attribute.<name>`.
      parameters:
        - $ref: '#/components/parameters/QueueName'
        - $ref: '#/components/parameters/Api'
        - $ref: '#/components/parameters/QueueAccount'
        - $ref: '#/components/parameters/QueueRegion'
        - $ref: '#/components/parameters/QueueGroup'
        - name: by
          in: query
          description: Name of an attribute that says the cause. By default, messages are counted by source only
          schema: {type: string}
          example: error
        - name: after
          in: query
          description: The value of `next` in the previous response
          schema: {type: string}
      responses:
        '200':
          description: The numbers
          content:
            application/json:
              schema:
                type: object
                required: [kinds, attributes, read]
                properties:
                  kinds:
                    type: array
                    items:
                      type: object
                      required: [messages, oldest, newest]
                      properties:
                        source: {type: string, description: Absent if they were sent to this queue}
                        value: {type: string, description: Of the attribute. Absent if they do not have it}
                        messages: {type: integer}
                        oldest: {type: string, format: date-time}
                        newest: {type: string, format: date-time}
                  attributes: {type: array, items: {type: string}, description: Names of attributes that the messages have}
                  read: {type: integer}
                  next: {type: string}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/queues/{queue}/groups:
    parameters:
      - $ref: '#/components/parameters/GroupedQueue'
      - $ref: '#/components/parameters/GroupOwner'
    post:
      operationId: addGroup
      tags: [Queues]
      summary: Create a consumer group
      description: By the rules of OCI Queue. The body is as in a file of queues.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QueueAttributes'}
            examples:
              group: {value: {displayName: large sums, filter: ':amount >= 1000'}}
              refused: {value: {displayName: large sums, filter: 'amount >= 1000'}}
      responses:
        '204':
          description: Created
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/queues/{queue}/groups/{group}:
    parameters:
      - $ref: '#/components/parameters/GroupedQueue'
      - $ref: '#/components/parameters/GroupOwner'
      - name: group
        in: path
        required: true
        description: The `name` of a consumer group from *showQueue*
        schema: {type: string}
        example: name-of-a-group
    patch:
      operationId: changeGroup
      tags: [Queues]
      summary: Change a consumer group
      description: As *addGroup*. Attributes that the body does not have stay as they are.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QueueAttributes'}
            examples:
              filter: {value: {filter: ':amount >= 2000'}}
              refused: {value: {filter: ':amount >='}}
      responses:
        '204':
          description: Changed
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
    delete:
      operationId: removeGroup
      tags: [Queues]
      summary: Delete a consumer group with its messages
      responses:
        '204':
          description: Deleted
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/queues/{queue}/filter:
    get:
      operationId: tryFilter
      tags: [Queues]
      summary: Try a filter of a consumer group
      description: |
        Tries it on the latest messages of the queue, and on one that need not exist. That message has the attributes in parameters
        such as `attribute.amount=2500`.
      parameters:
        - $ref: '#/components/parameters/GroupedQueue'
        - name: filter
          in: query
          required: true
          schema: {type: string}
          example: ':amount >= 1000'
      responses:
        '200':
          description: What it selects
          content:
            application/json:
              schema:
                type: object
                required: [selects, selected, tried, messages]
                properties:
                  selects: {type: boolean, description: Whether it selects a message with the given attributes}
                  selected: {type: integer, description: How many of the latest messages it selects}
                  tried: {type: integer, description: 'How many these are, at most 100'}
                  messages:
                    type: array
                    description: The latest 10
                    items:
                      type: object
                      required: [id, body, selected]
                      properties:
                        id: {type: string}
                        body: {type: string, description: At most 300 characters}
                        selected: {type: boolean}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchQueue'}
  /_polyqueue/topics:
    post:
      operationId: addTopic
      tags: [Topics]
      summary: Create a topic
      description: By the rules of MNS. The body is as in a file of queues, without subscriptions.
      parameters:
        - $ref: '#/components/parameters/TopicAccount'
        - $ref: '#/components/parameters/TopicRegion'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QueueAttributes'}
            examples:
              topic: {value: {name: headlines}}
              refused: {value: {name: head lines}}
      responses:
        '201':
          description: The topic, which may have existed with the same attributes
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Topic'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
    get:
      operationId: listTopics
      tags: [Topics]
      summary: List the topics of all accounts by name
      parameters:
        - name: search
          in: query
          description: A part of the name, in any case
          schema: {type: string}
      responses:
        '200':
          description: At most 1,000 topics
          content:
            application/json:
              schema:
                type: object
                required: [topics]
                properties:
                  topics: {type: array, items: {$ref: '#/components/schemas/Topic'}}
  /_polyqueue/topics/{topic}/subscriptions:
    parameters:
      - $ref: '#/components/parameters/TopicName'
      - $ref: '#/components/parameters/TopicAccount'
      - $ref: '#/components/parameters/TopicRegion'
    post:
      operationId: addSubscription
      tags: [Topics]
      summary: Subscribe a queue or an HTTP endpoint
      description: By the rules of MNS. The body is as in a file of queues.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QueueAttributes'}
            examples:
              http: {value: {name: to-web, Endpoint: 'http://localhost:8080/news', FilterTag: urgent}}
              refused: {value: {name: to-web, Endpoint: nowhere}}
      responses:
        '204':
          description: Subscribed
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchTopic'}
  /_polyqueue/topics/{topic}/subscriptions/{subscription}:
    parameters:
      - $ref: '#/components/parameters/TopicName'
      - name: subscription
        in: path
        required: true
        schema: {type: string}
        example: to-web
      - $ref: '#/components/parameters/TopicAccount'
      - $ref: '#/components/parameters/TopicRegion'
    patch:
      operationId: changeSubscription
      tags: [Topics]
      summary: Change the tag or the retries of a subscription
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QueueAttributes'}
            examples:
              tag: {value: {FilterTag: important}}
              refused: {value: {FilterTag: longer than sixteen characters}}
      responses:
        '204':
          description: Changed
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchTopic'}
    delete:
      operationId: removeSubscription
      tags: [Topics]
      summary: End a subscription
      description: Also removes the messages that it has not got yet.
      responses:
        '204':
          description: Ended
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '404': {$ref: '#/components/responses/NoSuchTopic'}
  /_polyqueue/topics/{topic}:
    parameters:
      - $ref: '#/components/parameters/TopicName'
      - $ref: '#/components/parameters/TopicAccount'
      - $ref: '#/components/parameters/TopicRegion'
    get:
      operationId: showTopic
      tags: [Topics]
      summary: Show a topic with its subscriptions, and why pushes to them fail
      responses:
        '200':
          description: The topic
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TopicDetails'}
        '404': {$ref: '#/components/responses/NoSuchTopic'}
    delete:
      operationId: removeTopic
      tags: [Topics]
      summary: Delete a topic with its subscriptions
      responses:
        '204':
          description: Deleted
        '404': {$ref: '#/components/responses/NoSuchTopic'}
  /_polyqueue/events:
    get:
      operationId: findEvents
      tags: [Test tools]
      summary: What happened to messages
      description: |
        Returns the selected events since the server's start. With `count` or `wait` it responds as soon as there are as many as
        expected, past ones included. With `none` it succeeds if there are none until the wait is over. A failed check says what
        came instead, and where the message is now. With `Accept: text/event-stream`, it sends the events as they happen.

        No request changes a message. The latest events are in memory, up to `POLYQUEUE_HISTORY_SIZE`.

        Events can also be selected by a field of a JSON body, such as `body.customer.id=42`, and by a message attribute, such
        as `attribute.color=red`.
      parameters:
        - $ref: '#/components/parameters/Account'
        - name: queue
          in: query
          description: Name of the queue
          schema: {type: string}
          example: peeked
        - name: type
          in: query
          description: What happened; several separated by commas
          schema: {type: string, pattern: '^[A-Za-z]+(,[A-Za-z]+)*$'}
          example: sent,received
        - name: messageId
          in: query
          description: ID of the message, as in the API
          schema: {type: string}
        - name: messageGroup
          in: query
          description: Message group of a FIFO queue
          schema: {type: string}
        - name: body
          in: query
          description: The complete body
          schema: {type: string}
        - name: bodyContains
          in: query
          description: A part of the body
          schema: {type: string}
        - name: after
          in: query
          description: Cursor of an earlier response. Only later events count
          schema: {type: integer, format: int64, default: 0}
          example: 0
        - name: count
          in: query
          description: How many events are expected at least
          schema: {type: integer, minimum: 1}
        - name: none
          in: query
          description: Whether no event is expected
          schema: {type: boolean, default: false}
        - $ref: '#/components/parameters/Wait'
      responses:
        '200':
          description: The selected events
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Events'}
            text/event-stream:
              schema: {type: string}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '408':
          description: Fewer events than expected
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UnexpectedEvents'}
        '409':
          description: There was an event although none was expected
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UnexpectedEvents'}
  /_polyqueue/queues/{queue}/idle:
    get:
      operationId: awaitIdle
      tags: [Test tools]
      summary: Wait until the consumers of a queue are done
      description: Responds when no message of the queue is visible, delayed or in flight. Dead letters do not count.
      parameters:
        - $ref: '#/components/parameters/Account'
        - name: queue
          in: path
          required: true
          description: Name of the queue, or the last part of its OCID
          schema: {type: string}
          example: empty
        - name: region
          in: query
          description: Region of the queue, if there are several with that name
          schema: {type: string}
        - $ref: '#/components/parameters/Wait'
      responses:
        '200':
          description: No messages are left
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MessageCounts'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '408':
          description: Messages are left, and the text says where they are
          content:
            application/json:
              schema:
                type: object
                required: [code, message, status, messages]
                properties:
                  code: {type: string}
                  message: {type: string}
                  status: {type: integer}
                  messages: {$ref: '#/components/schemas/MessageCounts'}
  /_polyqueue/faults:
    parameters:
      - $ref: '#/components/parameters/Account'
    post:
      operationId: addFault
      tags: [Test tools]
      summary: Make requests fail
      description: |
        Applies to the next requests of the account, to any of the three APIs that have the action and the error. If several
        faults match a request, the one that was added first applies.

        Exactly one of `error`, `drop`, `duplicate` and `reorder` says what happens, or only `delay`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FaultRequest'}
            examples:
              error: {value: {action: SendMessage, queue: payments, error: RequestThrottled, times: 2}}
              lostResponse: {value: {action: SendMessage, queue: payments, drop: after-commit}}
              slowness: {value: {queue: payments, delay: 500ms, probability: 0.1, seed: 42, expiresIn: 5m}}
              duplicate: {value: {queue: payments, duplicate: true}}
              anotherOrder: {value: {queue: payments, reorder: true, times: 3}}
              refusedWithTypo: {value: {action: SendMesage, error: RequestThrottled}}
      responses:
        '201':
          description: The fault
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Fault'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
    get:
      operationId: listFaults
      tags: [Test tools]
      summary: List the faults and how many requests they have hit
      responses:
        '200':
          description: All faults of the account that have not ended
          content:
            application/json:
              schema:
                type: object
                required: [faults]
                properties:
                  faults: {type: array, items: {$ref: '#/components/schemas/Fault'}}
    delete:
      operationId: removeFaults
      tags: [Test tools]
      summary: End all faults
      responses:
        '204':
          description: There are none any more
  /_polyqueue/faults/{id}:
    delete:
      operationId: removeFault
      tags: [Test tools]
      summary: End a fault
      parameters:
        - $ref: '#/components/parameters/Account'
        - name: id
          in: path
          required: true
          description: ID from *addFault*
          schema: {type: string}
          example: '1'
      responses:
        '204':
          description: It has ended, now or before
  /_polyqueue/clock:
    parameters:
      - $ref: '#/components/parameters/OwnAccount'
    get:
      operationId: getClock
      tags: [Test tools]
      summary: What time it is for an account
      description: |
        Each account has its own clock, which all times of its queues, messages and topics follow. After an hour without requests
        to the test tools, it shows real time again. Each server has its own clocks.
      responses:
        '200': {$ref: '#/components/responses/Clock'}
    delete:
      operationId: resetClock
      tags: [Test tools]
      summary: Return to real time
      responses:
        '200': {$ref: '#/components/responses/Clock'}
  /_polyqueue/clock/advance:
    post:
      operationId: advanceClock
      tags: [Test tools]
      summary: Let time pass
      description: |
        Moves the clock forward. Responds when everything has happened that is due by then: delayed messages and messages in flight
        are visible, and waiting receivers have got them. Expired messages are gone. Pushes of topics were attempted, each at its
        time.
      parameters:
        - $ref: '#/components/parameters/OwnAccount'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [by]
              properties:
                by:
                  type: [string, number]
                  description: How far, such as `90s`, `15m`, `14d` or `PT15M`. A number is in seconds
            examples:
              quarterOfAnHour: {value: {by: 15m}}
              refusedWithoutDuration: {value: {}}
      responses:
        '200':
          description: What has happened
          content:
            application/json:
              schema:
                type: object
                required: [now, visible, expired]
                properties:
                  now: {type: string, format: date-time}
                  visible: {type: integer, description: Number of messages that became visible}
                  expired: {type: integer, description: Number of messages whose retention period has ended}
        '400': {$ref: '#/components/responses/InvalidRequest'}
  /_polyqueue/clock/freeze:
    post:
      operationId: freezeClock
      tags: [Test tools]
      summary: Stop the clock
      description: It then moves only when it is advanced. Receives that wait for messages end in real time.
      parameters:
        - $ref: '#/components/parameters/OwnAccount'
      responses:
        '200': {$ref: '#/components/responses/Clock'}
  /_polyqueue/clock/resume:
    post:
      operationId: resumeClock
      tags: [Test tools]
      summary: Let a stopped clock continue from the time that it shows
      parameters:
        - $ref: '#/components/parameters/OwnAccount'
      responses:
        '200': {$ref: '#/components/responses/Clock'}
  /_polyqueue/reset:
    post:
      operationId: resetAccount
      tags: [Test tools]
      summary: Delete everything of an account
      description: |
        Deletes all queues with their messages, all topics, tasks, events, faults and snapshots, and returns the clock to real time.
        Clients stay connected. Receives that wait for messages of a deleted queue fail like any other request to it.
      parameters:
        - $ref: '#/components/parameters/OwnAccount'
      responses:
        '200':
          description: Everything is deleted
          content:
            application/json:
              schema:
                type: object
                required: [queues]
                properties:
                  queues: {type: integer, description: Number of deleted queues}
  /_polyqueue/snapshots:
    get:
      operationId: listSnapshots
      tags: [Test tools]
      summary: List the snapshots of an account
      parameters:
        - $ref: '#/components/parameters/OwnAccount'
      responses:
        '200':
          description: The snapshots by name
          content:
            application/json:
              schema:
                type: object
                required: [snapshots]
                properties:
                  snapshots: {type: array, items: {$ref: '#/components/schemas/Snapshot'}}
  /_polyqueue/snapshots/{name}:
    parameters:
      - $ref: '#/components/parameters/SnapshotName'
      - $ref: '#/components/parameters/OwnAccount'
    post:
      operationId: keepSnapshot
      tags: [Test tools]
      summary: Keep what an account has
      description: |
        Keeps all queues with their settings, tags, consumer groups and messages, and all topics with their subscriptions. Replaces a
        snapshot with the same name. The snapshots of an account are deleted after an hour without requests to the test tools.
      responses:
        '201':
          description: The snapshot
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Snapshot'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
    delete:
      operationId: deleteSnapshot
      tags: [Test tools]
      summary: Delete a snapshot
      responses:
        '204':
          description: It does not exist any more
  /_polyqueue/snapshots/{name}/restore:
    post:
      operationId: restoreSnapshot
      tags: [Test tools]
      summary: Return an account to a snapshot
      description: |
        Afterwards, the account has exactly the queues, messages and topics of the snapshot, whatever has happened since. Delays,
        visibility timeouts and retention periods go on from where they were. Events since the snapshot are forgotten. Receipt handles
        from before are void.
      parameters:
        - $ref: '#/components/parameters/SnapshotName'
        - $ref: '#/components/parameters/OwnAccount'
      responses:
        '200':
          description: What was restored
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Snapshot'}
        '400': {$ref: '#/components/responses/InvalidRequest'}

  /actuator:
    get:
      operationId: listEndpoints
      tags: [Health]
      summary: List the endpoints below /actuator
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
      description: The server's own state, and whether its database stores messages.
      responses:
        '200': {$ref: '#/components/responses/Up'}
        '503': {$ref: '#/components/responses/NotUp'}
  /actuator/health/readiness:
    get:
      operationId: getReadiness
      tags: [Health]
      summary: Whether the server accepts requests and its database stores messages
      description: For load balancers and Kubernetes, which send no requests to servers that are not ready.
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
      summary: Properties that start with `info.`
      responses:
        '200':
          description: Empty, unless such properties are set
          content:
            application/vnd.spring-boot.actuator.v3+json:
              schema: {type: object}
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
      description: '`docs/metrics.md` in the source code describes the metrics.'
      parameters:
        - name: includedNames
          in: query
          description: Return only series with these names
          schema: {type: string}
          example: jvm_memory_used_bytes
      responses:
        '200':
          description: Metrics in Prometheus' text format
          content:
            text/plain:
              schema: {type: string}

  /_localstack/health:
    get:
      operationId: localStackHealth
      tags: [LocalStack]
      summary: LocalStack's health check
      responses:
        '200':
          description: Ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LocalStackHealth'}
              example: {services: {sqs: running}, edition: community, version: 0.1.0}
        '503':
          description: Not ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LocalStackHealth'}
              example: {services: {sqs: starting}, edition: community, version: 0.1.0}
    head:
      operationId: localStackHealthHead
      tags: [LocalStack]
      summary: The same, without a body
      responses:
        '200':
          description: Ready
        '503':
          description: Not ready
  /_localstack/init:
    get:
      operationId: localStackStages
      tags: [LocalStack]
      summary: Completed startup stages
      description: '`scripts` is always empty, because the server does not run startup scripts.'
      responses:
        '200':
          description: All stages are complete
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stages'}
              example: {completed: {BOOT: true, START: true, READY: true, SHUTDOWN: false}, scripts: []}
        '503':
          description: Not ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stages'}
  /_localstack/init/ready:
    get:
      operationId: localStackReady
      tags: [LocalStack]
      summary: Whether the last startup stage is complete
      responses:
        '200':
          description: Ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stage'}
              example: {completed: true, scripts: []}
        '503':
          description: Not ready
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stage'}

  /_aws/sqs/messages:
    get:
      operationId: peekMessages
      tags: [LocalStack]
      summary: Show all messages of an SQS queue without changing them
      description: |
        Does not hide messages or count as a receive. Standard queues are listed in the order in which messages can be
        received, FIFO queues in the order in which they were sent. The response is limited to the first 10000 messages and
        about 16 MiB of bodies.

        Every message has all its attributes, including system attributes, and two more: `IsVisible` and `IsDelayed`.

        The response is that of *ReceiveMessage* in the query protocol: XML or, with `Accept: application/json`, JSON with
        the same elements. An SQS SDK can also use this address as its endpoint: *ReceiveMessage* then shows all messages,
        and all other actions are refused.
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
      summary: The same by POST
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
        description: Name of the queue
        schema: {type: string}
        example: peeked
      - $ref: '#/components/parameters/ShowInvisible'
      - $ref: '#/components/parameters/ShowDelayed'
    get:
      operationId: peekMessagesOfPath
      tags: [LocalStack]
      summary: The same, with the queue in the path
      responses:
        '200': {$ref: '#/components/responses/Messages'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
    post:
      operationId: peekMessagesOfPathByPost
      tags: [LocalStack]
      summary: The same by POST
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
          example: admin.yaml
      responses:
        '200':
          description: The document, in OpenAPI 3.1
          content:
            application/yaml:
              schema: {type: string}
        '404':
          description: The document does not exist
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Problem'}

components:
  parameters:
    Account:
      name: account
      in: query
      description: The account that the request is about
      schema: {type: string}
      example: '000000000000'
    Api:
      name: api
      in: query
      description: The API that the queue belongs to
      schema: {type: string, enum: [SQS, OCI, MNS]}
    QueueName:
      name: queue
      in: path
      required: true
      description: Name of the queue. If several have it, add `api`, `account` or `region`
      schema: {type: string}
      example: peeked
    UnusedQueueName:
      name: queue
      in: path
      required: true
      description: Name of the queue. If several have it, add `api`, `account` or `region`
      schema: {type: string}
      example: unused
    Owner:
      name: account
      in: query
      required: true
      description: The account that the queue belongs to
      schema: {type: string}
      example: '000000000000'
    GroupedQueue:
      name: queue
      in: path
      required: true
      description: Name of a queue of OCI Queue
      schema: {type: string}
      example: grouped
    GroupOwner:
      name: account
      in: query
      required: true
      schema: {type: string}
      example: oc1
    TopicName:
      name: topic
      in: path
      required: true
      description: Name of the topic
      schema: {type: string}
      example: headlines
    TopicAccount:
      name: account
      in: query
      description: By default that of clients that name none
      schema: {type: string}
    TopicRegion:
      name: region
      in: query
      description: By default that of clients that name none
      schema: {type: string}
    QueueAccount:
      name: account
      in: query
      description: The account that the queue belongs to
      schema: {type: string}
    QueueRegion:
      name: region
      in: query
      description: The region that the queue is in
      schema: {type: string}
    QueueGroup:
      name: group
      in: query
      description: A consumer group or dead-letter group. By default, the one that every queue has
      schema: {type: string}
    MessageKey:
      name: message
      in: path
      required: true
      description: The `key` of a message from *listMessages*
      schema: {type: string}
      example: 0.1797740548791.1
    TaskId:
      name: task
      in: path
      required: true
      description: The `id` from *createTask*
      schema: {type: string}
      example: 3b0c1c3e-0000-4000-8000-000000000000
    State:
      name: state
      in: query
      description: By default, messages in any state
      schema: {type: string, enum: [visible, inFlight, delayed]}
    Search:
      name: search
      in: query
      description: A part of the body in any case, or the ID of a message
      schema: {type: string}
      example: E
    SentAfter:
      name: sentAfter
      in: query
      description: The earliest time of sending
      schema: {type: string, format: date-time}
    SentBefore:
      name: sentBefore
      in: query
      description: A time after the latest time of sending
      schema: {type: string, format: date-time}
    MessageGroup:
      name: messageGroup
      in: query
      description: The message group, in FIFO queues
      schema: {type: string}
    DeadLetterSource:
      name: source
      in: query
      description: The queue that they were dead-lettered from
      schema: {type: string}
    OwnAccount:
      name: account
      in: query
      description: The account that the request is about
      schema: {type: string}
      example: '100000000001'
    SnapshotName:
      name: name
      in: path
      required: true
      description: 1 to 80 letters, digits, dots, hyphens and underscores
      schema: {type: string}
      example: base
    Wait:
      name: wait
      in: query
      description: The longest time to wait, such as `5s` or `200ms`, up to 10 minutes
      schema: {type: string, default: 0s}
    QueueUrl:
      name: QueueUrl
      in: query
      required: true
      description: >-
        Only the account and the name matter, and the region if the host or path contains one. Any host and port will
        do, including LocalStack's.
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
      description: ID of the request
      required: true
      schema: {type: string, format: uuid}
  responses:
    InvalidRequest:
      description: The request cannot be served as it is. Nothing was changed
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Problem'}
    NoSuchTopic:
      description: There is no such topic or subscription
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Problem'}
    NoSuchQueue:
      description: There is no such queue or consumer group
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Problem'}
    NoSuchTask:
      description: There is no such queue, or it has no such task
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Problem'}
    Clock:
      description: The clock
      content:
        application/json:
          schema:
            type: object
            required: [now, frozen, offset]
            properties:
              now: {type: string, format: date-time}
              frozen: {type: boolean}
              offset: {type: string, description: 'How far it is ahead of real time, in ISO 8601'}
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
              db: {status: DOWN, details: {reason: The database has no disk space left. Free or add space.}}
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
        The queue does not exist (`AWS.SimpleQueueService.NonExistentQueue`), the request names no queue
        (`MissingParameter`) or another action (`InvalidAction`), or the calling web page is not allowed (403)
      headers: {x-amzn-RequestId: {$ref: '#/components/headers/RequestId'}}
      content:
        text/xml:
          schema: {type: string, pattern: '^<\?xml version="1\.0"\?><ErrorResponse '}
        application/json:
          schema: {$ref: '#/components/schemas/PeekRefused'}
  schemas:
    Queue:
      type: object
      required: [api, account, region, name, key, fifo, sources, sent, received, deleted]
      properties:
        api: {type: string, enum: [SQS, OCI, MNS]}
        account: {type: string}
        region: {type: string}
        name: {type: string}
        key: {type: string, description: Identifies the queue in its account. Differs from the name only in OCI Queue}
        fifo: {type: boolean}
        visible: {type: integer}
        inFlight: {type: integer}
        delayed: {type: integer}
        deadLetters: {type: integer, description: In the queue's own dead-letter groups}
        oldest: {type: string, format: date-time, description: When the oldest message was sent}
        deadLetterQueue: {type: string}
        sources: {type: array, items: {type: string}, description: Queues whose dead-letter queue it is}
        sent: {type: integer, description: Since the start of this server}
        received: {type: integer, description: Since the start of this server}
        deleted: {type: integer, description: Since the start of this server}
    QueueDetails:
      allOf:
        - $ref: '#/components/schemas/Queue'
        - type: object
          description: Times are in seconds
          required: [now, created, modified, visibilityTimeout, delay, retention, receiveWait, maximumMessageSize, attributes, tags, groups, messageFields, attributeTypes, tasks]
          properties:
            now: {type: string, format: date-time, description: By the clock of the account}
            created: {type: string, format: date-time}
            modified: {type: string, format: date-time}
            visibilityTimeout: {type: integer}
            delay: {type: integer}
            retention: {type: integer}
            receiveWait: {type: integer}
            maximumMessageSize: {type: integer}
            maxReceiveCount: {type: integer, description: Absent if there is no limit}
            attributes: {type: object, additionalProperties: {type: string}, description: By their names in its API}
            tags: {type: object, additionalProperties: {type: string}}
            groups:
              type: array
              items:
                type: object
                required: [name, enabled]
                properties:
                  name: {type: string}
                  displayName: {type: string, description: Only in OCI Queue}
                  deadLettersOf: {type: string, description: The group whose dead letters it has}
                  enabled: {type: boolean, description: Whether it gets new messages}
                  filter: {type: string}
                  maxReceiveCount: {type: integer, description: Absent if it is that of the queue}
                  visible: {type: integer, description: 'Absent while there are so many messages that counting takes long'}
                  inFlight: {type: integer}
                  delayed: {type: integer}
            messageFields:
              type: array
              description: What its messages can have besides body and attributes
              items: {type: string, enum: [delay, priority, channel, messageGroup, deduplicationId]}
            attributeTypes: {type: array, items: {type: string}, description: The types of message attributes}
            tasks: {type: array, items: {$ref: '#/components/schemas/Task'}, description: 'The latest tasks, the newest first'}
            redrive: {$ref: '#/components/schemas/Redrive'}
    Server:
      type: object
      required: [version, now, started, problems, servers, waitingConsumers, executors, databaseVersion, databaseSize, tables]
      properties:
        version: {type: string}
        now: {type: string, format: date-time}
        started: {type: string, format: date-time}
        problems:
          type: array
          description: What needs attention
          items:
            type: object
            required: [about, text]
            properties:
              about: {type: string, enum: [database, oldestTransaction, tables, executors]}
              text: {type: string, description: 'What is wrong, what it leads to and what to do'}
        servers:
          type: array
          description: Those that share the database
          items:
            type: object
            required: [since]
            properties:
              address: {type: string}
              since: {type: string, format: date-time}
        waitingConsumers: {type: integer, description: Requests that wait for messages on this server}
        executors:
          type: array
          description: The threads that run requests in batches, which share statements and a commit. All numbers but `waiting` are since the start
          items:
            type: object
            required: [name, waiting, requests, batches, seconds, failed, refused]
            properties:
              name: {type: string}
              waiting: {type: integer}
              requests: {type: integer}
              batches: {type: integer}
              seconds: {type: number, description: How long the batches took}
              failed: {type: integer, description: Batches}
              refused: {type: integer, description: Requests that were refused because too many waited}
        databaseVersion: {type: string}
        databaseSize: {type: integer, description: In bytes}
        oldestTransaction:
          type: object
          required: [owner, client, seconds]
          properties:
            process: {type: integer, description: Absent if the transaction is prepared}
            owner: {type: string}
            client: {type: string}
            seconds: {type: integer}
        tables:
          type: array
          description: Those with messages
          items:
            type: object
            required: [name, live, dead]
            properties:
              name: {type: string}
              live: {type: integer}
              dead: {type: integer, description: Deleted rows that still take space}
              vacuumed: {type: string, format: date-time}
    Topic:
      type: object
      required: [account, region, name, subscriptions, waiting, failing]
      properties:
        account: {type: string}
        region: {type: string}
        name: {type: string}
        subscriptions: {type: integer}
        waiting: {type: integer, description: Messages that some subscription has not got yet}
        failing: {type: array, items: {type: string}, description: Subscriptions whose latest push from this server failed}
    TopicDetails:
      type: object
      required: [account, region, name, now, created, maximumMessageSize, subscriptions]
      properties:
        account: {type: string}
        region: {type: string}
        name: {type: string}
        now: {type: string, format: date-time, description: By the clock of the account}
        created: {type: string, format: date-time}
        maximumMessageSize: {type: integer}
        subscriptions:
          type: array
          items:
            type: object
            required: [name, attributes, waiting, failures]
            properties:
              name: {type: string}
              attributes: {type: object, additionalProperties: {type: string}, description: By their names in MNS}
              queue: {type: string, description: Absent if the endpoint is no queue}
              waiting: {type: integer, description: 'Messages that it has not got yet, at most 10,000'}
              failures: {type: integer, description: The largest number of failed attempts of one of them}
              nextAttempt: {type: string, format: date-time}
              failure: {type: string, description: Why the latest push from this server failed. Absent if it did not}
              failedSecondsAgo: {type: integer}
    QueueAttributes:
      type: object
      additionalProperties: true
      description: By their names in the API of the queue
    Redrive:
      type: object
      required: [status, moved, toMove, started]
      properties:
        status: {type: string, enum: [RUNNING, CANCELLING, CANCELLED, COMPLETED, FAILED]}
        moved: {type: integer}
        toMove: {type: integer, description: Counted at the start}
        started: {type: string, format: date-time}
        failure: {type: string}
    BulkAction:
      type: string
      enum: [delete, release, redrive]
      description: '`release` makes hidden messages visible, and `redrive` returns dead letters to the queue that they came from'
    BulkResult:
      type: object
      required: [done, changed, withoutSource]
      properties:
        done: {type: integer, description: 'How many were deleted, released or redriven'}
        changed: {type: integer, description: 'How many were left alone, because somebody has received, moved or deleted them'}
        withoutSource: {type: integer, description: How many dead letters have no queue to return to}
    Task:
      allOf:
        - $ref: '#/components/schemas/BulkResult'
        - type: object
          required: [id, action, status, group, progressed, now, selected]
          properties:
            id: {type: string}
            action: {$ref: '#/components/schemas/BulkAction'}
            status: {type: string, enum: [selecting, selected, running, cancelled, completed, failed]}
            group: {type: string, description: The consumer group whose messages they are}
            progressed: {type: string, format: date-time, description: When something has happened last}
            now: {type: string, format: date-time}
            perSecond: {type: integer}
            selected: {type: integer, description: The number of messages}
    OutgoingMessage:
      type: object
      description: '`messageFields` and `attributeTypes` of *showQueue* say what messages of a queue can have'
      properties:
        body: {type: string}
        attributes:
          type: array
          description: Called custom properties in OCI Queue and user properties in MNS
          items:
            type: object
            properties:
              name: {type: string}
              type: {type: string, description: As the API calls it. Absent for text}
              value: {type: string, description: In Base64 if the type is binary}
        delay: {type: integer, description: 'In seconds. By default, that of the queue'}
        priority: {type: integer}
        channel: {type: string}
        messageGroup: {type: string}
        deduplicationId: {type: string}
    SentMessage:
      type: object
      required: [id, stored]
      properties:
        id: {type: string, description: As the API shows it}
        key: {type: string, description: Selects the message in *showMessage*. Absent if it is not in this queue}
        stored: {type: boolean, description: 'Whether it is in a queue now. Duplicates are not, nor are messages that no filter selects'}
        problem: {type: string, description: Why it was not stored}
    StoredMessage:
      type: object
      required: [id, key, state]
      properties:
        id: {type: string, description: As its API shows it}
        key: {type: string, description: Selects the message in *showMessage*}
        state: {type: string, enum: [visible, inFlight, delayed, gone]}
        body: {type: string, description: At most 300 characters in a list}
        binary: {type: boolean, description: 'Whether the body is no text, but Base64'}
        size: {type: integer, description: Of the whole body in bytes}
        sent: {type: string, format: date-time}
        visibleAt: {type: string, format: date-time, description: When it becomes or has become visible}
        receiveCount: {type: integer}
        firstReceived: {type: string, format: date-time}
        messageGroup: {type: string}
        deduplicationId: {type: string, description: Absent in a list}
        channel: {type: string}
        priority: {type: integer}
        deadLetterSource: {type: string, description: The queue that it was dead-lettered from}
        attributes:
          type: array
          description: Absent in a list, like the following
          items:
            type: object
            required: [name, type, value, binary]
            properties:
              name: {type: string}
              type: {type: string}
              value: {type: string, description: In Base64 if it is binary}
              binary: {type: boolean}
        systemAttributes: {type: object, additionalProperties: {type: string}}
        history: {type: array, items: {$ref: '#/components/schemas/Event'}, description: Absent if the test tools are off}
    Event:
      type: object
      required: [number, type, time, api, queue]
      properties:
        number: {type: integer, format: int64, description: Grows with every event}
        type:
          type: string
          enum:
            - sent
            - deduplicated
            - dropped
            - received
            - extended
            - released
            - deadLettered
            - redriven
            - deleted
            - expired
            - purged
        time: {type: string, format: date-time, description: By the clock of the account}
        api: {type: string, enum: [SQS, OCI, MNS]}
        queue: {type: string}
        messageId: {type: string}
        messageGroup: {type: string}
        body: {type: string}
        attributes: {type: object, additionalProperties: {type: string}, description: Binary values are in Base64}
        visibleAt: {type: string, format: date-time, description: When the message becomes visible}
        receiveCount: {type: integer}
        client: {type: string, description: Address of the client that received the message}
        deadLetterQueue: {type: string, description: Where the message is now}
    Events:
      type: object
      required: [events, cursor]
      properties:
        events: {type: array, items: {$ref: '#/components/schemas/Event'}}
        cursor: {type: string, description: 'As `after`, selects later events only'}
    UnexpectedEvents:
      type: object
      required: [code, message, status, events, closest, cursor]
      properties:
        code: {type: string, enum: [Timeout, UnexpectedEvent]}
        message: {type: string, description: What came instead and where the message is}
        status: {type: integer}
        events: {type: array, items: {$ref: '#/components/schemas/Event'}}
        closest: {type: array, items: {$ref: '#/components/schemas/Event'}}
        cursor: {type: string}
    FaultRequest:
      type: object
      properties:
        action: {type: string, description: 'Name of the action, such as `SendMessage`. Without it, all actions'}
        queue: {type: string, description: 'Name of the queue, in OCI Queue its display name. Without it, all queues'}
        error:
          type: string
          description: Code of an error of the API. Requests fail with it and do nothing
        delay:
          type: [string, number]
          description: |
            How much longer requests take, such as `500ms`, up to 10 minutes. A number is in seconds. With `duplicate` and
            `reorder`, how long messages are held back
        drop:
          type: string
          enum: [before, after-commit]
          description: Closes the connection without a response, either before the request does anything or when it has done it
        duplicate:
          type: boolean
          description: |
            Messages that a request receives are received again later, even if they are deleted. Not for FIFO queues
        reorder:
          type: boolean
          description: |
            The next message is received after the one that follows it. If none follows within a second, the message is received
            and does not count. Not for FIFO queues
        times: {type: integer, minimum: 1, description: 'How many requests are hit, by default one'}
        probability:
          type: number
          exclusiveMinimum: 0
          maximum: 1
          description: 'Instead of `times`, how likely each request is hit. Needs a `seed`'
        seed: {type: integer, format: int64, description: 'Any number. With the same one, the same requests are hit'}
        expiresIn:
          type: [string, number]
          description: 'When the fault ends, in real time: up to an hour, by default after a minute'
    Fault:
      allOf:
        - $ref: '#/components/schemas/FaultRequest'
        - type: object
          required: [id, hits]
          properties:
            id: {type: string}
            remaining: {type: integer, description: How many more requests will be hit. Absent with `probability`}
            hits: {type: integer, description: How many requests were hit}
    Snapshot:
      type: object
      required: [name, queues, messages]
      properties:
        name: {type: string}
        queues: {type: integer, description: Number of queues}
        messages: {type: integer, description: Number of messages in all consumer groups}
    MessageCounts:
      type: object
      required: [visible, inFlight, delayed]
      properties:
        visible: {type: integer}
        inFlight: {type: integer}
        delayed: {type: integer}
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
      required: [services, edition, version]
      properties:
        services:
          type: object
          required: [sqs]
          properties:
            sqs: {type: string, enum: [running, starting]}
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
        scripts: {type: array, maxItems: 0}
    Stage:
      type: object
      required: [completed, scripts]
      properties:
        completed: {type: boolean}
        scripts: {type: array, maxItems: 0}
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
      enum: [sqs.yaml, oci-queue.yaml, mns.yaml, admin.yaml]
    Problem:
      type: object
      required: [code, message, status]
      properties:
        code: {type: string}
        message: {type: string}
        status: {type: integer}
