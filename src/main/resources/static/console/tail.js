import { Component, createRef, h } from './preact.module.js';
import { get, server } from './api.js';
import { columnCells, ColumnChooser, columnHeads, columnsOf } from './columns.js';
import { SearchField, tags } from './elements.js';
import { eventName, howToRemember, isEmptyReceive, keyOf, moment, result, sourceName } from './entries.js';
import { EntryPanel } from './entry.js';
import { count } from './format.js';
import { focusPanel } from './keys.js';
import { Query } from './query.js';
import { reasonList } from './reasons.js';
import { address, filter } from './route.js';
import { excerpt, highlighted } from './text.js';

const { a, button, div, h1, h2, option, p, section, select, span, table, tbody, td, th, thead, tr } = tags;

const PAGE = 200;
/** How many entries the page holds at most. The others are read again when somebody asks for them. */
const MAX_ROWS = 1000;
const INTERVAL = 1000;
const NAMES_INTERVAL = 30_000;

const KINDS = [
  ['', 'Everything'],
  ['events', 'Messages'],
  ['requests', 'Requests'],
  ['problems', 'Problems'],
];

/** @typedef {Schemas['TailEntry']} Entry */
/**
 * @typedef {object} Excerpt
 * @property {Entry[]} entries without a gap, the oldest first
 * @property {number} cursor everything up to this number has been read
 * @property {string} [run] the server's run that the numbers belong to
 * @property {number} [earlier] if there may be earlier entries, the number that they come before
 * @property {boolean} [hasLater] whether there are entries that the page has no room for
 * @property {boolean} [isForgotten]
 * @property {string} [sought] the linked entry that has been looked for
 */
/**
 * @typedef {object} TailState
 * @property {boolean} isFollowing whether new entries push old ones out and scroll into view
 * @property {boolean} [isPaused]
 * @property {boolean} [isRestarted]
 */

/**
 * Shows message events and requests live. With `after` in the address, as in the link of a failed
 * test, it begins there. Otherwise it follows the end.
 *
 * @extends {Component<{ filters: Filters }, TailState>}
 */
export class TailScreen extends Component {
  /** @type {TailState} */
  state = { isFollowing: !this.props.filters.after };
  /** @type {Query<Excerpt | undefined>} */
  tail = new Query(this, (before, run) => (server.testTools ? this.load(before, run) : undefined), {
    key: () => parameters(this.props.filters),
    every: () => INTERVAL,
    cost: 4,
  });
  names = new Query(this, () => this.loadNames(), {
    key: () => this.props.filters.account,
    every: () => NAMES_INTERVAL,
  });
  log = createRef();
  /** @type {HTMLElement | undefined} */
  openRow;
  /** @type {'earlier' | 'later' | undefined} the entries that the user is waiting for */
  wanted;

  componentDidMount() {
    document.title = 'Tail · Polyqueue';
    addEventListener('resize', this.resized);
  }

  resized = () => this.forceUpdate();

  componentWillUnmount() {
    removeEventListener('resize', this.resized);
  }

  componentDidUpdate({ filters }) {
    if (JSON.stringify(parameters(filters)) !== JSON.stringify(parameters(this.props.filters))) {
      this.setState({ isFollowing: !this.props.filters.after });
    }
    const log = this.log.current;
    if (log && this.isFollowing()) {
      log.scrollTop = log.scrollHeight;
    }
    if (filters.event && !this.props.filters.event && document.activeElement === document.body) {
      this.openRow?.focus({ preventScroll: true }); // the panel that had the focus is closed
    }
    const openRow = log?.querySelector('a.row[aria-current]');
    openRow !== this.openRow && openRow?.scrollIntoView({ block: 'nearest' });
    this.openRow = openRow;
    this.anchor?.row.isConnected && log.scrollBy(0, this.anchor.row.getBoundingClientRect().top - this.anchor.top);
    this.anchor = undefined;
  }

  /** An open entry stays where it is. */
  isFollowing() {
    return this.state.isFollowing && !this.props.filters.event;
  }

  async loadNames() {
    const { account } = this.props.filters;
    const [{ queues }, { topics }] = await Promise.all([
      get('/queues', { account, limit: 1000 }),
      get('/topics', { account }),
    ]);
    return [...queues, ...topics].map(({ name }) => name);
  }

  read(range) {
    return get('/tail', { ...parameters(this.props.filters), limit: PAGE, ...range });
  }

