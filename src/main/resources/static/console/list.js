import { Component, createRef, h } from './preact.module.js';
import { server } from './api.js';
import { archivedCount, archiveNotices, emptyArchive, isArchive, OUTCOMES, replayTag } from './archive.js';
import { preview } from './body.js';
import { actionName, actOnAll, question, select } from './bulk.js';
import { Action, Change } from './change.js';
import { columnCells, columnHeads, columnsOf } from './columns.js';
import { ociCommand, queueAddress, shell } from './command.js';
import { ask } from './dialog.js';
import { copyable, dismissButton, named, tags, when } from './elements.js';
import { exportSelected } from './export.js';
import { count, size } from './format.js';
import { focusPanel } from './keys.js';
import { PassedThrough } from './passed.js';
import { PagedQuery } from './query.js';
import { canRedrive } from './recipients.js';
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
/** The filters that cannot be applied to messages that have left the queue. */
const OF_STORED_ONLY = ['state', 'sent', 'source', 'withoutAttribute', 'emptyAttribute', 'withoutSource', 'cause'];

const canRelease = ({ state }) => state !== 'visible' && state !== 'expired';

/**
 * @typedef {object} Rows
 * @property {Message[]} items
 * @property {Record<string, string>} criteria computed once, because "today" must not change from page to page
 * @property {number} read how many messages the server has examined
 * @property {string} [next]
 * @property {number} [waiting] how many new messages are held back
 */

/**
 * `all` is what matched when the user selected all matches. `chosen` then has the exceptions.
 *
 * @typedef {{ chosen: Map<string, Message>, all?: Promise<Schemas['SelectionView']> }} MessageListState
 */

/**
 * The messages of a queue that match the filters in the address, and what can be done with them.
 *
 * @extends {Component<QueueProps & {
 *   foundDeadLetters: () => void,
 *   ref?: import('./preact.module.js').Ref<MessageList>,
 * }, MessageListState>}
 */
export class MessageList extends Component {
  /** @type {MessageListState} */
  state = { chosen: new Map() };
  /** @type {PagedQuery<Rows>} */
  rows = new PagedQuery(this, (limit, previous, isReload) => this.load(limit, previous, isReload), {
    key: () => listed(this.props.route),
    size: PAGE,
    idOf: ({ id }) => id,
    cost: 10,
    merge: (polled, before) => (this.isRead() && before.items.length > 0 ? inPlace(polled, before) : polled),
    isHeld: () => this.hasSelection(), // a ticked row could leave, or a new one look selected
  });
  /** The IDs of the rows that `all` lacks, because they arrived after it was made. */
  unselectable = new Set();
  selecting = new Change(this, { showsFailure: false });
  list = createRef();
  wasEmpty = false;

  componentDidUpdate({ route }) {
    if (route.message && !this.props.route.message) {
      this.takeFocusFrom(route.message);
    }
    if (listed(route) !== listed(this.props.route)) {
      this.chooseNone();
    }
  }

  shown() {
    return this.rows.data?.items ?? [];
  }

  /** Returns the focus to the list when the side panel closes. */
  takeFocusFrom(closed) {
    const row = this.list.current.querySelectorAll('a.row')[this.shown().findIndex(({ key }) => isSame(key, closed))];
    document.activeElement === document.body && (row ?? document.querySelector('.heading .actions a'))?.focus();
  }

  isSearch() {
    return isSearch(this.props.route.filters);
  }

  /**
   * @param {number} limit
   * @param {Rows | undefined} previous
   * @param {boolean} isReload
   * @returns {Promise<Rows>}
   */
  async load(limit, previous, isReload) {
    const { api, clock, route } = this.props;
    const { order } = route.filters;
    const wanted = previous?.criteria ?? criteria(route.filters, clock.now());
    const field = columnsOf(route.filters).join();
    const { messages, now, read, next } = await api.get('/messages', {
      ...wanted,
      order,
      field,
      after: previous?.next,
      limit,
    });
    clock.set(now);
    messages.some((message) => message.deadLetterSource) && this.props.foundDeadLetters();
    isReload || (await this.findUnselectable(messages));
    return { items: messages, criteria: wanted, read: (previous?.read ?? 0) + read, next };
  }

