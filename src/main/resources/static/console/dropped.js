import { Component } from './preact.module.js';
import { get, server } from './api.js';
import { mark, tags } from './elements.js';
import { addressInTail } from './entries.js';
import { messages } from './format.js';
import { reasonList } from './reasons.js';
import { address } from './route.js';

const { a, div, p } = tags;

/** @typedef {{ latest?: Schemas['TailEntry'] }} DroppedState */

/**
 * Says that a queue has lost messages because no consumer group selected them. With the test tools, it gives the latest
 * reason.
 *
 * @extends {Component<Pick<QueueProps, 'queue'>, DroppedState>}
 */
export class DroppedNotice extends Component {
  /** @type {DroppedState} */
  state = {};

  componentDidMount() {
    this.load();
  }

  componentDidUpdate({ queue }) {
    if (queue.dropped !== this.props.queue.dropped) {
      this.load();
    }
  }

  async load() {
    const { api, account, region, key } = this.props.queue;
    if (server.testTools) {
      const page = await get('/tail', { type: 'dropped', api, account, region, queue: key, limit: 1 }).catch(
        () => undefined,
      );
      this.setState({ latest: page?.entries[0] });
    }
  }

  render() {
    const { queue } = this.props;
    const { latest } = this.state;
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
