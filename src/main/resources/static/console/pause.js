import { Component, h } from './preact.module.js';
import { server } from './api.js';
import { Action } from './change.js';
import { ask } from './dialog.js';
import { tags, when } from './elements.js';
import { messages, period } from './format.js';
import { ONCE, Query } from './query.js';

const { div, input, label, p, span } = tags;

/** @typedef {Pick<QueueProps, 'api' | 'queue' | 'clock'>} Place */
/** @typedef {Schemas['PauseView']} Pause */

/**
 * The pauses that hold back a group. A queue's pause leaves out its dead letters.
 *
 * @param {Queue} queue
 * @param {ConsumerGroup} group
 */
export function pausesOf({ pauses }, { name, deadLettersOf }) {
  return pauses.filter(({ group }) => (group ? group === name : !deadLettersOf));
}

/**
 * A badge for a queue or a group, if any of the pauses is in force.
 *
 * @param {Pause[]} pauses
 * @param {boolean} [isQueue] whether it stands beside a queue's name, which a group's pause does not wholly cover
 */
export function pausedBadge(pauses, isQueue = false) {
  const isPartly = isQueue && pauses.every(({ group }) => group);
  return pauses.length > 0 && span({ class: 'tag warn paused' }, isPartly ? 'Partly paused' : 'Paused');
}

/**
 * Says what is paused and for how long, with a button for each pause.
 *
 * @param {Place} place
 */
export function pauseNotices({ api, queue, clock }) {
  return queue.pauses.map(({ group, groupName, until }) => {
    const part = queue.groups.find(({ name }) => name === group);
    const kind = part?.deadLettersOf ? 'dead-letter queue' : 'consumer group';
    const needsQueueFirst = part && pausesOf(queue, part).length > 1;
    return div(
      { key: group ?? '', class: 'notice', role: 'status' },
      span(
        group ? `The ${kind} “${groupName}” is paused` : `The queue “${queue.name}” is paused`,
        until ? [' (', when(until, clock.left(until)), ').'] : ' until it is resumed.',
        ' It accepts messages, but delivers none.',
      ),
      !server.readOnly &&
        !needsQueueFirst &&
        h(Action, {
          label: 'Resume',
          'aria-label': `Resume ${groupName ?? queue.name}`,
          run: () => api.request('DELETE', '/pause', { group }),
        }),
    );
  });
}

/**
 * Asks for how long to pause.
 *
 * @param {Place} place
 * @param {ConsumerGroup} [group] by default, the whole queue
 */
export function askToPause({ api, queue, clock }, group) {
  const stops = queue.mappings.length > 0 ? 'Receives find nothing, and triggers stop' : 'Receives find nothing';
  const scope = group
    ? ` The rest of “${queue.name}” is not affected.`
    : queue.consumerGroupCount > 1
      ? ' This pauses all consumer groups.'
      : '';
  ask({
    title: `Pause ${group ? group.displayName : queue.name}?`,
    text: `${stops}. Messages still arrive, and consumers can finish those that they have.${scope}`,
    details: [
      h(Expiry, { api, queue, clock, group: group?.name }),
      label(
        'Resume after (optional)',
        input({
          name: 'duration',
          type: 'text',
          autocomplete: 'off',
          pattern: ' *[1-9][0-9]*[smhd] *',
          title: 'A number with s, m, h or d, such as 15m',
          placeholder: '15m, 2h or 1d',
        }),
      ),
    ],
    action: 'Pause',
    run: ({ duration }) =>
      api.request('PUT', '/pause', { group: group?.name }, { duration: duration.trim() || undefined }),
  });
}

/**
 * Says when the first message expires. That is slow in a large queue, so the dialog does not wait for it.
 *
 * @extends {Component<Place & { group?: string }>}
 */
class Expiry extends Component {
  backlog = new Query(this, () => this.props.api.get('/backlog', { group: this.props.group }), ONCE);

  render() {
    const { queue, clock } = this.props;
    const { messages: size, firstExpiry } = this.backlog.data ?? {};
    const left = firstExpiry && period(Math.max(0, Math.floor((Date.parse(firstExpiry) - clock.now()) / 1000)), 2);
    return p(
      { role: 'status' },
      `Messages still expire after ${period(queue.retention)}.`,
      firstExpiry && [
        size === 1 ? ' The only message expires ' : ` The oldest of ${messages(size)} expires `,
        when(firstExpiry, `in ${left}`),
        '.',
      ],
      size === 0 && ' There are none now.',
    );
  }
}
