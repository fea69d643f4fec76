import { tags } from './elements.js';

const { fieldset, input, label, legend, p } = tags;

/** @param {Queue} queue */
const consumerGroups = ({ groups }) => groups.filter((group) => !group.deadLettersOf);

/**
 * Returns the consumer group that a dead-letter group belongs to, or else the group itself.
 *
 * @param {Queue} queue
 * @param {ConsumerGroup} group
 */
export const ownerOf = ({ groups }, group) => groups.find(({ name }) => name === group.deadLettersOf) ?? group;

/**
 * Whether a queue or its selected group is known to hold dead letters that can be returned.
 *
 * @param {Queue} queue
 * @param {ConsumerGroup} group
 * @param {Message[]} shown they name their source even after its redrive policy is removed
 */
export const canRedrive = (queue, group, shown) =>
  queue.sources.length > 0 || Boolean(group.deadLettersOf) || shown.some((message) => message.deadLetterSource);

/**
 * Names who gets a group's repaired messages: its consumer group or, if there is only one, the queue.
 *
 * @param {Queue} queue
 * @param {ConsumerGroup} group
 */
export const recipientName = (queue, group) =>
  consumerGroups(queue).length > 1 ? ownerOf(queue, group).displayName : queue.name;

/**
 * Names the recipients of a form, and offers a choice if the queue has several consumer groups.
 *
 * @param {Queue} queue
 * @param {ConsumerGroup} group
 * @param {boolean} isDirected whether only the group gets the messages, without filters or forwarding
 * @param {(isDirected: boolean) => void} [choose] absent if there is no choice
 */
export function recipients(queue, group, isDirected, choose) {
  const groups = consumerGroups(queue);
  if (groups.length === 1) {
    return queueRecipients(isDirected ? [queue.name] : [queue.moveTo ?? queue.name, queue.copyTo]);
  }
  const enabled = groups.filter((each) => each.enabled).map((each) => each.displayName);
  const choice = (value, title) =>
    label(
      { class: 'check' },
      input({
        type: 'radio',
        name: 'recipients',
        checked: isDirected === value,
        onChange: () => choose?.(value),
      }),
      title,
    );
  return fieldset(
    { class: 'destination recipients' },
    legend('Recipients'),
    choice(true, `Only ${recipientName(queue, group)}${ownerOf(queue, group).enabled ? '' : ' (disabled)'}`),
    choose && choice(false, `Every group whose filter matches (${enabled.join(', ') || 'none is enabled'})`),
  );
}

/** @param {(string | undefined)[]} names */
export const queueRecipients = (names) =>
  p({ class: 'note recipients' }, `Recipients: the consumers of ${names.filter(Boolean).join(' and ')}`);
