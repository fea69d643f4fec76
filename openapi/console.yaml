# Generated from the controllers. To update: mvn test -Dtest=GeneratedDocumentsIT -Dopenapi.write=true
openapi: 3.1.0
info:
  title: Polyqueue's console
  description: |
    The web console at `/console/` sends these requests. To learn who can send them, see
    `docs/operations/access-control.md` in the source code. Viewing messages does not change them. With
    `POLYQUEUE_CONSOLE=read-only`, requests that make changes fail with status 403.

    To retry a change safely after a lost answer, give it an `Idempotency-Key` header with a new random value of up to
    255 characters, and repeat the same request. It then happens once, on any server. The test tools take the header
    too. Keys belong to their user, and last for 24 hours, or until newer ones take 100 MiB, at 1 KiB or more each.

    | Response to a retry | Meaning |
    | --- | --- |
    | The first response, with `Idempotent-Replayed: true` | The change was made before |
    | 409 `InProgress` | The first attempt is still running. Retry later |
    | 409 `OutcomeUnknown` | A server or the database failed during the change, which is not repeated |
    | 422 `IdempotencyKeyReused` | The key belongs to another request |
    | 507 `KeyNotStored` | The database's disk is full. Nothing was changed. Deletions work without a key |
    | Any other | The earlier attempts changed nothing, or the server could not look them up. Keep the key |
  license:
    name: Apache 2.0
    identifier: Apache-2.0
  version: "1"
  summary: "The API that the web console uses to show and change the queues, topics and messages of all providers."
servers:
- url: ..
  description: This server
tags:
- name: Queues
  description: The queues of all three APIs
- name: Messages
  description: "Search, send, move and delete messages"
- name: Consumer groups
  description: OCI Queue consumer groups
- name: Topics
  description: "Amazon SNS and Alibaba Cloud MNS topics, and their subscriptions"
- name: Server
  description: "The server, its APIs and accounts"
