import { Component, createRef, h } from './preact.module.js';
import { QueueApi } from './api.js';
import { decoded, encoded } from './body.js';
import { ask } from './dialog.js';
import { closeLink, mark, reveal, tags } from './elements.js';
import { Form } from './form.js';
import { indented } from './json.js';
import { readMessage } from './message.js';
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
import { formatReason } from './reasons.js';
import { ownerOf, queueRecipients, recipientName, recipients } from './recipients.js';
import { address, IMPORT } from './route.js';
import { groupWords } from './states.js';

const { a, article, button, div, fieldset, h2, header, input, label, legend, li, ol, p, small, span } = tags;

/** What to know before resending a dead letter, by its cause. */
const CAUTIONS = {
  lateDelete: 'A consumer has already finished this message, but too late. It may be processed again.',
  pushFailed: 'The subscriber that this message was meant for will not get it. Only a new publish reaches it.',
};

/** The optional message fields besides body and attributes, by their names in requests. */
const FIELDS = {
  messageGroup: ['Message group', 'text'],
  deduplicationId: ['Deduplication ID', 'text'],
  channel: ['Channel', 'text'],
  priority: ['Priority (1 to 16)', 'number'],
  delay: ['Delay in seconds', 'number'],
};

/** The texts for the outcome of replacing the original message. */
const ORIGINALS = {
  deleted: 'The original was deleted.',
  changed: 'A consumer received the original in the meantime, so it was not deleted.',
  unknown: 'The database did not respond while deleting the original. Check whether it is still in the queue.',
};

/**
 * Sends a message. The address may name another one to begin with, and `seen` is that one as it was last shown.
 *
 * @extends {Component<QueueProps & { seen?: Message }>}
 */
export class ComposePanel extends Component {
  /** @type {Query<Message | undefined>} */
  original = new Query(this, (before) => {
    const { route, seen } = this.props;
    return route.original ? readMessage(this.props, route.original, before ?? seen) : undefined;
  });

  render() {
    const { queue, route } = this.props;
    const { original: from, filters } = route;
    const original = this.original.data;
    const title = from ? 'Edit and resend' : 'Send a message';
    return article(
      { class: 'message', tabindex: -1, 'aria-label': title },
      header(h2(title), closeLink(address({ queue, filters }))),
      !from && p(a({ href: address({ queue, message: IMPORT, filters }) }, 'Import a file instead')),
      from && !original ? this.original.notice() : h(ComposeForm, { ...this.props, original }),
    );
  }
}

/**
 * @typedef {{
 *   body: string,
 *   attributes: Schemas['Attribute'][],
 *   isEncoded: boolean,
 *   deduplicationId: string,
 *   isDirected: boolean,
 *   toSource: boolean,
 *   replaces: boolean,
 *   isReplaced?: boolean,
 *   problem?: string,
 *   outcomes?: Schemas['GroupOutcome'][],
 *   sent?: Schemas['SendResult'] & { original?: string, source: Queue, isDirected: boolean },
 * }} ComposeState
 */

/**
 * The fields that the queue's API knows. The original can be deleted as soon as the new message is stored.
 *
 * @extends {Component<QueueProps & { original?: Message }, ComposeState>}
 */
class ComposeForm extends Component {
  /** @type {ComposeState} */
  state = this.initialState();
  /** Lets the server tell whether the original has been received since the form was opened. */
  originalKey = this.props.original?.key;
  evenIfReceived = false;
  first = createRef();
  /** Kept, because the original loses them when it is deleted. */
  systemAttributes = this.props.original?.systemAttributes;
  /** Whether the original may be gone because it was replaced. A retry must then be the same request. */
  mayBeReplaced = false;

  componentDidMount() {
    this.first.current.focus();
  }

  initialState() {
    const { queue, group, original, clock } = this.props;
    const { body = '', attributes = [], deadLetterSource, state, visibleAt } = original ?? {};
    const delay =
      state === 'delayed' ? Math.max(0, Math.floor((Date.parse(visibleAt) - clock.now()) / 1000)) : undefined;
    const text = queue.api !== 'MNS' ? undefined : original ? decoded(body) : '';
    const isDead = Boolean(original && (deadLetterSource || group.deadLettersOf));
    return {
      ...Object.fromEntries(queue.messageFields.map((name) => [name, original?.[name]])),
      ...this.ids(),
      delay,
      body: text ?? body,
      isEncoded: text !== undefined,
      attributes,
      isDirected: Boolean(original),
      toSource: isDead,
      replaces: isDead,
    };
  }

