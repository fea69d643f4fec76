import { Component, h } from './preact.module.js';
import { get, queueFileLink, server } from './api.js';
import { ociCommand, SERVER, shell, sqsCommand } from './command.js';
import { copyable, curves, linkList, mark, named, SearchField, staleCountsNotice, tags, when } from './elements.js';
import { Clock, count, duration, rate, Rates } from './format.js';
import { pausedBadge } from './pause.js';
import { PagedQuery } from './query.js';
import { address, DEFAULT_ACCOUNTS, filter } from './route.js';
import { groupWords, sharedStateNames } from './states.js';

const { a, button, div, h1, h2, input, label, option, p, select, small, span, table, tbody, td, th, thead, tr } = tags;

const PAGE = 100;
/** A consumer that pauses for no longer than this between receives counts as polling now. */
const POLLING_SECONDS = 5;

const orders = (names) => [
  ['', 'Problems first'],
  ['name', 'By name'],
  ...['visible', 'inFlight', 'delayed'].map((state) => [state, `Most ${names[state].toLowerCase()}`]),
  ['oldest', 'Oldest first'],
];

/**
 * The queues of all APIs.
 *
 * @extends {Component<{ filters: Filters }>}
 */
export class QueuesScreen extends Component {
  queues = new PagedQuery(this, (limit, previous) => this.load(limit, previous), {
    key: () => this.props.filters,
    keeps: true,
    size: PAGE,
    idOf: (queue) => address({ queue }),
  });
  rates = new Rates();
  clock = new Clock();

  componentDidMount() {
    document.title = 'Queues · Polyqueue';
  }

  async load(limit, previous) {
    const { search, api, empty, account, sort = 'worst' } = this.props.filters;
    const { queues, total, next } = await get('/queues', {
      search,
      api,
      empty,
      account,
      sort,
      limit,
      after: previous?.next,
    });
    this.sample([...(previous?.items ?? []), ...queues]);
    return { items: queues, total, next };
  }

  sample(queues) {
    const counters = {};
    for (const queue of queues) {
      counters[`sent ${address({ queue })}`] = queue.sent;
      counters[`deleted ${address({ queue })}`] = queue.deleted;
    }
    this.rates.add(counters);
  }

  render() {
    const { filters } = this.props;
    const { items: queues, total, next } = this.queues.data ?? {};
    const isFiltered = filters.search || filters.api || filters.empty;
    if (queues?.length === 0 && !isFiltered) {
      return filters.account ? emptyAccount(filters.account) : welcome();
    }
    return [
      div(
        { class: 'heading' },
        h1('Queues', queues && small(count(total))),
        div(
          { class: 'filters' },
          h(SearchField, {
            placeholder: 'Search queues',
            label: 'Search queues by name',
            value: filters.search ?? '',
            search: (text) => filter({ search: text }),
          }),
          select(
            { 'aria-label': 'API', value: filters.api ?? '', onChange: (event) => filter({ api: event.target.value }) },
            option({ value: '' }, 'All APIs'),
            option({ value: 'SQS' }, 'Amazon SQS'),
            option({ value: 'OCI' }, 'OCI Queue'),
            option({ value: 'MNS' }, 'Alibaba MNS'),
          ),
          select(
            {
              'aria-label': 'Order',
              value: filters.sort ?? '',
              onChange: (event) => filter({ sort: event.target.value }),
              title:
                '“Problems first” sorts by dead letters, dropped messages, blocked groups or channels, age and backlog',
            },
            orders(sharedStateNames(queues ?? [])).map(([value, text]) => option({ value }, text)),
          ),
          label(
            { class: 'check' },
            input({
              type: 'checkbox',
              checked: filters.empty === 'false',
              onChange: (event) => filter({ empty: event.target.checked ? 'false' : '' }),
            }),
            'Hide empty',
          ),
          a(
            {
              class: 'button',
              href: queueFileLink(filters.account),
              download: '',
              title: 'Download the queues, topics and triggers as a queue file, without messages',
            },
            filters.account ? 'Export account' : 'Export default account',
          ),
          !server.readOnly &&
            a({ class: 'button', href: address({ screen: 'new', filters: { api: filters.api } }) }, 'New queue'),
        ),
      ),
      this.queues.notice(),
      staleCountsNotice(queues?.[0]),
      queues?.length === 0 &&
        div({ class: 'empty' }, p('No matching queues.'), a({ href: address({}) }, 'Show all queues')),
      queues?.length > 0 && this.list(queues),
      next && button({ type: 'button', class: 'more', onClick: this.queues.more }, 'Show more'),
    ];
  }

