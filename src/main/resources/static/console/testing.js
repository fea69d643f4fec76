import { Component, h } from './preact.module.js';
import { get, request, server } from './api.js';
import { ClockSection, seconds } from './clock.js';
import { clockState } from './clock-notice.js';
import { ask } from './dialog.js';
import { copyButton, tags } from './elements.js';
import { FaultsSection } from './faults.js';
import { ONCE, Query } from './query.js';
import { DEFAULT_ACCOUNTS, selectedAccount, suitsAccount } from './route.js';

const { a, button, code, dd, div, dl, dt, h1, h2, p, section, small } = tags;

/**
 * The test tools for one account: its time and its faults.
 *
 * @extends {Component<{ filters: Filters }>}
 */
export class TestScreen extends Component {
  apis = new Query(this, () => get('/apis'), ONCE);
  tools = new Query(this, () => (server.testTools ? this.load() : undefined), {
    key: () => this.props.filters.account,
  });

  componentDidMount() {
    document.title = 'Test · Polyqueue';
  }

  async load() {
    const account = this.named().name;
    const [clock, { faults }, { clocks }] = await Promise.all([
      get('/clock', { account }),
      get('/faults', { account }),
      get('/clocks', { account }),
    ]);
    return { clock: { ...clock, ahead: seconds(clock.offset), read: performance.now() }, faults, changed: clocks };
  }

  /** Returns the default accounts' changed clocks, unless one clock can stand for them all. */
  differing() {
    const { changed } = this.tools.data;
    const accounts = new Set(this.apis.data.apis.map(({ account }) => account));
    const agree = changed.length === accounts.size && new Set(changed.map(clockState)).size === 1;
    return this.named().name === DEFAULT_ACCOUNTS && changed.length > 0 && !agree ? changed : undefined;
  }

  render() {
    const { account } = this.props.filters;
    const tools = this.tools.data;
    const apis = this.apis.data?.apis;
    if (!server.testTools) {
      return off();
    }
    return [
      div(
        { class: 'heading' },
        h1('Test', small(this.named().what)),
        !server.readOnly &&
          div(
            { class: 'actions' },
            button({ type: 'button', onClick: this.reset }, 'Reset'),
            button({ type: 'button', class: 'quiet', onClick: this.remove }, 'Delete everything'),
          ),
      ),
      this.tools.notice(),
      tools &&
        apis &&
        div(
          { class: 'settings' },
          h(ClockSection, { clock: { ...tools.clock, differing: this.differing() }, account }),
          h(FaultsSection, { faults: tools.faults, apis: apis.filter(({ api }) => suitsAccount(api)), account }),
          credentials(),
        ),
    ];
  }

  reset = () => {
    const { what, name } = this.named();
    ask({
      title: `Reset ${what}?`,
      text: 'This deletes all messages and faults, and resets the clock. Queues and topics are kept.',
      name,
      action: 'Reset',
      run: () => request('POST', '/reset', { account: name }),
    });
  };

  remove = () => {
    const { what, name } = this.named();
    ask({
      title: `Delete everything in ${what}?`,
      text:
        'This deletes all queues, topics, messages and faults.' +
        ' Queues that the server created at startup are re-created.',
      name,
      action: 'Delete',
      run: () => request('DELETE', `/accounts/${name}`),
    });
  };

  named() {
    const name = this.props.filters.account || DEFAULT_ACCOUNTS;
    return { name, what: name === DEFAULT_ACCOUNTS ? 'the default accounts' : `account ${name}` };
  }
}

/** Shows the credentials that make each API's clients use an account. */
function credentials() {
  const account = selectedAccount();
  const value = (text) => dd(code(text), copyButton(text));
  return section(
    h2('Clients'),
    account && suitsAccount('SQS') && account !== '000000000000'
      ? dl(
          dt('Access key for SQS and MNS'),
          value(account),
          dt('Tenancy for OCI'),
          value(`ocid1.tenancy.oc1..${account}`),
        )
      : p(
          { class: 'note' },
          'Clients use their API’s default account',
          ' unless their access key or tenancy specifies a 12-digit account number.',
        ),
  );
}

function off() {
  return div(
    { class: 'empty' },
    h1('The test tools are off'),
    p(
      'Use them to move the clock, make requests fail, and reset queues. To turn them on, set ',
      code('POLYQUEUE_TEST_TOOLS=true'),
      '. Anyone who can reach the port will then be able to use them.',
    ),
    a({ href: '#/' }, 'All queues'),
  );
}
