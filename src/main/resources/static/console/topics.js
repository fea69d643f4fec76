import { Component, h } from './preact.module.js';
import { get, request, server } from './api.js';
import { AttributesForm } from './attributes-form.js';
import { SERVER } from './command.js';
import { ask } from './dialog.js';
import { copyButton, mark, SearchField, tags, unseenHead, when } from './elements.js';
import { eventName, howToRemember, moment } from './entries.js';
import { Form } from './form.js';
import { Clock, count, duration, messages } from './format.js';
import { wording } from './preview.js';
import { PublishForm } from './publish.js';
import { ONCE, Query } from './query.js';
import { reasonList } from './reasons.js';
import { address, filter, selectedAccount, suitsAccount } from './route.js';
import { format } from './schema.js';

const {
  a,
  button,
  code,
  div,
  h1,
  h2,
  input,
  li,
  ol,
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

/**
 * How the subscriptions of the APIs differ.
 *
 * - `queues`: the API of the queues that can subscribe
 * - `format`: their definition in the schema
 * - `attributes`, `changeable`: those of a new subscription, and those that can be edited
 * - `suggested`: values for a new subscription
 * - `deadLetters`: the attribute for a dead-letter queue
 * - `endpoint`: a queue's endpoint, for a subscription to a topic
 */
const APIS = {
  SNS: {
    queues: 'SQS',
    format: 'snsSubscription',
    attributes: [
      'Protocol',
      'Endpoint',
      'RawMessageDelivery',
      'FilterPolicy',
      'FilterPolicyScope',
      'deadLetterQueue',
      'DeliveryPolicy',
    ],
    changeable: ['RawMessageDelivery', 'FilterPolicy', 'FilterPolicyScope', 'deadLetterQueue', 'DeliveryPolicy'],
    suggested: { Protocol: 'sqs' },
    deadLetters: 'deadLetterQueue',
    endpoint: ({ account, region, name }, topic) => `arn:${topic.arn.split(':')[1]}:sqs:${region}:${account}:${name}`,
  },
  MNS: {
    queues: 'MNS',
    format: 'mnsSubscription',
    attributes: ['name', 'Endpoint', 'FilterTag', 'NotifyContentFormat', 'NotifyStrategy', 'DlqPolicy'],
    changeable: ['FilterTag', 'NotifyStrategy', 'DlqPolicy'],
    deadLetters: 'DlqPolicy',
    endpoint: ({ account, region, name }) => `acs:mns:${region}:${account}:queues/${name}`,
  },
};

/** Finds it in `//sqs.<region>.host`, `//<region>.queue.host` and `/queue/<region>/`. */
const REGION_IN_URL = /(?<=\/\/sqs\.|\/\/(?=[^.]+\.queue\.)|\/queue\/)[a-z-]+-\d+(?=[./])/;

const unmatched = (topic) => `${messages(topic.unmatched)} matched no subscription`;
const undeliverable = ({ failing, failedSecondsAgo }) =>
  `Delivery to ${failing.slice(0, 3).join(', ')}${failing.length > 3 ? ' and others' : ''}` +
  ` last failed ${duration(failedSecondsAgo)} ago`;

/**
 * All topics.
 *
 * @extends {Component<{ filters: Filters }>}
 */
export class TopicsScreen extends Component {
  topics = new Query(this, () => this.load(), { key: () => this.props.filters, keeps: true });

  componentDidMount() {
    document.title = 'Topics · Polyqueue';
  }

  load() {
    const { search, account } = this.props.filters;
    return get('/topics', { search, account });
  }

  create = async ({ api, name }) => {
    const fifo = api === 'SNS' && name.endsWith('.fifo');
    const topic = await request(
      'POST',
      '/topics',
      { api, account: selectedAccount() },
      { name, ...(fifo && { FifoTopic: true }) },
    );
    location.assign(address({ topic }));
  };

  render() {
    const {
      filters: { search },
    } = this.props;
    const topics = this.topics.data?.topics;
    const apis = Object.keys(APIS).filter(suitsAccount);
    const form =
      !server.readOnly &&
      apis.length > 0 &&
      h(
        Form,
        {
          kind: 'inline',
          action: 'Create',
          labels: { name: 'Topic name', TopicName: 'Topic name' },
          submit: this.create,
        },
        select(
          { name: 'api', 'aria-label': 'Topic API' },
          apis.map((api) => option({ key: api, value: api }, api)),
        ),
        input({
          name: 'name',
          required: true,
          placeholder: 'New topic',
          'aria-label': 'Topic name',
          autocomplete: 'off',
        }),
      );
    if (topics?.length === 0 && !search) {
      return div(
        { class: 'empty' },
        h1('No topics yet'),
        p('An Amazon SNS or Alibaba MNS topic delivers each message to its subscribed queues and HTTP endpoints.'),
        form,
      );
    }
    return [
      div(
        { class: 'heading' },
        h1('Topics', topics && small(count(topics.length))),
        div(
          { class: 'filters' },
          h(SearchField, {
            placeholder: 'Search topics',
            label: 'Search topics by name',
            value: search ?? '',
            search: (text) => filter({ search: text }),
          }),
          form,
        ),
      ),
      this.topics.notice(),
      topics?.length === 0 &&
        div(
          { class: 'empty' },
          p('No matching topics.'),
          a({ href: address({ screen: 'topics' }) }, 'Show all topics'),
        ),
      topics?.length > 0 && this.list(topics),
    ];
  }

  list(topics) {
    const owner = ({ account, region }) => `${account} · ${region}`;
    const showsOwner = new Set(topics.map(owner)).size > 1;
    return table(
      { class: 'queues' },
      thead(tr(th('Name'), th({ class: 'number' }, 'Subscriptions'), th({ class: 'number' }, 'Waiting'))),
      tbody(
        topics.map((topic) =>
          tr(
            { key: address({ topic }) },
            td(
              { class: 'name' },
              a({ class: 'row', href: address({ topic }) }, topic.name),
              small(
                span(topic.api),
                topic.failing.length > 0 && span({ class: 'alarm' }, undeliverable(topic)),
                topic.unmatched > 0 && span({ class: 'alarm' }, unmatched(topic)),
                showsOwner && span(owner(topic)),
              ),
            ),
            td({ class: 'number' }, count(topic.subscriptions)),
            td(
              {
                class: `number ${topic.waiting ? '' : 'zero'}`,
                title: 'Messages not yet delivered to every subscription',
              },
              count(topic.waiting),
            ),
          ),
        ),
      ),
    );
  }
}

/** @typedef {{ edited?: Partial<Schemas['SubscriptionView']>, opened?: string, isPublishing?: boolean }} TopicState */

/**
 * A topic with its subscriptions.
 *
 * @extends {Component<{ topic: { api: string, account: string, region: string, name: string } }, TopicState>}
 */
export class TopicScreen extends Component {
  /** @type {TopicState} */
  state = {};
  clock = new Clock();
  api = APIS[this.props.topic.api] ?? APIS.SNS;
  topic = new Query(this, () => this.load());
  history = new Query(this, () => this.loadHistory(), { key: () => this.state.opened });
  choices = new Query(this, () => this.loadChoices(), { ...ONCE, key: () => Boolean(this.state.edited), keeps: true });

  componentDidMount() {
    document.title = `${this.props.topic.name} · Polyqueue`;
  }

  async loadChoices() {
    const { account, region } = this.props.topic;
    const [properties, { queues }] = await Promise.all([
      format(this.api.format),
      get('/queues', { api: this.api.queues, account, limit: 1000 }),
    ]);
    return { properties, queues: queues.filter((queue) => queue.region === region) };
  }

  /**
   * @template {string} Method
   * @template {string} Path
   * @param {Method} method
   * @param {Path} path below that of the topic
   */
  request(method, path, body, parameters = {}) {
    const { api, account, region, name } = this.props.topic;
    return request(
      method,
      /** @type {`/topics/{topic}${Path}`} */ (`/topics/${encodeURIComponent(name)}${path}`),
      { api, account, region, ...parameters },
      body,
    );
  }

  async load() {
    const topic = await this.request('GET', '');
    this.clock.set(topic.now);
    return topic;
  }

  /** Reads the outcome of the latest messages for the opened subscription. */
  loadHistory() {
    const { opened } = this.state;
    return opened ? this.request('GET', `/subscriptions/${encodeURIComponent(opened)}/events`) : undefined;
  }

  close = () => this.setState({ edited: undefined });

  save = async (attributes) => {
    const { name } = this.state.edited;
    return name
      ? this.request('PATCH', `/subscriptions/${encodeURIComponent(name)}`, attributes)
      : this.request('POST', '/subscriptions', { ...attributes, Endpoint: await this.endpoint(attributes) });
  };

  /** Also accepts a queue's URL, as its page offers it for copying. */
  async endpoint({ Protocol, Endpoint: typed }) {
    const topic = this.topic.data;
    const [, account, name] =
      (topic.api === 'MNS'
        ? typed?.startsWith(`${SERVER}/queues/`) && [typed, topic.account, typed.split('/').at(-1)]
        : Protocol === 'sqs' && typed?.match(/^https?:\/\/.+\/(\d{12})\/([\w.-]+)$/)) || [];
    if (Protocol === 'sqs' && !name && !/^arn:[^:]+:sqs:[^:]*:[^:]*:[^:]+$/.test(typed)) {
      const example = this.api.endpoint({ ...topic, name: 'orders' }, topic);
      throw new Error(`“Endpoint” must be a queue’s URL or ARN, such as ${example}`);
    }
    if (!name) {
      return typed;
    }
    // Most URLs name no region, so only the queue can tell. MNS delivers only within the topic's
    const region = topic.api === 'MNS' ? topic.region : typed.match(REGION_IN_URL)?.[0];
    const named = async (owner) => {
      const { queues } = await get('/queues', { api: this.api.queues, account: owner, search: name, limit: 1000 });
      return queues.filter((queue) => queue.name === name);
    };
    const found = (await named(account)).filter((queue) => !region || queue.region === region);
    const endpoints = found.map((queue) => this.api.endpoint(queue, topic));
    // An MNS URL names no account either, so it may have been copied from another's queue
    if (found.length !== 1 || (topic.api === 'MNS' && (await named(undefined)).length > 1)) {
      throw new Error(
        found.length === 0
          ? `There is no queue named ${name} in account ${account}${region ? ` and region ${region}` : ''}.`
          : `That URL fits more than one queue. Enter ${endpoints.join(' or ')}`,
      );
    }
    return endpoints[0];
  }

  publish = (message) => this.request('POST', '/messages', message);

  previewDeletion = (subscription) =>
    this.request('POST', `/previews/deletion`, undefined, { subscription }).then(wording);

  remove = () => {
    const { name } = this.props.topic;
    ask({
      title: `Delete ${name}?`,
      lookUp: () => this.previewDeletion(),
      name,
      action: 'Delete',
      run: async () => {
        await this.request('DELETE', '');
        location.assign(address({ screen: 'topics' }));
      },
    });
  };

  confirm = ({ name, label }) =>
    ask({
      title: `Confirm subscription ${label}?`,
      text: 'It will start receiving messages, as if its endpoint had followed the confirmation link.',
      action: 'Confirm',
      run: () => this.request('POST', `/subscriptions/${encodeURIComponent(name)}/confirmation`),
    });

  unsubscribe = ({ name, label }) =>
    ask({
      title: `Remove subscription ${label}?`,
      lookUp: () => this.previewDeletion(name),
      action: 'Remove',
      run: () => this.request('DELETE', `/subscriptions/${encodeURIComponent(name)}`),
    });

  render() {
    const { data: topic, refusal } = this.topic;
    const { edited } = this.state;
    if (!topic) {
      return refusal?.status === 404
        ? div(
            { class: 'empty' },
            h1('Topic not found'),
            p(refusal.message),
            a({ href: address({ screen: 'topics' }) }, 'All topics'),
          )
        : this.topic.notice();
    }
    const { api, name, account, region, subscriptions } = topic;
    return [
      div(
        { class: 'heading' },
        div(
          h1(
            a({ href: address({ screen: 'topics' }), class: 'quiet' }, 'Topics'),
            span({ class: 'quiet' }, '/'),
            name,
            span({ class: 'tag' }, api),
          ),
          small(
            span({ class: 'address' }, code(topic.arn), copyButton(topic.arn, 'Copy ARN')),
            [account, region, ...Object.entries(topic.tags).map((tag) => tag.join('='))].join(' · '),
            topic.unmatched > 0 && span({ class: 'alarm' }, mark('dead'), unmatched(topic)),
          ),
        ),
        div(
          { class: 'actions' },
          !server.readOnly &&
            button({ type: 'button', onClick: () => this.setState({ isPublishing: true }) }, 'Publish message'),
          a(
            { class: 'quiet', href: address({ screen: 'tail', filters: { account, queue: name } }) },
            'Show in the tail',
          ),
          !server.readOnly && button({ type: 'button', class: 'quiet', onClick: this.remove }, 'Delete topic'),
        ),
      ),
      this.state.isPublishing &&
        h(PublishForm, { topic, publish: this.publish, close: () => this.setState({ isPublishing: false }) }),
      section(
        { class: 'wide-settings settings' },
        div(
          div(
            { class: 'title' },
            h2(!edited ? 'Subscriptions' : edited.name ? `Edit subscription ${edited.label}` : 'New subscription'),
            !server.readOnly &&
              !edited &&
              button({ type: 'button', onClick: () => this.setState({ edited: {} }) }, 'New subscription'),
          ),
          edited && this.choices.data ? this.form(edited) : this.list(subscriptions),
        ),
      ),
    ];
  }

  /** @param {Partial<Schemas['SubscriptionView']>} subscription */
  form({ name, attributes, deadLetterQueue }) {
    const { properties, queues } = this.choices.data;
    const { account, region } = this.props.topic;
    const values = deadLetterQueue
      ? { ...attributes, [this.api.deadLetters]: { name: deadLetterQueue.name } }
      : attributes;
    return h(AttributesForm, {
      format: properties,
      names: name ? this.api.changeable : this.api.attributes,
      values,
      suggestions: { Endpoint: queues.map((queue) => this.api.endpoint(queue, this.topic.data)) },
      suggested: name ? undefined : this.api.suggested,
      siblings: { api: this.api.queues, account, region },
      action: name ? 'Save' : 'Create',
      submit: this.save,
      done: this.close,
      cancel: this.close,
    });
  }

  list(subscriptions) {
    return subscriptions.length === 0
      ? p(
          { class: 'note' },
          'Without a subscription, published messages are discarded. Subscribe a queue or an HTTP endpoint.',
        )
      : [
          table(
            { class: 'subscriptions' },
            thead(
              tr(
                th('Endpoint'),
                th('Filter'),
                ['Delivered', 'Skipped', 'Failed'].map((name) => th({ class: 'number wide' }, name)),
                th({ class: 'number' }, 'Waiting'),
                unseenHead('Actions'),
              ),
            ),
            tbody(subscriptions.map((subscription) => this.row(subscription))),
          ),
          p(
            { class: 'note' },
            'Delivered, skipped and failed counts cover this server since it started.',
            ' Waiting counts cover all servers.',
            ' A message counts as waiting until it is delivered or its last attempt fails.',
          ),
        ];
  }

  /** @param {Schemas['SubscriptionView']} subscription */
  row(subscription) {
    const { name, label, endpoint, queue, format, filter, pending, note, deadLetterQueue, waiting, failure } =
      subscription;
    const { account, region } = this.topic.data;
    const link = (target) =>
      a({ href: address({ queue: { ...target, api: this.api.queues, key: target.name } }) }, target.name);
    const elsewhere =
      queue && (queue.account !== account || queue.region !== region) && `${queue.account} · ${queue.region}`;
    const needsName = label === name || endpoint.endsWith('/****'); // masked URLs look alike
    const { delivered, skipped, failed } = subscription.counts;
    const isOpen = this.state.opened === name;
    return [
      tr(
        { key: name },
        td(
          { class: 'name' },
          div(queue ? link(queue) : code(endpoint)),
          div(small([needsName && name, elsewhere, format].filter(Boolean).join(' · '))),
          div(
            { class: 'narrow' },
            Object.entries({ delivered, skipped, failed }).map(([outcome, value]) =>
              div(small(`${count(value)} ${outcome}`)),
            ),
          ),
          deadLetterQueue &&
            (deadLetterQueue.exists
              ? div(small('Dead letters go to ', link(deadLetterQueue)))
              : p({ class: 'alarm' }, `Dead letters are lost, because ${deadLetterQueue.name} does not exist.`)),
          note && p({ class: 'note' }, note),
          failure && this.problem(subscription),
        ),
        td(filter ? code(filter) : small('All messages')),
        [
          [delivered, ''],
          [skipped, ''],
          [failed, 'alarm'],
        ].map(([value, kind]) => td({ class: `number wide ${value ? kind : 'zero'}` }, count(value))),
        td({ class: `number ${waiting ? '' : 'zero'}` }, count(waiting), waiting === 10_000 && '+'),
        td(
          { class: 'number commands' },
          pending &&
            !server.readOnly &&
            button({ type: 'button', class: 'quiet', onClick: () => this.confirm(subscription) }, 'Confirm'),
          button(
            {
              type: 'button',
              class: 'quiet',
              'aria-expanded': isOpen,
              onClick: () => this.setState({ opened: isOpen ? undefined : name }),
            },
            'Messages',
          ),
          !server.readOnly && [
            button({ type: 'button', class: 'quiet', onClick: () => this.setState({ edited: subscription }) }, 'Edit'),
            button({ type: 'button', class: 'quiet', onClick: () => this.unsubscribe(subscription) }, 'Remove'),
          ],
        ),
      ),
      isOpen && this.history.data && tr({ key: `${name} events` }, td({ colspan: 7 }, outcomes(this.history.data))),
    ];
  }

  /** @param {Schemas['SubscriptionView']} subscription */
  problem({ failure, failedSecondsAgo, failures, nextAttempt }) {
    return p(
      { class: 'alarm problem' },
      mark('dead'),
      span(
        `Attempt failed ${duration(failedSecondsAgo)} ago: ${failure}. `,
        nextAttempt && [
          `${failures} ${failures === 1 ? 'attempt' : 'attempts'} so far, retrying `,
          when(nextAttempt, `in ${this.clock.until(nextAttempt)}`),
        ],
      ),
    );
  }
}

/** @param {Schemas['SubscriptionEvents']} history */
function outcomes({ remembered, events }) {
  if (events.length === 0) {
    return remembered
      ? p({ class: 'note' }, 'This server has no recent messages for this subscription.')
      : howToRemember();
  }
  return ol(
    { class: 'life outcomes', 'aria-label': 'Latest messages' },
    events
      .toReversed()
      .map((event) =>
        li(
          moment(event.time),
          eventName(event),
          div(
            event.messageId &&
              a({ href: address({ screen: 'tail', filters: { value: event.messageId } }) }, code(event.messageId)),
            reasonList(event),
          ),
        ),
      ),
  );
}
