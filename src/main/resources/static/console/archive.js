import { tags, when } from './elements.js';
import { count, messages, period, size } from './format.js';
import { address } from './route.js';

const { a, div, h2, p, span } = tags;

/** How an archived message can have ended, by the server's names. */
export const OUTCOMES = { deleted: 'Deleted', expired: 'Expired', removed: 'Removed in the console' };

/** @param {Filters} filters */
export const isArchive = ({ state }) => state === 'archived';

/**
 * How many messages a consumer group's archive has.
 *
 * @param {Queue} queue
 * @param {ConsumerGroup} group
 */
export const archivedCount = (queue, group) => queue.archive.groups[group.name]?.messages ?? 0;

/**
 * Whether a consumer group archives messages, or still has some from when it did.
 *
 * @param {Queue} queue
 * @param {ConsumerGroup} group
 */
export const hasArchive = (queue, group) => queue.archive.period > 0 || archivedCount(queue, group) > 0;

/**
 * Describes a queue's archive setting.
 *
 * @param {Queue} queue
 */
export function archiveSetting({ archive }) {
  const kept = archive.period > 0 ? period(archive.period) : 'Off';
  return archive.setting ? kept : `${kept} (the server’s default)`;
}

/**
 * Says what an archive keeps, and what it lacks.
 *
 * @param {Queue} queue
 * @param {ConsumerGroup} group
 */
export function archiveNotices({ archive }, group) {
  const own = archive.groups[group.name];
  const evicted = own?.evictedUntil;
  return [
    own?.messages > 0 &&
      p(
        { class: 'note order' },
        `${messages(own.messages)}, about ${size(own.bytes)}.`,
        ` Each is kept for ${period(own.period)} after it finished.`,
        archive.period === 0 && ' The archive is off, so no more are added.',
      ),
    evicted &&
      p(
        { class: 'notice' },
        span(
          'Messages that finished until ',
          when(evicted, new Date(evicted).toLocaleString()),
          ' were deleted early, because the archives reached their size limit or the disk ran short.',
        ),
      ),
    own?.droppedUntil &&
      p(
        { class: 'notice' },
        span(
          'Some messages that finished between ',
          when(own.droppedFrom, new Date(own.droppedFrom).toLocaleString()),
          ' and ',
          when(own.droppedUntil, new Date(own.droppedUntil).toLocaleString()),
          ' were not archived, because the disk was nearly full.',
        ),
      ),
    archive.suspended &&
      p({ class: 'notice' }, 'The disk is nearly full, so finished messages are not being archived.'),
  ];
}

/** @param {Queue} queue */
export function emptyArchive(queue) {
  return div(
    { class: 'empty' },
    h2('No archived messages'),
    queue.archive.period > 0
      ? p(`Messages that are deleted or expire are kept here for ${period(queue.archive.period)}.`)
      : p(
          'The archive is off. Turn it on in the ',
          a({ href: address({ queue, filters: { view: 'settings' } }) }, 'settings'),
          '.',
        ),
  );
}

/**
 * Marks a replay, and a message that has been replayed.
 *
 * @param {Message} message
 */
export function replayTag({ replayOf, archived }) {
  return replayOf
    ? span({ class: 'tag', title: `A replay of message ${replayOf}` }, 'Replay')
    : archived?.replays > 0 && span({ class: 'tag' }, 'Replayed');
}

/**
 * The details that only archived messages and replays have, as labels and values.
 *
 * @param {Message} message
 * @param {Pick<QueueProps, 'route' | 'clock'>} place
 */
export function archiveFacts({ archived, replayOf }, { route: { queue, filters }, clock }) {
  const { outcome, finished, replays } = archived ?? {};
  const original = address({ queue, filters: { group: filters.group, state: 'archived', value: replayOf } });
  return [
    [OUTCOMES[outcome], archived && when(finished, `${clock.since(finished)} ago`)],
    ['Replayed', replays > 0 && (replays === 1 ? 'Once' : `${count(replays)} times`)],
    ['Replay of', replayOf && a({ class: 'id', href: original }, replayOf)],
  ];
}
