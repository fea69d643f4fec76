import { Component } from './preact.module.js';
import { server } from './api.js';
import { actionName, actOnAll } from './bulk.js';
import { nameField, tags, unseenHead, when } from './elements.js';
import { count, messages } from './format.js';
import { Query } from './query.js';
import { CAUSES } from './reasons.js';
import { recipientName } from './recipients.js';
import { address, filter } from './route.js';
import { criteria, described, EXACTLY } from './search.js';

const { a, button, datalist, div, form, h2, label, option, p, section, span, table, tbody, td, th, thead, tr } = tags;

/** An attribute with more distinct values than this does not describe a cause. */
const MAX_KINDS = 2000;
const MAX_SHOWN = 200;

/**
 * Dead letters by the queue that they come from, by their cause and by an attribute, such as the error.
 *
 * @extends {Component<QueueProps>}
 */
export class CausesScreen extends Component {
  counts = new Query(this, (_, run) => this.count(run), {
    key: () => [this.props.route.filters.group, this.props.route.filters.name],
    cost: 50,
  });

  /** The server counts in steps, whose results are added here. */
  async count({ step }) {
    const { group, name } = this.props.route.filters;
    /** @type {Map<string, Schemas['DeadLetterKind']>} */
    const kinds = new Map();
    const counts = { kinds, attributes: /** @type {string[]} */ ([]), read: 0 };
    let after;
    do {
      const page = await this.props.api.get('/dead-letters', { group, by: name, after });
      for (const kind of page.kinds) {
        const key = JSON.stringify([kind.source, kind.cause?.kind, kind.value]);
        kinds.set(key, sum(kinds.get(key), kind));
      }
      counts.attributes = [...new Set([...counts.attributes, ...page.attributes])].sort();
      counts.read += page.read;
      after = page.next;
    } while (after && kinds.size < MAX_KINDS && step(counts));
    return counts;
  }

  render() {
    const {
      route: {
        filters: { name = '' },
      },
    } = this.props;
    const { kinds, attributes = [], read } = this.counts.data ?? {};
    const isCounting = this.counts.isLoading && read !== undefined;
    const sorted = [...(kinds?.values() ?? [])].sort((one, other) => other.messages - one.messages);
    const orMore = sorted.length >= MAX_KINDS ? ' or more' : '';
    return section(
      { 'aria-label': 'Dead letters by cause', class: 'messages' },
      (sorted.length > 0 || name || !kinds) &&
        form(
          { class: 'filters', onSubmit: (event) => event.preventDefault() },
          label(
            { class: 'by' },
            'Group by attribute',
            nameField({
              label: 'Group by attribute',
              list: 'attributes',
              value: name,
              placeholder: attributes.find((each) => /error|reason|exception/i.test(each)) ?? 'error',
              choose: (text) => filter({ name: text }),
            }),
          ),
          datalist(
            { id: 'attributes' },
            attributes.map((each) => option({ value: each })),
          ),
          attributes
            .filter((each) => each !== name)
            .slice(0, 6)
            .map((each) =>
              button({ key: each, type: 'button', class: 'quiet', onClick: () => filter({ name: each }) }, each),
            ),
        ),
      this.counts.notice(),
      sorted.length > 0 &&
        table(
          { class: 'causes' },
          thead(
            tr(
              th('Source'),
              th({ class: 'cause' }, 'Cause'),
              name && th({ class: 'grouped' }, name),
              th({ class: 'number' }, 'Messages'),
              th({ class: 'number wide' }, 'Oldest'),
              th({ class: 'number wide' }, 'Newest'),
              unseenHead('Actions', 'choices'),
            ),
          ),
          tbody(sorted.slice(0, MAX_SHOWN).map((kind) => this.row(kind, name))),
        ),
      sorted.length > MAX_SHOWN &&
        p({ class: 'progress' }, `And ${count(sorted.length - MAX_SHOWN)}${orMore} other values of ${name}.`),
      isCounting && p({ class: 'progress', role: 'status' }, `Counted ${messages(read)} so far…`),
      read !== undefined &&
        !isCounting &&
        sorted.length === 0 &&
        div(
          { class: 'empty' },
          h2('No dead letters'),
          p('Messages appear here when they have been received too many times.'),
        ),
    );
  }

  /** @param {Schemas['DeadLetterKind']} kind */
  row({ source, cause, value, messages: number, oldest, newest }, name) {
    const {
      route: {
        queue,
        filters: { group },
      },
      clock,
    } = this.props;
    const filters = {
      group,
      source,
      cause: cause?.kind ?? 'none',
      withoutSource: source || group ? undefined : 'true',
      ...(!name
        ? {}
        : value === undefined
          ? { withoutAttribute: name }
          : value === ''
            ? { emptyAttribute: name }
            : { by: 'attribute', name, op: EXACTLY, value }),
    };
    return tr(
      { key: JSON.stringify([source, cause?.kind, value]) },
      td(
        { class: 'name' },
        a(
          { class: 'row', href: address({ queue, filters }) },
          source ?? (group ? recipientName(this.props.queue, this.props.group) : this.sender(cause)),
        ),
      ),
      td(
        { class: 'cause' },
        CAUSES[cause?.kind ?? 'none'][0],
        cause &&
          p(
            { class: 'note', dir: 'auto' },
            number > 1 && cause.kind !== 'unknown' && 'For example: ',
            cause.explanation,
          ),
      ),
      name &&
        td(
          { class: 'grouped', dir: 'auto' },
          value?.trim()
            ? div(value)
            : span({ class: 'note' }, value === undefined ? 'none' : value ? 'blank' : 'empty'),
        ),
      td({ class: 'number' }, count(number)),
      td({ class: 'number wide' }, when(oldest, clock.since(oldest))),
      td({ class: 'number wide' }, when(newest, clock.since(newest))),
      td(
        { class: 'choices' },
        !server.readOnly && [(source || group) && this.action('redrive', filters), this.action('delete', filters)],
      ),
    );
  }

  /** Where messages came from that no queue has dead-lettered. */
  sender(cause) {
    return cause ? 'A topic' : this.props.queue.subscriptionDeadLetters ? 'A topic, or sent directly' : 'Sent directly';
  }

  action(action, filters) {
    const { clock, queue } = this.props;
    const onClick = () => actOnAll(this.props, action, criteria(filters, clock.now()), described(filters, queue.api));
    return button({ type: 'button', onClick }, actionName(action));
  }
}

function sum(one, other) {
  return !one
    ? other
    : {
        ...one,
        messages: one.messages + other.messages,
        oldest: one.oldest < other.oldest ? one.oldest : other.oldest,
        newest: one.newest > other.newest ? one.newest : other.newest,
      };
}
