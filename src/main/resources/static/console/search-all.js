import { Component, h } from './preact.module.js';
import { get, server } from './api.js';
import { OUTCOMES, replayTag } from './archive.js';
import { columnCells, ColumnChooser, columnHeads, columnsOf } from './columns.js';
import { mark, tags, when } from './elements.js';
import { addressInTail, eventName, keyOf, sourceName } from './entries.js';
import { erase, ErasureNotice } from './erase.js';
import { count, duration } from './format.js';
import { PagedQuery } from './query.js';
import { address } from './route.js';
import { conditionFields, described, selection } from './search.js';
import { stateNames } from './states.js';
import { excerpt } from './text.js';

const { a, button, div, form, h1, h2, p, section, small, span, table, tbody, td, th, thead, time, tr } = tags;

const PAGE = 50;
const MAX_RESULTS = 1000;
const INTERVAL = 10_000;
/** How long a search runs before it asks whether to continue, in milliseconds. */
const PATIENCE = 10_000;

/**
 * A message that was found, in a queue or in the history.
 *
 * @typedef {object} Found
 * @property {string} key
 * @property {string} href
 * @property {import('./preact.module.js').ComponentChildren} state
 * @property {import('./preact.module.js').ComponentChildren} source
 * @property {string} api
 * @property {string} account
 * @property {string} text
 * @property {Record<string, string>} [fields]
 * @property {string} date
 * @property {string} when
 */

/** @typedef {{ items: Found[], next?: string | number, progress?: string, isForgotten?: boolean }} Step */

const ago = (now, then) => `${duration((Date.parse(now) - Date.parse(then)) / 1000)} ago`;

/** Several queues can have a `billing-dlq`. */
const within = (parentQueue) => parentQueue && `${parentQueue} › `;

/** @returns {Promise<Step>} */
async function stored(parameters, after, limit) {
  const { results, queues, remaining, next } = await get('/search', { ...parameters, after, limit });
  return {
    next,
    progress: `${count(queues - remaining)} of ${count(queues)} ${queues === 1 ? 'queue' : 'queues'} searched`,
    items: results.map(
      ({ api, account, region, queue, parentQueue, key, group, consumerGroup, dead, now, message }) => ({
        key: [api, account, region, key, group, message.id].join(' '),
        href: address({
          queue: { api, account, region, key },
          message: message.key,
          filters: { group, state: message.archived && 'archived' },
        }),
        state: message.archived
          ? span({ class: 'happening' }, mark('archived'), OUTCOMES[message.archived.outcome])
          : span(
              { class: `happening ${dead ? 'dead' : ''}` },
              mark(dead ? 'dead' : message.state),
              dead ? 'Dead letter' : stateNames(api)[message.state],
            ),
        source: [
          within(parentQueue),
          queue,
          consumerGroup && !dead && span({ class: 'note' }, ` › ${consumerGroup}`),
          message.archived &&
            span(
              { class: 'note' },
              ' · finished ',
              when(message.archived.finished, ago(now, message.archived.finished)),
            ),
          replayTag(message) && [' ', replayTag(message)],
        ],
        api,
        account,
        text: message.excerpt ?? message.decodedBody ?? message.body,
        fields: message.fields,
        date: message.sent,
        when: ago(now, message.sent),
      }),
    ),
  };
}

/** @returns {Promise<Step>} */
async function departed(parameters, before, limit) {
  const scope = { show: 'departures', searchIn: 'messages' };
  const { entries, next, forgotten } = await get('/tail', { ...parameters, ...scope, before, limit });
  return {
    next,
    isForgotten: forgotten,
    items: entries.reverse().map((entry) => ({
      key: [keyOf(entry), entry.messageId, entry.event.consumerGroup].join(' '), // an expiry has many entries
      href: addressInTail(entry),
      state: eventName(entry.event),
      source: [within(entry.event.parentQueue), sourceName(entry.event)],
      api: entry.event.api,
      account: entry.event.account,
      text: entry.excerpt ?? '',
      fields: entry.fields,
      date: entry.event.time,
      when: new Date(entry.event.time).toLocaleTimeString(undefined, { hourCycle: 'h23' }),
    })),
  };
}

/**
 * Searches the messages that are in any queue, and those that have left one.
 *
 * @extends {Component<
 *   { filters: Filters },
 *   { bodies?: Record<string, string[]>, erasure?: string, erasures?: number }
 * >}
 */
export class SearchScreen extends Component {
  state = { bodies: {}, erasure: undefined, erasures: 0 };

  componentDidMount() {
    document.title = 'Search · Polyqueue';
    /** @type {HTMLInputElement} */ (document.querySelector('main input[type=search]')).focus();
  }

