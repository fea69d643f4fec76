import { Component, h } from './preact.module.js';
import { get, server } from './api.js';
import { columnCells, columnHeads, columnsOf } from './columns.js';
import { tags } from './elements.js';
import { addressInTail, eventName, howToRemember, keyOf, moment } from './entries.js';
import { count, messages } from './format.js';
import { MissedNotice } from './missed.js';
import { Query } from './query.js';
import { address } from './route.js';
import { selection } from './search.js';
import { excerpt } from './text.js';

const { a, div, h2, p, section, table, tbody, td, th, thead, tr } = tags;

const SHOWN = 50;

/**
 * The latest messages that have left a queue, or its children if there are none.
 *
 * @extends {Component<Pick<QueueProps, 'queue' | 'group'> & {
 *   filters: Filters,
 *   children?: import('./preact.module.js').ComponentChildren,
 * }>}
 */
export class PassedThrough extends Component {
  /** @type {Query<{ entries: Schemas['TailEntry'][], hasMore?: boolean, cursor?: number, run?: string }>} */
  passed = new Query(this, (before) => (server.testTools ? this.load(before ?? {}) : { entries: [] }));

  /** Everything up to the number `cursor` has been read. */
  async load({ entries = [], hasMore = false, cursor = 0, run = undefined }) {
    const { queue, group, filters } = this.props;
    const { api, account, region, key, groups, consumerGroupCount } = queue;
    const page = await get('/tail', {
      show: 'departures',
      searchIn: 'messages',
      api,
      account,
      region,
      queue: key,
      group: consumerGroupCount > 1 ? group.name : undefined,
      ...selection(filters),
      messageGroup: filters.messageGroup,
      field: columnsOf(filters).join(),
      after: cursor,
      run,
      limit: SHOWN,
    });
    const own = page.entries.filter(({ event }) => event.queue && (event.groupKey ?? groups[0].name) === group.name);
    const all = [...own.reverse(), ...(page.next === undefined && !page.restarted ? entries : [])];
    return {
      entries: all.slice(0, SHOWN),
      hasMore: (hasMore && !page.restarted) || page.next !== undefined || all.length > SHOWN,
      cursor: page.cursor,
      run: page.run,
    };
  }

  render() {
    const { queue, group, filters, children } = this.props;
    const { entries, hasMore } = this.passed.data ?? {};
    const isSearch = Boolean(filters.value || filters.messageGroup);
    if (!server.testTools && children && !isSearch && !group.deadLettersOf && queue.deleted > 0) {
      return div(
        { class: 'empty' },
        h2('All messages were consumed'),
        p(
          `Since this server started, producers have sent ${messages(queue.sent)}`,
          ` and consumers have deleted ${count(queue.deleted)}.`,
        ),
        howToRemember(),
      );
    }
    if (!entries?.length) {
      const mayHaveMissed = children && isSearch && queue.consumerGroupCount > 1 && !group.deadLettersOf;
      const missed = mayHaveMissed && h(MissedNotice, { queue, group, filters });
      return (entries || this.passed.refusal || this.passed.isLost) && [missed, children];
    }
    const columns = columnsOf(filters);
    return section(
      { class: 'passed', 'aria-label': 'Passed through' },
      div(
        { class: 'title' },
        h2('Passed through'),
        p(
          { class: 'note' },
          children && (isSearch ? 'No messages in the queue match. ' : 'The queue is now empty. '),
          hasMore
            ? `Showing the last ${messages(entries.length)} to leave the queue.`
            : `${messages(entries.length)} ${entries.length === 1 ? 'has' : 'have'} left the queue.`,
        ),
        a(
          { href: address({ screen: 'tail', filters: { account: queue.account, queue: queue.name } }) },
          'Open the tail',
        ),
      ),
      table(
        { class: 'entries' },
        thead(tr(th({ class: 'time' }, 'Time'), th({ class: 'what' }, 'Outcome'), columnHeads(columns), th('Body'))),
        tbody(
          entries.map((entry) =>
            tr(
              { key: keyOf(entry), class: 'event' },
              td({ class: 'time' }, moment(entry.event.time)),
              td({ class: 'what' }, a({ class: 'row', href: addressInTail(entry) }, eventName(entry.event))),
              columnCells(columns, (path) => entry.fields?.[path], filters.value),
              td({ class: 'body', dir: 'auto' }, excerpt(entry.excerpt ?? '', filters.value)),
            ),
          ),
        ),
      ),
    );
  }
}
