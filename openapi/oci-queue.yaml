# The OCI Queue dialect of Polyqueue. The examples can be tried in this order, leaving the deletions for the end.
openapi: 3.1.0
info:
  title: Polyqueue as OCI Queue
  version: "20210201"
  summary: All 24 operations of OCI Queue, for queues and messages.
  description: |
    You can run the examples as they are, after replacing a few values: the OCIDs of the queue, the consumer group and the
    work request, and `receipt-of-a-message` with a `receipt` from *GetMessages*. To get a queue's OCID, take the work
    request's OCID from the `opc-work-request-id` header of *CreateQueue*, and look at `resources` in *GetWorkRequest*.
    *ListQueues* returns it too.

    * **Keys** are only checked if the server has any configured. Then every request must be signed.
    * **Dead letters** can be received, updated and deleted by appending `-dlq` to the queue's OCID.
    * **Consumer groups** require the capability `CONSUMER_GROUPS`. The default for `consumerGroupId` is the primary group,
      whose OCID is that of its queue.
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
  - name: Work requests
    description: Track the progress and results of changes
  - name: Consumer groups
    description: Define which consumers get which messages
  - name: Messages
    description: Put, get, update and delete messages

paths:
  '/20210201/queues':
    post:
      operationId: CreateQueue
      tags: [Queues]
      summary: Create a queue
      description: The queue's OCID is in the work request that the response refers to.
      parameters:
        - $ref: '#/components/parameters/RetryToken'
        - $ref: '#/components/parameters/RequestId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CreateQueueDetails'}
            examples:
              groups:
                summary: With consumer groups and dead letters
                value:
                  displayName: billing
                  compartmentId: ocid1.compartment.oc1..any
                  deadLetterQueueDeliveryCount: 3
                  capabilities: [{type: CONSUMER_GROUPS}]
                  freeformTags: {team: finance}
              plain:
                summary: With required fields only
                value: {displayName: plain, compartmentId: ocid1.compartment.oc1..any}
              refused-retention:
                summary: 'Refused: nine seconds'
                value: {displayName: billing, compartmentId: ocid1.compartment.oc1..any, retentionInSeconds: 9}
              refused-name:
                summary: 'Refused: no name'
                value: {compartmentId: ocid1.compartment.oc1..any}
      responses:
        '202': {$ref: '#/components/responses/Accepted'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CreationConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: ListQueues
      tags: [Queues]
      summary: List queues
      description: Without parameters, returns all queues, newest first.
      parameters:
        - $ref: '#/components/parameters/CompartmentId'
        - $ref: '#/components/parameters/LifecycleState'
        - $ref: '#/components/parameters/DisplayName'
        - $ref: '#/components/parameters/Id'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/SortOrder'
        - $ref: '#/components/parameters/SortBy'
        - $ref: '#/components/parameters/RequestId'
      responses:
        '200':
          description: Success
          headers:
            opc-request-id: {$ref: '#/components/headers/RequestId'}
            opc-next-page: {$ref: '#/components/headers/NextPage'}
          content:
            application/json:
              schema:
                type: object
                required: [items]
                additionalProperties: false
                properties:
                  items:
                    type: array
                    items: {$ref: '#/components/schemas/QueueSummary'}
              example:
                items:
                  - id: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                    displayName: billing
                    compartmentId: ocid1.compartment.oc1..any
                    timeCreated: '2026-01-02T03:04:05.678Z'
                    timeUpdated: '2026-01-02T03:04:05.678Z'
                    lifecycleState: ACTIVE
                    messagesEndpoint: http://localhost:9324
                    freeformTags: {team: finance}
                    definedTags: {}
                    capabilities: [CONSUMER_GROUPS]
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/queues/{queueId}':
    parameters:
      - $ref: '#/components/parameters/QueueId'
    get:
      operationId: GetQueue
      tags: [Queues]
      summary: Get a queue
      parameters:
        - $ref: '#/components/parameters/RequestId'
      responses:
        '200':
          description: Success
          headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}, etag: {$ref: '#/components/headers/ETag'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Queue'}
              example:
                id: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                displayName: billing
                compartmentId: ocid1.compartment.oc1..any
                timeCreated: '2026-01-02T03:04:05.678Z'
                timeUpdated: '2026-01-02T03:04:05.678Z'
                lifecycleState: ACTIVE
                messagesEndpoint: http://localhost:9324
                retentionInSeconds: 86400
                visibilityInSeconds: 30
                timeoutInSeconds: 30
                deadLetterQueueDeliveryCount: 3
                freeformTags: {team: finance}
                definedTags: {}
                channelConsumptionLimit: 100
                capabilities: [{type: CONSUMER_GROUPS}]
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: UpdateQueue
      tags: [Queues]
      summary: Configure a queue
      description: Fields that are absent or null stay unchanged.
      parameters:
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/RequestId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UpdateQueueDetails'}
            examples:
              visibility:
                summary: Hide messages for a minute
                value: {visibilityInSeconds: 60}
              refused-visibility:
                summary: 'Refused: more than twelve hours'
                value: {visibilityInSeconds: 43201}
      responses:
        '202': {$ref: '#/components/responses/Accepted'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/NoEtagMatch'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: DeleteQueue
      tags: [Queues]
      summary: Delete a queue, its consumer groups and its messages
      parameters:
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/RequestId'
      responses:
        '202': {$ref: '#/components/responses/Accepted'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/NoEtagMatch'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/queues/{queueId}/actions/changeCompartment':
    parameters:
      - $ref: '#/components/parameters/QueueId'
    post:
      operationId: ChangeQueueCompartment
      tags: [Queues]
      summary: Move a queue to another compartment
      description: Compartments are not checked.
      parameters:
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/RequestId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ChangeQueueCompartmentDetails'}
            examples:
              other:
                summary: To another compartment
                value: {compartmentId: ocid1.compartment.oc1..other}
              refused-empty:
                summary: 'Refused: no compartment'
                value: {}
      responses:
        '202': {$ref: '#/components/responses/Accepted'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/NoEtagMatch'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/workRequests':
    get:
      operationId: ListWorkRequests
      tags: [Work requests]
      summary: List work requests
      description: Newest first.
      parameters:
        - $ref: '#/components/parameters/CompartmentId'
        - $ref: '#/components/parameters/WorkRequestIdInQuery'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/RequestId'
      responses:
        '200':
          description: Success
          headers:
            opc-request-id: {$ref: '#/components/headers/RequestId'}
            opc-next-page: {$ref: '#/components/headers/NextPage'}
          content:
            application/json:
              schema:
                type: object
                required: [items]
                additionalProperties: false
                properties:
                  items:
                    type: array
                    items: {$ref: '#/components/schemas/WorkRequest'}
              example:
                items:
                  - operationType: CREATE_QUEUE
                    status: SUCCEEDED
                    id: ocid1.queueworkrequest.oc1.local.cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc
                    compartmentId: ocid1.compartment.oc1..any
                    resources:
                      - entityType: queue
                        actionType: CREATED
                        identifier: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                        entityUri: '/queues/ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa'
                    percentComplete: 100.0
                    timeAccepted: '2026-01-02T03:04:05.678Z'
                    timeStarted: '2026-01-02T03:04:05.678Z'
                    timeFinished: '2026-01-02T03:04:05.678Z'
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/workRequests/{workRequestId}':
    parameters:
      - $ref: '#/components/parameters/WorkRequestId'
    get:
      operationId: GetWorkRequest
      tags: [Work requests]
      summary: Get a work request
      description: The OCID of a new resource is in `resources`.
      parameters:
        - $ref: '#/components/parameters/RequestId'
      responses:
        '200':
          description: Success
          headers:
            opc-request-id: {$ref: '#/components/headers/RequestId'}
            retry-after: {$ref: '#/components/headers/RetryAfter'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WorkRequest'}
              example:
                operationType: CREATE_QUEUE
                status: SUCCEEDED
                id: ocid1.queueworkrequest.oc1.local.cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc
                compartmentId: ocid1.compartment.oc1..any
                resources:
                  - entityType: queue
                    actionType: CREATED
                    identifier: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                    entityUri: '/queues/ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa'
                percentComplete: 100.0
                timeAccepted: '2026-01-02T03:04:05.678Z'
                timeStarted: '2026-01-02T03:04:05.678Z'
                timeFinished: '2026-01-02T03:04:05.678Z'
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/workRequests/{workRequestId}/errors':
    parameters:
      - $ref: '#/components/parameters/WorkRequestId'
    get:
      operationId: ListWorkRequestErrors
      tags: [Work requests]
      summary: List the errors of a work request
      description: Always empty, because invalid requests are rejected immediately.
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/RequestId'
      responses:
        '200':
          description: Success
          headers:
            opc-request-id: {$ref: '#/components/headers/RequestId'}
            opc-next-page: {$ref: '#/components/headers/NextPage'}
          content:
            application/json:
              schema:
                type: object
                required: [items]
                additionalProperties: false
                properties:
                  items:
                    type: array
                    items: {$ref: '#/components/schemas/WorkRequestError'}
              example: {items: []}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/workRequests/{workRequestId}/logs':
    parameters:
      - $ref: '#/components/parameters/WorkRequestId'
    get:
      operationId: ListWorkRequestLogs
      tags: [Work requests]
      summary: List the log entries of a work request
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/RequestId'
      responses:
        '200':
          description: Success
          headers:
            opc-request-id: {$ref: '#/components/headers/RequestId'}
            opc-next-page: {$ref: '#/components/headers/NextPage'}
          content:
            application/json:
              schema:
                type: object
                required: [items]
                additionalProperties: false
                properties:
                  items:
                    type: array
                    items: {$ref: '#/components/schemas/WorkRequestLog'}
              example: {items: [{message: successfully created Queue, timestamp: '2026-01-02T03:04:05.678Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/consumerGroups':
    post:
      operationId: CreateConsumerGroup
      tags: [Consumer groups]
      summary: Create a consumer group
      description: >-
        The group's OCID is in the work request that the response refers to. The filter is applied once to each message,
        when it is put.
      parameters:
        - $ref: '#/components/parameters/RetryToken'
        - $ref: '#/components/parameters/RequestId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CreateConsumerGroupDetails'}
            examples:
              filtered:
                summary: With a filter
                value:
                  displayName: executive expenses
                  queueId: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                  filter: ':team = "exec-expenses" AND :amount < 1000'
              refused-filter:
                summary: 'Refused: keywords must be in upper case'
                value:
                  displayName: small sums
                  queueId: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                  filter: ':team and :amount'
      responses:
        '202': {$ref: '#/components/responses/Accepted'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CreationConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: ListConsumerGroups
      tags: [Consumer groups]
      summary: List consumer groups
      description: Includes the primary group, whose OCID is the queue's.
      parameters:
        - $ref: '#/components/parameters/QueueIdInQuery'
        - $ref: '#/components/parameters/LifecycleState'
        - $ref: '#/components/parameters/GroupName'
        - $ref: '#/components/parameters/Id'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/SortOrder'
        - $ref: '#/components/parameters/SortBy'
        - $ref: '#/components/parameters/RequestId'
      responses:
        '200':
          description: Success
          headers:
            opc-request-id: {$ref: '#/components/headers/RequestId'}
            opc-next-page: {$ref: '#/components/headers/NextPage'}
          content:
            application/json:
              schema:
                type: object
                required: [items]
                additionalProperties: false
                properties:
                  items:
                    type: array
                    items: {$ref: '#/components/schemas/ConsumerGroupSummary'}
              example:
                items:
                  - id: ocid1.queueconsumergroup.oc1.local.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
                    displayName: executive expenses
                    timeCreated: '2026-01-02T03:04:05.678Z'
                    timeUpdated: '2026-01-02T03:04:05.678Z'
                    lifecycleState: ACTIVE
                    filter: ':team = "exec-expenses"'
                    queueId: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                    freeformTags: {}
                    definedTags: {}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/consumerGroups/{consumerGroupId}':
    parameters:
      - $ref: '#/components/parameters/ConsumerGroupIdInPath'
    get:
      operationId: GetConsumerGroup
      tags: [Consumer groups]
      summary: Get a consumer group
      parameters:
        - $ref: '#/components/parameters/RequestId'
      responses:
        '200':
          description: Success
          headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}, etag: {$ref: '#/components/headers/ETag'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConsumerGroup'}
              example:
                id: ocid1.queueconsumergroup.oc1.local.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
                displayName: executive expenses
                timeCreated: '2026-01-02T03:04:05.678Z'
                timeUpdated: '2026-01-02T03:04:05.678Z'
                lifecycleState: ACTIVE
                filter: ':team = "exec-expenses"'
                queueId: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                deadLetterQueueDeliveryCount: 3
                freeformTags: {}
                definedTags: {}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: UpdateConsumerGroup
      tags: [Consumer groups]
      summary: Configure a consumer group
      description: Fields that are absent or null stay unchanged. A new filter applies only to messages put later.
      parameters:
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/RequestId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UpdateConsumerGroupDetails'}
            examples:
              filter:
                summary: Another filter
                value: {filter: ':team = "exec-expenses"', deadLetterQueueDeliveryCount: 5}
              refused-count:
                summary: 'Refused: more than twenty'
                value: {deadLetterQueueDeliveryCount: 21}
      responses:
        '202': {$ref: '#/components/responses/Accepted'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/NoEtagMatch'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: DeleteConsumerGroup
      tags: [Consumer groups]
      summary: Delete a consumer group and its messages
      description: The primary group cannot be deleted.
      parameters:
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/RequestId'
      responses:
        '202': {$ref: '#/components/responses/Accepted'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/NoEtagMatch'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/queues/{queueId}/messages':
    parameters:
      - $ref: '#/components/parameters/QueueId'
    post:
      operationId: PutMessages
      tags: [Messages]
      summary: Put up to twenty messages into a queue
      description: >-
        Puts all messages or none. They are on disk before the response is sent. Each message goes to the primary group
        and to every enabled group whose filter it matches.
      parameters:
        - $ref: '#/components/parameters/RequestId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PutMessagesDetails'}
            examples:
              two:
                summary: One with attributes and a channel, and one without
                value:
                  messages:
                    - content: lunch
                      metadata: {channelId: cards, customProperties: {team: exec-expenses, amount: '42'}}
                    - {content: server}
              refused-empty:
                summary: 'Refused: no messages'
                value: {messages: []}
      responses:
        '200':
          description: Success
          headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema:
                type: object
                required: [messages]
                additionalProperties: false
                properties:
                  messages:
                    type: array
                    items: {$ref: '#/components/schemas/PutMessage'}
              example: {messages: [{id: 144115188075855872, expireAfter: '2026-01-02T03:04:05.678Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: GetMessages
      tags: [Messages]
      summary: Get messages
      description: >-
        Waits until there is a message, and hides the returned messages. All messages in a response come from the same
        channel, or all come from none.
      parameters:
        - $ref: '#/components/parameters/VisibilityInSeconds'
        - $ref: '#/components/parameters/TimeoutInSeconds'
        - $ref: '#/components/parameters/MessageLimit'
        - $ref: '#/components/parameters/ChannelFilter'
        - $ref: '#/components/parameters/ConsumerGroupId'
        - $ref: '#/components/parameters/RequestId'
      responses:
        '200':
          description: Success
          headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema:
                type: object
                required: [messages]
                additionalProperties: false
                properties:
                  messages:
                    type: array
                    maxItems: 20
                    items: {$ref: '#/components/schemas/GetMessage'}
              example:
                messages:
                  - id: 144115188075855872
                    content: lunch
                    receipt: receipt-of-a-message
                    deliveryCount: 1
                    visibleAfter: '2026-01-02T03:04:05.678Z'
                    expireAfter: '2026-01-02T03:04:05.678Z'
                    createdAt: '2026-01-02T03:04:05.678Z'
                    metadata: {channelId: cards, customProperties: {team: exec-expenses, amount: '42'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/queues/{queueId}/messages/{messageReceipt}':
    parameters:
      - $ref: '#/components/parameters/QueueId'
      - $ref: '#/components/parameters/MessageReceipt'
    put:
      operationId: UpdateMessage
      tags: [Messages]
      summary: Change a message's visibility timeout
      description: The new timeout starts now. 0 makes the message visible immediately.
      parameters:
        - $ref: '#/components/parameters/ConsumerGroupId'
        - $ref: '#/components/parameters/RequestId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UpdateMessageDetails'}
            examples:
              longer:
                summary: One more minute
                value: {visibilityInSeconds: 60}
              refused-long:
                summary: 'Refused: more than twelve hours'
                value: {visibilityInSeconds: 43201}
      responses:
        '200':
          description: Success
          headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UpdatedMessage'}
              example: {id: 144115188075855872, visibleAfter: '2026-01-02T03:04:05.678Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: DeleteMessage
      tags: [Messages]
      summary: Delete a message
      parameters:
        - $ref: '#/components/parameters/ConsumerGroupId'
        - $ref: '#/components/parameters/RequestId'
      responses:
        '204': {$ref: '#/components/responses/NoContent'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/queues/{queueId}/messages/actions/updateMessages':
    parameters:
      - $ref: '#/components/parameters/QueueId'
    post:
      operationId: UpdateMessages
      tags: [Messages]
      summary: Change the visibility timeout of up to twenty messages
      description: Each entry has its own result, in the order of the request.
      parameters:
        - $ref: '#/components/parameters/ConsumerGroupId'
        - $ref: '#/components/parameters/RequestId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UpdateMessagesDetails'}
            examples:
              two:
                summary: One valid entry, and one with an invalid receipt
                value:
                  entries:
                    - {receipt: receipt-of-another-message, visibilityInSeconds: 60}
                    - {receipt: garbage, visibilityInSeconds: 60}
              refused-empty:
                summary: 'Refused: no entries'
                value: {entries: []}
      responses:
        '200':
          description: Success
          headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UpdateMessagesResult'}
              example:
                serverFailures: 0
                clientFailures: 1
                entries:
                  - {id: 144115188075855872, visibleAfter: '2026-01-02T03:04:05.678Z'}
                  - {errorCode: 404, errorMessage: Unknown receipt}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/queues/{queueId}/messages/actions/deleteMessages':
    parameters:
      - $ref: '#/components/parameters/QueueId'
    post:
      operationId: DeleteMessages
      tags: [Messages]
      summary: Delete up to twenty messages
      description: >-
        Each entry has its own result, in the order of the request. An empty object means that the message was deleted.
      parameters:
        - $ref: '#/components/parameters/ConsumerGroupId'
        - $ref: '#/components/parameters/RequestId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DeleteMessagesDetails'}
            examples:
              two:
                summary: One message, and one invalid receipt
                value: {entries: [{receipt: receipt-of-another-message}, {receipt: garbage}]}
              refused-empty:
                summary: 'Refused: no entries'
                value: {entries: []}
      responses:
        '200':
          description: Success
          headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeleteMessagesResult'}
              example:
                serverFailures: 0
                clientFailures: 1
                entries: [{}, {errorCode: 404, errorMessage: Unknown receipt}]
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/queues/{queueId}/stats':
    parameters:
      - $ref: '#/components/parameters/QueueId'
    get:
      operationId: GetStats
      tags: [Messages]
      summary: Get the number and size of the messages of a consumer group
      parameters:
        - $ref: '#/components/parameters/ChannelId'
        - $ref: '#/components/parameters/ConsumerGroupId'
        - $ref: '#/components/parameters/RequestId'
      responses:
        '200':
          description: Success
          headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QueueStats'}
              example:
                queue: {visibleMessages: 1, inFlightMessages: 2, sizeInBytes: 30}
                dlq: {visibleMessages: 0, inFlightMessages: 0, sizeInBytes: 0}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/queues/{queueId}/channels':
    parameters:
      - $ref: '#/components/parameters/QueueId'
    get:
      operationId: ListChannels
      tags: [Messages]
      summary: List the channels that have messages
      description: Sorted by ID.
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Page'
        - $ref: '#/components/parameters/ChannelFilter'
        - $ref: '#/components/parameters/ConsumerGroupId'
        - $ref: '#/components/parameters/RequestId'
      responses:
        '200':
          description: Success
          headers:
            opc-request-id: {$ref: '#/components/headers/RequestId'}
            opc-next-page: {$ref: '#/components/headers/NextPage'}
          content:
            application/json:
              schema:
                type: object
                required: [items]
                additionalProperties: false
                properties:
                  items:
                    type: array
                    items: {$ref: '#/components/schemas/ChannelId'}
              example: {items: [cards]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  '/20210201/queues/{queueId}/actions/purge':
    parameters:
      - $ref: '#/components/parameters/QueueId'
    post:
      operationId: PurgeQueue
      tags: [Queues]
      summary: Delete all or some messages of a queue
      parameters:
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/RequestId'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PurgeQueueDetails'}
            examples:
              all:
                summary: All messages and dead letters of all groups
                value: {purgeType: BOTH, consumerGroupId: all}
              channel:
                summary: One channel of the primary group
                value: {purgeType: NORMAL, channelIds: [cards]}
              refused-type:
                summary: 'Refused: unknown type'
                value: {purgeType: ALL}
      responses:
        '202': {$ref: '#/components/responses/Accepted'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthenticated'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/NoEtagMatch'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/ServerError'}
        '503': {$ref: '#/components/responses/Unavailable'}

components:
  securitySchemes:
    signature:
      type: apiKey
      in: header
      name: Authorization
      description: >-
        `Signature
        version="1",keyId="<tenancy>/<user>/<fingerprint>",algorithm="rsa-sha256",headers="...",signature="..."`, as
        created by Oracle's clients. This page cannot sign requests, so it can only send them to servers without
        configured keys.

  parameters:
    RequestId:
      name: opc-request-id
      in: header
      description: ID of the request, which the response repeats. By default, the server generates one
      schema: {type: string, maxLength: 128}
    RetryToken:
      name: opc-retry-token
      in: header
      description: Repeating a token with the same body within a day counts as the same request
      schema: {type: string, minLength: 1, maxLength: 64}
    IfMatch:
      name: if-match
      in: header
      description: The request is refused unless this matches the resource's etag
      schema: {type: string}
    QueueId:
      name: queueId
      in: path
      required: true
      description: The queue's OCID. Append `-dlq` for its dead letters
      schema: {$ref: '#/components/schemas/Ocid'}
      example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    QueueIdInQuery:
      name: queueId
      in: query
      description: Return only results for this queue
      schema: {$ref: '#/components/schemas/Ocid'}
      example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    WorkRequestId:
      name: workRequestId
      in: path
      required: true
      schema: {$ref: '#/components/schemas/Ocid'}
      example: ocid1.queueworkrequest.oc1.local.cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc
    WorkRequestIdInQuery:
      name: workRequestId
      in: query
      description: Return only the resource with this OCID
      schema: {$ref: '#/components/schemas/Ocid'}
    ConsumerGroupIdInPath:
      name: consumerGroupId
      in: path
      required: true
      description: The group's OCID. For the primary group, the queue's OCID
      schema: {$ref: '#/components/schemas/Ocid'}
      example: ocid1.queueconsumergroup.oc1.local.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
    ConsumerGroupId:
      name: consumerGroupId
      in: query
      description: 'Default: the primary group'
      schema: {$ref: '#/components/schemas/Ocid'}
    MessageReceipt:
      name: messageReceipt
      in: path
      required: true
      schema: {$ref: '#/components/schemas/Receipt'}
      example: receipt-of-a-message
    CompartmentId:
      name: compartmentId
      in: query
      description: Return only results in this compartment
      schema: {type: string, minLength: 1, maxLength: 255}
    LifecycleState:
      name: lifecycleState
      in: query
      description: Return only results in this state
      schema: {$ref: '#/components/schemas/LifecycleState'}
      example: ACTIVE
    DisplayName:
      name: displayName
      in: query
      description: Return only results with exactly this name
      schema: {type: string, minLength: 1, maxLength: 255}
      example: billing
    GroupName:
      name: displayName
      in: query
      description: Return only results with exactly this name
      schema: {type: string, minLength: 1, maxLength: 255}
      example: executive expenses
    Id:
      name: id
      in: query
      description: Return only the resource with this OCID
      schema: {$ref: '#/components/schemas/Ocid'}
    Limit:
      name: limit
      in: query
      description: Maximum number of results
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      example: 10
    Page:
      name: page
      in: query
      description: The `opc-next-page` of the previous response
      schema: {type: string}
    SortOrder:
      name: sortOrder
      in: query
      description: Case-insensitive
      schema: {enum: [ASC, DESC]}
      example: ASC
    SortBy:
      name: sortBy
      in: query
      schema: {enum: [timeCreated, displayName], default: timeCreated}
      example: displayName
    VisibilityInSeconds:
      name: visibilityInSeconds
      in: query
      description: 'Seconds to hide the returned messages. Default: the queue''s `visibilityInSeconds`'
      schema: {type: integer, minimum: 0, maximum: 43200}
    TimeoutInSeconds:
      name: timeoutInSeconds
      in: query
      description: 'Seconds to wait for a message. Default: the queue''s `timeoutInSeconds`'
      schema: {type: integer, minimum: 0, maximum: 30}
      example: 2
    MessageLimit:
      name: limit
      in: query
      description: Maximum number of results
      schema: {type: integer, minimum: 1, maximum: 20, default: 1}
      example: 20
    ChannelFilter:
      name: channelFilter
      in: query
      description: Use only this channel
      schema: {$ref: '#/components/schemas/ChannelId'}
    ChannelId:
      name: channelId
      in: query
      description: Use only this channel
      schema: {$ref: '#/components/schemas/ChannelId'}

  headers:
    RequestId:
      description: The ID from the request, or a new one
      required: true
      schema: {type: string, minLength: 1, maxLength: 128}
    WorkRequestId:
      description: The work request that tracks the progress
      required: true
      schema: {$ref: '#/components/schemas/Ocid'}
    ETag:
      description: Changes whenever the resource changes
      required: true
      schema: {type: string, minLength: 1}
    NextPage:
      description: Value for `page` in the next request. Absent on the last page
      schema: {type: string, minLength: 1}
    RetryAfter:
      description: Seconds. Absent when the work request is finished
      schema: {type: integer, minimum: 1, maximum: 30}

  responses:
    Accepted:
      description: Accepted. The work request tracks the progress
      headers:
        opc-request-id: {$ref: '#/components/headers/RequestId'}
        opc-work-request-id: {$ref: '#/components/headers/WorkRequestId'}
    NoContent:
      description: Success
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
    BadRequest:
      description: Request refused
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  code:
                    enum: [CannotParseRequest, InvalidParameter, MissingParameter, RelatedResourceNotAuthorizedOrNotFound]
    NotAuthenticated:
      description: The server requires signatures, and this request has no valid one
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  code:
                    const: NotAuthenticated
    NotFound:
      description: A resource in the path or query does not exist
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  code:
                    enum: [NotAuthorizedOrNotFound, InvalidParameter]
    Conflict:
      description: The resource is busy (try again later), or its state does not allow the request
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  code:
                    enum: [IncorrectState, Conflict]
    CreationConflict:
      description: A resource is busy, the name is taken, or the retry token was used for a different request
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  code:
                    enum: [IncorrectState, Conflict, InvalidatedRetryToken]
    NoEtagMatch:
      description: The resource has changed
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  code:
                    const: NoEtagMatch
    TooLarge:
      description: The body has more than 524288 bytes
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  code:
                    const: PayloadTooLarge
    TooManyRequests:
      description: The server is overloaded. Try again
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  code:
                    const: TooManyRequests
    ServerError:
      description: 'Internal error: a bug in the server'
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  code:
                    const: InternalServerError
    Unavailable:
      description: The server is starting or stopping, or its database does not respond. Try again
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties:
                  code:
                    const: ServiceUnavailable

  schemas:
    Error:
      type: object
      required: [code, message]
      additionalProperties: false
      properties:
        code: {type: string}
        message: {type: string}

    Ocid:
      type: string
      minLength: 1
      maxLength: 255
      examples: [ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa]

    Time:
      type: string
      format: date-time
      pattern: '^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$'

    Name:
      type: string
      minLength: 1
      maxLength: 255

    ChannelId:
      type: string
      minLength: 1
      maxLength: 64

    Receipt:
      description: Opaque. Valid until the message is delivered again
      type: string
      minLength: 1

    Filter:
      description: >-
        Condition on message attributes: `:key`, `=`, `!=`, `<`, `<=`, `>`, `>=`, `hasPrefix(:key, "text")`,
        `hasSuffix`, `NOT`, `AND`, `OR` and parentheses. An empty filter matches all messages
      type: string
      maxLength: 256

    Visibility:
      description: Seconds, from now
      type: integer
      minimum: 0
      maximum: 43200

    QueueVisibility:
      description: Seconds; default 30
      type: integer
      minimum: 1
      maximum: 43200

    PollTimeout:
      description: Seconds; default 30
      type: integer
      minimum: 0
      maximum: 30

    DeliveryCount:
      description: Number of deliveries after which a message becomes a dead letter. 0 means never
      type: integer
      minimum: 0
      maximum: 20

    Percent:
      type: integer
      minimum: 1
      maximum: 100

    FreeformTags:
      type: object
      additionalProperties: {type: string}

    DefinedTags:
      description: Namespaces, each with keys and values
      type: object
      additionalProperties:
        type: object

    LifecycleState:
      enum: [CREATING, UPDATING, ACTIVE, DELETING, DELETED, FAILED, INACTIVE]

    CapabilityType:
      description: '`LARGE_MESSAGES` raises the maximum message size from 256 to 512 KiB'
      enum: [CONSUMER_GROUPS, LARGE_MESSAGES]

    CapabilityDetails:
      type: object
      required: [type]
      properties:
        type: {$ref: '#/components/schemas/CapabilityType'}
        isPrimaryConsumerGroupEnabled:
          description: For `CONSUMER_GROUPS`; default true
          type: boolean
        primaryConsumerGroupDisplayName:
          description: For `CONSUMER_GROUPS`; default `Primary Consumer Group`
          $ref: '#/components/schemas/Name'

    UpdateQueueDetails:
      type: object
      properties:
        displayName: {$ref: '#/components/schemas/Name'}
        visibilityInSeconds: {$ref: '#/components/schemas/QueueVisibility'}
        timeoutInSeconds: {$ref: '#/components/schemas/PollTimeout'}
        deadLetterQueueDeliveryCount: {$ref: '#/components/schemas/DeliveryCount'}
        channelConsumptionLimit: {$ref: '#/components/schemas/Percent'}
        customEncryptionKeyId:
          description: Stored and returned, but has no effect. An empty value removes it
          type: string
          maxLength: 255
        capabilities:
          description: The complete list. Capabilities that are not in it are removed
          type: array
          items: {$ref: '#/components/schemas/CapabilityDetails'}
        freeformTags: {$ref: '#/components/schemas/FreeformTags'}
        definedTags: {$ref: '#/components/schemas/DefinedTags'}

    CreateQueueDetails:
      allOf:
        - $ref: '#/components/schemas/UpdateQueueDetails'
      required: [displayName, compartmentId]
      properties:
        compartmentId:
          description: Any text
          $ref: '#/components/schemas/Name'
        retentionInSeconds:
          description: Cannot be changed later; default 86400
          type: integer
          minimum: 10
          maximum: 604800

    ChangeQueueCompartmentDetails:
      type: object
      required: [compartmentId]
      properties:
        compartmentId: {$ref: '#/components/schemas/Name'}

    PurgeQueueDetails:
      type: object
      required: [purgeType]
      properties:
        purgeType:
          description: The messages, the dead letters, or both
          enum: [NORMAL, DLQ, BOTH]
        channelIds:
          description: 'Default: all messages'
          type: array
          minItems: 1
          maxItems: 256
          items: {$ref: '#/components/schemas/ChannelId'}
        consumerGroupId:
          description: 'A group''s OCID, or `all`. Default: the primary group'
          $ref: '#/components/schemas/Ocid'

    ListedQueue:
      type: object
      required: [id, displayName, compartmentId, timeCreated, timeUpdated, lifecycleState, messagesEndpoint]
      properties:
        id: {$ref: '#/components/schemas/Ocid'}
        displayName: {$ref: '#/components/schemas/Name'}
        compartmentId: {$ref: '#/components/schemas/Name'}
        timeCreated: {$ref: '#/components/schemas/Time'}
        timeUpdated: {$ref: '#/components/schemas/Time'}
        lifecycleState: {$ref: '#/components/schemas/LifecycleState'}
        lifecycleDetails: {type: string}
        messagesEndpoint:
          description: The endpoint for the data client
          type: string
          format: uri
        freeformTags: {$ref: '#/components/schemas/FreeformTags'}
        definedTags: {$ref: '#/components/schemas/DefinedTags'}

    QueueSummary:
      allOf:
        - $ref: '#/components/schemas/ListedQueue'
      unevaluatedProperties: false
      properties:
        capabilities:
          type: array
          items: {$ref: '#/components/schemas/CapabilityType'}

    Queue:
      allOf:
        - $ref: '#/components/schemas/ListedQueue'
      required: [retentionInSeconds, visibilityInSeconds, timeoutInSeconds, deadLetterQueueDeliveryCount]
      unevaluatedProperties: false
      properties:
        retentionInSeconds: {type: integer, minimum: 10, maximum: 604800}
        visibilityInSeconds: {$ref: '#/components/schemas/QueueVisibility'}
        timeoutInSeconds: {$ref: '#/components/schemas/PollTimeout'}
        deadLetterQueueDeliveryCount: {$ref: '#/components/schemas/DeliveryCount'}
        customEncryptionKeyId: {type: string}
        channelConsumptionLimit: {$ref: '#/components/schemas/Percent'}
        capabilities:
          type: array
          items:
            type: object
            required: [type]
            additionalProperties: false
            properties:
              type: {$ref: '#/components/schemas/CapabilityType'}

    CreateConsumerGroupDetails:
      type: object
      required: [displayName, queueId]
      properties:
        displayName:
          description: Unique within the queue, ignoring case
          $ref: '#/components/schemas/Name'
        queueId: {$ref: '#/components/schemas/Ocid'}
        filter: {$ref: '#/components/schemas/Filter'}
        isEnabled:
          description: Default true
          type: boolean
        deadLetterQueueDeliveryCount:
          description: 'Default: the queue''s'
          $ref: '#/components/schemas/DeliveryCount'
        freeformTags: {$ref: '#/components/schemas/FreeformTags'}
        definedTags: {$ref: '#/components/schemas/DefinedTags'}

    UpdateConsumerGroupDetails:
      type: object
      properties:
        displayName: {$ref: '#/components/schemas/Name'}
        filter: {$ref: '#/components/schemas/Filter'}
        isEnabled: {type: boolean}
        deadLetterQueueDeliveryCount:
          description: -1 means the queue's value
          type: integer
          minimum: -1
          maximum: 20
        freeformTags: {$ref: '#/components/schemas/FreeformTags'}
        definedTags: {$ref: '#/components/schemas/DefinedTags'}

    ConsumerGroupSummary:
      type: object
      required: [id, displayName, timeCreated, timeUpdated, lifecycleState, filter, queueId]
      properties:
        id: {$ref: '#/components/schemas/Ocid'}
        displayName: {$ref: '#/components/schemas/Name'}
        timeCreated: {$ref: '#/components/schemas/Time'}
        timeUpdated: {$ref: '#/components/schemas/Time'}
        lifecycleState: {$ref: '#/components/schemas/LifecycleState'}
        filter: {$ref: '#/components/schemas/Filter'}
        queueId: {$ref: '#/components/schemas/Ocid'}
        freeformTags: {$ref: '#/components/schemas/FreeformTags'}
        definedTags: {$ref: '#/components/schemas/DefinedTags'}

    ConsumerGroup:
      allOf:
        - $ref: '#/components/schemas/ConsumerGroupSummary'
      unevaluatedProperties: false
      properties:
        deadLetterQueueDeliveryCount:
          description: Absent if the queue's value applies
          $ref: '#/components/schemas/DeliveryCount'

    WorkRequest:
      type: object
      required: [operationType, status, id, compartmentId, resources, percentComplete, timeAccepted]
      additionalProperties: false
      properties:
        operationType:
          enum:
            - CREATE_QUEUE
            - UPDATE_QUEUE
            - DELETE_QUEUE
            - MOVE_QUEUE
            - PURGE_QUEUE
            - CREATE_CONSUMER_GROUP
            - UPDATE_CONSUMER_GROUP
            - DELETE_CONSUMER_GROUP
        status:
          enum: [ACCEPTED, IN_PROGRESS, FAILED, SUCCEEDED, CANCELING, CANCELED]
        id: {$ref: '#/components/schemas/Ocid'}
        compartmentId: {$ref: '#/components/schemas/Name'}
        resources:
          type: array
          minItems: 1
          items:
            type: object
            required: [entityType, actionType, identifier]
            additionalProperties: false
            properties:
              entityType: {enum: [queue, consumergroup]}
              actionType: {enum: [CREATED, UPDATED, DELETED, IN_PROGRESS, RELATED]}
              identifier: {$ref: '#/components/schemas/Ocid'}
              entityUri: {type: string}
        percentComplete: {type: number, minimum: 0, maximum: 100}
        timeAccepted: {$ref: '#/components/schemas/Time'}
        timeStarted: {$ref: '#/components/schemas/Time'}
        timeFinished:
          description: Absent until the work request is finished
          $ref: '#/components/schemas/Time'

    WorkRequestError:
      type: object
      required: [code, message, timestamp]
      additionalProperties: false
      properties:
        code: {type: string}
        message: {type: string}
        timestamp: {$ref: '#/components/schemas/Time'}

    WorkRequestLog:
      type: object
      required: [message, timestamp]
      additionalProperties: false
      properties:
        message: {type: string}
        timestamp: {$ref: '#/components/schemas/Time'}

    PutMessagesDetails:
      type: object
      required: [messages]
      properties:
        messages:
          type: array
          minItems: 1
          maxItems: 20
          items:
            type: object
            required: [content]
            properties:
              content:
                description: At most 262144 bytes in UTF-8, including attributes
                type: string
              metadata:
                type: object
                properties:
                  channelId: {$ref: '#/components/schemas/ChannelId'}
                  customProperties:
                    description: Message attributes, which filters can use
                    type: object
                    propertyNames: {minLength: 1}
                    additionalProperties: {type: [string, number]}

    MessageId:
      type: integer
      format: int64
      minimum: 0

    PutMessage:
      type: object
      required: [id, expireAfter]
      additionalProperties: false
      properties:
        id: {$ref: '#/components/schemas/MessageId'}
        expireAfter: {$ref: '#/components/schemas/Time'}

    GetMessage:
      type: object
      required: [id, content, receipt, deliveryCount, visibleAfter, expireAfter, createdAt]
      additionalProperties: false
      properties:
        id: {$ref: '#/components/schemas/MessageId'}
        content: {type: string}
        receipt: {$ref: '#/components/schemas/Receipt'}
        deliveryCount: {type: integer, minimum: 1}
        visibleAfter: {$ref: '#/components/schemas/Time'}
        expireAfter: {$ref: '#/components/schemas/Time'}
        createdAt: {$ref: '#/components/schemas/Time'}
        metadata:
          description: As in the put message. Absent if it had none
          type: object
          additionalProperties: false
          properties:
            channelId: {$ref: '#/components/schemas/ChannelId'}
            customProperties:
              type: object
              additionalProperties: {type: string}

    UpdateMessageDetails:
      type: object
      required: [visibilityInSeconds]
      properties:
        visibilityInSeconds: {$ref: '#/components/schemas/Visibility'}

    UpdatedMessage:
      type: object
      required: [id, visibleAfter]
      additionalProperties: false
      properties:
        id: {$ref: '#/components/schemas/MessageId'}
        visibleAfter: {$ref: '#/components/schemas/Time'}

    UpdateMessagesDetails:
      type: object
      required: [entries]
      properties:
        entries:
          type: array
          minItems: 1
          maxItems: 20
          items:
            type: object
            required: [receipt, visibilityInSeconds]
            properties:
              receipt: {$ref: '#/components/schemas/Receipt'}
              visibilityInSeconds: {$ref: '#/components/schemas/Visibility'}

    DeleteMessagesDetails:
      type: object
      required: [entries]
      properties:
        entries:
          type: array
          minItems: 1
          maxItems: 20
          items:
            type: object
            required: [receipt]
            properties:
              receipt: {$ref: '#/components/schemas/Receipt'}

    FailedEntry:
      type: object
      required: [errorCode, errorMessage]
      additionalProperties: false
      properties:
        errorCode:
          description: 404 for an invalid or expired receipt, 400 for a time out of range
          enum: [400, 404, 500]
        errorMessage: {type: string}

    UpdateMessagesResult:
      type: object
      required: [serverFailures, clientFailures, entries]
      additionalProperties: false
      properties:
        serverFailures: {type: integer, minimum: 0}
        clientFailures: {type: integer, minimum: 0}
        entries:
          type: array
          items:
            oneOf:
              - $ref: '#/components/schemas/UpdatedMessage'
              - $ref: '#/components/schemas/FailedEntry'

    DeleteMessagesResult:
      type: object
      required: [serverFailures, clientFailures, entries]
      additionalProperties: false
      properties:
        serverFailures: {type: integer, minimum: 0}
        clientFailures: {type: integer, minimum: 0}
        entries:
          type: array
          items:
            oneOf:
              - type: object
                additionalProperties: false
              - $ref: '#/components/schemas/FailedEntry'

    Stats:
      type: object
      required: [visibleMessages, inFlightMessages, sizeInBytes]
      additionalProperties: false
      properties:
        visibleMessages: {type: integer, minimum: 0}
        inFlightMessages: {type: integer, minimum: 0}
        sizeInBytes: {type: integer, minimum: 0}

    QueueStats:
      type: object
      required: [queue, dlq]
      additionalProperties: false
      properties:
        queue: {$ref: '#/components/schemas/Stats'}
        dlq: {$ref: '#/components/schemas/Stats'}
        channelId: {$ref: '#/components/schemas/ChannelId'}
        consumerGroupId: {$ref: '#/components/schemas/Ocid'}
