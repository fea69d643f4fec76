import { Component, h } from './preact.module.js';
import { get, Live, request, server } from './api.js';
import { AttributesForm } from './attributes-form.js';
import { ask } from './dialog.js';
import { mark, SearchField, tags, unseenHead, when } from './elements.js';
import { Form } from './form.js';
import { Clock, count, duration } from './format.js';
import { address, filter, numberedAccount } from './route.js';
import { format } from './schema.js';

const { a, button, code, div, h1, h2, input, p, section, small, span, table, tbody, td, th, thead, tr } = tags;

/** @typedef {{ topics?: ResponseTo<'GET', '/topics'>['topics'], failure?: string }} TopicsState */

/**
 * All topics.
 *
 * @extends {Component<{ filters: Filters }, TopicsState>}
 */
export class TopicsScreen extends Component {
  /** @type {TopicsState} */
  state = {};

  componentDidMount() {
    document.title = 'Topics · Polyqueue';
    this.live = new Live(() => this.load());
  }

  componentWillUnmount() {
    this.live?.stop();
  }

  componentDidUpdate({ filters }) {
    if (filters !== this.props.filters) {
      this.load();
    }
  }

  async load() {
    const { filters } = this.props;
    try {
      const { topics } = await get('/topics', { search: filters.search, account: filters.account });
      if (filters === this.props.filters) {
        this.setState({ topics, failure: undefined });
      }
    } catch (failure) {
      this.setState({ failure: failure.message });
    }
  }

  create = async ({ name }) => {
    const topic = await request('POST', '/topics', { account: numberedAccount() }, { name });
    location.assign(address({ topic }));
  };

  render() {
    const { filters: { search } } = this.props;
    const { topics, failure } = this.state;
    const form = !server.readOnly && h(Form, { kind: 'inline', action: 'Create', submit: this.create },
      input({ name: 'name', required: true, placeholder: 'New topic', 'aria-label': 'Name of the new topic', autocomplete: 'off' }));
    if (topics?.length === 0 && !search) {
      return div({ class: 'empty' },
        h1('No topics yet'),
        p('A topic of Alibaba MNS delivers each message to all its subscriptions: queues and HTTP endpoints.'),
        form);
    }
    return [
      div({ class: 'heading' },
        h1('Topics', topics && small(count(topics.length))),
        div({ class: 'filters' },
          h(SearchField, { placeholder: 'Search topics', label: 'Search topics by name', value: search ?? '', search: text => filter({ search: text }) }),
          form)),
      failure && !topics && p({ class: 'empty', role: 'alert' }, failure),
      topics?.length === 0 && div({ class: 'empty' }, p('No topic matches.'), a({ href: address({ screen: 'topics' }) }, 'Show all topics')),
      topics?.length > 0 && this.list(topics),
    ];
  }

  list(topics) {
    const owner = ({ account, region }) => `${account} · ${region}`;
    const showsOwner = new Set(topics.map(owner)).size > 1;
    return table({ class: 'queues' },
        thead(tr(th('Name'), th({ class: 'number' }, 'Subscriptions'), th({ class: 'number' }, 'Waiting'))),
        tbody(topics.map(topic => tr({ key: address({ topic }) },
          td({ class: 'name' },
            a({ class: 'row', href: address({ topic }) }, topic.name),
            small(
              topic.failing.length > 0 && span({ class: 'alarm' }, `Cannot push to ${topic.failing.slice(0, 3).join(', ')}${topic.failing.length > 3 ? ' and others' : ''}`),
              showsOwner && span(owner(topic)))),
          td({ class: 'number' }, count(topic.subscriptions)),
          td({ class: `number ${topic.waiting ? '' : 'zero'}`, title: 'Messages that some subscription has not got yet' }, count(topic.waiting))))));
  }
}

const ATTRIBUTES = ['name', 'Endpoint', 'FilterTag', 'NotifyContentFormat', 'NotifyStrategy', 'DlqPolicy'];
const CHANGEABLE = ['FilterTag', 'NotifyStrategy', 'DlqPolicy'];

/**
 * @typedef {{ topic?: ResponseTo<'GET', '/topics/name'>, missing?: string, edited?: Partial<Schemas['SubscriptionView']>,
 *   properties?: object, endpoints?: string[] }} TopicState
 */

/**
 * A topic with its subscriptions.
 *
 * @extends {Component<{ topic: { account: string, region: string, name: string } }, TopicState>}
 */
export class TopicScreen extends Component {
  /** @type {TopicState} */
  state = {};
  clock = new Clock();

  componentDidMount() {
    document.title = `${this.props.topic.name} · Polyqueue`;
    this.live = new Live(() => this.load());
    this.loadChoices();
  }

  componentWillUnmount() {
    this.live?.stop();
  }

  async loadChoices() {
    const { account, region } = this.props.topic;
    const [properties, { queues }] = await Promise.all([format('mnsSubscription'), get('/queues', { api: 'MNS', account, limit: 1000 })]);
    this.setState({ properties, endpoints: queues.filter(queue => queue.region === region)
      .map(({ name }) => `acs:mns:${region}:${account}:queues/${name}`) });
  }

  /**
   * @template {string} Method
   * @template {string} Path
   * @param {Method} method
   * @param {Path} path below that of the topic
   */
  request(method, path, body) {
    const { account, region, name } = this.props.topic;
    return request(method, /** @type {`/topics/{topic}${Path}`} */ (`/topics/${encodeURIComponent(name)}${path}`), { account, region }, body);
  }

