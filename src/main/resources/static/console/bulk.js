import { Component, createRef, h } from './preact.module.js';
import { Live, server } from './api.js';
import { ask, showDialog } from './dialog.js';
import { tags } from './elements.js';
import { count, messages } from './format.js';
import { redrivePath } from './recipients.js';

const { button, dialog, div, form, h2, input, label, p, progress, span } = tags;

/** The bulk actions, with their texts for one message and for several. */
const ACTIONS = {
  delete: {
    name: 'Delete',
    done: 'Deleted',
    doing: 'Deleting',
    isDangerous: true,
    meaning: () => 'This cannot be undone.',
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
};

const meaning = (action, number) => ACTIONS[action].meaning(number === 1 ? 'it' : 'them');

export const actionName = (action) => ACTIONS[action].name;

/** Describes the result of a bulk action. */
export function outcome(action, { done, changed, withoutSource }) {
  return [
    `${ACTIONS[action].done} ${messages(done)}.`,
    changed > 0 && `Skipped ${count(changed)} that had been received, moved or deleted in the meantime.`,
    withoutSource > 0 && `Skipped ${count(withoutSource)} with no source queue to return to.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Asks whether to return dead letters, and names their recipients. */
export const redriveQuestion = (queue, number, group, source) => ({
  title: `Redrive ${messages(number)}${redrivePath(queue, group, source)}?`,
});

/** Each page takes the server up to a quarter of a second. */
const MAX_PAGES = 8;

/**
 * Warns before a redrive of messages that their consumer has already finished, although too late.
 *
 * @param criteria as the server names them
 * @param {string[]} [keys] limits it to these messages
 */
export async function repeatWarning(api, criteria, keys) {
  if (!server.testTools || (criteria.cause ?? 'lateDelete') !== 'lateDelete') {
    return undefined;
  }
  let found = 0;
  let after;
  let pages = 0;
  try {
    do {
      const page = await api.get('/messages', { ...criteria, cause: 'lateDelete', limit: 500, after });
      found += page.messages.filter(({ key }) => !keys || keys.includes(key)).length;
      after = page.next;
    } while (after && ++pages < MAX_PAGES);
  } catch (failure) {
    return `Could not check whether a consumer has already finished any of them. ${failure.message}`;
  }
  const some = `${after ? 'at least ' : ''}${messages(found)}`;
  return found > 0
    ? `A consumer has already finished ${some}, but too late. ${found === 1 ? 'It' : 'They'} may be processed again.`
    : after && 'There are too many dead letters to check whether a consumer has already finished some.';
}

/**
 * Asks, and then changes messages as they are shown: those that have changed since are left alone.
 *
 * @param done receives a description of the result
 * @param question overrides the texts of the confirmation dialog
 */
export async function act(api, group, action, keys, done, question) {
  const { name, isDangerous } = ACTIONS[action];
  ask({
    title: `${name} ${messages(keys.length)}?`,
    text: meaning(action, keys.length),
    warning: action === 'redrive' ? await repeatWarning(api, { group }, keys) : undefined,
    action: name,
    isDangerous,
    ...question,
    run: async () => {
      const result = { done: 0, changed: 0, withoutSource: 0 };
      for (let start = 0; start < keys.length; start += 500) {
        const part = await api.request(
          'POST',
          '/actions',
          { group },
          { action, messages: keys.slice(start, start + 500) },
        );
        Object.keys(result).forEach((each) => {
          result[each] += part[each];
        });
      }
      done(outcome(action, result));
    },
  });
}

/**
 * Counts all messages that match, asks, and then changes them in the background.
 *
 * @param criteria as the server names them
 * @param what the criteria in words, such as "that are visible"
 * @param started called when it has begun
 * @param path names the recipients, if the action is a redrive
 */
export function actOnAll(api, action, criteria, what, started, path) {
  showDialog((close) => h(AllQuestion, { api, action, criteria, what, started, path, close }));
}

/**
 * @typedef {{
 *   perSecond: string,
 *   task?: Schemas['TaskView'],
 *   warning?: string,
 *   failure?: string,
 *   isStarted?: boolean,
 * }} AllQuestionState
 */

/**
 * @extends {Component<{
 *   api: QueueProps['api'],
 *   action: string,
 *   criteria: object,
 *   what: string,
 *   path: string,
 *   started: () => void,
 *   close: () => void,
 * }, AllQuestionState>}
 */
class AllQuestion extends Component {
  /** @type {AllQuestionState} */
  state = { perSecond: '' };
  dialog = createRef();

  async componentDidMount() {
    this.dialog.current.showModal();
    this.select();
  }

  /** A task that is not started changes nothing. With another rate, it must be another one. */
  async select() {
    const { api, action, criteria } = this.props;
    try {
      this.setState({ warning: action === 'redrive' ? await repeatWarning(api, criteria) : undefined });
      const task = await api.request('POST', '/tasks', criteria, { action, start: false });
      this.setState({ task });
      this.live = new Live(async () => {
        const current = await api.get(`/tasks/${task.id}`);
        this.setState({ task: current });
        current.status === 'selecting' || this.live?.stop();
      }, 300);
    } catch (failure) {
      this.setState({ failure: failure.message });
    }
  }

  componentWillUnmount() {
    this.live?.stop();
  }

  cancel = () => {
    const { api, close } = this.props;
    const { task, isStarted } = this.state;
    task && !isStarted && api.request('DELETE', `/tasks/${task.id}`).catch(() => undefined);
    close();
  };

  start = async (event) => {
    event.preventDefault();
    const { api, started } = this.props;
    const { task, perSecond } = this.state;
    this.setState({ isStarted: true });
    try {
      await api.request('POST', `/tasks/${task.id}/start`, { perSecond });
      this.props.close();
      started();
    } catch (failure) {
      this.setState({ isStarted: false, failure: failure.message });
    }
  };

  render() {
    const { action, what } = this.props;
    const path = action === 'redrive' ? this.props.path : '';
    const { task, warning, failure, isStarted, perSecond } = this.state;
    const { name, isDangerous } = ACTIONS[action];
    const isCounted = task?.status === 'selected';
    const total = task?.selected ?? 0;
    return dialog(
      { ref: this.dialog, onClose: this.cancel, 'aria-labelledby': 'question' },
      form(
        { onSubmit: this.start },
        h2({ id: 'question' }, isCounted ? `${name} ${messages(total)}${path}?` : 'Counting…'),
        p(
          { role: 'status' },
          isCounted
            ? total > 0
              ? `This applies to all messages${what || ' in the queue'}. ${meaning(action, total)}`
              : `There are no messages${what}.`
            : `Found ${messages(total)} so far`,
        ),
        warning && p({ class: 'alarm' }, warning),
        action === 'redrive' &&
          label(
            'Maximum messages per second',
            input({
              type: 'number',
              min: 1,
              placeholder: 'No limit',
              value: perSecond,
              onInput: (event) => this.setState({ perSecond: event.target.value }),
            }),
          ),
        (failure || task?.status === 'failed') &&
          p({ class: 'alarm', role: 'alert' }, failure ?? 'Could not count the messages. Try again.'),
        p(
          { class: 'actions' },
          button({ type: 'button', onClick: this.cancel }, 'Cancel'),
          button(
            {
              type: 'submit',
              class: `main ${isDangerous ? 'danger' : ''}`,
              disabled: !isCounted || total === 0 || isStarted,
            },
            name,
          ),
        ),
      ),
    );
  }
}

/** @typedef {{ isHidden?: boolean }} TaskNoticeState */

/**
 * Shows the progress and the result of a background task.
 *
 * @extends {Component<Pick<QueueProps, 'api' | 'refresh'> & { task: Schemas['TaskView'] }, TaskNoticeState>}
 */
export class TaskNotice extends Component {
  /** @type {TaskNoticeState} */
  state = {};

  render() {
    const { api, task, refresh } = this.props;
    const { isHidden } = this.state;
    const { id, action, status, selected, done, changed, withoutSource } = task;
    const { doing } = ACTIONS[action];
    const isRunning = status === 'running';
    const handled = done + changed + withoutSource;
    const stopped = status === 'completed' ? '' : ` Stopped with ${count(selected - handled)} remaining.`;
    const wasDeclined = status === 'cancelled' && handled === 0;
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
      span(isRunning ? `${doing} messages: ${count(handled)} of ${count(selected)}` : outcome(action, task) + stopped),
      isRunning
        ? button({ type: 'button', onClick: () => api.request('DELETE', `/tasks/${id}`).then(refresh) }, 'Stop')
        : button(
            {
              type: 'button',
              class: 'quiet',
              'aria-label': 'Dismiss',
              title: 'Dismiss',
              onClick: () => this.setState({ isHidden: true }),
            },
            '×',
          ),
    );
  }
}
