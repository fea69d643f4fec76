/**
 * Gives a test file an account on a Polyqueue server. Call it once, at the top of the file, under Jest, Vitest or
 * node:test.
 *
 * When it returns, the server is running and the AWS_* and ALIBABA_CLOUD_* environment variables point at the account,
 * so load your application after this call. It also raises the runner's test timeout to one minute, plus
 * twice POLYQUEUE_TIMEOUT if that is set.
 *
 * After each test, it fails the test if a fault never hit a request, adds the latest events and requests to any
 * failure, prints the warnings, and resets the account. After the last test, it deletes the account and
 * restores the environment variables.
 *
 * From the moment you import this package, requests to the real SQS, SNS, Lambda, OCI Queue and MNS hosts are blocked.
 * Between the import and this call, and again after the last test, AWS SDKs are given dummy keys and an unreachable
 * endpoint for SQS, SNS, STS and Lambda.
 */
export function usePolyqueue(options?: AccountOptions): Polyqueue;

/**
 * Creates an account without installing hooks or setting environment variables. Use it for concurrent tests and with
 * other runners. Close the account when you are done.
 */
export function createAccount(options?: AccountOptions): Polyqueue;

/** A failed check. The message explains what happened instead, and links to the console. */
export class CheckFailed extends Error {}

/** A duration with a unit, such as '300ms', '30s', '15m', '14d' or 'PT15M'. */
export type Duration = string;

export interface AccountOptions {
  /**
   * A queue file, a CloudFormation or SAM template, a cdk.out directory, or a list of them. Each is a path relative to
   * the working directory, or a file URL.
   */
  queues?: string | { readonly href: string } | ReadonlyArray<string | { readonly href: string }>;
  /** Values for the template's parameters and imports, such as { Stage: 'test' }. */
  parameters?: Readonly<Record<string, string>>;
  /**
   * - 'shared': a new account for all tests in a file, reset after each test. The default for usePolyqueue.
   * - 'per-test': a new account for one test. The default for createAccount; usePolyqueue does not support it.
   * - 'default': the default accounts, for an application whose credentials cannot be changed.
   */
  account?: 'per-test' | 'shared' | 'default';
  /** How long a reset waits for in-flight messages. Defaults to POLYQUEUE_RESET_TIMEOUT, or 3 seconds. */
  resetTimeout?: Duration;
  /**
   * Files and directories, relative to the working directory, that are loaded only once, like installed libraries. The
   * test and all named handlers use the same copy. A path that does not exist causes a TypeError.
   */
  sharedModules?: string | readonly string[];
  /**
   * The server's URL. If the server requires a login, include an operator's name:password@. Defaults to POLYQUEUE_URL.
   * If neither is set, the client starts a server.
   */
  url?: string;
}

/**
 * An account on a Polyqueue server.
 *
 * A check is an assertion such as `expect`. Checks see everything since the last reset, and never receive or change a
 * message. A failed check rejects with CheckFailed, and an invalid call rejects with a TypeError.
 */
export interface Polyqueue {
  /** The twelve-digit account ID, or 'default'. */
  readonly account: string;
  /** The endpoint URL for SQS, SNS, OCI Queue and MNS clients. */
  readonly endpoint: string;
  readonly region: string;
  /** The access key for SQS, SNS and MNS. */
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** The tenancy OCID for OCI Queue. */
  readonly tenancyId: string;
  /**
   * The path to an OCI SDK configuration file whose DEFAULT profile contains the tenancy and a generated key. You must
   * also set each client's endpoint. The file is deleted along with the account.
   */
  readonly ociConfigFile: string;
  /** Environment variables that point SQS, SNS, STS and Lambda clients here, and set Alibaba SDK credentials. */
  readonly sdkEnvironment: Record<string, string>;
  /** The endpoint, region and credentials as AWS SDK client options: new SQSClient(polyqueue.aws) */
  readonly aws: { endpoint: string; region: string; credentials: { accessKeyId: string; secretAccessKey: string } };

  /** Returns the URL of an existing SQS queue, by its name or its logical ID in a template. */
  queueUrl(name: string): string;
  /** Returns the ARN of an existing SNS or MNS topic, by its name or its logical ID in a template. */
  topicArn(name: string): string;
  /**
   * Returns the environment variables that a template gives the function with this logical ID or name, with references
   * resolved. If a variable has no value, such as an import that no parameter supplies, reading it throws, and a
   * copy leaves it out. Throws CheckFailed if no template has this function.
   *
   * `trigger` gives a handler these variables by itself.
   */
  environment(functionName: string): Readonly<Record<string, string>>;
  /** Returns the OCID of an existing OCI queue. */
  queueId(name: string): string;
  /** Returns the OCID of an OCI queue's consumer group. `name` is its display name, or 'primary'. */
  consumerGroupId(queue: string, name: string): string;

