import { Component, h } from './preact.module.js';
import { get, Live, request, server } from './api.js';
import { ClockSection, seconds } from './clock.js';
import { ask } from './dialog.js';
import { tags } from './elements.js';
import { FaultsSection } from './faults.js';
import { snapshots } from './snapshots.js';

const { a, button, code, div, h1, p } = tags;

/**
 * @typedef {{ tools?: { clock: import('./clock.js').ReadClock, faults: ToolSchemas['FaultView'][], kept: ToolSchemas['Snapshot'][] },
 *   names?: { actions: string[], errors: string[] }, failure?: string, problem?: string }} TestState
 */

/**
 * The test tools for one account: its time, its faults and its snapshots.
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

  /** What fields suggest. */
  async loadNames() {
    const { apis } = await get('/apis');
    const all = key => [...new Set(apis.flatMap(api => api[key]))].sort();
    this.setState({ names: { actions: all('actions'), errors: all('errors') } });
  }

  async load() {
    const { account } = this.props.filters;
    try {
      const [clock, { faults }, { snapshots: kept }] = await Promise.all([
        get('/clock', { account }), get('/faults', { account }), get('/snapshots', { account })]);
      if (account === this.props.filters.account) {
        this.setState({
          tools: { clock: { ...clock, ahead: seconds(clock.offset), read: performance.now() }, faults, kept }, failure: undefined,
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

  /** For buttons without a form, which would show the problem. */
  act = (method, path) => this.change(method, path).catch(this.report);

  report = problem => this.setState({ problem: problem.message });

  render() {
    const { tools, names, failure, problem } = this.state;
    if (!server.testTools) {
      return off();
    }
    return [
      div({ class: 'heading' },
        h1('Test'),
        div({ class: 'filters' },
          !server.readOnly && button({ type: 'button', class: 'danger', onClick: this.reset }, 'Reset'))),
      failure && !tools && p({ class: 'empty', role: 'alert' }, failure),
      problem && p({ class: 'notice alarm', role: 'alert' }, problem),
      tools && names && div({ class: 'settings' },
        h(ClockSection, { clock: tools.clock, change: this.change, act: this.act, report: this.report,
          preview: by => get('/clock/preview', { account, by }) }),
        h(FaultsSection, { faults: tools.faults, names, change: this.change, act: this.act }),
        snapshots(tools.kept, this.change, this.act)),
    ];
  }

  reset = () => {
    const { account } = this.props.filters;
    ask({
      title: account ? `Reset account ${account}?` : 'Reset?',
      text: `Deletes all messages, snapshots and faults of ${account ? 'the account' : 'clients that name no account'},`
        + ' and returns to real time. Queues and topics remain.',
      name: account || 'reset',
      action: 'Reset',
      run: () => this.change('POST', '/reset'),
    });
  };
}

function off() {
  return div({ class: 'empty' },
    h1('The test tools are off'),
    p('They move the clock, let requests fail, and return queues to a known state. To turn them on, set ', code('POLYQUEUE_TEST_TOOLS=true'),
      '. Then everyone who can reach the port can use them.'),
    a({ href: '#/' }, 'All queues'));
}
