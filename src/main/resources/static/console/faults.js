import { Component, h } from './preact.module.js';
import { server } from './api.js';
import { Form } from './form.js';
import { tags, unseenHead } from './elements.js';
import { deadLetterQueueName } from './entries.js';
import { count } from './format.js';

const { button, code, datalist, h2, input, label, option, p, section, select, table, tbody, td, th, thead, tr } = tags;

/** The effects of a fault, each with its label in the form, its text in the list and its default value. */
const EFFECTS = {
  error: { choice: 'fails with', text: failureText, value: 'any error' },
  delay: { choice: 'is delayed by', text: (fault) => `Is delayed by ${fault.delay}`, value: '2s' },
  before: { choice: 'is dropped', text: () => 'Is dropped before it takes effect' },
  'after-commit': { choice: 'loses its response', text: () => 'Takes effect, but the response is lost' },
  duplicate: { choice: 'duplicates messages', text: () => 'Returns messages that are delivered again later' },
  reorder: { choice: 'reorders messages', text: () => 'Returns messages out of order' },
};

/** @typedef {{ effect: string }} FaultsState */

/**
 * Requests that are made to fail.
 *
 * @extends {Component<{
 *   faults: ToolSchemas['FaultView'][],
 *   names: { actions: string[], errors: string[] },
 *   change: Function,
 *   act: Function,
 * }, FaultsState>}
 */
export class FaultsSection extends Component {
  /** @type {FaultsState} */
  state = { effect: 'error' };

  add = async ({ action, queue, value, entries, times }) => {
    const { effect } = this.state;
    const happens =
      effect === 'error'
        ? { error: value || true, ...(entries && { entries: Number(entries) }) }
        : effect === 'delay'
          ? { delay: value }
          : effect === 'duplicate' || effect === 'reorder'
            ? { [effect]: true }
            : { drop: effect };
    await this.props.change('POST', '/faults', {
      ...(action && { action }),
      ...(queue && { queue }),
      ...happens,
      times: Number(times),
      expiresIn: '1h',
    });
  };

  render() {
    const { faults, names } = this.props;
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
      !server.readOnly && this.form(names),
    );
  }

  /** @param {ToolSchemas['FaultView']} fault */
  row(fault) {
    const { act } = this.props;
    return tr(
      { key: fault.id },
      td(fault.action ?? 'Any', fault.queue && [' on ', code(queueName(fault))]),
      td(EFFECTS[effectOf(fault)].text(fault), fault.delay && effectOf(fault) !== 'delay' && ` after ${fault.delay}`),
      td({ class: 'number' }, count(fault.hits)),
      td(
        { class: 'number wide' },
        fault.remaining === undefined ? `${fault.probability * 100}%` : count(fault.remaining),
      ),
      td(
        { class: 'number' },
        !server.readOnly &&
          button(
            {
              type: 'button',
              class: 'quiet',
              'aria-label': 'Remove fault',
              onClick: () => act('DELETE', `/faults/${fault.id}`),
            },
            'Remove',
          ),
      ),
    );
  }

  form({ actions, errors }) {
    const { effect } = this.state;
    const { value } = EFFECTS[effect];
    return h(
      Form,
      { kind: 'sentence', action: 'Add', submit: this.add },
      input({
        name: 'action',
        list: 'actions',
        placeholder: 'Any request',
        'aria-label': 'Action',
        autocomplete: 'off',
      }),
      datalist(
        { id: 'actions' },
        actions.map((name) => option({ value: name })),
      ),
      label('on ', input({ name: 'queue', placeholder: 'any queue', 'aria-label': 'Queue', autocomplete: 'off' })),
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
function queueName({ queue, consumerGroup }) {
  return consumerGroup && queue.endsWith('-dlq') ? deadLetterQueueName(consumerGroup) : queue;
}
