import { Component, createRef, h } from './preact.module.js';
import { Live, server } from './api.js';
import { preview } from './body.js';
import { act, actionName, actOnAll, redriveQuestion } from './bulk.js';
import { copyable, named, tags, when } from './elements.js';
import { count, size } from './format.js';
import { address, NEW } from './route.js';
import { criteria, described, isSearch, SearchForm } from './search.js';
import { STATE_NAMES } from './states.js';

const { a, button, div, h2, input, label, p, section, span, table, tbody, td, th, thead, tr } = tags;

const PAGE = 50;
/** Longer addresses are refused. */
const MAX_LINK = 60_000;

/**
 * @typedef {{ messages: Message[], read: number, waiting: number, chosen: Map<string, Message>,
 *   isAll?: boolean, searching?: boolean, done?: boolean, problem?: string }} MessageListState
 */

/**
 * The messages of a queue that match the filters in the address, and what can be done with them.
 *
 * @extends {Component<Omit<QueueProps, 'refresh'> & { groups: string[][] }, MessageListState>}
 */
export class MessageList extends Component {
  /** @type {MessageListState} */
  state = { messages: [], read: 0, waiting: 0, chosen: new Map() };
  list = createRef();

  componentDidMount() {
    this.live = new Live(() => this.refresh());
    this.search();
  }

  componentWillUnmount() {
    this.live?.stop();
    this.run = undefined;
  }

  componentDidUpdate({ route, changes }) {
    if (JSON.stringify(route.filters) !== JSON.stringify(this.props.route.filters)) {
      this.search();
    } else if (changes !== this.props.changes) {
      this.isSearch() && this.state.messages.length <= PAGE ? this.search() : this.live?.now();
    }
  }

  isSearch() {
    return isSearch(this.props.route.filters);
  }

  /** Begins with the first message. */
  search() {
    this.setState({ messages: [], read: 0, waiting: 0, done: false, problem: undefined, chosen: new Map(), isAll: false });
    this.criteria = criteria(this.props.route.filters, this.props.clock.now()); // "today" must not change from page to page
    this.next = undefined;
    this.more();
  }