  /** @param {Message[]} messages that are about to be added to the list */
  async findUnselectable(messages) {
    const { unselectable } = this;
    const selection = await this.state.all?.catch(() => undefined); // `chooseAll` reports that
    if (selection && messages.length > 0) {
      const ids = messages.map(({ id }) => id).join();
      const { lacking } = await this.props.api.get(`/selections/${/** @type {'id'} */ (selection.id)}`, { ids });
      lacking.forEach((id) => unselectable.add(id));
    }
  }

  /** Whether moving the rows would disturb the user. */
  isRead() {
    const list = this.list.current;
    return (
      this.hasSelection() ||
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
    this.chooseNone();
    this.rows.refresh();
  };

  isSelectable = ({ id }) => !this.state.all || !this.unselectable.has(id);

  isChosen = ({ id }) => this.isSelectable({ id }) && this.state.chosen.has(id) !== Boolean(this.state.all);

  /** The ticked rows, as they were when they were ticked. */
  ticked() {
    return this.shown().flatMap(({ id }) => this.state.chosen.get(id) ?? []);
  }

  hasSelection() {
    return this.state.all ? this.shown().length > 0 : this.ticked().length > 0;
  }

  /** Chooses a message as it is shown now, or all from the one before if Shift is held. */
  choose(message, event) {
    const messages = this.shown().filter(this.isSelectable);
    const end = messages.indexOf(message);
    const begin = event.shiftKey && this.last ? messages.findIndex(({ id }) => id === this.last) : end;
    const range = messages.slice(Math.min(begin < 0 ? end : begin, end), Math.max(begin, end) + 1);
    const isAdded = event.target.checked !== Boolean(this.state.all);
    const chosen = new Map(this.state.chosen);
    range.forEach((each) => (isAdded ? chosen.has(each.id) || chosen.set(each.id, each) : chosen.delete(each.id)));
    this.last = message.id;
    this.setState({ chosen });
  }

  chooseShown = (event) => {
    const present = this.shown().filter(({ state }) => event.target.checked && state !== 'gone');
    this.setState({ chosen: new Map(present.map((each) => [each.id, each])), all: undefined });
  };

  /** The actions are offered at once, and wait for the server themselves. */
  chooseAll(name) {
    const { chosen } = this.state;
    this.selecting.run(name, async () => {
      const all = select(this.props, this.rows.data.criteria);
      this.unselectable = new Set();
      this.setState({ chosen: new Map(), all });
      this.selecting.edited(); // the button is gone, so another press is a new one
      await all.catch((failure) => {
        this.setState((state) => (state.all === all ? { chosen, all: undefined } : {}));
        throw failure;
      });
    });
  }

  chooseNone = () => this.setState({ chosen: new Map(), all: undefined });

  /** How many messages there are to list, in all states of a queue or else in its archive. */
  total() {
    const { queue, group, route } = this.props;
    return isArchive(route.filters) ? archivedCount(queue, group) : group.visible + group.inFlight + group.delayed;
  }

  render() {
    const { queue, group, route } = this.props;
    const isArchived = isArchive(route.filters);
    return section(
      { 'aria-label': 'Messages', class: 'messages', ref: this.list },
      (this.isSearch() || queue.groups.length > 1 || this.total() !== 0 || (server.testTools && queue.deleted > 0)) &&
        h(SearchForm, {
          filters: route.filters,
          api: queue.api,
          isOrdered: !queue.fifo || isArchived,
          bodies: [...this.shown().map(({ decodedBody }) => decodedBody), ...this.shown().map(({ body }) => body)],
        }),
      isArchived && archiveNotices(queue, group),
      isArchived &&
        !server.readOnly &&
        this.shown().length > 0 &&
        div(
          { class: 'actions of' },
          button(
            { type: 'button', disabled: this.hasSelection(), onClick: this.replayAll },
            this.isSearch() ? 'Replay all matches' : 'Replay all',
          ),
        ),
      this.messages(),
      this.below(),
      this.hasSelection() && this.actions(),
    );
  }

  messages() {
    const { items: messages = [], read = 0, waiting, next } = this.rows.data ?? {};
    const { isLoading, refusal, data } = this.rows;
    const isComplete = data && !next;
    const chosen = messages.filter(this.isChosen).length;
    const { message: open, filters } = this.props.route;
    const columns = columnsOf(filters);
    const tabStop = messages.find(({ key }) => isSame(key, open)) ?? messages[0];
    const isSearching = this.isSearch();
    const isArchived = isArchive(filters);
    const total = this.total();
    const divided = messages.some((message) => message.messageGroup)
      ? 'Message group'
      : messages.some((message) => message.channel) && 'Channel';
    return [
      waiting > 0 && button({ type: 'button', class: 'new', onClick: this.showNew }, `${count(waiting)} new`),
      this.rows.notice(),
      total > MAX_SORTED &&
        !this.props.queue.fifo &&
        !isArchived &&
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
                    onChange: this.chooseShown,
                    checked: chosen === messages.length,
                    indeterminate: chosen > 0 && chosen < messages.length,
                  }),
                ),
              ),
              th({ class: 'state' }, 'State'),
              columnHeads(columns, (path) => messages.map(({ fields }) => fields?.[path])),
              th({ class: 'body' }, 'Body'),
              divided && th({ class: 'part' }, divided),
              th({ class: 'short-id' }, 'ID'),
              th({ class: 'number receives' }, 'Received'),
              th({ class: 'number sent' }, isArchived ? 'Finished' : 'Sent'),
            ),
          ),
          tbody(messages.map((message) => this.row(message, { columns, divided, isTabStop: message === tabStop }))),
        ),
      isSearching &&
        !isComplete &&
        !refusal &&
        p(
          { class: 'progress', role: 'status' },
          `Searched ${count(read)} of ${count(Number.isFinite(total) ? Math.max(read, total) : total)} messages`,
          isLoading
            ? button({ type: 'button', onClick: () => this.rows.stop() }, 'Stop')
            : button({ type: 'button', onClick: this.rows.more }, 'Continue searching'),
        ),
      !isSearching && next && button({ type: 'button', class: 'more', onClick: this.rows.more }, 'Show more'),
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
      archived,
      messageGroup,
      channel,
    } = message;
    const time = archived?.finished ?? message.sent;
    const {
      route: { queue, filters, message: open },
      clock,
    } = this.props;
    const isOpen = isSame(key, open);
    const searched = searchedText(filters);
    const tabindex = isTabStop ? 0 : -1;
    const text = message.excerpt ?? decodedBody ?? preview(body);
    const isChosen = this.isChosen(message);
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
            disabled: (state === 'gone' && !isChosen) || !this.isSelectable(message),
            title: this.isSelectable(message) ? undefined : 'Arrived after you selected all',
            onClick: (event) => this.choose(message, event),
          }),
        ),
      ),
      td(
        { class: 'state' },
        named(state, state === 'gone' ? 'No longer in this list' : stateNames(queue.api)[state]),
        (state === 'inFlight' || state === 'delayed') && when(visibleAt, clock.until(visibleAt)),
        archived && span({ class: 'note', title: OUTCOMES[archived.outcome] }, ` ${archived.outcome}`),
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
          replayTag(message),
          binary ? `${size(bytes)} of binary data` : text.trim() ? excerpt(text, searched) : '(blank)',
        ),
      ),
      divided && td({ class: 'part', title: messageGroup ?? channel }, messageGroup ?? channel),
      td({ class: 'short-id' }, id.length > ID_CHARACTERS + 1 ? `…${id.slice(-ID_CHARACTERS)}` : id),
      td({ class: 'number receives' }, receiveCount > 0 && `×${count(receiveCount)}`),
      td({ class: 'number sent' }, when(time, clock.since(time))),
    );
  }

  /** Shows the actions for the selected messages, below the list. */
  actions() {
    const { all, chosen } = this.state;
    const { queue, group, route } = this.props;
    const { filters } = route;
    const ticked = this.ticked();
    const isHidden = all ? filters.state !== 'visible' : ticked.some(canRelease);
    const selectAll = this.isSearch() || filters.state ? 'Select all matches' : 'Select all';
    const action = (name, isPossible = true) =>
      !server.readOnly &&
      isPossible &&
      button(
        { type: 'button', class: name === 'delete' ? 'danger' : '', onClick: () => this.act(name) },
        actionName(name),
      );
    return div(
      { class: 'selection', role: 'group', 'aria-label': 'Selected messages' },
      span({ role: 'status' }, all ? `All messages${this.described()}` : `${count(ticked.length)} selected`),
      !all &&
        this.rows.data.next &&
        this.shown().every(({ id, state }) => chosen.has(id) || state === 'gone') &&
        button(
          { type: 'button', class: 'quiet', disabled: this.selecting.isBusy, onClick: () => this.chooseAll(selectAll) },
          selectAll,
        ),
      isArchive(filters)
        ? action('replay')
        : [action('redrive', canRedrive(queue, group, all ? this.shown() : ticked)), action('release', isHidden)],
      action('delete'),
      this.exportControl(),
      dismissButton(this.chooseNone, 'Clear selection'),
    );
  }

  /** Describes the selection of all matches in words that follow "messages". */
  described() {
    const { size: exceptions } = this.state.chosen;
    const except = exceptions > 0 ? `, except the ${count(exceptions)} that you unticked` : '';
    return described(this.props.route.filters, this.props.queue.api) + except;
  }

  /** The IDs of the unticked exceptions to all matches. */
  except() {
    return [...this.state.chosen.keys()].join() || undefined;
  }

  exportControl() {
    const { api, group } = this.props;
    const { all, chosen } = this.state;
    const keys = this.ticked().map(({ key }) => key);
    const parameters = { group: group.name, ...(all ? { except: this.except() } : { messages: keys.join() }) };
    const run = async () => {
      const selection = await all;
      const link = api.link('/export', { ...parameters, selection: selection?.id, endMark: true });
      await exportSelected(this.props, link, selection ? selection.selected - chosen.size : keys.length);
    };
    return api.link('/export', parameters).length < MAX_LINK && h(Action, { label: 'Export', run });
  }

  replayAll = () => actOnAll(this.props, 'replay', this.rows.data.criteria, this.described());

  act(action) {
    const report = (result) => {
      this.chooseNone();
      this.props.report(result);
    };
    const place = { ...this.props, report };
    const isWanted = (message) => action !== 'release' || canRelease(message);
    const matches = { ...this.rows.data.criteria, except: this.except() };
    this.state.all
      ? actOnAll(place, action, matches, this.described(), this.state.all)
      : ask(question(place, action, this.ticked().filter(isWanted)));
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
    const isComplete = this.rows.data && !this.rows.data.next;
    const nothing = isComplete && this.shown().length === 0 && this.nothing();
    const { state, by, name, op, value, messageGroup, columns } = filters;
    this.wasEmpty ||= Boolean(nothing) && !this.isSearch() && !state;
    const isOfStoredOnly = OF_STORED_ONLY.some((each) => filters[each]);
    return !isOfStoredOnly && isComplete && (this.wasEmpty || this.isSearch())
      ? h(
          PassedThrough,
          { key: JSON.stringify([group.name, by, name, op, value, messageGroup, columns]), queue, group, filters },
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
    if (isArchive(filters) && !this.isSearch()) {
      return emptyArchive(queue);
    }
    if (this.isSearch() || filters.state) {
      const state = isArchive(filters) ? filters.state : undefined;
      return div(
        { class: 'empty' },
        p('No matching messages.'),
        a(
          { href: address({ queue, filters: { group: filters.group, columns: filters.columns, state } }) },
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
      SQS: shell`curl ${`${url}?Action=SendMessage&MessageBody=Hello${sqsGroup}`}`,
      MNS:
        shell`curl ${`${url}/messages`} -H 'x-mns-version: 2015-06-06' -H 'Content-Type: text/xml' ` +
        shell`-d ${`<Message><MessageBody>Hello</MessageBody>${mnsGroup}</Message>`}`,
      OCI:
        queue.account === OCI_DEFAULT_ACCOUNT &&
        ociCommand(`/${url}/messages`, { messages: [{ content: 'Hello', ...ociChannel }] }),
    };
    const form = !server.readOnly && a({ href: address({ queue, message: NEW, filters }) }, 'Send one');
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

/** Identifies the list that a route shows. */
const listed = ({ filters }) => JSON.stringify(filters);

/**
 * Updates the rows without moving them, and counts the new ones. A missing row may only have been pushed to the next
 * page, unless a later row is still there.
 *
 * @param {Rows} polled
 * @param {Rows} before
 */
function inPlace(polled, before) {
  const latest = new Map(polled.items.map((message) => [message.id, message]));
  const known = new Set(before.items.map(({ id }) => id));
  const end = polled.next ? before.items.findLastIndex(({ id }) => latest.has(id)) : Infinity;
  const waiting = polled.items.filter(({ id }) => !known.has(id)).length;
  return {
    ...before,
    items: before.items.map(
      (message, i) => latest.get(message.id) ?? (i < end ? { ...message, state: 'gone' } : message),
    ),
    waiting,
  };
}
