import { Component, createRef, h } from './preact.module.js';
import { Live, server } from './api.js';
import { preview } from './body.js';
import { act, actionName, actOnAll, redriveQuestion } from './bulk.js';
import { columnCells, columnHeads, columnsOf } from './columns.js';
import { ociCommand, queueAddress } from './command.js';
import { copyable, named, tags, when } from './elements.js';
import { count, size } from './format.js';
import { focusPanel } from './keys.js';
import { PassedThrough } from './passed.js';
import { redrivePath } from './recipients.js';
import { address, NEW } from './route.js';
import { criteria, described, isSearch, searchedText, SearchForm } from './search.js';
import { stateNames } from './states.js';
import { excerpt } from './text.js';

const { a, button, div, h2, input, label, p, section, span, table, tbody, td, th, thead, tr } = tags;

/** A request without a signature reaches only this account. */
const OCI_DEFAULT_ACCOUNT = 'oc1';
const PAGE = 50;
/** The maximum number of messages that the server sorts by send time. */
const MAX_SORTED = 10_000;
/** The end of an ID tells messages apart in all APIs. */
const ID_CHARACTERS = 8;
/** The maximum URL length that the server accepts. */
const MAX_LINK = 60_000;

/**
 * @typedef {{ messages: Message[], read: number, waiting: number, chosen: Map<string, Message>,
 *   isAll?: boolean, searching?: boolean, done?: boolean, problem?: string }} MessageListState
 */

/**
 * The messages of a queue that match the filters in the address, and what can be done with them.
 *
 * @extends {Component<Omit<QueueProps, 'refresh'>, MessageListState>}
 */
export class MessageList extends Component {
  /** @type {MessageListState} */
  state = { messages: [], read: 0, waiting: 0, chosen: new Map() };
  list = createRef();
  wasEmpty = false;

  componentDidMount() {
    this.live = new Live(() => this.refresh());
    this.search();
  }

  componentWillUnmount() {
    this.live?.stop();
    this.run = undefined;
  }

  componentDidUpdate({ route, changes }) {
    if (route.message && !this.props.route.message) {
      this.takeFocusFrom(route.message);
    }
    if (JSON.stringify(route.filters) !== JSON.stringify(this.props.route.filters)) {
      this.search();
    } else if (changes !== this.props.changes) {
      this.isSearch() && this.state.messages.length <= PAGE ? this.search() : this.live?.now();
    }
  }

  /** Returns the focus to the list when the side panel closes. */
  takeFocusFrom(closed) {
    const row =
      this.list.current.querySelectorAll('a.row')[this.state.messages.findIndex(({ key }) => isSame(key, closed))];
    document.activeElement === document.body && (row ?? document.querySelector('.heading .actions a'))?.focus();
  }

  isSearch() {
    return isSearch(this.props.route.filters);
  }

  /** Begins with the first message. */
  search() {
    this.setState({
      messages: [],
      read: 0,
      waiting: 0,
      done: false,
      problem: undefined,
      chosen: new Map(),
      isAll: false,
    });
    const {
      route: { filters },
      clock,
    } = this.props;
    // Computed once, because "today" must not change from page to page
    this.criteria = { ...criteria(filters, clock.now()), field: columnsOf(filters).join() };
    this.next = undefined;
    this.more();
  }

  /** Adds the next page. The server answers in steps, so that the search shows how far it is and can be stopped. */
  more = async () => {
    const run = (this.run = {});
    this.setState({ searching: true });
    let missing = PAGE;
    try {
      do {
        const page = await this.props.api.get('/messages', { ...this.criteria, after: this.next, limit: missing });
        if (this.run !== run) {
          return;
        }
        this.next = page.next;
        this.props.clock.set(page.now);
        missing -= page.messages.length;
        this.setState(({ messages, read }) => ({
          messages: [...messages, ...withoutKnown(page.messages, messages)],
          read: read + page.read,
          done: !page.next,
        }));
      } while (this.next && missing > 0);
    } catch (problem) {
      if (this.run !== run) {
        return;
      }
      this.setState({ problem: problem.message });
    }
    this.setState({ searching: false });
  };

  stop = () => {
    this.run = undefined;
    this.setState({ searching: false });
  };

  /** Gets the first messages again, unless they are the result of a search. */
  async refresh() {
    const run = this.run;
    if (!this.isSearch() && !this.state.searching) {
      const page = await this.firstPage().catch(() => undefined);
      if (page && run === this.run && !this.state.searching) {
        this.merge(page);
      }
    }
  }