  /** @param {Excerpt | undefined} before */
  async load(before, { step }) {
    const { after } = this.props.filters;
    const wanted = before && this.wanted;
    const shown = await this.withLinkedEntry(
      !before
        ? await this.readOn({ entries: [], cursor: Number(after) || 0 }, !after)
        : wanted === 'earlier'
          ? await this.readEarlier(before)
          : wanted === 'later'
            ? await this.readOn(latest(before, MAX_ROWS - PAGE), false)
            : this.state.isPaused
              ? before
              : await this.readOn(before, this.isFollowing()).then((now) => (this.state.isPaused ? before : now)),
    );
    if (step()) {
      wanted && this.keepInView(wanted === 'earlier' ? 'first' : 'last');
      this.wanted = undefined;
    }
    return shown;
  }

  /**
   * Appends the entries that have arrived since the last read.
   *
   * @param {Excerpt} shown
   * @returns {Promise<Excerpt>}
   */
  async readOn(shown, fromEnd) {
    const room = fromEnd ? PAGE : Math.min(PAGE, MAX_ROWS - shown.entries.length);
    if (room <= 0 && shown.hasLater) {
      return shown;
    }
    const page = await this.read({
      after: shown.cursor,
      run: shown.run,
      order: fromEnd ? 'newest' : 'oldest',
      limit: Math.max(1, room),
    });
    if (page.restarted) {
      return this.startOver();
    }
    if (room <= 0 && page.entries.length > 0) {
      return { ...shown, hasLater: true };
    }
    const { run } = page;
    const hasMore = page.next !== undefined;
    const cursor = fromEnd ? page.cursor : (page.next ?? page.cursor);
    const isForgotten = shown.isForgotten || page.forgotten;
    if (page.entries.length === 0 && !hasMore && !shown.hasLater) {
      return Object.assign(shown, { cursor, run, isForgotten }); // the same object, so that nothing is rendered again
    }
    const grown =
      fromEnd && hasMore
        ? { entries: page.entries, earlier: page.next }
        : { entries: joined(shown.entries, page.entries) };
    return latest({ ...shown, ...grown, cursor, run, isForgotten, hasLater: !fromEnd && hasMore }, MAX_ROWS);
  }

  startOver() {
    this.setState({ isRestarted: true, isFollowing: true });
    filter({ after: '', event: '' });
    return this.readOn({ entries: [], cursor: 0 }, true);
  }

  /** @param {Excerpt} shown */
  async readEarlier(shown) {
    const page = await this.read({ before: shown.earlier, run: shown.run });
    if (page.restarted) {
      return this.startOver();
    }
    const all = joined(page.entries, shown.entries);
    const entries = all.slice(0, MAX_ROWS);
    const cut = entries.length < all.length && { cursor: entries.at(-1).number, hasLater: true };
    return { ...shown, entries, earlier: page.next, ...cut };
  }

  /**
   * Moves to the entry that the address names, if it is not among those shown.
   *
   * @param {Excerpt} shown
   */
  async withLinkedEntry(shown) {
    const { event } = this.props.filters;
    const number = parseInt(event);
    if (event === shown.sought || !(number > 0)) {
      return shown;
    }
    const has = ({ entries }) => entries.some((entry) => keyOf(entry) === event);
    const staysPut = has(shown) || (number > shown.cursor && !shown.hasLater);
    const there = { entries: [], cursor: number - 1, run: shown.run, earlier: number };
    const moved = staysPut ? shown : await this.readOn(there, false);
    moved !== shown && has(moved) && this.setState({ isFollowing: false });
    return { ...(has(moved) ? moved : shown), sought: event };
  }

  /** @param {'earlier' | 'later'} wanted */
  show(wanted) {
    this.wanted = wanted;
    this.setState({ isFollowing: false });
    this.tail.refresh();
  }

  /** Keeps a row where it is during the next change. */
  keepInView(which) {
    const row = this.log.current.querySelector(`tbody tr:${which}-child`);
    this.anchor = row && { row, top: row.getBoundingClientRect().top };
  }

  follow = () => {
    filter({ event: '' });
    this.setState({ isPaused: false, isFollowing: true });
  };

  /** Scrolling up ends the following, and scrolling to the end begins it. */
  scrolled = ({ currentTarget: { scrollTop, scrollHeight, clientHeight } }) => {
    const isAtEnd = scrollHeight - scrollTop - clientHeight < 8;
    const isFollowing = isAtEnd
      ? this.state.isFollowing || !this.tail.data?.hasLater
      : this.state.isFollowing && scrollTop >= this.scrollTop;
    this.scrollTop = scrollTop;
    if (isFollowing !== this.state.isFollowing) {
      this.setState({ isFollowing });
    }
  };

