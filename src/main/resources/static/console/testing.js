import { Component, h } from './preact.module.js';
import { get, Live, request, server } from './api.js';
import { ClockSection, seconds } from './clock.js';
import { ask } from './dialog.js';
import { copyButton, tags } from './elements.js';
import { FaultsSection } from './faults.js';
import { DEFAULT_ACCOUNTS, numberedAccount } from './route.js';

const { a, button, code, dd, div, dl, dt, h1, h2, p, section, small } = tags;

/**
 * @typedef {{
 *   tools?: {
 *     clock: import('./clock.js').ReadClock,
 *     faults: ToolSchemas['FaultView'][],
 *   },
 *   names?: { actions: string[], errors: string[] },
 *   failure?: string,
 *   problem?: string,
 * }} TestState
 */

/**
 * The test tools for one account: its time and its faults.
 *
 * @extends {Component<{ filters: Filters }, TestState>}
 */
export class TestScreen extends Component {
  /** @type {TestState} */
  state = {};

  componentDidMount() {
    document.title = 'Test · Polyqueue';
    if (server.testTools) {
      this.live = new Live(() => this.load());
      this.loadNames();
    }
  }

  componentWillUnmount() {
    this.live?.stop();
  }

  componentDidUpdate({ filters }) {
    if (filters.account !== this.props.filters.account) {
      this.setState({ tools: undefined });
      this.live?.now();
    }
  }

  /** Loads the action and error names that the fields suggest. */
  async loadNames() {
    const { apis } = await get('/apis');
    const all = (key) => [...new Set(apis.flatMap((api) => api[key]))].sort();
    this.setState({ names: { actions: all('actions'), errors: all('errors') } });
  }

  async load() {
    const { account } = this.props.filters;
    try {
      const [clock, { faults }] = await Promise.all([get('/clock', { account }), get('/faults', { account })]);
      if (account === this.props.filters.account) {
        this.setState({
          tools: { clock: { ...clock, ahead: seconds(clock.offset), read: performance.now() }, faults },
          failure: undefined,
        });
      }
    } catch (failure) {
      this.setState({ failure: failure.message });
    }
  }

  change = async (method, path, body) => {
    this.setState({ problem: undefined });
    const answer = await request(method, path, { account: this.props.filters.account }, body);
    await this.load();
    return answer;
  };

  /** Sends a change and reports a failure, for buttons outside a form. */
  act = (method, path) => this.change(method, path).catch(this.report);

  report = (problem) => this.setState({ problem: problem.message });

  render() {
    const { tools, names, failure, problem } = this.state;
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
      failure && !tools && p({ class: 'empty', role: 'alert' }, failure),
      problem && p({ class: 'notice alarm', role: 'alert' }, problem),
      tools &&
        names &&
        div(
          { class: 'settings' },
          h(ClockSection, {
            clock: tools.clock,
            change: this.change,
            act: this.act,
            report: this.report,
            preview: (by) => get('/clock/preview', { account: this.props.filters.account, by }),
          }),
          h(FaultsSection, { faults: tools.faults, names, change: this.change, act: this.act }),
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
      run: () => this.change('POST', '/reset'),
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
      run: () => request('DELETE', `/accounts/${name}`).then(() => this.load()),
    });
  };

  named() {
    const name = this.props.filters.account || DEFAULT_ACCOUNTS;
    return { name, what: name === DEFAULT_ACCOUNTS ? 'the default accounts' : `account ${name}` };
  }
}

/** Shows the credentials that make each API's clients use an account. */
function credentials() {
  const account = numberedAccount();
  const value = (text) => dd(code(text), copyButton(text));
  return section(
    h2('Clients'),
    account && account !== '000000000000'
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