  /** The server answers with a part of a page if the messages are large. */
  async firstPage() {
    const { criteria: wanted } = this;
    const messages = [];
    let next;
    do {
      const page = await this.props.api.get('/messages', { ...wanted, after: next, limit: PAGE - messages.length });
      messages.push(...withoutKnown(page.messages, messages));
      next = page.next;
    } while (next && messages.length < PAGE && !wanted.state);
    return { messages, next };
  }

  /** Shows new messages at once, or says that there are some if that would move what somebody is reading. */
  merge(page) {
    const { messages } = this.state;
    const latest = new Map(page.messages.map((message) => [message.id, message]));
    const known = new Set(messages.map((message) => message.id));
    const isOnePage = messages.length <= PAGE;
    if (isOnePage && !this.isRead()) {
      this.next = page.next;
      this.setState({ messages: page.messages, done: !page.next, waiting: 0 });
      return;
    }
    const isComplete = !page.next && !this.criteria.state;
    this.setState({
      messages: messages.map(
        (message) => latest.get(message.id) ?? (isComplete ? { ...message, state: 'gone' } : message),
      ),
      waiting: page.messages.filter((message) => !known.has(message.id)).length,
    });
  }

  isRead() {
    const list = this.list.current;
    return (
      this.state.chosen.size > 0 ||
      (Boolean(list) &&
        (list.matches(':hover') ||
          list.contains(document.activeElement) ||
          Boolean(list.querySelector('tr.open')) ||
          list.getBoundingClientRect().top < 0))
    );
  }

  showNew = () => {
    scrollTo({ top: 0 });
    document.activeElement instanceof HTMLElement && document.activeElement.blur();
    this.search();
  };

  /** Chooses a message as it is shown now, or all from the one before if Shift is held. */
  choose(message, event) {
    const { messages, chosen } = this.state;
    const end = messages.indexOf(message);
    const begin = event.shiftKey && this.last ? messages.findIndex(({ id }) => id === this.last) : end;
    const range = messages.slice(Math.min(begin < 0 ? end : begin, end), Math.max(begin, end) + 1);
    const isChosen = event.target.checked;
    const now = new Map(chosen);
    range.forEach((each) => (isChosen ? now.has(each.id) || now.set(each.id, each) : now.delete(each.id)));
    this.last = message.id;
    this.setState({ chosen: now, isAll: false });
  }

  chooseAll = (event) => {
    const { messages } = this.state;
    const present = messages.filter(({ state }) => state !== 'gone');
    this.setState({
      chosen: new Map(event.target.checked ? present.map((each) => [each.id, each]) : []),
      isAll: false,
    });
  };

  chooseNone = () => this.setState({ chosen: new Map(), isAll: false });

  render() {
    const { queue, route } = this.props;
    const { visible, inFlight, delayed } = this.props.group;
    return section(
      { 'aria-label': 'Messages', class: 'messages', ref: this.list },
      (this.isSearch() ||
        queue.groups.length > 1 ||
        visible + inFlight + delayed !== 0 ||
        (server.testTools && queue.deleted > 0)) &&
        h(SearchForm, {
          filters: route.filters,
          api: queue.api,
          isOrdered: !queue.fifo,
          bodies: [
            ...this.state.messages.map(({ decodedBody }) => decodedBody),
            ...this.state.messages.map(({ body }) => body),
          ],
        }),
      this.messages(),
      this.below(),
      this.state.chosen.size > 0 && this.actions(),
    );
  }

  messages() {
    const { messages, searching, done, read, waiting, problem, chosen } = this.state;
    const { message: open, filters } = this.props.route;
    const columns = columnsOf(filters);
    const tabStop = messages.find(({ key }) => isSame(key, open)) ?? messages[0];
    const isSearching = this.isSearch();
    const { visible, inFlight, delayed } = this.props.group;
    const total = visible + inFlight + delayed;
    const divided = messages.some((message) => message.messageGroup)
      ? 'Message group'
      : messages.some((message) => message.channel) && 'Channel';
    return [
      waiting > 0 && button({ type: 'button', class: 'new', onClick: this.showNew }, `${count(waiting)} new`),
      problem && p({ class: 'empty', role: 'alert' }, problem),
      total > MAX_SORTED &&
        !this.props.queue.fifo &&
        p(
          { class: 'note order' },
          `Above ${count(MAX_SORTED)} messages, the list is grouped by priority or channel,`,
          ' and received messages are listed separately.',
        ),
      messages.length > 0 &&
        table(
          { class: `list ${columns.length > 0 ? 'with-fields' : ''}` },
          thead(
            tr(
              th(
                { class: 'choice' },
                label(
                  input({
                    type: 'checkbox',
                    'aria-label': 'Select all messages shown',
                    onChange: this.chooseAll,
                    checked: chosen.size > 0 && chosen.size === messages.length,
                    indeterminate: chosen.size > 0 && chosen.size < messages.length,
                  }),
                ),
              ),
              th({ class: 'state' }, 'State'),
              columnHeads(columns, (path) => messages.map(({ fields }) => fields?.[path])),
              th({ class: 'body' }, 'Body'),
              divided && th({ class: 'part' }, divided),
              th({ class: 'short-id' }, 'ID'),
              th({ class: 'number receives' }, 'Received'),
              th({ class: 'number sent' }, 'Sent'),
            ),
          ),
          tbody(messages.map((message) => this.row(message, { columns, divided, isTabStop: message === tabStop }))),
        ),
      isSearching &&
        (searching || !done) &&
        p(
          { class: 'progress', role: 'status' },
          `Searched ${count(read)} of ${count(Number.isFinite(total) ? Math.max(read, total) : total)} messages`,
          searching
            ? button({ type: 'button', onClick: this.stop }, 'Stop')
            : button({ type: 'button', onClick: this.more }, 'Continue searching'),
        ),
      !isSearching && !searching && !done && button({ type: 'button', class: 'more', onClick: this.more }, 'Show more'),
    ];
  }

