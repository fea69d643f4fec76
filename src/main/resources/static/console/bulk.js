import { Component, h } from './preact.module.js';
import { NO_OUTCOME, server } from './api.js';
import { Action } from './change.js';
import { ask } from './dialog.js';
import { dismissButton, tags } from './elements.js';
import { count, messages } from './format.js';
import { wording } from './preview.js';
import { pause } from './query.js';

const { div, input, label, progress, span } = tags;

const ACTIONS = {
  delete: { name: 'Delete', done: 'Deleted', doing: 'Deleting', isDangerous: true },
  erase: { name: 'Erase', done: 'Erased', doing: 'Erasing' },
  release: { name: 'Release', done: 'Released', doing: 'Releasing' },
  redrive: { name: 'Redrive', done: 'Returned', doing: 'Returning' },
  replay: { name: 'Replay', done: 'Replayed', doing: 'Replaying' },
};

export const actionName = (action) => ACTIONS[action].name;

/** Describes the result of a bulk action. */
const outcome = (action, { done, reasons }) => [`${ACTIONS[action].done} ${messages(done)}.`, ...reasons].join(' ');

const POLL_INTERVAL = 300;

/** @typedef {Pick<QueueProps, 'api' | 'queue' | 'group' | 'report'>} Place the list that messages are in */

/**
 * Builds the question for changing messages. Those that were received since they were shown are skipped, unless the
 * user has named them.
 *
 * @param {Place} place
 * @param {Message[]} chosen
 * @returns {import('./dialog.js').Asked}
 */
export function question({ api, group, report }, action, chosen, { isNamed = false } = {}) {
  const { name, isDangerous } = ACTIONS[action];
  const body = { action, messages: chosen.map(({ key }) => key), evenIfReceived: isNamed };
  const run = async () => {
    report(outcome(action, await api.request('POST', '/actions', { group: group.name }, body)));
  };
  const lookUp = async () => {
    const preview = await api.preview('actions', { group: group.name }, body);
    return { ...wording(preview), run: preview.messages > 0 ? run : undefined };
  };
  return { title: 'Counting…', action: name, isDangerous, lookUp, run };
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
 * Shows the server's preview for all messages that match, and then has it change those in the background.
 *
 * @param {Place} place
 * @param criteria as the server names them
 * @param {string} what the criteria in words, such as " that are visible"
 * @param {Promise<Schemas['SelectionView']>} [selection] what matched them earlier. By default, what matches now
 */
export function actOnAll({ api, group, report }, action, criteria, what, selection) {
  const { name, isDangerous } = ACTIONS[action];
  const filter = selection ? { except: criteria.except } : { ...criteria, group: undefined };
  const scope = `This applies to all ${selection ? 'selected ' : ''}messages${what || ' in the queue'}.`;
  const lookUp = async (before, skipReplayed, choose) => {
    const body = { action, filter, selection: (await selection)?.id, skipReplayed };
    const preview = await (before
      ? api.get(`/previews/tasks/${/** @type {'id'} */ (before.id)}`)
      : api.preview('tasks', { group: group.name }, body));
    const { id, status, messages: taken, warnings } = preview;
    const start = async ({ perSecond }) => {
      await api.request('POST', `/tasks/${id}/start`, { perSecond: perSecond || undefined });
      report();
    };
    const onChange = () => choose(!skipReplayed);
    return {
      ...wording(preview, scope),
      id,
      isPartial: status === 'counting',
      option:
        action === 'replay' &&
        (skipReplayed || warnings.some(({ kind }) => kind === 'replayed')) &&
        label({ class: 'check' }, input({ type: 'checkbox', checked: skipReplayed, onChange }), 'Send only the rest'),
      declined: () => api.request('DELETE', `/previews/tasks/${id}`).catch(() => undefined), // or else it expires
      run: taken > 0 ? start : undefined,
    };
  };
  const details =
    ['redrive', 'replay'].includes(action) &&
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
          : outcome(action, task) + stopped,
      ),
      task.resumable &&
        !server.readOnly &&
        h(Action, { label: 'Continue', run: () => api.request('POST', `/tasks/${id}/start`) }),
      isRunning
        ? !server.readOnly && h(Action, { label: 'Stop', run: () => api.request('DELETE', `/tasks/${id}`) })
        : dismissButton(() => this.setState({ isHidden: true })),
    );
  }
}
