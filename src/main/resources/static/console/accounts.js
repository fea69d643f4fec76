import { Component } from './preact.module.js';
import { get } from './api.js';
import { tags } from './elements.js';
import { count } from './format.js';
import { ONCE, Query } from './query.js';
import { address, DEFAULT_ACCOUNTS, filter } from './route.js';

const { optgroup, option, select } = tags;

const INTERVAL = 5000;

/**
 * Chooses the account that all screens show.
 *
 * @extends {Component<{ route: ReturnType<typeof import('./route.js').current> }>}
 */
export class AccountSelector extends Component {
  accounts = new Query(this, () => get('/accounts'), { every: () => INTERVAL });
  apis = new Query(this, () => get('/apis'), ONCE);

  /** Keeps the current screen, unless it shows a queue or topic of another account. */
  choose = (event) => {
    const account = event.target.value;
    const { queue, topic, screen } = this.props.route;
    const owner = (queue ?? topic)?.account;
    const isDefault = this.apis.data?.apis.some((api) => api.account === owner);
    if (!owner || !account || account === owner || (account === DEFAULT_ACCOUNTS && isDefault)) {
      filter({ account, event: '' });
    } else {
      location.assign(address({ screen, filters: { account } }));
    }
  };

  render() {
    const { screen, filters } = this.props.route;
    const accounts = this.accounts.data?.accounts ?? [];
    const apis = this.apis.data?.apis ?? [];
    const offersAll = screen !== 'test'; // the test tools never change all accounts at once
    const chosen = filters.account || (offersAll ? '' : DEFAULT_ACCOUNTS);
    const queues = new Map(accounts.map((each) => [each.account, each.queues]));
    const defaults = new Map(apis.map(({ account, api }) => [account, api]));
    const others = [...new Set([...queues.keys(), chosen])].filter(
      (each) => each && each !== DEFAULT_ACCOUNTS && !defaults.has(each),
    );
    const choice = (account) =>
      option(
        { key: account, value: account },
        account === chosen && !defaults.has(account)
          ? account
          : [
              account,
              defaults.get(account) ??
                `${count(queues.get(account))} ${queues.get(account) === 1 ? 'queue' : 'queues'}`,
            ].join(' · '),
      );
    return select(
      {
        class: `account ${chosen ? 'chosen' : ''}`,
        'aria-label': 'Selected account',
        value: chosen,
        onChange: this.choose,
        onFocus: () => this.accounts.refresh(),
      },
      offersAll && option({ value: '' }, 'All accounts'),
      option({ value: DEFAULT_ACCOUNTS }, 'Default accounts'),
      defaults.size > 0 && optgroup({ label: 'Default account by API' }, [...defaults.keys()].map(choice)),
      others.length > 0 && optgroup({ label: 'Other accounts' }, others.map(choice)),
    );
  }
}
