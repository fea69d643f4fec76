import { Component, h } from './preact.module.js';
import { Action } from './change.js';
import { ClockNotice } from './clock-notice.js';
import { Form } from './form.js';
import { tags } from './elements.js';
import { messages, offset } from './format.js';
import { get, request, server } from './api.js';
import { ask } from './dialog.js';
import { DEFAULT_ACCOUNTS } from './route.js';

const { div, h2, input, p, section, span, time } = tags;

const STEPS = [
  ['1m', '+1 min'],
  ['15m', '+15 min'],
  ['1h', '+1 hr'],
  ['1d', '+1 day'],
];

/**
 * @typedef {ToolSchemas['ShownClock'] & {
 *   ahead: number,
 *   read: number,
 *   differing?: { frozen: boolean }[],
 * }} ReadClock `ahead` in seconds, `read` by `performance.now()`. `differing` has the default accounts' changed clocks,
 *   if they do not all agree
 */
/** @typedef {{ due?: ToolSchemas['Advanced'] }} ClockState */

/**
 * The clock of an account, which tests can move.
 *
 * @extends {Component<{ clock: ReadClock, account?: string }, ClockState>}
 */
export class ClockSection extends Component {
  /** @type {ClockState} */
  state = {};

  componentDidMount() {
    this.timer = setInterval(() => this.setState({}), 1000);
  }

  componentWillUnmount() {
    clearInterval(this.timer);
  }

  /** Asks first if messages would expire. */
  async advance(by) {
    const { account } = this.props;
    const run = async () => this.setState({ due: await request('POST', '/clock/advance', { account }, { by }) });
    this.setState({ due: undefined });
    const { expired } = await get('/clock/preview', { account, by });
    if (expired === 0) {
      await run();
    } else {
      ask({
        title: `Expire ${messages(expired)}?`,
        text:
          `Advancing the clock by ${by} ends ${expired === 1 ? 'its' : 'their'} retention period.` +
          ' Expired messages are deleted and do not come back when the clock returns to real time.',
        action: 'Advance and delete',
        isDangerous: true,
        run,
      });
    }
  }

  move(method, path) {
    this.setState({ due: undefined });
    return request(method, path, { account: this.props.account });
  }

  render() {
    const { now, frozen, ahead, read, differing } = this.props.clock;
    const { due } = this.state;
    const shown = new Date(Date.parse(now) + (frozen ? 0 : performance.now() - read));
    return section(
      { class: 'clock' },
      h2('Clock'),
      differing
        ? h(ClockNotice, { account: DEFAULT_ACCOUNTS })
        : p(
            { class: 'now' },
            time(
              { datetime: shown.toISOString() },
              shown.toLocaleString(undefined, { dateStyle: 'long', timeStyle: 'medium' }),
            ),
            frozen && span({ class: 'tag warn' }, 'Frozen'),
            span({ class: 'note' }, offset(ahead) || (!frozen && 'Real time')),
          ),
      !server.readOnly &&
        div(
          { class: 'filters' },
          STEPS.map(([by, label]) => h(Action, { label, run: () => this.advance(by) })),
          h(
            Form,
            { kind: 'inline', action: 'Advance', labels: { by: 'Advance by' }, submit: ({ by }) => this.advance(by) },
            input({
              name: 'by',
              class: 'short',
              required: true,
              placeholder: '90s, 14d',
              'aria-label': 'Advance by',
              autocomplete: 'off',
            }),
          ),
          frozen || differing?.some((clock) => clock.frozen)
            ? h(Action, { label: 'Resume', run: () => this.move('POST', '/clock/resume') })
            : h(Action, { label: 'Freeze', run: () => this.move('POST', '/clock/freeze') }),
          (frozen || offset(ahead) || differing) &&
            h(Action, { label: 'Back to real time', run: () => this.move('DELETE', '/clock') }),
        ),
      due && p({ class: 'note', role: 'status' }, happened(due)),
    );
  }
}

function happened({ visible, expired }) {
  const became = visible > 0 && `${messages(visible)} became visible`;
  const gone = expired > 0 && `${messages(expired)} expired`;
  return became || gone ? `${[became, gone].filter(Boolean).join(' and ')}.` : 'No messages became visible or expired.';
}

/** Seconds of a duration such as `PT36H5.3S` or `PT-1H`. */
export function seconds(duration) {
  const [, hours = 0, minutes = 0, rest = 0] = /^PT(?:(-?\d+)H)?(?:(-?\d+)M)?(?:(-?[\d.]+)S)?$/.exec(duration);
  return Number(hours) * 3600 + Number(minutes) * 60 + Number(rest);
}
