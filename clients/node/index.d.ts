/**
 * Gives the tests of a file an account on a Polyqueue server. Call it once, at the top of the file, under Jest, Vitest or
 * node:test.
 *
 * When it returns, the server is running and the AWS_* variables point at the account, so load the application after it. After
 * each test, it fails the test if a fault has hit nothing, or adds the latest events and requests to a failure, and resets the
 * account. After the file, it deletes the account and restores the variables. It raises the runner's timeout to a minute.
 *
 * From the import of this package until the call, and after the file, AWS SDKs have dummy keys, and SQS, SNS and STS an endpoint
 * that nobody answers.
 */
export function usePolyqueue(options?: AccountOptions): Polyqueue;

/** Creates an account for concurrent tests and other runners, and sets no hooks or variables. Close it when you are done. */
export function createAccount(options?: AccountOptions): Polyqueue;

/** A check has failed. The message says what happened instead, and links to the console. */
export class CheckFailed extends Error {}

/** With a unit, such as '300ms', '30s', '15m', '14d' or 'PT15M'. */
export type Duration = string;

export interface AccountOptions {
  /** A file that declares queues: a path relative to the working directory, or a file URL. */
  queues?: string | { readonly href: string };
  /** The accounts of all credentials that name no account, for an application whose credentials cannot be changed. */
  account?: 'default';
  /** How long a reset waits for messages in flight: by default POLYQUEUE_RESET_TIMEOUT, or else 3 seconds. */
  resetTimeout?: Duration;
  /** The server, with name:password@ of an operator if it has logins. By default POLYQUEUE_URL; without that, one is started. */
  url?: string;
}

/**
 * An account on a Polyqueue server.
 *
 * No check receives or changes a message. Checks see what has happened since the last reset, and reject with CheckFailed. A
 * wrong call rejects with a TypeError.
 */
export interface Polyqueue {
  /** Twelve digits, or 'default'. */
  readonly account: string;
  /** The URL for the clients of all three APIs. */
  readonly endpoint: string;
  readonly region: string;
  /** For SQS, SNS and MNS. */
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** For OCI. */
  readonly tenancyId: string;
  /** The variables that point SQS, SNS and STS at this account and hide the user's own credentials. */
  readonly environment: Record<string, string>;
  /** The same as options: new SQSClient(polyqueue.aws) */
  readonly aws: { endpoint: string; region: string; credentials: { accessKeyId: string; secretAccessKey: string } };

  /** Returns the URL of an SQS queue that exists. */
  queueUrl(name: string): string;
  /** Returns the OCID of an OCI queue that exists. */
  queueId(name: string): string;

  /**
   * Waits until something has happened, and returns the events. The type is 'sent' by default, or 'published' for a topic.
   * @example await polyqueue.expect('invoices', 'sent', { fields: { orderId: '42' }, exactly: 1 })
   */
  expect(source: Source, type?: EventType, options?: EventCriteria & Count): Promise<QueueEvent[]>;
  expect(source: Source, options: EventCriteria & Count): Promise<QueueEvent[]>;

  /** Checks that something, by default a send, has not happened by the time the account is quiet. */
  expectNone(source: Source, type?: EventType, options?: EventCriteria & Pick<Count, 'settle'>): Promise<void>;
  expectNone(source: Source, options: EventCriteria & Pick<Count, 'settle'>): Promise<void>;

  /** Returns what has happened so far, oldest first. */
  events(source?: Source, type?: EventType, options?: EventCriteria): Promise<QueueEvent[]>;
  events(source: Source, options: EventCriteria): Promise<QueueEvent[]>;

  /**
   * Waits until requests have been answered, and returns them. An action covers its batch form.
   * @example await polyqueue.expectRequest('DeleteMessage', { queue: 'orders', outcome: 'failed' })
   */
  expectRequest(action: string, options?: RequestCriteria & Count): Promise<LoggedRequest[]>;
  expectRequest(options: RequestCriteria & Count): Promise<LoggedRequest[]>;

  /** Returns the requests so far, refused ones too, oldest first. */
  requests(action?: string, options?: RequestCriteria): Promise<LoggedRequest[]>;
  requests(options: RequestCriteria): Promise<LoggedRequest[]>;

  /** Waits until no message of a queue is visible, delayed or in flight. */
  awaitIdle(queue: string, options?: Wait): Promise<void>;

  /**
   * Makes the next matching request go wrong. An action covers its batch form. The test fails if the fault hits nothing.
   * @example await polyqueue.inject('DeleteMessage', { queue: 'orders', error: true })
   * @example await polyqueue.inject({ queue: 'orders', duplicate: true })
   */
  inject(action: string, options: FaultOptions): Promise<Fault>;
  inject(options: FaultOptions): Promise<Fault>;

  /** Fails if a fault has hit no request. usePolyqueue calls this after a test that has not failed. */
  verifyFaults(): Promise<void>;

  /** Returns the time of the account. */
  now(): Promise<Date>;

  /**
   * Moves the server's clock for this account, but no timer of the application. Resolves when everything that is due by then
   * has happened, with the numbers of messages that became visible and have expired.
   */
  advance(by: Duration): Promise<{ now: string; visible: number; expired: number }>;

