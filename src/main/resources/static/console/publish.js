import { Component, h } from './preact.module.js';
import { get, server } from './api.js';
import { encoded } from './body.js';
import { leaveDraft } from './dialog.js';
import { mark, tags } from './elements.js';
import { eventName } from './entries.js';
import { Form } from './form.js';
import {
  attributeFields,
  base64Field,
  description,
  filledAttributes,
  MESSAGE_LABELS,
  newId,
  textField,
} from './message-fields.js';
import { Query } from './query.js';
import { reasonList } from './reasons.js';
import { address } from './route.js';

const { a, button, code, div, h2, input, label, li, ol, p, section, small, span } = tags;

const MAX_NAMED = 10;
const ATTRIBUTE_TYPES = {
  SNS: ['String', 'String.Array', 'Number', 'Binary'],
  MNS: ['STRING', 'NUMBER', 'BOOLEAN', 'BINARY'],
};

/**
 * @typedef {{ body: string, attributes: Schemas['Attribute'][], subject?: string, tag?: string, messageGroup?: string,
 *   deduplicationId?: string, isEncoded?: boolean, published?: Schemas['PublishedMessage'] }} PublishState
 */

/**
 * Publishes a message, and shows which subscriptions got it and why the others did not.
 *
 * @extends {Component<{
 *   topic: Schemas['TopicDetails'],
 *   publish: (message: object) => Promise<Schemas['PublishedMessage']>,
 *   close: () => void,
 * }, PublishState>}
 */
export class PublishForm extends Component {
  /** @type {PublishState} */
  state = { body: '', attributes: [], ...this.ids() };
  /** Keeps polling, because pushes to endpoints end later and may be retried. */
  past = new Query(this, () => this.load(), {
    key: () => this.state.published,
    every: (past) => (past ? undefined : Infinity),
  });

  load() {
    const { id, duplicate, subscriptions } = this.state.published ?? {};
    return subscriptions && !duplicate ? get('/tail/message', { id, account: this.props.topic.account }) : undefined;
  }

  ids() {
    const { fifo, contentBasedDeduplication } = this.props.topic;
    return { deduplicationId: fifo && !contentBasedDeduplication ? newId() : undefined };
  }

  /** A queue's consumers decode the body that a `SIMPLIFIED` subscription passes on unchanged. */
  isEncoded() {
    const { api, subscriptions } = this.props.topic;
    const feedsQueue = subscriptions.some(({ queue, format }) => queue && format === 'SIMPLIFIED');
    return api === 'MNS' && (this.state.isEncoded ?? feedsQueue);
  }

  change = (changes) => this.setState(changes);

  publish = async () => {
    const { body, attributes } = this.state;
    const fields = this.fields()
      .filter(([name]) => this.state[name])
      .map(([name]) => [name, this.state[name]]);
    this.setState({ published: undefined });
    const published = await this.props.publish({
      body: this.isEncoded() ? encoded(body) : body,
      attributes: filledAttributes(attributes),
      ...Object.fromEntries(fields),
    });
    this.setState({ published, ...this.ids() });
  };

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
    const { body, attributes, published } = this.state;
    return section(
      { class: 'publish' },
      h(
        Form,
        {
          kind: 'compose',
          'aria-label': 'Publish a message',
          action: 'Publish',
          labels: MESSAGE_LABELS,
          submit: this.publish,
          outcome: button({ type: 'button', onClick: () => leaveDraft(close) }, 'Close'),
        },
        h2('Publish a message'),
        label(
          'Body',
          textField(body, (text) => this.change({ body: text }), { rows: 5, dir: 'auto' }),
        ),
        div(
          { class: 'under' },
          small(description(body)),
          topic.api === 'MNS' && base64Field(this.isEncoded(), this.change),
        ),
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
                placeholder:
                  name === 'deduplicationId' && topic.contentBasedDeduplication ? 'Derived from the body' : undefined,
                spellcheck: false,
                autocomplete: 'off',
                onInput: (event) => this.change({ [name]: event.target.value }),
              }),
            ),
          ),
        ),
        p({ class: 'note recipients' }, `Recipients: every subscription whose filter matches (${subscribers(topic)})`),
      ),
      div({ role: 'status' }, published && this.outcomes()),
    );
  }

  outcomes() {
    const { id, duplicate, subscriptions } = this.state.published;
    const events = this.past.data && latestOfEach(this.past.data.history);
    const unknown = this.past.refusal?.message;
    const link = server.testTools
      ? a({ href: address({ screen: 'tail', filters: { value: id } }) }, code(id))
      : code(id);
    if (duplicate) {
      return [h2('Deduplicated'), p('This message was not delivered because it is a duplicate of ', link, '.')];
    }
    if (subscriptions === 0) {
      return [h2('Discarded'), p('The topic had no subscriptions, so nobody will get this message.')];
    }
    return [
      h2('Published'),
      p(link),
      unknown && p({ class: 'note' }, `Check the counts below to see what happened to it. ${unknown}`),
      events &&
        ol(
          { class: 'life outcomes' },
          events.map((event) =>
            li({ key: event.number }, eventName(event), div(event.subscriptionName, reasonList(event, 'note'))),
          ),
          this.past.data.awaiting.map((name) =>
            li(span({ class: 'happening inFlight' }, mark('inFlight'), 'No answer yet'), div(name)),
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
 * Keeps the latest outcome for each subscription. Later duplicates share the ID, but are other messages.
 *
 * @param {Schemas['EventView'][]} history
 */
function latestOfEach(history) {
  const outcomes = history.filter(({ topic, type }) => topic && type !== 'published' && type !== 'deduplicated');
  return [...new Map(outcomes.map((event) => [event.subscription ?? event.type, event])).values()];
}