paths:
  /_polyqueue/console:
    get:
      tags:
      - Server
      summary: Shows which features are available to the caller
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
      description: Each server has its own clocks.
      operationId: listClocks
      parameters:
      - name: account
        in: query
        description: "An account, or `default` for the default accounts. Default: all accounts"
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
      description: "If there are many messages, the counts can be a few seconds old, or missing at first."
      operationId: listQueues
      parameters:
      - name: search
        in: query
        description: Text to find in the name (case-insensitive)
        required: false
        schema:
          type: string
          default: ""
      - name: api
        in: query
        description: "Return only this API's queues. Default: all APIs"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "An account, or `default` for the default accounts. Default: all accounts"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: sort
        in: query
        description: "The sort order. `name` sorts by name. `worst` sorts by dead letters, then dropped messages, then blocked message groups, then the oldest message's age, then the backlog. `oldest` puts the queue with the oldest message first. `visible`, `inFlight` and `delayed` put the highest count first"
        required: false
        schema:
          type: string
          default: name
          enum:
          - name
          - worst
          - visible
          - inFlight
          - delayed
          - oldest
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
        description: The maximum number of entries in the response
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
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
      description: "The body uses the same format as a queue in a queue file (`docs/guides/queue-files.md`), and is validated by the queue's API. Fails if an SQS or MNS queue with that name exists."
      operationId: addQueue
      parameters:
      - name: api
        in: query
        description: The new queue's API
        required: false
        schema:
          type: string
          default: SQS
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "Default: the API's default account"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "Default: the API's default region"
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        description: "The queue, in queue file format, including the name"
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
  /_polyqueue/lookup:
    get:
      tags:
      - Queues
      summary: Lists the queues that a name can mean
      description: "These include OCI dead-letter queues, which other requests address as a group of their queue."
      operationId: lookUpQueue
      parameters:
      - name: name
        in: query
        description: "A name that the screens show, a queue's key, or its OCID"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: One of the queue's consumer groups or dead-letter groups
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
                $ref: "#/components/schemas/Candidates"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queue-file:
    get:
      tags:
      - Queues
      summary: "Exports an account's queues, consumer groups, topics, subscriptions and triggers as a queue file in YAML"
      description: "The file covers all APIs and regions, and can be loaded into any account. It has no messages, no default values and no credentials in endpoints."
      operationId: exportQueueFile
      parameters:
      - name: account
        in: query
        description: "An account, or `default` for each API's default account"
        required: false
        schema:
          type: string
          default: default
      responses:
        "200":
          description: The queue file
          content:
            application/yaml:
              schema:
                type: string
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/queue-file/plan:
    post:
      tags:
      - Queues
      summary: Tells what applying queue files would do
      description: "It changes nothing, so a viewer can ask, even if the console is read-only. Mistakes in the files are part of the plan."
      operationId: planQueueFiles
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/QueueFileSet"
            examples:
              plan:
                value:
                  files:
                  - path: queues.yaml
                    text: "{name: shop, sqs: {queues: [{name: planned}]}}"
              refused:
                value:
                  files: []
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Plan"
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/queue-file/apply:
    post:
      tags:
      - Queues
      summary: "Applies queue files, and returns what was done once all servers obey"
      description: "It changes nothing if anything is impossible, or if the plan is no longer the given one. It never deletes a queue or topic, and can be repeated."
      operationId: applyQueueFiles
      parameters:
      - name: plan
        in: query
        description: The ID of the plan to apply
        required: true
        schema:
          type: string
        example: id-of-a-plan
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/QueueFileSet"
            examples:
              apply:
                value:
                  files:
                  - path: queues.yaml
                    text: "{name: shop, sqs: {queues: [{name: planned}]}}"
              refused:
                value:
                  files:
                  - path: queues.yaml
                    text: "sqs: {queues: [{}]}"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Plan"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "409":
          description: "The plan is no longer the given one, so nothing was applied"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/queues/{queue}:
    get:
      tags:
      - Queues
      summary: Shows a queue with its settings
      operationId: showQueue
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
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
      summary: Deletes a queue and all its messages
      operationId: removeQueue
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: unused
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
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
      summary: Changes a queue's attributes and tags
      description: "The body uses the same format as a queue in a queue file (`docs/guides/queue-files.md`). Omitted attributes keep their values. Unlike in a file, `tags` replaces all existing tags, unless you set `mergeTags`. If any value is invalid, nothing changes."
      operationId: changeQueue
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: mergeTags
        in: query
        description: Whether to keep the tags that the body does not name. A tag whose value is null is removed
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        description: "The changes, in queue file format, without the name"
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
  /_polyqueue/queues/{queue}/previews/settings:
    post:
      tags:
      - Queues
      summary: Describes what `changeQueue` would do to the messages
      description: It has warnings only if a shorter retention or archive period deletes some earlier.
      operationId: previewSettings
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: mergeTags
        in: query
        description: As for `changeQueue`
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        description: "The changes, in queue file format, without the name"
        content:
          application/json:
            schema:
              type:
              - object
              - "null"
              additionalProperties: {}
            examples:
              shorter:
                value:
                  MessageRetentionPeriod: 60
                  archive: 1h
              refused:
                value:
                  archive: soon
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Preview"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/previews/deletion:
    post:
      tags:
      - Queues
      summary: Describes what `removeQueue` or `removeConsumerGroup` would do
      operationId: previewDeletion
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "The consumer group to delete. By default, the whole queue"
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
                $ref: "#/components/schemas/Preview"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/previews/purge:
    post:
      tags:
      - Queues
      summary: Describes what `emptyQueue` would do
      operationId: previewPurge
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: Purge only this consumer group or dead-letter group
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
                $ref: "#/components/schemas/Preview"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/purge:
    post:
      tags:
      - Queues
      summary: Deletes all messages in a queue
      description: "They are not archived, and the archive keeps what it has."
      operationId: emptyQueue
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: unused
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: Purge only this consumer group or dead-letter group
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
  /_polyqueue/queues/{queue}/previews/pause:
    post:
      tags:
      - Queues
      summary: "Describes what `pauseQueue` would do with the same request, including which messages would expire"
      operationId: previewPause
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, all consumer groups"
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        description: "How long the pause lasts. By default, until it is resumed"
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PauseRequest"
            examples:
              hour:
                value:
                  duration: 1h
              refused:
                value:
                  duration: soon
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Preview"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/pause:
    put:
      tags:
      - Queues
      summary: "Pauses a queue or one of its groups, on all servers"
      description: "Receives find nothing, long polls wait, and triggers stop. Sends succeed, messages in flight can be settled, and messages still expire. A new pause replaces the previous one, so you can repeat the request."
      operationId: pauseQueue
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, all present and future consumer groups, but not their dead letters"
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        description: "How long the pause lasts. By default, until it is resumed"
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PauseRequest"
            examples:
              hour:
                value:
                  duration: 1h
              untilResumed:
                value: {}
              refused:
                value:
                  duration: soon
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PauseList"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
    delete:
      tags:
      - Queues
      summary: Ends the pause of a queue or one of its groups
      description: Succeeds if there is none. Resuming a queue leaves the groups that were paused separately.
      operationId: resumeQueue
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the queue"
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
                $ref: "#/components/schemas/PauseList"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
        "409":
          description: The group cannot be resumed because the whole queue is paused
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/queues/{queue}/activity:
    get:
      tags:
      - Queues
      summary: Shows the last hour's traffic and the waiting clients
      description: "Each list contains one value per minute since the server started, oldest first, up to 60 values. The event lists contain one extra value, for the last 60 seconds. Events and clients cover only the server that responds."
      operationId: showActivity
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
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
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: failed
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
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
          description: A redrive is already running for this queue
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
    delete:
      tags:
      - Queues
      summary: Stops the redrive if one is running
      description: Messages that were already moved are not moved back.
      operationId: stopRedrive
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: failed
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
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
        `where` takes a condition as the commands do, such as `body.amount >= 1000`, and `where.1`, `where.2` and so on take more. A parameter such as `body.customer.id=42` or `attribute.color=red` compares a JSON field or an attribute to exactly that text, and `withoutAttribute=color` selects the messages that lack one. `withoutSource=true` selects messages that were never dead-lettered, and `cause=lateDelete,noResponse` selects dead letters by the kind of their cause, or with `none` all others. Text and field searches also look inside Base64, JSON nested in a string, and SNS, MNS, CloudEvents and Celery envelopes. `field=customer.id,total` returns the values of up to 10 fields. `except` leaves out messages and their replays by their IDs, separated by commas.

        `state=archived` selects the archive instead, sorted by when the messages finished. There, `finishedAfter` and `finishedBefore` limit the search to a period, which also makes it quicker, and `outcome` is `deleted`, `expired` or `removed`. `since` and `until` stand for that period there, and otherwise for `sentAfter` and `sentBefore`.

        If there are up to 10,000 messages, they are sorted by the time they were sent. If there are more, they are listed by priority or channel, and then by when they become visible, with the retried ones at the end. No message that stays in the queue is missed, but one that a consumer handles meanwhile can then come again, in its later state. FIFO queues are listed by message group.

        After a quarter of a second, a long search returns whatever it has found so far, which can be nothing. As long as the response includes `next`, repeat the request with that value as `after`.
      operationId: listMessages
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the primary consumer group"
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
        description: The maximum number of entries in the response
        required: false
        schema:
          type: integer
          format: int32
          default: 50
          maximum: 500
          minimum: 1
      - name: field
        in: query
        description: "The paths of up to 10 JSON fields to return, such as `customer.id,total`"
        schema:
          type: string
      - $ref: "#/components/parameters/Where"
      - $ref: "#/components/parameters/Search"
      - $ref: "#/components/parameters/State"
      - $ref: "#/components/parameters/SentAfter"
      - $ref: "#/components/parameters/SentBefore"
      - $ref: "#/components/parameters/MessageGroup"
      - $ref: "#/components/parameters/DeadLetterSource"
      - name: bodyContains
        in: query
        description: Text to find in the body (case-sensitive)
        schema:
          type: string
      - name: order
        in: query
        description: Sorts by the time when messages become visible. FIFO queues are always listed by message group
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
      summary: Sends a message to a queue in any API
      description: The queue's API determines the rules and errors. The body uses the format that `showMessage` returns; read-only fields such as the ID are ignored.
      operationId: sendMessage
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "The only consumer group that gets the message, whatever its filter. A dead-letter group stands for its consumer group. By default, every group whose filter matches"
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
                $ref: "#/components/schemas/SendResult"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/messages/{message}:
    get:
      tags:
      - Messages
      summary: Shows a message without receiving it
      description: "If the test tools are on, the response includes the message's history, and deleted messages are found too."
      operationId: showMessage
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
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
        description: "A consumer group or dead-letter group. By default, the primary consumer group"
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
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/tail/message:
    get:
      tags:
      - Messages
      summary: "Shows a message from `listTail` with its full body, whether or not it is still in a queue"
      description: Requires the test tools.
      operationId: showPastMessage
      parameters:
      - name: id
        in: query
        description: The message ID that API clients see
        required: true
        schema:
          type: string
        example: 5fea7756-0ea4-451a-a703-a558b933e274
      - name: account
        in: query
        description: "The account that owns the message's queue or topic, or `default`"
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
          description: "The message is not in the history, or the test tools are off"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/queues/{queue}/messages/{message}/replace:
    post:
      tags:
      - Messages
      summary: Replaces a message with a corrected one
      description: "Stores the new message and then deletes the original, so both exist if the server stops in between. Nothing is sent if the original was received, moved or deleted since `listMessages`. As in a redrive, only the original's consumer group gets the new message. It keeps the original's trace context, unless the body has `systemAttributes`."
      operationId: replaceMessage
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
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
        description: "A consumer group or dead-letter group. By default, the primary consumer group"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: toSource
        in: query
        description: Whether to send the new message to the queue that the original was dead-lettered from
        required: false
        schema:
          type: boolean
          default: false
      - name: evenIfReceived
        in: query
        description: Whether to replace the original although it was received after its key was listed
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
          description: "The original message has changed, so nothing was sent"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/queues/{queue}/previews/actions:
    post:
      tags:
      - Messages
      summary: Describes what `changeMessages` would do with the same request
      description: "Like every preview, it changes nothing, so viewers may use it."
      operationId: previewAction
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the primary consumer group"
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
              delete:
                value:
                  action: delete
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
                $ref: "#/components/schemas/Preview"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/actions:
    post:
      tags:
      - Messages
      summary: "Deletes, releases, redrives or replays the selected messages"
      description: "Messages that were received, moved or deleted since `listMessages` are skipped. A visibility change is no receive. Redriven messages return to the queue that they were dead-lettered from, as new messages. In a FIFO queue, a message in flight is released with all others of its message group, or not at all."
      operationId: changeMessages
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the primary consumer group"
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
  /_polyqueue/queues/{queue}/selections:
    post:
      tags:
      - Messages
      summary: Records which messages match now
      description: "Takes the filters of `listMessages`, and changes no message, so viewers may use it. Once its status is `selected`, pass its `id` to `createTask` or `exportMessages`, as often as you like. A selection lasts a day, and each queue keeps each user's newest 20. It fails if the search takes more than 10 minutes, or if there is too little disk space."
      operationId: createSelection
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the primary consumer group"
        required: false
        schema:
          type:
          - string
          - "null"
      - $ref: "#/components/parameters/Where"
      - $ref: "#/components/parameters/Search"
      - $ref: "#/components/parameters/State"
      - $ref: "#/components/parameters/SentAfter"
      - $ref: "#/components/parameters/SentBefore"
      - $ref: "#/components/parameters/MessageGroup"
      - $ref: "#/components/parameters/DeadLetterSource"
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SelectionView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/selections/{selection}:
    get:
      tags:
      - Messages
      summary: Shows how many messages a selection has
      operationId: showSelection
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: selection
        in: path
        description: The `id` from `createSelection`
        required: true
        schema:
          type: string
        example: id-of-a-selection
      - name: ids
        in: query
        description: "Up to 500 message IDs, separated by commas, to find out which of them it lacks"
        required: false
        schema:
          type:
          - array
          - "null"
          items:
            type: string
          maxItems: 500
          minItems: 0
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SelectionView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          description: "There is no such queue, or the selection has expired"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/queues/{queue}/previews/tasks:
    post:
      tags:
      - Messages
      summary: Describes an action on all matching messages
      description: "Repeat `showPreview` while its status is `counting`. Then pass its `id` to `startTask` or `discardPreview`. Until it is started, it is no part of the queue's tasks. It lasts a day, and each queue keeps each user's newest 20."
      operationId: previewTask
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the primary consumer group"
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PreviewRequest"
            examples:
              delete:
                value:
                  action: delete
                  filter:
                    search: E
              refusedWithTypo:
                value:
                  action: delete
                  filter:
                    serach: E
        required: true
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Preview"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/previews/tasks/{task}:
    get:
      tags:
      - Messages
      summary: Shows one of your previews
      operationId: showPreview
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: task
        in: path
        description: The `id` from `previewTask`
        required: true
        schema:
          type: string
        example: id-of-a-preview
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Preview"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          description: "There is no such queue, or the preview was started or has expired"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
    delete:
      tags:
      - Messages
      summary: "Deletes one of your previews, unless it was started"
      description: Succeeds if there is none.
      operationId: discardPreview
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: task
        in: path
        description: The `id` from `previewTask`
        required: true
        schema:
          type: string
        example: id-of-a-preview
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/tasks:
    post:
      tags:
      - Messages
      summary: "Deletes, releases, redrives or replays all matching messages"
      description: |-
        Selects those that match now, like `listMessages`, and then changes them in the background. Messages that are received, moved or deleted in between are skipped. So are messages in flight, unless you release them or delete them with `state=inFlight`. They count as `changed` before the task starts. Both `showTask` and `showQueue` report the progress.

        A replay sends archived messages to their own consumer group again, as new messages, in the order in which they were first sent. A message and its archived replays count as one, and are excepted and deleted together. Both actions skip it while a replay of it is in the queue or its dead letters. A replay also skips it while a later one waits in its FIFO group. If it or its latest replay was removed in the console, it needs `outcome=removed`.
      operationId: createTask
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the primary consumer group"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: selection
        in: query
        description: "The `id` from `createSelection`, in place of filters"
        required: false
        schema:
          type:
          - string
          - "null"
      - $ref: "#/components/parameters/Where"
      - name: search
        in: query
        description: "Text to find in the body (case-insensitive), or a message ID"
        schema:
          type: string
        example: E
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
      summary: "Starts a preview, or a task that was created with `start` set to false"
      description: "Also continues a stopped replay, without repeating what it has sent."
      operationId: startTask
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: task
        in: path
        description: The `id` from `previewTask` or `createTask`
        required: true
        schema:
          type: string
        example: 3b0c1c3e-0000-4000-8000-000000000000
      - name: perSecond
        in: query
        description: A new maximum number of messages per second
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int32
          maximum: 1000000
          minimum: 1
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
          description: "The task is still selecting messages, was already started or stopped, or is another user's preview"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/queues/{queue}/tasks/{task}:
    get:
      tags:
      - Messages
      summary: Shows a task's progress
      operationId: showTask
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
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
      description: Changes that the task has already made are not undone.
      operationId: stopTask
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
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
  /_polyqueue/previews/erasures:
    post:
      tags:
      - Messages
      summary: Describes the erasure of what `searchAllQueues` finds
      description: "It takes the matches and their replays from all queues, consumer groups and archives, even in flight, from pushes that are waiting, and from this server's history. Repeat `showErasurePreview` while its status is `counting`. Then pass its `id` to `startErasure` or `discardErasure`. It needs an operator, and lasts a day."
      operationId: previewErasure
      parameters:
      - name: account
        in: query
        description: "An account, or `default` for the default accounts. Default: all accounts"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: queue
        in: query
        description: The only queue to erase from. It needs `account`
        required: false
        schema:
          type:
          - string
          - "null"
      - name: api
        in: query
        description: "That queue's API, if its name is ambiguous"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: region
        in: query
        description: "That queue's region, if its name is ambiguous"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: The only consumer group or dead-letter group of that queue to erase from
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ErasureRequest"
            examples:
              customer:
                value:
                  filter:
                    where: body.customer.email=jane@example.com
              refusedWithoutCondition:
                value:
                  filter: {}
        required: true
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Preview"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/previews/erasures/{erasure}:
    get:
      tags:
      - Messages
      summary: Shows the preview of one of your erasures
      operationId: showErasurePreview
      parameters:
      - name: erasure
        in: path
        description: The `id` from `previewErasure`
        required: true
        schema:
          type: string
        example: id-of-an-erasure
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Preview"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchErasure"
    delete:
      tags:
      - Messages
      summary: "Deletes one of your erasures, unless it was started"
      description: Succeeds if there is none.
      operationId: discardErasure
      parameters:
      - name: erasure
        in: path
        description: The `id` from `previewErasure`
        required: true
        schema:
          type: string
        example: id-of-an-erasure
      responses:
        "204":
          description: No Content
        "400":
          $ref: "#/components/responses/InvalidRequest"
  /_polyqueue/erasures/{erasure}/start:
    post:
      tags:
      - Messages
      summary: "Erases the previewed messages, even those that have been archived or replayed since, and then searches again"
      description: "Send the same `filter` as for the preview, because the server does not store its values. Repeat `showErasure` while the status is `running`."
      operationId: startErasure
      parameters:
      - name: erasure
        in: path
        description: The `id` from `previewErasure`
        required: true
        schema:
          type: string
        example: id-of-an-erasure
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ErasureRequest"
            examples:
              customer:
                value:
                  filter:
                    where: body.customer.email=jane@example.com
              refusedOtherFilter:
                value:
                  filter:
                    search: jane
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ErasureView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchErasure"
        "409":
          description: "The erasure is still counting, has failed, or was started already"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/erasures/{erasure}:
    get:
      tags:
      - Messages
      summary: Shows the progress of one of your erasures
      operationId: showErasure
      parameters:
      - name: erasure
        in: path
        description: The `id` from `previewErasure`
        required: true
        schema:
          type: string
        example: id-of-an-erasure
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ErasureView"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchErasure"
        "409":
          description: The erasure has not been started
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /_polyqueue/queues/{queue}/export:
    get:
      tags:
      - Messages
      summary: Downloads messages as a file
      description: "Selects messages the same way as `listMessages`, and includes their bodies. They are in the order of sending: within each message group in a FIFO queue, and otherwise if there are up to 10,000. Each message that stays in the queue is included once, whatever consumers do meanwhile. With `messages` or `selection`, those that were received since they were selected are skipped, as in other actions. If the database stops responding, the last line contains an `error` field."
      operationId: exportMessages
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the primary consumer group"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: messages
        in: query
        description: "The `key` of each message to download, separated by commas. Default: all matching messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: selection
        in: query
        description: "The `id` from `createSelection`, in place of filters"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: endMark
        in: query
        description: "Whether a whole export ends with an empty line, which an import ignores. Behind a proxy that speaks HTTP/1.0 to the server, only its absence shows that an export was cut off"
        required: false
        schema:
          type: boolean
          default: false
      - $ref: "#/components/parameters/Where"
      - $ref: "#/components/parameters/Search"
      - $ref: "#/components/parameters/State"
      - $ref: "#/components/parameters/SentAfter"
      - $ref: "#/components/parameters/SentBefore"
      - $ref: "#/components/parameters/MessageGroup"
      - $ref: "#/components/parameters/DeadLetterSource"
      responses:
        "200":
          description: "One message per line, in the format that *showMessage* returns"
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
      summary: Imports messages into a queue in any API
      description: "All of them are checked first, and none is sent if one is invalid. The body has up to 16 MiB and 50,000 messages: those from `exportMessages` or `aws sqs receive-message`, one after another or in arrays. With curl, use `--data-binary @file`."
      operationId: importMessages
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "The only consumer group that gets the messages, whatever its filter. A dead-letter group stands for its consumer group. By default, every group whose filter matches"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: messageGroup
        in: query
        description: "The message group or channel for messages that have none. If a FIFO queue needs it, the error's code is `MessageGroupNeeded`"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: convertBodies
        in: query
        description: "Whether to Base64-encode the bodies that come into MNS, and to decode those that leave it. The MNS SDKs for Java, Python and PHP expect that, and those for Node and Go do not. If such bodies need it, the error's code is `ConvertBodiesNeeded`"
        required: false
        schema:
          type:
          - boolean
          - "null"
      - name: firstMessage
        in: query
        description: "The number of the first message to send, to continue an import. Default: 1"
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
      - name: from
        in: query
        description: "Where the body begins in the file: `start`, or a part's `next`. Only one part is then read"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: more
        in: query
        description: "Whether the file goes on after the body, which may then end anywhere"
        required: false
        schema:
          type:
          - boolean
          - "null"
      - name: repeats
        in: query
        description: "The indexes of the part's messages to leave out, separated by commas"
        required: false
        schema:
          type:
          - array
          - "null"
          items:
            type: integer
            format: int32
          uniqueItems: true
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
  /_polyqueue/queues/{queue}/import/check:
    post:
      tags:
      - Messages
      summary: "Checks a file as `importMessages` does, and sends nothing"
      description: "To import a file of any size, check its first bytes with `from=start`, and go on as the answer's `part` says. If nothing is refused, import each part's bytes with its `from` and `repeats`, and with `more=true`."
      operationId: checkImport
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: "000000000000"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "The only consumer group that gets the messages, whatever its filter. A dead-letter group stands for its consumer group. By default, every group whose filter matches"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: messageGroup
        in: query
        description: "The message group or channel for messages that have none. If a FIFO queue needs it, the error's code is `MessageGroupNeeded`"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: convertBodies
        in: query
        description: "Whether to Base64-encode the bodies that come into MNS, and to decode those that leave it. The MNS SDKs for Java, Python and PHP expect that, and those for Node and Go do not. If such bodies need it, the error's code is `ConvertBodiesNeeded`"
        required: false
        schema:
          type:
          - boolean
          - "null"
      - name: firstMessage
        in: query
        description: "The number of the first message to send, to continue an import. Default: 1"
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
      - name: from
        in: query
        description: "Where the body begins in the file: `start`, or a part's `next`. Only one part is then read"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: more
        in: query
        description: "Whether the file goes on after the body, which may then end anywhere"
        required: false
        schema:
          type:
          - boolean
          - "null"
      - name: repeats
        in: query
        description: "The indexes of the part's messages to leave out, separated by commas"
        required: false
        schema:
          type:
          - array
          - "null"
          items:
            type: integer
            format: int32
          uniqueItems: true
      requestBody:
        content:
          application/x-ndjson:
            schema:
              type: string
            examples:
              array:
                value: "[{\"body\": \"first\"}, {\"body\": \"\"}]"
              refusedAsPlainText:
                value: |
                  first
                  second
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
      summary: Lists a FIFO queue's message groups
      description: "A message group is blocked while its first message is hidden, that is, in flight or delayed. In OCI Queue, the message groups are channels, and any message in flight blocks its channel."
      operationId: listMessageGroups
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: ordered.fifo
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "An OCI queue's dead-letter group, to list the channels of its dead letters"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: search
        in: query
        description: Text to find in the name (case-insensitive)
        required: false
        schema:
          type: string
          default: ""
      - name: blocked
        in: query
        description: Whether to list only blocked groups
        required: false
        schema:
          type: boolean
          default: false
      - name: order
        in: query
        description: "`oldest`, or `received` to start with the groups whose first message has the highest receive count"
        required: false
        schema:
          type: string
          default: oldest
          enum:
          - oldest
          - received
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
        description: The maximum number of entries in the response
        required: false
        schema:
          type: integer
          format: int32
          default: 50
          maximum: 500
          minimum: 1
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
  /_polyqueue/queues/{queue}/message-groups/batch:
    get:
      tags:
      - Messages
      summary: "Lists a message group's next message, and those behind it that consumers have received too"
      description: "A consumer that retries them holds them only part of the time, so it does not matter whether they are in flight."
      operationId: showMessageGroupBatch
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: ordered.fifo
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: messageGroup
        in: query
        description: The name of the message group or channel
        required: true
        schema:
          type: string
          minLength: 1
        example: customer-1
      - name: group
        in: query
        description: An OCI queue's dead-letter group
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
                $ref: "#/components/schemas/MessageBatch"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchQueue"
  /_polyqueue/queues/{queue}/dead-letters:
    get:
      tags:
      - Messages
      summary: Counts dead letters by source and cause
      description: "Each request spends up to a quarter of a second counting. As long as the response includes `next`, repeat the request with that value as `after`, and add up the counts. To redrive the counted messages, use `createTask` with `source`, `cause` and `attribute.<name>`."
      operationId: countDeadLetters
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: peeked
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: query
        description: "A consumer group or dead-letter group. By default, the primary consumer group"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: by
        in: query
        description: "The name of an attribute to count by as well, such as one that holds an error type"
        required: false
        schema:
          type:
          - string
          - "null"
        example: error
      - name: withoutLive
        in: query
        description: "Whether to leave out the messages that were sent directly, unless it is a dead-letter queue"
        required: false
        schema:
          type: boolean
          default: false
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
      description: "The body uses the same format as a consumer group in a queue file, and is validated by OCI Queue's rules."
      operationId: addConsumerGroup
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: grouped
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: oc1
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        description: "The settings, in queue file format"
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
      summary: Deletes a consumer group and its messages
      operationId: removeConsumerGroup
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: grouped
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: oc1
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: path
        description: The consumer group's `name` or `displayName` from `showQueue`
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
      description: The body is the same as for `addConsumerGroup`. Omitted attributes keep their values.
      operationId: changeConsumerGroup
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: grouped
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
        example: oc1
      - name: region
        in: query
        description: "The queue's region. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: group
        in: path
        description: The consumer group's `name` or `displayName` from `showQueue`
        required: true
        schema:
          type: string
        example: name-of-a-group
      requestBody:
        description: "The settings, in queue file format"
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
      summary: Tries out a consumer group filter
      description: "The filter is applied to the queue's latest messages, and to a sample message whose attributes you pass as parameters, such as `attribute.amount=2500`."
      operationId: tryFilter
      parameters:
      - name: queue
        in: path
        description: "The queue's name, key or OCID. If it is ambiguous, add `api`, `account` or `region`"
        required: true
        schema:
          type: string
        example: grouped
      - name: api
        in: query
        description: "The queue's API. Default: any"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SQS
          - OCI
          - MNS
      - name: account
        in: query
        description: "The queue's account, or `default`. Required to change the queue or its messages"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "The queue's region. Default: any"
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
                $ref: "#/components/schemas/FilterTrial"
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
        description: Text to find in the name (case-insensitive)
        required: false
        schema:
          type: string
          default: ""
      - name: account
        in: query
        description: "An account, or `default` for the default accounts. Default: all accounts"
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
      description: "The body uses the same format as a topic in a queue file, without subscriptions, and is validated by the topic's API."
      operationId: addTopic
      parameters:
      - name: api
        in: query
        description: "`SNS`, the default, or `MNS`"
        required: false
        schema:
          type: string
          default: SNS
          enum:
          - SNS
          - MNS
        example: MNS
      - name: account
        in: query
        description: "Default: the API's default"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "Default: the API's default"
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        description: "The settings, in queue file format"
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
  /_polyqueue/topics/{topic}/messages:
    post:
      tags:
      - Topics
      summary: Publishes a message
      description: The topic's API determines the rules and errors.
      operationId: publishToTopic
      parameters:
      - name: topic
        in: path
        description: The topic name
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "The topic's API. Default: `SNS`, or else the one that has the topic"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SNS
          - MNS
        example: MNS
      - name: account
        in: query
        description: "An account, or `default`. Default: the API's default"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "Default: the API's default, or else the one that has the topic"
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TopicMessage"
            examples:
              message:
                value:
                  body: Rain tomorrow
                  tag: weather
              refused:
                value:
                  body: Rain tomorrow
                  tag: longer than sixteen characters
        required: true
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PublishedMessage"
        "400":
          $ref: "#/components/responses/InvalidRequest"
        "404":
          $ref: "#/components/responses/NoSuchTopic"
  /_polyqueue/topics/{topic}/subscriptions:
    post:
      tags:
      - Topics
      summary: Subscribes a queue or an HTTP endpoint
      description: "The body uses the same format as a subscription in a queue file, and is validated by the topic's API. The subscription does not need to be confirmed."
      operationId: addSubscription
      parameters:
      - name: topic
        in: path
        description: The topic name
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "The topic's API. Default: `SNS`, or else the one that has the topic"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SNS
          - MNS
        example: MNS
      - name: account
        in: query
        description: "An account, or `default`. Default: the API's default"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "Default: the API's default, or else the one that has the topic"
        required: false
        schema:
          type:
          - string
          - "null"
      requestBody:
        description: "The settings, in queue file format"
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
      summary: Deletes a subscription and its undelivered messages
      operationId: removeSubscription
      parameters:
      - name: topic
        in: path
        description: The topic name
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "The topic's API. Default: `SNS`, or else the one that has the topic"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SNS
          - MNS
        example: MNS
      - name: account
        in: query
        description: "An account, or `default`. Default: the API's default"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "Default: the API's default, or else the one that has the topic"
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
      summary: "Changes a subscription's filter, retries or dead-letter queue"
      operationId: changeSubscription
      parameters:
      - name: topic
        in: path
        description: The topic name
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "The topic's API. Default: `SNS`, or else the one that has the topic"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SNS
          - MNS
        example: MNS
      - name: account
        in: query
        description: "An account, or `default`. Default: the API's default"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "Default: the API's default, or else the one that has the topic"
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
        description: "The changes, in queue file format. Omitted attributes keep their values"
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
      summary: Confirms a subscription on behalf of its endpoint
      description: Has no effect unless the subscription is pending.
      operationId: confirmPendingSubscription
      parameters:
      - name: topic
        in: path
        description: The topic name
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "The topic's API. Default: `SNS`, or else the one that has the topic"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SNS
          - MNS
        example: MNS
      - name: account
        in: query
        description: "An account, or `default`. Default: the API's default"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "Default: the API's default, or else the one that has the topic"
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
      summary: "Shows which recent messages a subscription received, and why it did not receive the others"
      description: Covers only the messages that this server has handled.
      operationId: listSubscriptionEvents
      parameters:
      - name: topic
        in: path
        description: The topic name
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "The topic's API. Default: `SNS`, or else the one that has the topic"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SNS
          - MNS
        example: MNS
      - name: account
        in: query
        description: "An account, or `default`. Default: the API's default"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "Default: the API's default, or else the one that has the topic"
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
  /_polyqueue/topics/{topic}/previews/deletion:
    post:
      tags:
      - Topics
      summary: Describes what `removeTopic` or `removeSubscription` would do
      description: Each subscription's copy of a message counts.
      operationId: previewTopicDeletion
      parameters:
      - name: topic
        in: path
        description: The topic name
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "The topic's API. Default: `SNS`, or else the one that has the topic"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SNS
          - MNS
        example: MNS
      - name: account
        in: query
        description: "An account, or `default`. Default: the API's default"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "Default: the API's default, or else the one that has the topic"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: subscription
        in: query
        description: "The subscription to delete. By default, the whole topic"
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
                $ref: "#/components/schemas/Preview"
        "400":
          $ref: "#/components/responses/InvalidRequest"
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
        description: The topic name
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "The topic's API. Default: `SNS`, or else the one that has the topic"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SNS
          - MNS
        example: MNS
      - name: account
        in: query
        description: "An account, or `default`. Default: the API's default"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "Default: the API's default, or else the one that has the topic"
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
      summary: Deletes a topic and its subscriptions
      operationId: removeTopic
      parameters:
      - name: topic
        in: path
        description: The topic name
        required: true
        schema:
          type: string
        example: headlines
      - name: api
        in: query
        description: "The topic's API. Default: `SNS`, or else the one that has the topic"
        required: false
        schema:
          type:
          - string
          - "null"
          enum:
          - SNS
          - MNS
        example: MNS
      - name: account
        in: query
        description: "An account, or `default`. Default: the API's default"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: region
        in: query
        description: "Default: the API's default, or else the one that has the topic"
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
      summary: "Shows how topics, queues, consumer groups, dead-letter queues and functions are connected, with their counts"
      description: "The diagram has at most 100 nodes. If there are more, connected nodes come first, and among them the queues in the worst state."
      operationId: showDiagram
      parameters:
      - name: search
        in: query
        description: Text to find in a name (case-insensitive). Selects the matching nodes and everything connected to them
        required: false
        schema:
          type: string
          default: ""
      - name: account
        in: query
        description: "An account, or `default` for the default accounts. Default: all accounts"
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
      summary: Searches the messages in all queues without receiving them
      description: |-
        Selects messages the same way as `listMessages`: by `where`, `search`, `body.<path>` and so on. Without a `state`, it searches the archives too, after the queues.

        Within a second, a long search returns whatever it has found so far, which can be nothing. As long as the response includes `next`, repeat the request with that value as `after`.
      operationId: searchAllQueues
      parameters:
      - name: account
        in: query
        description: "An account, or `default` for the default accounts. Default: all accounts"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: queue
        in: query
        description: "The only queue to search, with all its groups unless you add `group`. If its name is ambiguous, add `api`, `account` or `region`"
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
        description: The maximum number of entries in the response
        required: false
        schema:
          type: integer
          format: int32
          default: 50
          maximum: 500
          minimum: 1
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
      summary: "Lists the tail: message events and API requests, merged and ordered by `number`"
      description: |-
        Requires the test tools. Includes entries from before an account was reset or deleted.

        `show` is `all`, `events`, `requests`, `problems` or `departures` (events in which a message left a queue or was published). `queue` is a queue or topic name. `search` is a message ID, or text to find in the decoded body, the action, the error or an event's reason. With `searchIn=messages`, it covers only IDs and bodies. You can also filter by `api`, `type`, `region`, `consumerGroup`, `messageGroup`, `body.<path>` and `attribute.<name>`, or by a condition on either in `where`. `field=customer.id,total` returns the values of up to 10 fields.

        `group` is an event's `groupKey`. `skippedBy` takes the same key, and lists a `skipped` event for each message that the group did not select.
      operationId: listTail
      parameters:
      - name: account
        in: query
        description: "An account, or `default` for the default accounts. Default: all accounts"
        required: false
        schema:
          type:
          - string
          - "null"
      - name: after
        in: query
        description: Return only entries with a higher `number`
        required: false
        schema:
          type: integer
          format: int64
          default: 0
      - name: before
        in: query
        description: Return only entries with a lower `number`
        required: false
        schema:
          type:
          - integer
          - "null"
          format: int64
      - name: run
        in: query
        description: The `run` of the response that `after` or `before` came from
        required: false
        schema:
          type:
          - string
          - "null"
      - name: order
        in: query
        description: Whether to start with the newest or the oldest entries
        required: false
        schema:
          type: string
          default: newest
          enum:
          - newest
          - oldest
      - name: limit
        in: query
        description: The maximum number of entries in the response
        required: false
        schema:
          type: integer
          format: int32
          default: 200
          maximum: 500
          minimum: 1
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
      description: The features that are available to the caller.
      properties:
        readOnly:
          type: boolean
          description: Whether requests that change something are rejected
        testTools:
          type: boolean
          description: Whether the test tools are on
        user:
          $ref: "#/components/schemas/UserView"
          description: The logged-in user; absent if the server does not require a login
      required:
      - readOnly
      - testTools
    AccountSummary:
      type: object
      properties:
        account:
          type: string
        queues:
          type: integer
          format: int64
          description: "The number of queues in the account, across all APIs and regions"
      required:
      - account
      - queues
    Accounts:
      type: object
      properties:
        accounts:
          type: array
          items:
            $ref: "#/components/schemas/AccountSummary"
      required:
      - accounts
    ActionRequest:
      type: object
      description: An action on selected messages.
      properties:
        action:
          type: string
          description: "`release` makes hidden messages visible, and `redrive` returns dead letters to the queue that they came from. `replay` sends archived messages again"
          enum:
          - delete
          - release
          - redrive
          - replay
        messages:
          type: array
          description: "The keys of 1 to 10,000 messages"
          items:
            type: string
          maxItems: 10000
          minItems: 1
        evenIfReceived:
          type: boolean
          description: "Whether to include messages that were received after their keys were listed, although a consumer may be working on them. Default: false"
      required:
      - action
      - messages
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
          description: The queue depth at the end of each full minute
          items:
            type: integer
            format: int32
        latest:
          $ref: "#/components/schemas/Seconds"
          description: The five minutes that end with the latest activity; absent if there was none in the last hour
        waiting:
          type: array
          description: "The clients that are waiting for messages, at most 100"
          items:
            $ref: "#/components/schemas/WaitingClient"
        waitingCount:
          type: integer
          format: int32
          description: The total number of waiting clients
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
          description: The default account
        region:
          type: string
          description: The default region
        actions:
          type: array
          description: The API's actions. Those of SQS include SNS and Lambda
          items:
            type: string
          uniqueItems: true
        errors:
          type: array
          description: The error codes of those actions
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
    ArchiveView:
      type: object
      description: What a queue keeps of its deleted and expired messages.
      properties:
        setting:
          type: string
          description: "The queue's own `archive`, such as `7d` or `off`; absent if the server's default applies"
        period:
          type: integer
          format: int64
          description: How many seconds messages are kept; 0 if no new ones are archived
        suspended:
          type: boolean
          description: "Whether this server archives nothing now, because the disk is nearly full"
        groups:
          type: object
          additionalProperties:
            $ref: "#/components/schemas/GroupArchive"
          description: "The archives that have had messages, by the name of their consumer group"
      required:
      - groups
      - period
      - suspended
    ArchivedView:
      type: object
      description: How an archived message ended.
      properties:
        outcome:
          type: string
          description: "`deleted` by a consumer or a trigger, `expired`, or `removed` in the console"
          enum:
          - deleted
          - expired
          - removed
        finished:
          type: string
          format: date-time
          description: When that happened
        replays:
          type: integer
          format: int32
          description: How often it was replayed since
      required:
      - finished
      - outcome
      - replays
    AttemptView:
      type: object
      description: One attempt to deliver a message.
      properties:
        number:
          type: integer
          format: int32
          description: "The message's receive count after this receive. For a failed push, the number of tries"
        received:
          type: string
          format: date-time
          description: When it began
        consumer:
          type: string
          description: "The key's name, or else the client's address; or the trigger's function, or the topic's subscription. Absent if unknown"
        until:
          type: string
          format: date-time
          description: "When its visibility timeout ends or ended, after all changes; absent if unknown"
        timedOut:
          type: boolean
          description: "Whether that timeout ran out, rather than being ended by a release or by the message's leaving"
        end:
          type: string
          description: "`released` or `timeoutChanged`: a consumer's last visibility change. `undelivered`: the server released the message, because its response was cut off. `releasedInConsole`: an operator released it. `pushFailed`: a topic gave up. Absent if none of these happened"
          enum:
          - released
          - timeoutChanged
          - undelivered
          - releasedInConsole
          - pushFailed
        changed:
          type: string
          format: date-time
          description: When `end` happened
        lateDelete:
          type: string
          format: date-time
          description: When the consumer tried to delete the message after the timeout
        lateExtension:
          type: string
          format: date-time
          description: When it tried to extend a timeout that had ended; absent after a late delete
        error:
          type: string
          description: The beginning of the function's or the push's error
        deadLettered:
          type: string
          format: date-time
          description: "When the message moved to a dead-letter queue, if no other listed attempt came before that"
      required:
      - number
      - received
      - timedOut
    Attribute:
      type: object
      description: "An attribute, which OCI Queue calls a custom property and MNS a user property."
      properties:
        name:
          type: string
        type:
          type: string
          description: The API's name for the type; null for text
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
          description: "Messages that were deleted, released, redriven or replayed"
        changed:
          type: integer
          format: int64
          description: "Messages that were skipped because they were received, deleted or moved after being selected, or because they are too large for this server. A replay also skips those that another has sent since, that have a replay in the queue or its dead letters, whose latest replay was removed, or that would break a FIFO group's order"
        withoutSource:
          type: integer
          format: int64
          description: Dead letters that were skipped because there is no queue to return them to
        reasons:
          type: array
          description: "A sentence for each of those two counts, unless it is 0"
          items:
            type: string
      required:
      - changed
      - done
      - reasons
      - withoutSource
    Candidate:
      type: object
      description: "A queue, or one of its groups, that a name can mean."
      properties:
        name:
          type: string
          description: The queue's name
        key:
          type: string
          description: Identifies the queue in its account
        uniqueName:
          type: string
          description: "The name or, if that is ambiguous even within its API, account and region, the key"
        api:
          type: string
        account:
          type: string
        region:
          type: string
        defaultAccount:
          type: boolean
          description: Whether the account is its API's default account
        group:
          type: string
          description: The group's key; absent if the whole queue is meant
        groupName:
          type: string
          description: That group's name on the screens
        groups:
          type: array
          description: "That group, or else all of the queue's. Empty in an API without consumer groups"
          items:
            $ref: "#/components/schemas/CandidateGroup"
        now:
          type: string
          format: date-time
          description: The time on the account's clock
        deadLetters:
          type: array
          description: "Where to look for its dead letters, in the same API, account and region"
          items:
            $ref: "#/components/schemas/DeadLetterPlace"
      required:
      - account
      - api
      - deadLetters
      - defaultAccount
      - groups
      - key
      - name
      - now
      - region
      - uniqueName
    CandidateGroup:
      type: object
      description: A consumer group or dead-letter group.
      properties:
        group:
          type: string
          description: Its key
        groupName:
          type: string
          description: Its name on the screens
        deadLettersOf:
          type: string
          description: The name of its consumer group; absent unless it is a dead-letter group
      required:
      - group
      - groupName
    Candidates:
      type: object
      properties:
        candidates:
          type: array
          description: "At least one, and at most the first 100"
          items:
            $ref: "#/components/schemas/Candidate"
      required:
      - candidates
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
          description: The offset from real time; negative if the clock fell behind while frozen
      required:
      - account
      - frozen
      - secondsAhead
    ChangedClocks:
      type: object
      properties:
        clocks:
          type: array
          description: "The first 100, sorted by account"
          items:
            $ref: "#/components/schemas/ChangedClock"
        total:
          type: integer
          format: int32
          description: The number of changed clocks
      required:
      - clocks
      - total
    ConsumerGroupView:
      type: object
      description: A consumer group.
      properties:
        name:
          type: string
        id:
          type: string
          description: The ID that clients use for the group (its OCID in OCI); absent for a dead-letter group and in other APIs
        displayName:
          type: string
          description: "The name that its owner chose or, for a dead-letter group, a name such as `billing-dlq`; absent if the API has no display names"
        deadLettersOf:
          type: string
          description: The group whose dead letters it holds; absent unless it is a dead-letter group
        enabled:
          type: boolean
        filter:
          type: string
          description: Selects the group's messages; absent if it receives all messages
        maxReceiveCount:
          type: integer
          format: int32
          description: Absent if the queue's setting applies
        matched:
          type: integer
          format: int64
          description: How many sent messages went to the group since this server started; absent if the group has no ID
        skipped:
          type: integer
          format: int64
          description: How many messages skipped the group because of its filter or because it was disabled; absent if it has no ID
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
    DeadLetterCause:
      type: object
      description: "Why a message became a dead letter, according to its last two attempts, or to a late delete in any attempt."
      properties:
        kind:
          type: string
          description: "`lateDelete`: the consumer finished too late. `lateExtension`: it was still working after the visibility timeout. `released`: it last changed the timeout to 0. `timeoutChanged`: it last changed the timeout to another value. `noResponse`: it did none of these. `functionFailed`: a trigger's function failed. `pushFailed`: a topic could not deliver the message. `unknown`: it was received before the upgrade to a release that stores attempts"
          enum:
          - lateDelete
          - lateExtension
          - released
          - timeoutChanged
          - noResponse
          - functionFailed
          - pushFailed
          - unknown
        explanation:
          type: string
          description: "The evidence, such as the function's error"
      required:
      - explanation
      - kind
    DeadLetterCounts:
      type: object
      description: The counts for one page of messages. Add up the pages to get the totals.
      properties:
        kinds:
          type: array
          items:
            $ref: "#/components/schemas/DeadLetterKind"
        attributes:
          type: array
          description: The attribute names that occur in these messages
          items:
            type: string
          uniqueItems: true
        now:
          type: string
          format: date-time
          description: The time on the account's clock
        read:
          type: integer
          format: int32
          description: How many messages were examined
        next:
          type: string
          description: The `after` parameter for the next page; absent on the last page
      required:
      - attributes
      - kinds
      - now
      - read
    DeadLetterKind:
      type: object
      description: "The dead letters with the same source, kind of cause and attribute value."
      properties:
        source:
          type: string
          description: The queue that they were dead-lettered from; absent if they were sent directly to this queue
        cause:
          $ref: "#/components/schemas/DeadLetterCause"
          description: The cause of one of them; absent if they are not known to be dead letters
        value:
          type: string
          description: The value of the attribute; absent if they do not have the attribute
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
    DeadLetterPlace:
      type: object
      description: A dead-letter queue.
      properties:
        name:
          type: string
          description: Its name on the screens
        key:
          type: string
          description: "The key of the queue that it is, or that it belongs to"
        group:
          type: string
          description: Its key in that queue; absent unless it is a dead-letter group
        source:
          type: string
          description: The source of the dead letters that are meant; absent if all are
      required:
      - key
      - name
    DeliveryCounts:
      type: object
      description: "The delivery outcomes for a subscription or consumer group, on this server since it started."
      properties:
        delivered:
          type: integer
          format: int64
        skipped:
          type: integer
          format: int64
          description: "How many messages did not match its filter, were published before it was confirmed, or were not sent because of its protocol, such as `sms`"
        failed:
          type: integer
          format: int64
          description: How many messages were dropped or dead-lettered after their last attempt
      required:
      - delivered
      - failed
      - skipped
    Diagram:
      type: object
      description: The nodes and edges of a diagram.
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
      description: "An arrow in the diagram, along which messages flow."
      properties:
        from:
          type: string
        to:
          type: string
        kind:
          type: string
          enum:
          - subscription
          - mapping
          - consumerGroup
          - deadLetters
          - copyTo
          - moveTo
        filter:
          type: string
          description: "A subscription's filter policy or tag, or the filter of a consumer group or event source mapping; absent if all messages pass"
        maxReceiveCount:
          type: integer
          format: int32
          description: The number of receives after which a message is dead-lettered
        failure:
          type: string
          description: "Why the latest push or invocation from this server failed, or why the target receives nothing; otherwise absent"
        failedSecondsAgo:
          type: integer
          format: int64
          description: How long ago that push or invocation failed; absent if `failure` describes the present
        enabled:
          type: boolean
          description: Whether an event source mapping polls its queue; absent for other edges
      required:
      - from
      - kind
      - to
    DiagramNode:
      type: object
      description: A box in the diagram.
      properties:
        id:
          type: string
          description: Unique within the diagram
        kind:
          type: string
          enum:
          - topic
          - endpoint
          - function
          - queue
          - consumerGroup
          - deadLetterQueue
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
          description: "The key of the queue that the node represents or belongs to, or the topic's name. A function belongs to the first queue that invokes it or, if there is none, to the first topic"
        group:
          type: string
          description: The consumer group or dead-letter group within the queue; absent for the queue itself
        queue:
          $ref: "#/components/schemas/QueueView"
          description: Absent unless the node is a queue
        counts:
          $ref: "#/components/schemas/MessageCounts"
          description: The message counts of a consumer group or dead-letter group; absent while they are being counted
        enabled:
          type: boolean
          description: Whether a consumer group receives new messages
        waiting:
          type: integer
          format: int64
          description: How many of a topic's messages have not yet been delivered to every subscription
        endpoint:
          type: string
          description: "A function's URL, with `****` in place of any parts that could be secret; absent if it has none"
      required:
      - account
      - api
      - id
      - key
      - kind
      - name
      - region
    Difference:
      type: object
      description: A value in which an object differs from its declaration.
      properties:
        key:
          type: string
        from:
          type: string
          description: The object's value; null if the values are not shown
        to:
          type: string
          description: The declared value; null if the values are not shown
      required:
      - key
    DifferenceCount:
      type: object
      properties:
        kind:
          type: string
          enum:
          - repeated
          - receiveCount
          - deadLetterSource
          - attributeType
          - traceContext
          - delayShortened
          - bodyNotDecoded
          - emptyAttribute
          - attributeRenamed
          - groupRenamed
        text:
          type: string
          description: The kind in words
        messages:
          type: integer
          format: int32
          description: How many messages differ in this way
      required:
      - kind
      - messages
      - text
    Effect:
      type: object
      description: One statement of a preview.
      properties:
        kind:
          type: string
          description: "Identifies it for programs, such as `inFlight`, `finished` or `elsewhere`"
        text:
          type: string
          description: Says it in full sentences
        messages:
          type: integer
          format: int64
          description: "How many messages it is about, if any"
        atLeast:
          type: boolean
          description: "True if the count has stopped early, so that there may be more"
        place:
          $ref: "#/components/schemas/PreviewPlace"
          description: "The queue, consumer group or archive that it is about, if any"
        time:
          type: string
          format: date-time
          description: "When it happens, on the account's clock"
      required:
      - kind
      - text
    ErasureRequest:
      type: object
      description: The messages to erase.
      properties:
        filter:
          type: object
          additionalProperties:
            type: string
          description: "The filters of `searchAllQueues`, by their names. At least one must be a condition other than a period or a state, and no value may be empty"
      required:
      - filter
    ErasureView:
      type: object
      description: The progress of an erasure that was started.
      properties:
        id:
          type: string
        status:
          type: string
          description: "`running`, `completed` or `failed`. It is completed only if no match remains"
        text:
          type: string
          description: Says how it is going or has ended
        erased:
          type: integer
          format: int64
          description: How many messages it has erased; absent until it has checked its work
        remaining:
          type: integer
          format: int64
          description: How many still matched then
      required:
      - id
      - status
      - text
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
    ExecutorView:
      type: object
      description: A thread that runs requests in batches. The requests in a batch share statements and a commit. All numbers except `waiting` are totals since the server started.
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
          description: How many requests were rejected because too many were already waiting
      required:
      - batches
      - failed
      - name
      - refused
      - requests
      - seconds
      - waiting
    FailureView:
      type: object
      description: "An event source mapping failure: the function could not be reached, or it failed to process messages."
      properties:
        reason:
          type: string
          description: "Can quote the endpoint's response, so display it only as plain text"
        time:
          type: string
          format: date-time
          description: The time on the account's clock
        recovered:
          type: boolean
          description: Whether a whole batch has succeeded since the failure
      required:
      - reason
      - recovered
      - time
    FilterTrial:
      type: object
      description: The result of trying out a filter.
      properties:
        selects:
          type: boolean
          description: Whether the filter matches a message with the given attributes
        selected:
          type: integer
          format: int32
          description: How many of the latest messages the filter matches
        tried:
          type: integer
          format: int32
          description: "How many messages were tested, at most 100"
        messages:
          type: array
          description: Previews of the latest ten messages
          items:
            $ref: "#/components/schemas/TriedMessage"
      required:
      - messages
      - selected
      - selects
      - tried
    GroupArchive:
      type: object
      description: A consumer group's archive.
      properties:
        messages:
          type: integer
          format: int64
        bytes:
          type: integer
          format: int64
        period:
          type: integer
          format: int64
          description: "How many seconds its messages are kept. After the archive is turned off, its last period applies"
        evictedUntil:
          type: string
          format: date-time
          description: "Messages that finished until this time were deleted early, to make room; absent if none were that would still be kept"
        droppedFrom:
          type: string
          format: date-time
          description: "Some messages that finished from this time were not archived, because the disk was too full; absent if there are none that would still be kept"
        droppedUntil:
          type: string
          format: date-time
          description: When the last of those finished
      required:
      - bytes
      - messages
      - period
    GroupCounts:
      type: object
      description: The message counts of one consumer group.
      properties:
        group:
          type: string
          description: Its key
        groupName:
          type: string
          description: Its name on the screens
        visible:
          type: integer
          format: int64
        inFlight:
          type: integer
          format: int64
        delayed:
          type: integer
          format: int64
        deadLetters:
          type: integer
          format: int64
          description: How many messages are in its dead-letter queue
        oldest:
          type: string
          format: date-time
          description: "When its oldest message was sent, in real time and apart from dead letters; absent if there is none"
      required:
      - deadLetters
      - delayed
      - group
      - groupName
      - inFlight
      - visible
    GroupOutcome:
      type: object
      description: Whether the message went to a consumer group.
      properties:
        name:
          type: string
          description: Identifies the group in requests
        displayName:
          type: string
        reason:
          type: string
          description: Why the message did not go to the group; absent if it did
      required:
      - displayName
      - name
    Imported:
      type: object
      description: "The result of an import, or of its check."
      properties:
        selected:
          type: integer
          format: int32
          description: How many messages there are to send
        sent:
          type: integer
          format: int32
          description: How many of them were stored
        refused:
          type: integer
          format: int32
          description: "In a check, how many of them the queue does not accept. Otherwise, how many it has discarded as duplicates"
        refusals:
          type: array
          description: The first five reasons
          items:
            $ref: "#/components/schemas/Refusal"
        leftOut:
          type: array
          description: The fields that are dropped because this queue does not support them
          items:
            type: string
            enum:
            - delay
            - priority
            - channel
            - messageGroup
            - deduplicationId
          uniqueItems: true
        differences:
          type: array
          description: "What else the messages cannot keep, besides their IDs and send times"
          items:
            $ref: "#/components/schemas/DifferenceCount"
        part:
          $ref: "#/components/schemas/ImportedPart"
          description: What was read; absent without `from`
        stoppedAt:
          type: integer
          format: int64
          description: "The line at which a failure stopped the import; absent if it finished. Continue from that line, with a new `Idempotency-Key`"
        stoppedAtMessage:
          type: integer
          format: int64
          description: "The same place as a message's number, for `firstMessage`"
        stoppedBecause:
          type: string
          description: What the failure was
        unknownThrough:
          type: integer
          format: int64
          description: "Present if the messages from `stoppedAt` to this line may have been stored, all or none. They are the next 500, or the rest"
      required:
      - differences
      - leftOut
      - refusals
      - refused
      - selected
      - sent
    ImportedPart:
      type: object
      description: "The start of a request's body: at most 500 whole messages, which are stored all or none."
      properties:
        bytes:
          type: integer
          format: int32
          description: Its length. The next part begins there
        messages:
          type: integer
          format: int32
          description: "How many messages it has, including those that are left out"
        identities:
          type: object
          additionalProperties:
            type: string
          description: "By their index in the part, a digest of the messages that a file can have more than once. If an earlier part had the same digest, add the index to `repeats`"
        next:
          type: string
          description: The `from` of the next part; absent at the end of the file
        nextBytes:
          type: integer
          format: int32
          description: How many bytes to send for the next part
      required:
      - bytes
      - identities
      - messages
      - nextBytes
    LinkedQueue:
      type: object
      description: "A reference to a queue, which might not exist."
      properties:
        account:
          type: string
        region:
          type: string
        name:
          type: string
        exists:
          type: boolean
      required:
      - account
      - exists
      - name
      - region
    MappingView:
      type: object
      description: "An event source mapping, which invokes a Lambda function with a queue's messages."
      properties:
        id:
          type: string
          description: Its UUID
        function:
          type: string
          description: The function name
        endpoint:
          type: string
          description: "The function's URL, with `****` in place of any parts that could be secret; absent if it has none"
        enabled:
          type: boolean
        attached:
          type: boolean
          description: Whether a test attached the mapping
        batchSize:
          type: integer
          format: int32
        window:
          type: integer
          format: int64
          description: "How long a batch waits for more messages, in seconds"
        reportsItemFailures:
          type: boolean
          description: Whether the function's response lists the messages that failed
        filters:
          type: array
          description: A message that matches none of these patterns is deleted; empty if all messages pass
          items:
            type: string
        maximumConcurrency:
          type: integer
          format: int32
          description: The maximum number of concurrent invocations on each server; absent if only the endpoint's limit applies
        note:
          type: string
          description: Why the mapping is not invoking its function even though it is enabled; otherwise absent
        failure:
          $ref: "#/components/schemas/FailureView"
          description: "Its latest failure on this server; absent if there was none, or if it is disabled"
      required:
      - attached
      - batchSize
      - enabled
      - filters
      - function
      - id
      - reportsItemFailures
      - window
    MessageBatch:
      type: object
      description: The front of a message group.
      properties:
        messages:
          type: array
          description: "In the order of delivery, at most 20; empty if the group has none"
          items:
            $ref: "#/components/schemas/MessageView"
      required:
      - messages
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
          description: The number of message groups in the queue
        blocked:
          type: integer
          format: int64
          description: How many of them are blocked
        now:
          type: string
          format: date-time
        next:
          type: string
          description: The `after` parameter for the next page; absent on the last page
      required:
      - blocked
      - groups
      - now
      - total
    MessageGroupView:
      type: object
      description: "A message group in a FIFO queue. In OCI Queue, it is a channel."
      properties:
        name:
          type: string
        messages:
          type: integer
          format: int32
          description: "The number of messages, counted up to 1,000"
        first:
          $ref: "#/components/schemas/MessageView"
          description: "The message that comes next. If it is hidden, the group is blocked until the message becomes visible or is deleted"
        blockedUntil:
          type: string
          format: date-time
          description: "When the group becomes available again; absent if it is not blocked. An OCI channel is busy while any of its messages is in flight, even if the first one is visible"
        blocker:
          $ref: "#/components/schemas/MessageView"
          description: The first message that is in flight or delayed; absent if the group is not blocked
        holder:
          type: string
          description: "The consumer that is blocking the group, named as in a message's attempts; absent if unknown"
      required:
      - first
      - messages
      - name
    MessagePage:
      type: object
      description: A page of messages. It may be short or empty even if more follow.
      properties:
        messages:
          type: array
          items:
            $ref: "#/components/schemas/MessageView"
        now:
          type: string
          format: date-time
          description: The time on the account's clock
        read:
          type: integer
          format: int32
          description: How many messages were examined
        next:
          type: string
          description: The `after` parameter that continues the search; absent when the search is complete
      required:
      - messages
      - now
      - read
    MessageView:
      type: object
      description: A message as the console shows it.
      properties:
        id:
          type: string
          description: The message ID that API clients see
        key:
          type: string
          description: "Identifies the message in requests. It changes with each receive, but older keys remain valid"
        state:
          type: string
          description: "`expired` until the cleanup has archived it, and `gone` if it is only in the history"
          enum:
          - visible
          - inFlight
          - delayed
          - expired
          - archived
          - gone
        body:
          type: string
          description: "In a list, at most the first 300 characters. Absent unless requested"
        decodedBody:
          type: string
          description: "The decoded content, truncated like `body`; absent unless the body is Base64 or an envelope"
        excerpt:
          type: string
          description: "In a search result, the part of the decoded or original body around the first match"
        fields:
          type: object
          additionalProperties:
            type: string
          description: "In a list, the values of the requested JSON fields by path, each at most 300 characters"
        binary:
          type: boolean
          description: Whether `body` is Base64 because the body is not text
        size:
          type: integer
          format: int64
          description: The size of the whole body in bytes
        sent:
          type: string
          format: date-time
        visibleAt:
          type: string
          format: date-time
          description: When the message becomes or became visible; absent if it is archived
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
          description: "Absent in a list, and in OCI Queue, which does not keep it"
        channel:
          type: string
        priority:
          type: integer
          format: int32
        deadLetterSource:
          type: string
          description: The queue that it was dead-lettered from
        archived:
          $ref: "#/components/schemas/ArchivedView"
          description: How it ended; absent unless it is archived
        replayOf:
          type: string
          description: The ID of the message that it repeats; absent unless it is a replay
        attributes:
          type: array
          description: The attributes that the sender set; absent in a list
          items:
            $ref: "#/components/schemas/AttributeView"
        systemAttributes:
          type: object
          additionalProperties:
            type: string
          description: The attributes that the API set; absent in a list
        attempts:
          type: array
          description: "The first and the latest attempts, oldest first, including those that made it a dead letter. A list or an export leaves it out if there are none"
          items:
            $ref: "#/components/schemas/AttemptView"
        history:
          type: array
          description: "The events that this server has seen; absent in a list, or if the test tools are off"
          items:
            $ref: "#/components/schemas/EventView"
        cause:
          $ref: "#/components/schemas/DeadLetterCause"
          description: Why it is a dead letter; absent if it is not known to be one
      required:
      - id
      - key
      - state
    Minutes:
      type: object
      description: "One value per minute, oldest first. The last value in each event list is an estimate for the past 60 seconds, based on the two minutes that they overlap."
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
          description: The queue depth at the end of each full minute
          items:
            type: integer
            format: int32
      required:
      - deleted
      - messages
      - received
      - sent
    OutgoingMessage:
      type: object
      description: "A message to send through any API, in the format that the console uses to show messages. Read-only fields such as the ID are ignored, so an exported message can be sent again unchanged. Each API decides which fields are required."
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
          description: Seconds until the message becomes visible; null to use the queue's delay
        priority:
          type: integer
          format: int32
        channel:
          type: string
        messageGroup:
          type: string
        deduplicationId:
          type: string
        systemAttributes:
          type: object
          additionalProperties:
            type: string
          description: "Only the trace context is used: `AWSTraceHeader` in SQS, and `traceparent`, `tracestate` and `baggage` in MNS"
    PastMessage:
      type: object
      description: A message as recorded in the history.
      properties:
        body:
          type: string
          description: "Absent if the message was sent before the server started, or has been dropped from the history"
        decodedBody:
          type: string
          description: "The decoded content, if the body is Base64 or an envelope"
        messageGroup:
          type: string
        attributes:
          type: object
          additionalProperties:
            type: string
          description: The attributes by name; binary values are in Base64
        history:
          type: array
          description: "Its latest events in all queues, at most 500"
          items:
            $ref: "#/components/schemas/EventView"
        awaiting:
          type: array
          description: "The subscriptions that selected it, and whose first attempt has not ended on this server. They are named as in the events' `subscriptionName`"
          items:
            type: string
      required:
      - awaiting
      - history
    PauseList:
      type: object
      properties:
        pauses:
          type: array
          description: All pauses of the queue and its groups that are in force now
          items:
            $ref: "#/components/schemas/PauseView"
      required:
      - pauses
    PauseRequest:
      type: object
      description: "The end of a pause, at most a year away. Give at most one of the fields."
      properties:
        duration:
          type: string
          description: "How long it lasts, such as `90s`, `15m` or `1h`"
        until:
          type: string
          description: "When it ends, on the account's clock, such as `2027-01-05T09:00:00Z`. Unlike a duration, it stays the same if you repeat the request"
    PauseView:
      type: object
      description: A pause that is in force.
      properties:
        group:
          type: string
          description: The key of the paused consumer group or dead-letter group; absent if the whole queue is paused
        groupName:
          type: string
          description: That group's name on the screens
        until:
          type: string
          format: date-time
          description: "When the pause ends, on the account's clock; absent if it lasts until it is resumed"
    Plan:
      type: object
      description: What applying some files does.
      properties:
        id:
          type: string
          description: "Identifies the files and their changes. Applying takes it, and is refused if the plan is no longer the same"
        files:
          type: array
          items:
            $ref: "#/components/schemas/PlannedFile"
        steps:
          type: array
          description: In the order in which they are applied
          items:
            $ref: "#/components/schemas/Step"
        unchanged:
          type: integer
          format: int32
          description: How many declared objects stay as they are
        errors:
          type: array
          description: "Mistakes in the files, and their conflicts with the server. If there are any, there are no steps"
          items:
            type: string
        warnings:
          type: array
          description: What may be a mistake
          items:
            type: string
      required:
      - errors
      - files
      - id
      - steps
      - unchanged
      - warnings
    PlannedFile:
      type: object
      description: A file or `cdk.out` directory.
      properties:
        path:
          type: string
          description: As in the request
        name:
          type: string
          description: Absent if it has none
        known:
          type: boolean
          description: Whether the server has a record of it. A new file removes nothing
      required:
      - known
      - path
    Preview:
      type: object
      description: What an action will do if nothing changes meanwhile.
      properties:
        id:
          type: string
          description: "Only for an action on all matches. Pass it to `startTask`, which changes no other messages than those counted here"
        status:
          type: string
          description: "`counting`, `ready` or `failed`. Only a preview with an `id` can be unready"
        question:
          type: string
          description: What to ask the user
        messages:
          type: integer
          format: int64
          description: "How many messages the action takes. A pause holds them back, and a shorter period deletes them at once"
        destinations:
          type: array
          description: Where those messages go
          items:
            $ref: "#/components/schemas/Effect"
        left:
          type: array
          description: "The chosen messages that it leaves, by reason"
          items:
            $ref: "#/components/schemas/Effect"
        notes:
          type: array
          description: What it means for the messages and their consumers
          items:
            $ref: "#/components/schemas/Effect"
        warnings:
          type: array
          description: What the user may not expect
          items:
            $ref: "#/components/schemas/Effect"
      required:
      - destinations
      - left
      - messages
      - notes
      - question
      - status
      - warnings
    PreviewPlace:
      type: object
      description: "Where messages are, in the account and region of the previewed queue."
      properties:
        queue:
          type: string
          description: The queue's key
        group:
          type: string
          description: The key of the consumer group or dead-letter group
        archived:
          type: boolean
          description: Whether they are in that group's archive
        name:
          type: string
          description: "The group's name on the screens, or the queue's if it has only one consumer group"
      required:
      - archived
      - group
      - name
      - queue
    PreviewRequest:
      type: object
      description: "An action on all matches, to be described first."
      properties:
        action:
          type: string
          description: The same actions as in `changeMessages`
          enum:
          - delete
          - release
          - redrive
          - replay
        filter:
          type: object
          additionalProperties:
            type: string
          description: "The filters of `listMessages`, by their names. By default, all messages in the queue"
        selection:
          type: string
          description: The `id` from `createSelection`. The only filter beside it is `except`
        perSecond:
          type: integer
          format: int32
          description: "The maximum number of messages per second. By default, there is no limit"
          maximum: 1000000
          minimum: 1
        skipReplayed:
          type: boolean
          description: "Whether a replay leaves out the messages that have been replayed before. Default: false"
      required:
      - action
    Problem:
      type: object
      description: An error in RFC 9457 format
      properties:
        code:
          type: string
          description: A machine-readable error code
        status:
          type: integer
        title:
          type: string
        detail:
          type: string
          description: "What is wrong, and how to correct it"
        instance:
          type: string
          description: The request path
      required:
      - code
      - detail
      - status
      - title
    PublishedMessage:
      type: object
      description: A message that a topic has accepted.
      properties:
        id:
          type: string
          description: "The message ID that API clients see. For a duplicate, the original's ID"
        duplicate:
          type: boolean
          description: Whether a FIFO topic discarded the message as a duplicate
        subscriptions:
          type: integer
          format: int32
          description: "How many subscriptions the topic had. Without any, it discarded the message"
      required:
      - duplicate
      - id
      - subscriptions
    QueueDetails:
      type: object
      description: "A queue with its settings, consumer groups and tasks. Durations are in seconds."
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
          description: Identifies the queue in its account. It differs from the name only in OCI Queue
        fifo:
          type: boolean
        visible:
          type: integer
          format: int64
          description: "How many messages can be received; like the other counts, absent until the queue has been counted"
        inFlight:
          type: integer
          format: int64
        delayed:
          type: integer
          format: int64
        deadLetters:
          type: integer
          format: int64
          description: How many messages are in the queue's own dead-letter groups
        blockedMessageGroups:
          type: integer
          format: int64
          description: "How many message groups are blocked, or OCI channels busy; only in FIFO queues"
        oldest:
          type: string
          format: date-time
          description: "When the oldest message was sent; absent if there is none. Converted from the account's clock to real time, so you can use it to calculate the message's age"
        secondsSinceCount:
          type: integer
          format: int64
          description: How long ago the server last counted all queues; absent until it has. A queue's details have newer counts if all of its consumer groups have counts
        deadLetterQueue:
          type: string
          description: The name of its dead-letter queue
        sources:
          type: array
          description: The names of the queues that use this one as their dead-letter queue
          items:
            type: string
        sent:
          type: integer
          format: int64
          description: How many messages were sent to it since this server started
        dropped:
          type: integer
          format: int64
          description: How many of those reached no consumer group and were lost
        received:
          type: integer
          format: int64
          description: How many were received since then; every receive counts
        deleted:
          type: integer
          format: int64
          description: How many were deleted since then
        deletedLate:
          type: integer
          format: int64
          description: "How many deletes since then provably came after the visibility timeout, whether or not they were accepted"
        secondsSincePoll:
          type: integer
          format: int64
          description: "How long ago a client or a trigger last asked this server for its messages; 0 while a long poll is waiting, and absent if none has asked since the server started"
        consumerGroupCount:
          type: integer
          format: int32
          description: "How many consumer groups the queue has. Each group has its own copy of a message, and the counts include every copy"
        groupCounts:
          type: array
          description: "Each consumer group's share of the counts; only in a list of queues, and if there are several"
          items:
            $ref: "#/components/schemas/GroupCounts"
        pauses:
          type: array
          description: The pauses of the queue and its groups that are in force
          items:
            $ref: "#/components/schemas/PauseView"
        lastHour:
          $ref: "#/components/schemas/Minutes"
          description: Its traffic on this server; absent if it has had none
        now:
          type: string
          format: date-time
          description: The time on the account's clock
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
          description: "The attributes that clients see, under the names that the API uses"
        tags:
          type: object
          additionalProperties:
            type: string
        groups:
          type: array
          items:
            $ref: "#/components/schemas/ConsumerGroupView"
        mappings:
          type: array
          description: The event source mappings that invoke Lambda functions with its messages
          items:
            $ref: "#/components/schemas/MappingView"
        subscriptionDeadLetters:
          type: boolean
          description: Whether a subscription uses it as its dead-letter queue
        messageFields:
          type: array
          description: The message fields that the queue supports besides the body and attributes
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
          description: The types of message attributes; empty if attributes are untyped
          items:
            type: string
        copyTo:
          type: string
          description: The queue that also gets what is sent to this one; absent if there is none
        moveTo:
          type: string
          description: The queue that gets it instead; absent if there is none
        archive:
          $ref: "#/components/schemas/ArchiveView"
          description: What it keeps of its finished messages
        tasks:
          type: array
          description: "The latest bulk tasks, newest first"
          items:
            $ref: "#/components/schemas/TaskView"
        redrive:
          $ref: "#/components/schemas/RedriveView"
          description: The latest redrive of its messages; absent if there was none
      required:
      - account
      - api
      - archive
      - attributeTypes
      - attributes
      - consumerGroupCount
      - created
      - delay
      - deleted
      - deletedLate
      - dropped
      - fifo
      - groups
      - key
      - mappings
      - maximumMessageSize
      - messageFields
      - modified
      - name
      - now
      - pauses
      - receiveWait
      - received
      - region
      - retention
      - sent
      - sources
      - subscriptionDeadLetters
      - tags
      - tasks
      - visibilityTimeout
    QueueFileSet:
      type: object
      properties:
        files:
          type: array
          description: "Up to 100 queue files and templates. For a `cdk.out` directory, send its `manifest.json` and its stacks' templates"
          items:
            $ref: "#/components/schemas/SentFile"
          maxItems: 100
          minItems: 0
        parameters:
          type: object
          additionalProperties:
            type: string
          description: Values for the templates' parameters and imports. The server's own are not used
      required:
      - files
    QueuePage:
      type: object
      description: A page of the queue list.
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
          description: The `after` parameter for the next page; absent on the last page
      required:
      - queues
      - total
    QueueView:
      type: object
      description: A queue with its message counts.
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
          description: Identifies the queue in its account. It differs from the name only in OCI Queue
        fifo:
          type: boolean
        visible:
          type: integer
          format: int64
          description: "How many messages can be received; like the other counts, absent until the queue has been counted"
        inFlight:
          type: integer
          format: int64
        delayed:
          type: integer
          format: int64
        deadLetters:
          type: integer
          format: int64
          description: How many messages are in the queue's own dead-letter groups
        blockedMessageGroups:
          type: integer
          format: int64
          description: "How many message groups are blocked, or OCI channels busy; only in FIFO queues"
        oldest:
          type: string
          format: date-time
          description: "When the oldest message was sent; absent if there is none. Converted from the account's clock to real time, so you can use it to calculate the message's age"
        secondsSinceCount:
          type: integer
          format: int64
          description: How long ago the server last counted all queues; absent until it has. A queue's details have newer counts if all of its consumer groups have counts
        deadLetterQueue:
          type: string
          description: The name of its dead-letter queue
        sources:
          type: array
          description: The names of the queues that use this one as their dead-letter queue
          items:
            type: string
        sent:
          type: integer
          format: int64
          description: How many messages were sent to it since this server started
        dropped:
          type: integer
          format: int64
          description: How many of those reached no consumer group and were lost
        received:
          type: integer
          format: int64
          description: How many were received since then; every receive counts
        deleted:
          type: integer
          format: int64
          description: How many were deleted since then
        deletedLate:
          type: integer
          format: int64
          description: "How many deletes since then provably came after the visibility timeout, whether or not they were accepted"
        secondsSincePoll:
          type: integer
          format: int64
          description: "How long ago a client or a trigger last asked this server for its messages; 0 while a long poll is waiting, and absent if none has asked since the server started"
        consumerGroupCount:
          type: integer
          format: int32
          description: "How many consumer groups the queue has. Each group has its own copy of a message, and the counts include every copy"
        groupCounts:
          type: array
          description: "Each consumer group's share of the counts; only in a list of queues, and if there are several"
          items:
            $ref: "#/components/schemas/GroupCounts"
        pauses:
          type: array
          description: The pauses of the queue and its groups that are in force
          items:
            $ref: "#/components/schemas/PauseView"
        lastHour:
          $ref: "#/components/schemas/Minutes"
          description: Its traffic on this server; absent if it has had none
      required:
      - account
      - api
      - consumerGroupCount
      - deleted
      - deletedLate
      - dropped
      - fifo
      - key
      - name
      - pauses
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
          description: The number of messages when the redrive started
        started:
          type: string
          format: date-time
        failure:
          type: string
          description: Why it failed or left messages in the queue
      required:
      - moved
      - started
      - status
      - toMove
    Refusal:
      type: object
      description: The messages of a file that were refused for one reason.
      properties:
        line:
          type: integer
          format: int64
          description: "The line in which the first of them begins, starting at 1"
        place:
          type: string
          description: "That line in words, with the message's number if it differs"
        message:
          type: string
          description: The reason
        messages:
          type: integer
          format: int32
          description: How many they are
      required:
      - line
      - message
      - messages
      - place
    Replacement:
      type: object
      description: The result of replacing a message.
      properties:
        id:
          type: string
          description: "The message ID that API clients see. For a duplicate, the original's ID"
        key:
          type: string
          description: Identifies the message in requests; absent if it is not in this queue
        stored:
          type: boolean
          description: Whether the message is now in a queue
        problem:
          type: string
          description: Why it was not stored; absent if it was
        consumerGroups:
          type: array
          description: "Which groups the message went to; absent if the queue has only one group and the message went to it, or if the request chose the group"
          items:
            $ref: "#/components/schemas/GroupOutcome"
        queue:
          type: string
          description: The key of the queue that the new message was sent to
        original:
          type: string
          description: What happened to the replaced message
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
    SearchResult:
      type: object
      description: A message with its queue.
      properties:
        api:
          type: string
        account:
          type: string
        region:
          type: string
        queue:
          type: string
          description: The queue name
        parentQueue:
          type: string
          description: The queue's name if `queue` is a dead-letter queue that is named after its consumer group
        key:
          type: string
          description: Identifies the queue in its account
        group:
          type: string
          description: Identifies the consumer group or dead-letter group in requests; absent if the API has no groups
        consumerGroup:
          type: string
          description: "The consumer group's display name or, for a dead letter, the name of the group that it came from; absent if the queue has only one group"
        dead:
          type: boolean
          description: Whether it is in a dead-letter queue
        now:
          type: string
          format: date-time
          description: The time on the account's clock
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
      description: A page of results. It may be short or empty even if more follow.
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
          description: How many of them have not been searched completely
        next:
          type: string
          description: The `after` parameter that continues the search; absent when the search is complete
      required:
      - queues
      - remaining
      - results
    Seconds:
      type: object
      description: "One value per second, oldest first."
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
          description: The queue depth. It is updated less often if there are many messages
          items:
            type: integer
            format: int32
        secondsAgo:
          type: integer
          format: int64
          description: The age of the last value
      required:
      - deleted
      - messages
      - received
      - secondsAgo
      - sent
    SelectionView:
      type: object
      description: The messages that matched a search at one moment.
      properties:
        id:
          type: string
        status:
          type: string
          description: "`selecting`, `selected` or `failed`"
        selected:
          type: integer
          format: int64
          description: "The number of messages, which grows while they are being recorded"
        failure:
          type: string
          description: Why the messages could not be selected; absent if there is no particular reason
        lacking:
          type: array
          description: Those of the request's `ids` that it does not have; absent if the request has none
          items:
            type: string
      required:
      - id
      - selected
      - status
    SendResult:
      type: object
      description: The result of sending a valid message.
      properties:
        id:
          type: string
          description: "The message ID that API clients see. For a duplicate, the original's ID"
        key:
          type: string
          description: Identifies the message in requests; absent if it is not in this queue
        stored:
          type: boolean
          description: Whether the message is now in a queue
        problem:
          type: string
          description: Why it was not stored; absent if it was
        consumerGroups:
          type: array
          description: "Which groups the message went to; absent if the queue has only one group and the message went to it, or if the request chose the group"
          items:
            $ref: "#/components/schemas/GroupOutcome"
      required:
      - id
      - stored
    SentFile:
      type: object
      description: "A queue file, a template, or the CDK's manifest."
      properties:
        path:
          type: string
          description: "The file's path on the client, with forward slashes. The server never opens it"
          pattern: "[^\\x00-\\x1f]{1,1000}"
        name:
          type: string
          description: Names a file that cannot say `name` itself
        text:
          type: string
      required:
      - path
      - text
    ServerInstance:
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
    ServerProblem:
      type: object
      description: A condition that needs attention.
      properties:
        about:
          type: string
          description: "The response field that shows the problem, or `queueFiles` for what the start has left undone"
        text:
          type: string
          description: "The cause, the consequence and the remedy"
      required:
      - about
      - text
    ServerView:
      type: object
      description: "The server that responds, and its database."
      properties:
        version:
          type: string
        commit:
          type: string
          description: The abbreviated Git commit that it was built from; absent if unknown
        schemaVersion:
          type: string
          description: The version of its last database migration
        now:
          type: string
          format: date-time
        started:
          type: string
          format: date-time
        problems:
          type: array
          description: The conditions that need attention
          items:
            $ref: "#/components/schemas/ServerProblem"
        servers:
          type: array
          description: "The servers that share the database, including this one"
          items:
            $ref: "#/components/schemas/ServerInstance"
        waitingConsumers:
          type: integer
          format: int32
          description: How many requests are waiting for messages on this server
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
      - schemaVersion
      - servers
      - started
      - tables
      - version
      - waitingConsumers
    Step:
      type: object
      description: "Something that applying the files does, or leaves undone."
      properties:
        action:
          type: string
          enum:
          - create
          - change
          - remove
          - keep
          - leave
          - impossible
        object:
          type: string
          description: "What it concerns, such as `SQS queue orders`"
        location:
          type: string
          description: Where that is declared; absent if it no longer is
        differences:
          type: array
          description: "The values that change, or that stay although the file has others"
          items:
            $ref: "#/components/schemas/Difference"
        reason:
          type: string
          description: "Why it is replaced, or why it is not done and what to do about that"
        loss:
          type: string
          description: How it can lose messages. Only a plan tells
      required:
      - action
      - differences
      - object
    SubscriptionEvents:
      type: object
      description: The latest deliveries to a subscription.
      properties:
        remembered:
          type: boolean
          description: "False if the test tools are off, in which case no events are recorded"
        events:
          type: array
          description: "Oldest first, at most 20, without the messages' content"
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
          description: "Its name if the subscriber chose one, otherwise its queue or endpoint"
        endpoint:
          type: string
          description: "Its address. A URL has no login, and `****` in place of its path and query"
        format:
          type: string
          description: The format in which messages are delivered
        filter:
          type: string
          description: Its filter policy or tag; absent if it receives all messages
        pending:
          type: boolean
          description: Whether the subscription is waiting to be confirmed
        note:
          type: string
          description: Why the subscription receives no messages at all; otherwise absent
        attributes:
          type: object
          additionalProperties:
            type: string
          description: "The settable attributes, under the names that the API uses"
        queue:
          $ref: "#/components/schemas/LinkedQueue"
          description: The subscribed queue; absent for an external endpoint
        deadLetterQueue:
          $ref: "#/components/schemas/LinkedQueue"
          description: The queue that receives a message after its last retry fails; absent if there is none
        counts:
          $ref: "#/components/schemas/DeliveryCounts"
        waiting:
          type: integer
          format: int32
          description: "How many messages are waiting for delivery, counted up to 10,000"
        failures:
          type: integer
          format: int32
          description: The highest number of failed attempts among them
        nextAttempt:
          type: string
          format: date-time
          description: When the next delivery attempt is due; absent if no messages are waiting
        failure:
          type: string
          description: "Why the latest push from this server failed; absent if it succeeded, or if the queue has been created or changed since"
        failedSecondsAgo:
          type: integer
          format: int64
          description: How long ago that push failed
      required:
      - attributes
      - counts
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
          description: Deleted rows that still take up space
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
          description: Its position in the sequence of all events and requests. All events from one purge have the same number
        event:
          $ref: "#/components/schemas/EventView"
          description: "The event, without the message's content; absent for a request"
        request:
          $ref: "#/components/schemas/RequestView"
          description: Absent for an event
        messageId:
          type: string
          description: The message ID that API clients see; absent if unknown
        excerpt:
          type: string
          description: "At most 300 characters of the decoded body: its beginning, or the part around the match"
        fields:
          type: object
          additionalProperties:
            type: string
          description: "The values of the requested JSON fields by path, each at most 300 characters"
      required:
      - number
    TailPage:
      type: object
      description: A page of the tail. It may be short or empty even if more entries follow.
      properties:
        entries:
          type: array
          description: "Oldest first, whichever order was requested"
          items:
            $ref: "#/components/schemas/TailEntry"
        cursor:
          type: integer
          format: int64
          description: All later entries will have a higher number
        next:
          type: integer
          format: int64
          description: "The cursor for the next page: pass it as `before` if the order is `newest`, and otherwise as `after`. Absent if nothing is left to read"
        forgotten:
          type: boolean
          description: Whether matching entries may have been dropped to save memory
        run:
          type: string
          description: "Identifies the server's current run, in which alone the numbers have a meaning"
        restarted:
          type: boolean
          description: "Whether `after` or `before` came from another run, and was therefore ignored"
      required:
      - cursor
      - entries
      - forgotten
      - restarted
      - run
    TaskRequest:
      type: object
      description: An action on all messages that match a filter.
      properties:
        action:
          type: string
          description: The same actions as in `changeMessages`
          enum:
          - delete
          - release
          - redrive
          - replay
        perSecond:
          type: integer
          format: int32
          description: "The maximum number of messages per second. By default, there is no limit"
          maximum: 1000000
          minimum: 1
        start:
          type: boolean
          description: "Whether to start as soon as all messages are selected. Default: true"
      required:
      - action
    TaskView:
      type: object
      description: "The progress of a bulk task, which changes many messages in the background."
      properties:
        id:
          type: string
        action:
          type: string
          description: The action applied to each message
          enum:
          - delete
          - release
          - redrive
          - replay
          - erase
        archived:
          type: boolean
          description: Whether the messages are in the archive
        status:
          type: string
          description: "`selecting`, `selected`, `running`, `cancelled`, `completed` or `failed`"
        group:
          type: string
          description: The consumer group that holds the messages
        progressed:
          type: string
          format: date-time
          description: "When the task last made progress. Like `now`, it is on the server's clock"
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
        user:
          type: string
          description: Who has asked for it; absent on an open server
        conditions:
          type: string
          description: "What selects its messages, or `all`. As in the audit log, message content is replaced by digests"
        resumable:
          type: boolean
          description: "Whether it is a stopped replay, which `startTask` can continue"
        failure:
          type: string
          description: Why the messages could not be selected; absent if there is no particular reason
        done:
          type: integer
          format: int64
          description: "Messages that were deleted, released, redriven or replayed"
        changed:
          type: integer
          format: int64
          description: "Messages that were skipped because they were received, deleted or moved after being selected, or because they are too large for this server. A replay also skips those that another has sent since, that have a replay in the queue or its dead letters, whose latest replay was removed, or that would break a FIFO group's order"
        withoutSource:
          type: integer
          format: int64
          description: Dead letters that were skipped because there is no queue to return them to
        reasons:
          type: array
          description: "A sentence for each of those two counts, unless it is 0"
          items:
            type: string
      required:
      - action
      - archived
      - changed
      - done
      - group
      - id
      - now
      - progressed
      - reasons
      - resumable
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
        arn:
          type: string
        fifo:
          type: boolean
        contentBasedDeduplication:
          type: boolean
          description: Whether a message without a deduplication ID gets one from its body
        now:
          type: string
          format: date-time
          description: The time on the account's clock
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
        unmatched:
          type: integer
          format: int64
          description: "How many messages were skipped by all of the topic's subscriptions, on this server since it started"
        subscriptions:
          type: array
          items:
            $ref: "#/components/schemas/SubscriptionView"
      required:
      - account
      - api
      - arn
      - contentBasedDeduplication
      - created
      - fifo
      - maximumMessageSize
      - name
      - now
      - region
      - subscriptions
      - tags
      - unmatched
    TopicList:
      type: object
      properties:
        topics:
          type: array
          items:
            $ref: "#/components/schemas/TopicView"
      required:
      - topics
    TopicMessage:
      type: object
      description: A message to publish from the console. The topic's API decides which fields are required.
      properties:
        body:
          type: string
        attributes:
          type: array
          items:
            $ref: "#/components/schemas/Attribute"
        subject:
          type: string
          description: Only in SNS
        tag:
          type: string
          description: "Only in MNS, where subscriptions filter by it"
        messageGroup:
          type: string
        deduplicationId:
          type: string
          description: Only for SNS FIFO topics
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
          description: How many messages have not yet been delivered to every subscription
        unmatched:
          type: integer
          format: int64
          description: "How many messages were skipped by all of the topic's subscriptions, on this server since it started"
        failing:
          type: array
          description: "The labels of the subscriptions whose latest push from this server failed, unless their queue has been created or changed since"
          items:
            type: string
        failedSecondsAgo:
          type: integer
          format: int64
          description: How long ago the latest of these pushes failed
      required:
      - account
      - api
      - failing
      - name
      - region
      - subscriptions
      - unmatched
      - waiting
    TransactionView:
      type: object
      properties:
        process:
          type: integer
          format: int32
          description: The backend's process ID; absent for a prepared transaction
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
      description: A logged-in user.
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
      description: A client that is waiting for messages.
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
          description: The maximum time that it will wait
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
      description: The request is invalid. Nothing was changed
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    NoSuchTopic:
      description: There is no such topic or subscription
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    NoSuchQueue:
      description: There is no such queue or consumer group
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    NoSuchErasure:
      description: "You have no such erasure, or it has expired"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    NoSuchTask:
      description: "There is no such queue, or it has no such task"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
  parameters:
    State:
      name: state
      in: query
      description: "Default: messages in any state"
      schema:
        type: string
        enum:
        - visible
        - inFlight
        - delayed
    Where:
      name: where
      in: query
      description: "A condition as in `docs/guides/commands.md`, such as `body.amount >= 1000` or `cause != lateDelete`. Put further ones in `where.1`, `where.2` and so on"
      schema:
        type: string
    Search:
      name: search
      in: query
      description: "Text to find in the body (case-insensitive), or a message ID"
      schema:
        type: string
    SentAfter:
      name: sentAfter
      in: query
      description: Only messages sent at or after this time
      schema:
        type: string
        format: date-time
    SentBefore:
      name: sentBefore
      in: query
      description: Only messages sent before this time
      schema:
        type: string
        format: date-time
    MessageGroup:
      name: messageGroup
      in: query
      description: "The message group, or the channel in an OCI FIFO queue"
      schema:
        type: string
    DeadLetterSource:
      name: source
      in: query
      description: The queue that the messages were dead-lettered from
      schema:
        type: string