  /**
   * Tab stops at one row only, so that what follows the list is near. The arrow keys lead to the others.
   *
   * @param {Message} message
   */
  row(message, { columns, divided, isTabStop }) {
    const {
      id,
      key,
      state,
      body,
      decodedBody,
      fields,
      binary,
      size: bytes,
      visibleAt,
      receiveCount,
      sent,
      messageGroup,
      channel,
    } = message;
    const {
      route: { queue, filters, message: open },
      clock,
    } = this.props;
    const isOpen = isSame(key, open);
    const searched = searchedText(filters);
    const tabindex = isTabStop ? 0 : -1;
    const text = message.excerpt ?? decodedBody ?? preview(body);
    const isChosen = this.state.isAll || this.state.chosen.has(id);
    return tr(
      { key: id, class: `${isOpen ? 'open' : ''} ${isChosen ? 'chosen' : ''} ${state}` },
      td(
        { class: 'choice' },
        label(
          input({
            type: 'checkbox',
            'aria-label': `Select message ${id}`,
            checked: isChosen,
            tabindex,
            disabled: state === 'gone',
            onClick: (event) => this.choose(message, event),
          }),
        ),
      ),
      td(
        { class: 'state' },
        named(state, stateNames(queue.api)[state]),
        (state === 'inFlight' || state === 'delayed') && when(visibleAt, clock.until(visibleAt)),
      ),
      columnCells(columns, (path) => fields?.[path], searched),
      td(
        { class: 'body', dir: 'auto' },
        a(
          {
            class: 'row',
            href: address({ queue, message: key, filters }),
            'aria-current': isOpen ? 'true' : undefined,
            tabindex,
            onClick: focusPanel,
          },
          binary ? `${size(bytes)} of binary data` : text.trim() ? excerpt(text, searched) : '(blank)',
        ),
      ),
      divided && td({ class: 'part', title: messageGroup ?? channel }, messageGroup ?? channel),
      td({ class: 'short-id' }, id.length > ID_CHARACTERS + 1 ? `…${id.slice(-ID_CHARACTERS)}` : id),
      td({ class: 'number receives' }, receiveCount > 0 && `×${count(receiveCount)}`),
      td({ class: 'number sent' }, when(sent, clock.since(sent))),
    );
  }

  /** Shows the actions for the selected messages, below the list. */
  actions() {
    const { chosen, isAll, done, messages } = this.state;
    const {
      queue,
      group,
      route: { filters },
    } = this.props;
    const isHidden = isAll
      ? filters.state !== 'visible'
      : [...chosen.values()].some(({ state }) => state === 'inFlight' || state === 'delayed');
    const isDead = queue.sources.length > 0 || Boolean(group.deadLettersOf);
    const action = (name, isPossible = true) =>
      !server.readOnly &&
      isPossible &&
      button(
        { type: 'button', class: name === 'delete' ? 'danger' : '', onClick: () => this.act(name) },
        actionName(name),
      );
    return div(
      { class: 'selection', role: 'group', 'aria-label': 'Selected messages' },
      span(
        { role: 'status' },
        isAll ? `All messages${described(filters, queue.api)}` : `${count(chosen.size)} selected`,
      ),
      !isAll &&
        !done &&
        chosen.size === messages.length &&
        button(
          { type: 'button', class: 'quiet', onClick: () => this.setState({ isAll: true }) },
          this.isSearch() || filters.state ? 'Select all matches' : 'Select all',
        ),
      action('redrive', isDead),
      action('release', isHidden),
      action('delete'),
      this.exportLink(),
      button(
        {
          type: 'button',
          class: 'quiet',
          'aria-label': 'Clear selection',
          title: 'Clear selection',
          onClick: this.chooseNone,
        },
        '×',
      ),
    );
  }

