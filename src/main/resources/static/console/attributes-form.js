import { Component, h } from './preact.module.js';
import { get } from './api.js';
import { tags } from './elements.js';
import { checkDistinct, Form } from './form.js';
import { count, period, size } from './format.js';
import { ONCE, Query } from './query.js';
import { isMinor, labelOf, unit } from './schema.js';

const { button, datalist, details, div, input, label, li, option, select, small, span, summary, textarea, ul } = tags;

/** Attributes whose schema descriptions apply only to queue files. */
const NO_HINT = ['tags', 'freeformTags', 'compartmentId'];
const TAGS = ['tags', 'freeformTags'];
const DEAD_LETTERS = ['deadLetterQueue', 'DlqPolicy'];
const MAIN = [...DEAD_LETTERS, 'FilterPolicy'];
const CAPABILITIES = ['CONSUMER_GROUPS', 'LARGE_MESSAGES'];

/** The labels of what errors name besides the form's attributes. */
const OTHER_LABELS = {
  name: 'Name',
  displayName: 'Name',
  QueueName: 'Name',
  RedrivePolicy: 'Dead-letter queue',
  deadLetterTargetArn: 'Dead-letter queue',
  DeadLetterTargetQueue: 'Dead-letter queue',
  maxReceiveCount: 'Maximum receives',
  MaxReceiveCount: 'Maximum receives',
};

/** @typedef {{ values: Record<string, any> }} AttributesFormState */

/**
 * A form for the attributes of a queue, a consumer group or a subscription. Sends only those that were changed.
 *
 * - `format`: the attributes that it can have, from the schema
 * - `names`: those to show. A field that is hidden later keeps its value, but does not send it
 * - `values`: their present values, as texts; none for something new
 * - `latest`: reads the values again, so that saving keeps what others have changed within an attribute
 * - `suggested`: values for something new
 * - `fifo`: whether it is for a FIFO queue, which cannot have consumer groups
 * - `siblings`: where dead-letter queues can be, if it can have one
 * - `suggestions`: texts to choose from, by the names of attributes
 * - `notes`: shows more about the value of an attribute, by their names
 *
 * @extends {Component<{
 *   format: object,
 *   names: string[],
 *   values?: object,
 *   latest?: () => Promise<object>,
 *   suggested?: object,
 *   suggestions?: object,
 *   notes?: object,
 *   fifo?: boolean,
 *   siblings?: Pick<Queue, 'api' | 'account' | 'region'>,
 *   action: string,
 *   submit: (changes: object) => Promise<unknown>,
 *   done?: () => void,
 *   cancel: () => void,
 * }, AttributesFormState>}
 */
export class AttributesForm extends Component {
  initial = texts(this.props.values ?? {});
  /** @type {string[]} */
  tagNames = [];
  /** @type {AttributesFormState} */
  state = { values: { ...this.initial, ...this.props.suggested } };
  queues = new Query(this, () => siblingNames(this.props.siblings), {
    ...ONCE,
    key: () => ['api', 'account', 'region'].map((part) => this.props.siblings?.[part]),
  });

  set(name, value) {
    this.setState(({ values }) => ({ values: { ...values, [name]: value } }));
  }

  capabilities() {
    return CAPABILITIES.filter((each) => !this.props.fifo || each !== 'CONSUMER_GROUPS');
  }

  submit = async () => {
    const { names, format, latest, submit } = this.props;
    const capabilities = this.state.values.capabilities?.filter((each) => this.capabilities().includes(each));
    const values = { ...this.state.values, capabilities };
    const changed = names.filter(
      (name) => JSON.stringify(values[name] ?? '') !== JSON.stringify(this.initial[name] ?? ''),
    );
    checkDistinct(this.tagNames, 'tags');
    const isCompound = (name) => typeof values[name] === 'object' && !TAGS.includes(name);
    const now = latest && changed.some(isCompound) ? texts(await latest()) : this.initial;
    const value = (name) =>
      TAGS.includes(name)
        ? changedEntries(this.initial[name], values[name])
        : isCompound(name)
          ? trimmed(merged(this.initial[name], values[name], now[name]))
          : trimmed(values[name]);
    return submit(Object.fromEntries(changed.map((name) => [name, sent(name, value(name), format[name])])));
  };