  /**
   * Lets one visibility timeout after the other pass, each after a delivery, until a message is dead-lettered. Fails if the
   * message is deleted or nobody receives it. The option wait applies to each delivery.
   */
  advanceUntilDeadLettered(
    queue: string,
    options?: Wait & {
      /** Of an OCI queue. */
      consumerGroup?: string;
      /** The real time that the consumer gets to delete the message, 1.5 seconds by default. */
      processingTime?: Duration;
    },
  ): Promise<{ deliveries: number; event: QueueEvent }>;

  /** Stops the clock. It can still be advanced. */
  freeze(): Promise<void>;
  /** Lets the clock continue from the time that it shows. */
  resume(): Promise<void>;

  /** Saves all queues, topics and messages, until the next reset. */
  snapshot(name: string): Promise<void>;
  /** Returns to a snapshot. Clients stay connected. */
  restore(name: string): Promise<void>;

  /**
   * Waits until no message is in flight, removes messages, faults and snapshots, and returns to real time. Queues stay.
   * Resolves to the number of messages that were still in flight when it gave up waiting.
   */
  reset(): Promise<number>;

  /** Returns the latest events and requests, and a link to the console. A failed test shows this. */
  report(): Promise<string>;

  /** Deletes the account, or resets the default accounts. usePolyqueue calls this after the file. */
  close(): void;
}

/** The name of a queue, or a topic. */
export type Source = string | { queue: string } | { topic: string };

export type EventType =
  | 'sent' | 'deduplicated' | 'dropped' | 'received' | 'extended' | 'released'
  | 'deadLettered' | 'redriven' | 'deleted' | 'expired' | 'purged'
  | 'published' | 'skipped' | 'pushed' | 'pushFailed' | 'pushAbandoned' | 'confirmationFailed';

export interface Wait {
  /** The longest time to wait: by default POLYQUEUE_TIMEOUT, or else 10 seconds. */
  wait?: Duration;
}

export interface Count extends Wait {
  /** How many there must be, 1 by default. */
  atLeast?: number;
  /** Instead, counts when the account has become quiet, so that one too many is noticed. */
  exactly?: number;
  /** How long exactly waits for the account to become quiet, 3 seconds by default. */
  settle?: Duration;
}

/** Bodies also match inside Base64 and envelopes. */
export interface EventCriteria {
  /** Values in a JSON body by path, such as { orderId: '42', 'customer.emails.0': 'a@b.example' }. */
  fields?: Record<string, unknown>;
  attributes?: Record<string, string | number>;
  body?: string;
  bodyContains?: string;
  messageId?: string;
  messageGroup?: string;
  consumerGroup?: string;
  /** Its name, its ARN, its endpoint or the name of its queue. */
  subscription?: string;
  /** Only what came after the event or request with this number. */
  after?: number;
}

/** Something that has happened to a message. */
export interface QueueEvent {
  number: number;
  type: EventType;
  /** By the clock of the account, in ISO 8601. */
  time: string;
  account: string;
  api: string;
  /** Absent in the events of topics. */
  queue?: string;
  consumerGroup?: string;
  topic?: string;
  subscription?: string;
  /** The queue or the URL of the subscription. */
  endpoint?: string;
  messageId?: string;
  messageGroup?: string;
  /** Absent if the message was sent before the server's start. */
  body?: string;
  /** What is inside Base64 or an envelope. */
  decodedBody?: string;
  attributes?: Record<string, string>;
  visibleAt?: string;
  receiveCount?: number;
  /** The address of the client that received the message. */
  client?: string;
  deadLetterQueue?: string;
  /** Why a subscription did not get the message. */
  reason?: string;
}

/** A request has also failed if only some entries of its batch have. */
export type Outcome = 'succeeded' | 'failed' | 'dropped';

export interface RequestCriteria {
  queue?: string;
  topic?: string;
  outcome?: Outcome;
  /** The code of an error. */
  error?: string;
  /** Only requests that this fault has hit. */
  fault?: Fault;
  /** Only what came after the event or request with this number. */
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
  topic?: string;
  caller: string;
  status?: number;
  outcome: Outcome;
  error?: string;
  errorMessage?: string;
  /** The ID of the fault that has hit it. */
  fault?: string;
  entries?: number;
  failedEntries?: number;
  durationMillis: number;
}

/** One of error, drop, duplicate and reorder, a delay, or both. */
export interface FaultOptions {
  /** By default, all. */
  queue?: string;
  /** Instead of a queue. It hits requests such as Publish. */
  topic?: string;
  /** A code of the API, such as 'RequestThrottled', or true for one that its SDKs do not retry. */
  error?: string | true;
  /** With an error, fails only that many entries of a batch. */
  entries?: number;
  /** Makes the request take longer. */
  delay?: Duration;
  /** Closes the connection before the work is done, or after it. */
  drop?: 'before' | 'after-commit';
  /** Delivers a received message again, even if it is deleted. */
  duplicate?: boolean;
  /** Delivers the next message after the one that follows it. */
  reorder?: boolean;
  /** How many requests it hits, 1 by default. */
  times?: number;
  /** Instead of times, from 0 to 1. */
  probability?: number;
  /** Selects the same requests each time. */
  seed?: number;
  /** 10 minutes by default. A reset ends it too. */
  expiresIn?: Duration;
}

export interface Fault {
  readonly id: string;
  /** Waits until the fault has hit that many requests, 1 by default, and they have been answered. */
  awaitHit(options?: Wait & { hits?: number }): Promise<void>;
  /** Ends the fault. */
  remove(): Promise<void>;
}
