import { Component, h } from './preact.module.js';
import { Live } from './api.js';
import { Chart } from './chart.js';
import { tags } from './elements.js';
import { count, period } from './format.js';

const { div, h2, p, section, small, table, tbody, td, th, thead, tr } = tags;

/** @typedef {{ activity?: Schemas['Activity'] }} ActivityState */

/**
 * What happens in a queue: the curves of the last hour, and who waits for messages.
 *
 * @extends {Component<Pick<QueueProps, 'api' | 'queue'>, ActivityState>}
 */
export class Activity extends Component {
  /** @type {ActivityState} */
  state = {};

  componentDidMount() {
    this.live = new Live(() => this.load());
  }

  componentWillUnmount() {
    this.live?.stop();
  }

  async load() {
    try {
      this.setState({ activity: await this.props.api.get('/activity') });
    } catch {
      // the next attempt may work, and the top of the page says so if the server does not respond
    }
  }

  render() {
    const { queue } = this.props;
    const { activity } = this.state;
    if (!activity) {
      return null;
    }
    const { sent, received, deleted, messages, waiting, waitingCount } = activity;
    const now = queue.visible + queue.inFlight + queue.delayed;
    return div({ class: 'activity' },
      div({ class: 'charts' },
        h(Chart, { unit: 'a minute', series: [
          { name: 'Sent', kind: 'sent', values: sent },
          { name: 'Received', kind: 'received', values: received },
          { name: 'Deleted', kind: 'deleted', values: deleted }] }),
        h(Chart, { unit: 'in the queue', series: [
          { name: 'Messages', kind: 'depth', values: Number.isFinite(now) ? [...messages, now] : messages }] })),
      section(
        h2('Waiting consumers', small(count(waitingCount))),
        waiting.length === 0
          ? p({ class: 'note' }, 'No consumer waits on this server. Those that receive with a wait time appear here while the queue is empty.')
          : this.consumers(waiting, waitingCount, queue.groups.length > 1)));
  }

  consumers(waiting, waitingCount, hasGroups) {
    const hasChannels = waiting.some(({ channel }) => channel);
    return [
      table(
        thead(tr(th('Client'), hasGroups && th('Consumer group'), hasChannels && th('Channel'), th({ class: 'number' }, 'Waits at most'),
          th({ class: 'number' }, 'Takes at most'))),
        tbody(waiting.map(({ client, group, channel, seconds, limit }) => tr(
          td(client), hasGroups && td(group), hasChannels && td({ dir: 'auto' }, channel),
          td({ class: 'number' }, period(seconds)), td({ class: 'number' }, count(limit)))))),
      waitingCount > waiting.length && p({ class: 'note' }, `And ${count(waitingCount - waiting.length)} more`)];
  }
}
