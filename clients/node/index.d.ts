/**
 * Gives a test file an account on a Polyqueue server. Call it once, at the top of the file, under Jest, Vitest or
 * node:test.
 *
 * When it returns, the server is running and the AWS_* and ALIBABA_CLOUD_* variables point at the account, so load the
 * application after the call. It raises the runner's timeout to a minute.
 *
 * After each test, it fails the test if a fault hit no request, adds the latest events and requests to a failure,
 * prints the server's warnings, and resets the account. After the file, it deletes the account and restores the
 * variables.
 *
 * Between the import of this package and the call, and again after the file, AWS SDKs get dummy keys and an unreachable
 * endpoint for SQS, SNS, STS and Lambda. From the import on, requests to the real hosts of SQS, SNS, Lambda, OCI Queue
 * and MNS are refused.
 */
export function usePolyqueue(options?: AccountOptions): Polyqueue;

/**
 * Creates an account without installing hooks or setting variables, for concurrent tests and other runners. Close it
 * when you are done.
 */
export function createAccount(options?: AccountOptions): Polyqueue;

/** A failed check. The message explains what happened instead, and links to the console. */
export class CheckFailed extends Error {}

/** A duration with a unit, such as '300ms', '30s', '15m', '14d' or 'PT15M'. */
export type Duration = string;

export interface AccountOptions {
  /** A queue file: a path relative to the working directory, or a file URL. */
  queues?: string | { readonly href: string };
  /**
   * - 'shared': a new account for the tests of a file, which is reset after each. The default of usePolyqueue.
   * - 'per-test': a new account for one test. Only for createAccount, whose default it is.
   * - 'default': the default accounts, for an application whose credentials cannot be changed.
   */
  account?: 'per-test' | 'shared' | 'default';
  /** How long a reset waits for in-flight messages. Default: POLYQUEUE_RESET_TIMEOUT, or 3 seconds. */
  resetTimeout?: Duration;
  /**
   * The server's URL, with an operator's name:password@ if it has logins. Default: POLYQUEUE_URL. If neither is set, a
   * server is started.
   */
  url?: string;
}

/**
 * An account on a Polyqueue server.
 *
 * Checks see everything since the last reset, and never receive or change a message. A failed check rejects with
 * CheckFailed, and an invalid call with a TypeError.
 */
export interface Polyqueue {
  /** The twelve-digit account ID, or 'default'. */
  readonly account: string;
  /** The endpoint for the clients of all APIs. */
  readonly endpoint: string;
  readonly region: string;
  /** The access key for SQS, SNS and MNS. */
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** The tenancy OCID for OCI Queue. */
  readonly tenancyId: string;
  /**
   * The path of an OCI SDK configuration file whose DEFAULT profile has the tenancy and a generated key. The file is
   * deleted with the account. Clients also need the endpoint.
   */
  readonly ociConfigFile: string;
  /** The environment variables that point SQS, SNS, STS and Lambda at this account, and give its keys to Alibaba's SDKs. */
  readonly environment: Record<string, string>;
  /** The endpoint, region and credentials as AWS SDK client options: new SQSClient(polyqueue.aws) */
  readonly aws: { endpoint: string; region: string; credentials: { accessKeyId: string; secretAccessKey: string } };

  /** Returns the URL of an existing SQS queue. */
  queueUrl(name: string): string;
  /** Returns the OCID of an existing OCI queue. */
  queueId(name: string): string;
  /** Returns the OCID of an OCI queue's consumer group, which is given by its display name or as `primary`. */
  consumerGroupId(queue: string, name: string): string;

  /**
   * Waits for matching events and returns them. The default type is 'sent', or 'published' for a topic.
   *
   * @example await polyqueue.expect('invoices', 'sent', { fields: { orderId: '42' }, exactly: 1 })
   */
  expect(source: Source, type?: EventType, options?: EventCriteria & Count): Promise<QueueEvent[]>;
  expect(source: Source, options: EventCriteria & Count): Promise<QueueEvent[]>;

