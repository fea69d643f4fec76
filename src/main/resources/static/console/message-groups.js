import { Component, h } from './preact.module.js';
import { Live, server } from './api.js';
import { preview } from './body.js';
import { act } from './bulk.js';
import { named, SearchField, tags, unseenHead, when } from './elements.js';
import { count } from './format.js';
import { address, filter } from './route.js';
import { capitalized, groupWords, stateNames } from './states.js';

const {
  a,
  button,
  div,
  form,
  h2,
  input,
  label,
  option,
  p,
  section,
  select,
  small,
  span,
  table,
  tbody,
  td,
  th,
  thead,
  tr,
} = tags;

const PAGE = 50;
/** The maximum number of messages that the server counts in a group. */
const MAX_COUNTED = 1000;

/** @typedef {Partial<Schemas['MessageGroupPage']>} MessageGroupsState */

/**
 * The message groups or channels of a FIFO queue: which are blocked, by which message, and until when.
 *
 * @extends {Component<Pick<QueueProps, 'api' | 'route' | 'clock' | 'changed'>, MessageGroupsState>}
 */
export class MessageGroupsScreen extends Component {
  /** @type {MessageGroupsState} */
  state = {};
  restsUntil = 0;

  componentDidMount() {
    this.live = new Live(() => performance.now() < this.restsUntil || this.load());
  }

  componentWillUnmount() {
    this.live?.stop();
  }

  componentDidUpdate({ route }) {
    if (JSON.stringify(route.filters) !== JSON.stringify(this.props.route.filters)) {
      this.load();
    }
  }

  async load() {
    const {
      api,
      clock,
      route: { filters },
    } = this.props;
    const limit = Math.min(500, Math.max(PAGE, this.state.groups?.length ?? 0));
    const start = performance.now();
    const page = await api
      .get('/message-groups', {
        group: filters.group,
        search: filters.value,
        blocked: filters.blocked,
        order: filters.order,
        limit,
      })
      .catch(() => undefined);
    this.restsUntil = performance.now() + 50 * (performance.now() - start); // an open page must not burden the server
    if (page && filters === this.props.route.filters) {
      clock.set(page.now);
      this.setState(page.next ? page : { ...page, next: undefined });
    }
  }

  more = async () => {
    const { group, value, blocked } = this.props.route.filters;
    const page = await this.props.api.get('/message-groups', {
      group,
      search: value,
      blocked,
      after: this.state.next,
      limit: PAGE,
    });
    this.setState(({ groups }) => ({ groups: [...groups, ...page.groups], next: page.next }));
  };

  render() {
    const { route } = this.props;
    const { groups, total, blocked, next } = this.state;
    const { group, value = '', order = '', blocked: onlyBlocked } = route.filters;
    const { one, many, blocked: adjective } = groupWords(route.queue.api);
    return (
      groups &&
      section(
        { 'aria-label': capitalized(many), class: 'messages' },
        total > 0 &&
          form(
            { class: 'filters', role: 'search', onSubmit: (event) => event.preventDefault() },
            h(SearchField, {
              placeholder: `Search ${many}`,
              label: `Search ${many} by name`,
              value,
              search: (text) => filter({ value: text }),
            }),
            label(
              { class: 'check' },
              input({
                type: 'checkbox',
                checked: onlyBlocked === 'true',
                onChange: (event) => filter({ blocked: event.target.checked ? 'true' : '' }),
              }),
              `${capitalized(adjective)} only`,
            ),
            select(
              { 'aria-label': 'Order', value: order, onChange: (event) => filter({ order: event.target.value }) },
              option({ value: '' }, 'Longest waiting first'),
              option({ value: 'received' }, 'Most received first'),
            ),
            span(
              { class: 'note' },
              `${count(blocked)} of ${count(total)} ${many} ${blocked === 1 ? 'is' : 'are'} ${adjective}`,
            ),
          ),
        groups.length > 0 &&
          table(
            { class: 'message-groups' },
            thead(
              tr(
                th(capitalized(one)),
                th({ class: 'number' }, 'Messages'),
                th({ class: 'state' }, 'Next message'),
                th({ class: 'wide' }, 'Body'),
                th({ class: 'number wide' }, 'Received'),
                th({ class: 'number' }, 'Waiting'),
                unseenHead('Actions', 'choices'),
              ),
            ),
            tbody(groups.map((each) => this.row(each))),
          ),
        groups.length === 0 &&
          div(
            { class: 'empty' },
            total === 0
              ? [h2(`No ${many}`), p(`${capitalized(many)} appear here when this queue has messages.`)]
              : [
                  p(`No matching ${many}.`),
                  a(
                    { href: address({ queue: route.queue, filters: { group, view: 'message-groups' } }) },
                    `Show all ${many}`,
                  ),
                ],
          ),
        next && button({ type: 'button', class: 'more', onClick: this.more }, 'Show more'),
      )
    );
  }

  /** @param {Schemas['MessageGroupView']} group */
  row({ name, messages, first, blockedUntil, holder }) {
    const {
      route: { queue, filters },
      clock,
    } = this.props;
    const { state, body, decodedBody, receiveCount, sent } = first;
    const isBehindBatch = blockedUntil && state === 'visible' && receiveCount > 0;
    return tr(
      { key: name, class: isBehindBatch ? 'inFlight' : state },
      td(
        { class: 'name', dir: 'auto' },
        a({ class: 'row', href: address({ queue, filters: { group: filters.group, messageGroup: name } }) }, name),
      ),
      td({ class: 'number' }, messages >= MAX_COUNTED ? `${count(MAX_COUNTED)}+` : count(messages)),
      td(
        { class: 'state' },
        isBehindBatch ? named('inFlight', 'Waits for its batch') : named(state, stateNames(queue.api)[state]),
        blockedUntil && when(blockedUntil, `${clock.until(blockedUntil)} left`),
        holder && small(` held by ${holder}`),
      ),
      td({ class: 'wide body', dir: 'auto' }, decodedBody ?? preview(body)),
      td({ class: 'number wide' }, receiveCount > 0 && `×${count(receiveCount)}`),
      td({ class: 'number' }, when(sent, clock.since(sent))),
      td(
        { class: 'choices' },
        !server.readOnly && [
          blockedUntil && button({ type: 'button', onClick: () => this.release(name) }, 'Release'),
          button(
            {
              type: 'button',
              title: 'Delete the next message so that the one after it can be delivered',
              onClick: () =>
                this.act('delete', [first], {
                  title: `Skip the next message in ${name}?`,
                  text: 'This deletes the message so that the one after it can be delivered.',
                  action: 'Skip',
                }),
            },
            'Skip',
          ),
        ],
      ),
    );
  }

  /**
   * Releases all messages of the group that are in flight, because the others would stay blocked behind the next one of
   * them.
   */
  async release(name) {
    const { queue, filters } = this.props.route;
    const hidden = await Promise.all(
      ['inFlight', 'delayed'].map((state) =>
        this.props.api.get('/messages', { group: filters.group, messageGroup: name, state, limit: 500 }),
      ),
    );
    this.act(
      'release',
      hidden.flatMap(({ messages }) => messages),
      { title: `Release ${groupWords(queue.api).one} ${name}?` },
    );
  }

  act(action, messages, question) {
    const { api, route, changed } = this.props;
    act(
      api,
      route.filters.group,
      action,
      messages.map(({ key }) => key),
      (result) => {
        changed(result);
        this.restsUntil = 0;
        this.live?.now();
      },
      question,
    );
  }
}
