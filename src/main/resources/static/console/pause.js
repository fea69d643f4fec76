import { h } from './preact.module.js';
import { server } from './api.js';
import { Action } from './change.js';
import { ask } from './dialog.js';
import { tags, when } from './elements.js';
import { wording } from './preview.js';

const { div, input, label, span } = tags;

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
export function askToPause({ api, queue }, group) {
  const parameters = { group: group?.name };
  const lookUp = async (_, newer, choose) => {
    const seen = wording(newer?.preview ?? (await api.preview('pause', parameters, {})));
    const run = async ({ duration }) => {
      const body = { duration: duration.trim() || undefined };
      // The effect depends on the duration, and on what others have done while the dialog was open
      const preview = await api.preview('pause', parameters, body);
      const shown = newer?.duration === duration ? newer.preview.warnings : [];
      if (preview.warnings.some(({ kind }) => !shown.some((each) => each.kind === kind))) {
        choose({ preview, duration });
        throw new Error('Nothing was changed yet. To pause anyway, press Pause again.');
      }
      await api.request('PUT', '/pause', parameters, body);
    };
    return { ...seen, run };
  };
  const details = label(
    'Resume after (optional)',
    input({
      name: 'duration',
      type: 'text',
      autocomplete: 'off',
      pattern: ' *[1-9][0-9]*[smhd] *',
      title: 'A number with s, m, h or d, such as 15m',
      placeholder: '15m, 2h or 1d',
    }),
  );
  ask({ title: `Pause ${group ? group.displayName : queue.name}?`, details, action: 'Pause', lookUp });
}
