import { Component, h } from './preact.module.js';
import { get } from './api.js';
import { Body } from './body.js';
import { closeLink, copyButton, tags } from './elements.js';
import { eventName, moment, result, sourceName } from './entries.js';
import { count } from './format.js';
import { focusPanel } from './keys.js';
import { ONCE, Query } from './query.js';
import { reasonList } from './reasons.js';
import { address } from './route.js';
import { capitalized, groupWords } from './states.js';

const { a, article, dd, div, dl, dt, h2, header, li, ol, p, span } = tags;

/**
 * Everything about an event or a request of the tail. `latest` is the number of the same message's latest event.
 *
 * @extends {Component<{ entry: Schemas['TailEntry'], filters: Filters, latest: number }>}
 */
export class EntryPanel extends Component {
  message = new Query(this, () => this.load(), { ...ONCE, key: () => this.props.latest, keeps: true });

  componentDidMount() {
    focusPanel();
  }

  load() {
    const { event, messageId } = this.props.entry;
    return messageId ? get('/tail/message', { id: messageId, account: event.account }) : undefined;
  }

  render() {
    const {
      entry: { event, request },
      filters,
    } = this.props;
    return article(
      { class: 'message entry', 'aria-label': event ? 'Event' : 'Request', tabindex: -1 },
      header(
        h2(event ? eventName(event) : request.action, span({ class: 'note' }, moment((event ?? request).time))),
        closeLink(address({ screen: 'tail', filters: { ...filters, event: '' } })),
      ),
      event ? this.event(event) : describe(request),
    );
  }

  /** @param {Schemas['EventView']} event */
  event(event) {
    const {
      entry: { messageId, number },
      filters,
    } = this.props;
    const { data: message, refusal } = this.message;
    const { api, account, region, queue, queueKey, groupKey: group, topic, visibleAt, time } = event;
    const attributes = Object.entries(message?.attributes ?? {});
    return [
      messageId && p({ class: 'note id' }, messageId, copyButton(messageId, 'Copy ID')),
      refusal && p({ class: 'note', role: 'alert' }, refusal.message),
      message &&
        (message.body === undefined
          ? p({ class: 'note' }, 'The body is not available because the message is older than the server’s history.')
          : h(Body, {
              body: message.body,
              decodedBody: message.decodedBody,
              searched: filters.value === messageId ? undefined : filters.value,
            })),
      facts([
        [
          'Queue',
          queue && a({ href: address({ queue: { api, account, region, key: queueKey }, filters: { group } }) }, queue),
        ],
        ['Part of', event.parentQueue],
        ['Topic', topic && a({ href: address({ topic: { api, account, region, name: topic } }) }, topic)],
        ['Subscription', event.subscription],
        ['Endpoint', event.endpoint],
        ['Reason', reasonList(event, event.type === 'sent' ? '' : 'alarm')],
        ['Consumer group', event.consumerGroup ?? event.consumerGroups?.join(', ')],
        [capitalized(groupWords(api).one), message?.messageGroup],
        ['Moved to', event.deadLetterQueue],
        ['Received by', event.client],
        ['Hidden until', Date.parse(visibleAt) > Date.parse(time) && new Date(visibleAt).toLocaleString()],
        ['Account', `${account} · ${region} · ${api}`],
      ]),
      attributes.length > 0 && [h2('Attributes'), facts(attributes)],
      message && [
        h2(
          'History',
          filters.value !== messageId &&
            a(
              { class: 'note', href: address({ screen: 'tail', filters: { value: messageId } }) },
              'Show only this message',
            ),
        ),
        ol(
          { class: 'life' },
          message.history.map((each) =>
            li(
              { key: each.number, 'aria-current': each.number === number ? 'step' : undefined },
              moment(each.time),
              eventName(each),
              div(sourceName(each), each.type.startsWith('late') && reasonList(each, 'note')),
            ),
          ),
        ),
      ],
    ];
  }
}

/** @param {Schemas['RequestView']} request */
function describe(request) {
  const { outcome, errorMessage, fault, queue, topic, account, region, api, caller, durationMillis } = request;
  return [
    facts([
      ['Result', span({ class: outcome === 'succeeded' ? '' : 'alarm' }, result(request))],
      ['Error message', errorMessage],
      ['Fault', fault && `Hit by fault ${fault}`],
      ['Queue', queue],
      ['Topic', topic],
      ['Region', region],
      ['Caller', caller],
      ['Duration', `${count(durationMillis)} ms`],
      ['Account', `${account} · ${api.toUpperCase()}`],
    ]),
    p({ class: 'note' }, 'Request bodies, credentials and receipt handles are not recorded.'),
  ];
}

function facts(pairs) {
  return dl(
    pairs.filter(([, value]) => value || value === '').map(([name, value]) => [dt(name), dd({ dir: 'auto' }, value)]),
  );
}
