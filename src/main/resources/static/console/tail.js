import { Component, createRef, h } from './preact.module.js';
import { get, Live, server } from './api.js';
import { columnCells, ColumnChooser, columnHeads, columnsOf } from './columns.js';
import { SearchField, tags } from './elements.js';
import { eventName, howToRemember, isEmptyReceive, keyOf, moment, result, sourceName } from './entries.js';
import { EntryPanel } from './entry.js';
import { count } from './format.js';
import { focusPanel } from './keys.js';
import { reasonList } from './reasons.js';
import { address, filter } from './route.js';
import { excerpt, highlighted } from './text.js';

const { a, button, div, h1, h2, option, p, section, select, span, table, tbody, td, th, thead, tr } = tags;

const PAGE = 200;
/** How many entries the page holds at most. The others are read again when somebody asks for them. */
const MAX_ROWS = 1000;
const INTERVAL = 1000;
/** The pause before the next request, as a multiple of the last response time. It spares a busy server. */
const COST_FACTOR = 4;

const KINDS = [
  ['', 'Everything'],
  ['events', 'Messages'],
  ['requests', 'Requests'],
  ['problems', 'Problems'],
];

/** @typedef {Schemas['TailEntry']} Entry */
/**
 * @typedef {object} TailState
 * @property {Entry[]} [entries] without a gap, the oldest first
 * @property {number} [earlier] if there may be earlier entries, the number that they come before
 * @property {boolean} [hasLater] whether there are entries that the page has no room for
 * @property {boolean} [isFollowing] whether new entries push old ones out and scroll into view
 * @property {boolean} [isPaused]
 * @property {boolean} [isForgotten]
 * @property {boolean} [isRestarted]
 * @property {string[]} [names] of queues and topics
 * @property {string} [failure]
 */

/**
 * Shows message events and requests live. With `after` in the address, as in the link of a failed
 * test, it begins there. Otherwise it follows the end.
 *
 * @extends {Component<{ filters: Filters }, TailState>}
 */
export class TailScreen extends Component {
  /** @type {TailState} */
  state = {};
  log = createRef();
  /** @type {HTMLElement | undefined} */
  openRow;
  /** Everything up to this number has been read. */
  cursor = 0;
  notBefore = 0;

  componentDidMount() {
    document.title = 'Tail · Polyqueue';
    if (server.testTools) {
      this.begin(!this.props.filters.after);
      this.live = new Live(
        () => this.state.isPaused || this.run.isBusy || performance.now() < this.notBefore || this.readOn(),
        INTERVAL,
      );
      this.loadNames();
      addEventListener('resize', this.resized);
    }
  }

  resized = () => this.forceUpdate();

  componentWillUnmount() {
    removeEventListener('resize', this.resized);
    this.live?.stop();
  }