  replaces() {
    return this.state.replaces && (this.mayBeReplaced || isInQueue(this.props.original));
  }

  /** Without content-based deduplication, each message needs an ID of its own. So does one that is sent again. */
  ids() {
    const { queue, original } = this.props;
    const isNeeded = queue.messageFields.includes('deduplicationId') && (original || !deduplicatesByBody(queue));
    return { deduplicationId: isNeeded ? newId() : '' };
  }

  change = (changes) => this.setState({ ...changes, sent: undefined, problem: undefined });

  /** The message as the server expects it. Empty fields are absent. */
  message() {
    const { body, isEncoded, attributes } = this.state;
    const fields = this.props.queue.messageFields
      .filter((name) => (this.state[name] ?? '') !== '')
      .map((name) => [name, FIELDS[name][1] === 'number' ? Number(this.state[name]) : this.state[name]]);
    return {
      body: isEncoded ? encoded(body) : body,
      attributes: filledAttributes(attributes),
      systemAttributes: this.systemAttributes,
      ...Object.fromEntries(fields),
    };
  }

  submit = async () => {
    const isReplacing = this.replaces();
    try {
      await this.send();
      this.mayBeReplaced = false;
    } catch (failure) {
      this.mayBeReplaced = isReplacing && Boolean(failure.write?.isInDoubt);
      throw failure;
    }
  };

  send = async () => {
    const { queue, group, original } = this.props;
    const { toSource } = this.state;
    const isDirected = this.replaces() || this.state.isDirected;
    const source = toSource && original.deadLetterSource ? { ...queue, key: original.deadLetterSource } : queue;
    this.setState({ sent: undefined, problem: undefined, outcomes: undefined });
    /** @type {Schemas['SendResult'] & { original?: string }} */
    const sent = await (this.replaces()
      ? this.replace()
      : new QueueApi(source).request(
          'POST',
          '/messages',
          { group: isDirected ? group.name : undefined },
          this.message(),
        ));
    this.setState({
      outcomes: sent.consumerGroups,
      ...(sent.stored ? { sent: { ...sent, source, isDirected }, ...this.ids() } : { problem: sent.problem }),
    });
    sent.original === 'deleted' && this.setState({ replaces: false, isReplaced: true });
  };

  /** Asks first if a consumer has received the original. The answer holds for later presses too. */
  async replace() {
    const { api, group } = this.props;
    const parameters = { group: group.name, toSource: this.state.toSource, evenIfReceived: this.evenIfReceived };
    try {
      return await api.request('POST', `/messages/${this.originalKey}/replace`, parameters, this.message());
    } catch (failure) {
      if (failure.code !== 'OriginalReceived') {
        throw failure;
      }
      await new Promise((resolve, reject) =>
        ask({
          title: 'Replace the original anyway?',
          text: 'A consumer has received it since you opened this form, and may be working on it.',
          action: 'Replace',
          isDangerous: true,
          run: resolve,
          lookUp: async () => ({ declined: () => reject(failure) }),
        }),
      );
      this.evenIfReceived = true;
      return this.replace();
    }
  }

  render() {
    const { queue, original } = this.props;
    const { body, isEncoded, sent, problem, outcomes } = this.state;
    return [
      h(
        Form,
        {
          kind: 'compose',
          action: 'Send',
          labels: MESSAGE_LABELS,
          submit: this.submit,
          disabled: Boolean(original && sent),
          outcome: sent && this.confirmation(),
        },
        label(
          'Body',
          textField(body, (text) => this.change({ body: text }), { rows: 10, dir: 'auto', ref: this.first }),
        ),
        div(
          { class: 'under' },
          small(description(body)),
          (indented(body) ?? body) !== body &&
            button({ type: 'button', class: 'quiet', onClick: () => this.change({ body: indented(body) }) }, 'Format'),
          queue.api === 'MNS' && base64Field(isEncoded, this.change),
        ),
        attributeFields(this.state.attributes, queue.attributeTypes, this.change),
        div(
          { class: 'fields' },
          queue.messageFields.map((name) => this.field(name)),
        ),
        this.destination(),
        this.recipients(),
        original && this.cautions().map((text) => p({ class: 'alarm' }, text)),
        problem && p({ class: 'alarm', role: 'alert', ref: reveal }, problem),
      ),
      div(
        { role: 'status' },
        outcomes && ol({ class: 'life outcomes', 'aria-label': 'Consumer groups', ref: reveal }, outcomes.map(outcome)),
      ),
    ];
  }

