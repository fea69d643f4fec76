import { Component, createRef } from './preact.module.js';
import { QueueApi } from './api.js';
import { content, decoded, encoded } from './body.js';
import { closeLink, mark, reveal, tags } from './elements.js';
import { size } from './format.js';
import { indented } from './json.js';
import { formatReason } from './reasons.js';
import { ownerOf, queueRecipients, recipientName, recipients } from './recipients.js';
import { address, IMPORT } from './route.js';

const {
  a,
  article,
  button,
  div,
  fieldset,
  form,
  h2,
  header,
  input,
  label,
  legend,
  li,
  ol,
  option,
  p,
  select,
  small,
  span,
  textarea,
} = tags;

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
 * @typedef {{
 *   body: string,
 *   attributes: Schemas['Attribute'][],
 *   isEncoded: boolean,
 *   deduplicationId: string,
 *   isDirected: boolean,
 *   original?: Message,
 *   toSource?: boolean,
 *   replaces?: boolean,
 *   isReplaced?: boolean,
 *   sending?: boolean,
 *   problem?: string,
 *   outcomes?: Schemas['GroupOutcome'][],
 *   sent?: Schemas['SendResult'] & { original?: string, source: Queue, isDirected: boolean },
 * }} ComposeState
 */

/**
 * Sends a message with everything that the queue's API knows. The address may name another one to begin with, which can
 * be deleted as soon as the new one is stored.
 *
 * @extends {Component<Pick<QueueProps, 'api' | 'route' | 'queue' | 'group' | 'changed'>, ComposeState>}
 */
export class ComposePanel extends Component {
  /** @type {ComposeState} */
  state = {
    body: '',
    attributes: [],
    isEncoded: this.props.queue.api === 'MNS',
    isDirected: Boolean(this.props.route.filters.from),
    ...this.ids(),
  };
  first = createRef();

  componentDidMount() {
    const { from } = this.props.route.filters;
    from ? this.edit(from) : this.first.current.focus();
  }

  /** Fills the form with a message. */
  async edit(key) {
    const {
      api,
      queue,
      route: { filters },
    } = this.props;
    try {
      const message = await api.get(`/messages/${encodeURIComponent(key)}`, { group: filters.group });
      const text = decoded(message.body);
      const isDead = Boolean(message.deadLetterSource || this.props.group.deadLettersOf);
      const isThere = message.state !== 'gone';
      this.setState({
        ...Object.fromEntries(queue.messageFields.map((name) => [name, message[name]])),
        ...this.ids(message),
        body: queue.api === 'MNS' && text !== undefined ? text : message.body,
        isEncoded: queue.api === 'MNS' && text !== undefined,
        attributes: message.attributes ?? [],
        original: isThere ? message : undefined,
        toSource: isDead && isThere,
        replaces: isDead && isThere,
      });
      this.first.current?.focus();
    } catch (failure) {
      this.setState({ problem: failure.message });
    }
  }