  /**
   * Waits for the application to finish its messages, then checks that no event matches. The default type is as for
   * expect. Unless allowPending is set, it also fails if messages are still unfinished after settle, or if nobody in the
   * account asks for messages in time.
   */
  expectNone(source: Source, type?: EventType, options?: EventCriteria & Pick<Count, 'settle' | 'allowPending'>): Promise<void>;
  expectNone(source: Source, options: EventCriteria & Pick<Count, 'settle' | 'allowPending'>): Promise<void>;

  /** Returns the matching events so far, oldest first. */
  events(source?: Source, type?: EventType, options?: EventCriteria): Promise<QueueEvent[]>;
  events(source: Source, options: EventCriteria): Promise<QueueEvent[]>;

  /**
   * Waits until matching requests have been answered, and returns them. An action also matches its batch form.
   *
   * @example await polyqueue.expectRequest('DeleteMessage', { queue: 'orders', outcome: 'failed' })
   */
  expectRequest(action: string, options?: RequestCriteria & Count): Promise<LoggedRequest[]>;
  expectRequest(options: RequestCriteria & Count): Promise<LoggedRequest[]>;

  /** Returns the matching requests so far, including refused ones, oldest first. */
  requests(action?: string, options?: RequestCriteria): Promise<LoggedRequest[]>;
  requests(options: RequestCriteria): Promise<LoggedRequest[]>;

  /**
   * Waits until the queue has no visible, delayed or in-flight messages. Once one of an OCI queue's consumer groups has
   * been polled, it ignores those that never have been. The test gets a warning if no message ever reaches the queue, or
   * if it does not check the queue's dead letters.
   */
  awaitIdle(queue: string, options?: Wait & InConsumerGroup): Promise<void>;

  /**
   * Invokes a Lambda handler with the messages of an SQS queue, as an event source mapping does. Rejects with
   * CheckFailed if the server cannot reach this process, as from a container or another machine.
   *
   * The trigger ends with the test, or at a reset. If it is attached outside a test, as in beforeAll, it lasts until the
   * file ends or it is stopped.
   *
   * The handler returns its result or a promise of it, or declares a third parameter and calls that. Whatever it throws
   * or rejects with fails the batch and not the test, and is the reason of the events 'invokeFailed'.
   *
   * @example await polyqueue.trigger('orders', handler, { batchSize: 5 })
   */
  trigger<Event = SqsEvent, Context = LambdaContext>(
    queue: string,
    handler: (event: Event, context: Context, callback: (error?: unknown, result?: unknown) => void) => unknown,
    options?: TriggerOptions,
  ): Promise<Trigger>;

  /**
   * Applies a fault to the next matching request. An action also matches its batch form. The test fails if the fault
   * hits no request.
   *
   * @example await polyqueue.inject('DeleteMessage', { queue: 'orders', error: true })
   * @example await polyqueue.inject({ queue: 'orders', duplicate: true })
   */
  inject(action: string, options: FaultOptions): Promise<Fault>;
  inject(options: FaultOptions): Promise<Fault>;

  /** Fails if a fault has hit no request. usePolyqueue calls this after each passing test. */
  verifyFaults(): Promise<void>;

  /** Returns the current time on the account's clock. */
  now(): Promise<Date>;

  /**
   * Moves the account's clock forward; the application's own timers are not affected. Resolves once everything due by
   * then has happened, with the numbers of messages that became visible or expired.
   */
  advance(by: Duration): Promise<{ now: string; visible: number; expired: number }>;

  /**
   * Moves the clock past the visibility timeout after each delivery, until a message is dead-lettered. Fails if the
   * message is deleted or nobody receives it. The wait option applies to each delivery.
   */
  advanceUntilDeadLettered(
    queue: string,
    options?: Wait & InConsumerGroup & {
      /** The real time that the consumer gets to delete the message, 1.5 seconds by default. */
      processingTime?: Duration;
    },
  ): Promise<{ deliveries: number; event: QueueEvent }>;

  /** Stops the clock. It can still be advanced. */
  freeze(): Promise<void>;
  /** Restarts the clock from its current time. */
  resume(): Promise<void>;

