/** Events and requests in words, the same wherever they are shown. */

import { mark, tags } from './elements.js';
import { count, messages } from './format.js';
import { address } from './route.js';

const { code, p, span, time } = tags;

/** @typedef {Schemas['TailEntry']} Entry */

/** The name of each type of event, and the state that it leads to. */
const EVENTS = {
  sent: ['Sent', 'visible'],
  deduplicated: ['Deduplicated', 'gone'],
  dropped: ['Dropped', 'dead'],
  received: ['Received', 'inFlight'],
  extended: ['Timeout changed', 'inFlight'],
  released: ['Released', 'visible'],
  lateDelete: ['Late delete', 'dead'],
  lateExtension: ['Late extension', 'dead'],
  invokeFailed: ['Function failed', 'dead'],
  deadLettered: ['Dead-lettered', 'dead'],
  redriven: ['Redriven', 'gone'],
  deleted: ['Deleted', 'done'],
  expired: ['Expired', 'dead'],
  purged: ['Purged', 'gone'],
  published: ['Published', 'visible'],
  skipped: ['Skipped', 'gone'],
  pushed: ['Delivered', 'done'],
  pushFailed: ['Attempt failed', 'dead'],
  pushAbandoned: ['Failed', 'dead'],
  confirmationFailed: ['Confirmation failed', 'dead'],
};

const TIME = new Intl.DateTimeFormat(undefined, {
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
  fractionalSecondDigits: 3,
  hourCycle: 'h23',
});

/** A time of day to the millisecond, with its date when pointed at. */
export function moment(date) {
  return time({ datetime: date, title: new Date(date).toLocaleString() }, TIME.format(new Date(date)));
}

/**
 * Identifies an entry. Repeated empty receives keep theirs, and the messages of a purge share a number.
 *
 * @param {Entry} entry
 */
export function keyOf({ number, event, request, messageId }) {
  return event?.type === 'purged' ? `${number}.${messageId}` : String(request?.firstNumber ?? number);
}

/**
 * Shows the name and the mark of an event.
 *
 * @param {Schemas['EventView']} event
 */
export function eventName({ type, receiveCount, attempt, reason }) {
  const [name, state] = EVENTS[type === 'pushed' && reason ? 'skipped' : type]; // SMS and email are never sent
  const times =
    type === 'received'
      ? receiveCount > 1 && ` ×${count(receiveCount)}`
      : attempt > 1 && ` on attempt ${count(attempt)}`;
  return span(
    { class: `happening ${state}` },
    mark(state),
    type === 'pushFailed' && times
      ? `Attempt ${count(attempt)} failed`
      : [name, times && span({ class: 'times' }, times)],
  );
}

/**
 * Names the queue or topic of an entry, with its consumer group or subscription.
 *
 * @param {Schemas['EventView'] | Schemas['RequestView']} source
 */
export function sourceName(source) {
  const part =
    'type' in source &&
    !source.parentQueue &&
    (source.subscriptionName ?? (source.consumerGroup === PRIMARY ? undefined : source.consumerGroup));
  return [
    source.queue ?? source.topic ?? ('type' in source ? source.endpoint : undefined),
    part && span({ class: 'note' }, ` › ${part}`),
  ];
}

/** Names a consumer group's dead-letter queue as the server does. */
export const deadLetterQueueName = (group) => `${group === PRIMARY ? 'primary' : group}-dlq`;

/** OCI Queue's default name for the primary consumer group. */
const PRIMARY = 'Primary Consumer Group';

/** @param {Schemas['RequestView']} request */
export function isEmptyReceive({ outcome, entries }) {
  return outcome === 'succeeded' && entries === 0;
}

/**
 * Shows the outcome of a request.
 *
 * @param {Schemas['RequestView']} request
 */
export function result(request) {
  const { outcome, status, error, entries, failedEntries, count: times } = request;
  if (outcome === 'dropped') {
    return 'No response';
  }
  if (outcome === 'failed') {
    return failedEntries && status < 400
      ? `${count(failedEntries)} of ${count(entries)} entries failed: ${error}`
      : `${status} ${error ?? ''}`;
  }
  if (isEmptyReceive(request)) {
    return times > 1 ? `No messages (${count(times)} times)` : 'No messages';
  }
  return entries === undefined ? String(status) : `${status} · ${messages(entries)}`;
}

/**
 * Returns the address of a message's history, with the given event open.
 *
 * @param {Entry} entry
 */
export function addressInTail(entry) {
  return address({ screen: 'tail', filters: { value: entry.messageId, event: keyOf(entry) } });
}

/** Explains how to turn on the message history. */
export function howToRemember() {
  return p(
    'The server records message and request history only when the test tools are on. To turn them on, set ',
    code('POLYQUEUE_TEST_TOOLS=true'),
    '.',
  );
}
