import { OUTCOMES } from './archive.js';
import { tags, when } from './elements.js';
import { count, period } from './format.js';

const { div, h2, li, ol, p, section, small } = tags;

const between = (from, to) => period(Math.round((Date.parse(to) - Date.parse(from)) / 1000), 2);

const moment = (time) =>
  when(time, new Date(time).toLocaleString(undefined, { dateStyle: 'short', timeStyle: 'medium' }));

/**
 * What is known about the end of an attempt, one line for each fact.
 *
 * @param {Schemas['AttemptView']} attempt
 */
function facts({ received, until, timedOut, end, changed, lateDelete, lateExtension, error }) {
  const ends = {
    released: () => `Released after ${between(received, changed)}`,
    timeoutChanged: () => `Timeout changed to ${between(changed, until)} after ${between(received, changed)}`,
    undelivered: () => 'Released by the server, because the response was cut off',
    releasedInConsole: () => `Released in the console after ${between(received, changed)}`,
  };
  return [
    ends[end]?.(),
    timedOut && !error && `Timed out after ${between(received, until)}`,
    lateExtension && `Late extension after ${between(received, lateExtension)}`,
    lateDelete && `Late delete after ${between(received, lateDelete)}`,
    error && `Error: ${error}`,
  ].filter(Boolean);
}

/**
 * A message's stored attempts. The server keeps the first and the latest few, so the numbers can have gaps.
 *
 * @param {Message} message
 */
export function attemptList({ attempts, archived }) {
  return section(
    h2('Attempts'),
    ol(
      { class: 'history attempts' },
      attempts.flatMap((attempt, i) => {
        const { number, received, consumer, end, deadLettered } = attempt;
        const before = attempts[i - 1];
        const missing = before && !before.deadLettered ? number - before.number - 1 : 0;
        return [
          missing > 0 && li(small(`${count(missing)} more ${missing === 1 ? 'attempt' : 'attempts'}, not kept`)),
          li(
            moment(received),
            div(
              end === 'pushFailed'
                ? `${number ? `Push ${count(number)}` : 'Delivery'} from ${consumer} failed`
                : `Receive ${count(number)}${consumer ? ` by ${consumer}` : ''}`,
              facts(attempt).map((fact) => p({ class: 'note', dir: 'auto' }, fact)),
            ),
          ),
          deadLettered && li(moment(deadLettered), div('Moved to the dead-letter queue')),
        ];
      }),
      archived && li(moment(archived.finished), div(OUTCOMES[archived.outcome])),
    ),
  );
}