  /** The heading of a column that the list can be sorted by. Pressed again, it returns to the worst first. */
  sortable(order, text, kind = '') {
    const isChosen = this.props.filters.sort === order;
    return th(
      { class: kind, 'aria-sort': isChosen ? (order === 'name' ? 'ascending' : 'descending') : undefined },
      button({ type: 'button', class: 'sort', onClick: () => filter({ sort: isChosen ? '' : order }) }, text),
    );
  }

  /** @param {Schemas['QueueView'][]} queues */
  list(queues) {
    const owners = new Map();
    for (const { api, account, region } of queues) {
      owners.set(api, (owners.get(api) ?? new Set()).add(`${account} ${region}`));
    }
    const showsOwner = [...owners.values()].some(({ size }) => size > 1);
    const names = sharedStateNames(queues);
    return table(
      { class: 'queues' },
      thead(
        tr(
          this.sortable('name', 'Name'),
          showsOwner && th({ class: 'wide' }, 'Account'),
          th({ class: 'wide' }, 'API'),
          this.sortable('visible', names.visible, 'number'),
          this.sortable('inFlight', names.inFlight, 'number'),
          this.sortable('delayed', names.delayed, 'number wide'),
          th(
            { class: 'wide hour', title: 'Messages sent (colored) and deleted (gray) per minute on this server' },
            'Last hour',
          ),
          th({ class: 'number wide', title: 'Messages per second on this server' }, 'Sent/s'),
          th({ class: 'number wide', title: 'Messages per second on this server' }, 'Deleted/s'),
          th({ class: 'number wide', title: 'When a consumer last asked this server for messages' }, 'Polled'),
          this.sortable('oldest', 'Oldest', 'number'),
        ),
      ),
      tbody(queues.map((queue) => this.row(queue, showsOwner))),
    );
  }

  /**
   * @param {Schemas['QueueView']} queue
   * @param {boolean} showsOwner
   */
  row(queue, showsOwner) {
    const {
      api,
      account,
      region,
      name,
      visible,
      inFlight,
      delayed,
      deadLetters,
      dropped,
      oldest,
      deadLetterQueue,
      sources,
      blockedMessageGroups: blocked,
    } = queue;
    const words = groupWords(api);
    const href = address({ queue });
    const sibling = (key) => address({ queue: { api, account, region, key } });
    const isAlarming = sources.length > 0 && visible + inFlight + delayed > 0;
    return tr(
      { key: href, class: visible + inFlight + delayed + deadLetters + dropped === 0 ? 'idle' : '' },
      td(
        { class: 'name' },
        a({ class: 'row', href }, name),
        pausedBadge(queue.pauses, true),
        isAlarming && named('dead', 'Has dead letters'),
        deadLetters > 0 && span({ class: 'alarm unbroken', title: 'Dead letters' }, mark('dead'), count(deadLetters)),
        dropped > 0 &&
          a(
            {
              class: 'alarm dropped above',
              href: address({ queue, filters: { view: 'groups' } }),
              title: 'Messages that matched no consumer group since this server started',
            },
            mark('dead'),
            `${count(dropped)} dropped`,
          ),
        blocked > 0 &&
          a(
            { class: 'blocked', href: address({ queue, filters: { view: 'message-groups', blocked: 'true' } }) },
            `${count(blocked)} ${words.blocked} ${blocked === 1 ? words.one : words.many}`,
          ),
        small(
          queue.consumerGroupCount > 1 && span(`totals across ${queue.consumerGroupCount} consumer groups`),
          deadLetterQueue &&
            span('sends dead letters to ', linkList([a({ href: sibling(deadLetterQueue) }, deadLetterQueue)])),
          sources.length > 0 &&
            span(
              'holds dead letters from ',
              linkList(sources.slice(0, 3).map((source) => a({ href: sibling(source) }, source))),
              sources.length > 3 && ` and ${sources.length - 3} more`,
            ),
          queue.secondsSincePoll >= 0 &&
            span({ class: 'narrow' }, `polled ${lastPoll(queue.secondsSincePoll).toLowerCase()}`),
          showsOwner && span({ class: 'narrow' }, `${account} · ${region}`),
        ),
      ),
      showsOwner && td({ class: 'wide owner' }, `${account} · ${region}`),
      td({ class: 'wide api' }, api, queue.fifo && span({ class: 'tag' }, 'FIFO')),
      number(visible, isAlarming ? 'alarm' : ''),
      number(inFlight),
      number(delayed, 'wide'),
      hour(queue.lastHour),
      speed(this.rates.of(`sent ${href}`)),
      speed(this.rates.of(`deleted ${href}`)),
      polled(queue.secondsSincePoll),
      td({ class: 'number' }, when(oldest, oldest && this.clock.since(oldest))),
    );
  }
}

