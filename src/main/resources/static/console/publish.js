import { Component, h } from './preact.module.js';
import { get } from './api.js';
import { leaveDraft } from './dialog.js';
import { tags } from './elements.js';
import { eventName } from './entries.js';
import { Form } from './form.js';
import { attributeFields, description, filledAttributes, MESSAGE_LABELS, newId, textField } from './message-fields.js';
import { Query } from './query.js';
import { reasonList } from './reasons.js';
import { address } from './route.js';

const { a, button, code, div, h2, input, label, li, ol, p, section, small } = tags;

const MAX_NAMED = 10;
const ATTRIBUTE_TYPES = {
  SNS: ['String', 'String.Array', 'Number', 'Binary'],
  MNS: ['STRING', 'NUMBER', 'BOOLEAN', 'BINARY'],
};

/**
 * @typedef {{ body: string, attributes: Schemas['Attribute'][], subject?: string, tag?: string, messageGroup?: string,
 *   deduplicationId?: string, id?: string }} PublishState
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
  /** Keeps polling, because pushes to endpoints end later and may be retried. */
  past = new Query(this, () => this.load(), {
    key: () => this.state.id,
    every: (past) => (past ? undefined : Infinity),
  });

  load() {
    const { id } = this.state;
    return id ? get('/tail/message', { id, account: this.props.topic.account }) : undefined;
  }

  ids() {
    const { fifo, contentBasedDeduplication } = this.props.topic;
    return { deduplicationId: fifo && !contentBasedDeduplication ? newId() : undefined };
  }

  change = (changes) => this.setState(changes);

  publish = async () => {
    const { body, attributes } = this.state;
    const fields = this.fields()
      .filter(([name]) => this.state[name])
      .map(([name]) => [name, this.state[name]]);
    this.setState({ id: undefined });
    const { id } = await this.props.publish({
      body,
      attributes: filledAttributes(attributes),
      ...Object.fromEntries(fields),
    });
    this.setState({ id, ...this.ids() });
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
    const { body, attributes, id } = this.state;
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
      div({ role: 'status' }, id && this.outcomes()),
    );
  }

  outcomes() {
    const { id } = this.state;
    const events = this.past.data && latestOfEach(this.past.data.history);
    const unknown = this.past.refusal?.message;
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