  /** Saves all queues, topics and messages under a name. The snapshot lasts until the next reset. */
  snapshot(name: string): Promise<void>;
  /** Restores a snapshot. Clients stay connected. */
  restore(name: string): Promise<void>;

  /**
   * Waits until no message is in flight, removes messages, faults and snapshots, and returns to real time. Queues are
   * kept, and the test's triggers end. Resolves to the number of messages that were still in flight when the wait ended.
   */
  reset(): Promise<number>;

  /** Returns the latest events and requests, and a link to the console. A failed test shows this. */
  report(): Promise<string>;

  /** Returns the server's warnings about the account since the last reset. usePolyqueue prints them after each test. */
  warnings(): Promise<string[]>;

  /** Deletes the account, or resets the default accounts. usePolyqueue calls this after the file. */
  close(): void;
}

/** A queue or a topic. A plain string is a queue name. */
export type Source = string | { queue: string } | { topic: string } | { endpoint: string };

export type EventType =
  | 'sent' | 'deduplicated' | 'dropped' | 'received' | 'extended' | 'released'
  | 'deadLettered' | 'redriven' | 'deleted' | 'expired' | 'purged' | 'invokeFailed'
  | 'published' | 'skipped' | 'pushed' | 'pushFailed' | 'pushAbandoned' | 'confirmationFailed';

export interface Wait {
  /** The longest time to wait. Default: POLYQUEUE_TIMEOUT, or 10 seconds. */
  wait?: Duration;
}

export interface InConsumerGroup {
  /** Limits the call to the OCI consumer group with this display name or OCID. */
  consumerGroup?: string;
}

export interface Count extends Wait {
  /** The minimum number of matches, 1 by default. */
  atLeast?: number;
  /**
   * The exact number of matches, instead of atLeast. Counted once the application has finished its messages, to catch
   * extra ones. Fails if any are still unfinished after settle.
   */
  exactly?: number;
  /** How long `exactly` waits for unfinished messages, 3 seconds by default. */
  settle?: Duration;
  /**
   * Lets `exactly` and expectNone pass although nobody polls, or messages are unfinished: received and not deleted,
   * awaiting a push or its retry, or visible or delayed in a queue that has been polled or has a trigger.
   */
  allowPending?: boolean;
}

/** Body criteria also look inside Base64 and envelopes, unless raw is set. They never look inside a JSON string. */
export interface EventCriteria extends InConsumerGroup {
  /** Values in a JSON body by path, such as { orderId: '42', 'customer.emails.0': 'a@b.example' }. 10 does not match '10'. */
  fields?: Record<string, unknown>;
  /** Compared as in a filter: a number matches the type Number, and a string any other. OCI's have no type and match both. */
  attributes?: Record<string, string | number>;
  body?: string;
  bodyContains?: string;
  /** Compares fields, body and bodyContains only with the body as it was sent. */
  raw?: boolean;
  messageId?: string;
  messageGroup?: string;
  /** The subscription's name, ARN or endpoint, or the name of its queue or function. */
  subscription?: string;
  /** Matches only events after the event or request with this number. */
  after?: number;
}

/** An event in the life of a message. */
export interface QueueEvent {
  number: number;
  type: EventType;
  /** The time on the account's clock, in ISO 8601. */
  time: string;
  account: string;
  api: string;
  /** Absent in topic events. */
  queue?: string;
  consumerGroup?: string;
  topic?: string;
  subscription?: string;
  /** The subscription's queue or address, or the phone number that was published to. */
  endpoint?: string;
  messageId?: string;
  messageGroup?: string;
  /** Absent if the message was sent before the server started. */
  body?: string;
  /** The body with Base64 and envelopes removed. */
  decodedBody?: string;
  attributes?: Record<string, string>;
  visibleAt?: string;
  receiveCount?: number;
  /** The address of the client that received the message. */
  client?: string;
  deadLetterQueue?: string;
  /** Why a consumer group or subscription did not get the message, an invocation failed, or a trigger's filter deleted the message. */
  reason?: string;
}

/** A batch request counts as failed even if only some of its entries failed. */
export type Outcome = 'succeeded' | 'failed' | 'dropped';