  render() {
    const { format, names, action, done, cancel, children } = this.props;
    const { values } = this.state;
    const main = names.filter((name) => !isMinor(format[name]) || MAIN.includes(name));
    const minor = names.filter((name) => !main.includes(name));
    const isOpen = minor.some((name) => !isUsual(this.initial[name], format[name].default));
    const labels = { ...OTHER_LABELS, ...Object.fromEntries(names.map((name) => [name, labelOf(name)])) };
    return h(
      Form,
      { kind: 'attributes', action, labels, done, cancel, submit: this.submit },
      children,
      main.map((name) => this.row(name, format[name], values[name])),
      minor.length > 0 &&
        details(
          { open: isOpen },
          summary('More'),
          minor.map((name) => this.row(name, format[name], values[name])),
        ),
    );
  }

  row(name, definition, value) {
    const isGroup = [...TAGS, 'capabilities', ...DEAD_LETTERS].includes(name);
    return (isGroup ? div : label)(
      { class: 'row', key: name, ...(isGroup && { role: 'group', 'aria-label': labelOf(name) }) },
      span({ title: name }, labelOf(name)),
      div(
        this.control(name, definition, value),
        !NO_HINT.includes(name) && small(hint(name, definition, value)),
        this.props.notes?.[name]?.(value),
      ),
    );
  }

  control(name, { type, enum: choices, default: initial, maximum, properties = {} }, value) {
    const set = (event) => this.set(name, event.target.value);
    if (TAGS.includes(name)) {
      const setRows = (rows) => {
        this.tagNames = rows.map(([tag]) => tag);
        this.set(name, Object.fromEntries(rows));
      };
      return h(TagRows, { value, set: setRows });
    }
    if (DEAD_LETTERS.includes(name)) {
      return this.deadLetterQueue(
        name,
        value ?? { name: '' },
        'maxReceiveCount' in properties || 'MaxReceiveCount' in properties,
      );
    }
    if (name === 'capabilities') {
      return this.capabilities().map((each) =>
        label(
          { class: 'check' },
          input({
            type: 'checkbox',
            checked: (value ?? []).includes(each),
            onChange: (event) =>
              this.set(
                name,
                CAPABILITIES.filter((other) => (other === each ? event.target.checked : (value ?? []).includes(other))),
              ),
          }),
          each,
        ),
      );
    }
    if (type === 'boolean' || choices) {
      return select(
        { value: value ?? String(initial ?? ''), onChange: set },
        (choices ?? ['true', 'false'])
          .filter((choice) => typeof choice !== 'boolean')
          .map((choice) => option({ value: choice }, choice)),
        value === undefined && initial === undefined && option({ value: '' }, 'Default'),
      );
    }
    if (String(type).includes('object')) {
      return textarea({ value: value ?? '', rows: value ? 10 : 3, spellcheck: false, onInput: set });
    }
    const choicesOf = this.props.suggestions?.[name];
    return [
      input({
        value: value ?? '',
        placeholder: initial,
        inputmode: maximum && 'numeric',
        class: maximum ? 'short' : '',
        autocomplete: 'off',
        ...(choicesOf && { list: `${name}-choices` }),
        onInput: set,
      }),
      choicesOf &&
        datalist(
          { id: `${name}-choices` },
          choicesOf.map((choice) => option({ value: choice })),
        ),
    ];
  }

  deadLetterQueue(attribute, value, hasCount) {
    const set = (field) => (event) => this.set(attribute, { ...value, [field]: event.target.value });
    return div(
      { class: 'inline' },
      input({
        value: value.name,
        list: 'queues',
        placeholder: 'None',
        'aria-label': 'Dead-letter queue',
        autocomplete: 'off',
        onFocus: () => this.queues.refresh(),
        onInput: set('name'),
      }),
      datalist(
        { id: 'queues' },
        this.queues.data?.map((name) => option({ value: name })),
      ),
      hasCount &&
        value.name &&
        label(
          'after ',
          input({
            value: value.maxReceiveCount ?? '',
            class: 'few',
            inputmode: 'numeric',
            'aria-label': 'Maximum receives',
            required: true,
            onInput: set('maxReceiveCount'),
          }),
          ' receives',
        ),
    );
  }
}

/** @param {Pick<Queue, 'api' | 'account' | 'region'>} [siblings] */
async function siblingNames(siblings) {
  const { api = 'OCI', account, region } = siblings ?? {};
  const { queues } = api === 'OCI' ? { queues: [] } : await get('/queues', { api, account, limit: 1000 });
  return queues.filter((queue) => queue.region === region).map((queue) => queue.name);
}

/** Removes the spaces that come with pasted names and numbers, also within a dead-letter queue's fields. */
function trimmed(value) {
  return value?.constructor === Object
    ? Object.fromEntries(Object.entries(value).map(([name, part]) => [name, trimmed(part)]))
    : (value?.trim?.() ?? value);
}

