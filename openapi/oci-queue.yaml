# Generated from the controllers. To update: mvn test -Dtest=GeneratedDocumentsIT -Dopenapi.write=true
openapi: 3.1.0
info:
  title: Polyqueue as OCI Queue
  description: |
    You can run the examples from top to bottom. Swagger UI replaces their OCIDs and receipts with those from earlier
    responses, unless you type your own values. To find a queue's OCID yourself, call *ListQueues*, or pass the
    `opc-work-request-id` header from *CreateQueue* to *GetWorkRequest* and look under `resources`.

    * **Keys** are checked only if the server has any configured. In that case, every request must be signed.
    * **Dead letters** can be received, updated and deleted by appending `-dlq` to the queue's OCID.
    * **Consumer groups** require the `CONSUMER_GROUPS` capability. `consumerGroupId` defaults to the primary group,
      which has the same OCID as its queue.
    * **FIFO queues** have no consumer groups, so skip those examples if you create one. All the others work. A FIFO
      queue drops a repeated message, so change its `messageDeduplicationId` to put it again.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
  version: "20210201"
  summary: "All 24 OCI Queue operations, for queues and messages."
externalDocs:
  description: Oracle's Queue API reference
  url: https://docs.oracle.com/iaas/api/#/en/queue/20210201/
servers:
- url: ..
  description: This server
security:
- {}
- signature: []
tags:
- name: Queues
  description: "Create, find and configure queues"
- name: Work requests
  description: Track the progress and results of changes
- name: Consumer groups
  description: Choose which consumers receive which messages. Not for FIFO queues
- name: Messages
  description: "Put, get, update and delete messages"
- name: Cleaning up
  description: "Delete messages, consumer groups and queues"
