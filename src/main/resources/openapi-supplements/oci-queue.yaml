# What the controllers do not say about openapi/oci-queue.yaml. The class Supplement describes the format.
info:
  title: Polyqueue as OCI Queue
  version: "20210201"
  summary: All 24 OCI Queue operations, for queues and messages.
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
externalDocs:
  description: Oracle's Queue API reference
  url: https://docs.oracle.com/iaas/api/#/en/queue/20210201/

x-placeholders:
  ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa:
    - {operation: CreateQueue, header: opc-work-request-id, lookup: GetWorkRequest, pointer: /resources/0/identifier}
  ocid1.queueconsumergroup.oc1.local.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb:
    - {operation: CreateConsumerGroup, header: opc-work-request-id, lookup: GetWorkRequest, pointer: /resources/0/identifier}
  ocid1.queueworkrequest.oc1.local.cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc:
    - {operation: CreateQueue, header: opc-work-request-id}
  receipt-of-a-message:
    - {operation: GetMessages, pointer: /messages/0/receipt}
  receipt-of-another-message:
    - {operation: GetMessages, pointer: /messages/1/receipt}
    - {operation: GetMessages, pointer: /messages/0/receipt}
security:
  - {}
  - signature: []
tags:
  - name: Queues
    description: Create, find and configure queues
  - name: Work requests
    description: Track the progress and results of changes
  - name: Consumer groups
    description: Choose which consumers receive which messages. Not for FIFO queues
  - name: Messages
    description: Put, get, update and delete messages
  - name: Cleaning up
    description: Delete messages, consumer groups and queues