  render() {
    if (!server.testTools) {
      return div({ class: 'empty' }, h1('The tail is off'), howToRemember(), a({ href: address({}) }, 'All queues'));
    }
    const { filters } = this.props;
    const { entries, earlier, hasLater, isForgotten, sought } = this.tail.data ?? {};
    const { isPaused, isRestarted } = this.state;
    const open = (this.open =
      entries?.find((entry) => keyOf(entry) === filters.event) ??
      (this.open && keyOf(this.open) === filters.event ? this.open : undefined));
    const log = this.log.current;
    const isBehind = hasLater || log?.scrollHeight - log?.scrollTop - log?.clientHeight >= 8;
    return div(
      { class: 'tail' },
      this.heading(),
      this.tail.notice(),
      sought &&
        sought === filters.event &&
        !open &&
        p({ class: 'notice', role: 'status' }, 'The linked entry is no longer in the server’s history.'),
      isRestarted &&
        p({ class: 'notice', role: 'status' }, 'The server restarted, so earlier entries are no longer available.'),
      div(
        { class: `split ${open ? 'open' : ''}` },
        section(
          { class: 'messages', 'aria-label': 'Events and requests' },
          div(
            { class: 'log', ref: this.log, onScroll: this.scrolled },
            earlier !== undefined &&
              button({ type: 'button', class: 'more', onClick: () => this.show('earlier') }, 'Show earlier'),
            earlier === undefined &&
              isForgotten &&
              p(
                { class: 'progress' },
                'Earlier entries are no longer available because the server keeps only recent history.',
              ),
            entries?.length > 0 && this.table(entries, open),
            entries?.length === 0 && earlier === undefined && !hasLater && this.nothing(),
            hasLater && button({ type: 'button', class: 'more', onClick: () => this.show('later') }, 'Show later'),
          ),
          entries?.length > 0 &&
            !this.isFollowing() &&
            !isPaused &&
            !open &&
            isBehind &&
            button({ type: 'button', class: 'follow', onClick: this.follow }, 'Jump to latest'),
        ),
        open &&
          h(EntryPanel, {
            key: keyOf(open),
            entry: open,
            filters,
            latest: entries?.findLast(({ messageId }) => messageId === open.messageId)?.number,
          }),
      ),
    );
  }

  heading() {
    const { filters } = this.props;
    const { isPaused } = this.state;
    const entries = this.tail.data?.entries ?? [];
    const names = this.names.data ?? [];
    const seen = entries.map(({ event, request }) => (event ?? request).queue ?? (event ?? request).topic);
    const choices = [...new Set([...names, ...seen, filters.queue])].filter(Boolean).sort();
    const changed = (name) => (event) => filter({ [name]: event.target.value, event: '' });
    return div(
      { class: 'heading' },
      h1('Tail', span({ class: `pulse ${isPaused ? 'paused' : ''}`, role: 'status' }, isPaused ? 'Paused' : 'Live')),
      div(
        { class: 'filters' },
        filters.after &&
          span(
            { class: 'restriction' },
            'After entry',
            span(filters.after),
            button(
              {
                type: 'button',
                class: 'quiet',
                'aria-label': 'Include earlier entries',
                onClick: () => filter({ after: '' }),
              },
              '×',
            ),
          ),
        h(SearchField, {
          placeholder: 'Body, ID, action or error',
          label: 'Search text',
          value: filters.value ?? '',
          search: (value) => filter({ value, event: '' }),
        }),
        select(
          { 'aria-label': 'Queue or topic', value: filters.queue ?? '', onChange: changed('queue') },
          option({ value: '' }, 'All queues'),
          choices.map((name) => option({ key: name, value: name }, name)),
        ),
        select(
          { 'aria-label': 'Show', value: filters.show ?? '', onChange: changed('show') },
          KINDS.map(([value, text]) => option({ value }, text)),
        ),
        h(ColumnChooser, {
          filters,
          bodies: entries
            .map((entry) => entry.excerpt)
            .filter(Boolean)
            .reverse(),
        }),
        button(
          { type: 'button', class: 'pause', onClick: () => this.setState({ isPaused: !isPaused }) },
          isPaused ? 'Resume' : 'Pause',
        ),
      ),
    );
  }

