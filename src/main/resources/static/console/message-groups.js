import { Component, h } from './preact.module.js';
import { server } from './api.js';
import { preview } from './body.js';
import { question } from './bulk.js';
import { ask } from './dialog.js';
import { named, SearchField, tags, unseenHead, when } from './elements.js';
import { count, messages } from './format.js';
import { wording } from './preview.js';
import { PagedQuery } from './query.js';
import { address, filter } from './route.js';
import { capitalized, groupWords, stateNames } from './states.js';

const {
  a,
  button,
  div,
  fieldset,
  form,
  h2,
  input,
  label,
  legend,
  li,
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
  ul,
} = tags;

const PAGE = 50;
/** The maximum number of messages that the server counts in a group. */
const MAX_COUNTED = 1000;
const MAX_NAMED = 10;

/**
 * The message groups or channels of a FIFO queue: which are blocked, by which message, and until when.
 *
 * @extends {Component<QueueProps>}
 */
export class MessageGroupsScreen extends Component {
  groups = new PagedQuery(this, (limit, previous) => this.load(limit, previous?.next), {
    key: () => this.props.route.filters,
    size: PAGE,
    idOf: ({ name }) => name,
    cost: 50,
  });
  /** The counts of the last answer, which keep the search form in place while the next one loads. */
  counts = { total: 0, blocked: 0 };

  async load(limit, after) {
    const { api, clock, route } = this.props;
    const { group, value: search, blocked, order } = route.filters;
    const page = await api.get('/message-groups', { group, search, blocked, order, after, limit });
    clock.set(page.now);
    this.counts = page;
    return { items: page.groups, next: page.next };
  }

  render() {
    const { route } = this.props;
    const { items: groups, next } = this.groups.data ?? {};
    const { total, blocked } = this.counts;
    const { group, value = '', order = '', blocked: onlyBlocked } = route.filters;
    const { one, many, blocked: adjective } = groupWords(route.queue.api);
    return section(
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
      this.groups.notice(),
      groups?.length > 0 &&
        table(
          { class: 'message-groups' },
          thead(
            tr(
              th(capitalized(one)),
              th({ class: 'number' }, 'Messages'),
              th({ class: 'state' }, 'Blocking or next'),
              th({ class: 'wide' }, 'Body'),
              th({ class: 'number wide' }, 'Received'),
              th({ class: 'number' }, 'Waiting'),
              unseenHead('Actions', 'choices'),
            ),
          ),
          tbody(groups.map((each) => this.row(each))),
        ),
      groups?.length === 0 &&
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
      order === 'received' &&
        groups?.length >= PAGE &&
        total > PAGE &&
        p({ class: 'progress' }, `This order shows only the first ${PAGE} ${many}. Search to find others.`),
      next && button({ type: 'button', class: 'more', onClick: this.groups.more }, 'Show more'),
    );
  }

  /** @param {Schemas['MessageGroupView']} group */
  row({ name, messages: size, first, blocker, blockedUntil, holder }) {
    const {
      route: { queue, filters },
      clock,
    } = this.props;
    const { state, body, decodedBody, receiveCount } = blocker ?? first;
    return tr(
      { key: name, class: state },
      td(
        { class: 'name', dir: 'auto' },
        a({ class: 'row', href: address({ queue, filters: { group: filters.group, messageGroup: name } }) }, name),
      ),
      td({ class: 'number' }, size >= MAX_COUNTED ? `${count(MAX_COUNTED)}+` : count(size)),
      td(
        { class: 'state' },
        named(state, stateNames(queue.api)[state]),
        blockedUntil && when(blockedUntil, `${clock.until(blockedUntil)} left`),
        holder && small(` held by ${holder}`),
      ),
      td({ class: 'wide body', dir: 'auto' }, decodedBody ?? preview(body)),
      td({ class: 'number wide' }, receiveCount > 0 && `×${count(receiveCount)}`),
      td({ class: 'number' }, when(first.sent, clock.since(first.sent))),
      td(
        { class: 'choices' },
        !server.readOnly && [
          state === 'inFlight' && button({ type: 'button', onClick: () => this.release(name) }, 'Release'),
          button(
            {
              type: 'button',
              title: 'Delete the next message so that the one after it can be delivered',
              onClick: () => this.skip(name, first),
            },
            'Skip',
          ),
        ],
      ),
    );
  }

  /** Returns the messages that block a group. It stays blocked while any of them is in flight. */
  async inFlight(messageGroup) {
    const { api, group } = this.props;
    const found = [];
    let after;
    do {
      const page = await api.get('/messages', { group: group.name, messageGroup, state: 'inFlight', after });
      found.push(...page.messages);
      after = page.next;
    } while (after);
    return found;
  }

  release(name) {
    const title = `Release ${groupWords(this.props.queue.api).one} ${name}?`;
    const lookUp = async () => {
      const batch = await this.inFlight(name);
      return batch.length === 0
        ? { text: 'None of its messages is in flight anymore.' }
        : {
            ...(await question(this.props, 'release', batch, { isNamed: true }).lookUp()),
            title,
            details: bodies(batch),
          };
    };
    ask({ title, action: 'Release', lookUp });
  }

  /** @param {Message} first */
  skip(name, first) {
    const { api, queue, group, report } = this.props;
    const { one } = groupWords(queue.api);
    const gone = `The message has already left the ${one}: it was deleted, expired or became a dead letter.`;
    const lookUp = async () => {
      const { messages: batch } = await api.get('/message-groups/batch', { group: group.name, messageGroup: name });
      if (batch[0]?.id !== first.id) {
        return { text: gone };
      }
      const deletion = (chosen) => ({ action: 'delete', messages: chosen.map(({ key }) => key), evenIfReceived: true });
      const describe = (chosen) => api.preview('actions', { group: group.name }, deletion(chosen));
      const run = async ({ extent }) => {
        const body = deletion(extent === 'batch' ? batch : batch.slice(0, 1));
        const { done, changed } = await api.request('POST', '/actions', { group: group.name }, body);
        if (done === 0) {
          throw new Error(`Nothing was deleted. ${gone}`);
        }
        report(`Deleted ${messages(done)}.${changed > 0 ? ` ${count(changed)} had already left the ${one}.` : ''}`);
      };
      const purpose = 'This deletes the message so that the one after it can be delivered.';
      const { text, warning } = wording(await describe(batch.slice(0, 1)), purpose);
      const choices = batch.length > 1 && extents(batch.length, one, wording(await describe(batch)));
      return { run, text, warning, details: [bodies(batch), choices] };
    };
    ask({ title: `Skip the next message in ${name}?`, action: 'Skip', isDangerous: true, lookUp });
  }
}

/** @param {{ text: string, warning: string }} all the preview of deleting the whole batch */
function extents(size, groupWord, all) {
  const choice = (value, title) =>
    label(
      { class: 'check' },
      input({ type: 'radio', name: 'extent', value, defaultChecked: value === 'first' }),
      title,
    );
  return [
    p(`Consumers have received all ${size}. Any that is in flight blocks the ${groupWord} until its timeout ends.`),
    fieldset(legend('Delete'), choice('first', 'Only the first'), choice('batch', `All ${size}`)),
    p(small(`If you delete all ${size}: ${all.text} ${all.warning}`)),
  ];
}

/** @param {Message[]} batch */
function bodies(batch) {
  return ul(
    { class: 'batch' },
    batch.slice(0, MAX_NAMED).map(({ body, decodedBody }) => li({ dir: 'auto' }, decodedBody ?? preview(body))),
    batch.length > MAX_NAMED && li(`and ${count(batch.length - MAX_NAMED)} more`),
  );
}