everyOperation:
  parameters:
    queueId: {description: "The queue's OCID", example: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}
    consumerGroupId: {description: "A consumer group's OCID. Default: the primary group, which has the same OCID as the queue"}
    workRequestId: {description: "The work request's OCID"}
    messageReceipt: {description: The `receipt` from GetMessages, example: receipt-of-a-message}
    compartmentId: {description: Return only results in this compartment}
    lifecycleState: {description: Return only results in this state, example: ACTIVE}
    displayName: {description: Return only results with exactly this name}
    id: {description: Return only the resource with this OCID}
    limit: {description: Maximum number of results, example: 10}
    page: {description: The `opc-next-page` header from the previous response}
    sortOrder: {description: 'Case-insensitive. Default: newest first, or names in ascending order', example: ASC}
    sortBy: {description: 'Default: `timeCreated`', example: displayName}
    channelFilter: {description: Use only this channel}
    channelId: {description: Use only this channel}
    if-match: {description: The request is rejected unless this matches the resource's etag}
    opc-retry-token: {description: Requests with the same token and body within a day count as one request}
    opc-request-id: {$ref: '#/components/parameters/RequestId'}
  responses:
    '200':
      description: Success
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
    '400': {$ref: '#/components/responses/BadRequest'}
    '401': {$ref: '#/components/responses/NotAuthenticated'}
    '404': {$ref: '#/components/responses/NotFound'}
    '429': {$ref: '#/components/responses/TooManyRequests'}
    '500': {$ref: '#/components/responses/ServerError'}
    '503': {$ref: '#/components/responses/Unavailable'}

operations:
  CreateQueue:
    examples:
      consumerGroups:
        summary: With consumer groups and dead letters
        value:
          displayName: billing
          compartmentId: ocid1.compartment.oc1..any
          deadLetterQueueDeliveryCount: 3
          capabilities: [{type: CONSUMER_GROUPS}]
          freeformTags: {team: finance}
      fifo:
        summary: A FIFO queue, which has no consumer groups
        value:
          displayName: orders
          compartmentId: ocid1.compartment.oc1..any
          queueType: FIFO
          fifoConfig: {isContentBasedDedupEnabled: 'FALSE', deduplicationWindowSeconds: 300}
          deadLetterQueueDeliveryCount: 3
      plain:
        summary: With required fields only
        value: {displayName: plain, compartmentId: ocid1.compartment.oc1..any}
      refused-retention:
        summary: 'Refused: a retention period of nine seconds'
        value: {displayName: billing, compartmentId: ocid1.compartment.oc1..any, retentionInSeconds: 9}
      refused-name:
        summary: 'Refused: no name'
        value: {compartmentId: ocid1.compartment.oc1..any}
    responses:
      '200': null
      '202': {$ref: '#/components/responses/Accepted'}
      '409': {$ref: '#/components/responses/CreationConflict'}
      '413': {$ref: '#/components/responses/TooLarge'}
  ListQueues:
    responses:
      '200':
        headers: {opc-next-page: {$ref: '#/components/headers/NextPage'}}
        content:
          application/json:
            example:
              items:
                - id: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
                  displayName: billing
                  compartmentId: ocid1.compartment.oc1..any
                  queueType: STANDARD
                  timeCreated: '2026-01-02T03:04:05.678Z'
                  timeUpdated: '2026-01-02T03:04:05.678Z'
                  lifecycleState: ACTIVE
                  messagesEndpoint: http://localhost:9324
                  freeformTags: {team: finance}
                  definedTags: {}
                  systemTags: {}
                  capabilities: [CONSUMER_GROUPS]
  GetQueue:
    responses:
      '200':
        headers: {etag: {$ref: '#/components/headers/ETag'}}
        content:
          application/json:
            example:
              id: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
              displayName: billing
              compartmentId: ocid1.compartment.oc1..any
              queueType: STANDARD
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
              systemTags: {}
              channelConsumptionLimit: 100
              capabilities: [{type: CONSUMER_GROUPS}]
  UpdateQueue:
    examples:
      visibility:
        summary: Hide messages for a minute
        value: {visibilityInSeconds: 60}
      refused-visibility:
        summary: 'Refused: more than twelve hours'
        value: {visibilityInSeconds: 43201}
    responses:
      '200': null
      '202': {$ref: '#/components/responses/Accepted'}
      '409': {$ref: '#/components/responses/Conflict'}
      '412': {$ref: '#/components/responses/NoEtagMatch'}
      '413': {$ref: '#/components/responses/TooLarge'}
  ChangeQueueCompartment:
    examples:
      other:
        summary: To another compartment
        value: {compartmentId: ocid1.compartment.oc1..other}
      refused-empty:
        summary: 'Refused: no compartment'
        value: {}
    responses:
      '200': null
      '202': {$ref: '#/components/responses/Accepted'}
      '409': {$ref: '#/components/responses/Conflict'}
      '412': {$ref: '#/components/responses/NoEtagMatch'}
      '413': {$ref: '#/components/responses/TooLarge'}
  ListWorkRequests:
    responses:
      '200':
        headers: {opc-next-page: {$ref: '#/components/headers/NextPage'}}
        content:
          application/json:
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
  GetWorkRequest:
    parameters:
      workRequestId: {example: ocid1.queueworkrequest.oc1.local.cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc}
    responses:
      '200':
        headers: {retry-after: {$ref: '#/components/headers/RetryAfter'}}
        content:
          application/json:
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
  ListWorkRequestErrors:
    parameters:
      workRequestId: {example: ocid1.queueworkrequest.oc1.local.cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc}
    responses:
      '200':
        headers: {opc-next-page: {$ref: '#/components/headers/NextPage'}}
        content:
          application/json:
            example: {items: []}
  ListWorkRequestLogs:
    parameters:
      workRequestId: {example: ocid1.queueworkrequest.oc1.local.cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc}
    responses:
      '200':
        headers: {opc-next-page: {$ref: '#/components/headers/NextPage'}}
        content:
          application/json:
            example: {items: [{message: successfully created Queue, timestamp: '2026-01-02T03:04:05.678Z'}]}
  CreateConsumerGroup:
    examples:
      filtered:
        summary: With a filter
        value:
          displayName: executive expenses
          queueId: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
          filter: ':team = "exec-expenses" AND :amount < 1000'
      refused-filter:
        summary: 'Refused: keywords must be uppercase'
        value:
          displayName: small sums
          queueId: ocid1.queue.oc1.local.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
          filter: ':team and :amount'
    responses:
      '200': null
      '202': {$ref: '#/components/responses/Accepted'}
      '409': {$ref: '#/components/responses/CreationConflict'}
      '413': {$ref: '#/components/responses/TooLarge'}
  ListConsumerGroups:
    parameters:
      queueId: {description: Return only this queue's consumer groups, example: null}
    responses:
      '200':
        headers: {opc-next-page: {$ref: '#/components/headers/NextPage'}}
        content:
          application/json:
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
                  systemTags: {}
  GetConsumerGroup:
    parameters:
      consumerGroupId: {example: ocid1.queueconsumergroup.oc1.local.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb}
    responses:
      '200':
        headers: {etag: {$ref: '#/components/headers/ETag'}}
        content:
          application/json:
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
              systemTags: {}
  UpdateConsumerGroup:
    parameters:
      consumerGroupId: {example: ocid1.queueconsumergroup.oc1.local.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb}
    examples:
      filter:
        summary: Another filter
        value: {filter: ':team = "exec-expenses"', deadLetterQueueDeliveryCount: 5}
      refused-count:
        summary: 'Refused: more than twenty'
        value: {deadLetterQueueDeliveryCount: 21}
    responses:
      '200': null
      '202': {$ref: '#/components/responses/Accepted'}
      '409': {$ref: '#/components/responses/Conflict'}
      '412': {$ref: '#/components/responses/NoEtagMatch'}
      '413': {$ref: '#/components/responses/TooLarge'}
  PutMessages:
    examples:
      two:
        summary: Two in the same channel. Only a FIFO queue uses the deduplication IDs
        value:
          messages:
            - content: lunch
              messageDeduplicationId: expense-1
              metadata: {channelId: cards, customProperties: {team: exec-expenses, amount: '42'}}
            - {content: server, messageDeduplicationId: expense-2, metadata: {channelId: cards}}
      refused-empty:
        summary: 'Refused: no messages'
        value: {messages: []}
    responses:
      '200':
        content:
          application/json:
            example: {messages: [{id: 7344213459763200, expireAfter: '2026-01-02T03:04:05.678Z'}]}
      '413': {$ref: '#/components/responses/TooLarge'}
  GetMessages:
    parameters:
      visibilityInSeconds: {description: "Seconds to hide the returned messages. Default: the queue's setting", example: 600}
      timeoutInSeconds: {description: "Seconds to wait for a message. Default: the queue's setting", example: 2}
      limit: {example: 20}
    responses:
      '200':
        content:
          application/json:
            example:
              messages:
                - id: 7344213459763200
                  content: lunch
                  receipt: receipt-of-a-message
                  deliveryCount: 1
                  visibleAfter: '2026-01-02T03:04:05.678Z'
                  expireAfter: '2026-01-02T03:04:05.678Z'
                  createdAt: '2026-01-02T03:04:05.678Z'
                  metadata: {channelId: cards, customProperties: {team: exec-expenses, amount: '42'}}
      '409': {$ref: '#/components/responses/ChannelBusy'}
  UpdateMessage:
    examples:
      longer:
        summary: One more minute
        value: {visibilityInSeconds: 60}
      refused-long:
        summary: 'Refused: more than twelve hours'
        value: {visibilityInSeconds: 43201}
    responses:
      '200':
        content:
          application/json:
            example: {id: 7344213459763200, visibleAfter: '2026-01-02T03:04:05.678Z'}
      '413': {$ref: '#/components/responses/TooLarge'}
  DeleteMessage:
    responses:
      '200': null
      '204': {$ref: '#/components/responses/NoContent'}
  UpdateMessages:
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
        content:
          application/json:
            example:
              serverFailures: 0
              clientFailures: 1
              entries:
                - {id: 7344213459763200, visibleAfter: '2026-01-02T03:04:05.678Z'}
                - {errorCode: 404, errorMessage: Unknown receipt}
      '413': {$ref: '#/components/responses/TooLarge'}
  DeleteMessages:
    examples:
      two:
        summary: One message, and one invalid receipt
        value: {entries: [{receipt: receipt-of-another-message}, {receipt: garbage}]}
      refused-empty:
        summary: 'Refused: no entries'
        value: {entries: []}
    responses:
      '200':
        content:
          application/json:
            example:
              serverFailures: 0
              clientFailures: 1
              entries: [{}, {errorCode: 404, errorMessage: Unknown receipt}]
      '413': {$ref: '#/components/responses/TooLarge'}
  GetStats:
    responses:
      '200':
        content:
          application/json:
            example:
              queue: {visibleMessages: 1, inFlightMessages: 2, sizeInBytes: 30}
              dlq: {visibleMessages: 0, inFlightMessages: 0, sizeInBytes: 0}
  ListChannels:
    responses:
      '200':
        headers: {opc-next-page: {$ref: '#/components/headers/NextPage'}}
        content:
          application/json:
            example: {items: [cards]}
  PurgeQueue:
    tags: [Cleaning up]
    examples:
      all:
        summary: All messages and dead letters in the primary consumer group, or in a FIFO queue
        value: {purgeType: BOTH}
      consumerGroups:
        summary: All messages and dead letters in all consumer groups. Not for a FIFO queue
        value: {purgeType: BOTH, consumerGroupId: all}
      channel:
        summary: One channel in the primary consumer group, or in a FIFO queue
        value: {purgeType: NORMAL, channelIds: [cards]}
      refused-type:
        summary: 'Refused: unknown type'
        value: {purgeType: ALL}
    responses:
      '200': null
      '202': {$ref: '#/components/responses/Accepted'}
      '409': {$ref: '#/components/responses/Conflict'}
      '412': {$ref: '#/components/responses/NoEtagMatch'}
      '413': {$ref: '#/components/responses/TooLarge'}

  DeleteConsumerGroup:
    tags: [Cleaning up]
    parameters:
      consumerGroupId: {example: ocid1.queueconsumergroup.oc1.local.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb}
    responses:
      '200': null
      '202': {$ref: '#/components/responses/Accepted'}
      '409': {$ref: '#/components/responses/Conflict'}
      '412': {$ref: '#/components/responses/NoEtagMatch'}

  DeleteQueue:
    tags: [Cleaning up]
    responses:
      '200': null
      '202': {$ref: '#/components/responses/Accepted'}
      '409': {$ref: '#/components/responses/Conflict'}
      '412': {$ref: '#/components/responses/NoEtagMatch'}

components:
  securitySchemes:
    signature:
      type: apiKey
      in: header
      name: Authorization
      description: >-
        `Signature
        version="1",keyId="<tenancy>/<user>/<fingerprint>",algorithm="rsa-sha256",headers="...",signature="..."`, as
        Oracle's clients generate it. This page cannot sign requests, so it works only if the server has no keys
        configured.

  parameters:
    RequestId:
      name: opc-request-id
      in: header
      description: A request ID, which the response echoes. By default, the server generates one
      schema: {type: string, maxLength: 128}

  headers:
    RequestId:
      description: The ID from the request, or a new one
      required: true
      schema: {type: string, minLength: 1, maxLength: 128}
    WorkRequestId:
      description: The work request that tracks the progress
      required: true
      schema: {type: string, minLength: 1}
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
              - properties: {code: {enum: [CannotParseRequest, InvalidParameter, MissingParameter, RelatedResourceNotAuthorizedOrNotFound]}}
    NotAuthenticated:
      description: The server requires signatures, and the request's signature is missing or invalid
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties: {code: {enum: [NotAuthenticated]}}
    NotFound:
      description: A resource in the path or query does not exist
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties: {code: {enum: [NotAuthorizedOrNotFound, InvalidParameter]}}
    Conflict:
      description: The resource is busy (try again later), or its state does not allow the request
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties: {code: {enum: [IncorrectState, Conflict]}}
    CreationConflict:
      description: A resource is busy, the name is taken, or the retry token was used for a different request
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties: {code: {enum: [IncorrectState, Conflict, InvalidatedRetryToken]}}
    ChannelBusy:
      description: >-
        `channelFilter` names a FIFO queue's channel that has messages in flight. The response comes at once, even in a
        long poll. Try again when all of them are deleted or visible again
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties: {code: {enum: [ChannelBusy]}}
    NoEtagMatch:
      description: The resource has changed
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties: {code: {enum: [NoEtagMatch]}}
    TooLarge:
      description: The body exceeds 524288 bytes
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties: {code: {enum: [PayloadTooLarge]}}
    TooManyRequests:
      description: The server is overloaded. Try again
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties: {code: {enum: [TooManyRequests]}}
    ServerError:
      description: 'Internal error: a bug in the server'
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties: {code: {enum: [InternalServerError]}}
    Unavailable:
      description: The server is starting or stopping, or its database is not responding. Try again
      headers: {opc-request-id: {$ref: '#/components/headers/RequestId'}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Error'
              - properties: {code: {enum: [ServiceUnavailable]}}

  schemas:
    Error:
      type: object
      required: [code, message]
      additionalProperties: false
      properties:
        code: {type: string}
        message: {type: string}
