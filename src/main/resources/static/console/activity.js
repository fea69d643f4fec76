import { Component, h } from './preact.module.js';
import { Chart } from './chart.js';
import { tags } from './elements.js';
import { count, period } from './format.js';
import { Query } from './query.js';
import { filter } from './route.js';

const { button, div, h2, p, section, small, table, tbody, td, th, thead, tr } = tags;

/** The minimum time span of a chart, in seconds. */
const MIN_SECONDS = 10;

/**
 * Shows a queue's traffic charts, for its latest activity or the last hour, and its waiting consumers.
 *
 * @extends {Component<Pick<QueueProps, 'api' | 'queue' | 'route'>>}
 */
export class Activity extends Component {
  activity = new Query(this, () => this.props.api.get('/activity'));

  render() {
    const { queue, route } = this.props;
    const activity = this.activity.data;
    if (!activity) {
      return this.activity.notice();
    }
    const { latest, waiting, waitingCount } = activity;
    const isHour = route.filters.span === 'hour' || !latest;
    const choice = (span, label, isChosen) =>
      button(
        {
          type: 'button',
          class: 'quiet',
          'aria-pressed': isChosen,
          disabled: !latest,
          onClick: () => filter({ span }),
        },
        label,
      );
    return div(
      { class: 'activity' },
      section(
        div(
          { class: 'spans', role: 'group', 'aria-label': 'Time span' },
          choice('', 'Latest activity', !isHour),
          choice('hour', 'Last hour', isHour),
        ),
        div({ class: 'charts' }, isHour ? lastHour(activity, queue) : latestActivity(latest)),
      ),
      section(
        h2('Waiting consumers', small(count(waitingCount))),
        waiting.length === 0
          ? p(
              { class: 'note' },
              'No consumers are waiting on this server. Consumers that use long polling appear here while they wait.',
            )
          : this.consumers(waiting, waitingCount, queue.groups.length > 1),
      ),
    );
  }

  consumers(waiting, waitingCount, hasGroups) {
    const hasChannels = waiting.some(({ channel }) => channel);
    return [
      table(
        thead(
          tr(
            th('Client'),
            hasGroups && th('Consumer group'),
            hasChannels && th('Channel'),
            th({ class: 'number' }, 'Wait time'),
            th({ class: 'number' }, 'Max messages'),
          ),
        ),
        tbody(
          waiting.map(({ client, group, channel, seconds, limit }) =>
            tr(
              td(client),
              hasGroups && td(group),
              hasChannels && td({ dir: 'auto' }, channel),
              td({ class: 'number' }, period(seconds)),
              td({ class: 'number' }, count(limit)),
            ),
          ),
        ),
      ),
      waitingCount > waiting.length && p({ class: 'note' }, `And ${count(waitingCount - waiting.length)} more`),
    ];
  }
}

/**
 * @param {Schemas['Activity'] | Schemas['Seconds']} counts
 * @param {(values: number[]) => number} summarize
 */
function events({ sent, received, deleted }, summarize) {
  return Object.entries({ Sent: sent, Received: received, Deleted: deleted }).map(([name, values]) => ({
    name,
    kind: name.toLowerCase(),
    values,
    summary: summarize(values),
  }));
}

const depth = (values, summary = values.at(-1)) => [{ name: 'Messages', kind: 'depth', values, summary }];

/**
 * @param {Schemas['Activity']} activity
 * @param {Queue} queue
 */
function lastHour(activity, { visible, inFlight, delayed }) {
  const axis = { step: 60, steps: 60, secondsAgo: 0 };
  const now = visible + inFlight + delayed;
  return [
    h(Chart, { ...axis, unit: 'in the last minute', series: events(activity, (values) => values.at(-1)) }),
    h(Chart, {
      ...axis,
      unit: 'in the queue',
      series: depth(Number.isFinite(now) ? [...activity.messages, now] : activity.messages, now),
    }),
  ];
}

/** @param {Schemas['Seconds']} latest */
function latestActivity(latest) {
  const axis = { step: 1, steps: Math.max(MIN_SECONDS, latest.sent.length - 1), secondsAgo: latest.secondsAgo };
  return [
    h(Chart, {
      ...axis,
      unit: `in ${period(latest.sent.length)}`,
      series: events(latest, (values) => values.reduce((sum, each) => sum + each, 0)),
    }),
    h(Chart, { ...axis, unit: 'in the queue at the end', series: depth(latest.messages) }),
  ];
}