  /** Says how resending the original may have another effect than expected. */
  cautions() {
    const { queue, original } = this.props;
    return [
      original.state === 'gone' && !this.state.isReplaced && whereabouts(original),
      original.state === 'inFlight' && 'A consumer may be working on the original.',
      CAUTIONS[original.cause?.kind],
      queue.fifo &&
        `The copy goes to the end of its ${groupWords(queue.api).one}, behind the messages that are already there.`,
    ].filter(Boolean);
  }

  /** Confirms that the message was sent, and links to it. */
  confirmation() {
    const { sent, outcomes } = this.state;
    const { queue, group: shown } = this.props;
    const here = sent.isDirected && queue.groups.length > 1 ? ` to ${recipientName(queue, shown)}` : '';
    const target = sent.source.key === queue.key ? here : ` to ${sent.source.key}`;
    const group = here ? ownerOf(queue, shown).name : outcomes?.find(({ reason }) => !reason)?.name;
    return span(
      { role: 'status' },
      `Sent${target}. ${ORIGINALS[sent.original] ?? ''} `,
      sent.key && a({ href: address({ queue: sent.source, message: sent.key, filters: { group } }) }, 'View message'),
    );
  }

  /** Lets the user choose the destination of an edited message, and whether to delete the original. */
  destination() {
    const { original, queue } = this.props;
    const { toSource, replaces, isReplaced } = this.state;
    const { deadLetterSource } = original ?? {};
    const isThere = original && isInQueue(original) && !isReplaced;
    return (
      (deadLetterSource || isThere) &&
      fieldset(
        { class: 'destination' },
        deadLetterSource && legend('Destination'),
        deadLetterSource &&
          [
            [true, `Source queue (${deadLetterSource})`],
            [false, `This queue (${queue.name})`],
          ].map(([value, title]) =>
            label(
              { class: 'check' },
              input({
                type: 'radio',
                name: 'destination',
                checked: toSource === value,
                onChange: () => this.change({ toSource: value }),
              }),
              title,
            ),
          ),
        isThere &&
          label(
            { class: 'check' },
            input({
              type: 'checkbox',
              checked: replaces,
              onChange: (event) => this.change({ replaces: event.target.checked }),
            }),
            'Delete the original after sending',
          ),
      )
    );
  }

  /** A replacement always goes to the original's consumer group alone. */
  recipients() {
    const { queue, group, original } = this.props;
    const { toSource, isDirected } = this.state;
    const replaces = this.replaces();
    const choose = replaces ? undefined : (value) => this.change({ isDirected: value });
    return toSource && original.deadLetterSource
      ? queueRecipients([original.deadLetterSource])
      : recipients(queue, group, replaces || isDirected, choose);
  }

  field(name) {
    const { queue } = this.props;
    const [title, type] = FIELDS[name];
    const usual = {
      delay: queue.delay,
      deduplicationId: deduplicatesByBody(queue) ? 'Derived from the body' : undefined,
    };
    const least = name === 'priority' ? 1 : 0;
    return label(
      { key: name },
      title,
      input({
        type,
        min: type === 'number' ? least : undefined,
        value: this.state[name] ?? '',
        placeholder: usual[name],
        spellcheck: false,
        autocomplete: 'off',
        onInput: (event) => this.change({ [name]: event.target.value }),
      }),
    );
  }
}

/** @param {Message} message */
const isInQueue = ({ state }) => state !== 'gone' && state !== 'archived';

/** @param {Message} gone */
function whereabouts({ history = [] }) {
  const endings = { deleted: 'was deleted', expired: 'has expired', purged: 'was purged', redriven: 'was redriven' };
  const { type, deadLetterQueue } = history.findLast((event) => event.type in endings || event.deadLetterQueue) ?? {};
  const fate =
    endings[type] ?? (deadLetterQueue ? `is now a dead letter in ${deadLetterQueue}` : 'has left this queue');
  return `The original ${fate}. Sending adds a copy.`;
}

/** @param {Queue} queue */
function deduplicatesByBody({ attributes }) {
  return attributes.ContentBasedDeduplication === 'true' || attributes.isContentBasedDedupEnabled === 'TRUE';
}

/**
 * Shows whether a consumer group got the message, and if not, why.
 *
 * @param {Schemas['GroupOutcome']} group
 */
function outcome({ name, displayName, reason }) {
  const [label, state] = reason ? ['Skipped', 'gone'] : ['Matched', 'done'];
  return li(
    { key: name },
    span({ class: `happening ${state}` }, mark(state), label),
    div(displayName, reason && div({ class: 'note' }, formatReason(reason))),
  );
}