  /** Adds the next page. The server answers in steps, so that the search shows how far it is and can be stopped. */
  more = async () => {
    const run = this.run = {};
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
          messages: [...messages, ...withoutKnown(page.messages, messages)], read: read + page.read, done: !page.next,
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
      const page = await this.props.api.get('/messages', { ...this.criteria, limit: PAGE }).catch(() => undefined);
      if (page && run === this.run && !this.state.searching) {
        this.merge(page);
      }
    }
  }

  /** Shows new messages at once, or says that there are some if that would move what somebody is reading. */
  merge(page) {
    const { messages } = this.state;
    const latest = new Map(page.messages.map(message => [message.id, message]));
    const known = new Set(messages.map(message => message.id));
    const isOnePage = messages.length <= PAGE;
    if (isOnePage && !this.isRead()) {
      this.next = page.next;
      this.setState({ messages: page.messages, done: !page.next, waiting: 0 });
      return;
    }
    const isComplete = !page.next && !this.criteria.state;
    this.setState({
      messages: messages.map(message => latest.get(message.id) ?? (isComplete ? { ...message, state: 'gone' } : message)),
      waiting: page.messages.filter(message => !known.has(message.id)).length,
    });
  }

  isRead() {
    const list = this.list.current;
    return this.state.chosen.size > 0
      || Boolean(list) && (list.matches(':hover') || list.contains(document.activeElement) || list.getBoundingClientRect().top < 0);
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
    range.forEach(each => isChosen ? now.has(each.id) || now.set(each.id, each) : now.delete(each.id));
    this.last = message.id;
    this.setState({ chosen: now, isAll: false });
  }

  chooseAll = event => {
    const { messages } = this.state;
    const present = messages.filter(({ state }) => state !== 'gone');
    this.setState({ chosen: new Map(event.target.checked ? present.map(each => [each.id, each]) : []), isAll: false });
  };

  chooseNone = () => this.setState({ chosen: new Map(), isAll: false });

  render() {
    const { queue, route, groups } = this.props;
    const { visible, inFlight, delayed } = this.props.group;
    return section({ 'aria-label': 'Messages', class: 'messages', ref: this.list },
      (this.isSearch() || groups.length > 1 || visible + inFlight + delayed !== 0)
        && h(SearchForm, { filters: route.filters, groups, isOrdered: !queue.fifo }),
      this.messages(),
      this.state.chosen.size > 0 && this.actions());
  }

  messages() {
    const { messages, searching, done, read, waiting, problem, chosen } = this.state;
    const { message: open } = this.props.route;
    const isSearching = this.isSearch();
    const { visible, inFlight, delayed } = this.props.group;
    const total = visible + inFlight + delayed;
    const divided = messages.some(message => message.messageGroup) ? 'Message group' : messages.some(message => message.channel) && 'Channel';
    return [
      waiting > 0 && button({ type: 'button', class: 'new', onClick: this.showNew }, `${count(waiting)} new`),
      problem && p({ class: 'empty', role: 'alert' }, problem),
      messages.length > 0 && table({ class: 'list' },
        thead(tr(
          th({ class: 'choice' }, label(input({ type: 'checkbox', 'aria-label': 'Select all that are shown', onChange: this.chooseAll,
            checked: chosen.size > 0 && chosen.size === messages.length, indeterminate: chosen.size > 0 && chosen.size < messages.length }))),
          th({ class: 'state' }, 'State'), th('Body'),
          divided && th({ class: 'part' }, divided), th({ class: 'number receives' }, 'Received'), th({ class: 'number sent' }, 'Sent'))),
        tbody(messages.map(message => this.row(message, open, divided)))),
      !searching && done && messages.length === 0 && !problem && this.nothing(),
      isSearching && (searching || !done) && p({ class: 'progress', role: 'status' },
        `Searched ${count(read)} of ${count(Number.isFinite(total) ? Math.max(read, total) : total)} messages`,
        searching
          ? button({ type: 'button', onClick: this.stop }, 'Stop')
          : button({ type: 'button', onClick: this.more }, 'Search on')),
      !isSearching && !searching && !done && button({ type: 'button', class: 'more', onClick: this.more }, 'Show more'),
    ];
  }

  row(message, open, divided) {
    const { id, key, state, body, binary, size: bytes, visibleAt, receiveCount, sent, messageGroup, channel } = message;
    const { route: { queue, filters }, clock } = this.props;
    const isOpen = open && open.split('.')[2] === key.split('.')[2];
    const isChosen = this.state.isAll || this.state.chosen.has(id);
    return tr({ key: id, class: `${isOpen ? 'open' : ''} ${isChosen ? 'chosen' : ''} ${state}` },
      td({ class: 'choice' }, label(input({ type: 'checkbox', 'aria-label': `Select message ${id}`, checked: isChosen,
        disabled: state === 'gone', onClick: event => this.choose(message, event) }))),
      td({ class: 'state' }, named(state, STATE_NAMES[state]), (state === 'inFlight' || state === 'delayed') && when(visibleAt, clock.until(visibleAt))),
      td({ class: 'body', dir: 'auto' },
        a({ class: 'row', href: address({ queue, message: key, filters }), 'aria-current': isOpen ? 'true' : undefined },
          binary ? `${size(bytes)} of binary data` : preview(body) || '(blank)')),
      divided && td({ class: 'part', title: messageGroup ?? channel }, messageGroup ?? channel),
      td({ class: 'number receives' }, receiveCount > 0 && `×${count(receiveCount)}`),
      td({ class: 'number sent' }, when(sent, clock.since(sent))));
  }

  /** What can be done with the chosen messages, below the list. */
  actions() {
    const { chosen, isAll, done, messages } = this.state;
    const { queue, group, route: { filters } } = this.props;
    const isHidden = isAll ? filters.state !== 'visible' : [...chosen.values()].some(({ state }) => state === 'inFlight' || state === 'delayed');
    const isDead = queue.sources.length > 0 || Boolean(group.deadLettersOf);
    const action = (name, isPossible = true) =>
      !server.readOnly && isPossible && button({ type: 'button', class: name === 'delete' ? 'danger' : '', onClick: () => this.act(name) }, actionName(name));
    return div({ class: 'selection', role: 'group', 'aria-label': 'Selected messages' },
      span({ role: 'status' }, isAll ? `All${described(filters) || ' messages'}` : `${count(chosen.size)} selected`),
      !isAll && !done && chosen.size === messages.length
        && button({ type: 'button', class: 'quiet', onClick: () => this.setState({ isAll: true }) }, this.isSearch() || filters.state ? 'Select all that match' : 'Select all'),
      action('redrive', isDead), action('release', isHidden), action('delete'),
      this.exportLink(),
      button({ type: 'button', class: 'quiet', 'aria-label': 'Select none', title: 'Select none', onClick: this.chooseNone }, '×'));
  }

  exportLink() {
    const { chosen, isAll } = this.state;
    const { api, clock, route: { filters } } = this.props;
    const { order, ...all } = criteria(filters, clock.now());
    const href = api.link('/export', isAll ? all : { group: filters.group, messages: [...chosen.values()].map(({ key }) => key).join() });
    return href.length < MAX_LINK && a({ class: 'button', href, download: '' }, 'Export');
  }

  act(action) {
    const { api, queue, route: { filters }, changed } = this.props;
    if (this.state.isAll) {
      actOnAll(api, action, { ...criteria(filters, this.props.clock.now()), order: '' }, described(filters), () => {
        this.chooseNone();
        changed();
      });
    } else {
      const isWanted = ({ state }) => action !== 'release' || state !== 'visible';
      const keys = [...this.state.chosen.values()].filter(isWanted).map(({ key }) => key);
      act(api, filters.group, action, keys, result => {
        this.search();
        changed(result);
      }, action === 'redrive' && redriveQuestion(queue, keys.length));
    }
  }

  nothing() {
    const { queue, group, route: { filters } } = this.props;
    if (this.isSearch() || filters.state) {
      return div({ class: 'empty' }, p('No message matches.'), a({ href: address({ queue }) }, 'Show all messages'));
    }
    if (queue.sources.length > 0 || group.deadLettersOf) {
      return div({ class: 'empty' }, h2('No dead letters'), p('Messages appear here after they were received too often.'));
    }
    const url = new URL('..', location.href).href.replace(/\/$/, '');
    const commands = {
      SQS: `curl '${url}/${queue.account}/${queue.key}?Action=SendMessage&MessageBody=Hello${queue.fifo
        ? '&MessageGroupId=a&MessageDeduplicationId=1' : ''}'`,
      MNS: `curl ${url}/queues/${queue.key}/messages -H 'x-mns-version: 2015-06-06' -H 'Content-Type: text/xml' `
        + "-d '<Message><MessageBody>Hello</MessageBody></Message>'",
    };
    const form = !server.readOnly && a({ href: address({ queue, message: NEW }) }, 'Send one');
    return div({ class: 'empty' },
      h2('No messages'),
      commands[queue.api] ? [p(form ? [form, ', here or with a command:'] : 'Send one:'), copyable(commands[queue.api])] : form && p(form),
      p('Messages appear here by themselves, and stay as they are.'));
  }
}

function withoutKnown(more, messages) {
  const known = new Set(messages.map(message => message.id));
  return more.filter(message => !known.has(message.id));
}