  /**
   * Waits for matching events and returns them. The type defaults to 'sent' for a queue, 'published' for a topic, and
   * 'pushed' for an endpoint.
   *
   * @example await polyqueue.expect('invoices', 'sent', { fields: { orderId: '42' }, exactly: 1 })
   */
  expect(source: Source, type?: EventType, options?: EventCriteria & Count & NearMiss): Promise<QueueEvent[]>;
  expect(source: Source, options: EventCriteria & Count & NearMiss): Promise<QueueEvent[]>;

  /**
   * Waits for the application to finish processing its messages, then checks that no event matches. The default type is
   * the same as for `expect`. Unless you set `allowPending`, the check also fails if messages are still unfinished
   * after `settle`, if no consumer polls the account in time, or if a function that could cause the event has not run.
   * Unless you set `allowNearMiss`, it fails if a message only just misses the criteria.
   */
  expectNone(
    source: Source,
    type?: EventType,
    options?: EventCriteria & Pick<Count, 'settle' | 'allowPending'> & NearMiss,
  ): Promise<void>;
  expectNone(source: Source, options: EventCriteria & Pick<Count, 'settle' | 'allowPending'> & NearMiss): Promise<void>;

  /** Returns the matching events so far, oldest first. */
  events(source?: Source, type?: EventType, options?: EventCriteria): Promise<QueueEvent[]>;
  events(source: Source, options: EventCriteria): Promise<QueueEvent[]>;

  /**
   * Waits until the server has responded to matching requests, and returns them. An action also matches its batch
   * version.
   *
   * @example await polyqueue.expectRequest('DeleteMessage', { queue: 'orders', outcome: 'failed' })
   */
  expectRequest(action: string, options?: RequestCriteria & Count): Promise<LoggedRequest[]>;
  expectRequest(options: RequestCriteria & Count): Promise<LoggedRequest[]>;

  /** Returns the matching requests so far, including rejected ones, oldest first. */
  requests(action?: string, options?: RequestCriteria): Promise<LoggedRequest[]>;
  requests(options: RequestCriteria): Promise<LoggedRequest[]>;

  /**
   * Waits until the queue has no visible, delayed or in-flight messages. Once any of an OCI queue's consumer groups has
   * been polled, groups that were never polled are ignored. The test reports a warning if no message ever reaches the
   * queue, or if the queue has dead letters that it never checks.
   */
  awaitIdle(queue: string, options?: Wait & InConsumerGroup): Promise<void>;

  /**
   * Invokes a Lambda handler with messages from an SQS queue, like an event source mapping. Rejects with CheckFailed if
   * the server cannot reach this process, for example from a container or another machine.
   *
   * Instead of a queue, you can name a template's function. The handler then gets that function's SQS and SNS events
   * with the template's settings, so `concurrency` and `allowLateCalls` are the only options. `process.env` has the
   * function's variables while the handler is loaded and while it runs, so different functions take turns. A handler
   * that outlasts the function's `Timeout` is not cut off, but causes a warning.
   *
   * The handler is a name such as 'src/billing.handler' (relative to the working directory), a loader, or a function.
   * With a name or a loader, it gets its own copy of the project's modules, as on AWS, and shares installed libraries.
   * So a spy on the test's copy of a module has no effect on it: list the module in `sharedModules`, or patch it in a
   * loader. A function shares the test's modules.
   *
   * The trigger stops when the test ends or you call `reset`. If you attach it outside a test, such as in beforeAll, it
   * lasts until the file's last test ends or you stop it.
   *
   * The handler can return a promise, or take a callback as its third parameter. As on AWS, any other return value is
   * ignored. Any error it throws or rejects with fails the batch rather than the test, and appears as the `reason` in
   * 'invokeFailed' events. But if it calls Polyqueue after its promise has settled, which AWS would not let it do, the
   * test fails: `reset` and `close` throw CheckFailed once they have cleaned up.
   *
   * @example await polyqueue.trigger('orders', handler, { batchSize: 5 })
   */
  trigger<Event = SqsEvent, Context = LambdaContext>(
    queueOrFunction: string,
    handler: string | HandlerLoader<Event, Context> | Handler<Event, Context>,
    options?: TriggerOptions,
  ): Promise<Trigger>;