  /**
   * @param {Entry[]} entries
   * @param {Entry} [open]
   */
  table(entries, open) {
    const columns = columnsOf(this.props.filters);
    const sources = entries.map(({ event, request }) => event ?? request);
    const showsAccount =
      new Set(sources.map(({ api, account }) => `${api.toUpperCase()} ${account}`)).size >
      new Set(sources.map(({ api }) => api.toUpperCase())).size;
    const tabStop = entries.includes(open) ? open : entries.at(this.state.isFollowing ? -1 : 0);
    return table(
      { class: 'entries' },
      thead(
        tr(
          th({ class: 'time' }, 'Time'),
          th({ class: 'what' }, 'Event or request'),
          th({ class: 'where' }, 'Queue or topic'),
          showsAccount && th({ class: 'owner' }, 'Account'),
          columnHeads(columns),
          th('Body or result'),
        ),
      ),
      tbody(entries.map((entry) => this.row(entry, { open, columns, showsAccount, isTabStop: entry === tabStop }))),
    );
  }

  /**
   * @param {Entry} entry
   * @param {{ open?: Entry, columns: string[], showsAccount: boolean, isTabStop: boolean }} options
   */
  row(entry, { open, columns, showsAccount, isTabStop }) {
    const { filters } = this.props;
    const { event, request, messageId, fields } = entry;
    const source = event ?? request;
    const key = keyOf(entry);
    const isOpen = key === filters.event;
    const isProblem = event?.type !== 'pushed' && event?.type !== 'sent';
    const kind = event ? 'event' : `request ${isEmptyReceive(request) ? 'idle' : request.outcome}`;
    return tr(
      { key, class: `${kind} ${isOpen ? 'open' : ''} ${messageId && messageId === open?.messageId ? 'related' : ''}` },
      td({ class: 'time' }, moment(source.time)),
      td(
        { class: 'what' },
        a(
          {
            class: 'row',
            href: address({ screen: 'tail', filters: { ...filters, event: key } }),
            'aria-current': isOpen ? 'true' : undefined,
            tabindex: isTabStop ? 0 : -1,
            onClick: focusPanel,
          },
          event ? eventName(event) : highlighted(request.action, filters.value),
        ),
      ),
      td({ class: 'where' }, sourceName(source)),
      showsAccount && td({ class: 'owner' }, source.account),
      columnCells(columns, (path) => fields?.[path], filters.value),
      event
        ? td(
            { class: 'body' },
            span({ dir: 'auto' }, excerpt(entry.excerpt ?? '', filters.value)),
            reasonList(event, isProblem ? 'alarm' : 'note', filters.value),
          )
        : td(
            { class: 'result' },
            highlighted(result(request), filters.value),
            span(
              { class: 'note' },
              request.outcome === 'failed' && !request.fault && request.errorMessage
                ? [' · ', highlighted(request.errorMessage, filters.value)]
                : !isEmptyReceive(request) && ` · ${count(request.durationMillis)} ms`,
            ),
            request.fault && span({ class: 'tag warn' }, 'Fault'),
          ),
    );
  }

  nothing() {
    const { value, queue, show, after, account } = this.props.filters;
    return div(
      { class: 'empty' },
      h2(value || queue || show ? 'No matches yet' : 'No activity yet'),
      p('Messages and requests appear here in real time, including messages that are consumed immediately.'),
      value || queue || show
        ? a({ href: address({ screen: 'tail', filters: { after } }) }, 'Clear filters')
        : account &&
            p(
              'If your application is running, it may be using a different account. ',
              a({ href: address({ screen: 'tail', filters: { after, account: '' } }) }, 'Show all accounts'),
            ),
    );
  }
}

/** @param {Filters} filters */
function parameters(filters) {
  const { account, after, queue, show, value } = filters;
  return { account, after, queue, show, search: value, field: columnsOf(filters).join() };
}

/**
 * Keeps only the latest entries.
 *
 * @param {Excerpt} shown
 */
function latest(shown, limit) {
  const entries = shown.entries.slice(-limit);
  return { ...shown, entries, earlier: entries.length < shown.entries.length ? entries[0].number : shown.earlier };
}

/** Repeated empty receives are one entry, which moves to where the latest is. */
function joined(earlier, later) {
  const keys = new Set(later.map(keyOf));
  return [...earlier.filter((entry) => !keys.has(keyOf(entry))), ...later];
}