x-operation-order:
- aboutConsole
- showServer
- listApis
- listAccounts
- listClocks
- listQueues
- lookUpQueue
- exportQueueFile
- planQueueFiles
- applyQueueFiles
- addQueue
- showQueue
- previewSettings
- changeQueue
- previewDeletion
- removeQueue
- previewPurge
- emptyQueue
- previewPause
- pauseQueue
- resumeQueue
- showActivity
- startRedrive
- stopRedrive
- listMessages
- sendMessage
- showMessage
- showPastMessage
- replaceMessage
- previewAction
- changeMessages
- createSelection
- showSelection
- previewTask
- showPreview
- discardPreview
- createTask
- startTask
- showTask
- stopTask
- previewErasure
- showErasurePreview
- startErasure
- showErasure
- discardErasure
- exportMessages
- importMessages
- checkImport
- listMessageGroups
- showMessageGroupBatch
- countDeadLetters
- addConsumerGroup
- changeConsumerGroup
- removeConsumerGroup
- tryFilter
- addTopic
- listTopics
- publishToTopic
- addSubscription
- changeSubscription
- confirmPendingSubscription
- listSubscriptionEvents
- previewTopicDeletion
- removeSubscription
- showTopic
- removeTopic
x-placeholders:
  id-of-a-plan:
  - operation: planQueueFiles
    pointer: /id
  id-of-an-erasure:
  - operation: previewErasure
    pointer: /id
  id-of-a-preview:
  - operation: previewTask
    pointer: /id
  id-of-a-selection:
  - operation: createSelection
    pointer: /id
