import { Component } from './preact.module.js';
import { get, server } from './api.js';
import { mark, tags } from './elements.js';
import { addressInTail } from './entries.js';
import { messages } from './format.js';
import { ONCE, Query } from './query.js';
import { reasonList } from './reasons.js';
import { address } from './route.js';

const { a, div, p } = tags;

/**
 * Says that a queue has lost messages because no consumer group selected them. With the test tools, it gives the latest
 * reason.
 *
 * @extends {Component<Pick<QueueProps, 'queue'>>}
 */
export class DroppedNotice extends Component {
  latest = new Query(this, () => this.load(), { ...ONCE, key: () => this.props.queue.dropped, keeps: true });

  load() {
    const { api, account, region, key } = this.props.queue;
    return server.testTools ? get('/tail', { type: 'dropped', api, account, region, queue: key, limit: 1 }) : undefined;
  }

  render() {
    const { queue } = this.props;
    const latest = this.latest.data?.entries[0];
    return div(
      { class: 'notice dropped' },
      p(
        { class: 'alarm' },
        mark('dead'),
        `${messages(queue.dropped)} dropped since this server started, because no `,
        a({ href: address({ queue, filters: { view: 'groups' } }) }, 'consumer group'),
        ` matched ${queue.dropped === 1 ? 'it' : 'them'}.`,
      ),
      latest && p(a({ href: addressInTail(latest) }, 'The latest message'), ' was skipped by:'),
      latest && reasonList(latest.event),
    );
  }
}
