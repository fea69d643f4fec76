import { tags } from './elements.js';
import { highlighted } from './text.js';

const { code, li, span, ul } = tags;

/** The causes of dead letters: each one's title, and how a sentence says that messages have it. */
export const CAUSES = {
  lateDelete: ['The consumer finished too late', 'were finished too late'],
  lateExtension: ['The consumer was still working', 'were extended too late'],
  released: ['The consumer released it', 'were released'],
  timeoutChanged: ['The consumer changed the timeout', 'had their timeout changed'],
  noResponse: ['No consumer deleted it', 'were left to time out'],
  functionFailed: ['The function failed', 'made a function fail'],
  pushFailed: ['The push failed', 'could not be pushed'],
  unknown: ['The cause is unknown', 'have an unknown cause'],
  none: ['No recorded cause', 'have no recorded cause'],
};

/** The server quotes filters in backticks, for readers of plain text. */
const QUOTED = /(?<=[ (])`(.+?)`(?=[ ,)]|$)/s;

/**
 * Formats a reason, with its filters as code.
 *
 * @param {string} reason
 * @param {string} [searched]
 */
export function formatReason(reason, searched) {
  return reason.split(QUOTED).map((part, i) => (i % 2 ? code : span)(highlighted(part, searched)));
}

/**
 * Lists an event's reasons, one for each consumer group or subscription that skipped its message.
 *
 * @param {Schemas['EventView']} event
 * @param {string} [kind] a CSS class
 * @param {string} [searched]
 */
export function reasonList({ type, reason, reasons }, kind = '', searched = '') {
  const lines = reasons?.map((each) => (type === 'sent' ? `skipped by ${each}` : each)) ?? [reason];
  return (
    reason &&
    ul(
      { class: `reasons ${kind}` },
      lines.map((line) => li(formatReason(line, searched))),
    )
  );
}