function emptyAccount(account) {
  return div(
    { class: 'empty' },
    h1(account === DEFAULT_ACCOUNTS ? 'No queues in the default accounts' : `No queues in account ${account}`),
    p('If a test used this account, its queues were deleted when the test finished.'),
    a({ href: address({ filters: { account: '' } }) }, 'Show all accounts'),
  );
}

/** Zeros are pale, so that the eye finds the others. */
function number(value, kind = '') {
  return td({ class: `number ${kind} ${value ? '' : 'zero'}` }, count(value));
}

/** @param {Schemas['Minutes']} [minutes] */
function hour(minutes) {
  // The server may have started less than an hour ago
  const padded = (values) => [...Array(61 - values.length).fill(0), ...values];
  const chart = minutes && curves(['deleted', 'sent'].map((name) => ({ name, values: padded(minutes[name]) })));
  const peak = (values) => count(Math.max(...values));
  const text =
    chart && `Up to ${peak(minutes.sent)} sent and ${peak(minutes.deleted)} deleted per minute on this server`;
  return td({ class: 'wide hour', title: text }, chart, chart && span({ class: 'unseen' }, text));
}

/** @param {number} seconds */
function lastPoll(seconds) {
  return seconds <= POLLING_SECONDS ? 'Now' : `${duration(seconds)} ago`;
}

/** @param {number} [seconds] */
function polled(seconds) {
  return seconds === undefined
    ? td({ class: 'number wide polled zero' }, 'Not yet')
    : td(
        { class: 'number wide polled' },
        span({ class: seconds <= POLLING_SECONDS ? 'pulse' : '' }, lastPoll(seconds)),
      );
}

function speed(perSecond) {
  return td({ class: `number wide ${perSecond > 0 ? '' : 'zero'}` }, rate(perSecond));
}

function welcome() {
  return div(
    { class: 'empty welcome' },
    h1('No queues yet'),
    p('Create your first queue with any SDK, or run one of these commands:'),
    h2('Amazon SQS'),
    copyable(shell`curl ${`${SERVER}/?Action=CreateQueue&QueueName=hello`}`),
    copyable(`${sqsCommand('create-queue', 'us-east-1')} --queue-name hello`),
    h2('OCI Queue'),
    copyable(ociCommand('', { displayName: 'hello', compartmentId: 'any' })),
    h2('Alibaba MNS'),
    copyable(shell`curl -X PUT ${SERVER}/queues/hello -H 'x-mns-version: 2015-06-06'`),
    p(
      'New queues appear automatically.',
      !server.readOnly && [' You can also ', a({ href: address({ screen: 'new' }) }, 'create one in the console'), '.'],
    ),
  );
}