  async load() {
    try {
      const topic = await this.request('GET', '');
      this.clock.set(topic.now);
      this.setState({ topic });
    } catch (failure) {
      if (failure.status === 404) {
        this.live?.stop();
        this.setState({ missing: failure.message });
      }
    }
  }

  close = () => this.setState({ edited: undefined });

  save = async attributes => {
    const { edited } = this.state;
    await (edited.name ? this.request('PATCH', `/subscriptions/${encodeURIComponent(edited.name)}`, attributes)
      : this.request('POST', '/subscriptions', attributes));
    await this.load();
    this.close();
  };

  remove = () => {
    const { name } = this.props.topic;
    ask({
      title: `Delete ${name}?`,
      text: 'Deletes the topic with its subscriptions, and the messages that they have not got yet.',
      name,
      action: 'Delete',
      run: async () => {
        this.live?.stop();
        await this.request('DELETE', '');
        location.assign(address({ screen: 'topics' }));
      },
    });
  };

  unsubscribe = ({ name, waiting }) => ask({
    title: `Remove the subscription ${name}?`,
    text: waiting > 0 ? `Also removes ${count(waiting)} messages that it has not got yet.` : 'It gets no more messages.',
    action: 'Remove',
    run: () => this.request('DELETE', `/subscriptions/${encodeURIComponent(name)}`).then(() => this.load()),
  });

  render() {
    const { topic, missing, edited, properties } = this.state;
    if (missing) {
      return div({ class: 'empty' }, h1('No such topic'), p(missing), a({ href: address({ screen: 'topics' }) }, 'All topics'));
    }
    if (!topic) {
      return null;
    }
    const { name, account, region, subscriptions } = topic;
    return [
      div({ class: 'heading' },
        div(
          h1(a({ href: address({ screen: 'topics' }), class: 'quiet' }, 'Topics'), span({ class: 'quiet' }, '/'), name, span({ class: 'tag' }, 'MNS')),
          small([account, region, ...Object.entries(topic.tags).map(tag => tag.join('='))].join(' · '))),
        !server.readOnly && div({ class: 'actions' }, button({ type: 'button', class: 'quiet', onClick: this.remove }, 'Delete topic'))),
      section({ class: 'wide-settings settings' }, div(
        div({ class: 'title' },
          h2('Subscriptions'),
          !server.readOnly && !edited && button({ type: 'button', onClick: () => this.setState({ edited: {} }) }, 'New subscription')),
        edited && properties ? this.form(edited, properties) : this.list(subscriptions))),
    ];
  }

  /** @param {Partial<Schemas['SubscriptionView']>} subscription */
  form({ name, attributes, deadLetterQueue }, properties) {
    const { account, region } = this.props.topic;
    const values = deadLetterQueue ? { ...attributes, DlqPolicy: { name: deadLetterQueue } } : attributes;
    return h(AttributesForm, {
      format: properties, names: name ? CHANGEABLE : ATTRIBUTES, values, suggestions: { Endpoint: this.state.endpoints },
      siblings: { api: 'MNS', account, region },
      action: name ? 'Save' : 'Create', submit: this.save, cancel: this.close,
    });
  }

  list(subscriptions) {
    return subscriptions.length === 0
      ? p({ class: 'note' }, 'What is published now goes nowhere. Subscribe a queue or an HTTP endpoint.')
      : table(
        thead(tr(th('Name'), th('Endpoint'), th({ class: 'wide' }, 'Tag'), th({ class: 'number' }, 'Waiting'), unseenHead('Actions'))),
        tbody(subscriptions.map(subscription => this.row(subscription))));
  }

  row(subscription) {
    const { name, attributes: { Endpoint, FilterTag, NotifyContentFormat }, queue, deadLetterQueue, waiting, failure } = subscription;
    const { account, region } = this.state.topic;
    const link = key => a({ href: address({ queue: { api: 'MNS', account, region, key } }) }, key);
    return tr({ key: name },
      td({ class: 'name' }, name),
      td(queue ? link(queue) : code(Endpoint),
        ' ', small(NotifyContentFormat),
        deadLetterQueue && div(small('Dead letters go to ', link(deadLetterQueue))),
        failure && this.problem(subscription)),
      td({ class: 'wide' }, FilterTag ? code(FilterTag) : small('All messages')),
      td({ class: `number ${waiting ? '' : 'zero'}` }, count(waiting), waiting === 10_000 && '+'),
      td({ class: 'number commands' }, !server.readOnly && [
        button({ type: 'button', class: 'quiet', onClick: () => this.setState({ edited: subscription }) }, 'Edit'),
        button({ type: 'button', class: 'quiet', onClick: () => this.unsubscribe(subscription) }, 'Remove')]));
  }

  problem({ failure, failedSecondsAgo, failures, nextAttempt }) {
    return p({ class: 'alarm problem' }, mark('dead'),
      span(`Failed ${duration(failedSecondsAgo)} ago: ${failure}. `,
        nextAttempt && [`${failures} ${failures === 1 ? 'attempt' : 'attempts'}, next `, when(nextAttempt, `in ${this.clock.until(nextAttempt)}`)]));
  }
}