  /**
   * Applies a fault to the next matching request. An action also matches its batch version. The test fails if the fault
   * never hits a request.
   *
   * @example await polyqueue.inject('DeleteMessage', { queue: 'orders', error: true })
   * @example await polyqueue.inject({ queue: 'orders', duplicate: true })
   */
  inject(action: string, options: FaultOptions): Promise<Fault>;
  inject(options: FaultOptions): Promise<Fault>;

  /**
   * Fails if a fault has not hit any request, or if a consumer has deleted the message of `advanceUntilDeadLettered`
   * too late. usePolyqueue calls this after each passing test.
   */
  verifyFaults(): Promise<void>;

  /** Returns the current time on the account's clock. */
  now(): Promise<Date>;

  /**
   * Moves the account's clock forward. The application's own timers are not affected. Resolves after everything that
   * was due by the new time has happened, with the number of messages that became visible or expired.
   */
  advance(by: Duration): Promise<{ now: string; visible: number; expired: number }>;

  /**
   * Moves the clock past the visibility timeout after each delivery, until a message is dead-lettered. Fails if the
   * message is deleted or no consumer receives it. The `wait` option applies to each delivery. If the consumer deletes
   * the message too late, the test fails, unless it expects that 'lateDelete' event.
   */
  advanceUntilDeadLettered(
    queue: string,
    options?: Wait &
      InConsumerGroup & {
        /** How long the consumer has to delete the message, in real time. Defaults to 1.5 seconds. */
        processingTime?: Duration;
      },
  ): Promise<{ deliveries: number; event: QueueEvent }>;

  /** Stops the clock. You can still advance it. */
  freeze(): Promise<void>;
  /** Restarts the clock from its current time. */
  resume(): Promise<void>;

  /**
   * Waits for in-flight messages, removes all messages and faults, and sets the clock to real time. Keeps
   * the queues and stops the test's triggers. Resolves to the number of messages that were still in flight when the
   * wait ended.
   */
  reset(): Promise<number>;

  /** Returns the latest events and requests, and a link to the console. A failed test prints this report. */
  report(): Promise<string>;

  /** Returns the warnings about the account and its handlers since the last reset. usePolyqueue prints them. */
  warnings(): Promise<string[]>;

  /** Deletes the account, or resets the default accounts. usePolyqueue calls this after the file's last test. */
  close(): void;
}

/** A queue, a topic, or a push endpoint such as a phone number. A plain string is a queue name. */
export type Source = string | { queue: string } | { topic: string } | { endpoint: string };

export type EventType =
  | 'sent'
  | 'deduplicated'
  | 'dropped'
  | 'received'
  | 'extended'
  | 'released'
  | 'deadLettered'
  | 'redriven'
  | 'deleted'
  | 'expired'
  | 'purged'
  | 'lateDelete'
  | 'lateExtension'
  | 'invokeFailed'
  | 'published'
  | 'skipped'
  | 'pushed'
  | 'pushFailed'
  | 'pushAbandoned'
  | 'confirmationFailed';

export interface Wait {
  /** How long to wait, up to 10 minutes. Defaults to POLYQUEUE_TIMEOUT, or 10 seconds. */
  wait?: Duration;
}

export interface InConsumerGroup {
  /** Limits the call to the OCI consumer group with this display name or OCID. */
  consumerGroup?: string;
}

export interface Count extends Wait {
  /** The minimum number of matches. Defaults to 1. */
  atLeast?: number;
  /**
   * The exact number of matches. Use it instead of `atLeast`. To catch extra matches, the check counts again after the
   * application has finished processing its messages. It fails if any are still unfinished after `settle`.
   */
  exactly?: number;
  /** How long `exactly` waits for unfinished messages. Defaults to 3 seconds. */
  settle?: Duration;
  /**
   * Lets `exactly` and `expectNone` pass even if messages are unfinished or nothing polls. A message is unfinished if
   * it was received but not deleted, is waiting to be pushed, or is visible or delayed in a queue that has been polled
   * or has a trigger.
   */
  allowPending?: boolean;
}

export interface NearMiss {
  /**
   * Lets a check for none pass even if a message only just misses the criteria: it has a similar name, such as order_id
   * for orderId, a value of another type, or one that differs only in case or separators.
   */
  allowNearMiss?: boolean;
}

/**
 * Unless you set `raw`, body criteria also match inside Base64 and inside envelopes such as the one SNS adds. JSON that
 * was serialized twice does not match.
 */