  componentDidUpdate({ filters }) {
    if (!server.testTools) {
      return;
    }
    if (JSON.stringify(parameters(filters)) !== JSON.stringify(parameters(this.props.filters))) {
      this.begin(!this.props.filters.after);
    }
    if (filters.account !== this.props.filters.account) {
      this.loadNames();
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
    try {
      const [{ queues }, { topics }] = await Promise.all([
        get('/queues', { account, limit: 1000 }),
        get('/topics', { account }),
      ]);
      this.setState({ names: [...queues, ...topics].map(({ name }) => name) });
    } catch {
      // the names in the tail itself are still offered
    }
  }

  /** Forgets what is shown, and reads from the start or the end. */
  begin(isFollowing) {
    this.run = { isBusy: true, isFirst: true };
    this.cursor = Number(this.props.filters.after) || 0;
    this.setState(
      { entries: undefined, earlier: undefined, hasLater: false, isFollowing, isForgotten: false, failure: undefined },
      () => this.readOn(),
    );
  }

  /** Gets a page; undefined if that has failed, or the filters have changed since. */
  async read(range) {
    const { run } = this;
    const start = performance.now();
    run.isBusy = true;
    try {
      const page = await get('/tail', { ...parameters(this.props.filters), limit: PAGE, ...range });
      return run === this.run ? page : undefined;
    } catch (failure) {
      run === this.run && this.setState({ failure: failure.message });
      return undefined;
    } finally {
      run.isBusy = false;
      this.notBefore = performance.now() + COST_FACTOR * (performance.now() - start);
    }
  }

  /** Appends the entries that have arrived since the last read. */
  async readOn() {
    const fromEnd = this.run.isFirst ? this.state.isFollowing : this.isFollowing();
    const room = fromEnd ? PAGE : Math.min(PAGE, MAX_ROWS - (this.state.entries?.length ?? 0));
    if (!fromEnd && room <= 0 && this.state.hasLater) {
      return;
    }
    const page = await this.read({
      after: this.cursor,
      order: fromEnd ? 'newest' : 'oldest',
      limit: Math.max(1, room),
    });
    if (!page || (this.state.isPaused && !this.run.isFirst)) {
      return;
    }
    if (page.cursor < this.cursor) {
      // numbers begin again after a restart
      this.setState({ isRestarted: true });
      this.props.filters.after ? filter({ after: '', event: '' }) : this.begin(true);
      return;
    }
    if (room <= 0 && page.entries.length > 0) {
      this.setState({ hasLater: true });
      return;
    }
    const isNews = this.run.isFirst || page.entries.length > 0 || this.state.failure || this.state.hasLater;
    const hasMore = page.next !== undefined;
    this.run.isFirst = false;
    this.cursor = fromEnd ? page.cursor : (page.next ?? page.cursor);
    if (isNews) {
      const all = fromEnd && hasMore ? page.entries : joined(this.state.entries ?? [], page.entries);
      const entries = all.slice(-MAX_ROWS);
      const earlier =
        fromEnd && hasMore ? page.next : entries.length < all.length ? entries[0].number : this.state.earlier;
      this.setState({
        entries,
        earlier,
        hasLater: !fromEnd && hasMore,
        isForgotten: this.state.isForgotten || page.forgotten,
        failure: undefined,
      });
    }
  }

  showEarlier = async () => {
    this.run = { isBusy: false, isFirst: false }; // a response that is on its way would no longer fit
    this.setState({ isFollowing: false });
    const page = await this.read({ before: this.state.earlier });
    if (page) {
      const all = joined(page.entries, this.state.entries);
      const entries = all.slice(0, MAX_ROWS);
      const isCut = entries.length < all.length;
      this.cursor = isCut ? entries.at(-1).number : this.cursor;
      this.keepInView('first');
      this.setState({ entries, earlier: page.next, hasLater: this.state.hasLater || isCut });
    }
  };

  showLater = () => {
    const entries = this.state.entries.slice(PAGE - MAX_ROWS);
    const isCut = entries.length < this.state.entries.length;
    this.run = { isBusy: true, isFirst: true }; // which also reads during a pause
    this.keepInView('last');
    this.setState({ entries, earlier: isCut ? entries[0].number : this.state.earlier, isFollowing: false }, () =>
      this.readOn(),
    );
  };

  /** Keeps a row where it is during the next change. */
  keepInView(which) {
    const row = this.log.current.querySelector(`tbody tr:${which}-child`);
    this.anchor = row && { row, top: row.getBoundingClientRect().top };
  }

  follow = () => {
    filter({ event: '' });
    this.setState({ isPaused: false, isFollowing: true });
    this.notBefore = 0;
  };

  /** Scrolling up ends the following, and scrolling to the end begins it. */
  scrolled = ({ currentTarget: { scrollTop, scrollHeight, clientHeight } }) => {
    const isAtEnd = scrollHeight - scrollTop - clientHeight < 8;
    const isFollowing = isAtEnd
      ? this.state.isFollowing || !this.state.hasLater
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
    const { entries, earlier, hasLater, isPaused, isForgotten, isRestarted, failure } = this.state;
    const open = (this.open =
      entries?.find((entry) => keyOf(entry) === filters.event) ??
      (this.open && keyOf(this.open) === filters.event ? this.open : undefined));
    const log = this.log.current;
    const isBehind = hasLater || log?.scrollHeight - log?.scrollTop - log?.clientHeight >= 8;
    return div(
      { class: 'tail' },
      this.heading(),
      failure && p({ class: 'notice alarm', role: 'alert' }, failure),
      isRestarted &&
        p({ class: 'notice', role: 'status' }, 'The server restarted, so earlier entries are no longer available.'),
      div(
        { class: `split ${open ? 'open' : ''}` },
        section(
          { class: 'messages', 'aria-label': 'Events and requests' },
          div(
            { class: 'log', ref: this.log, onScroll: this.scrolled },
            earlier !== undefined &&
              button({ type: 'button', class: 'more', onClick: this.showEarlier }, 'Show earlier'),
            earlier === undefined &&
              isForgotten &&
              p(
                { class: 'progress' },
                'Earlier entries are no longer available because the server keeps only recent history.',
              ),
            entries?.length > 0 && this.table(entries, open),
            entries?.length === 0 && earlier === undefined && !hasLater && this.nothing(),
            hasLater && button({ type: 'button', class: 'more', onClick: this.showLater }, 'Show later'),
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
    const { entries = [], names = [], isPaused } = this.state;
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
            reasonList(event, isProblem ? 'alarm' : 'note'),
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

/** Repeated empty receives are one entry, which moves to where the latest is. */
function joined(earlier, later) {
  const keys = new Set(later.map(keyOf));
  return [...earlier.filter((entry) => !keys.has(keyOf(entry))), ...later];
}
