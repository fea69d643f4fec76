import { Component, h } from './preact.module.js';
import { server } from './api.js';
import { archiveFacts } from './archive.js';
import { attemptList } from './attempts.js';
import { Body, dump, fromBase64 } from './body.js';
import { actionName, question } from './bulk.js';
import { sendCommand } from './command.js';
import { ask } from './dialog.js';
import { closeLink, copyButton, mark, tags, when } from './elements.js';
import { count, size } from './format.js';
import { focusPanel } from './keys.js';
import { Query } from './query.js';
import { CAUSES, reasonList } from './reasons.js';
import { canRedrive } from './recipients.js';
import { address, NEW } from './route.js';
import { searchedText } from './search.js';
import { stateNames } from './states.js';

const { a, article, button, dd, div, dl, dt, h2, header, li, ol, p, pre, section, small, span } = tags;

/** The maximum length of a shell command. */
const MAX_COMMAND = 100_000;

/**
 * Reads a message, or only what has changed since the last read. A message that has left the queue keeps its content.
 *
 * @param {Pick<QueueProps, 'api' | 'route'>} place
 * @param {string} key
 * @param {Message} [before]
 * @returns {Promise<Message>}
 */
export async function readMessage({ api, route }, key, before) {
  if (before?.state === 'gone') {
    return before;
  }
  try {
    const path = /** @type {const} */ (`/messages/${encodeURIComponent(before?.key ?? key)}`);
    return { ...before, ...(await api.get(path, { group: route.filters.group, body: !before })) };
  } catch (failure) {
    if (before && failure.status === 404) {
      return { ...before, state: 'gone' };
    }
    throw failure;
  }
}

/**
 * Everything about one message. `edit` gets the message as shown, since it may leave the queue at any moment.
 *
 * @extends {Component<QueueProps & { edit: (message: Message) => void }>}
 */
export class MessagePanel extends Component {
  /** @type {Query<Message>} */
  message = new Query(this, (before) => readMessage(this.props, this.props.route.message, before));

  componentDidMount() {
    focusPanel();
  }

  render() {
    const { route, clock } = this.props;
    const message = this.message.data;
    const close = closeLink(address({ queue: route.queue, filters: route.filters }));
    if (!message) {
      return article({ class: 'message', tabindex: -1, 'aria-label': 'Message' }, close, this.message.notice());
    }
    const { state, visibleAt } = message;
    const isHidden = state === 'inFlight' || state === 'delayed';
    const hasAttempts = state !== 'gone' && message.attempts?.length > 0;
    const events = message.history?.filter(({ type }) => !hasAttempts || !OF_ATTEMPTS.includes(type));
    const holder = state === 'inFlight' && message.attempts?.at(-1)?.consumer;
    return article(
      { class: 'message', tabindex: -1, 'aria-label': 'Message' },
      header(
        h2(
          mark(state),
          stateNames(route.queue.api)[state],
          isHidden && span({ class: 'note' }, when(visibleAt, clock.left(visibleAt))),
          holder && span({ class: 'note' }, 'Received by ', holder),
        ),
        close,
      ),
      state !== 'gone' &&
        message.cause &&
        div(
          { class: 'notice cause' },
          p({ class: message.cause.kind === 'unknown' ? '' : 'alarm' }, CAUSES[message.cause.kind][0]),
          p({ dir: 'auto' }, message.cause.explanation),
        ),
      message.body !== undefined && [
        this.actions(message),
        h(Body, {
          body: message.body,
          decodedBody: message.decodedBody,
          isBinary: message.binary,
          searched: searchedText(route.filters),
        }),
      ],
      message.attributes?.length > 0 &&
        section(
          h2('Attributes'),
          dl(
            message.attributes.map((attribute) => [
              dt({ title: attribute.type }, attribute.name),
              dd(
                { dir: 'auto' },
                attribute.binary ? pre(dump(fromBase64(attribute.value))) : attribute.value,
                !/^(String)?$/i.test(attribute.type) && small(` ${attribute.type}`),
              ),
            ]),
          ),
        ),
      hasAttempts && attemptList(message),
      events?.length > 0 && section(history(events, this.props.queue.consumerGroupCount > 1)),
      section(h2('Details'), this.facts(message, clock)),
      Object.keys(message.systemAttributes ?? {}).length > 0 &&
        section(
          h2('System attributes'),
          dl(Object.entries(message.systemAttributes).map(([name, value]) => [dt(name), dd(value)])),
        ),
    );
  }

  /**
   * Shows the actions for the message.
   *
   * @param {Message} message
   */
  actions(message) {
    const { key, state, size: bytes } = message;
    const { queue, group, route, edit } = this.props;
    const { filters } = route;
    const action = (name) =>
      button(
        { type: 'button', onClick: () => ask(question(this.props, name, [message], { isNamed: true })) },
        actionName(name),
      );
    const isThere = state !== 'gone' && !server.readOnly;
    return div(
      { class: 'actions of' },
      !server.readOnly &&
        !message.binary &&
        a(
          {
            class: 'button',
            href: address({ queue, message: NEW, original: key, filters }),
            onClick: () => edit(message),
          },
          'Edit and resend',
        ),
      isThere && state === 'archived' && action('replay'),
      isThere && state !== 'archived' && canRedrive(queue, group, [message]) && action('redrive'),
      isThere && (state === 'inFlight' || state === 'delayed') && action('release'),
      isThere && action('delete'),
      queue.api === 'SQS' &&
        bytes <= MAX_COMMAND &&
        copyButton(sendCommand(queue, message), 'Copy as AWS CLI command', true),
    );
  }

