import { Component } from './preact.module.js';
import { get, server } from './api.js';
import { tags } from './elements.js';
import { addressInTail } from './entries.js';
import { Query } from './query.js';
import { reasonList } from './reasons.js';
import { address } from './route.js';
import { selection } from './search.js';

const { a, code, div, p } = tags;

/**
 * Says why a consumer group may lack the message that the user searches for. With the test tools, it shows the latest
 * match that the group skipped.
 *
 * @extends {Component<Pick<QueueProps, 'queue' | 'group'> & { filters: Filters }>}
 */
export class MissedNotice extends Component {
  latest = new Query(this, () => (server.testTools ? this.load() : undefined));

  async load() {
    const { queue, group, filters } = this.props;
    const { api, account, region, key } = queue;
    const search = { api, account, region, queue: key, ...selection(filters), messageGroup: filters.messageGroup };
    const { entries } = await get('/tail', { ...search, searchIn: 'messages', skippedBy: group.name, limit: 1 });
    return entries[0];
  }

  render() {
    const { queue, group, filters } = this.props;
    const { by, name, op, value } = filters;
    const latest = this.latest.data;
    const rule = !group.enabled
      ? ' is disabled, so it gets no new messages. '
      : group.filter && [' gets only the messages that match ', code(group.filter), '. '];
    const everywhere = address({ screen: 'search', filters: { account: queue.account, by, name, op, value } });
    return (
      (rule || latest) &&
      div(
        { class: 'notice missed' },
        rule && p(group.displayName, rule, value && a({ href: everywhere }, 'Search all queues and groups')),
        latest && p(a({ href: addressInTail(latest) }, 'A matching message'), ` did not reach ${group.displayName}:`),
        latest && reasonList(latest.event),
      )
    );
  }
}
