import { Component } from './preact.module.js';
import { get, Live } from './api.js';
import { attributeFields, description, newId } from './compose.js';
import { reveal, tags } from './elements.js';
import { eventName } from './entries.js';
import { reasonList } from './reasons.js';
import { address } from './route.js';

const { a, button, code, div, form, h2, input, label, li, ol, p, section, small, textarea } = tags;

const MAX_NAMED = 10;
const ATTRIBUTE_TYPES = {
  SNS: ['String', 'String.Array', 'Number', 'Binary'],
  MNS: ['STRING', 'NUMBER', 'BOOLEAN', 'BINARY'],
};

/**
 * @typedef {{ body: string, attributes: Schemas['Attribute'][], subject?: string, tag?: string, messageGroup?: string,
 *   deduplicationId?: string, sending?: boolean, problem?: string, id?: string, events?: Schemas['EventView'][],
 *   unknown?: string }} PublishState
 */

/**
 * Publishes a message, and shows which subscriptions got it and why the others did not.
 *
 * @extends {Component<{
 *   topic: Schemas['TopicDetails'],
 *   publish: (message: object) => Promise<{ id: string }>,
 *   close: () => void,
 * }, PublishState>}
 */
export class PublishForm extends Component {
  /** @type {PublishState} */
  state = { body: '', attributes: [], ...this.ids() };

  componentWillUnmount() {
    this.live?.stop();
  }

  ids() {
    return { deduplicationId: this.props.topic.fifo ? newId() : undefined };
  }

  change = (changes) => this.setState({ ...changes, problem: undefined });

  publish = async (event) => {
    event.preventDefault();
    const { body, attributes } = this.state;
    const fields = this.fields()
      .filter(([name]) => this.state[name])
      .map(([name]) => [name, this.state[name]]);
    this.live?.stop();
    this.setState({ sending: true, problem: undefined, id: undefined, events: undefined, unknown: undefined });
    try {
      const { id } = await this.props.publish({
        body,
        attributes: attributes.filter(({ name, value }) => name || value),
        ...Object.fromEntries(fields),
      });
      this.setState({ sending: false, id, ...this.ids() }, () => {
        this.live = new Live(() => this.follow(id));
      });
    } catch (failure) {
      this.setState({ sending: false, problem: failure.message });
    }
  };

  /**
   * Pushes to endpoints end later and may be retried, so this is repeated for as long as a subscription has waiting
   * messages.
   */
  async follow(id) {
    const isSettled = this.props.topic.subscriptions.every(({ waiting }) => waiting === 0);
    try {
      const { history } = await get('/tail/message', { id, account: this.props.topic.account });
      this.setState((state) => (state.id === id ? { events: latestOfEach(history) } : null));
      if (isSettled && id === this.state.id) {
        this.live?.stop();
      }
    } catch (failure) {
      if (failure.status === 404) {
        this.live?.stop();
        this.setState({ unknown: failure.message });
      }
    }
  }

  fields() {
    const { api, fifo } = this.props.topic;
    return [
      api === 'SNS' ? ['subject', 'Subject'] : ['tag', 'Tag'],
      ['messageGroup', 'Message group'],
      ...(fifo ? [['deduplicationId', 'Deduplication ID']] : []),
    ];
  }

  render() {
    const { topic, close } = this.props;
    const { body, attributes, sending, problem, id } = this.state;
    return section(
      { class: 'publish' },
      form(
        { class: 'compose', 'aria-label': 'Publish a message', onSubmit: this.publish },
        h2('Publish a message'),
        label(
          'Body',
          textarea({
            value: body,
            rows: 5,
            spellcheck: false,
            dir: 'auto',
            onInput: (event) => this.change({ body: event.target.value }),
          }),
        ),
        div({ class: 'under' }, small(description(body))),
        attributeFields(attributes, ATTRIBUTE_TYPES[topic.api], this.change),
        div(
          { class: 'fields' },
          this.fields().map(([name, title]) =>
            label(
              { key: name },
              title,
              input({
                type: 'text',
                value: this.state[name] ?? '',
                spellcheck: false,
                autocomplete: 'off',
                onInput: (event) => this.change({ [name]: event.target.value }),
              }),
            ),
          ),
        ),
        p({ class: 'note recipients' }, `Recipients: every subscription whose filter matches (${subscribers(topic)})`),
        problem && p({ class: 'alarm', role: 'alert', ref: reveal }, problem),
        p(
          { class: 'actions' },
          button({ type: 'submit', class: 'main', disabled: sending }, 'Publish'),
          button({ type: 'button', onClick: close }, 'Close'),
        ),
      ),
      div({ role: 'status' }, id && this.outcomes()),
    );
  }

  outcomes() {
    const { id, events, unknown } = this.state;
    const link = a({ href: address({ screen: 'tail', filters: { value: id } }) }, code(id));
    // A duplicate gets the ID of the original, so the other events are those of the original.
    if (events?.some(({ type }) => type === 'deduplicated')) {
      return [h2('Deduplicated'), p('This message was not delivered because it is a duplicate of ', link, '.')];
    }
    return [
      h2('Published'),
      p(unknown ? code(id) : link),
      unknown && p({ class: 'note' }, `Check the counts below to see what happened to it. ${unknown}`),
      events?.length === 0 && p({ class: 'note' }, 'No subscription has received it yet.'),
      events?.length > 0 &&
        ol(
          { class: 'life outcomes' },
          events.map((event) =>
            li({ key: event.number }, eventName(event), div(event.subscriptionName, reasonList(event, 'note'))),
          ),
        ),
    ];
  }
}

/** @param {Schemas['TopicDetails']} topic */
function subscribers({ subscriptions }) {
  const names = subscriptions.filter(({ pending }) => !pending).map(({ queue, endpoint }) => queue?.name ?? endpoint);
  const others = names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : '';
  return (names.slice(0, MAX_NAMED).join(', ') || 'there are none') + others;
}

/**
 * Keeps the latest outcome for each subscription.
 *
 * @param {Schemas['EventView'][]} history
 */
function latestOfEach(history) {
  const outcomes = history.filter(({ topic, type }) => topic && type !== 'published');
  return [...new Map(outcomes.map((event) => [event.subscription ?? event.type, event])).values()];
}
