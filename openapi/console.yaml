# Generated from the controllers. To update: mvn test -Dtest=GeneratedDocumentsIT -Dopenapi.write=true
openapi: 3.1.0
info:
  title: Polyqueue's console
  description: |
    These are the requests of the web console at `/console/`. `docs/access-control.md` in the source code says who may
    send them. Looking at messages changes nothing. With `POLYQUEUE_CONSOLE=read-only`, requests that change something
    get status 403.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
  version: "1"
  summary: "The queues and topics of all APIs with their messages, as the web console shows and changes them."
servers:
- url: ..
  description: This server
tags:
- name: Queues
  description: The queues of all three APIs
- name: Messages
  description: "Search, send, move and delete messages"
- name: Consumer groups
  description: The consumer groups of OCI Queue
- name: Topics
  description: "The topics of Amazon SNS and Alibaba Cloud MNS, and their subscriptions"
- name: Server
  description: "The server, its APIs and accounts"
paths:
  /_polyqueue/console:
    get:
      tags:
      - Server
      summary: Tells what the console allows
      operationId: aboutConsole
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/About"
  /_polyqueue/server:
    get:
      tags:
      - Server
      summary: Shows the state of the server and its database
      operationId: showServer
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ServerView"
  /_polyqueue/apis:
    get:
      tags:
      - Server
      summary: Lists the APIs with the names of their actions and errors
      operationId: listApis
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Apis"
  /_polyqueue/accounts:
    get:
      tags:
      - Server
      summary: Lists the accounts that have queues
      operationId: listAccounts
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Accounts"
  /_polyqueue/clocks:
    get:
      tags:
      - Server
      summary: Lists the clocks that tests have moved or frozen
      description: Each server has its own.
      operationId: listClocks
      parameters:
      - name: account
        in: query
        description: "An account, or `default` for the default accounts. By default, all"
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChangedClocks"
  /_polyqueue/queues:
    get:
      tags:
      - Queues
      summary: Lists the queues of all APIs
      description: "With many messages, the counts may be some seconds old, and at first they may be missing."
      operationId: listQueues
      parameters:
      - name: search
        in: query
        description: "A part of the name, in any case"
        required: false
        schema:
          type: string
          default: ""
        example: e
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, all"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: "An account, or `default` for the default accounts. By default, all"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: sort
        in: query
        description: "`name`; `worst` for dead letters, then blocked message groups, then the age of the oldest message, then the backlog; `oldest`; or the highest count of `visible`, `inFlight` or `delayed` first"
        required: false
        schema:
          type: string
          default: name
      - name: empty
        in: query
        description: Whether to include queues without messages
        required: false
        schema:
          type: boolean
          default: true
      - name: after
        in: query
        description: The value of `next` in the previous response
        required: false
        schema:
          type:
          - string
          - "null"
      - name: limit
        in: query
        description: "How many to list at most, from 1 to 1000"
        required: false
        schema:
          type: integer
          format: int32
          default: 100
        example: 10
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/QueuePage"
        "400":
          $ref: "#/components/responses/InvalidRequest"
    post:
      tags:
      - Queues
      summary: Creates a queue
      description: "By the rules of its API. The body is as in a file of queues, see `docs/queues-from-a-file.md`."
      operationId: addQueue
      parameters:
      - name: api
        in: query
        description: By default SQS
        required: false
        schema:
          type: string
          default: SQS
      - name: account
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        description: "As in a file of queues, with the name"
        content:
          application/json:
            schema:
              type:
              - object
              - "null"
              additionalProperties: {}
            examples:
              queue:
                value:
                  name: billing
                  VisibilityTimeout: 60
                  tags:
                    team: shop
              refused:
                value:
                  name: billing
                  VisibilityTimeout: -1
        required: true
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/QueueView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/queues/{queue}:
    get:
      tags:
      - Queues
      summary: Shows a queue with its settings
      operationId: showQueue
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/QueueDetails"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
    delete:
      tags:
      - Queues
      summary: Deletes a queue with all its messages
      operationId: removeQueue
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: unused
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
    patch:
      tags:
      - Queues
      summary: Changes attributes and tags of a queue
      description: "By the rules of its API, everything or nothing. The body is as in a file of queues, see `docs/queues-from-a-file.md`. Attributes that it does not have stay as they are. Tags replace all that there are."
      operationId: changeQueue
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        description: As in a file of queues. Those that are missing stay as they are
        content:
          application/json:
            schema:
              type:
              - object
              - "null"
              additionalProperties: {}
            examples:
              change:
                value:
                  VisibilityTimeout: 60
                  tags:
                    team: shop
              refused:
                value:
                  VisibilityTimeout: -1
        required: true
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/purge:
    post:
      tags:
      - Queues
      summary: Deletes all messages of a queue
      operationId: emptyQueue
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: unused
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: The only consumer group or dead-letter group to purge
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/activity:
    get:
      tags:
      - Queues
      summary: "Shows what happened in the last hour, and who waits for messages"
      description: "Lists have a value for each minute since the start of the server, at most 60, the oldest first. Those of events have one more, for the last 60 seconds. Events and clients are those of the server that responds."
      operationId: showActivity
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Activity"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/redrive:
    post:
      tags:
      - Queues
      summary: Returns dead letters to the queues that they came from
      description: Runs in the background. `showQueue` reports the progress.
      operationId: startRedrive
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: failed
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RedriveView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
        "409":
          description: A redrive of the queue is already running
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Error"
    delete:
      tags:
      - Queues
      summary: Stops the redrive if one is running
      description: Messages that were moved stay moved.
      operationId: stopRedrive
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: failed
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/messages:
    get:
      tags:
      - Messages
      summary: Lists or searches messages without receiving them
      description: |-
        Messages can also be selected by a field of a JSON body, such as `body.customer.id=42`, and by a message attribute, such as `attribute.color=red`, or `withoutAttribute=color`. `withoutSource=true` selects those that were never dead-lettered. Texts and fields are also found inside Base64, JSON in a string, and the envelopes of SNS, MNS, CloudEvents and Celery. `field=customer.id,total` returns the values of up to 10 fields.

        Up to 10,000 messages are sorted by the time of sending. More are listed by priority or channel, and then by when they become visible. FIFO queues are listed by message group.

        A long search answers after a quarter of a second with what it has found, perhaps nothing. As long as there is a `next`, ask again with it as `after`.
      operationId: listMessages
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the one that every queue has"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: after
        in: query
        description: The value of `next` in the previous response
        required: false
        schema:
          type:
          - string
          - "null"
      - name: limit
        in: query
        description: "How many to list at most, from 1 to 500"
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: field
        in: query
        description: "The paths of up to 10 JSON fields to return, such as `customer.id,total`"
        schema:
          type: string
      - $ref: "#/components/parameters/Search"
      - $ref: "#/components/parameters/State"
      - $ref: "#/components/parameters/SentAfter"
      - $ref: "#/components/parameters/SentBefore"
      - $ref: "#/components/parameters/MessageGroup"
      - $ref: "#/components/parameters/DeadLetterSource"
      - name: bodyContains
        in: query
        description: "A part of the body, in this case only"
        schema:
          type: string
      - name: order
        in: query
        description: By the time at which messages become visible. FIFO queues are always listed by message group
        schema:
          type: string
          default: newest
          enum:
          - newest
          - oldest
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MessagePage"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
    post:
      tags:
      - Messages
      summary: Sends a message to a queue of any API
      description: "The rules are those of the queue's API, and so are the errors. The message has the form in which `showMessage` shows messages: what only a stored message has is ignored."
      operationId: sendMessage
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OutgoingMessage"
            examples:
              text:
                value:
                  body: Hello
              json:
                value:
                  body: "{\"order\": 4711}"
                  delay: 5
                  attributes:
                  - name: source
                    type: String
                    value: shop
              refusedWithoutBody:
                value:
                  delay: 5
        required: true
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sent"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/messages/{message}:
    get:
      tags:
      - Messages
      summary: Shows a message without receiving it
      description: "If the test tools are on, it includes what happened to the message, and also finds messages that are gone."
      operationId: showMessage
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: message
        in: path
        description: The `key` of a message from `listMessages`
        required: true
        schema:
          type: string
        example: 0.1797740548791.1
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the one that every queue has"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: body
        in: query
        description: Whether to include the body
        required: false
        schema:
          type: boolean
          default: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MessageView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          description: "There is no such queue, or the message is no longer there"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Error"
  /_polyqueue/tail/message:
    get:
      tags:
      - Messages
      summary: "Shows a message of the tail with its whole body, whether or not it is still in a queue"
      description: Needs the test tools.
      operationId: showPastMessage
      parameters:
      - name: id
        in: query
        description: As its API shows it
        required: true
        schema:
          type: string
        example: 5fea7756-0ea4-451a-a703-a558b933e274
      - name: account
        in: query
        description: That of its queue or topic
        required: true
        schema:
          type: string
        example: "000000000000"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PastMessage"
        "404":
          description: "The server does not remember the message, or the test tools are off"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Error"
  /_polyqueue/queues/{queue}/messages/{message}/replace:
    post:
      tags:
      - Messages
      summary: Sends a message in place of another one
      description: "For dead letters with a mistake: stores the new message, and deletes the other one afterwards. If the server stops in between, both are there. Nothing is sent if somebody has received, moved or deleted the other one since `listMessages`."
      operationId: replaceMessage
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: message
        in: path
        description: The `key` of a message from `listMessages`
        required: true
        schema:
          type: string
        example: 0.1797740548791.1
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the one that every queue has"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: toSource
        in: query
        description: Whether to send it to the queue that the other one was dead-lettered from
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OutgoingMessage"
            examples:
              text:
                value:
                  body: Corrected
              refusedWithoutBody:
                value:
                  delay: 5
        required: true
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Replacement"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
        "409":
          description: "The other message is no longer as it was, so nothing was sent"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Error"
  /_polyqueue/queues/{queue}/actions:
    post:
      tags:
      - Messages
      summary: "Deletes, releases or redrives some messages"
      description: "Messages that somebody has received, moved or deleted since `listMessages` are left alone. Redriven messages return to the queue that they were dead-lettered from, as new messages."
      operationId: changeMessages
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the one that every queue has"
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ActionRequest"
            examples:
              release:
                value:
                  action: release
                  messages:
                  - 0.1797740548791.1
              refusedWithoutMessages:
                value:
                  action: delete
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BulkResult"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/tasks:
    post:
      tags:
      - Messages
      summary: "Deletes, releases or redrives all messages that match"
      description: "Selects the messages, and then changes them in the background. Those that somebody else receives, moves or deletes in between are left alone. Messages are selected as in `listMessages`. `showTask` reports the progress, and so does `showQueue`."
      operationId: createTask
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the one that every queue has"
        required: false
        schema:
          type:
          - string
          - "null"
      - $ref: "#/components/parameters/Search"
      - $ref: "#/components/parameters/State"
      - $ref: "#/components/parameters/SentAfter"
      - $ref: "#/components/parameters/SentBefore"
      - $ref: "#/components/parameters/MessageGroup"
      - $ref: "#/components/parameters/DeadLetterSource"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TaskRequest"
            examples:
              release:
                value:
                  action: release
              counted:
                value:
                  action: delete
                  perSecond: 100
                  start: false
              refusedWithTypo:
                value:
                  action: remove
        required: true
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TaskView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/tasks/{task}/start:
    post:
      tags:
      - Messages
      summary: Starts a task that was created with `start` false
      operationId: startTask
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: task
        in: path
        description: The `id` from `createTask`
        required: true
        schema:
          type: string
        example: 3b0c1c3e-0000-4000-8000-000000000000
      - name: perSecond
        in: query
        description: Another maximum number of messages per second
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TaskView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchTask"
        "409":
          description: "Its messages are still being selected, or it was started or stopped before"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Error"
  /_polyqueue/queues/{queue}/tasks/{task}:
    get:
      tags:
      - Messages
      summary: Shows the progress of a task
      operationId: showTask
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: task
        in: path
        description: The `id` from `createTask`
        required: true
        schema:
          type: string
        example: 3b0c1c3e-0000-4000-8000-000000000000
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TaskView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchTask"
    delete:
      tags:
      - Messages
      summary: Stops a task
      description: What was done remains done.
      operationId: stopTask
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: task
        in: path
        description: The `id` from `createTask`
        required: true
        schema:
          type: string
        example: 3b0c1c3e-0000-4000-8000-000000000000
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchTask"
  /_polyqueue/queues/{queue}/export:
    get:
      tags:
      - Messages
      summary: Downloads messages as a file
      description: "Selects messages as `listMessages` does, with their bodies. Messages that are received meanwhile are in the file too, once. If the database stops responding in between, the last line has the field `error`."
      operationId: exportMessages
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the one that every queue has"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: messages
        in: query
        description: "The `key` of each message to download, separated by commas. By default, all that match"
        required: false
        schema:
          type:
          - string
          - "null"
      - $ref: "#/components/parameters/Search"
      - $ref: "#/components/parameters/State"
      - $ref: "#/components/parameters/SentAfter"
      - $ref: "#/components/parameters/SentBefore"
      - $ref: "#/components/parameters/MessageGroup"
      - $ref: "#/components/parameters/DeadLetterSource"
      responses:
        "200":
          description: "A message in each line, in the form of *showMessage*"
          content:
            application/x-ndjson:
              schema:
                type: string
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/import:
    post:
      tags:
      - Messages
      summary: Sends the messages of a file to a queue of any API
      description: "For files from `exportMessages`, of which a request can have 16 MiB and 50,000 lines. The messages are sent in their order, by the rules of the queue's API. With curl, use `--data-binary @file`."
      operationId: importMessages
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/x-ndjson:
            schema:
              type: string
            examples:
              lines:
                value: |
                  {"body": "first"}
                  {"body": "second"}
              refusedWithoutLines:
                value: |2+

        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Imported"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/message-groups:
    get:
      tags:
      - Messages
      summary: Lists the message groups of a FIFO queue
      description: "A message group is blocked while its first message is hidden, because somebody has received it or it is delayed."
      operationId: listMessageGroups
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: ordered.fifo
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: search
        in: query
        description: "A part of the name, in any case"
        required: false
        schema:
          type: string
          default: ""
      - name: blocked
        in: query
        description: Whether to list only those that are blocked
        required: false
        schema:
          type: boolean
          default: false
      - name: order
        in: query
        description: "`oldest`, or `received` for those whose first message was received most often"
        required: false
        schema:
          type: string
          default: oldest
      - name: after
        in: query
        description: The value of `next` in the previous response
        required: false
        schema:
          type: integer
          format: int64
          default: 0
      - name: limit
        in: query
        description: "How many to list at most, from 1 to 500"
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MessageGroupPage"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/dead-letters:
    get:
      tags:
      - Messages
      summary: Counts dead letters by source and cause
      description: "Counts for a quarter of a second. As long as there is a `next`, ask again with it as `after`, and add the numbers. To redrive what was counted, use `createTask` with `source` and `attribute.<name>`."
      operationId: countDeadLetters
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the one that every queue has"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: by
        in: query
        description: "Name of an attribute that says the cause. By default, messages are counted by source only"
        required: false
        schema:
          type:
          - string
          - "null"
        example: error
      - name: after
        in: query
        description: The value of `next` in the previous response
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLetterCounts"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/groups:
    post:
      tags:
      - Consumer groups
      summary: Creates a consumer group
      description: By the rules of OCI Queue. The body is as in a file of queues.
      operationId: addConsumerGroup
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: grouped
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: oc1
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        description: As in a file of queues
        content:
          application/json:
            schema:
              type:
              - object
              - "null"
              additionalProperties: {}
            examples:
              group:
                value:
                  displayName: large sums
                  filter: :amount >= 1000
              refused:
                value:
                  displayName: large sums
                  filter: amount >= 1000
        required: true
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/groups/{group}:
    delete:
      tags:
      - Consumer groups
      summary: Deletes a consumer group with its messages
      operationId: removeConsumerGroup
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: grouped
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: oc1
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: path
        description: The `name` of a consumer group from `showQueue`
        required: true
        schema:
          type: string
        example: name-of-a-group
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
    patch:
      tags:
      - Consumer groups
      summary: Changes a consumer group
      description: As `addConsumerGroup`. Attributes that the body does not have stay as they are.
      operationId: changeConsumerGroup
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: grouped
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
        example: oc1
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: path
        description: The `name` of a consumer group from `showQueue`
        required: true
        schema:
          type: string
        example: name-of-a-group
      requestBody:
        description: As in a file of queues. Those that are missing stay as they are
        content:
          application/json:
            schema:
              type:
              - object
              - "null"
              additionalProperties: {}
            examples:
              filter:
                value:
                  filter: :amount >= 2000
              refused:
                value:
                  filter: :amount >=
        required: true
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/filter:
    get:
      tags:
      - Consumer groups
      summary: Tries a filter of a consumer group
      description: "Tries it on the latest messages of the queue, and on one that need not exist. That message has the attributes in parameters such as `attribute.amount=2500`."
      operationId: tryFilter
      parameters:
      - name: queue
        in: path
        description: "The name of the queue, or its key. If several have it, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: grouped
      - name: api
        in: query
        description: "`SQS`, `OCI` or `MNS`. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: The account that the queue belongs to. Required to change the queue or its messages
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The region that the queue is in. By default, any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: filter
        in: query
        required: true
        schema:
          type: string
        example: :amount >= 1000
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Trial"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/topics:
    get:
      tags:
      - Topics
      summary: Lists topics by name
      operationId: listTopics
      parameters:
      - name: search
        in: query
        description: "A part of the name, in any case"
        required: false
        schema:
          type: string
          default: ""
      - name: account
        in: query
        description: "An account, or `default` for the default accounts. By default, all"
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TopicList"
    post:
      tags:
      - Topics
      summary: Creates a topic
      description: "By the rules of its API. The body is as in a file of queues, without subscriptions."
      operationId: addTopic
      parameters:
      - name: api
        in: query
        description: "`SNS`, the default, or `MNS`"
        required: false
        schema:
          type:
          - string
          - "null"
        example: MNS
      - name: account
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        description: As in a file of queues
        content:
          application/json:
            schema:
              type:
              - object
              - "null"
              additionalProperties: {}
            examples:
              topic:
                value:
                  name: headlines
              refused:
                value:
                  name: head lines
        required: true
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TopicView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/topics/{topic}/subscriptions:
    post:
      tags:
      - Topics
      summary: Subscribes a queue or an HTTP endpoint
      description: By the rules of its API. The body is as in a file of queues. It needs no confirmation.
      operationId: addSubscription
      parameters:
      - name: topic
        in: path
        description: The name of the topic
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "`SNS`, the default, or `MNS`"
        required: false
        schema:
          type:
          - string
          - "null"
        example: MNS
      - name: account
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        description: As in a file of queues
        content:
          application/json:
            schema:
              type:
              - object
              - "null"
              additionalProperties: {}
            examples:
              http:
                value:
                  name: to-web
                  Endpoint: http://localhost:8080/news
                  FilterTag: urgent
              refused:
                value:
                  name: to-web
                  Endpoint: nowhere
        required: true
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchTopic"
  /_polyqueue/topics/{topic}/subscriptions/{subscription}:
    delete:
      tags:
      - Topics
      summary: Ends a subscription
      description: Also removes the messages that it has not got yet.
      operationId: removeSubscription
      parameters:
      - name: topic
        in: path
        description: The name of the topic
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "`SNS`, the default, or `MNS`"
        required: false
        schema:
          type:
          - string
          - "null"
        example: MNS
      - name: account
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      - name: subscription
        in: path
        required: true
        schema:
          type: string
        example: to-web
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchTopic"
    patch:
      tags:
      - Topics
      summary: "Changes the filter, the retries or the dead-letter queue of a subscription"
      operationId: changeSubscription
      parameters:
      - name: topic
        in: path
        description: The name of the topic
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "`SNS`, the default, or `MNS`"
        required: false
        schema:
          type:
          - string
          - "null"
        example: MNS
      - name: account
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      - name: subscription
        in: path
        required: true
        schema:
          type: string
        example: to-web
      requestBody:
        description: As in a file of queues. Those that are missing stay as they are
        content:
          application/json:
            schema:
              type:
              - object
              - "null"
              additionalProperties: {}
            examples:
              tag:
                value:
                  FilterTag: important
              refused:
                value:
                  FilterTag: longer than sixteen characters
        required: true
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchTopic"
  /_polyqueue/topics/{topic}/subscriptions/{subscription}/confirmation:
    post:
      tags:
      - Topics
      summary: Confirms a subscription in place of its endpoint
      description: Changes nothing unless it is pending.
      operationId: confirmPendingSubscription
      parameters:
      - name: topic
        in: path
        description: The name of the topic
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "`SNS`, the default, or `MNS`"
        required: false
        schema:
          type:
          - string
          - "null"
        example: MNS
      - name: account
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      - name: subscription
        in: path
        required: true
        schema:
          type: string
        example: to-web
      responses:
        "204":
          description: No Content
        "404":
          $ref: "#/components/responses/NoSuchTopic"
  /_polyqueue/topics/{topic}/subscriptions/{subscription}/events:
    get:
      tags:
      - Topics
      summary: "Shows which of the latest messages a subscription got, and why it did not get the others"
      description: As far as this server has seen them.
      operationId: listSubscriptionEvents
      parameters:
      - name: topic
        in: path
        description: The name of the topic
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "`SNS`, the default, or `MNS`"
        required: false
        schema:
          type:
          - string
          - "null"
        example: MNS
      - name: account
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      - name: subscription
        in: path
        required: true
        schema:
          type: string
        example: to-web
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SubscriptionEvents"
        "404":
          $ref: "#/components/responses/NoSuchTopic"
  /_polyqueue/topics/{topic}:
    get:
      tags:
      - Topics
      summary: "Shows a topic with its subscriptions, and why pushes to them fail"
      operationId: showTopic
      parameters:
      - name: topic
        in: path
        description: The name of the topic
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "`SNS`, the default, or `MNS`"
        required: false
        schema:
          type:
          - string
          - "null"
        example: MNS
      - name: account
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TopicDetails"
        "404":
          $ref: "#/components/responses/NoSuchTopic"
    delete:
      tags:
      - Topics
      summary: Deletes a topic with its subscriptions
      operationId: removeTopic
      parameters:
      - name: topic
        in: path
        description: The name of the topic
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "`SNS`, the default, or `MNS`"
        required: false
        schema:
          type:
          - string
          - "null"
        example: MNS
      - name: account
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: By default that of clients that name none
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "204":
          description: No Content
        "404":
          $ref: "#/components/responses/NoSuchTopic"
  /_polyqueue/diagram:
    get:
      tags:
      - Queues
      summary: "Shows how topics, queues, consumer groups and dead-letter queues are connected, with their counts"
      description: "Has at most 100 nodes. Of more, it prefers those that are connected, and among them the worst queues."
      operationId: showDiagram
      parameters:
      - name: search
        in: query
        description: "A part of a name, in any case. Selects what has it, and all that is connected with that"
        required: false
        schema:
          type: string
          default: ""
      - name: account
        in: query
        description: "An account, or `default` for the default accounts. By default, all"
        required: false
        schema:
          type:
          - string
          - "null"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Diagram"
  /_polyqueue/search:
    get:
      tags:
      - Messages
      summary: "Searches the messages that are in any queue, without receiving them"
      description: |-
        They are selected as in `listMessages`, by `search`, `body.<path>`, `attribute.<name>` and so on. `listTail` finds those that were consumed.

        A long search answers within a second with what it has found, perhaps nothing. As long as there is a `next`, ask again with it as `after`.
      operationId: searchAllQueues
      parameters:
      - name: account
        in: query
        description: "An account, or `default` for the default accounts. By default, all"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: after
        in: query
        description: The value of `next` in the previous response
        required: false
        schema:
          type: string
          default: "0"
      - name: limit
        in: query
        description: "How many to list at most, from 1 to 500"
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SearchResults"
  /_polyqueue/tail:
    get:
      tags:
      - Messages
      summary: "Lists events of messages and requests, merged by their numbers"
      description: |-
        Needs the test tools. Includes what came before the reset or the deletion of an account.

        `show` is `all`, `events`, `requests`, `problems`, or `departures` for the events with which a message has left a queue or was published. `queue` is the name of a queue or a topic. `search` is a message ID, or a text in the decoded body, the action or the error. `api`, `region`, `consumerGroup`, `messageGroup`, `body.<path>` and `attribute.<name>` select too, and `field=customer.id,total` returns the values of up to 10 fields.
      operationId: listTail
      parameters:
      - name: account
        in: query
        description: "An account, or `default` for the default accounts. By default, all"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: after
        in: query
        description: Selects higher numbers
        required: false
        schema:
          type: integer
          format: int64
          default: 0
      - name: before
        in: query
        description: Selects lower numbers
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
      - name: order
        in: query
        description: "`newest` or `oldest`: at which end to begin"
        required: false
        schema:
          type: string
          default: newest
      - name: limit
        in: query
        description: "How many to list at most, from 1 to 500"
        required: false
        schema:
          type: integer
          format: int32
          default: 200
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TailPage"
components:
  schemas:
    About:
      type: object
      description: What the console can offer.
      properties:
        readOnly:
          type: boolean
          description: Whether its requests may change nothing
        testTools:
          type: boolean
          description: Whether the test tools are on
        user:
          $ref: "#/components/schemas/UserView"
          description: Who is logged in; absent if the server needs no login
      required:
      - readOnly
      - testTools
    Accounts:
      type: object
      properties:
        accounts:
          type: array
          items:
            $ref: "#/components/schemas/OwnerView"
      required:
      - accounts
    ActionRequest:
      type: object
      properties:
        action:
          type: string
          description: "`delete`, `release` to make hidden messages visible, or `redrive` to return dead letters to the queue that they came from"
        messages:
          type: array
          description: "The keys of 1 to 1,000 messages"
          items:
            type: string
    Activity:
      type: object
      description: The activity on this server.
      properties:
        sent:
          type: array
          items:
            type: integer
            format: int32
        received:
          type: array
          items:
            type: integer
            format: int32
        deleted:
          type: array
          items:
            type: integer
            format: int32
        messages:
          type: array
          description: How many were in the queue at the end of each full minute
          items:
            type: integer
            format: int32
        latest:
          $ref: "#/components/schemas/Seconds"
          description: The five minutes that end with the latest activity; absent if there was none in the last hour
        waiting:
          type: array
          description: "The clients that wait for messages, at most 100"
          items:
            $ref: "#/components/schemas/WaitingClient"
        waitingCount:
          type: integer
          format: int32
          description: How many there are
      required:
      - deleted
      - messages
      - received
      - sent
      - waiting
      - waitingCount
    Api:
      type: object
      description: An API.
      properties:
        api:
          type: string
        account:
          type: string
          description: The account of clients that name none
        region:
          type: string
          description: The region of clients that name none
        actions:
          type: array
          items:
            type: string
          uniqueItems: true
        errors:
          type: array
          description: The codes of its errors
          items:
            type: string
          uniqueItems: true
      required:
      - account
      - actions
      - api
      - errors
      - region
    Apis:
      type: object
      properties:
        apis:
          type: array
          items:
            $ref: "#/components/schemas/Api"
      required:
      - apis
    Attribute:
      type: object
      description: "An attribute, which OCI Queue calls a custom property and MNS a user property."
      properties:
        name:
          type: string
        type:
          type: string
          description: As the API calls it; null for text
        value:
          type: string
          description: In Base64 if the type is binary
    AttributeView:
      type: object
      properties:
        name:
          type: string
        type:
          type: string
        value:
          type: string
          description: In Base64 if it is binary
        binary:
          type: boolean
      required:
      - binary
      - name
      - type
      - value
    BulkResult:
      type: object
      properties:
        done:
          type: integer
          format: int64
          description: "How many were deleted, released or redriven"
        changed:
          type: integer
          format: int64
          description: "How many were left alone, because since their selection they were received, released, deleted or moved, or because they are too large for this server to redrive"
        withoutSource:
          type: integer
          format: int64
          description: "How many dead letters were left alone, because there is no queue to return them to"
      required:
      - changed
      - done
      - withoutSource
    ChangedClock:
      type: object
      properties:
        account:
          type: string
        frozen:
          type: boolean
        secondsAhead:
          type: integer
          format: int64
          description: "Of real time; negative if it is behind, because it was frozen"
      required:
      - account
      - frozen
      - secondsAhead
    ChangedClocks:
      type: object
      properties:
        clocks:
          type: array
          description: The first 100 by account
          items:
            $ref: "#/components/schemas/ChangedClock"
        total:
          type: integer
          format: int32
          description: How many there are
      required:
      - clocks
      - total
    DeadLetterCounts:
      type: object
      description: The counts of some messages. Those of the next page must be added.
      properties:
        kinds:
          type: array
          items:
            $ref: "#/components/schemas/Kind"
        attributes:
          type: array
          description: Names of attributes that the messages have
          items:
            type: string
          uniqueItems: true
        read:
          type: integer
          format: int32
          description: How many messages were counted
        next:
          type: string
          description: "As `after`, counts the next messages; absent at the end"
      required:
      - attributes
      - kinds
      - read
    Diagram:
      type: object
      description: A diagram.
      properties:
        nodes:
          type: array
          items:
            $ref: "#/components/schemas/DiagramNode"
        edges:
          type: array
          items:
            $ref: "#/components/schemas/DiagramEdge"
        total:
          type: integer
          format: int32
          description: How many nodes there would be without a limit
      required:
      - edges
      - nodes
      - total
    DiagramEdge:
      type: object
      description: A way that messages take.
      properties:
        from:
          type: string
        to:
          type: string
        kind:
          type: string
          description: "`subscription`, `consumerGroup`, `deadLetters`, `copyTo` or `moveTo`"
        filter:
          type: string
          description: "The filter policy or tag of a subscription, or the filter of a consumer group; absent if it takes all messages"
        maxReceiveCount:
          type: integer
          format: int32
          description: After how many receives a message is dead-lettered
        failure:
          type: string
          description: "Why the latest push from this server failed, or why the subscription gets nothing; else absent"
      required:
      - from
      - kind
      - to
    DiagramNode:
      type: object
      description: A part of a diagram.
      properties:
        id:
          type: string
          description: Unique in the diagram
        kind:
          type: string
          description: "`topic`, `endpoint`, `queue`, `consumerGroup` or `deadLetterQueue`"
        name:
          type: string
        api:
          type: string
        account:
          type: string
        region:
          type: string
        key:
          type: string
          description: "Of the queue that it is or belongs to, or the name of the topic"
        group:
          type: string
          description: Selects its messages in the queue; absent if it is the queue itself
        queue:
          $ref: "#/components/schemas/QueueView"
          description: Absent unless it is a queue
        counts:
          $ref: "#/components/schemas/MessageCounts"
          description: "Of a consumer group, or of its dead letters; absent while they are being counted"
        enabled:
          type: boolean
          description: Whether a consumer group gets new messages
        waiting:
          type: integer
          format: int64
          description: How many messages of a topic some subscription has not got yet
      required:
      - account
      - api
      - id
      - key
      - kind
      - name
      - region
    Error:
      type: object
      properties:
        code:
          type: string
        message:
          type: string
        status:
          type: integer
      required:
      - code
      - message
      - status
    EventView:
      type: object
      description: An event in a response.
      properties:
        number:
          type: integer
          format: int64
          description: Grows with every event and request
        type:
          type: string
          description: "What happened in a queue: `sent` (also the arrival of a dead letter), `deduplicated`, `dropped`, `received`, `extended`, `released`, `deadLettered`, `redriven`, `deleted`, `expired` or `purged`; or in a topic: `published`, `deduplicated`, `skipped` (one event for all subscriptions that did not select the message or are not confirmed), `pushed`, `pushFailed`, `pushAbandoned` or `confirmationFailed`"
        time:
          type: string
          format: date-time
          description: By the clock of the account
        api:
          type: string
          description: "The API that the queue or the topic belongs to: `SQS`, `SNS`, `OCI` or `MNS`"
        account:
          type: string
        region:
          type: string
        queue:
          type: string
          description: Absent in events of topics. The dead-letter queue of an OCI queue has its name followed by `-dlq`
        queueKey:
          type: string
          description: "Selects the queue in the console's requests: its name, or the last part of its OCID"
        consumerGroup:
          type: string
          description: "In OCI, the display name of the consumer group, or of that whose dead-letter queue it is. Absent if a message was sent to several"
        consumerGroups:
          type: array
          description: "Those that a message was sent to, if there are several"
          items:
            type: string
        topic:
          type: string
        subscription:
          type: string
          description: "The name of the one that the message was pushed to, or of the only one that was skipped or selected by the request. In SNS, the last part of its ARN"
        subscriptionName:
          type: string
          description: "What people call that subscription: in SNS, the name of its queue or else its endpoint"
        endpoint:
          type: string
          description: "That of the subscription, without a password"
        messageId:
          type: string
          description: As the API shows it; absent if unknown
        messageGroup:
          type: string
        body:
          type: string
          description: Absent if the message was sent before the server's start
        decodedBody:
          type: string
          description: "What is inside the body, if that is Base64 or an envelope"
        attributes:
          type: object
          additionalProperties:
            type: string
          description: "By name, in Base64 if they are binary"
        visibleAt:
          type: string
          format: date-time
          description: When the message becomes visible
        receiveCount:
          type: integer
          format: int32
          description: How often the message had been received
        client:
          type: string
          description: Address of the client that received the message
        deadLetterQueue:
          type: string
          description: Where the message is now
        attempt:
          type: integer
          format: int32
          description: "The number of this attempt to push the message, from 1"
        reason:
          type: string
          description: "Why the push failed, why nothing was sent, or why subscriptions were skipped. Of several skipped ones, it names the first ten"
      required:
      - account
      - api
      - number
      - region
      - time
      - type
    ExecutorView:
      type: object
      description: "A thread that runs requests in batches, which share statements and a commit. The numbers are since the start, except `waiting`."
      properties:
        name:
          type: string
        waiting:
          type: integer
          format: int64
        requests:
          type: integer
          format: int64
        batches:
          type: integer
          format: int64
        seconds:
          type: number
          format: double
          description: How long the batches took
        failed:
          type: integer
          format: int64
        refused:
          type: integer
          format: int64
          description: How many requests were refused because too many waited
      required:
      - batches
      - failed
      - name
      - refused
      - requests
      - seconds
      - waiting
    Group:
      type: object
      description: A consumer group.
      properties:
        name:
          type: string
        displayName:
          type: string
          description: As its owner has chosen it; absent if the API has none
        deadLettersOf:
          type: string
          description: The group whose dead letters it has; absent if it is no dead-letter group
        enabled:
          type: boolean
        filter:
          type: string
          description: Selects its messages; absent if it gets all
        maxReceiveCount:
          type: integer
          format: int32
          description: Absent if it is that of the queue
        visible:
          type: integer
          format: int64
          description: Messages that can be received now
        inFlight:
          type: integer
          format: int64
          description: Messages that were received and are still hidden
        delayed:
          type: integer
          format: int64
          description: Messages that were never received and are still hidden
      required:
      - enabled
      - name
    Imported:
      type: object
      description: What became of the lines of a file.
      properties:
        sent:
          type: integer
          format: int32
          description: How many messages are stored now
        refused:
          type: integer
          format: int32
          description: "How many lines were not sent, because the message was not valid or a duplicate"
        refusals:
          type: array
          description: "The first 1,000 of them, with the reasons"
          items:
            $ref: "#/components/schemas/Refusal"
        leftOut:
          type: array
          description: "What messages of this queue cannot have, and some lines did"
          items:
            type: string
            enum:
            - delay
            - priority
            - channel
            - messageGroup
            - deduplicationId
          uniqueItems: true
        stoppedAt:
          type: integer
          format: int32
          description: The first line that was not sent because the database did not respond; absent if all were
      required:
      - leftOut
      - refusals
      - refused
      - sent
    Kind:
      type: object
      description: Messages that have something in common.
      properties:
        source:
          type: string
          description: The queue that they were dead-lettered from; absent if they were sent to this one
        value:
          type: string
          description: Of the attribute; absent if they do not have it
        messages:
          type: integer
          format: int32
        oldest:
          type: string
          format: date-time
          description: When the first of them was sent
        newest:
          type: string
          format: date-time
          description: When the last of them was sent
      required:
      - messages
      - newest
      - oldest
    LinkedQueue:
      type: object
      description: "A queue, which need not exist."
      properties:
        account:
          type: string
        region:
          type: string
        name:
          type: string
      required:
      - account
      - name
      - region
    MessageCounts:
      type: object
      properties:
        visible:
          type: integer
          format: int64
          description: Messages that can be received now
        inFlight:
          type: integer
          format: int64
          description: Messages that were received and are still hidden
        delayed:
          type: integer
          format: int64
          description: Messages that were never received and are still hidden
      required:
      - delayed
      - inFlight
      - visible
    MessageGroupPage:
      type: object
      description: A page of message groups.
      properties:
        groups:
          type: array
          items:
            $ref: "#/components/schemas/MessageGroupView"
        total:
          type: integer
          format: int64
          description: How many the queue has
        blocked:
          type: integer
          format: int64
          description: How many of them are blocked
        now:
          type: string
          format: date-time
        next:
          type: string
          description: "As `after`, selects the next page; absent on the last one"
      required:
      - blocked
      - groups
      - now
      - total
    MessageGroupView:
      type: object
      description: A message group in a response.
      properties:
        name:
          type: string
        messages:
          type: integer
          format: int32
          description: "How many there are; 1,000 also stands for more"
        first:
          $ref: "#/components/schemas/MessageView"
          description: "The message that comes next. If it is hidden, the group is blocked until it is visible or deleted"
        holder:
          type: string
          description: The client that has the first message; absent if that is not known
      required:
      - first
      - messages
      - name
    MessagePage:
      type: object
      description: "A page of messages. It may have fewer than asked for, even none, although there are more."
      properties:
        messages:
          type: array
          items:
            $ref: "#/components/schemas/MessageView"
        now:
          type: string
          format: date-time
          description: The time of the account
        read:
          type: integer
          format: int32
          description: How many messages were looked at
        next:
          type: string
          description: "As `after`, continues the search; absent at its end"
      required:
      - messages
      - now
      - read
    MessageView:
      type: object
      description: A message in a response.
      properties:
        id:
          type: string
          description: As its API shows it
        key:
          type: string
          description: "Selects the message in requests. Changes when it is received, but older ones remain valid"
        state:
          type: string
          description: "`visible`, `inFlight`, `delayed`, or `gone` if it is only in the history"
        body:
          type: string
          description: "In a list, at most the first 300 characters. Absent if not asked for"
        decodedBody:
          type: string
          description: "What is inside the body's Base64 or envelope, as long as `body` at most; absent if it has neither"
        excerpt:
          type: string
          description: "In the result of a search, the part of the decoded or original body around the first match"
        fields:
          type: object
          additionalProperties:
            type: string
          description: "In a list, the values of the JSON fields that were asked for, by their paths; 300 characters at most"
        binary:
          type: boolean
          description: "Whether the body is no text, but Base64"
        size:
          type: integer
          format: int64
          description: Of the whole body in bytes
        sent:
          type: string
          format: date-time
        visibleAt:
          type: string
          format: date-time
          description: When it becomes or has become visible
        receiveCount:
          type: integer
          format: int32
        firstReceived:
          type: string
          format: date-time
        messageGroup:
          type: string
        deduplicationId:
          type: string
          description: Absent in a list
        channel:
          type: string
        priority:
          type: integer
          format: int32
        deadLetterSource:
          type: string
          description: The queue that it was dead-lettered from
        attributes:
          type: array
          description: "What its sender attached; absent in a list, like the following"
          items:
            $ref: "#/components/schemas/AttributeView"
        systemAttributes:
          type: object
          additionalProperties:
            type: string
          description: What its API has attached
        history:
          type: array
          description: What happened to it; absent if the test tools are off
          items:
            $ref: "#/components/schemas/EventView"
      required:
      - id
      - key
      - state
    NodeView:
      type: object
      properties:
        address:
          type: string
          description: Absent if unknown
        since:
          type: string
          format: date-time
      required:
      - since
    OutgoingMessage:
      type: object
      description: "A message to be sent through any API, in the form in which the console shows messages. What only a stored message has is ignored, so that a message can be sent again as it was shown. Everything can be absent: whether it must be there is up to the API."
      properties:
        body:
          type: string
        attributes:
          type: array
          description: In any order
          items:
            $ref: "#/components/schemas/Attribute"
        delay:
          type: integer
          format: int32
          description: Seconds until it becomes visible; null for the delay of the queue
        priority:
          type: integer
          format: int32
        channel:
          type: string
        messageGroup:
          type: string
        deduplicationId:
          type: string
    OwnerView:
      type: object
      properties:
        account:
          type: string
        queues:
          type: integer
          format: int64
          description: How many it has in all APIs and regions
      required:
      - account
      - queues
    PastMessage:
      type: object
      description: A message as the history knows it.
      properties:
        body:
          type: string
          description: "Absent if it was sent before the server's start, or so long ago that it is forgotten"
        decodedBody:
          type: string
          description: "What is inside the body, if that is Base64 or an envelope"
        messageGroup:
          type: string
        attributes:
          type: object
          additionalProperties:
            type: string
          description: "By name, in Base64 if they are binary"
        history:
          type: array
          description: "Its latest events in all queues, at most 500"
          items:
            $ref: "#/components/schemas/EventView"
      required:
      - history
    Problem:
      type: object
      description: A problem.
      properties:
        about:
          type: string
          description: The field of the response that shows it
        text:
          type: string
          description: "What is wrong, what it leads to and what to do"
      required:
      - about
      - text
    QueueDetails:
      type: object
      description: A queue in a response about it alone. Times are in seconds.
      properties:
        api:
          type: string
        account:
          type: string
        region:
          type: string
        name:
          type: string
        key:
          type: string
          description: Identifies it in its account. Differs from the name only in OCI Queue
        fifo:
          type: boolean
        visible:
          type: integer
          format: int64
          description: "How many messages can be received; absent if not counted yet, like the other counts"
        inFlight:
          type: integer
          format: int64
        delayed:
          type: integer
          format: int64
        deadLetters:
          type: integer
          format: int64
          description: How many messages are in the dead-letter groups of the queue itself
        blockedMessageGroups:
          type: integer
          format: int64
          description: How many message groups wait for a first message that is hidden; only in FIFO queues
        oldest:
          type: string
          format: date-time
          description: When the oldest message was sent; absent if there is none. It is as long ago in real time as the message is old by the clock of the account
        deadLetterQueue:
          type: string
          description: The name of its dead-letter queue
        sources:
          type: array
          description: The names of the queues whose dead-letter queue it is
          items:
            type: string
        sent:
          type: integer
          format: int64
          description: How many messages it got since the start of this server
        received:
          type: integer
          format: int64
          description: How many were received since then; every receive counts
        deleted:
          type: integer
          format: int64
          description: How many were deleted since then
        now:
          type: string
          format: date-time
          description: The time of the account
        created:
          type: string
          format: date-time
        modified:
          type: string
          format: date-time
        visibilityTimeout:
          type: integer
          format: int64
        delay:
          type: integer
          format: int64
        retention:
          type: integer
          format: int64
        receiveWait:
          type: integer
          format: int64
        maximumMessageSize:
          type: integer
          format: int32
        maxReceiveCount:
          type: integer
          format: int32
        attributes:
          type: object
          additionalProperties:
            type: string
          description: "All that clients see, by their names in the API"
        tags:
          type: object
          additionalProperties:
            type: string
        groups:
          type: array
          items:
            $ref: "#/components/schemas/Group"
        messageFields:
          type: array
          description: What its messages can have besides body and attributes
          items:
            type: string
            enum:
            - delay
            - priority
            - channel
            - messageGroup
            - deduplicationId
          uniqueItems: true
        attributeTypes:
          type: array
          description: The types of message attributes; empty if they have none
          items:
            type: string
        tasks:
          type: array
          description: "What is or was done with many messages lately, the newest first"
          items:
            $ref: "#/components/schemas/TaskView"
        redrive:
          $ref: "#/components/schemas/RedriveView"
          description: The latest redrive of its messages; absent if there was none
      required:
      - account
      - api
      - attributeTypes
      - attributes
      - created
      - delay
      - deleted
      - fifo
      - groups
      - key
      - maximumMessageSize
      - messageFields
      - modified
      - name
      - now
      - receiveWait
      - received
      - region
      - retention
      - sent
      - sources
      - tags
      - tasks
      - visibilityTimeout
    QueuePage:
      type: object
      description: A page of the list.
      properties:
        queues:
          type: array
          items:
            $ref: "#/components/schemas/QueueView"
        total:
          type: integer
          format: int32
          description: How many queues there are on all pages
        next:
          type: string
          description: "As `after`, selects the next page; absent on the last one"
      required:
      - queues
      - total
    QueueView:
      type: object
      description: A queue in a response.
      properties:
        api:
          type: string
        account:
          type: string
        region:
          type: string
        name:
          type: string
        key:
          type: string
          description: Identifies it in its account. Differs from the name only in OCI Queue
        fifo:
          type: boolean
        visible:
          type: integer
          format: int64
          description: "How many messages can be received; absent if not counted yet, like the other counts"
        inFlight:
          type: integer
          format: int64
        delayed:
          type: integer
          format: int64
        deadLetters:
          type: integer
          format: int64
          description: How many messages are in the dead-letter groups of the queue itself
        blockedMessageGroups:
          type: integer
          format: int64
          description: How many message groups wait for a first message that is hidden; only in FIFO queues
        oldest:
          type: string
          format: date-time
          description: When the oldest message was sent; absent if there is none. It is as long ago in real time as the message is old by the clock of the account
        deadLetterQueue:
          type: string
          description: The name of its dead-letter queue
        sources:
          type: array
          description: The names of the queues whose dead-letter queue it is
          items:
            type: string
        sent:
          type: integer
          format: int64
          description: How many messages it got since the start of this server
        received:
          type: integer
          format: int64
          description: How many were received since then; every receive counts
        deleted:
          type: integer
          format: int64
          description: How many were deleted since then
      required:
      - account
      - api
      - deleted
      - fifo
      - key
      - name
      - received
      - region
      - sent
      - sources
    RedriveView:
      type: object
      description: The progress of a redrive.
      properties:
        status:
          type: string
          description: "`RUNNING`, `CANCELLING`, `CANCELLED`, `COMPLETED` or `FAILED`"
        moved:
          type: integer
          format: int64
        toMove:
          type: integer
          format: int64
          description: Counted at the start
        started:
          type: string
          format: date-time
        failure:
          type: string
          description: "Why it failed, or has left messages in the queue"
      required:
      - moved
      - started
      - status
      - toMove
    Refusal:
      type: object
      properties:
        line:
          type: integer
          format: int32
          description: "Its number, from 1"
        message:
          type: string
      required:
      - line
      - message
    Replacement:
      type: object
      properties:
        id:
          type: string
          description: As its API shows it; that of the original if it is a duplicate
        key:
          type: string
          description: Selects it in requests; absent if it is not in this queue
        stored:
          type: boolean
          description: Whether it is in a queue now
        problem:
          type: string
          description: Why it was not stored; absent if it was
        queue:
          type: string
          description: The key of the queue that the new message was sent to
        original:
          type: string
          enum:
          - deleted
          - kept
          - changed
          - unknown
      required:
      - id
      - original
      - queue
      - stored
    RequestView:
      type: object
      description: "A request to one of the queue APIs. It has no credentials, signatures, receipt handles or message bodies."
      properties:
        number:
          type: integer
          format: int64
          description: "Its position among all events and requests, taken when it was answered"
        firstNumber:
          type: integer
          format: int64
          description: The number of the first of several empty receives that this entry stands for; else `number`
        time:
          type: string
          format: date-time
          description: "When it was answered, by the clock of its account"
        account:
          type: string
          description: That of the caller
        api:
          type: string
          description: "`SQS`, `SNS` (also for STS), `OCI` or `MNS`"
        action:
          type: string
          description: "`unknown` if the API has no such action, or refused the request before it had read it"
        queue:
          type: string
          description: "As the request names it, whether or not it exists. For OCI, the display name if it was found, else the OCID"
        topic:
          type: string
        caller:
          type: string
          description: The client's IP address and port
        status:
          type: integer
          format: int32
          description: The HTTP status; 0 if there was no response
        outcome:
          type: string
          enum:
          - succeeded
          - failed
          - dropped
        error:
          type: string
          description: "The code of the error, or of that of the first entry that failed"
        errorMessage:
          type: string
          description: "The beginning of its text, without what could be secret"
        fault:
          type: string
          description: The ID of the fault that hit it
        entries:
          type: integer
          format: int32
          description: "How many entries a batch had, or how many messages a receive returned"
        failedEntries:
          type: integer
          format: int32
          description: How many entries of a batch failed
        count:
          type: integer
          format: int64
          description: "How many requests this entry stands for. Consecutive empty receives from a queue share one, which describes the latest"
        durationMillis:
          type: integer
          format: int64
          description: "The time until the response, including the wait of a long poll"
      required:
      - account
      - action
      - api
      - caller
      - count
      - durationMillis
      - firstNumber
      - number
      - outcome
      - status
      - time
    SearchResult:
      type: object
      description: "A message, and where it is."
      properties:
        api:
          type: string
        account:
          type: string
        region:
          type: string
        queue:
          type: string
          description: The name of the queue
        key:
          type: string
          description: Identifies the queue in its account
        group:
          type: string
          description: Selects the consumer group or dead-letter group in requests; absent if it is the primary one
        consumerGroup:
          type: string
          description: "The display name of the consumer group, or of that whose dead letter it is; absent if the queue has only one"
        dead:
          type: boolean
          description: Whether it is in a dead-letter queue
        now:
          type: string
          format: date-time
          description: The time of the account
        message:
          $ref: "#/components/schemas/MessageView"
      required:
      - account
      - api
      - dead
      - key
      - message
      - now
      - queue
      - region
    SearchResults:
      type: object
      description: "A page of results. It may have fewer than asked for, even none, although there are more."
      properties:
        results:
          type: array
          items:
            $ref: "#/components/schemas/SearchResult"
        queues:
          type: integer
          format: int32
          description: How many queues there are to search
        remaining:
          type: integer
          format: int64
          description: How many of them are not searched to their end yet
        next:
          type: string
          description: "As `after`, continues the search; absent at its end"
      required:
      - queues
      - remaining
      - results
    Seconds:
      type: object
      description: "One value for each second, the oldest first."
      properties:
        sent:
          type: array
          items:
            type: integer
            format: int32
        received:
          type: array
          items:
            type: integer
            format: int32
        deleted:
          type: array
          items:
            type: integer
            format: int32
        messages:
          type: array
          description: "How many were in the queue. With many messages, it changes less often"
          items:
            type: integer
            format: int32
        secondsAgo:
          type: integer
          format: int64
          description: How long ago the last of these seconds was
      required:
      - deleted
      - messages
      - received
      - secondsAgo
      - sent
    Sent:
      type: object
      description: What became of a message that was valid.
      properties:
        id:
          type: string
          description: As its API shows it; that of the original if it is a duplicate
        key:
          type: string
          description: Selects it in requests; absent if it is not in this queue
        stored:
          type: boolean
          description: Whether it is in a queue now
        problem:
          type: string
          description: Why it was not stored; absent if it was
      required:
      - id
      - stored
    ServerView:
      type: object
      description: "The server that responds, and its database."
      properties:
        version:
          type: string
        now:
          type: string
          format: date-time
        started:
          type: string
          format: date-time
        problems:
          type: array
          description: What needs attention
          items:
            $ref: "#/components/schemas/Problem"
        servers:
          type: array
          description: "Those that share the database, at least this one"
          items:
            $ref: "#/components/schemas/NodeView"
        waitingConsumers:
          type: integer
          format: int32
          description: How many requests wait for messages on this server
        executors:
          type: array
          items:
            $ref: "#/components/schemas/ExecutorView"
        databaseVersion:
          type: string
        databaseSize:
          type: integer
          format: int64
          description: In bytes
        oldestTransaction:
          $ref: "#/components/schemas/TransactionView"
          description: Absent if none is open
        tables:
          type: array
          items:
            $ref: "#/components/schemas/TableView"
      required:
      - databaseSize
      - databaseVersion
      - executors
      - now
      - problems
      - servers
      - started
      - tables
      - version
      - waitingConsumers
    SubscriptionEvents:
      type: object
      description: What became of the latest messages for a subscription.
      properties:
        remembered:
          type: boolean
          description: "False if the test tools are off, without which there are no events"
        events:
          type: array
          description: "The oldest first, at most 20"
          items:
            $ref: "#/components/schemas/EventView"
      required:
      - events
      - remembered
    SubscriptionView:
      type: object
      description: A subscription.
      properties:
        name:
          type: string
          description: "In SNS, the last part of its ARN"
        label:
          type: string
          description: "Its name if the subscriber has chosen that, else its queue or endpoint"
        endpoint:
          type: string
        format:
          type: string
          description: How its messages are written
        filter:
          type: string
          description: Its filter policy or tag; absent if it gets all messages
        pending:
          type: boolean
          description: Whether it waits for its confirmation
        note:
          type: string
          description: Why it gets no messages at all; absent if it does
        attributes:
          type: object
          additionalProperties:
            type: string
          description: "Those that can be set, by their names in the API"
        queue:
          $ref: "#/components/schemas/LinkedQueue"
          description: The subscribed queue; absent if it is an endpoint outside
        deadLetterQueue:
          $ref: "#/components/schemas/LinkedQueue"
          description: The queue that gets a message when its retries are used up; absent if there is none
        waiting:
          type: integer
          format: int32
          description: "How many messages it has not got yet, at most 10,000"
        failures:
          type: integer
          format: int32
          description: The largest number of failed attempts of one of them
        nextAttempt:
          type: string
          format: date-time
          description: When one is sent again; absent if there is none
        failure:
          type: string
          description: Why the latest push from this server failed; absent if it did not
        failedSecondsAgo:
          type: integer
          format: int64
          description: How long ago that was
      required:
      - attributes
      - endpoint
      - failures
      - format
      - label
      - name
      - pending
      - waiting
    TableView:
      type: object
      properties:
        name:
          type: string
        live:
          type: integer
          format: int64
        dead:
          type: integer
          format: int64
          description: Deleted rows that still take space
        vacuumed:
          type: string
          format: date-time
      required:
      - dead
      - live
      - name
    TailEntry:
      type: object
      description: An event or a request in the tail.
      properties:
        number:
          type: integer
          format: int64
          description: Its position among all events and requests. The events of a purge share one
        event:
          $ref: "#/components/schemas/EventView"
          description: Without its message; absent if it is a request
        request:
          $ref: "#/components/schemas/RequestView"
          description: Absent if it is an event
        messageId:
          type: string
          description: As the API shows it; absent if unknown
        excerpt:
          type: string
          description: "At most 300 characters of the decoded body: its beginning, or the part around what was searched for"
        fields:
          type: object
          additionalProperties:
            type: string
          description: "The values of the JSON fields that were asked for, by their paths; 300 characters at most"
      required:
      - number
    TailPage:
      type: object
      description: "A part of the tail. It may have fewer entries than asked for, even none, although there are more."
      properties:
        entries:
          type: array
          description: "The oldest first, in either order"
          items:
            $ref: "#/components/schemas/TailEntry"
        cursor:
          type: integer
          format: int64
          description: Everything that happens later has a higher number
        next:
          type: integer
          format: int64
          description: "Continues in the same order: as `before` if that is `newest`, else as `after`. Absent if nothing is left to read"
        forgotten:
          type: boolean
          description: "Whether entries that were asked for may have been dropped, because there was no memory for them"
      required:
      - cursor
      - entries
      - forgotten
    TaskRequest:
      type: object
      properties:
        action:
          type: string
          description: As in `changeMessages`
        perSecond:
          type: integer
          format: int32
          description: "The maximum number of messages per second. By default, there is no limit"
        start:
          type: boolean
          description: "Whether to start when all messages are selected; by default, yes"
    TaskView:
      type: object
      description: "Something that is done with many messages in the background, in a response."
      properties:
        id:
          type: string
        action:
          type: string
          description: "`delete`, `release` or `redrive`"
        status:
          type: string
          description: "`selecting`, `selected`, `running`, `cancelled`, `completed` or `failed`"
        group:
          type: string
          description: The consumer group whose messages they are
        progressed:
          type: string
          format: date-time
          description: "When something has happened last, by the clock of the service, like `now`"
        now:
          type: string
          format: date-time
        perSecond:
          type: integer
          format: int32
        selected:
          type: integer
          format: int64
          description: "The number of messages, which grows while they are being selected"
        done:
          type: integer
          format: int64
          description: "How many were deleted, released or redriven"
        changed:
          type: integer
          format: int64
          description: "How many were left alone, because since their selection they were received, released, deleted or moved, or because they are too large for this server to redrive"
        withoutSource:
          type: integer
          format: int64
          description: "How many dead letters were left alone, because there is no queue to return them to"
      required:
      - action
      - changed
      - done
      - group
      - id
      - now
      - progressed
      - selected
      - status
      - withoutSource
    TopicDetails:
      type: object
      description: A topic with its subscriptions.
      properties:
        api:
          type: string
        account:
          type: string
        region:
          type: string
        name:
          type: string
        now:
          type: string
          format: date-time
          description: The time of the account
        created:
          type: string
          format: date-time
        maximumMessageSize:
          type: integer
          format: int32
          description: In bytes
        tags:
          type: object
          additionalProperties:
            type: string
        subscriptions:
          type: array
          items:
            $ref: "#/components/schemas/SubscriptionView"
      required:
      - account
      - api
      - created
      - maximumMessageSize
      - name
      - now
      - region
      - subscriptions
      - tags
    TopicList:
      type: object
      properties:
        topics:
          type: array
          items:
            $ref: "#/components/schemas/TopicView"
      required:
      - topics
    TopicView:
      type: object
      description: A topic in a list.
      properties:
        api:
          type: string
        account:
          type: string
        region:
          type: string
        name:
          type: string
        subscriptions:
          type: integer
          format: int32
        waiting:
          type: integer
          format: int64
          description: How many messages some subscription has not got yet
        failing:
          type: array
          description: The labels of the subscriptions whose latest push from this server failed
          items:
            type: string
      required:
      - account
      - api
      - failing
      - name
      - region
      - subscriptions
      - waiting
    TransactionView:
      type: object
      properties:
        process:
          type: integer
          format: int32
          description: "Absent if it needs none, because it is prepared"
        owner:
          type: string
        client:
          type: string
        seconds:
          type: integer
          format: int64
      required:
      - client
      - owner
      - seconds
    Trial:
      type: object
      description: What a filter selects.
      properties:
        selects:
          type: boolean
          description: Whether it selects a message with the given attributes
        selected:
          type: integer
          format: int32
          description: How many of the latest messages it selects
        tried:
          type: integer
          format: int32
          description: "How many these are, at most 100"
        messages:
          type: array
          description: The beginnings of the latest ones
          items:
            $ref: "#/components/schemas/TriedMessage"
      required:
      - messages
      - selected
      - selects
      - tried
    TriedMessage:
      type: object
      properties:
        id:
          type: string
        body:
          type: string
        selected:
          type: boolean
      required:
      - body
      - id
      - selected
    UserView:
      type: object
      description: Who is logged in.
      properties:
        name:
          type: string
        role:
          type: string
          description: '`viewer` or `operator`'
      required:
      - name
      - role
    WaitingClient:
      type: object
      description: A client that waits for messages.
      properties:
        client:
          type: string
          description: Its address
        group:
          type: string
          description: Its consumer group
        channel:
          type: string
        seconds:
          type: integer
          format: int64
          description: How long it waits at most
        limit:
          type: integer
          format: int32
      required:
      - client
      - group
      - limit
      - seconds
  responses:
    InvalidRequest:
      description: The request cannot be served as it is. Nothing was changed
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Error"
    NoSuchTopic:
      description: There is no such topic or subscription
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Error"
    NoSuchQueue:
      description: There is no such queue or consumer group
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Error"
    NoSuchTask:
      description: "There is no such queue, or it has no such task"
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Error"
  parameters:
    State:
      name: state
      in: query
      description: "By default, messages in any state"
      schema:
        type: string
        enum:
        - visible
        - inFlight
        - delayed
    Search:
      name: search
      in: query
      description: "A part of the body in any case, or the ID of a message"
      schema:
        type: string
      example: E
    SentAfter:
      name: sentAfter
      in: query
      description: The earliest time of sending
      schema:
        type: string
        format: date-time
    SentBefore:
      name: sentBefore
      in: query
      description: A time after the latest time of sending
      schema:
        type: string
        format: date-time
    MessageGroup:
      name: messageGroup
      in: query
      description: "The message group, in FIFO queues"
      schema:
        type: string
    DeadLetterSource:
      name: source
      in: query
      description: The queue that they were dead-lettered from
      schema:
        type: string