  /** @param {Message} message */
  facts(message, clock) {
    const {
      id,
      sent,
      receiveCount,
      firstReceived,
      messageGroup,
      deduplicationId,
      channel,
      priority,
      deadLetterSource,
      size: bytes,
    } = message;
    const topic = topicOf(message, this.props.queue);
    const facts = [
      ['ID', span({ class: 'id' }, id, copyButton(id, 'Copy ID'))],
      ['Topic', topic && a({ href: address({ topic }) }, topic.name)],
      ['Sent', sent && when(sent, `${clock.since(sent)} ago`)],
      [
        'Received',
        receiveCount !== undefined &&
          (receiveCount === 0
            ? deadLetterSource
              ? 'Not in this queue'
              : 'Never'
            : [
                receiveCount === 1 ? 'Once' : `${count(receiveCount)} times`,
                firstReceived && [', first ', when(firstReceived, `${clock.since(firstReceived)} ago`)],
              ]),
      ],
      ...archiveFacts(message, this.props),
      ['Message group', messageGroup],
      ['Deduplication ID', deduplicationId],
      ['Channel', channel],
      ['Priority', priority],
      ['Source queue', deadLetterSource],
      ['Size', bytes !== undefined && size(bytes)],
    ].filter(([, value]) => value);
    return dl(facts.map(([name, value]) => [dt(name), dd(value)]));
  }
}

/**
 * The topic that a message came from, according to its history or else its envelope.
 *
 * @param {Message} message
 * @param {Queue} queue
 */
function topicOf({ body = '', history: events }, queue) {
  const published = events?.find(({ type }) => type === 'published');
  if (published) {
    return { api: published.api, account: published.account, region: published.region, name: published.topic };
  }
  const { Type, TopicArn, TopicOwner, TopicName } = envelope(body);
  const [, region, account, name] = String(TopicArn).match(/^arn:[^:]+:sns:([^:]+):([^:]+):([^:]+)$/) ?? [];
  if (queue.api === 'SQS' && Type && name) {
    return { api: 'SNS', account, region, name };
  }
  return queue.api === 'MNS' && typeof TopicOwner === 'string' && typeof TopicName === 'string'
    ? { api: 'MNS', account: TopicOwner, region: queue.region, name: TopicName }
    : undefined;
}

/** The top-level fields of a body in JSON, or those that name the topic in an XML notification of MNS. */
function envelope(body) {
  try {
    return JSON.parse(body) ?? {};
  } catch {
    return body.includes('<Notification')
      ? Object.fromEntries([...body.matchAll(/<(TopicOwner|TopicName)>([^<]*)</g)].map((match) => match.slice(1)))
      : {};
  }
}

const EVENTS = {
  published: 'Published',
  sent: 'Sent',
  deduplicated: 'Duplicate ignored',
  dropped: 'Dropped',
  received: 'Received',
  extended: 'Visibility timeout changed',
  released: 'Released',
  deadLettered: 'Moved to the dead-letter queue',
  redriven: 'Returned by a redrive',
  lateDelete: 'Late delete',
  lateExtension: 'Late extension',
  invokeFailed: 'Function failed',
  pushFailed: 'Push failed',
  pushAbandoned: 'Push abandoned',
  deleted: 'Deleted',
  expired: 'Expired',
  purged: 'Purged',
};

/** The events that a message's stored attempts tell too. */
const OF_ATTEMPTS = [
  'received',
  'extended',
  'released',
  'lateDelete',
  'lateExtension',
  'invokeFailed',
  'pushFailed',
  'deadLettered',
];

/** The consumer groups that got the message, such as " (billing, review)". */
const recipientsOf = ({ consumerGroup, consumerGroups = [consumerGroup] }) => ` (${consumerGroups.join(', ')})`;

function history(events, hasGroups) {
  return [
    h2('History on this server'),
    ol(
      { class: 'history' },
      events.map(({ number, type, time, client, queue, topic, visibleAt, deadLetterQueue }, i) =>
        li(
          { key: number, class: type },
          when(time, new Date(time).toLocaleTimeString()),
          div(
            EVENTS[type] ?? type,
            deadLetterQueue && ` ${deadLetterQueue}`,
            (type === 'sent' || type === 'published') && ` to ${queue ?? topic}`,
            type === 'sent' && hasGroups && recipientsOf(events[i]),
            type === 'extended' && ` to ${Math.round((Date.parse(visibleAt) - Date.parse(time)) / 1000)} s`,
            client && ` by ${client}`,
            type !== 'published' && reasonList(events[i], 'note'),
          ),
        ),
      ),
    ),
  ];
}
