# Generated from the controllers. To update: mvn test -Dtest=GeneratedDocumentsIT -Dopenapi.write=true
openapi: 3.1.0
info:
  title: Polyqueue's test tools
  description: |
    The test tools are on with the bundled PostgreSQL and with Docker Compose. Set `POLYQUEUE_TEST_TOOLS` to turn them on or
    off. Their requests are about one account: that of the parameter `account`, else the 12 digits of the access key in
    `Authorization`, else the default accounts of all three APIs.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
  version: "1"
  summary: "Watch messages, let time pass, make requests fail, and start again from a known state."
servers:
- url: ..
  description: This server
tags:
- name: Events
  description: Wait for what happens to messages
- name: Faults
  description: Make requests fail
- name: Clock
  description: Let time pass
- name: Accounts
  description: Start again from a known state
paths:
  /_polyqueue/events:
    get:
      tags:
      - Events
      summary: Shows what happened to messages
      description: |-
        Returns the selected events since the server's start. With `count` or `wait` it responds as soon as there are as many as expected, past ones included. With `none` it succeeds if there are none until the wait is over. A failed check says what came instead, and where the message is now. With `Accept: text/event-stream`, it sends the events as they happen.

        No request changes a message. The latest events are in memory, up to `POLYQUEUE_HISTORY_SIZE`.

        Events can also be selected by a field of a JSON body, such as `body.customer.id=42`, and by a message attribute, such as `attribute.color=red`.
      operationId: findEvents
      parameters:
      - name: after
        in: query
        description: Cursor of an earlier response. Only later events count
        required: false
        schema:
          type: integer
          format: int64
          default: 0
        example: 0
      - name: count
        in: query
        description: How many events are expected at least
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
      - name: none
        in: query
        description: Whether no event is expected
        required: false
        schema:
          type: boolean
          default: false
      - name: wait
        in: query
        description: "The longest time to wait, such as `5s` or `200ms`, up to 10 minutes"
        required: false
        schema:
          type: string
          default: 0s
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "000000000000"
      - name: queue
        in: query
        description: Name of the queue
        schema:
          type: string
        example: peeked
      - name: type
        in: query
        description: What happened; several separated by commas
        schema:
          type: string
          pattern: "^[A-Za-z]+(,[A-Za-z]+)*$"
        example: "sent,received"
      - name: messageId
        in: query
        description: "ID of the message, as in the API"
        schema:
          type: string
      - name: messageGroup
        in: query
        description: Message group of a FIFO queue
        schema:
          type: string
      - name: body
        in: query
        description: The complete body
        schema:
          type: string
      - name: bodyContains
        in: query
        description: A part of the body
        schema:
          type: string
      responses:
        "200":
          description: The selected events
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Events"
            text/event-stream:
              schema:
                type: string
        "408":
          description: Fewer events than expected
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Unexpected"
        "409":
          description: There was an event although none was expected
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Unexpected"
  /_polyqueue/queues/{queue}/idle:
    get:
      tags:
      - Events
      summary: Waits until the consumers of a queue are done
      description: "Responds when no message of the queue is visible, delayed or in flight. Dead letters do not count."
      operationId: awaitIdle
      parameters:
      - name: queue
        in: path
        description: "Name of the queue, or the last part of its OCID"
        required: true
        schema:
          type: string
        example: empty
      - name: region
        in: query
        description: "Region of the queue, if there are several with that name"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: wait
        in: query
        description: "The longest time to wait, such as `5s` or `200ms`, up to 10 minutes"
        required: false
        schema:
          type: string
          default: 0s
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "000000000000"
      responses:
        "200":
          description: No messages are left
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Left"
        "408":
          description: "Messages are left, and the text says where they are"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NotIdle"
  /_polyqueue/faults:
    get:
      tags:
      - Faults
      summary: Lists the faults and how many requests they have hit
      operationId: listFaults
      parameters:
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "000000000000"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FaultList"
    post:
      tags:
      - Faults
      summary: Makes requests fail
      description: |-
        Applies to the next requests of the account, to any of the three APIs that have the action and the error. If several faults match a request, the one that was added first applies.

        Exactly one of `error`, `drop`, `duplicate` and `reorder` says what happens, or only `delay`.
      operationId: addFault
      parameters:
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "000000000000"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/FaultRequest"
            examples:
              error:
                value:
                  action: SendMessage
                  queue: payments
                  error: RequestThrottled
                  times: 2
              lostResponse:
                value:
                  action: SendMessage
                  queue: payments
                  drop: after-commit
              slowness:
                value:
                  queue: payments
                  delay: 500ms
                  probability: 0.1
                  seed: 42
                  expiresIn: 5m
              duplicate:
                value:
                  queue: payments
                  duplicate: true
              anotherOrder:
                value:
                  queue: payments
                  reorder: true
                  times: 3
              refusedWithTypo:
                value:
                  action: SendMesage
                  error: RequestThrottled
        required: true
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FaultView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
    delete:
      tags:
      - Faults
      summary: Ends all faults
      operationId: removeFaults
      parameters:
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "000000000000"
      responses:
        "204":
          description: No Content
  /_polyqueue/faults/{id}:
    delete:
      tags:
      - Faults
      summary: Ends a fault
      operationId: removeFault
      parameters:
      - name: id
        in: path
        description: ID from `addFault`
        required: true
        schema:
          type: string
        example: "1"
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "000000000000"
      responses:
        "204":
          description: No Content
  /_polyqueue/clock:
    get:
      tags:
      - Clock
      summary: Shows the time of an account
      description: "Each account has its own clock, which all times of its queues, messages and topics follow. After an hour without requests to the test tools, it shows real time again. Each server has its own clocks."
      operationId: getClock
      parameters:
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "100000000001"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ShownClock"
    delete:
      tags:
      - Clock
      summary: Returns to real time
      operationId: resetClock
      parameters:
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "100000000001"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ShownClock"
  /_polyqueue/clock/advance:
    post:
      tags:
      - Clock
      summary: Lets time pass
      description: "Moves the clock forward. Responds when everything has happened that is due by then: delayed messages and messages in flight are visible, and waiting receivers have got them. Expired messages are gone. Pushes of topics were attempted, each at its time."
      operationId: advanceClock
      parameters:
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "100000000001"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Advance"
            examples:
              quarterOfAnHour:
                value:
                  by: 15m
              refusedWithoutDuration:
                value: {}
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Advanced"
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/clock/freeze:
    post:
      tags:
      - Clock
      summary: Stops the clock
      description: It then moves only when it is advanced. Receives that wait for messages end in real time.
      operationId: freezeClock
      parameters:
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "100000000001"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ShownClock"
  /_polyqueue/clock/resume:
    post:
      tags:
      - Clock
      summary: Lets a stopped clock continue from the time that it shows
      operationId: resumeClock
      parameters:
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "100000000001"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ShownClock"
  /_polyqueue/reset:
    post:
      tags:
      - Accounts
      summary: Deletes everything of an account
      description: "Deletes all queues with their messages, all topics, tasks, events, faults and snapshots, and returns the clock to real time. Clients stay connected. Receives that wait for messages of a deleted queue fail like any other request to it."
      operationId: resetAccount
      parameters:
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "100000000001"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Deleted"
  /_polyqueue/snapshots:
    get:
      tags:
      - Accounts
      summary: Lists the snapshots of an account
      operationId: listSnapshots
      parameters:
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "100000000001"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Snapshots"
  /_polyqueue/snapshots/{name}:
    post:
      tags:
      - Accounts
      summary: Keeps what an account has
      description: "Keeps all queues with their settings, tags, consumer groups and messages, and all topics with their subscriptions. Replaces a snapshot with the same name. The snapshots of an account are deleted after an hour without requests to the test tools."
      operationId: keepSnapshot
      parameters:
      - name: name
        in: path
        description: "1 to 80 letters, digits, dots, hyphens and underscores"
        required: true
        schema:
          type: string
        example: base
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "100000000001"
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Snapshot"
        "400":
          $ref: "#/components/responses/InvalidRequest"
    delete:
      tags:
      - Accounts
      summary: Deletes a snapshot
      operationId: deleteSnapshot
      parameters:
      - name: name
        in: path
        description: "1 to 80 letters, digits, dots, hyphens and underscores"
        required: true
        schema:
          type: string
        example: base
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "100000000001"
      responses:
        "204":
          description: No Content
  /_polyqueue/snapshots/{name}/restore:
    post:
      tags:
      - Accounts
      summary: Returns an account to a snapshot
      description: "Afterwards, the account has exactly the queues, messages and topics of the snapshot, whatever has happened since. Delays, visibility timeouts and retention periods go on from where they were. Events since the snapshot are forgotten. Receipt handles from before are void."
      operationId: restoreSnapshot
      parameters:
      - name: name
        in: path
        description: "1 to 80 letters, digits, dots, hyphens and underscores"
        required: true
        schema:
          type: string
        example: base
      - name: account
        in: query
        description: The account that the request is about
        schema:
          type: string
        example: "100000000001"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Snapshot"
        "400":
          $ref: "#/components/responses/InvalidRequest"
