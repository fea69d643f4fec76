# Generated from the controllers. To update: mvn test -Dtest=GeneratedDocumentsIT -Dopenapi.write=true
openapi: 3.1.0
info:
  title: Polyqueue's test tools
  description: |
    The test tools are on by default with the bundled PostgreSQL and with Docker Compose. Set `POLYQUEUE_TEST_TOOLS` to
    turn them on or off.

    Each request applies to the account in the `account` parameter. If you omit it, the server uses the 12-digit access
    key in the `Authorization` header. If there is no such key, the request applies to the default accounts of all three
    APIs.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
  version: "1"
  summary: "Watch messages, advance the clock, make requests fail, and reset to a known state."
servers:
- url: ..
  description: This server
tags:
- name: Events
  description: Wait for message events
- name: Requests
  description: Wait for client requests
- name: Faults
  description: Make requests fail
- name: Triggers
  description: Have a queue invoke your test's Lambda handler
- name: Clock
  description: Advance or freeze the clock
- name: Accounts
  description: "Create your own account, and reset it to a known state"
paths:
  /_polyqueue/events:
    get:
      tags:
      - Events
      summary: Shows what happened to messages
      description: |-
        Returns the matching events since the account's last reset. With `atLeast`, the server responds as soon as there are that many, including past events. With `exactly`, it then waits until the account is quiet (see `settle` and `allowPending`) and counts again. A failed check reports what happened instead, and where the messages are now. The request fails if it names an unknown queue, consumer group, topic or subscription, even if it only lists or streams events. To stream events as they happen, send `Accept: text/event-stream`.

        This request never changes a message. The latest events are kept in memory, up to `POLYQUEUE_HISTORY_SIZE`.

        You can also select events by a field in a JSON body, such as `body.customer.id=42`, or by a message attribute, such as `attribute.color=red`. The value is parsed as a JSON literal if possible, and is otherwise a string. Types must match: `42` is a number and `"42"` is a string. Unless `raw` is set, matching also looks inside Base64 and inside SNS, MNS, CloudEvents and Celery envelopes. It never looks inside a JSON string.
      operationId: findEvents
      parameters:
      - name: after
        in: query
        description: "The cursor from an earlier response. Only later events count, regardless of resets"
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
        example: 0
      - name: atLeast
        in: query
        description: The minimum number of events; 1 if only `wait` is given
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          minimum: 1
      - name: exactly
        in: query
        description: The exact number of events; 0 for none
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          minimum: 0
      - name: wait
        in: query
        description: "How long to wait for the expected count, such as `5s` or `200ms`, up to 10 minutes"
        required: false
        schema:
          type: string
          default: 0s
      - name: settle
        in: query
        description: "How long `exactly` waits for unfinished messages. The timer restarts whenever a message is received or finished, but extends the check by at most another `wait`"
        required: false
        schema:
          type: string
          default: 3s
      - name: allowPending
        in: query
        description: "Lets `exactly` pass even if messages are unfinished. A message is unfinished if it was received and not deleted, is waiting for a push or a retry, or is visible or delayed in a queue or consumer group that has been polled or has a trigger. Also lets `exactly=0` pass if no client in the account has polled for messages by the end of `wait`, as when you test a producer, or if a function that could cause the event has not run"
        required: false
        schema:
          type: boolean
          default: false
      - name: allowNearMiss
        in: query
        description: "Lets `exactly=0` pass even if a message only just misses the criteria: it has a similar name, such as `order_id` for `orderId`, a value of another type, or one that differs only in case or separators"
        required: false
        schema:
          type: boolean
          default: false
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: default
      - name: queue
        in: query
        description: "The queue's name, logical ID, URL, ARN or OCID. If more than one queue has that name, append `@` and the region or compartment. If no queue has that name, `billing` refers to the OCI consumer group named `billing`, and `billing-dlq` to the group's dead-letter queue"
        schema:
          type: string
      - name: consumerGroup
        in: query
        description: "An OCI consumer group's display name or OCID, or `primary`"
        schema:
          type: string
      - name: topic
        in: query
        description: The topic name
        schema:
          type: string
      - name: subscription
        in: query
        description: "A subscription to that topic, identified by its name, endpoint or ARN, or by the name of its queue or function"
        schema:
          type: string
      - name: endpoint
        in: query
        description: A phone number or a subscription's endpoint
        schema:
          type: string
      - name: type
        in: query
        description: "The event type, or a comma-separated list such as `sent,received`"
        schema:
          type: string
          pattern: "^[A-Za-z]+(,[A-Za-z]+)*$"
      - name: messageId
        in: query
        description: "The message ID, as the API returns it"
        schema:
          type: string
      - name: messageGroup
        in: query
        description: "The message group or, in OCI, the channel"
        schema:
          type: string
      - name: body
        in: query
        description: The complete body
        schema:
          type: string
      - name: bodyContains
        in: query
        description: Text to find in the body
        schema:
          type: string
      - name: raw
        in: query
        description: "Matches `body`, `bodyContains` and fields only against the body as it was sent, without decoding Base64 or unwrapping an envelope"
        schema:
          type: boolean
          default: false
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
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "409":
          description: "More events than expected, messages are unfinished, or the check could never have failed"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/queues/{queue}/idle:
    get:
      tags:
      - Events
      summary: Waits until a queue's consumers are done
      description: "Responds when the queue has no visible, delayed or in-flight messages. Dead letters do not count. Once any of the queue's consumer groups has been polled, groups that have never been polled do not count either. The server records a warning for the account if such a group has messages and is not the primary group, if no message reaches the queue during the test, or if the queue has dead letters that no check looks at."
      operationId: awaitIdle
      parameters:
      - name: queue
        in: path
        description: "The queue, specified as in `findEvents`"
        required: true
        schema:
          type: string
        example: empty
      - name: consumerGroup
        in: query
        description: "Wait only for this consumer group, whether or not it has been polled"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region, if more than one queue has that name"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: wait
        in: query
        description: "How long to wait, such as `5s` or `200ms`, up to 10 minutes"
        required: false
        schema:
          type: string
          default: 0s
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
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
          description: Messages are left. The response says where they are
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/NotIdle"
        "409":
          description: "There is no such queue, or the application uses another account"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/requests:
    get:
      tags:
      - Requests
      summary: Shows the requests to the queue APIs
      description: |-
        Returns the matching requests that completed since the account's last reset, including rejected ones. With `atLeast`, the server responds as soon as there are that many, including past requests. With `exactly`, it then waits until the account is quiet, as in `findEvents`, and counts again. A failed check reports which requests arrived instead.

        The latest requests are kept in memory, without credentials, signatures, receipt handles or message bodies. Consecutive empty receives from a queue share one entry, and checks use its `count`.
      operationId: findRequests
      parameters:
      - name: after
        in: query
        description: "The cursor from an earlier response. Only later requests count, regardless of resets"
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
        example: 0
      - name: atLeast
        in: query
        description: The minimum number of requests; 1 if only `wait` is given
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          minimum: 1
      - name: exactly
        in: query
        description: The exact number of requests; 0 for none
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          minimum: 0
      - name: wait
        in: query
        description: "How long to wait for the expected count, such as `5s` or `200ms`, up to 10 minutes"
        required: false
        schema:
          type: string
          default: 0s
      - name: settle
        in: query
        description: "How long `exactly` waits for unfinished messages. The timer restarts whenever a message is received or finished, but extends the check by at most another `wait`"
        required: false
        schema:
          type: string
          default: 3s
      - name: allowPending
        in: query
        description: "Lets `exactly` pass even if messages are unfinished. A message is unfinished if it was received and not deleted, is waiting for a push or a retry, or is visible or delayed in a queue or consumer group that has been polled or has a trigger. Also lets `exactly=0` pass if no client in the account has polled for messages by the end of `wait`, as when you test a producer, or if a template's function that could cause the request has not run"
        required: false
        schema:
          type: boolean
          default: false
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: default
      - name: action
        in: query
        description: "The action name, such as `SendMessage`. Also matches the action's batch version"
        schema:
          type: string
      - name: queue
        in: query
        description: "The queue, specified as in *findEvents*"
        schema:
          type: string
      - name: consumerGroup
        in: query
        description: "The OCI consumer group, specified as in *findEvents*"
        schema:
          type: string
      - name: topic
        in: query
        description: The topic name
        schema:
          type: string
      - name: outcome
        in: query
        description: The request's outcome
        schema:
          type: string
          enum:
          - succeeded
          - failed
          - dropped
      - name: error
        in: query
        description: The error code
        schema:
          type: string
      - name: fault
        in: query
        description: "The ID of the fault that hit the request, `true` for any fault, or `false` for none"
        schema:
          type: string
          pattern: "^(true|false|[0-9]+)$"
      responses:
        "200":
          description: The selected requests
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Requests"
        "408":
          description: Fewer requests than expected
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "409":
          description: "More requests than expected, messages are unfinished, or the check could never have failed"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/faults:
    get:
      tags:
      - Faults
      summary: Lists the faults and how many requests they have hit
      operationId: listFaults
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: default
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
      summary: Injects a fault
      description: |-
        The fault applies to the account's next requests, in every API that has the given action and error. If more than one fault matches a request, the oldest one applies. A fault for receives also hits long polls that are already waiting.

        Specify exactly one of `error`, `drop`, `duplicate` and `reorder`, with an optional `delay`, or only a `delay`.
      operationId: addFault
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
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
              oneEntryOfABatch:
                value:
                  action: DeleteMessage
                  queue: payments
                  error: true
                  entries: 1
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
      summary: Removes all faults
      operationId: removeFaults
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "000000000000"
      responses:
        "204":
          description: No Content
  /_polyqueue/faults/{id}:
    get:
      tags:
      - Faults
      summary: "Shows a fault, or waits for it to hit a request"
      description: "With `hits` or `wait`, the server responds as soon as the fault has hit that many requests, including past ones, and those requests have completed. A failed check reports which requests arrived instead."
      operationId: getFault
      parameters:
      - name: id
        in: path
        description: The ID from `addFault`
        required: true
        schema:
          type: string
        example: "4711"
      - name: hits
        in: query
        description: How many requests you expect the fault to hit; 1 if only `wait` is given
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          minimum: 1
      - name: wait
        in: query
        description: "How long to wait, such as `5s` or `200ms`, up to 10 minutes"
        required: false
        schema:
          type: string
          default: 0s
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "000000000000"
      responses:
        "200":
          description: The fault
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FaultView"
        "404":
          description: There is no such fault
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "408":
          description: Fewer hits than expected
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
    delete:
      tags:
      - Faults
      summary: Removes a fault
      operationId: removeFault
      parameters:
      - name: id
        in: path
        description: The ID from `addFault`
        required: true
        schema:
          type: string
        example: "1"
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "000000000000"
      responses:
        "204":
          description: No Content
  /_polyqueue/faults/verify:
    post:
      tags:
      - Faults
      summary: Checks that every fault has hit a request
      description: |-
        Fails if a fault with `times` has not hit any request since the last reset, even if the fault has expired, because the test then never exercised that failure. Removed faults do not count. Before failing, the check waits until the account is quiet, as `findEvents` does with `exactly`.

        Also fails if a consumer has tried to delete a message that `advanceUntilDeadLettered` returned, unless a request to `findEvents` has asked for that `lateDelete` event. Call this at the end of each test.
      operationId: verifyFaults
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "100000000001"
      responses:
        "204":
          description: Every fault has hit a request
        "409":
          description: "A fault has not hit any request, or a consumer accepted a dead letter too late"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/queues/{queue}/triggers:
    post:
      tags:
      - Triggers
      summary: Attaches a handler to an SQS queue as a trigger
      description: "The server polls the queue as Lambda does, and posts each event to the endpoint as a Lambda Invoke request. It first sends a dry run: an empty object with the header `X-Amz-Invocation-Type: DryRun`, which the endpoint must answer with 204. The trigger lasts until you remove it or reset the account. It is also removed if a queue's event cannot reach the endpoint and another dry run fails 3 seconds later."
      operationId: attachTrigger
      parameters:
      - name: queue
        in: path
        description: "The queue, specified as in `findEvents`. Or a function's logical ID or name: the handler then runs in its place, with the triggers and subscriptions that its template or queue file declares. A name that a template's function shares with its queue means the function"
        required: true
        schema:
          type: string
        example: triggering
      - name: region
        in: query
        description: "The queue's region, if more than one queue has that name"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "000000000000"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TriggerRequest"
            examples:
              handler:
                value:
                  endpoint: http://127.0.0.1:8080/invocations
              partialFailuresAndAFilter:
                value:
                  endpoint: http://127.0.0.1:8080/invocations
                  concurrency: 1
                  BatchSize: 5
                  FunctionResponseTypes:
                  - ReportBatchItemFailures
                  FilterCriteria:
                    Filters:
                    - Pattern:
                        body:
                          kind:
                          - order
              refusedWithoutEndpoint:
                value:
                  BatchSize: 5
        required: true
      responses:
        "201":
          description: The trigger is attached
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AttachedTrigger"
        "409":
          description: "There is no such queue, or the endpoint did not answer the dry run with 204"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/functions/{function}/environment:
    get:
      tags:
      - Triggers
      summary: Returns the environment variables of a template's function
      description: "References are resolved for the account, and queue URLs point to this server."
      operationId: getFunctionEnvironment
      parameters:
      - name: function
        in: path
        description: The function's logical ID or name
        required: true
        schema:
          type: string
        example: Billing
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "100000000003"
      responses:
        "200":
          description: The function's environment
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FunctionEnvironment"
        "409":
          description: No template has such a function
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/triggers/{id}:
    delete:
      tags:
      - Triggers
      summary: "Removes a trigger, if it still exists"
      description: "The handler receives no more events, and messages that were waiting for an invocation become visible again. The request does not wait for running invocations, but their results still apply."
      operationId: removeTrigger
      parameters:
      - name: id
        in: path
        description: The ID that was returned when you attached the trigger
        required: true
        schema:
          type: string
        example: 6a1d0c52-0000-4000-8000-000000000000
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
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
      summary: Shows the time on an account's clock
      description: "Each account has its own clock, which its queues, messages and topics follow. The clock returns to real time after an hour without requests to the test tools. It survives a restart, but running servers do not share their clocks."
      operationId: getClock
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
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
      summary: Returns the clock to real time
      description: "Visible messages stay visible. Delayed and in-flight messages stay hidden for their remaining time, unless the clock was frozen and has fallen behind. If the clock was ahead, earlier MNS receipt handles become invalid, because they contain the time when the message becomes visible again."
      operationId: resetClock
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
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
  /_polyqueue/clock/preview:
    get:
      tags:
      - Clock
      summary: "Shows what advancing the clock would do, without moving it"
      operationId: previewAdvance
      parameters:
      - name: by
        in: query
        description: "How far to move the clock, as in `advanceClock`"
        required: true
        schema:
          type: string
        example: 14d
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "100000000001"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Advanced"
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/clock/advance:
    post:
      tags:
      - Clock
      summary: Moves the clock forward
      description: "Responds once everything that was due by the new time has happened: delayed and in-flight messages have become visible and reached waiting receivers, expired messages are gone, and topic pushes were attempted at their due times. The server waits up to 20 seconds for running function invocations before it moves the clock, and again for the invocations that result."
      operationId: advanceClock
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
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
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Advanced"
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/clock/advance-until-dead-lettered:
    post:
      tags:
      - Clock
      summary: Advances the clock until a message is dead-lettered
      description: "Repeats three steps: waits for a delivery, gives the consumer time to delete or release the message, and advances the clock to the end of the visibility timeout. This also works if the message was sent, received or even dead-lettered before the call, as long as no other message was sent after that. If the consumer deletes the message too late, `verifyFaults` fails."
      operationId: advanceUntilDeadLettered
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "000000000000"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UntilDeadLettered"
            examples:
              ofAQueue:
                value:
                  queue: retried
              refusedWithoutQueue:
                value: {}
        required: true
      responses:
        "200":
          description: A message was dead-lettered
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLettered"
        "408":
          description: No consumer received the message in time
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "409":
          description: "The message was deleted, or the queue has no dead-letter queue"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/clock/freeze:
    post:
      tags:
      - Clock
      summary: Freezes the clock
      description: A frozen clock moves only when you advance it. Long polls still time out in real time.
      operationId: freezeClock
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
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
      summary: Restarts a frozen clock from the time that it shows
      operationId: resumeClock
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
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
  /_polyqueue/accounts:
    post:
      tags:
      - Accounts
      summary: Creates an account
      description: "The account starts with the queues that the server's queue files declare for the default accounts, plus those in the request body. It is deleted after an hour without requests to the test tools or to an API."
      operationId: createAccount
      parameters:
      - name: brief
        in: query
        description: "Leaves the lists of queues and topics empty, which is quicker. `getAddress` looks one up"
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/QueueDeclaration"
            examples:
              withQueues:
                value:
                  queues: "sqs: {queues: [{name: orders, VisibilityTimeout: 60}]}"
              withATemplate:
                value:
                  queues: "Resources: {Orders: {Type: AWS::SQS::Queue, Properties: {QueueName: !ImportValue orders}}}"
                  parameters:
                    orders: orders-test
              refusedWithTypo:
                value:
                  queues: "sqs: {queues: [{nane: orders}]}"
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AccountView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/accounts/{account}:
    get:
      tags:
      - Accounts
      summary: Shows an account and its current queues
      operationId: getAccount
      parameters:
      - name: account
        in: path
        description: "The account to use: 12 digits or `default`"
        required: true
        schema:
          type: string
        example: "100000000002"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AccountView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
    put:
      tags:
      - Accounts
      summary: Declares queues in an account
      description: "Use this for applications whose credentials you cannot change. Missing queues are created, queues with different settings are updated, and a reset recreates deleted ones. The declaration replaces any earlier one, but deletes nothing."
      operationId: declareQueues
      parameters:
      - name: account
        in: path
        description: "The account to use: 12 digits or `default`"
        required: true
        schema:
          type: string
        example: "100000000002"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/QueueDeclaration"
            examples:
              withQueues:
                value:
                  queues: "mns: {queues: [{name: mails}]}"
              refusedWithTypo:
                value:
                  queues: "mns: {queues: [{nane: mails}]}"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AccountView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
    delete:
      tags:
      - Accounts
      summary: Deletes everything in an account
      description: "Deletes all queues, topics, tasks and faults, and returns the clock to real time. Waiting receives fail. Queues that the server created in this account at startup are created again."
      operationId: deleteAccount
      parameters:
      - name: account
        in: path
        description: "The account to use: 12 digits or `default`"
        required: true
        schema:
          type: string
        example: "100000000002"
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/address:
    get:
      tags:
      - Accounts
      summary: "Gets the address of one queue, consumer group or topic"
      description: A name takes precedence over a logical ID. The request is refused unless exactly one resource matches.
      operationId: getAddress
      parameters:
      - name: sqsQueue
        in: query
        description: "The name or logical ID of an SQS queue, to get its URL"
        required: false
        schema:
          type:
          - string
          - "null"
        example: orders
      - name: ociQueue
        in: query
        description: "The display name of an OCI queue, to get its OCID"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: consumerGroup
        in: query
        description: "With `ociQueue`, a group's display name or `primary`, to get the group's OCID"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: topic
        in: query
        description: "The name or logical ID of an SNS or MNS topic, to get its ARN"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "100000000003"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Address"
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/accounts/{account}/oci-config:
    get:
      tags:
      - Accounts
      summary: Returns an OCI configuration that selects an account
      description: "The OCI SDKs need a private key to sign requests. The returned key is generated, and grants no access to a server that has keys configured."
      operationId: getOciConfig
      parameters:
      - name: account
        in: path
        description: "The account to use: 12 digits or `default`"
        required: true
        schema:
          type: string
        example: "100000000002"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OciConfig"
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/teardown:
    post:
      tags:
      - Accounts
      summary: Lets consumers stop promptly
      description: |-
        Call this before you stop a consumer. The account's waiting long polls on this server return empty after 100 ms. A later one returns empty once no message has been on its way to it for 200 ms, or for 5 seconds if its queue was not long-polled during the test. These polls are not listed among the requests, and triggers are not affected.

        The teardown lasts until you finish the test, reset or delete the account, or call `endTeardown`, but at most five minutes.
      operationId: beginTeardown
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "100000000001"
      responses:
        "204":
          description: No Content
    delete:
      tags:
      - Accounts
      summary: Lets long polls wait in full again
      description: Use this to end a teardown without resetting the account.
      operationId: endTeardown
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "100000000001"
      responses:
        "204":
          description: No Content
  /_polyqueue/finish:
    post:
      tags:
      - Accounts
      summary: Finishes a test with one request
      description: "Does the work of `verifyFaults`, `listWarnings`, and then `resetAccount` or `deleteAccount`. A failed verification is part of the result, and the account is cleaned up anyway."
      operationId: finishTest
      parameters:
      - name: verify
        in: query
        description: False if the test has already failed
        required: false
        schema:
          type: boolean
          default: true
      - name: delete
        in: query
        description: Whether to delete the account instead of resetting it
        required: false
        schema:
          type: boolean
          default: false
      - name: wait
        in: query
        description: "How long a reset waits for in-flight messages, such as `5s` or `200ms`"
        required: false
        schema:
          type: string
          default: 3s
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "100000000001"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TestResult"
  /_polyqueue/reset:
    post:
      tags:
      - Accounts
      summary: Empties an account for the next test
      description: "Ends all faults, and waits until no message is in flight. Consumers receive no new messages during the wait. Then removes all messages, deduplication IDs and pushes, and returns the clock to real time. Queues, consumer groups, topics, subscriptions and waiting receives are kept, and declared resources that were deleted are recreated. From then on, checks see only later events and requests."
      operationId: resetAccount
      parameters:
      - name: wait
        in: query
        description: "How long to wait for in-flight messages, such as `5s` or `200ms`"
        required: false
        schema:
          type: string
          default: 3s
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "100000000001"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Reset"
  /_polyqueue/report:
    get:
      tags:
      - Events
      summary: Reports what has happened in an account
      description: "The report lists the latest events and requests since the last reset, shows the remaining messages, and links to the console."
      operationId: getReport
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: "000000000000"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AccountReport"
  /_polyqueue/warnings:
    get:
      tags:
      - Events
      summary: Lists an account's warnings
      description: "Warnings cover what has happened since the last reset, such as a delivery that AWS would reject. Each is listed once. Messages that reached no consumer group, function or subscription come first, unless a check asked for that, with a count and an example for up to ten queues and topics. Next come up to ten queues whose consumers outlasted the visibility timeout, and up to ten warnings about queues that a test waited on to become idle, but that had no messages or had dead letters that no check looked at. Up to ten other warnings follow, and a final line tells you if there are more."
      operationId: listWarnings
      parameters:
      - name: account
        in: query
        description: "The account to use: 12 digits or `default`"
        schema:
          type: string
        example: default
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WarningList"
components:
  schemas:
    AccountConsumerGroup:
      type: object
      description: A consumer group in an OCI queue.
      properties:
        name:
          type: string
          description: The display name
        id:
          type: string
          description: The OCID. The primary group has the same OCID as its queue
      required:
      - id
      - name
    AccountQueue:
      type: object
      description: A queue in an account.
      properties:
        api:
          type: string
          description: "`SQS`, `OCI` or `MNS`"
        name:
          type: string
        url:
          type: string
          description: Only for SQS
        id:
          type: string
          description: "The OCID, only for OCI Queue"
        logicalIds:
          type: array
          description: "Its logical ID in a template, with and without the CDK's hash and the stack's name"
          items:
            type: string
        consumerGroups:
          type: array
          description: Only for an OCI queue that has consumer groups
          items:
            $ref: "#/components/schemas/AccountConsumerGroup"
      required:
      - api
      - logicalIds
      - name
    AccountReport:
      type: object
      properties:
        message:
          type: string
          description: "Human-readable, multiline text"
      required:
      - message
    AccountTopic:
      type: object
      description: A topic in an account.
      properties:
        api:
          type: string
          description: '`SNS` or `MNS`'
        name:
          type: string
        arn:
          type: string
        logicalIds:
          type: array
          description: As for a queue
          items:
            type: string
      required:
      - api
      - arn
      - logicalIds
      - name
    AccountView:
      type: object
      description: "An account and the credentials that select it. If keys are configured for an API, the key determines the account instead."
      properties:
        account:
          type: string
          description: "12 digits, or `default`"
        region:
          type: string
          description: The region of its SQS queues if they share one; otherwise the default region for declared queues
        accessKeyId:
          type: string
          description: For SQS and MNS
        secretAccessKey:
          type: string
        tenancyId:
          type: string
          description: For OCI Queue
        queues:
          type: array
          items:
            $ref: "#/components/schemas/AccountQueue"
        topics:
          type: array
          items:
            $ref: "#/components/schemas/AccountTopic"
        notes:
          type: array
          description: "After a declaration, what was loaded from the templates, and what was skipped"
          items:
            type: string
        warnings:
          type: array
          description: "After a declaration, the templates' warnings"
          items:
            type: string
      required:
      - accessKeyId
      - account
      - notes
      - queues
      - region
      - secretAccessKey
      - tenancyId
      - topics
      - warnings
    Address:
      type: object
      properties:
        address:
          type: string
          description: "A URL, an OCID or an ARN"
      required:
      - address
    Advance:
      type: object
      properties:
        by:
          type: string
          description: "How far to move the clock, such as `90s`, `15m`, `14d` or `PT15M`. A plain number means seconds"
      required:
      - by
    Advanced:
      type: object
      description: The result of advancing the clock.
      properties:
        now:
          type: string
          format: date-time
        visible:
          type: integer
          format: int64
          description: The number of delayed or in-flight messages that became visible
        expired:
          type: integer
          format: int64
          description: The number of messages that were removed because their retention period ended
      required:
      - expired
      - now
      - visible
    AttachedTrigger:
      type: object
      properties:
        id:
          type: string
          format: uuid
          description: "For a queue, the UUID of the event source mapping"
        functionName:
          type: string
          description: "For a queue, a name that the server generated"
        functionArn:
          type: string
        timeoutSeconds:
          type: integer
          format: int32
          description: "Only for a template's function: its `Timeout`, which never cuts off the handler"
      required:
      - functionArn
      - functionName
      - id
    DeadLettered:
      type: object
      properties:
        deliveries:
          type: integer
          format: int32
          description: How many times the message was received before it was dead-lettered
        event:
          $ref: "#/components/schemas/EventView"
          description: Its `deadLettered` event
      required:
      - deliveries
      - event
    DeclaredFile:
      type: object
      description: "A queue file, a template, or the CDK's manifest."
      properties:
        name:
          type: string
          description: "The file's path on the client, for messages and for telling stacks apart. The server never opens it"
          maxLength: 1000
          minLength: 0
        bytes:
          type: string
          description: "The file's content in Base64. It is UTF-8, or UTF-16 with a byte order mark"
        text:
          type: string
          description: "The file's content as text, instead of `bytes`"
      required:
      - name
    EventView:
      type: object
      description: An event in the life of a message.
      properties:
        number:
          type: integer
          format: int64
          description: Its position in the sequence of all events and requests
        type:
          type: string
          description: "In a queue: `sent` (also for the arrival of a dead letter), `deduplicated`, `dropped`, `received`, `extended` (its timeout was changed to any value but 0), `released`, `lateDelete` and `lateExtension` (a consumer came after its visibility timeout), `invokeFailed` (a Lambda function failed), `deadLettered`, `redriven`, `deleted`, `expired` or `purged`. In a topic: `published`, `deduplicated`, `skipped` (one event for all subscriptions that did not select the message or are not confirmed, and one for each function without an endpoint), `pushed`, `pushFailed`, `pushAbandoned` or `confirmationFailed`"
        time:
          type: string
          format: date-time
          description: The time on the account's clock
        api:
          type: string
          description: "The API of the queue or topic: `SQS`, `SNS`, `OCI` or `MNS`"
        account:
          type: string
        region:
          type: string
        queue:
          type: string
          description: "The queue's name; absent in topic events. An OCI dead-letter queue is named after its consumer group or, if there is only one, after its queue, with the suffix `-dlq`"
        queueKey:
          type: string
          description: "Identifies the queue in console requests: its name, or the last part of its OCID"
        parentQueue:
          type: string
          description: "In OCI, the queue's name if `queue` is a dead-letter queue that is named after its group"
        groupKey:
          type: string
          description: "In OCI, identifies the consumer group or dead-letter group in console requests, even after it is renamed. Absent if the message was sent to more than one group"
        consumerGroup:
          type: string
          description: "In OCI, the consumer group's display name, also for events in its dead-letter queue. Absent if the message was sent to more than one group"
        consumerGroups:
          type: array
          description: "The consumer groups that the message was sent to, if there is more than one"
          items:
            type: string
        topic:
          type: string
        subscription:
          type: string
          description: "The subscription's name, if a push or skip concerns exactly one subscription or the request selects one. In SNS, the last part of its ARN"
        subscriptionName:
          type: string
          description: "A readable name for that subscription: in SNS, its queue's name or, if it has no queue, its endpoint"
        endpoint:
          type: string
          description: "The subscription's endpoint, without a password, or the phone number that was published to. A secured server also hides a URL's path and query"
        messageId:
          type: string
          description: The ID as the API shows it; absent if unknown
        messageGroup:
          type: string
          description: "The message group or, in OCI, the channel"
        body:
          type: string
          description: Absent if the message was sent before the server started
        decodedBody:
          type: string
          description: "The decoded content, if the body is Base64 or an envelope"
        attributes:
          type: object
          additionalProperties:
            type: string
          description: The message attributes by name; binary values are in Base64
        visibleAt:
          type: string
          format: date-time
          description: When the message becomes visible
        visibilityTimeout:
          type: integer
          format: int64
          description: The new timeout in seconds; only in `extended`
        receiveCount:
          type: integer
          format: int32
          description: The message's receive count at the time of the event
        client:
          type: string
          description: The address of the client that received the message
        deadLetterQueue:
          type: string
          description: The queue that the message was moved to
        maxReceiveCount:
          type: integer
          format: int32
          description: The number of receives after which its queue moves a message to the dead-letter queue; only in `deadLettered`
        attempt:
          type: integer
          format: int32
          description: "The number of this push attempt, starting at 1"
        reason:
          type: string
          description: "How late a consumer was, why the push or the invocation failed, why nothing was sent, why subscriptions were skipped (up to ten of them), why a `dropped` message reached no consumer group or function, or why enabled groups skipped a `sent` message"
        reasons:
          type: array
          description: "The same explanation as a list, if more than one consumer group or subscription skipped the message"
          items:
            type: string
      required:
      - account
      - api
      - number
      - region
      - time
      - type
    Events:
      type: object
      description: The selected events.
      properties:
        events:
          type: array
          items:
            $ref: "#/components/schemas/EventView"
        cursor:
          type: string
          description: The value of `after` that selects only later events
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
      properties:
        action:
          type: string
          description: "The action to hit, including its batch version"
        queue:
          type: string
          description: "Hit only requests for this queue, specified as in `findEvents`"
          maxLength: 256
          minLength: 0
        consumerGroup:
          type: string
          description: Hit only requests for this OCI consumer group
          maxLength: 256
          minLength: 0
        topic:
          type: string
          description: "Hit only requests for the topic with this name, such as `Publish` requests. The resulting pushes are not affected"
          maxLength: 256
          minLength: 0
        error:
          type:
          - string
          - boolean
          description: "The error code that requests fail with, or `true` for an error that the API's SDKs do not retry"
        entries:
          type: integer
          format: int32
          description: "Fails only this many entries at the start of a batch, and processes the others. A request for a single message counts as a batch of one"
          minimum: 1
        delay:
          type: string
          description: "How long requests are delayed, or messages are held back"
        drop:
          type: string
          description: "When to close the connection: `before` or `after-commit`"
          enum:
          - before
          - after-commit
        duplicate:
          type: boolean
          description: Whether received messages are delivered again
        reorder:
          type: boolean
          description: Whether messages are delivered out of order
        times:
          type: integer
          format: int32
          description: How many requests to hit
          minimum: 1
        probability:
          type: number
          format: double
          description: "The chance that a request is hit, up to 1"
          exclusiveMinimum: 0
          maximum: 1
        seed:
          type: integer
          format: int64
          description: "Determines which requests are hit: the same seed always hits the same ones"
        expiresIn:
          type: string
          description: "How long the fault stays active in real time, unless a reset ends it earlier; `10m` by default"
    FaultView:
      type: object
      description: A fault and its hit counts.
      properties:
        id:
          type: string
        action:
          type: string
          description: "The action to hit, including its batch version"
        queue:
          type: string
          description: "Hit only requests for this queue, specified as in `findEvents`"
          maxLength: 256
          minLength: 0
        consumerGroup:
          type: string
          description: Hit only requests for this OCI consumer group
          maxLength: 256
          minLength: 0
        topic:
          type: string
          description: "Hit only requests for the topic with this name, such as `Publish` requests. The resulting pushes are not affected"
          maxLength: 256
          minLength: 0
        error:
          type:
          - string
          - boolean
          description: "The error code that requests fail with, or `true` for an error that the API's SDKs do not retry"
        entries:
          type: integer
          format: int32
          description: "Fails only this many entries at the start of a batch, and processes the others. A request for a single message counts as a batch of one"
          minimum: 1
        delay:
          type: string
          description: "How long requests are delayed, or messages are held back"
        drop:
          type: string
          description: "When to close the connection: `before` or `after-commit`"
          enum:
          - before
          - after-commit
        duplicate:
          type: boolean
          description: Whether received messages are delivered again
        reorder:
          type: boolean
          description: Whether messages are delivered out of order
        times:
          type: integer
          format: int32
          description: How many requests to hit
          minimum: 1
        probability:
          type: number
          format: double
          description: "The chance that a request is hit, up to 1"
          exclusiveMinimum: 0
          maximum: 1
        seed:
          type: integer
          format: int64
          description: "Determines which requests are hit: the same seed always hits the same ones"
        expiresIn:
          type: string
          description: "How long the fault stays active in real time, unless a reset ends it earlier; `10m` by default"
        remaining:
          type: integer
          format: int32
          description: How many more requests it will hit; absent for a fault with a probability
        hits:
          type: integer
          format: int32
          description: How many requests it has hit
      required:
      - hits
      - id
    Filter:
      type: object
      properties:
        Pattern:
          type:
          - string
          - object
    FilterCriteria:
      type: object
      description: A message that matches none of the filters is deleted without an invocation.
      properties:
        Filters:
          type: array
          items:
            $ref: "#/components/schemas/Filter"
    FunctionEnvironment:
      type: object
      properties:
        variables:
          type: object
          additionalProperties:
            type: string
        unresolved:
          type: object
          additionalProperties:
            type: string
          description: "For each variable without a value, the file, the line and how to supply the value"
        note:
          type: string
          description: "Only if there are such variables: a line for the test's output, which names them and their keys"
      required:
      - unresolved
      - variables
    Left:
      type: object
      description: "The number of messages left in the selected consumer groups, not counting dead letters."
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
      description: The response if messages are left when the wait ends.
      properties:
        code:
          type: string
          description: "A machine-readable error code, such as `NotFound`."
        status:
          type: integer
          format: int32
        title:
          type: string
        detail:
          type: string
        type:
          type: string
          format: uri
        instance:
          type: string
          format: uri-reference
          description: The request path
        messages:
          $ref: "#/components/schemas/Left"
      required:
      - code
      - detail
      - messages
      - status
      - title
    OciConfig:
      type: object
      description: What a client needs to write an OCI configuration file.
      properties:
        profile:
          type: object
          additionalProperties:
            type: string
          description: "The entries of the file's `DEFAULT` profile, except for `key_file`"
        privateKey:
          type: string
          description: "The contents of the key file, in PEM format"
      required:
      - privateKey
      - profile
    Problem:
      type: object
      description: "An error from the server's own endpoints, in RFC 9457 format. `detail` says what is wrong and how to correct it. The cloud APIs have their own error formats."
      properties:
        code:
          type: string
          description: "A machine-readable error code, such as `NotFound`."
        status:
          type: integer
          format: int32
        title:
          type: string
        detail:
          type: string
        type:
          type: string
          format: uri
        instance:
          type: string
          format: uri-reference
          description: The request path
      required:
      - code
      - detail
      - status
      - title
    QueueDeclaration:
      type: object
      properties:
        queues:
          type: string
          description: "The text of a queue file, or of a CloudFormation or SAM template, in YAML or JSON"
        files:
          type: array
          description: "More such files, up to 100. The templates among them are one application, and can import each other's exports. For a `cdk.out` directory, send its `manifest.json` and its stacks' templates"
          items:
            $ref: "#/components/schemas/DeclaredFile"
          maxItems: 100
          minItems: 0
        parameters:
          type: object
          additionalProperties:
            type: string
          description: Values for the templates' parameters and imports
    RequestView:
      type: object
      description: "A request to one of the queue APIs. It contains no credentials, signatures, receipt handles or message bodies."
      properties:
        number:
          type: integer
          format: int64
          description: Its position in the sequence of all events and requests. Assigned when the response was sent
        firstNumber:
          type: integer
          format: int64
          description: "If the entry represents multiple empty receives, the first one's number; otherwise the same as `number`"
        time:
          type: string
          format: date-time
          description: "When the response was sent, on the account's clock"
        account:
          type: string
          description: The caller's account
        region:
          type: string
          description: "The region that the request addressed. Absent if unknown, and for OCI"
        api:
          type: string
          description: "`SQS`, `SNS` (also for STS), `OCI` or `MNS`"
        action:
          type: string
          description: "`unknown` if the API has no such action, or rejected the request before reading it"
        queue:
          type: string
          description: "The name in the request, whether or not the queue exists. For OCI, the display name if the queue was found, otherwise the OCID. A dead-letter queue has the same name as in events, such as `billing-dlq`"
        consumerGroup:
          type: string
          description: "In OCI, the display name of the consumer group that the request addresses, or its OCID if it was not found"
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
          description: "The error code of the request, or of its first failed entry"
        errorMessage:
          type: string
          description: "The start of the error message, with anything that could be a secret removed"
        fault:
          type: string
          description: The ID of the fault that hit the request
        entries:
          type: integer
          format: int32
          description: "The number of entries in a batch, or of messages that a receive returned"
        failedEntries:
          type: integer
          format: int32
          description: The number of failed entries in a batch
        count:
          type: integer
          format: int64
          description: "How many requests this entry represents. Consecutive empty receives from a queue share one entry, which describes the latest"
        durationMillis:
          type: integer
          format: int64
          description: "The time until the response was sent, including any long polling"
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
    Requests:
      type: object
      description: The selected requests.
      properties:
        requests:
          type: array
          items:
            $ref: "#/components/schemas/RequestView"
        cursor:
          type: string
          description: The value of `after` that selects only later requests and events
      required:
      - cursor
      - requests
    Reset:
      type: object
      properties:
        inFlight:
          type: integer
          format: int64
          description: The number of messages still in flight when the wait ended. They were removed too
      required:
      - inFlight
    ScalingConfig:
      type: object
      description: Limits the mapping's concurrent invocations.
      properties:
        MaximumConcurrency:
          type: integer
          format: int32
    ShownClock:
      type: object
      description: "An account's clock. If the request covers more than one account, this is the first clock that differs from real time, in alphabetical order."
      properties:
        now:
          type: string
          format: date-time
        frozen:
          type: boolean
        offset:
          type: string
          description: "How far the clock is ahead of real time, as an ISO 8601 duration"
      required:
      - frozen
      - now
      - offset
    TestResult:
      type: object
      properties:
        failure:
          type: string
          description: "Why the test must fail, as `verifyFaults` would explain it; absent if it need not"
        warnings:
          type: array
          description: As from `listWarnings`
          items:
            type: string
        inFlight:
          type: integer
          format: int64
          description: As from `resetAccount`; 0 if the account was deleted
      required:
      - inFlight
      - warnings
    TriggerRequest:
      type: object
      description: "A handler and its event source mapping. The capitalized fields have the same meanings, ranges and defaults as in Lambda's CreateEventSourceMapping."
      properties:
        endpoint:
          type: string
          description: The URL that events are posted to. Its path must end in `/invocations`
          maxLength: 2048
          minLength: 0
        concurrency:
          type: integer
          format: int32
          description: How many concurrent invocations the endpoint accepts; 5 by default
        BatchSize:
          type: integer
          format: int32
        MaximumBatchingWindowInSeconds:
          type: integer
          format: int32
        FunctionResponseTypes:
          type: array
          items:
            type: string
        FilterCriteria:
          $ref: "#/components/schemas/FilterCriteria"
        ScalingConfig:
          $ref: "#/components/schemas/ScalingConfig"
      required:
      - endpoint
    UntilDeadLettered:
      type: object
      properties:
        queue:
          type: string
          description: "The queue that the message is received from, specified as in `findEvents`"
          maxLength: 256
          minLength: 0
        consumerGroup:
          type: string
          description: Watch only this consumer group
          maxLength: 256
          minLength: 0
        wait:
          type: string
        processingTime:
          type: string
          description: "How long the consumer has to delete the message, in real time. The default is `1500ms`, because frameworks batch deletes for up to a second. If the queue triggers a function, the server waits for the function's result instead, for this long or for `wait`, whichever is longer"
      required:
      - queue
    WarningList:
      type: object
      properties:
        warnings:
          type: array
          description: One line of text per warning
          items:
            type: string
      required:
      - warnings
  responses:
    InvalidRequest:
      description: The request is invalid. Nothing was changed
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
x-operation-order:
- findEvents
- awaitIdle
- findRequests
- addFault
- listFaults
- getFault
- verifyFaults
- removeFaults
- removeFault
- attachTrigger
- getFunctionEnvironment
- removeTrigger
- getClock
- resetClock
- previewAdvance
- advanceClock
- advanceUntilDeadLettered
- freezeClock
- resumeClock
- createAccount
- declareQueues
- getAccount
- getAddress
- getOciConfig
- deleteAccount
- beginTeardown
- endTeardown
- finishTest
- resetAccount
- getReport
- listWarnings
