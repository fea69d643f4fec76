import { Component, h } from './preact.module.js';
import { request, server } from './api.js';
import { Action } from './change.js';
import { Form } from './form.js';
import { tags, unseenHead } from './elements.js';
import { deadLetterQueueName } from './entries.js';
import { count } from './format.js';
import { capitalized } from './states.js';

const { code, datalist, h2, input, label, option, p, section, select, table, tbody, td, th, thead, tr } = tags;

/** The effects of a fault, each with its label in the form, its text in the list and its default value. */
const EFFECTS = {
  error: { choice: 'fails with', text: failureText, value: 'any error' },
  delay: { choice: 'is delayed by', text: (fault) => `Is delayed by ${fault.delay}`, value: '2s' },
  before: { choice: 'is dropped', text: () => 'Is dropped before it takes effect' },
  'after-commit': { choice: 'loses its response', text: () => 'Takes effect, but the response is lost' },
  duplicate: { choice: 'duplicates messages', text: () => 'Returns messages that are delivered again later' },
  reorder: { choice: 'reorders messages', text: () => 'Returns messages out of order' },
};

const PERCENT = new Intl.NumberFormat(undefined, { style: 'percent', maximumSignificantDigits: 6 });
const TOPIC_ACTION = /Publish|Topic|subscri/i;
const LABELS = { delay: 'Delay', times: 'Times', entries: 'Entries', action: 'Action', error: 'Error' };

/** @typedef {{ effect: string, target: string }} FaultsState */

/**
 * Requests that are made to fail.
 *
 * @extends {Component<{
 *   faults: ToolSchemas['FaultView'][],
 *   apis: Schemas['Api'][],
 *   account?: string,
 * }, FaultsState>}
 */
export class FaultsSection extends Component {
  /** @type {FaultsState} */
  state = { effect: 'error', target: 'queue' };

  add = async ({ action, name, value, entries, times }) => {
    const { effect, target } = this.state;
    const happens =
      effect === 'error'
        ? { error: value || true, ...(entries && { entries: Number(entries) }) }
        : effect === 'delay'
          ? { delay: value }
          : effect === 'duplicate' || effect === 'reorder'
            ? { [effect]: true }
            : { drop: effect };
    await request(
      'POST',
      '/faults',
      { account: this.props.account },
      {
        ...(action && { action }),
        ...(name && { [target]: name }),
        ...happens,
        times: Number(times),
        expiresIn: '1h',
      },
    );
  };

  render() {
    const { faults } = this.props;
    return section(
      h2('Faults'),
      faults.length === 0 &&
        p({ class: 'note' }, 'No faults are active. Add one to see how your code handles failed requests.'),
      faults.length > 0 &&
        table(
          thead(
            tr(
              th('Request'),
              th('What happens'),
              th({ class: 'number' }, 'Hits'),
              th({ class: 'number wide' }, 'Remaining'),
              unseenHead('Actions'),
            ),
          ),
          tbody(faults.map((fault) => this.row(fault))),
        ),
      !server.readOnly && [
        this.form(),
        p({ class: 'note' }, 'A fault that you add here ends after an hour at the latest.'),
      ],
    );
  }

  /** @param {ToolSchemas['FaultView']} fault */
  row(fault) {
    const { account } = this.props;
    return tr(
      { key: fault.id },
      td(fault.action ?? 'Any', targetOf(fault)),
      td(EFFECTS[effectOf(fault)].text(fault), fault.delay && effectOf(fault) !== 'delay' && ` after ${fault.delay}`),
      td({ class: 'number' }, count(fault.hits)),
      td(
        { class: 'number wide' },
        fault.remaining === undefined ? PERCENT.format(fault.probability) : count(fault.remaining),
      ),
      td(
        { class: 'number' },
        !server.readOnly &&
          h(Action, {
            class: 'quiet',
            label: 'Remove',
            'aria-label': 'Remove fault',
            run: () => request('DELETE', `/faults/${fault.id}`, { account }),
          }),
      ),
    );
  }

  form() {
    const [actions, errors] = ['actions', 'errors'].map((key) =>
      [...new Set(this.props.apis.flatMap((api) => api[key]))].sort(),
    );
    const { effect, target } = this.state;
    const { value } = EFFECTS[effect];
    return h(
      Form,
      { kind: 'sentence', action: 'Add', labels: LABELS, submit: this.add, done: () => this.forceUpdate() },
      input({
        name: 'action',
        list: 'actions',
        placeholder: 'Any request',
        'aria-label': 'Action',
        autocomplete: 'off',
        onInput: (event) => this.setState({ target: TOPIC_ACTION.test(event.target.value) ? 'topic' : 'queue' }),
      }),
      datalist(
        { id: 'actions' },
        actions.map((name) => option({ value: name })),
      ),
      select(
        { 'aria-label': 'Target', value: target, onChange: (event) => this.setState({ target: event.target.value }) },
        ['queue', 'topic'].map((each) => option({ value: each }, `on ${each}`)),
      ),
      input({ name: 'name', placeholder: 'any', 'aria-label': capitalized(target), autocomplete: 'off' }),
      select(
        {
          'aria-label': 'What happens',
          value: effect,
          onChange: (event) => this.setState({ effect: event.target.value }),
        },
        Object.entries(EFFECTS).map(([key, { choice }]) => option({ value: key }, choice)),
      ),
      value &&
        input({
          name: 'value',
          class: 'long',
          key: effect,
          required: effect === 'delay',
          placeholder: value,
          'aria-label': effect === 'error' ? 'Error' : 'Delay',
          autocomplete: 'off',
          ...(effect === 'error' && { list: 'errors' }),
        }),
      datalist(
        { id: 'errors' },
        errors.map((name) => option({ value: name })),
      ),
      effect === 'error' &&
        label(
          'in ',
          input({ name: 'entries', type: 'number', min: 1, placeholder: 'all', 'aria-label': 'Entries', class: 'few' }),
          ' batch entries,',
        ),
      label(
        input({
          name: 'times',
          type: 'number',
          min: 1,
          required: true,
          defaultValue: 1,
          'aria-label': 'Times',
          class: 'few',
        }),
        ' times',
      ),
    );
  }
}

/** @param {ToolSchemas['FaultView']} fault */
function effectOf({ error, drop, duplicate, reorder }) {
  return error ? 'error' : (drop ?? (duplicate ? 'duplicate' : reorder ? 'reorder' : 'delay'));
}

/** @param {ToolSchemas['FaultView']} fault */
function failureText({ error, entries }) {
  const subject =
    entries === undefined ? 'Fails' : entries === 1 ? 'The first entry fails' : `The first ${entries} entries fail`;
  return [`${subject} with `, typeof error === 'string' ? code(error) : 'a non-retryable error'];
}

/**
 * A fault on `billing-dlq` is stored as one on `orders-dlq` and the consumer group `billing`.
 *
 * @param {ToolSchemas['FaultView']} fault
 */
function targetOf({ queue, consumerGroup, topic }) {
  if (consumerGroup && queue?.endsWith('-dlq')) {
    return [' on ', code(deadLetterQueueName(consumerGroup))];
  }
  return [
    queue && [' on ', code(queue)],
    topic && [' on topic ', code(topic)],
    consumerGroup && [' for consumer group ', code(consumerGroup)],
  ];
}