paths:
  /20210201/queues:
    get:
      tags:
      - Queues
      summary: Lists queues
      description: "Without parameters, returns all queues, newest first, including recently deleted ones."
      operationId: ListQueues
      parameters:
      - name: compartmentId
        in: query
        description: Return only results in this compartment
        required: false
        schema:
          type: string
          maxLength: 255
          minLength: 1
          pattern: "^[^\\x00-\\x1f\\x7f-\\x9f]*$"
      - name: lifecycleState
        in: query
        description: Return only results in this state
        required: false
        schema:
          type: string
          enum:
          - CREATING
          - UPDATING
          - ACTIVE
          - DELETING
          - DELETED
          - FAILED
          - INACTIVE
        example: ACTIVE
      - name: displayName
        in: query
        description: Return only results with exactly this name
        required: false
        schema:
          type: string
          maxLength: 255
          minLength: 1
      - name: id
        in: query
        description: Return only the resource with this OCID
        required: false
        schema:
          type: string
          maxLength: 255
          minLength: 1
          pattern: "^[^\\x00-\\x1f\\x7f-\\x9f]*$"
      - name: limit
        in: query
        description: Maximum number of results
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
        example: 10
      - name: page
        in: query
        description: The `opc-next-page` header from the previous response
        required: false
        schema:
          type: string
      - name: sortOrder
        in: query
        description: "Case-insensitive. Default: newest first, or names in ascending order"
        required: false
        schema:
          type: string
          enum:
          - ASC
          - DESC
        example: ASC
      - name: sortBy
        in: query
        description: "Default: `timeCreated`"
        required: false
        schema:
          type: string
          enum:
          - timeCreated
          - displayName
        example: displayName
      - $ref: "#/components/parameters/RequestId"
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
            opc-next-page:
              $ref: "#/components/headers/NextPage"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/QueueCollection"
              example:
                items:
                - id: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                  displayName: billing
                  compartmentId: ocid1.compartment.oc1..any
                  queueType: STANDARD
                  timeCreated: 2026-01-02T03:04:05.678Z
                  timeUpdated: 2026-01-02T03:04:05.678Z
                  lifecycleState: ACTIVE
                  messagesEndpoint: http://localhost:9324
                  freeformTags:
                    team: finance
                  definedTags: {}
                  systemTags: {}
                  capabilities:
                  - CONSUMER_GROUPS
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
    post:
      tags:
      - Queues
      summary: Creates a queue
      description: "The response identifies a work request, which contains the queue's OCID."
      operationId: CreateQueue
      parameters:
      - name: opc-retry-token
        in: header
        description: Requests with the same token and body within a day count as one request
        required: false
        schema:
          type: string
          maxLength: 64
          minLength: 0
      - $ref: "#/components/parameters/RequestId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateQueueDetails"
            examples:
              consumerGroups:
                summary: With consumer groups and dead letters
                value:
                  displayName: billing
                  compartmentId: ocid1.compartment.oc1..any
                  deadLetterQueueDeliveryCount: 3
                  capabilities:
                  - type: CONSUMER_GROUPS
                  freeformTags:
                    team: finance
              fifo:
                summary: "A FIFO queue, which has no consumer groups"
                value:
                  displayName: orders
                  compartmentId: ocid1.compartment.oc1..any
                  queueType: FIFO
                  fifoConfig:
                    isContentBasedDedupEnabled: "FALSE"
                    deduplicationWindowSeconds: 300
                  deadLetterQueueDeliveryCount: 3
              plain:
                summary: With required fields only
                value:
                  displayName: plain
                  compartmentId: ocid1.compartment.oc1..any
              refused-retention:
                summary: "Refused: a retention period of nine seconds"
                value:
                  displayName: billing
                  compartmentId: ocid1.compartment.oc1..any
                  retentionInSeconds: 9
              refused-name:
                summary: "Refused: no name"
                value:
                  compartmentId: ocid1.compartment.oc1..any
        required: true
      responses:
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "202":
          $ref: "#/components/responses/Accepted"
        "409":
          $ref: "#/components/responses/CreationConflict"
        "413":
          $ref: "#/components/responses/TooLarge"
  /20210201/queues/{queueId}:
    get:
      tags:
      - Queues
      summary: Gets a queue
      description: A deleted queue is returned with the state `DELETED` for 24 hours.
      operationId: GetQueue
      parameters:
      - name: queueId
        in: path
        description: The queue's OCID
        required: true
        schema:
          type: string
        example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - $ref: "#/components/parameters/RequestId"
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
            etag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Queue"
              example:
                id: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                displayName: billing
                compartmentId: ocid1.compartment.oc1..any
                queueType: STANDARD
                timeCreated: 2026-01-02T03:04:05.678Z
                timeUpdated: 2026-01-02T03:04:05.678Z
                lifecycleState: ACTIVE
                messagesEndpoint: http://localhost:9324
                retentionInSeconds: 86400
                visibilityInSeconds: 30
                timeoutInSeconds: 30
                deadLetterQueueDeliveryCount: 3
                freeformTags:
                  team: finance
                definedTags: {}
                systemTags: {}
                channelConsumptionLimit: 100
                capabilities:
                - type: CONSUMER_GROUPS
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
    put:
      tags:
      - Queues
      summary: Configures a queue
      description: Fields that are absent or null stay unchanged.
      operationId: UpdateQueue
      parameters:
      - name: queueId
        in: path
        description: The queue's OCID
        required: true
        schema:
          type: string
        example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - name: if-match
        in: header
        description: The request is rejected unless this matches the resource's etag
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpdateQueueDetails"
            examples:
              visibility:
                summary: Hide messages for a minute
                value:
                  visibilityInSeconds: 60
              refused-visibility:
                summary: "Refused: more than twelve hours"
                value:
                  visibilityInSeconds: 43201
        required: true
      responses:
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "202":
          $ref: "#/components/responses/Accepted"
        "409":
          $ref: "#/components/responses/Conflict"
        "412":
          $ref: "#/components/responses/NoEtagMatch"
        "413":
          $ref: "#/components/responses/TooLarge"
    delete:
      tags:
      - Cleaning up
      summary: "Deletes a queue, its consumer groups and its messages"
      operationId: DeleteQueue
      parameters:
      - name: queueId
        in: path
        description: The queue's OCID
        required: true
        schema:
          type: string
        example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - name: if-match
        in: header
        description: The request is rejected unless this matches the resource's etag
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      responses:
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "202":
          $ref: "#/components/responses/Accepted"
        "409":
          $ref: "#/components/responses/Conflict"
        "412":
          $ref: "#/components/responses/NoEtagMatch"
  /20210201/queues/{queueId}/actions/changeCompartment:
    post:
      tags:
      - Queues
      summary: Moves a queue to another compartment
      description: Compartments are not validated.
      operationId: ChangeQueueCompartment
      parameters:
      - name: queueId
        in: path
        description: The queue's OCID
        required: true
        schema:
          type: string
        example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - name: if-match
        in: header
        description: The request is rejected unless this matches the resource's etag
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ChangeQueueCompartmentDetails"
            examples:
              other:
                summary: To another compartment
                value:
                  compartmentId: ocid1.compartment.oc1..other
              refused-empty:
                summary: "Refused: no compartment"
                value: {}
        required: true
      responses:
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "202":
          $ref: "#/components/responses/Accepted"
        "409":
          $ref: "#/components/responses/Conflict"
        "412":
          $ref: "#/components/responses/NoEtagMatch"
        "413":
          $ref: "#/components/responses/TooLarge"
  /20210201/workRequests:
    get:
      tags:
      - Work requests
      summary: Lists work requests
      description: Newest first.
      operationId: ListWorkRequests
      parameters:
      - name: compartmentId
        in: query
        description: Return only results in this compartment
        required: false
        schema:
          type: string
          maxLength: 255
          minLength: 1
          pattern: "^[^\\x00-\\x1f\\x7f-\\x9f]*$"
      - name: workRequestId
        in: query
        description: The work request's OCID
        required: false
        schema:
          type: string
          maxLength: 255
          minLength: 1
          pattern: "^[^\\x00-\\x1f\\x7f-\\x9f]*$"
      - name: limit
        in: query
        description: Maximum number of results
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
        example: 10
      - name: page
        in: query
        description: The `opc-next-page` header from the previous response
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
            opc-next-page:
              $ref: "#/components/headers/NextPage"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WorkRequestSummaryCollection"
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
                    entityUri: /queues/ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                  percentComplete: 100.0
                  timeAccepted: 2026-01-02T03:04:05.678Z
                  timeStarted: 2026-01-02T03:04:05.678Z
                  timeFinished: 2026-01-02T03:04:05.678Z
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
  /20210201/workRequests/{workRequestId}:
    get:
      tags:
      - Work requests
      summary: Gets a work request
      description: The OCID of a new resource is in `resources`.
      operationId: GetWorkRequest
      parameters:
      - name: workRequestId
        in: path
        description: The work request's OCID
        required: true
        schema:
          type: string
        example: ocid1.queueworkrequest.oc1.local.cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc
      - $ref: "#/components/parameters/RequestId"
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
            retry-after:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WorkRequest"
              example:
                operationType: CREATE_QUEUE
                status: SUCCEEDED
                id: ocid1.queueworkrequest.oc1.local.cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc
                compartmentId: ocid1.compartment.oc1..any
                resources:
                - entityType: queue
                  actionType: CREATED
                  identifier: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                  entityUri: /queues/ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                percentComplete: 100.0
                timeAccepted: 2026-01-02T03:04:05.678Z
                timeStarted: 2026-01-02T03:04:05.678Z
                timeFinished: 2026-01-02T03:04:05.678Z
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
  /20210201/workRequests/{workRequestId}/errors:
    get:
      tags:
      - Work requests
      summary: Lists a work request's errors
      description: "Always empty, because invalid requests are rejected immediately."
      operationId: ListWorkRequestErrors
      parameters:
      - name: workRequestId
        in: path
        description: The work request's OCID
        required: true
        schema:
          type: string
        example: ocid1.queueworkrequest.oc1.local.cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc
      - name: limit
        in: query
        description: Maximum number of results
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
        example: 10
      - name: page
        in: query
        description: The `opc-next-page` header from the previous response
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
            opc-next-page:
              $ref: "#/components/headers/NextPage"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WorkRequestErrorCollection"
              example:
                items: []
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
  /20210201/workRequests/{workRequestId}/logs:
    get:
      tags:
      - Work requests
      summary: Lists a work request's log entries
      operationId: ListWorkRequestLogs
      parameters:
      - name: workRequestId
        in: path
        description: The work request's OCID
        required: true
        schema:
          type: string
        example: ocid1.queueworkrequest.oc1.local.cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc
      - name: limit
        in: query
        description: Maximum number of results
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
        example: 10
      - name: page
        in: query
        description: The `opc-next-page` header from the previous response
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
            opc-next-page:
              $ref: "#/components/headers/NextPage"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WorkRequestLogEntryCollection"
              example:
                items:
                - message: successfully created Queue
                  timestamp: 2026-01-02T03:04:05.678Z
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
  /20210201/consumerGroups:
    get:
      tags:
      - Consumer groups
      summary: Lists consumer groups
      description: "Includes the primary consumer group, which has the same OCID as the queue."
      operationId: ListConsumerGroups
      parameters:
      - name: queueId
        in: query
        description: Return only this queue's consumer groups
        required: false
        schema:
          type: string
          maxLength: 255
          minLength: 1
          pattern: "^[^\\x00-\\x1f\\x7f-\\x9f]*$"
      - name: lifecycleState
        in: query
        description: Return only results in this state
        required: false
        schema:
          type: string
          enum:
          - CREATING
          - UPDATING
          - ACTIVE
          - DELETING
          - DELETED
          - FAILED
          - INACTIVE
        example: ACTIVE
      - name: displayName
        in: query
        description: Return only results with exactly this name
        required: false
        schema:
          type: string
          maxLength: 255
          minLength: 1
      - name: id
        in: query
        description: Return only the resource with this OCID
        required: false
        schema:
          type: string
          maxLength: 255
          minLength: 1
          pattern: "^[^\\x00-\\x1f\\x7f-\\x9f]*$"
      - name: limit
        in: query
        description: Maximum number of results
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
        example: 10
      - name: page
        in: query
        description: The `opc-next-page` header from the previous response
        required: false
        schema:
          type: string
      - name: sortOrder
        in: query
        description: "Case-insensitive. Default: newest first, or names in ascending order"
        required: false
        schema:
          type: string
          enum:
          - ASC
          - DESC
        example: ASC
      - name: sortBy
        in: query
        description: "Default: `timeCreated`"
        required: false
        schema:
          type: string
          enum:
          - timeCreated
          - displayName
        example: displayName
      - $ref: "#/components/parameters/RequestId"
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
            opc-next-page:
              $ref: "#/components/headers/NextPage"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ConsumerGroupCollection"
              example:
                items:
                - id: ocid1.queueconsumergroup.oc1.local.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
                  displayName: executive expenses
                  timeCreated: 2026-01-02T03:04:05.678Z
                  timeUpdated: 2026-01-02T03:04:05.678Z
                  lifecycleState: ACTIVE
                  filter: :team = "exec-expenses"
                  queueId: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                  freeformTags: {}
                  definedTags: {}
                  systemTags: {}
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
    post:
      tags:
      - Consumer groups
      summary: Creates a consumer group
      description: "The group's OCID is in the work request. The filter is applied once per message, when the message is sent."
      operationId: CreateConsumerGroup
      parameters:
      - name: opc-retry-token
        in: header
        description: Requests with the same token and body within a day count as one request
        required: false
        schema:
          type: string
          maxLength: 64
          minLength: 0
      - $ref: "#/components/parameters/RequestId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateConsumerGroupDetails"
            examples:
              filtered:
                summary: With a filter
                value:
                  displayName: executive expenses
                  queueId: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                  filter: :team = "exec-expenses" AND :amount < 1000
              refused-filter:
                summary: "Refused: keywords must be uppercase"
                value:
                  displayName: small sums
                  queueId: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                  filter: :team and :amount
        required: true
      responses:
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "202":
          $ref: "#/components/responses/Accepted"
        "409":
          $ref: "#/components/responses/CreationConflict"
        "413":
          $ref: "#/components/responses/TooLarge"
  /20210201/consumerGroups/{consumerGroupId}:
    get:
      tags:
      - Consumer groups
      summary: Gets a consumer group
      description: A deleted group is returned with the state `DELETED` for 24 hours.
      operationId: GetConsumerGroup
      parameters:
      - name: consumerGroupId
        in: path
        description: "A consumer group's OCID. Default: the primary group, which has the same OCID as the queue"
        required: true
        schema:
          type: string
        example: ocid1.queueconsumergroup.oc1.local.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
      - $ref: "#/components/parameters/RequestId"
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
            etag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ConsumerGroup"
              example:
                id: ocid1.queueconsumergroup.oc1.local.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
                displayName: executive expenses
                timeCreated: 2026-01-02T03:04:05.678Z
                timeUpdated: 2026-01-02T03:04:05.678Z
                lifecycleState: ACTIVE
                filter: :team = "exec-expenses"
                queueId: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                deadLetterQueueDeliveryCount: 3
                freeformTags: {}
                definedTags: {}
                systemTags: {}
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
    put:
      tags:
      - Consumer groups
      summary: Configures a consumer group
      description: Fields that are absent or null stay unchanged. A new filter applies only to later messages.
      operationId: UpdateConsumerGroup
      parameters:
      - name: consumerGroupId
        in: path
        description: "A consumer group's OCID. Default: the primary group, which has the same OCID as the queue"
        required: true
        schema:
          type: string
        example: ocid1.queueconsumergroup.oc1.local.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
      - name: if-match
        in: header
        description: The request is rejected unless this matches the resource's etag
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpdateConsumerGroupDetails"
            examples:
              filter:
                summary: Another filter
                value:
                  filter: :team = "exec-expenses"
                  deadLetterQueueDeliveryCount: 5
              refused-count:
                summary: "Refused: more than twenty"
                value:
                  deadLetterQueueDeliveryCount: 21
        required: true
      responses:
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "202":
          $ref: "#/components/responses/Accepted"
        "409":
          $ref: "#/components/responses/Conflict"
        "412":
          $ref: "#/components/responses/NoEtagMatch"
        "413":
          $ref: "#/components/responses/TooLarge"
    delete:
      tags:
      - Cleaning up
      summary: Deletes a consumer group and its messages
      description: The primary consumer group cannot be deleted.
      operationId: DeleteConsumerGroup
      parameters:
      - name: consumerGroupId
        in: path
        description: "A consumer group's OCID. Default: the primary group, which has the same OCID as the queue"
        required: true
        schema:
          type: string
        example: ocid1.queueconsumergroup.oc1.local.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
      - name: if-match
        in: header
        description: The request is rejected unless this matches the resource's etag
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      responses:
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "202":
          $ref: "#/components/responses/Accepted"
        "409":
          $ref: "#/components/responses/Conflict"
        "412":
          $ref: "#/components/responses/NoEtagMatch"
  /20210201/queues/{queueId}/messages:
    get:
      tags:
      - Messages
      summary: Gets messages
      description: "Waits for a message, and hides the returned messages. The messages in a response either all come from the same channel or all have no channel. To see a consumer group's filter at work, put its ID into `consumerGroupId`, both here and when you delete the messages."
      operationId: GetMessages
      parameters:
      - name: queueId
        in: path
        description: The queue's OCID
        required: true
        schema:
          type: string
        example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - name: visibilityInSeconds
        in: query
        description: "Seconds to hide the returned messages. Default: the queue's setting"
        required: false
        schema:
          type: integer
          format: int32
          maximum: 43200
          minimum: 0
        example: 600
      - name: timeoutInSeconds
        in: query
        description: "Seconds to wait for a message. Default: the queue's setting"
        required: false
        schema:
          type: integer
          format: int32
          maximum: 30
          minimum: 0
        example: 2
      - name: limit
        in: query
        description: Maximum number of results
        required: false
        schema:
          type: integer
          format: int32
          default: 1
          maximum: 20
          minimum: 1
        example: 20
      - name: channelFilter
        in: query
        description: Use only this channel
        required: false
        schema:
          type: string
          maxLength: 64
          minLength: 1
          pattern: "^[^\\x00]*$"
      - name: consumerGroupId
        in: query
        description: "A consumer group's OCID. Default: the primary group, which has the same OCID as the queue"
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/GetMessages"
              example:
                messages:
                - id: 7344213459763200
                  content: lunch
                  receipt: receipt-of-a-message
                  deliveryCount: 1
                  visibleAfter: 2026-01-02T03:04:05.678Z
                  expireAfter: 2026-01-02T03:04:05.678Z
                  createdAt: 2026-01-02T03:04:05.678Z
                  metadata:
                    channelId: cards
                    customProperties:
                      team: exec-expenses
                      amount: "42"
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "409":
          $ref: "#/components/responses/ChannelBusy"
    post:
      tags:
      - Messages
      summary: Puts up to twenty messages into a queue
      description: Stores all of the messages or none of them. They are written to disk before the response is sent. Each message goes to every enabled consumer group whose filter it matches.
      operationId: PutMessages
      parameters:
      - name: queueId
        in: path
        description: The queue's OCID
        required: true
        schema:
          type: string
        example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - $ref: "#/components/parameters/RequestId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PutMessagesDetails"
            examples:
              two:
                summary: Two in the same channel. Only a FIFO queue uses the deduplication IDs
                value:
                  messages:
                  - content: lunch
                    messageDeduplicationId: expense-1
                    metadata:
                      channelId: cards
                      customProperties:
                        team: exec-expenses
                        amount: "42"
                  - content: server
                    messageDeduplicationId: expense-2
                    metadata:
                      channelId: cards
              refused-empty:
                summary: "Refused: no messages"
                value:
                  messages: []
        required: true
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PutMessages"
              example:
                messages:
                - id: 7344213459763200
                  expireAfter: 2026-01-02T03:04:05.678Z
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "413":
          $ref: "#/components/responses/TooLarge"
  /20210201/queues/{queueId}/messages/{messageReceipt}:
    put:
      tags:
      - Messages
      summary: Changes a message's visibility timeout
      description: The new timeout starts now. 0 makes the message visible immediately.
      operationId: UpdateMessage
      parameters:
      - name: queueId
        in: path
        description: The queue's OCID
        required: true
        schema:
          type: string
        example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - name: messageReceipt
        in: path
        description: The `receipt` from GetMessages
        required: true
        schema:
          type: string
        example: receipt-of-a-message
      - name: consumerGroupId
        in: query
        description: "A consumer group's OCID. Default: the primary group, which has the same OCID as the queue"
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpdateMessageDetails"
            examples:
              longer:
                summary: One more minute
                value:
                  visibilityInSeconds: 60
              refused-long:
                summary: "Refused: more than twelve hours"
                value:
                  visibilityInSeconds: 43201
        required: true
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UpdatedMessage"
              example:
                id: 7344213459763200
                visibleAfter: 2026-01-02T03:04:05.678Z
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "413":
          $ref: "#/components/responses/TooLarge"
    delete:
      tags:
      - Messages
      summary: Deletes a message
      operationId: DeleteMessage
      parameters:
      - name: queueId
        in: path
        description: The queue's OCID
        required: true
        schema:
          type: string
        example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - name: messageReceipt
        in: path
        description: The `receipt` from GetMessages
        required: true
        schema:
          type: string
        example: receipt-of-a-message
      - name: consumerGroupId
        in: query
        description: "A consumer group's OCID. Default: the primary group, which has the same OCID as the queue"
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      responses:
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "204":
          $ref: "#/components/responses/NoContent"
  /20210201/queues/{queueId}/messages/actions/updateMessages:
    post:
      tags:
      - Messages
      summary: Changes the visibility timeout of up to twenty messages
      description: "Each entry has its own result, in request order."
      operationId: UpdateMessages
      parameters:
      - name: queueId
        in: path
        description: The queue's OCID
        required: true
        schema:
          type: string
        example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - name: consumerGroupId
        in: query
        description: "A consumer group's OCID. Default: the primary group, which has the same OCID as the queue"
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpdateMessagesDetails"
            examples:
              two:
                summary: "One valid entry, and one with an invalid receipt"
                value:
                  entries:
                  - receipt: receipt-of-another-message
                    visibilityInSeconds: 60
                  - receipt: garbage
                    visibilityInSeconds: 60
              refused-empty:
                summary: "Refused: no entries"
                value:
                  entries: []
        required: true
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UpdateMessagesResult"
              example:
                serverFailures: 0
                clientFailures: 1
                entries:
                - id: 7344213459763200
                  visibleAfter: 2026-01-02T03:04:05.678Z
                - errorCode: 404
                  errorMessage: Unknown receipt
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "413":
          $ref: "#/components/responses/TooLarge"
  /20210201/queues/{queueId}/messages/actions/deleteMessages:
    post:
      tags:
      - Messages
      summary: Deletes up to twenty messages
      description: "Each entry has its own result, in request order. An empty object means success."
      operationId: DeleteMessages
      parameters:
      - name: queueId
        in: path
        description: The queue's OCID
        required: true
        schema:
          type: string
        example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - name: consumerGroupId
        in: query
        description: "A consumer group's OCID. Default: the primary group, which has the same OCID as the queue"
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeleteMessagesDetails"
            examples:
              two:
                summary: "One message, and one invalid receipt"
                value:
                  entries:
                  - receipt: receipt-of-another-message
                  - receipt: garbage
              refused-empty:
                summary: "Refused: no entries"
                value:
                  entries: []
        required: true
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeleteMessagesResult"
              example:
                serverFailures: 0
                clientFailures: 1
                entries:
                - {}
                - errorCode: 404
                  errorMessage: Unknown receipt
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "413":
          $ref: "#/components/responses/TooLarge"
  /20210201/queues/{queueId}/stats:
    get:
      tags:
      - Messages
      summary: Gets the number and size of a consumer group's messages
      operationId: GetStats
      parameters:
      - name: queueId
        in: path
        description: The queue's OCID
        required: true
        schema:
          type: string
        example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - name: channelId
        in: query
        description: Use only this channel
        required: false
        schema:
          type: string
          maxLength: 64
          minLength: 1
          pattern: "^[^\\x00]*$"
      - name: consumerGroupId
        in: query
        description: "A consumer group's OCID. Default: the primary group, which has the same OCID as the queue"
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/QueueStats"
              example:
                queue:
                  visibleMessages: 1
                  inFlightMessages: 2
                  sizeInBytes: 30
                dlq:
                  visibleMessages: 0
                  inFlightMessages: 0
                  sizeInBytes: 0
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
  /20210201/queues/{queueId}/channels:
    get:
      tags:
      - Messages
      summary: Lists the channels that have messages
      description: Sorted by ID.
      operationId: ListChannels
      parameters:
      - name: queueId
        in: path
        description: The queue's OCID
        required: true
        schema:
          type: string
        example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - name: limit
        in: query
        description: Maximum number of results
        required: false
        schema:
          type: integer
          format: int32
          default: 100
          maximum: 1000
          minimum: 1
        example: 10
      - name: page
        in: query
        description: The `opc-next-page` header from the previous response
        required: false
        schema:
          type: string
      - name: channelFilter
        in: query
        description: Use only this channel
        required: false
        schema:
          type: string
          maxLength: 64
          minLength: 1
          pattern: "^[^\\x00]*$"
      - name: consumerGroupId
        in: query
        description: "A consumer group's OCID. Default: the primary group, which has the same OCID as the queue"
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      responses:
        "200":
          description: Success
          headers:
            opc-request-id:
              $ref: "#/components/headers/RequestId"
            opc-next-page:
              $ref: "#/components/headers/NextPage"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChannelCollection"
              example:
                items:
                - cards
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
  /20210201/queues/{queueId}/actions/purge:
    post:
      tags:
      - Cleaning up
      summary: Deletes some or all of a queue's messages
      operationId: PurgeQueue
      parameters:
      - name: queueId
        in: path
        description: The queue's OCID
        required: true
        schema:
          type: string
        example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - name: if-match
        in: header
        description: The request is rejected unless this matches the resource's etag
        required: false
        schema:
          type: string
      - $ref: "#/components/parameters/RequestId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PurgeQueueDetails"
            examples:
              all:
                summary: "All messages and dead letters in the primary consumer group, or in a FIFO queue"
                value:
                  purgeType: BOTH
              consumerGroups:
                summary: All messages and dead letters in all consumer groups. Not for a FIFO queue
                value:
                  purgeType: BOTH
                  consumerGroupId: all
              channel:
                summary: "One channel in the primary consumer group, or in a FIFO queue"
                value:
                  purgeType: NORMAL
                  channelIds:
                  - cards
              refused-type:
                summary: "Refused: unknown type"
                value:
                  purgeType: ALL
        required: true
      responses:
        "400":
          $ref: "#/components/responses/BadRequest"
        "401":
          $ref: "#/components/responses/NotAuthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooManyRequests"
        "500":
          $ref: "#/components/responses/ServerError"
        "503":
          $ref: "#/components/responses/Unavailable"
        "202":
          $ref: "#/components/responses/Accepted"
        "409":
          $ref: "#/components/responses/Conflict"
        "412":
          $ref: "#/components/responses/NoEtagMatch"
        "413":
          $ref: "#/components/responses/TooLarge"