/** Applies the user's edits of a list or an object to its latest value. */
function merged(initial, edited, latest) {
  if (Array.isArray(edited)) {
    const source = (item) => (edited.includes(item) === Boolean(initial?.includes(item)) ? (latest ?? []) : edited);
    return [...new Set([...edited, ...(latest ?? [])])].filter((item) => source(item).includes(item));
  }
  return { ...(latest ?? edited), ...changedEntries(initial, edited) };
}

/** Returns the entries that were added or changed, and null for those that were removed. */
function changedEntries(initial, edited) {
  const [before, after] = [initial, edited].map((each) => new Map(Object.entries(each ?? {})));
  const keys = [...before.keys(), ...after.keys()].filter((key) => before.get(key) !== after.get(key));
  return Object.fromEntries(keys.map((key) => [key, after.get(key) ?? null]));
}

function isUsual(value, usual) {
  return (
    value === undefined ||
    String(value) === String(usual) ||
    (typeof value === 'object' && Object.keys(value).length === 0)
  );
}

/** Returns the help text of a field. */
function hint(name, { description = '', minimum, maximum }, value) {
  const measured =
    value > 0 &&
    /^\d+$/.test(value) &&
    (unit(name) === 'seconds' && value >= 60 ? `${period(value)}. ` : unit(name) === 'bytes' ? `${size(value)}. ` : '');
  const unnamedUnit =
    unit(name) && !description.toLowerCase().includes(unit(name)) && `In ${unit(name)}${description ? '. ' : ''}`;
  return [
    measured,
    unnamedUnit,
    description,
    maximum !== undefined && `${description || unnamedUnit ? '. ' : ''}From ${count(minimum)} to ${count(maximum)}`,
  ];
}

function texts(values) {
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      name,
      name === 'capabilities'
        ? value.split(', ').filter(Boolean)
        : /^(True|False)$/.test(value)
          ? value.toLowerCase()
          : value,
    ]),
  );
}

/**
 * Converts a form value for the request. An empty field shows its default, so that is what it sends. An empty number
 * without a default is unset. An invalid number is sent unchanged, so that the server explains the error.
 */
function sent(name, value, { type, default: initial }) {
  if (value === '' && (initial !== undefined || type === 'integer')) {
    return initial ?? null;
  }
  if (name === 'capabilities') {
    return value.map((each) => ({ type: each }));
  }
  if (name === 'deadLetterQueue') {
    return type === 'string' ? value.name : value.name ? value : null;
  }
  if (name === 'DlqPolicy') {
    return value.name
      ? { DeadLetterTargetQueue: value.name, MaxReceiveCount: value.maxReceiveCount }
      : { Enabled: false };
  }
  return type === 'integer' && /^-?\d{1,15}$/.test(value)
    ? Number(value)
    : type === 'boolean'
      ? value === 'true'
      : value;
}

/** @typedef {{ rows: string[][] }} TagRowsState */

/**
 * Edits name-value pairs, and always offers an empty row for a new one.
 *
 * @extends {Component<{
 *   value?: Record<string, string>,
 *   what?: string,
 *   set: (rows: string[][]) => void,
 * }, TagRowsState>}
 */
export class TagRows extends Component {
  /** @type {TagRowsState} */
  state = { rows: [...Object.entries(this.props.value ?? {}), ['', '']] };

  change(rows) {
    const last = rows.at(-1);
    this.setState({ rows: last && !last[0] && !last[1] ? rows : [...rows, ['', '']] });
    this.props.set(rows.filter(([name, value]) => name || value));
  }

  render() {
    const { what = 'Tag' } = this.props;
    const { rows } = this.state;
    const set = (i, j) => (event) =>
      this.change(rows.map((row, at) => (at === i ? row.with(j, event.target.value) : row)));
    return ul(
      { class: 'tags' },
      rows.map(([name, value], i) =>
        li(
          { class: 'inline', key: i },
          input({ value: name, placeholder: what, 'aria-label': what, autocomplete: 'off', onInput: set(i, 0) }),
          input({ value, placeholder: 'Value', 'aria-label': 'Value', autocomplete: 'off', onInput: set(i, 1) }),
          i < rows.length - 1 &&
            button(
              {
                type: 'button',
                class: 'quiet',
                'aria-label': `Remove ${what.toLowerCase()} ${name}`,
                onClick: () => this.change(rows.filter((_, at) => at !== i)),
              },
              '×',
            ),
        ),
      ),
    );
  }
}
