import { Component, h } from './preact.module.js';
import { NO_OUTCOME, server } from './api.js';
import { isArchive } from './archive.js';
import { Action } from './change.js';
import { ask } from './dialog.js';
import { dismissButton, tags } from './elements.js';
import { count, messages, period } from './format.js';
import { pause } from './query.js';
import { ownerOf, redrivePath } from './recipients.js';
import { groupWords, stateNames } from './states.js';

const { div, input, label, progress, span } = tags;

/** The bulk actions, with their texts for one message and for several. */
const ACTIONS = {
  delete: {
    name: 'Delete',
    done: 'Deleted',
    doing: 'Deleting',
    isDangerous: true,
    meaning: (them, keptSeconds) =>
      keptSeconds > 0
        ? `The archive will keep ${them} for ${period(keptSeconds)}, unless you delete ${them} there too.`
        : 'This cannot be undone.',
  },
  release: {
    name: 'Release',
    done: 'Released',
    doing: 'Releasing',
    meaning: (them) =>
      `Consumers can receive ${them} immediately, even if another consumer is still processing ${them}.`,
  },
  redrive: {
    name: 'Redrive',
    done: 'Returned',
    doing: 'Returning',
    meaning: (them) => `The consumers there will be able to receive ${them} again.`,
  },
  replay: {
    name: 'Replay',
    done: 'Replayed',
    doing: 'Replaying',
    meaning: (them) => `The consumers here will get ${them} again, and nobody else will. The archive keeps ${them}.`,
  },
};

/** @param {Queue} queue */
function meaning(action, number, queue, isArchived) {
  if (action === 'delete' && isArchived) {
    return 'A message and its archived replays are deleted together. This cannot be undone.';
  }
  return action === 'release' && queue.fifo
    ? `All messages in flight in a ${groupWords(queue.api).one} are released together. Consumers can then receive` +
        ' them in order, even if another consumer is still processing them.'
    : ACTIONS[action].meaning(number === 1 ? 'it' : 'them', queue.archive.period);
}

export const actionName = (action) => ACTIONS[action].name;