  /** Without content-based deduplication, each message needs an ID of its own. So does one that is sent again. */
  ids(original) {
    const { queue } = this.props;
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
      attributes: attributes.filter(({ name, value }) => name || value),
      ...Object.fromEntries(fields),
    };
  }

  send = async (event) => {
    event.preventDefault();
    this.setState({ sending: true, sent: undefined, problem: undefined, outcomes: undefined });
    const {
      api,
      queue,
      group,
      route: { filters },
      changed,
    } = this.props;
    const { original, toSource, replaces } = this.state;
    const isDirected = replaces || this.state.isDirected;
    try {
      const source = toSource && original.deadLetterSource ? { ...queue, key: original.deadLetterSource } : queue;
      /** @type {Schemas['SendResult'] & { original?: string }} */
      const sent = replaces
        ? await api.request(
            'POST',
            `/messages/${original.key}/replace`,
            { group: filters.group, toSource },
            this.message(),
          )
        : await new QueueApi(source).request(
            'POST',
            '/messages',
            { group: isDirected ? group.name : '' },
            this.message(),
          );
      this.setState({
        sending: false,
        outcomes: sent.consumerGroups,
        ...(sent.stored ? { sent: { ...sent, source, isDirected }, ...this.ids(original) } : { problem: sent.problem }),
      });
      if (sent.original === 'deleted') {
        this.setState({ replaces: false, isReplaced: true });
      }
      changed();
    } catch (failure) {
      this.setState({ sending: false, problem: failure.message });
    }
  };

  sendByKey = (event) => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      event.currentTarget.requestSubmit();
    }
  };

  render() {
    const { queue, route } = this.props;
    const { body, isEncoded, sending, sent, problem, outcomes } = this.state;
    const { from, ...filters } = route.filters;
    const title = from ? 'Edit and resend' : 'Send a message';
    return article(
      { class: 'message', tabindex: -1, 'aria-label': title },
      header(h2(title), closeLink(address({ queue, filters }))),
      !from && p(a({ href: address({ queue, message: IMPORT, filters }) }, 'Import a file instead')),
      form(
        { class: 'compose', onSubmit: this.send, onKeyDown: this.sendByKey },
        label(
          'Body',
          textarea({
            value: body,
            rows: 10,
            spellcheck: false,
            dir: 'auto',
            ref: this.first,
            onInput: (event) => this.change({ body: event.target.value }),
          }),
        ),
        div(
          { class: 'under' },
          small(description(body)),
          (indented(body) ?? body) !== body &&
            button({ type: 'button', class: 'quiet', onClick: () => this.change({ body: indented(body) }) }, 'Format'),
          queue.api === 'MNS' &&
            label(
              { class: 'check', title: 'The MNS SDKs expect Base64-encoded bodies' },
              input({
                type: 'checkbox',
                checked: isEncoded,
                onChange: (event) => this.change({ isEncoded: event.target.checked }),
              }),
              'Send as Base64',
            ),
        ),
        attributeFields(this.state.attributes, queue.attributeTypes, this.change),
        div(
          { class: 'fields' },
          queue.messageFields.map((name) => this.field(name)),
        ),
        this.destination(),
        this.recipients(),
        CAUTIONS[this.state.original?.cause?.kind] && p({ class: 'alarm' }, CAUTIONS[this.state.original.cause.kind]),
        problem && p({ class: 'alarm', role: 'alert', ref: reveal }, problem),
        p(
          { class: 'actions' },
          button({ type: 'submit', class: 'main', disabled: sending || (from && sent), title: 'Ctrl + Enter' }, 'Send'),
          sent && this.confirmation(),
        ),
      ),
      div(
        { role: 'status' },
        outcomes && ol({ class: 'life outcomes', 'aria-label': 'Consumer groups', ref: reveal }, outcomes.map(outcome)),
      ),
    );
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
    const { original, toSource, replaces, isReplaced } = this.state;
    const { name } = this.props.queue;
    const { deadLetterSource } = original ?? {};
    return (
      original &&
      fieldset(
        { class: 'destination' },
        deadLetterSource && legend('Destination'),
        deadLetterSource &&
          [
            [true, `Source queue (${deadLetterSource})`],
            [false, `This queue (${name})`],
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
        !isReplaced &&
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
    const { queue, group } = this.props;
    const { original, toSource, replaces, isDirected } = this.state;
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

/** The fields for the attributes of a message. `change` gets an object with the new `attributes`. */
export function attributeFields(attributes, types, change) {
  const changeOne = (i, changes) =>
    change({ attributes: attributes.map((each, j) => (i === j ? { ...each, ...changes } : each)) });
  const last = attributes.length;
  return fieldset(
    legend('Attributes'),
    attributes.map(({ name, type, value }, i) =>
      div(
        { class: 'attribute', key: i },
        input({
          type: 'text',
          placeholder: 'Name',
          'aria-label': `Attribute ${i + 1} name`,
          value: name,
          spellcheck: false,
          onInput: (event) => changeOne(i, { name: event.target.value }),
        }),
        types.length > 0 &&
          select(
            {
              'aria-label': `Attribute ${i + 1} type`,
              value: type,
              onChange: (event) => changeOne(i, { type: event.target.value }),
            },
            [...new Set([...types, type])].map((each) => option({ value: each }, each)),
          ),
        input({
          type: 'text',
          placeholder: /^binary/i.test(type) ? 'Base64 value' : 'Value',
          'aria-label': `Attribute ${i + 1} value`,
          value,
          spellcheck: false,
          onInput: (event) => changeOne(i, { value: event.target.value }),
        }),
        button(
          {
            type: 'button',
            class: 'quiet',
            'aria-label': `Remove attribute ${i + 1}`,
            title: 'Remove',
            onClick: () => change({ attributes: attributes.filter((_, j) => i !== j) }),
          },
          '×',
        ),
      ),
    ),
    button(
      {
        type: 'button',
        class: 'quiet add',
        onClick: () => change({ attributes: [...attributes, { name: '', type: types[0], value: '' }] }),
      },
      last ? '+ Add another' : '+ Add an attribute',
    ),
  );
}

export function newId() {
  return Array.from(crypto.getRandomValues(new Uint8Array(12)), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Names the format of a body, so that the user notices invalid JSON before sending it. */
export function description(body) {
  const { kind } = content(body);
  const isBroken = kind === 'Text' && /^\s*[{[]/.test(body);
  return `${isBroken ? 'Invalid JSON' : kind} · ${size(new TextEncoder().encode(body).length)}`;
}
