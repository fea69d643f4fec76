# What the controllers do not say about openapi/test-tools.yaml. The class Supplement describes the format.
info:
  title: Polyqueue's test tools
  version: '1'
  summary: Watch messages, advance the clock, make requests fail, and reset to a known state.
  description: |
    The test tools are on by default with the bundled PostgreSQL and with Docker Compose. Set `POLYQUEUE_TEST_TOOLS` to
    turn them on or off.

    Each request applies to the account in the `account` parameter. If you omit it, the server uses the 12-digit access
    key in the `Authorization` header. If there is no such key, the request applies to the default accounts of all three
    APIs.
  license: {name: Apache 2.0, identifier: Apache-2.0}

tags:
  - {name: Events, description: Wait for message events}
  - {name: Requests, description: Wait for client requests}
  - {name: Faults, description: Make requests fail}
  - {name: Triggers, description: Have a queue invoke your test's Lambda handler}
  - {name: Clock, description: Advance or freeze the clock}
  - {name: Accounts, description: 'Create your own account, and reset it to a known state'}

everyOperation:
  parameters:
    account:
      in: query
      description: 'The account to use: 12 digits or `default`'
      schema: {type: string}
      example: '000000000000'

operations:
  findEvents:
    parameters:
      account: {example: default}
      queue:
        in: query
        description: >-
          The queue's name, logical ID, URL, ARN or OCID. If more than one queue has that name, append `@` and the region or
          compartment. If no queue has that name, `billing` refers to the OCI consumer group named `billing`, and
          `billing-dlq` to the group's dead-letter queue
        schema: {type: string}
      consumerGroup: {in: query, description: "An OCI consumer group's display name or OCID, or `primary`", schema: {type: string}}
      topic: {in: query, description: The topic name, schema: {type: string}}
      subscription:
        in: query
        description: A subscription to that topic, identified by its name, endpoint or ARN, or by the name of its queue or function
        schema: {type: string}
      endpoint: {in: query, description: A phone number or a subscription's endpoint, schema: {type: string}}
      type:
        in: query
        description: The event type, or a comma-separated list such as `sent,received`
        schema: {type: string, pattern: '^[A-Za-z]+(,[A-Za-z]+)*$'}
      after: {example: 0}
      messageId:
        in: query
        description: The message ID, as the API returns it
        schema: {type: string}
      messageGroup:
        in: query
        description: The message group or, in OCI, the channel
        schema: {type: string}
      body: {in: query, description: The complete body, schema: {type: string}}
      bodyContains: {in: query, description: Text to find in the body, schema: {type: string}}
      raw:
        in: query
        description: Matches `body`, `bodyContains` and fields only against the body as it was sent, without decoding Base64 or unwrapping an envelope
        schema: {type: boolean, default: false}
    responses: {'200': {content: {text/event-stream: {schema: {type: string}}}}}
  awaitIdle:
    parameters: {queue: {example: empty}}
  findRequests:
    parameters:
      account: {example: default}
      action:
        in: query
        description: The action name, such as `SendMessage`. Also matches the action's batch version
        schema: {type: string}
      queue: {in: query, description: 'The queue, specified as in *findEvents*', schema: {type: string}}
      consumerGroup: {in: query, description: 'The OCI consumer group, specified as in *findEvents*', schema: {type: string}}
      topic: {in: query, description: The topic name, schema: {type: string}}
      outcome:
        in: query
        description: The request's outcome
        schema: {type: string, enum: [succeeded, failed, dropped]}
      error: {in: query, description: The error code, schema: {type: string}}
      fault:
        in: query
        description: The ID of the fault that hit the request, `true` for any fault, or `false` for none
        schema: {type: string, pattern: '^(true|false|[0-9]+)$'}
      after: {example: 0}
  addFault:
    examples:
      error:
        value: {action: SendMessage, queue: payments, error: RequestThrottled, times: 2}
      oneEntryOfABatch: {value: {action: DeleteMessage, queue: payments, error: true, entries: 1}}
      lostResponse: {value: {action: SendMessage, queue: payments, drop: after-commit}}
      slowness:
        value: {queue: payments, delay: 500ms, probability: 0.1, seed: 42, expiresIn: 5m}
      duplicate: {value: {queue: payments, duplicate: true}}
      anotherOrder: {value: {queue: payments, reorder: true, times: 3}}
      refusedWithTypo: {value: {action: SendMesage, error: RequestThrottled}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  listFaults:
    parameters: {account: {example: default}}
  getFault:
    parameters: {id: {example: '4711'}}
  verifyFaults:
    parameters: {account: {example: '100000000001'}}
  removeFaults: {}
  removeFault:
    parameters: {id: {example: '1'}}
  attachTrigger:
    parameters: {queue: {example: triggering}}
    examples:
      handler: {value: {endpoint: 'http://127.0.0.1:8080/invocations'}}
      partialFailuresAndAFilter:
        value:
          endpoint: http://127.0.0.1:8080/invocations
          concurrency: 1
          BatchSize: 5
          FunctionResponseTypes: [ReportBatchItemFailures]
          FilterCriteria: {Filters: [{Pattern: {body: {kind: [order]}}}]}
      refusedWithoutEndpoint: {value: {BatchSize: 5}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  getFunctionEnvironment:
    parameters: {function: {example: Billing}, account: {example: '100000000003'}}
  removeTrigger:
    parameters: {id: {example: 6a1d0c52-0000-4000-8000-000000000000}}
  getClock:
    parameters: {account: {example: '100000000001'}}
  resetClock:
    parameters: {account: {example: '100000000001'}}
  previewAdvance:
    parameters: {account: {example: '100000000001'}, by: {example: 14d}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  advanceClock:
    parameters: {account: {example: '100000000001'}}
    examples: {quarterOfAnHour: {value: {by: 15m}}, refusedWithoutDuration: {value: {}}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  advanceUntilDeadLettered:
    examples: {ofAQueue: {value: {queue: retried}}, refusedWithoutQueue: {value: {}}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  freezeClock:
    parameters: {account: {example: '100000000001'}}
  resumeClock:
    parameters: {account: {example: '100000000001'}}
  createAccount:
    parameters: {account: null}
    examples:
      withQueues: {value: {queues: 'sqs: {queues: [{name: orders, VisibilityTimeout: 60}]}'}}
      withATemplate:
        value:
          queues: 'Resources: {Orders: {Type: AWS::SQS::Queue, Properties: {QueueName: !ImportValue orders}}}'
          parameters: {orders: orders-test}
      refusedWithTypo: {value: {queues: 'sqs: {queues: [{nane: orders}]}'}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  declareQueues:
    parameters: {account: {example: '100000000002'}}
    examples:
      withQueues: {value: {queues: 'mns: {queues: [{name: mails}]}'}}
      refusedWithTypo: {value: {queues: 'mns: {queues: [{nane: mails}]}'}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  getAccount:
    parameters: {account: {example: '100000000002'}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  getAddress:
    parameters: {account: {example: '100000000003'}, sqsQueue: {example: orders}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  getOciConfig:
    parameters: {account: {example: '100000000002'}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  deleteAccount:
    parameters: {account: {example: '100000000002'}}
    responses: {'400': {$ref: '#/components/responses/InvalidRequest'}}
  beginTeardown:
    parameters: {account: {example: '100000000001'}}
  endTeardown:
    parameters: {account: {example: '100000000001'}}
  finishTest:
    parameters: {account: {example: '100000000001'}}
  resetAccount:
    parameters: {account: {example: '100000000001'}}
  getReport: {}
  listWarnings:
    parameters: {account: {example: default}}

components:
  responses:
    InvalidRequest:
      description: The request is invalid. Nothing was changed
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