components:
  schemas:
    Capability:
      type: object
      description: A queue capability. The primary consumer group fields show the values that were set when the capability was added.
      properties:
        type:
          type: string
          enum:
          - CONSUMER_GROUPS
          - LARGE_MESSAGES
        isPrimaryConsumerGroupEnabled:
          type: boolean
        primaryConsumerGroupDisplayName:
          type: string
        primaryConsumerGroupDeadLetterQueueDeliveryCount:
          type: integer
          format: int32
      required:
      - type
    CapabilityDetails:
      type: object
      description: A capability to add to a queue. The primary consumer group fields apply only when `CONSUMER_GROUPS` is added.
      properties:
        type:
          type: string
          enum:
          - CONSUMER_GROUPS
          - LARGE_MESSAGES
        isPrimaryConsumerGroupEnabled:
          type: boolean
          description: "Default: true"
        primaryConsumerGroupDisplayName:
          type: string
          description: "If absent or empty: `Primary Consumer Group`"
          maxLength: 255
          minLength: 0
        primaryConsumerGroupFilter:
          type: string
          description: Must be empty
          maxLength: 0
          minLength: 0
        primaryConsumerGroupDeadLetterQueueDeliveryCount:
          type: integer
          format: int32
          description: "0 means no dead letters. Default: the queue's setting"
          maximum: 20
          minimum: 0
      required:
      - type
    ChangeQueueCompartmentDetails:
      type: object
      description: The body of ChangeQueueCompartment.
      properties:
        compartmentId:
          type: string
          maxLength: 255
          minLength: 1
          pattern: "^[^\\x00-\\x1f\\x7f-\\x9f]*$"
      required:
      - compartmentId
    ChannelCollection:
      type: object
      description: The body of ListChannels.
      properties:
        items:
          type: array
          items:
            type: string
      required:
      - items
    ConsumerGroup:
      type: object
      description: The body of GetConsumerGroup.
      properties:
        id:
          type: string
        displayName:
          type: string
        timeCreated:
          type: string
          format: date-time
        timeUpdated:
          type: string
          format: date-time
        lifecycleState:
          type: string
          enum:
          - CREATING
          - UPDATING
          - ACTIVE
          - DELETING
          - DELETED
          - FAILED
          - INACTIVE
        filter:
          type: string
          description: Empty if there is none
        queueId:
          type: string
        deadLetterQueueDeliveryCount:
          type: integer
          format: int32
          description: Absent if the queue's setting applies
        freeformTags:
          type: object
          additionalProperties:
            type: string
        definedTags:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {}
        systemTags:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {}
          description: Always empty
      required:
      - definedTags
      - displayName
      - filter
      - freeformTags
      - id
      - lifecycleState
      - queueId
      - systemTags
      - timeCreated
      - timeUpdated
    ConsumerGroupCollection:
      type: object
      description: The body of ListConsumerGroups.
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ConsumerGroupSummary"
      required:
      - items
    ConsumerGroupSummary:
      type: object
      description: An item in the ListConsumerGroups response.
      properties:
        id:
          type: string
        displayName:
          type: string
        timeCreated:
          type: string
          format: date-time
        timeUpdated:
          type: string
          format: date-time
        lifecycleState:
          type: string
          enum:
          - CREATING
          - UPDATING
          - ACTIVE
          - DELETING
          - DELETED
          - FAILED
          - INACTIVE
        filter:
          type: string
          description: Empty if there is none
        queueId:
          type: string
        freeformTags:
          type: object
          additionalProperties:
            type: string
        definedTags:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {}
        systemTags:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {}
          description: Always empty
      required:
      - definedTags
      - displayName
      - filter
      - freeformTags
      - id
      - lifecycleState
      - queueId
      - systemTags
      - timeCreated
      - timeUpdated
    CreateConsumerGroupDetails:
      type: object
      description: The body of CreateConsumerGroup.
      properties:
        displayName:
          type: string
          description: "Unique within the queue, ignoring case"
          maxLength: 255
          minLength: 1
        queueId:
          type: string
          maxLength: 255
          minLength: 1
          pattern: "^[^\\x00-\\x1f\\x7f-\\x9f]*$"
        filter:
          type: string
          description: "A condition on message attributes: `:key`, `=`, `!=`, `<`, `<=`, `>`, `>=`, `hasPrefix(:key, \"text\")`, `hasSuffix`, `NOT`, `AND`, `OR` and parentheses. An empty filter matches all messages"
          maxLength: 256
        isEnabled:
          type: boolean
          description: "Default: true"
        deadLetterQueueDeliveryCount:
          type: integer
          format: int32
          description: "0 means no dead letters. Default: the queue's setting"
          maximum: 20
          minimum: 0
        freeformTags:
          type: object
          additionalProperties:
            type: string
        definedTags:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {}
      required:
      - displayName
      - queueId
    CreateQueueDetails:
      type: object
      description: The body of CreateQueue.
      properties:
        displayName:
          type: string
          description: Does not have to be unique
          maxLength: 255
          minLength: 1
        compartmentId:
          type: string
          description: Any string
          maxLength: 255
          minLength: 1
          pattern: "^[^\\x00-\\x1f\\x7f-\\x9f]*$"
        queueType:
          type: string
          description: "Cannot be changed later. Default: STANDARD"
          enum:
          - STANDARD
          - FIFO
        fifoConfig:
          $ref: "#/components/schemas/FifoQueueConfig"
        retentionInSeconds:
          type: integer
          format: int32
          description: "Cannot be changed later. Default: 86400"
          maximum: 604800
          minimum: 10
        visibilityInSeconds:
          type: integer
          format: int32
          description: "How long a delivered message stays hidden. Default: 30"
          maximum: 43200
          minimum: 1
        timeoutInSeconds:
          type: integer
          format: int32
          description: "How long GetMessages waits. Default: 30"
          maximum: 30
          minimum: 0
        deadLetterQueueDeliveryCount:
          type: integer
          format: int32
          description: The number of deliveries after which a message becomes a dead letter. 0 means never
          maximum: 20
          minimum: 0
        channelConsumptionLimit:
          type: integer
          format: int32
          description: "A percentage. Stored and returned, but has no effect"
          maximum: 100
          minimum: 1
        customEncryptionKeyId:
          type: string
          description: "Stored and returned, but has no effect"
          maxLength: 255
          minLength: 0
        capabilities:
          type: array
          items:
            $ref: "#/components/schemas/CapabilityDetails"
        freeformTags:
          type: object
          additionalProperties:
            type: string
        definedTags:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {}
      required:
      - compartmentId
      - displayName
    DeleteMessagesDetails:
      type: object
      description: The body of DeleteMessages.
      properties:
        entries:
          type: array
          items:
            $ref: "#/components/schemas/DeleteMessagesDetailsEntry"
          maxItems: 20
          minItems: 1
      required:
      - entries
    DeleteMessagesDetailsEntry:
      type: object
      description: A message to delete.
      properties:
        receipt:
          type: string
      required:
      - receipt
    DeleteMessagesResult:
      type: object
      description: "The result of DeleteMessages, with one entry for each request entry, in the same order."
      properties:
        serverFailures:
          type: integer
          format: int64
        clientFailures:
          type: integer
          format: int64
        entries:
          type: array
          items:
            $ref: "#/components/schemas/DeleteMessagesResultEntry"
      required:
      - clientFailures
      - entries
      - serverFailures
    DeleteMessagesResultEntry:
      type: object
      description: "Empty if the message was deleted. Otherwise, an error whose code is an HTTP status."
      properties:
        errorCode:
          type: integer
          format: int32
          description: 404 for an invalid or expired receipt
        errorMessage:
          type: string
    Error:
      type: object
      additionalProperties: false
      properties:
        code:
          type: string
        message:
          type: string
      required:
      - code
      - message
    FifoQueueConfig:
      type: object
      description: "The settings of a FIFO queue, which cannot be changed later (contract section 3.8). A standard queue ignores them at its creation."
      properties:
        isContentBasedDedupEnabled:
          type: string
          description: "Whether the content stands in for a missing deduplication ID. Default: FALSE"
          enum:
          - "TRUE"
          - "FALSE"
        deduplicationWindowSeconds:
          type: integer
          description: "How long a duplicate is recognized. Default: 300"
          maximum: 604800
          minimum: 1
        maxInflightPerChannel:
          type: integer
          description: How many batches of a channel can be in flight. Only 1 is allowed
          maximum: 1
          minimum: 1
    GetMessage:
      type: object
      description: A message as a consumer receives it.
      properties:
        id:
          type: integer
          format: int64
        sequenceNumber:
          type: integer
          format: int64
          description: "On a FIFO queue, the message's place in its channel"
        content:
          type: string
        receipt:
          type: string
          description: Opaque. Valid until the message is delivered again
        deliveryCount:
          type: integer
          format: int32
        visibleAfter:
          type: string
          format: date-time
        expireAfter:
          type: string
          format: date-time
        createdAt:
          type: string
          format: date-time
        metadata:
          $ref: "#/components/schemas/MessageMetadata"
      required:
      - content
      - createdAt
      - deliveryCount
      - expireAfter
      - id
      - receipt
      - visibleAfter
    GetMessages:
      type: object
      description: The result of GetMessages.
      properties:
        messages:
          type: array
          items:
            $ref: "#/components/schemas/GetMessage"
      required:
      - messages
    MessageMetadata:
      type: object
      description: A message's channel and attributes. Consumers receive them exactly as the producer sent them.
      properties:
        channelId:
          type: string
          maxLength: 64
          minLength: 1
          pattern: "^[^\\x00]*$"
        customProperties:
          type: object
          additionalProperties:
            type: string
          description: "Message attributes, which filters can use. Numbers are accepted and become strings"
    PurgeQueueDetails:
      type: object
      description: The body of PurgeQueue.
      properties:
        purgeType:
          type: string
          enum:
          - NORMAL
          - DLQ
          - BOTH
        channelIds:
          type: array
          description: "Default: all messages"
          items:
            type: string
            pattern: "^[^\\x00]*$"
          maxItems: 256
          minItems: 1
        consumerGroupId:
          type: string
          description: "A consumer group's OCID, or `all`. Default: the primary consumer group"
          maxLength: 255
          minLength: 1
          pattern: "^[^\\x00-\\x1f\\x7f-\\x9f]*$"
      required:
      - purgeType
    PutMessage:
      type: object
      description: "A message that has been stored. For a duplicate, the values are those of the original."
      properties:
        id:
          type: integer
          format: int64
        sequenceNumber:
          type: integer
          format: int64
          description: "On a FIFO queue, the message's place in its channel"
        isDeduplicated:
          type: boolean
          description: "On a FIFO queue, whether the message was a duplicate, and so was not stored again"
        expireAfter:
          type: string
          format: date-time
      required:
      - expireAfter
      - id
    PutMessages:
      type: object
      description: "The result of PutMessages, in request order."
      properties:
        messages:
          type: array
          items:
            $ref: "#/components/schemas/PutMessage"
      required:
      - messages
    PutMessagesDetails:
      type: object
      description: The body of PutMessages.
      properties:
        messages:
          type: array
          items:
            $ref: "#/components/schemas/PutMessagesDetailsEntry"
          maxItems: 20
          minItems: 1
      required:
      - messages
    PutMessagesDetailsEntry:
      type: object
      description: A message as a producer sends it.
      properties:
        content:
          type: string
          description: "At most 262144 bytes in UTF-8, including attributes"
        messageDeduplicationId:
          type: string
          description: "A FIFO queue needs it, unless it deduplicates by content. A standard queue ignores it"
        metadata:
          $ref: "#/components/schemas/MessageMetadata"
      required:
      - content
    Queue:
      type: object
      description: The body of GetQueue.
      properties:
        id:
          type: string
        displayName:
          type: string
        compartmentId:
          type: string
        queueType:
          type: string
          enum:
          - STANDARD
          - FIFO
        fifoConfig:
          $ref: "#/components/schemas/FifoQueueConfig"
        timeCreated:
          type: string
          format: date-time
        timeUpdated:
          type: string
          format: date-time
        lifecycleState:
          type: string
          enum:
          - CREATING
          - UPDATING
          - ACTIVE
          - DELETING
          - DELETED
          - FAILED
          - INACTIVE
        lifecycleDetails:
          type: string
        messagesEndpoint:
          type: string
          description: The endpoint to use for message operations
        retentionInSeconds:
          type: integer
          format: int64
        visibilityInSeconds:
          type: integer
          format: int64
        timeoutInSeconds:
          type: integer
          format: int64
        deadLetterQueueDeliveryCount:
          type: integer
          format: int32
        customEncryptionKeyId:
          type: string
        freeformTags:
          type: object
          additionalProperties:
            type: string
        definedTags:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {}
        systemTags:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {}
          description: Always empty
        channelConsumptionLimit:
          type: integer
          format: int32
        capabilities:
          type: array
          items:
            $ref: "#/components/schemas/Capability"
      required:
      - capabilities
      - channelConsumptionLimit
      - compartmentId
      - deadLetterQueueDeliveryCount
      - definedTags
      - displayName
      - freeformTags
      - id
      - lifecycleState
      - messagesEndpoint
      - queueType
      - retentionInSeconds
      - systemTags
      - timeCreated
      - timeUpdated
      - timeoutInSeconds
      - visibilityInSeconds
    QueueCollection:
      type: object
      description: The body of ListQueues.
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/QueueSummary"
      required:
      - items
    QueueStats:
      type: object
      description: The body of GetStats. The IDs are present only if the request included them.
      properties:
        queue:
          $ref: "#/components/schemas/Stats"
        dlq:
          $ref: "#/components/schemas/Stats"
        channelId:
          type: string
        consumerGroupId:
          type: string
      required:
      - dlq
      - queue
    QueueSummary:
      type: object
      description: An item in the ListQueues response.
      properties:
        id:
          type: string
        displayName:
          type: string
        compartmentId:
          type: string
        queueType:
          type: string
          enum:
          - STANDARD
          - FIFO
        fifoConfig:
          $ref: "#/components/schemas/FifoQueueConfig"
        timeCreated:
          type: string
          format: date-time
        timeUpdated:
          type: string
          format: date-time
        lifecycleState:
          type: string
          enum:
          - CREATING
          - UPDATING
          - ACTIVE
          - DELETING
          - DELETED
          - FAILED
          - INACTIVE
        lifecycleDetails:
          type: string
        messagesEndpoint:
          type: string
          description: The endpoint to use for message operations
        freeformTags:
          type: object
          additionalProperties:
            type: string
        definedTags:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {}
        systemTags:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {}
          description: Always empty
        capabilities:
          type: array
          items:
            type: string
            enum:
            - CONSUMER_GROUPS
            - LARGE_MESSAGES
      required:
      - capabilities
      - compartmentId
      - definedTags
      - displayName
      - freeformTags
      - id
      - lifecycleState
      - messagesEndpoint
      - queueType
      - systemTags
      - timeCreated
      - timeUpdated
    Stats:
      type: object
      description: Message counts and their total size.
      properties:
        visibleMessages:
          type: integer
          format: int64
        inFlightMessages:
          type: integer
          format: int64
        sizeInBytes:
          type: integer
          format: int64
      required:
      - inFlightMessages
      - sizeInBytes
      - visibleMessages
    UpdateConsumerGroupDetails:
      type: object
      description: The body of UpdateConsumerGroup. Fields that are absent or null stay unchanged.
      properties:
        displayName:
          type: string
          maxLength: 255
          minLength: 1
        filter:
          type: string
          description: The same syntax as in CreateConsumerGroup. An empty filter matches all messages
          maxLength: 256
        isEnabled:
          type: boolean
        deadLetterQueueDeliveryCount:
          type: integer
          format: int32
          description: "0 means no dead letters, and -1 means that the queue's setting applies"
          maximum: 20
          minimum: -1
        freeformTags:
          type: object
          additionalProperties:
            type: string
        definedTags:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {}
    UpdateMessageDetails:
      type: object
      description: The body of UpdateMessage.
      properties:
        visibilityInSeconds:
          type: integer
          format: int32
          description: Counted from now
          maximum: 43200
          minimum: 0
      required:
      - visibilityInSeconds
    UpdateMessagesDetails:
      type: object
      description: The body of UpdateMessages.
      properties:
        entries:
          type: array
          items:
            $ref: "#/components/schemas/UpdateMessagesDetailsEntry"
          maxItems: 20
          minItems: 1
      required:
      - entries
    UpdateMessagesDetailsEntry:
      type: object
      description: "A new visibility timeout. A value that is out of range fails only this entry, not the whole request."
      properties:
        receipt:
          type: string
        visibilityInSeconds:
          type: integer
          format: int32
          description: "0 to 43200, counted from now"
      required:
      - receipt
      - visibilityInSeconds
    UpdateMessagesResult:
      type: object
      description: "The result of UpdateMessages, with one entry for each request entry, in the same order."
      properties:
        serverFailures:
          type: integer
          format: int64
        clientFailures:
          type: integer
          format: int64
        entries:
          type: array
          items:
            $ref: "#/components/schemas/UpdateMessagesResultEntry"
      required:
      - clientFailures
      - entries
      - serverFailures
    UpdateMessagesResultEntry:
      type: object
      description: "Either the message with its new timeout, or an error whose code is an HTTP status."
      properties:
        id:
          type: integer
          format: int64
        visibleAfter:
          type: string
          format: date-time
        errorCode:
          type: integer
          format: int32
          description: "404 for an invalid or expired receipt, 400 for a timeout that is out of range"
        errorMessage:
          type: string
    UpdateQueueDetails:
      type: object
      description: The body of UpdateQueue. Fields that are absent or null stay unchanged.
      properties:
        displayName:
          type: string
          maxLength: 255
          minLength: 1
        queueType:
          type: string
          description: May only repeat the queue's type
          enum:
          - STANDARD
          - FIFO
        fifoConfig:
          $ref: "#/components/schemas/FifoQueueConfig"
        visibilityInSeconds:
          type: integer
          format: int32
          description: How long a delivered message stays hidden
          maximum: 43200
          minimum: 1
        timeoutInSeconds:
          type: integer
          format: int32
          description: How long GetMessages waits
          maximum: 30
          minimum: 0
        deadLetterQueueDeliveryCount:
          type: integer
          format: int32
          description: The number of deliveries after which a message becomes a dead letter. 0 means never
          maximum: 20
          minimum: 0
        channelConsumptionLimit:
          type: integer
          format: int32
          description: "A percentage. Stored and returned, but has no effect"
          maximum: 100
          minimum: 1
        customEncryptionKeyId:
          type: string
          description: "Stored and returned, but has no effect. An empty value removes it"
          maxLength: 255
          minLength: 0
        capabilities:
          type: array
          description: The complete list. Capabilities that are not in it are removed
          items:
            $ref: "#/components/schemas/CapabilityDetails"
        freeformTags:
          type: object
          additionalProperties:
            type: string
        definedTags:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {}
    UpdatedMessage:
      type: object
      description: A message with its new visibility timeout.
      properties:
        id:
          type: integer
          format: int64
        visibleAfter:
          type: string
          format: date-time
      required:
      - id
      - visibleAfter
    WorkRequest:
      type: object
      description: "The body of GetWorkRequest, and an item in the ListWorkRequests response."
      properties:
        operationType:
          type: string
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
          type: string
          enum:
          - IN_PROGRESS
          - SUCCEEDED
        id:
          type: string
        compartmentId:
          type: string
        resources:
          type: array
          items:
            $ref: "#/components/schemas/WorkRequestResource"
        percentComplete:
          type: number
          format: double
        timeAccepted:
          type: string
          format: date-time
        timeStarted:
          type: string
          format: date-time
        timeFinished:
          type: string
          format: date-time
          description: Absent until the work request is finished
      required:
      - compartmentId
      - id
      - operationType
      - percentComplete
      - resources
      - status
      - timeAccepted
      - timeStarted
    WorkRequestError:
      type: object
      description: "A work request error. The server never returns one, because work requests never fail."
      properties:
        code:
          type: string
        message:
          type: string
        timestamp:
          type: string
          format: date-time
      required:
      - code
      - message
      - timestamp
    WorkRequestErrorCollection:
      type: object
      description: The body of ListWorkRequestErrors.
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/WorkRequestError"
      required:
      - items
    WorkRequestLogEntry:
      type: object
      description: An entry in a work request's log.
      properties:
        message:
          type: string
        timestamp:
          type: string
          format: date-time
      required:
      - message
      - timestamp
    WorkRequestLogEntryCollection:
      type: object
      description: The body of ListWorkRequestLogs.
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/WorkRequestLogEntry"
      required:
      - items
    WorkRequestResource:
      type: object
      description: The resource that a work request affects.
      properties:
        entityType:
          type: string
          enum:
          - queue
          - consumergroup
        actionType:
          type: string
          enum:
          - CREATED
          - UPDATED
          - DELETED
          - IN_PROGRESS
        identifier:
          type: string
          description: The resource's OCID
        entityUri:
          type: string
      required:
      - actionType
      - entityType
      - entityUri
      - identifier
    WorkRequestSummaryCollection:
      type: object
      description: The body of ListWorkRequests.
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/WorkRequest"
      required:
      - items
  responses:
    Accepted:
      description: Accepted. The work request tracks the progress
      headers:
        opc-request-id:
          $ref: "#/components/headers/RequestId"
        opc-work-request-id:
          $ref: "#/components/headers/WorkRequestId"
    NoContent:
      description: Success
      headers:
        opc-request-id:
          $ref: "#/components/headers/RequestId"
    BadRequest:
      description: Request refused
      headers:
        opc-request-id:
          $ref: "#/components/headers/RequestId"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/Error"
            - properties:
                code:
                  enum:
                  - CannotParseRequest
                  - InvalidParameter
                  - MissingParameter
                  - RelatedResourceNotAuthorizedOrNotFound
    NotAuthenticated:
      description: "The server requires signatures, and the request's signature is missing or invalid"
      headers:
        opc-request-id:
          $ref: "#/components/headers/RequestId"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/Error"
            - properties:
                code:
                  enum:
                  - NotAuthenticated
    NotFound:
      description: A resource in the path or query does not exist
      headers:
        opc-request-id:
          $ref: "#/components/headers/RequestId"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/Error"
            - properties:
                code:
                  enum:
                  - NotAuthorizedOrNotFound
                  - InvalidParameter
    Conflict:
      description: "The resource is busy (try again later), or its state does not allow the request"
      headers:
        opc-request-id:
          $ref: "#/components/headers/RequestId"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/Error"
            - properties:
                code:
                  enum:
                  - IncorrectState
                  - Conflict
    CreationConflict:
      description: "A resource is busy, the name is taken, or the retry token was used for a different request"
      headers:
        opc-request-id:
          $ref: "#/components/headers/RequestId"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/Error"
            - properties:
                code:
                  enum:
                  - IncorrectState
                  - Conflict
                  - InvalidatedRetryToken
    ChannelBusy:
      description: "`channelFilter` names a FIFO queue's channel that has messages in flight. The response comes at once, even in a long poll. Try again when all of them are deleted or visible again"
      headers:
        opc-request-id:
          $ref: "#/components/headers/RequestId"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/Error"
            - properties:
                code:
                  enum:
                  - ChannelBusy
    NoEtagMatch:
      description: The resource has changed
      headers:
        opc-request-id:
          $ref: "#/components/headers/RequestId"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/Error"
            - properties:
                code:
                  enum:
                  - NoEtagMatch
    TooLarge:
      description: The body exceeds 524288 bytes
      headers:
        opc-request-id:
          $ref: "#/components/headers/RequestId"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/Error"
            - properties:
                code:
                  enum:
                  - PayloadTooLarge
    TooManyRequests:
      description: The server is overloaded. Try again
      headers:
        opc-request-id:
          $ref: "#/components/headers/RequestId"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/Error"
            - properties:
                code:
                  enum:
                  - TooManyRequests
    ServerError:
      description: "Internal error: a bug in the server"
      headers:
        opc-request-id:
          $ref: "#/components/headers/RequestId"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/Error"
            - properties:
                code:
                  enum:
                  - InternalServerError
    Unavailable:
      description: "The server is starting or stopping, or its database is not responding. Try again"
      headers:
        opc-request-id:
          $ref: "#/components/headers/RequestId"
      content:
        application/json:
          schema:
            allOf:
            - $ref: "#/components/schemas/Error"
            - properties:
                code:
                  enum:
                  - ServiceUnavailable
  parameters:
    RequestId:
      name: opc-request-id
      in: header
      description: "A request ID, which the response echoes. By default, the server generates one"
      schema:
        type: string
        maxLength: 128
  headers:
    RequestId:
      description: "The ID from the request, or a new one"
      required: true
      schema:
        type: string
        maxLength: 128
        minLength: 1
    WorkRequestId:
      description: The work request that tracks the progress
      required: true
      schema:
        type: string
        minLength: 1
    ETag:
      description: Changes whenever the resource changes
      required: true
      schema:
        type: string
        minLength: 1
    NextPage:
      description: Value for `page` in the next request. Absent on the last page
      schema:
        type: string
        minLength: 1
    RetryAfter:
      description: Seconds. Absent when the work request is finished
      schema:
        type: integer
        maximum: 30
        minimum: 1
  securitySchemes:
    signature:
      type: apiKey
      description: "`Signature version=\"1\",keyId=\"<tenancy>/<user>/<fingerprint>\",algorithm=\"rsa-sha256\",headers=\"...\",signature=\"...\"`, as Oracle's clients generate it. This page cannot sign requests, so it works only if the server has no keys configured."
      name: Authorization
      in: header