/** Describes the result of a bulk action. */
export function outcome(action, { done, changed, withoutSource }, isArchived = false) {
  const reason =
    action === 'replay'
      ? 'had been replayed already or removed, would have broken a FIFO order, or had left the archive'
      : isArchived
        ? 'had already left the archive, or whose replay is still in a queue'
        : 'consumers had received, or that had been moved or deleted';
  return [
    `${ACTIONS[action].done} ${messages(done)}.`,
    changed > 0 && `Skipped ${count(changed)} that ${reason}.`,
    withoutSource > 0 && `Skipped ${count(withoutSource)} with no source queue to return to.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Each page takes the server up to a quarter of a second. */
const MAX_PAGES = 8;
/** The most messages that one request can name. */
const MAX_KEYS = 500;
const POLL_INTERVAL = 300;

/**
 * Warns before a redrive of messages that their consumer has already finished, although too late.
 *
 * @param criteria as the server names them
 * @param {string[]} [keys] limits it to these messages
 */
async function repeatWarning(api, criteria, keys) {
  if ((criteria.cause ?? 'lateDelete') !== 'lateDelete') {
    return undefined;
  }
  let found = 0;
  let after;
  let pages = 0;
  do {
    const page = await api.get('/messages', { ...criteria, cause: 'lateDelete', limit: 500, after });
    found += page.messages.filter(({ key }) => !keys || keys.includes(key)).length;
    after = page.next;
  } while (after && ++pages < MAX_PAGES);
  const some = `${after ? 'at least ' : ''}${messages(found)}`;
  return found > 0
    ? `A consumer has already finished ${some}, but too late. ${found === 1 ? 'It' : 'They'} may be processed again.`
    : after && 'There are too many dead letters to check whether a consumer has already finished some.';
}

/** @typedef {Pick<QueueProps, 'api' | 'queue' | 'group' | 'report'>} Place the list that messages are in */

/** @param {ConsumerGroup} group */
const disabledWarning = ({ enabled, deadLettersOf, displayName }) =>
  enabled || deadLettersOf ? '' : `${displayName} is disabled, so its consumers get nothing until you enable it.`;

/** Sorts archived messages by the fourth part of their keys, which is their order of sending. */
const bySending = (/** @type {Message} */ one, /** @type {Message} */ other) =>
  Number(BigInt(one.key.split('.')[3]) - BigInt(other.key.split('.')[3]));

/**
 * Says what to know before a redrive.
 *
 * @param {Omit<Place, 'report'>} place
 * @param criteria as the server names them
 * @param {string[]} [keys] limits it to these messages
 */
async function redriveWarning({ api, queue, group }, criteria, keys) {
  const disabled = group.deadLettersOf && disabledWarning(ownerOf(queue, group));
  return [disabled, await repeatWarning(api, criteria, keys)].filter(Boolean).join(' ');
}

/**
 * Builds the question for changing messages. Those that were received since they were shown are skipped, unless the
 * user has named them.
 *
 * @param {Place} place
 * @param {Message[]} chosen
 * @returns {import('./dialog.js').Asked}
 */
export function question(place, action, chosen, { isNamed = false } = {}) {
  const { api, queue, group, report } = place;
  const { name, isDangerous } = ACTIONS[action];
  const isArchived = chosen.some(({ archived }) => archived);
  const keys = (action === 'replay' ? chosen.toSorted(bySending) : chosen).map(({ key }) => key);
  const sources = [...new Set(chosen.map((each) => each.deadLetterSource).filter(Boolean))].join(' or ');
  const isRedrive = action === 'redrive';
  const inFlight = chosen.filter(({ state }) => state === 'inFlight').length;
  const mayBeHeld = (isNamed || inFlight > 0) && !isArchived && action !== 'release';
  const held =
    mayBeHeld && isRedrive && !isNamed
      ? `${skipped(action, inFlight, queue, {}, false)} `
      : mayBeHeld
        ? `A consumer may be working on ${keys.length === 1 ? 'it' : 'them'}. `
        : '';
  // Outside `run`, so that another attempt continues where the last one failed
  const result = { done: 0, changed: 0, withoutSource: 0 };
  let start = 0;
  return {
    title: `${name} ${messages(keys.length)}${isRedrive ? redrivePath(queue, group, sources || undefined) : ''}?`,
    text: held + meaning(action, keys.length, queue, isArchived),
    warning: action === 'replay' ? disabledWarning(group) : undefined,
    action: name,
    isDangerous,
    lookUp: isRedrive ? async () => ({ warning: await redriveWarning(place, { group: group.name }, keys) }) : undefined,
    run: async () => {
      for (; start < keys.length; start += MAX_KEYS) {
        const body = { action, messages: keys.slice(start, start + MAX_KEYS), evenIfReceived: isNamed };
        const part = await api.request('POST', '/actions', { group: group.name }, body);
        Object.keys(result).forEach((each) => (result[each] += part[each]));
      }
      report(outcome(action, result, isArchived));
    },
  };
}

/**
 * Has the server record which messages match now, and waits until it has them all.
 *
 * @param {Place} place
 * @param criteria as the server names them
 */
export async function select({ api, group }, criteria) {
  let selection = await api.request('POST', '/selections', { ...criteria, group: group.name }).catch((failure) => {
    // The server keeps no key for a selection, so another press makes a new one
    throw failure.message.endsWith(NO_OUTCOME) ? new Error('The answer was lost, so nothing is selected.') : failure;
  });
  for (let delay = 0; selection.status === 'selecting'; delay = POLL_INTERVAL) {
    await pause(delay);
    selection = await api.get(`/selections/${/** @type {'id'} */ (selection.id)}`);
  }
  if (selection.status !== 'selected') {
    throw new Error(`${selection.failure ?? 'The server could not record the selection. Try again'}.`);
  }
  return selection;
}

/**
 * Says why a task will skip messages.
 *
 * @param {Queue} queue
 * @param {boolean} wasSelected whether the user selected them earlier, so that they may have changed since
 */
function skipped(action, number, queue, criteria, wasSelected) {
  const [they, are, have] = number === 1 ? ['it', 'is', 'has'] : ['they', 'are', 'have'];
  const inFlight = stateNames(queue.api).inFlight.toLowerCase();
  if (!wasSelected && action !== 'replay') {
    const consumers = number === 1 ? 'its consumer' : 'their consumers';
    return `${messages(number)} ${are} ${inFlight}, and ${are} left to ${consumers}.`;
  }
  const reasons = isArchive(criteria)
    ? [
        action === 'replay' && 'an earlier replay is still in the queue, is a dead letter or was removed',
        action === 'replay' && queue.fifo && `a later replay is waiting in the same ${groupWords(queue.api).one}`,
        wasSelected && `${they} ${have} left the archive`,
      ]
    : [
        (action === 'redrive' || (action === 'delete' && criteria.state !== 'inFlight')) &&
          `${they} ${are} ${inFlight}`,
        `${they} ${have} been received or deleted since you selected ${number === 1 ? 'it' : 'them'}`,
      ];
  return `${messages(number)} will be skipped, because ${reasons.filter(Boolean).join(', or ')}.`;
}

/**
 * Counts all messages that match, asks, and then changes them in the background. A task changes nothing until it is
 * started. Messages that it leaves to their consumers count as `changed` from the beginning.
 *
 * @param {Place} place
 * @param criteria as the server names them
 * @param {string} what the criteria in words, such as " that are visible"
 * @param {Promise<Schemas['SelectionView']>} [selection] what matched them earlier. By default, what matches now
 */
export function actOnAll(place, action, criteria, what, selection) {
  const { api, queue, group, report } = place;
  const { name, isDangerous } = ACTIONS[action];
  const isRedrive = action === 'redrive';
  const isReplay = action === 'replay';
  const path = isRedrive ? redrivePath(queue, group, criteria.source) : '';
  const delays = action === 'release' && !criteria.state ? ' It also ends the delay of delayed messages.' : '';
  const lookUp = async (before) => {
    const warning =
      before?.warning ?? (isRedrive ? await redriveWarning(place, criteria) : isReplay ? disabledWarning(group) : '');
    const source = selection ? { selection: (await selection).id, except: criteria.except } : criteria;
    const { id, status, selected, changed, failure } = await (before
      ? api.get(`/tasks/${/** @type {'id'} */ (before.id)}`)
      : api.request('POST', '/tasks', { ...source, group: group.name }, { action, start: false }));
    const affected = selected - changed;
    const declined = () => api.request('DELETE', `/tasks/${id}`).catch(() => undefined); // or else it expires
    const start = async ({ perSecond }) => {
      await api.request('POST', `/tasks/${id}/start`, { perSecond: perSecond || undefined });
      report();
    };
    if (status === 'selecting') {
      return { id, warning, declined, isPartial: true, text: `Found ${messages(affected)} so far` };
    }
    if (status !== 'selected') {
      return { text: `Could not count the messages. ${failure ?? 'Try again'}.` };
    }
    const left = skipped(action, changed, queue, criteria, Boolean(selection));
    const spared = isReplay && !criteria.outcome ? ', except those that were removed in the console' : '';
    const scope = `${selection ? 'selected ' : ''}messages${what || ' in the queue'}${spared}`;
    const applies = changed > 0 ? `${left} This applies to all other ${scope}.` : `This applies to all ${scope}.`;
    const nothing = changed > 0 ? left : `There are no messages${what}${spared}.`;
    return {
      warning,
      declined,
      title: `${name} ${messages(affected)}${path}?`,
      text: affected > 0 ? `${applies} ${meaning(action, affected, queue, isArchive(criteria))}${delays}` : nothing,
      run: affected > 0 ? start : undefined,
    };
  };
  const details =
    (isRedrive || isReplay) &&
    label('Maximum messages per second', input({ name: 'perSecond', type: 'number', min: 1, placeholder: 'No limit' }));
  ask({ title: 'Counting…', action: name, isDangerous, details, lookUp });
}

/** @typedef {{ isHidden?: boolean }} TaskNoticeState */

/**
 * Shows the progress and the result of a background task.
 *
 * @extends {Component<Pick<QueueProps, 'api'> & { task: Schemas['TaskView'] }, TaskNoticeState>}
 */
export class TaskNotice extends Component {
  /** @type {TaskNoticeState} */
  state = {};

  render() {
    const { api, task } = this.props;
    const { isHidden } = this.state;
    const { id, action, status, selected, done, changed, withoutSource } = task;
    const { doing } = ACTIONS[action];
    const isRunning = status === 'running';
    const handled = done + changed + withoutSource;
    const stopped = status === 'completed' ? '' : ` Stopped with ${count(selected - handled)} remaining.`;
    const wasDeclined = status === 'cancelled' && handled === changed;
    if (
      isHidden ||
      wasDeclined ||
      !['running', 'completed', 'cancelled', 'failed'].includes(status) ||
      selected === 0
    ) {
      return null;
    }
    return div(
      { class: 'notice', role: 'status' },
      isRunning && progress({ value: handled, max: selected, 'aria-label': doing }),
      span(
        isRunning
          ? `${doing} messages: ${count(done)} of ${count(selected - changed - withoutSource)}`
          : outcome(action, task, task.archived) + stopped,
      ),
      isRunning
        ? !server.readOnly && h(Action, { label: 'Stop', run: () => api.request('DELETE', `/tasks/${id}`) })
        : dismissButton(() => this.setState({ isHidden: true })),
    );
  }
}
