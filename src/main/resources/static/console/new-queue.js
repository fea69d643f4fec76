import { Component, h } from './preact.module.js';
import { get, request, server } from './api.js';
import { tags } from './elements.js';
import { AttributesForm } from './attributes-form.js';
import { ONCE, Query } from './query.js';
import { attributeNames, FIFO_CONFIG, queueFormat } from './schema.js';
import { address, filter, selectedAccount, suitsAccount } from './route.js';
import { groupWords } from './states.js';

const { a, div, h1, input, label, option, p, select, small, span } = tags;

const NAMES = { SQS: 'Amazon SQS', OCI: 'OCI Queue', MNS: 'Alibaba MNS' };

/** The attributes that the fields "Name" and "FIFO" stand for. */
const OWN_FIELDS = ['displayName', 'FifoQueue', 'queueType'];

const named = (name, fifo) => (fifo ? { name: `${name.replace(/\.fifo$/, '')}.fifo`, FifoQueue: true } : { name });

async function loadFormats() {
  const formats = {};
  for (const api of Object.keys(NAMES)) {
    formats[api] = await queueFormat(api);
  }
  return formats;
}

function ociQueue(displayName, fifo, attributes) {
  const part = (isConfig) =>
    Object.fromEntries(Object.entries(attributes).filter(([name]) => FIFO_CONFIG.includes(name) === isConfig));
  return { displayName, ...(fifo && { queueType: 'FIFO', fifoConfig: part(true) }), ...part(false) };
}

/**
 * @typedef {{
 *   name: string,
 *   fifo: boolean,
 *   account?: string,
 *   region?: string,
 * }} NewQueueState
 */

/**
 * Creates a queue.
 *
 * @extends {Component<{ filters: Filters }, NewQueueState>}
 */
export class NewQueueScreen extends Component {
  /** @type {NewQueueState} */
  state = { name: '', fifo: false, account: selectedAccount() };
  apis = new Query(this, () => get('/apis'), ONCE);
  /** Those of all APIs, so that the form stays, with its draft, when the user chooses another. */
  formats = new Query(this, loadFormats, ONCE);

  componentDidMount() {
    document.title = 'New queue · Polyqueue';
  }

  componentDidUpdate({ filters }) {
    if (filters.account !== this.props.filters.account) {
      this.setState({ account: selectedAccount() });
    }
    if (filters.api !== this.props.filters.api) {
      // A field that the new API hides could no longer be cleared
      this.setState({ fifo: false });
      if (this.props.filters.api === 'OCI') {
        this.setState({ account: selectedAccount(), region: undefined });
      }
    }
  }

  /** The API in the address, unless its clients cannot use the selected account. */
  api() {
    return [this.props.filters.api, ...Object.keys(NAMES)].find((api) => api && suitsAccount(api));
  }

  /** In SQS, only a FIFO queue's name can end with `.fifo`. */
  isFifo() {
    const { fifo, name } = this.state;
    return this.api() !== 'MNS' && (fifo || (this.api() === 'SQS' && name.trim().endsWith('.fifo')));
  }

  create = async (attributes) => {
    const api = this.api();
    const fifo = this.isFifo();
    const [account, region, name] = [this.state.account, this.state.region, this.state.name].map((text) =>
      text?.trim(),
    );
    const queue = await request(
      'POST',
      '/queues',
      { api, account: account || undefined, region: region || undefined },
      api === 'OCI' ? ociQueue(name, fifo, attributes) : { ...named(name, fifo), ...attributes },
    );
    location.assign(address({ queue }));
  };

  render() {
    const api = this.api();
    const fifo = this.isFifo();
    const format = this.formats.data?.[api];
    const { name, account, region } = this.state;
    if (server.readOnly) {
      return div(
        { class: 'empty' },
        h1('The console is read-only'),
        p(server.user?.role === 'viewer' ? 'Only operators can create queues.' : 'You cannot create queues here.'),
        a({ href: address({}) }, 'All queues'),
      );
    }
    const defaults = this.apis.data?.apis.find((each) => each.api === api);
    if (!format || !defaults) {
      return null;
    }
    const set = (field) => (event) => this.setState({ [field]: event.target.value });
    const names = attributeNames(format).filter(
      (each) => !OWN_FIELDS.includes(each) && (fifo || !/FIFO only/.test(format[each].description)),
    );
    return [
      div(
        { class: 'heading' },
        h1(a({ href: address({}), class: 'quiet' }, 'Queues'), span({ class: 'quiet' }, '/'), 'New'),
      ),
      div(
        { class: 'settings' },
        h(
          AttributesForm,
          {
            format,
            names,
            fifo,
            suggested: { compartmentId: 'any' },
            siblings: { api, account: account || defaults.account, region: region || defaults.region },
            action: 'Create',
            submit: this.create,
            cancel: () => history.back(),
          },
          label(
            { class: 'row' },
            span('API'),
            div(
              select(
                { value: api, onChange: (event) => filter({ api: event.target.value }) },
                Object.keys(NAMES)
                  .filter(suitsAccount)
                  .map((key) => option({ value: key }, NAMES[key])),
              ),
            ),
          ),
          label(
            { class: 'row' },
            span('Name'),
            div(
              input({
                value: name,
                required: true,
                autofocus: true,
                autocomplete: 'off',
                spellcheck: false,
                onInput: set('name'),
              }),
              fifo && api === 'SQS' && !name.trim().endsWith('.fifo') && ' .fifo',
            ),
          ),
          api !== 'MNS' &&
            label(
              { class: 'row' },
              span('FIFO'),
              div(
                { class: 'check' },
                input({
                  type: 'checkbox',
                  checked: fifo,
                  onChange: (event) => this.setState({ fifo: event.target.checked }),
                }),
                small(`Delivers messages in order within each ${groupWords(api).one}, without duplicates`),
              ),
            ),
          api !== 'OCI' &&
            div(
              { class: 'row' },
              span('Account and region'),
              div(
                input({
                  value: account ?? '',
                  class: 'short',
                  placeholder: defaults.account,
                  'aria-label': 'Account',
                  autocomplete: 'off',
                  onInput: set('account'),
                }),
                input({
                  value: region ?? '',
                  class: 'short',
                  placeholder: defaults.region,
                  'aria-label': 'Region',
                  autocomplete: 'off',
                  onInput: set('region'),
                }),
                small(
                  api === 'MNS'
                    ? 'Only clients that use this account can see the queue. Most users leave the region empty: MNS ' +
                        "takes it from the endpoint's host name, not from the client's region setting"
                    : 'Only clients that use this account and region can see the queue',
                ),
              ),
            ),
        ),
      ),
    ];
  }
}