x-operation-order:
- CreateQueue
- ListQueues
- GetQueue
- UpdateQueue
- ChangeQueueCompartment
- ListWorkRequests
- GetWorkRequest
- ListWorkRequestErrors
- ListWorkRequestLogs
- CreateConsumerGroup
- ListConsumerGroups
- GetConsumerGroup
- UpdateConsumerGroup
- PutMessages
- GetMessages
- UpdateMessage
- DeleteMessage
- UpdateMessages
- DeleteMessages
- GetStats
- ListChannels
- PurgeQueue
- DeleteConsumerGroup
- DeleteQueue
x-placeholders:
  ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa:
  - operation: CreateQueue
    header: opc-work-request-id
    lookup: GetWorkRequest
    pointer: /resources/0/identifier
  ocid1.queueconsumergroup.oc1.local.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb:
  - operation: CreateConsumerGroup
    header: opc-work-request-id
    lookup: GetWorkRequest
    pointer: /resources/0/identifier
  ocid1.queueworkrequest.oc1.local.cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc:
  - operation: CreateQueue
    header: opc-work-request-id
  receipt-of-a-message:
  - operation: GetMessages
    pointer: /messages/0/receipt
  receipt-of-another-message:
  - operation: GetMessages
    pointer: /messages/1/receipt
  - operation: GetMessages
    pointer: /messages/0/receipt