  render() {
    const { filters } = this.props;
    const { by, name, op, value } = filters;
    const { erasure, erasures } = this.state;
    const isSearch = Object.keys(selection(filters)).length > 0;
    const askToErase = () =>
      erase(filters.account, selection(filters), described({ by, name, op, value }), (id) =>
        this.setState({ erasure: id }),
      );
    const parameters = { ...selection(filters), account: filters.account, field: columnsOf(filters).join() };
    const results = (title, timeTitle, step) =>
      h(Results, {
        key: JSON.stringify([title, parameters, erasures]),
        title,
        timeTitle,
        filters,
        step: (next, limit) => step(parameters, next, limit),
        found: (texts) => this.setState(({ bodies }) => ({ bodies: { ...bodies, [title]: texts } })),
      });
    return [
      div(
        { class: 'heading' },
        h1('Search'),
        isSearch &&
          !server.readOnly &&
          button({ type: 'button', class: 'danger', onClick: askToErase }, 'Erase all matches'),
      ),
      erasure &&
        h(ErasureNotice, {
          key: erasure,
          id: erasure,
          ended: () => this.setState({ erasures: erasures + 1 }),
          dismiss: () => this.setState({ erasure: undefined }),
        }),
      form(
        { class: 'filters everywhere', role: 'search', onSubmit: (event) => event.preventDefault() },
        conditionFields(filters, 'Search all queues'),
        h(ColumnChooser, { filters, bodies: Object.values(this.state.bodies).flat() }),
      ),
      !isSearch
        ? div(
            { class: 'empty' },
            h2('Where is my message?'),
            p(
              `Search ${filters.account ? 'the selected account’s queues' : 'the queues in all accounts'}`,
              ' by text, ID, JSON field or attribute.',
              ' The search looks inside Base64 and envelopes, and does not consume any messages.',
            ),
            server.testTools
              ? p('It also finds messages that have already been consumed.')
              : p('It also finds consumed and expired messages, if their queue has an archive.'),
          )
        : [
            results('In queues and archives', 'Sent', stored),
            server.testTools
              ? results('Passed through', 'Time', departed)
              : p({ class: 'note' }, 'Consumed and expired messages are found only if their queue has an archive.'),
          ],
    ];
  }
}

/**
 * The results of a search that the server answers in steps.
 *
 * @extends {Component<{
 *   title: string,
 *   timeTitle: string,
 *   filters: Filters,
 *   step: (next: Step['next'], limit: number) => Promise<Step>,
 *   found: (texts: string[]) => void,
 * }>}
 */
class Results extends Component {
  results = new PagedQuery(this, (limit, previous) => this.props.step(previous?.next, limit), {
    size: PAGE,
    idOf: ({ key }) => key,
    patience: PATIENCE,
    every: () => INTERVAL,
    cost: 50,
    merge: (polled, before) =>
      polled.next !== undefined && polled.items.length < before.items.length ? before : polled,
  });

  componentDidUpdate() {
    const found = this.results.data?.items;
    found === this.reported || this.props.found((this.reported = found)?.map(({ text }) => text) ?? []);
  }

  render() {
    const { data, isLoading, refusal } = this.results;
    const { items: found = [], progress, isForgotten } = data ?? {};
    const isDone = data && data.next === undefined;
    return section(
      { class: 'results', 'aria-label': this.props.title },
      h2(
        this.props.title,
        small(
          { role: 'status' },
          `${count(found.length)} found${isDone ? '' : ' so far'}`,
          progress && ` · ${progress}`,
        ),
      ),
      found.length > 0 && this.table(found),
      this.results.notice(),
      isDone && found.length === 0 && p({ class: 'note' }, 'No matching messages.'),
      isDone &&
        isForgotten &&
        p({ class: 'note' }, 'These results may be incomplete because the server keeps only recent history.'),
      !isDone &&
        !refusal &&
        p(
          { class: 'progress' },
          isLoading
            ? ['Searching…', button({ type: 'button', onClick: () => this.results.stop() }, 'Stop')]
            : [
                'The search is incomplete.',
                found.length < MAX_RESULTS
                  ? button({ type: 'button', onClick: this.results.more }, 'Continue searching')
                  : ' Narrow your search to see the rest.',
              ],
        ),
    );
  }

  /** @param {Found[]} found */
  table(found) {
    const { filters, timeTitle } = this.props;
    const columns = columnsOf(filters);
    const showsAccount = !/^[0-9]/.test(filters.account ?? '');
    return table(
      { class: 'entries' },
      thead(
        tr(
          th({ class: 'what' }, 'State'),
          th({ class: 'where' }, 'Queue or topic'),
          showsAccount && th({ class: 'owner' }, 'Account'),
          columnHeads(columns),
          th('Body'),
          th({ class: 'time number' }, timeTitle),
        ),
      ),
      tbody(
        found.map(({ key, href, state, source, api, account, text, fields, date, when: moment }) =>
          tr(
            { key, class: 'event' },
            td({ class: 'what' }, a({ class: 'row', href }, state)),
            td({ class: 'where' }, source),
            showsAccount && td({ class: 'owner', title: api }, account),
            columnCells(columns, (path) => fields?.[path], filters.value),
            td({ class: 'body', dir: 'auto' }, excerpt(text, filters.value)),
            td({ class: 'time number' }, time({ datetime: date, title: new Date(date).toLocaleString() }, moment)),
          ),
        ),
      ),
    );
  }
}