export interface RequestCriteria extends InConsumerGroup {
  queue?: string;
  topic?: string;
  outcome?: Outcome;
  /** The API's error code. */
  error?: string;
  /** Matches only requests that this fault hit. */
  fault?: Fault;
  /** Matches only requests after the event or request with this number. */
  after?: number;
}

/** A request to a queue API. */
export interface LoggedRequest {
  number: number;
  time: string;
  account: string;
  api: string;
  action: string;
  queue?: string;
  consumerGroup?: string;
  topic?: string;
  caller: string;
  status?: number;
  outcome: Outcome;
  error?: string;
  errorMessage?: string;
  /** The ID of the fault that hit the request. */
  fault?: string;
  entries?: number;
  failedEntries?: number;
  durationMillis: number;
}

/** Set one of error, drop, duplicate and reorder, or a delay, or one of them with a delay. */
export interface FaultOptions extends InConsumerGroup {
  /** Limits the fault to this queue. By default, it applies to all. */
  queue?: string;
  /** Limits the fault to requests for this topic, such as Publish. Use it instead of queue. */
  topic?: string;
  /** An API error code, such as 'RequestThrottled', or true for an error that the SDKs do not retry. */
  error?: string | true;
  /** With an error, fails only that many entries of a batch. */
  entries?: number;
  /** Delays the request. */
  delay?: Duration;
  /** Closes the connection, before or after the request is executed. */
  drop?: 'before' | 'after-commit';
  /** Delivers a received message again, even if it is deleted. */
  duplicate?: boolean;
  /** Delivers the next message after the one that follows it. */
  reorder?: boolean;
  /** The number of requests to hit, 1 by default. */
  times?: number;
  /** The chance of hitting each request, from 0 to 1. Use it instead of times. */
  probability?: number;
  /** The random seed for probability; the same seed selects the same requests. */
  seed?: number;
  /** The fault's lifetime, 10 minutes by default. A reset also ends it. */
  expiresIn?: Duration;
}

export interface Fault {
  readonly id: string;
  /** Waits until the fault has hit that many requests, 1 by default, and they have been answered. */
  awaitHit(options?: Wait & { hits?: number }): Promise<void>;
  /** Ends the fault. */
  remove(): Promise<void>;
}

export interface TriggerOptions {
  /** The most messages in an event, 10 by default. More than 10 need a batching window. */
  batchSize?: number;
  /** How long to gather a batch, on the account's clock. 0 by default. */
  batchingWindowSeconds?: number;
  /** Lets the handler return the batchItemFailures, which alone are kept. */
  reportBatchItemFailures?: boolean;
  /** Patterns such as { body: { kind: ['order'] } }, or their JSON. A message that matches none is deleted. */
  filters?: readonly (object | string)[];
  /** The most invocations at a time. 1 by default, because on Lambda no two share the variables of a module. */
  concurrency?: number;
}

export interface Trigger {
  /** Ends the trigger before its test does. Invocations that are running go on, and their outcome counts. */
  stop(): Promise<void>;
}

/** Lambda's event for a batch of messages. A handler may declare the types of @types/aws-lambda instead. */
export interface SqsEvent {
  Records: {
    messageId: string;
    receiptHandle: string;
    body: string;
    md5OfBody: string;
    attributes: Record<string, string>;
    messageAttributes: Record<string, { dataType: string; stringValue?: string; binaryValue?: string }>;
    md5OfMessageAttributes?: string;
    eventSource: 'aws:sqs';
    eventSourceARN: string;
    awsRegion: string;
  }[];
}

/** The context of an invocation, with the members that Lambda's runtime for Node gives it. */
export interface LambdaContext {
  awsRequestId: string;
  functionName: string;
  functionVersion: string;
  invokedFunctionArn: string;
  memoryLimitInMB: string;
  logGroupName: string;
  logStreamName: string;
  /** Has no effect. */
  callbackWaitsForEmptyEventLoop: boolean;
  /** Returns the real time that is left of 15 minutes. */
  getRemainingTimeInMillis(): number;
}
