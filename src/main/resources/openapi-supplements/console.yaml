# What the controllers do not say about openapi/console.yaml. The class Supplement describes the format.
info:
  title: Polyqueue's console
  version: '1'
  summary: The API that the web console uses to show and change the queues, topics and messages of all providers.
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
  license: {name: Apache 2.0, identifier: Apache-2.0}

x-placeholders:
  id-of-a-plan:
    - {operation: planQueueFiles, pointer: /id}
  id-of-an-erasure:
    - {operation: previewErasure, pointer: /id}
  id-of-a-preview:
    - {operation: previewTask, pointer: /id}
  id-of-a-selection:
    - {operation: createSelection, pointer: /id}

tags:
  - {name: Queues, description: The queues of all three APIs}
  - {name: Messages, description: 'Search, send, move and delete messages'}
  - {name: Consumer groups, description: OCI Queue consumer groups}
  - name: Topics
    description: Amazon SNS and Alibaba Cloud MNS topics, and their subscriptions
  - {name: Server, description: 'The server, its APIs and accounts'}

operations:
  aboutConsole: {}
  showServer: {}
  listApis: {}
  listAccounts: {}
  listClocks: {}
  listQueues:
    parameters: {limit: {example: 10}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  lookUpQueue:
    parameters: {name: {example: peeked}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  exportQueueFile:
    responses:
      '200': {description: The queue file}
      '400': {$ref: '#/components/responses/InvalidRequest'}
  planQueueFiles:
    examples:
      plan: {value: {files: [{path: queues.yaml, text: '{name: shop, sqs: {queues: [{name: planned}]}}'}]}}
      refused: {value: {files: []}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  applyQueueFiles:
    parameters: {plan: {example: id-of-a-plan}}
    examples:
      apply: {value: {files: [{path: queues.yaml, text: '{name: shop, sqs: {queues: [{name: planned}]}}'}]}}
      refused: {value: {files: [{path: queues.yaml, text: 'sqs: {queues: [{}]}'}]}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '409':
        description: The plan is no longer the given one, so nothing was applied
        content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  addQueue:
    examples:
      queue: {value: {name: billing, VisibilityTimeout: 60, tags: {team: shop}}}
      refused: {value: {name: billing, VisibilityTimeout: -1}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  showQueue:
    parameters: {queue: {example: peeked}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  previewSettings:
    parameters: {queue: {example: peeked}, account: {example: '000000000000'}}
    examples:
      shorter: {value: {MessageRetentionPeriod: 60, archive: 1h}}
      refused: {value: {archive: soon}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  changeQueue:
    parameters: {queue: {example: peeked}, account: {example: '000000000000'}}
    examples:
      change: {value: {VisibilityTimeout: 60, tags: {team: shop}}}
      refused: {value: {VisibilityTimeout: -1}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  previewDeletion:
    parameters: {queue: {example: peeked}, account: {example: '000000000000'}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  removeQueue:
    parameters: {queue: {example: unused}, account: {example: '000000000000'}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  previewPurge:
    parameters: {queue: {example: peeked}, account: {example: '000000000000'}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  emptyQueue:
    parameters: {queue: {example: unused}, account: {example: '000000000000'}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  previewPause:
    parameters: {queue: {example: peeked}, account: {example: '000000000000'}}
    examples:
      hour: {value: {duration: 1h}}
      refused: {value: {duration: soon}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  pauseQueue:
    parameters: {queue: {example: peeked}, account: {example: '000000000000'}}
    examples:
      hour: {value: {duration: 1h}}
      untilResumed: {value: {}}
      refused: {value: {duration: soon}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  resumeQueue:
    parameters: {queue: {example: peeked}, account: {example: '000000000000'}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
      '409':
        description: The group cannot be resumed because the whole queue is paused
        content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  showActivity:
    parameters: {queue: {example: peeked}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  startRedrive:
    parameters: {queue: {example: failed}, account: {example: '000000000000'}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
      '409':
        description: A redrive is already running for this queue
        content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  stopRedrive:
    parameters: {queue: {example: failed}, account: {example: '000000000000'}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  listMessages:
    parameters:
      queue: {example: peeked}
      field:
        in: query
        description: The paths of up to 10 JSON fields to return, such as `customer.id,total`
        schema: {type: string}
      where: {$ref: '#/components/parameters/Where'}
      search: {$ref: '#/components/parameters/Search'}
      state: {$ref: '#/components/parameters/State'}
      sentAfter: {$ref: '#/components/parameters/SentAfter'}
      sentBefore: {$ref: '#/components/parameters/SentBefore'}
      messageGroup: {$ref: '#/components/parameters/MessageGroup'}
      source: {$ref: '#/components/parameters/DeadLetterSource'}
      bodyContains:
        in: query
        description: Text to find in the body (case-sensitive)
        schema: {type: string}
      order:
        in: query
        description: Sorts by the time when messages become visible. FIFO queues are always listed by message group
        schema: {type: string, enum: [newest, oldest], default: newest}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  sendMessage:
    parameters: {queue: {example: peeked}, account: {example: '000000000000'}}
    examples:
      text: {value: {body: Hello}}
      json:
        value:
          body: '{"order": 4711}'
          delay: 5
          attributes: [{name: source, type: String, value: shop}]
      refusedWithoutBody: {value: {delay: 5}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  showMessage:
    parameters: {queue: {example: peeked}, message: {example: 0.1797740548791.1}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404':
        description: There is no such queue, or the message is no longer there
        content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  showPastMessage:
    parameters: {id: {example: 5fea7756-0ea4-451a-a703-a558b933e274}, account: {example: '000000000000'}}
    responses:
      '404':
        description: The message is not in the history, or the test tools are off
        content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  replaceMessage:
    parameters:
      queue: {example: peeked}
      message: {example: 0.1797740548791.1}
      account: {example: '000000000000'}
    examples: {text: {value: {body: Corrected}}, refusedWithoutBody: {value: {delay: 5}}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
      '409':
        description: The original message has changed, so nothing was sent
        content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  previewAction:
    parameters: {queue: {example: peeked}, account: {example: '000000000000'}}
    examples:
      delete: {value: {action: delete, messages: [0.1797740548791.1]}}
      refusedWithoutMessages: {value: {action: delete}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  changeMessages:
    parameters: {queue: {example: peeked}, account: {example: '000000000000'}}
    examples:
      release: {value: {action: release, messages: [0.1797740548791.1]}}
      refusedWithoutMessages: {value: {action: delete}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  createSelection:
    parameters:
      queue: {example: peeked}
      where: {$ref: '#/components/parameters/Where'}
      search: {$ref: '#/components/parameters/Search'}
      state: {$ref: '#/components/parameters/State'}
      sentAfter: {$ref: '#/components/parameters/SentAfter'}
      sentBefore: {$ref: '#/components/parameters/SentBefore'}
      messageGroup: {$ref: '#/components/parameters/MessageGroup'}
      source: {$ref: '#/components/parameters/DeadLetterSource'}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  showSelection:
    parameters: {queue: {example: peeked}, selection: {example: id-of-a-selection}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404':
        description: There is no such queue, or the selection has expired
        content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  previewTask:
    parameters: {queue: {example: peeked}, account: {example: '000000000000'}}
    examples:
      delete: {value: {action: delete, filter: {search: E}}}
      refusedWithTypo: {value: {action: delete, filter: {serach: E}}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  showPreview:
    parameters: {queue: {example: peeked}, task: {example: id-of-a-preview}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404':
        description: There is no such queue, or the preview was started or has expired
        content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  discardPreview:
    parameters: {queue: {example: peeked}, task: {example: id-of-a-preview}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  createTask:
    parameters:
      queue: {example: peeked}
      account: {example: '000000000000'}
      where: {$ref: '#/components/parameters/Where'}
      search: # unlike a list, a bulk action should not start out with every message
        in: query
        description: Text to find in the body (case-insensitive), or a message ID
        schema: {type: string}
        example: E
      state: {$ref: '#/components/parameters/State'}
      sentAfter: {$ref: '#/components/parameters/SentAfter'}
      sentBefore: {$ref: '#/components/parameters/SentBefore'}
      messageGroup: {$ref: '#/components/parameters/MessageGroup'}
      source: {$ref: '#/components/parameters/DeadLetterSource'}
    examples:
      release: {value: {action: release}}
      counted: {value: {action: delete, perSecond: 100, start: false}}
      refusedWithTypo: {value: {action: remove}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  startTask:
    parameters:
      queue: {example: peeked}
      account: {example: '000000000000'}
      task: {example: 3b0c1c3e-0000-4000-8000-000000000000}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchTask'}
      '409':
        description: The task is still selecting messages, was already started or stopped, or is another user's preview
        content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  showTask:
    parameters:
      queue: {example: peeked}
      task: {example: 3b0c1c3e-0000-4000-8000-000000000000}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchTask'}
  stopTask:
    parameters:
      queue: {example: peeked}
      account: {example: '000000000000'}
      task: {example: 3b0c1c3e-0000-4000-8000-000000000000}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchTask'}
  previewErasure:
    parameters: {account: {example: '000000000000'}}
    examples:
      customer: {value: {filter: {where: body.customer.email=jane@example.com}}}
      refusedWithoutCondition: {value: {filter: {}}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  showErasurePreview:
    parameters: {erasure: {example: id-of-an-erasure}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchErasure'}
  startErasure:
    parameters: {erasure: {example: id-of-an-erasure}}
    examples:
      customer: {value: {filter: {where: body.customer.email=jane@example.com}}}
      refusedOtherFilter: {value: {filter: {search: jane}}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchErasure'}
      '409':
        description: The erasure is still counting, has failed, or was started already
        content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  showErasure:
    parameters: {erasure: {example: id-of-an-erasure}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchErasure'}
      '409':
        description: The erasure has not been started
        content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  discardErasure:
    parameters: {erasure: {example: id-of-an-erasure}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
  exportMessages:
    parameters:
      queue: {example: peeked}
      where: {$ref: '#/components/parameters/Where'}
      search: {$ref: '#/components/parameters/Search'}
      state: {$ref: '#/components/parameters/State'}
      sentAfter: {$ref: '#/components/parameters/SentAfter'}
      sentBefore: {$ref: '#/components/parameters/SentBefore'}
      messageGroup: {$ref: '#/components/parameters/MessageGroup'}
      source: {$ref: '#/components/parameters/DeadLetterSource'}
    responses:
      '200':
        description: One message per line, in the format that *showMessage* returns
        content: {application/x-ndjson: {schema: {type: string}}}
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  importMessages:
    requestBody:
      content: {application/json: null, application/x-ndjson: {schema: {type: string}}}
    parameters: {queue: {example: peeked}, account: {example: '000000000000'}}
    examples:
      lines:
        value: "{\"body\": \"first\"}\n{\"body\": \"second\"}\n"
      refusedWithoutLines:
        value: "\n"
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  checkImport:
    requestBody:
      content: {application/json: null, application/x-ndjson: {schema: {type: string}}}
    parameters: {queue: {example: peeked}, account: {example: '000000000000'}}
    examples:
      array:
        value: '[{"body": "first"}, {"body": ""}]'
      refusedAsPlainText:
        value: "first\nsecond\n"
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  listMessageGroups:
    parameters: {queue: {example: ordered.fifo}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  showMessageGroupBatch:
    parameters: {queue: {example: ordered.fifo}, messageGroup: {example: customer-1}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  countDeadLetters:
    parameters: {queue: {example: peeked}, by: {example: error}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  addConsumerGroup:
    parameters: {queue: {example: grouped}, account: {example: oc1}}
    examples:
      group: {value: {displayName: large sums, filter: ':amount >= 1000'}}
      refused: {value: {displayName: large sums, filter: amount >= 1000}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  changeConsumerGroup:
    parameters:
      queue: {example: grouped}
      account: {example: oc1}
      group: {example: name-of-a-group}
    examples:
      filter: {value: {filter: ':amount >= 2000'}}
      refused: {value: {filter: ':amount >='}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  removeConsumerGroup:
    parameters:
      queue: {example: grouped}
      account: {example: oc1}
      group: {example: name-of-a-group}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  tryFilter:
    parameters: {queue: {example: grouped}, filter: {example: ':amount >= 1000'}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchQueue'}
  addTopic:
    parameters: {api: {example: MNS}}
    examples: {topic: {value: {name: headlines}}, refused: {value: {name: head lines}}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  listTopics: {}
  publishToTopic:
    parameters: {topic: {example: headlines}, api: {example: MNS}}
    examples:
      message: {value: {body: Rain tomorrow, tag: weather}}
      refused: {value: {body: Rain tomorrow, tag: longer than sixteen characters}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchTopic'}
  addSubscription:
    parameters: {topic: {example: headlines}, api: {example: MNS}}
    examples:
      http:
        value: {name: to-web, Endpoint: 'http://localhost:8080/news', FilterTag: urgent}
      refused: {value: {name: to-web, Endpoint: nowhere}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchTopic'}
  changeSubscription:
    parameters: {topic: {example: headlines}, api: {example: MNS}, subscription: {example: to-web}}
    examples:
      tag: {value: {FilterTag: important}}
      refused: {value: {FilterTag: longer than sixteen characters}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchTopic'}
  confirmPendingSubscription:
    parameters: {topic: {example: headlines}, api: {example: MNS}, subscription: {example: to-web}}
    responses: {'404': {$ref: '#/components/responses/NoSuchTopic'}}
  listSubscriptionEvents:
    parameters: {topic: {example: headlines}, api: {example: MNS}, subscription: {example: to-web}}
    responses: {'404': {$ref: '#/components/responses/NoSuchTopic'}}
  previewTopicDeletion:
    parameters: {topic: {example: headlines}, api: {example: MNS}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchTopic'}
  removeSubscription:
    parameters: {topic: {example: headlines}, api: {example: MNS}, subscription: {example: to-web}}
    responses:
      '400': {$ref: '#/components/responses/InvalidRequest'}
      '404': {$ref: '#/components/responses/NoSuchTopic'}
  showTopic:
    parameters: {topic: {example: headlines}, api: {example: MNS}}
    responses: {'404': {$ref: '#/components/responses/NoSuchTopic'}}
  removeTopic:
    parameters: {topic: {example: headlines}, api: {example: MNS}}
    responses: {'404': {$ref: '#/components/responses/NoSuchTopic'}}

components:
  parameters:
    State:
      name: state
      in: query
      description: 'Default: messages in any state'
      schema: {type: string, enum: [visible, inFlight, delayed]}
    Where:
      name: where
      in: query
      description: >-
        A condition as in `docs/guides/commands.md`, such as `body.amount >= 1000` or `cause != lateDelete`. Put
        further ones in `where.1`, `where.2` and so on
      schema: {type: string}
    Search:
      name: search
      in: query
      description: Text to find in the body (case-insensitive), or a message ID
      schema: {type: string}
    SentAfter:
      name: sentAfter
      in: query
      description: Only messages sent at or after this time
      schema: {type: string, format: date-time}
    SentBefore:
      name: sentBefore
      in: query
      description: Only messages sent before this time
      schema: {type: string, format: date-time}
    MessageGroup:
      name: messageGroup
      in: query
      description: The message group, or the channel in an OCI FIFO queue
      schema: {type: string}
    DeadLetterSource:
      name: source
      in: query
      description: The queue that the messages were dead-lettered from
      schema: {type: string}
  responses:
    InvalidRequest:
      description: The request is invalid. Nothing was changed
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NoSuchTopic:
      description: There is no such topic or subscription
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NoSuchQueue:
      description: There is no such queue or consumer group
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NoSuchErasure:
      description: You have no such erasure, or it has expired
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NoSuchTask:
      description: There is no such queue, or it has no such task
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  schemas:
    Problem:
      type: object
      description: An error in RFC 9457 format
      required: [code, status, title, detail]
      properties:
        code: {type: string, description: A machine-readable error code}
        status: {type: integer}
        title: {type: string}
        detail: {type: string, description: 'What is wrong, and how to correct it'}
        instance: {type: string, description: The request path}