export interface EventCriteria extends InConsumerGroup {
  /**
   * Values in a JSON body, by dotted path, such as { orderId: '42', 'customer.emails.0': 'a@b.example' }. Types must
   * match, so 10 does not match '10'.
   */
  fields?: Record<string, unknown>;
  /**
   * Message attributes by name. A number matches an attribute of type Number, and a string matches any other type. OCI
   * attributes are untyped and match both.
   */
  attributes?: Record<string, string | number>;
  body?: string;
  bodyContains?: string;
  /** Compares fields, body and bodyContains only with the body as it was sent. */
  raw?: boolean;
  messageId?: string;
  /** The message group or OCI channel. */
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
  /** The message group or OCI channel. */
  messageGroup?: string;
  /** Absent if the message was sent before the server started. */
  body?: string;
  /** The body with Base64 and envelopes removed. */
  decodedBody?: string;
  attributes?: Record<string, string>;
  /** When the message becomes visible, in ISO 8601. */
  visibleAt?: string;
  /** The new timeout of an 'extended' event, in seconds. */
  visibilityTimeout?: number;
  receiveCount?: number;
  /** The address of the client that received the message. */
  client?: string;
  deadLetterQueue?: string;
  /**
   * Why a consumer group or subscription did not receive the message, why an invocation failed, or why a trigger's
   * filter deleted the message.
   */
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

/** Set one of `error`, `drop`, `duplicate` or `reorder`. You can add a `delay` to any of them, or use it alone. */
export interface FaultOptions extends InConsumerGroup {
  /** Limits the fault to this queue. By default, it applies to all queues. */
  queue?: string;
  /** Limits the fault to requests for this topic, such as Publish. Use it instead of queue. */
  topic?: string;
  /** An API error code, such as 'RequestThrottled', or true for an error that the SDKs do not retry. */
  error?: string | true;
  /** With an error, fails only this many entries in a batch. */
  entries?: number;
  /** How long to delay the request, in real time. */
  delay?: Duration;
  /** Closes the connection, before or after the request is executed. */
  drop?: 'before' | 'after-commit';
  /** Delivers a received message again, even if it has been deleted. */
  duplicate?: boolean;
  /** Delivers the next message after the one that follows it. */
  reorder?: boolean;
  /** The number of requests to hit. Defaults to 1. */
  times?: number;
  /** The chance of hitting each request, from 0 to 1. Use it instead of times. */
  probability?: number;
  /** The random seed for probability; the same seed selects the same requests. */
  seed?: number;
  /** How long the fault lasts, in real time. Defaults to 10 minutes. A reset also removes it. */
  expiresIn?: Duration;
}

export interface Fault {
  readonly id: string;
  /** Waits until the fault has hit `hits` requests (1 by default) and the server has finished handling them. */
  awaitHit(options?: Wait & { hits?: number }): Promise<void>;
  /** Removes the fault. */
  remove(): Promise<void>;
}

export interface TriggerOptions {
  /** The maximum number of messages per event. Defaults to 10. A larger batch requires a batching window. */
  batchSize?: number;
  /** How long to collect a batch, on the account's clock. Defaults to 0. */
  batchingWindowSeconds?: number;
  /** Lets the handler return `batchItemFailures`. Only those messages are retried. */
  reportBatchItemFailures?: boolean;
  /**
   * Patterns such as { body: { kind: ['order'] } }, as objects or JSON strings. A message that matches none is deleted.
   */
  filters?: readonly (object | string)[];
  /**
   * The maximum number of concurrent invocations. Defaults to 1, because concurrent invocations on Lambda never share
   * module variables.
   */
  concurrency?: number;
  /** Only warns if the handler calls Polyqueue after its promise has settled, instead of failing the test. */
  allowLateCalls?: boolean;
}

export type Handler<Event = SqsEvent, Context = LambdaContext> = (
  event: Event,
  context: Context,
  callback: (error?: unknown, result?: unknown) => void,
) => unknown;

export interface HandlerLoader<Event = SqsEvent, Context = LambdaContext> {
  /**
   * Imports the handler and returns it. Runs once, with the function's variables and its own copy of the project's
   * modules, which you can patch here. It has 45 seconds, which don't count against the function's `Timeout`.
   *
   * @example await polyqueue.trigger('Billing', { load: async () => (await import('./billing.ts')).handler })
   */
  load(): Handler<Event, Context> | Promise<Handler<Event, Context>>;
}

export interface Trigger {
  /** Stops the trigger before the test ends. Running invocations finish, and their results still apply. */
  stop(): Promise<void>;
}

/** Lambda's event for a batch of messages. Your handler can use the types from @types/aws-lambda instead. */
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

/** The context object passed to a handler, with the same properties as in Lambda's Node.js runtime. */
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
  /** Returns the milliseconds left of the template's `Timeout`, or else of 15 minutes, in real time. */
  getRemainingTimeInMillis(): number;
}
