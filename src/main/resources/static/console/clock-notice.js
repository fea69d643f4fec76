import { Component } from './preact.module.js';
import { get, server } from './api.js';
import { tags } from './elements.js';
import { count, offset } from './format.js';
import { Query } from './query.js';
import { address } from './route.js';

const { a, p, span } = tags;

const MAX_NAMED = 3;

/**
 * Says if tests have moved or frozen the clock of an account, or those of any accounts if none is given.
 *
 * @extends {Component<{ account?: string }>}
 */
export class ClockNotice extends Component {
  changed = new Query(this, () => (server.testTools ? get('/clocks', { account: this.props.account }) : undefined), {
    key: () => this.props.account,
  });

  render() {
    const { clocks = [], total = 0 } = this.changed.data ?? {};
    const others = total - MAX_NAMED;
    return (
      total > 0 &&
      p(
        { class: 'notice clocks', role: 'status' },
        clocks
          .slice(0, MAX_NAMED)
          .map((clock) =>
            span(
              { key: clock.account },
              'The clock for account ',
              a({ href: address({ screen: 'test', filters: { account: clock.account } }) }, clock.account),
              ` is ${clockState(clock)}.`,
            ),
          ),
        others > 0 && span(`${count(others)} more ${others === 1 ? 'clock differs' : 'clocks differ'} from real time.`),
      )
    );
  }
}

/** @param {{ frozen: boolean, secondsAhead: number }} clock */
export function clockState({ frozen, secondsAhead }) {
  return [frozen && 'frozen', offset(secondsAhead)].filter(Boolean).join(' and ');
}