  exportLink() {
    const { chosen, isAll } = this.state;
    const {
      api,
      clock,
      route: { filters },
    } = this.props;
    const { order, ...all } = criteria(filters, clock.now());
    const href = api.link(
      '/export',
      isAll ? all : { group: filters.group, messages: [...chosen.values()].map(({ key }) => key).join() },
    );
    return href.length < MAX_LINK && a({ class: 'button', href, download: '' }, 'Export');
  }

  act(action) {
    const {
      api,
      queue,
      route: { filters },
      changed,
    } = this.props;
    if (this.state.isAll) {
      actOnAll(
        api,
        action,
        { ...criteria(filters, this.props.clock.now()), order: '' },
        described(filters, queue.api),
        () => {
          this.chooseNone();
          changed();
        },
        redrivePath(queue, this.props.group, filters.source),
      );
    } else {
      const isWanted = ({ state }) => action !== 'release' || state !== 'visible';
      const keys = [...this.state.chosen.values()].filter(isWanted).map(({ key }) => key);
      act(
        api,
        filters.group,
        action,
        keys,
        (result) => {
          this.search();
          changed(result);
        },
        action === 'redrive' && redriveQuestion(queue, keys.length, this.props.group),
      );
    }
  }

  /**
   * Shows departed messages if the queue is empty or searched. The section then stays, or it would flicker in a busy
   * queue.
   */
  below() {
    const {
      queue,
      group,
      route: { filters },
    } = this.props;
    const { messages, searching, done, problem } = this.state;
    const isComplete = done && !searching && !problem;
    const nothing = isComplete && messages.length === 0 && this.nothing();
    const { state, sent, source, withoutAttribute, withoutSource, cause, by, name, value, messageGroup, columns } =
      filters;
    this.wasEmpty ||= Boolean(nothing) && !this.isSearch() && !state;
    const isOfStoredOnly = state || sent || source || withoutAttribute || withoutSource || cause;
    return !isOfStoredOnly && isComplete && (this.wasEmpty || this.isSearch())
      ? h(
          PassedThrough,
          { key: JSON.stringify([group.name, by, name, value, messageGroup, columns]), queue, group, filters },
          nothing,
        )
      : nothing;
  }

  nothing() {
    const {
      queue,
      group,
      route: { filters },
    } = this.props;
    if (this.isSearch() || filters.state) {
      return div(
        { class: 'empty' },
        p('No matching messages.'),
        a(
          { href: address({ queue, filters: { group: filters.group, columns: filters.columns } }) },
          'Show all messages',
        ),
      );
    }
    if (queue.sources.length > 0 || group.deadLettersOf) {
      return div(
        { class: 'empty' },
        h2('No dead letters'),
        p('Messages appear here when they have been received too many times.'),
      );
    }
    if (!group.enabled) {
      return div(
        { class: 'empty' },
        h2('No messages'),
        p('This consumer group is disabled, so it does not receive new messages.'),
      );
    }
    const url = queueAddress(queue).text;
    const sqsGroup = queue.fifo ? '&MessageGroupId=a&MessageDeduplicationId=1' : '';
    const mnsGroup = queue.fifo ? '<MessageGroupId>a</MessageGroupId>' : '';
    const ociChannel = queue.fifo && { messageDeduplicationId: '1', metadata: { channelId: 'a' } };
    const commands = {
      SQS: `curl '${url}?Action=SendMessage&MessageBody=Hello${sqsGroup}'`,
      MNS:
        `curl ${url}/messages -H 'x-mns-version: 2015-06-06' -H 'Content-Type: text/xml' ` +
        `-d '<Message><MessageBody>Hello</MessageBody>${mnsGroup}</Message>'`,
      OCI:
        queue.account === OCI_DEFAULT_ACCOUNT &&
        ociCommand(`/${url}/messages`, { messages: [{ content: 'Hello', ...ociChannel }] }),
    };
    const form = !server.readOnly && a({ href: address({ queue, message: NEW }) }, 'Send one');
    return div(
      { class: 'empty' },
      h2('No messages'),
      commands[queue.api]
        ? [
            p(form ? [form, ' from the console, or run this command:'] : 'To send one, run this command:'),
            copyable(commands[queue.api]),
          ]
        : form && p(form),
      p('New messages appear automatically. Viewing them does not consume them.'),
    );
  }
}

/** Whether two keys belong to the same message. A receive changes a message's key. */
function isSame(key, other) {
  return key.split('.')[2] === other?.split('.')[2];
}

function withoutKnown(more, messages) {
  const known = new Set(messages.map((message) => message.id));
  return more.filter((message) => !known.has(message.id));
}