components:
  schemas:
    Advance:
      type: object
      properties:
        by:
          type: string
          description: "How far, such as `90s`, `15m`, `14d` or `PT15M`. A number is in seconds"
    Advanced:
      type: object
      description: What has happened.
      properties:
        now:
          type: string
          format: date-time
        visible:
          type: integer
          format: int64
          description: Messages that were delayed or in flight became visible
        expired:
          type: integer
          format: int64
          description: Messages were removed because their retention period was over
      required:
      - expired
      - now
      - visible
    Deleted:
      type: object
      properties:
        queues:
          type: integer
          format: int32
          description: How many were deleted
      required:
      - queues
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
          description: Grows with every event
        type:
          type: string
          description: "What happened: `sent`, `deduplicated`, `dropped`, `received`, `extended`, `released`, `deadLettered`, `redriven`, `deleted`, `expired` or `purged`"
        time:
          type: string
          format: date-time
          description: By the clock of the account
        api:
          type: string
          description: The API that the queue belongs to
        queue:
          type: string
        messageId:
          type: string
          description: As the API shows it; absent if unknown
        messageGroup:
          type: string
        body:
          type: string
          description: Absent if the message was sent before the server's start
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
      required:
      - api
      - number
      - queue
      - time
      - type
    Events:
      type: object
      description: "The events, if they are as the request expects."
      properties:
        events:
          type: array
          items:
            $ref: "#/components/schemas/EventView"
        cursor:
          type: string
          description: The value of `after` that selects later events only
      required:
      - cursor
      - events
    FaultList:
      type: object
      properties:
        faults:
          type: array
          items:
            $ref: "#/components/schemas/FaultView"
      required:
      - faults
    FaultRequest:
      type: object
      description: "A fault as tests describe it, in JSON. Everything is optional, but something must happen."
      properties:
        action:
          type: string
          description: The name of the action that it happens to
        queue:
          type: string
          description: The name of the queue that it happens to
        error:
          type: string
          description: The code of the error with which requests fail
        delay:
          type: string
          description: "How long requests take longer, or messages are held back"
        drop:
          type: string
          description: '`before` or `after-commit`'
        duplicate:
          type: boolean
          description: Whether received messages are delivered again
        reorder:
          type: boolean
          description: Whether messages are received in another order
        times:
          type: integer
          format: int32
          description: How many requests it happens to
        probability:
          type: number
          format: double
          description: "How likely it happens to each request, up to 1"
        seed:
          type: integer
          format: int64
          description: Determines which requests are hit. The same ones are every time
        expiresIn:
          type: string
          description: "How long it applies at most, in real time"
    FaultView:
      type: object
      description: A fault in a response.
      properties:
        id:
          type: string
        action:
          type: string
          description: The name of the action that it happens to
        queue:
          type: string
          description: The name of the queue that it happens to
        error:
          type: string
          description: The code of the error with which requests fail
        delay:
          type: string
          description: "How long requests take longer, or messages are held back"
        drop:
          type: string
          description: '`before` or `after-commit`'
        duplicate:
          type: boolean
          description: Whether received messages are delivered again
        reorder:
          type: boolean
          description: Whether messages are received in another order
        times:
          type: integer
          format: int32
          description: How many requests it happens to
        probability:
          type: number
          format: double
          description: "How likely it happens to each request, up to 1"
        seed:
          type: integer
          format: int64
          description: Determines which requests are hit. The same ones are every time
        expiresIn:
          type: string
          description: "How long it applies at most, in real time"
        remaining:
          type: integer
          format: int32
          description: How many more requests it will hit; absent if that is left to chance
        hits:
          type: integer
          format: int32
          description: How many requests it has hit
      required:
      - hits
      - id
    Left:
      type: object
      description: "How many messages are left, in all consumer groups of the queue. Dead letters do not count."
      properties:
        visible:
          type: integer
          format: int64
        inFlight:
          type: integer
          format: int64
        delayed:
          type: integer
          format: int64
      required:
      - delayed
      - inFlight
      - visible
    NotIdle:
      type: object
      description: The response if messages are left when the wait is over.
      properties:
        code:
          type: string
        message:
          type: string
        status:
          type: integer
          format: int32
        messages:
          $ref: "#/components/schemas/Left"
      required:
      - code
      - message
      - messages
      - status
    ShownClock:
      type: object
      description: "A clock. If the request is about several accounts, it is that of the first one by name."
      properties:
        now:
          type: string
          format: date-time
        frozen:
          type: boolean
        offset:
          type: string
          description: "How far it is ahead of real time, in ISO 8601"
      required:
      - frozen
      - now
      - offset
    Snapshot:
      type: object
      description: What an account had at some time.
      properties:
        name:
          type: string
        queues:
          type: integer
          format: int32
        messages:
          type: integer
          format: int64
          description: "The number of messages, in all consumer groups"
      required:
      - messages
      - name
      - queues
    Snapshots:
      type: object
      properties:
        snapshots:
          type: array
          items:
            $ref: "#/components/schemas/Snapshot"
      required:
      - snapshots
    Unexpected:
      type: object
      description: "The events, if they are not as the request expects."
      properties:
        code:
          type: string
        message:
          type: string
        status:
          type: integer
          format: int32
        events:
          type: array
          description: Those that were selected
          items:
            $ref: "#/components/schemas/EventView"
        closest:
          type: array
          description: Others that come closest
          items:
            $ref: "#/components/schemas/EventView"
        cursor:
          type: string
      required:
      - closest
      - code
      - cursor
      - events
      - message
      - status
  responses:
    InvalidRequest:
      description: The request cannot be served as it is. Nothing was changed
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Error"
