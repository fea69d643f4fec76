import { Component, h } from './preact.module.js';
import { server } from './api.js';
import { AttributesForm, TagRows } from './attributes-form.js';
import { preview } from './body.js';
import { ask } from './dialog.js';
import { copyButton, mark, tags, unseenHead } from './elements.js';
import { count } from './format.js';
import { pausedBadge, pausesOf } from './pause.js';
import { wording } from './preview.js';
import { ONCE, pause, Query } from './query.js';
import { address } from './route.js';
import { format } from './schema.js';

const { a, button, code, div, h2, li, p, section, small, span, table, tbody, td, th, thead, tr, ul } = tags;

const ATTRIBUTES = ['displayName', 'filter', 'isEnabled', 'deadLetterQueueDeliveryCount'];
/** The end of an OCID tells groups apart. */
const OCID_CHARACTERS = 6;
const TYPING_PAUSE = 250;
const OF_PRIMARY = ['displayName', 'isEnabled'];

/**
 * Returns the display name of a consumer group. Most queues have only the primary group, and perhaps its dead letters.
 *
 * @param {ConsumerGroup} group
 * @param {Queue} queue
 */
export function groupName({ name, displayName }, { groups }) {
  const owners = groups.filter((group) => !group.deadLettersOf);
  return displayName || (owners.length === 1 ? 'Messages' : name);
}

/** @typedef {{ edited?: Partial<ConsumerGroup> }} ConsumerGroupsState */

/**
 * The consumer groups of a queue, each of which gets the messages that its filter selects.
 *
 * @extends {Component<Pick<QueueProps, 'api' | 'queue'>, ConsumerGroupsState>}
 */
export class ConsumerGroups extends Component {
  /** @type {ConsumerGroupsState} */
  state = {};
  format = new Query(this, () => format('ociConsumerGroup'), ONCE);

  close = () => this.setState({ edited: undefined });

  save = (attributes) => {
    const { api } = this.props;
    const { edited } = this.state;
    return edited.name
      ? api.request('PATCH', `/groups/${encodeURIComponent(edited.name)}`, {}, attributes)
      : api.request('POST', '/groups', {}, attributes);
  };

  remove(group) {
    const name = groupName(group, this.props.queue);
    ask({
      title: `Delete ${name}?`,
      lookUp: () => this.props.api.preview('deletion', { group: group.name }).then(wording),
      name,
      action: 'Delete',
      run: () => this.props.api.request('DELETE', `/groups/${encodeURIComponent(group.name)}`),
    });
  }

  render() {
    const { queue } = this.props;
    const { edited } = this.state;
    const properties = this.format.data;
    if (!/CONSUMER_GROUPS/.test(queue.attributes.capabilities)) {
      return div(
        { class: 'empty' },
        h2('No consumer groups'),
        p(
          'All consumers share this queue’s messages. To give each group of consumers its own copy,',
          ' add the CONSUMER_GROUPS capability in the ',
          a({ href: address({ queue, filters: { view: 'settings' } }) }, 'settings'),
          '.',
        ),
      );
    }
    const groups = queue.groups.filter((group) => !group.deadLettersOf);
    return div(
      { class: 'settings wide-settings' },
      section(
        div(
          { class: 'title' },
          h2('Consumer groups'),
          !server.readOnly &&
            !edited &&
            button({ type: 'button', onClick: () => this.setState({ edited: {} }) }, 'New consumer group'),
        ),
        edited && properties ? this.form(edited, properties) : this.list(groups),
      ),
    );
  }

  list(groups) {
    return [
      table(
        { class: 'groups' },
        thead(
          tr(
            th('Name'),
            th({ class: 'wide' }, 'Filter'),
            ['Matched', 'Skipped'].map((name) => th({ class: 'number wide' }, name)),
            th({ class: 'number' }, 'Visible'),
            th({ class: 'number wide' }, 'In flight'),
            th({ class: 'number' }, 'Dead letters'),
            unseenHead('Actions'),
          ),
        ),
        tbody(groups.map((group) => this.row(group))),
      ),
      p(
        { class: 'note' },
        'Matched and skipped counts cover this server since it started. A disabled group skips all messages.',
      ),
    ];
  }

  /** @param {ConsumerGroup} group */
  row(group) {
    const { queue } = this.props;
    const dead = queue.groups.find((other) => other.deadLettersOf === group.name);
    const link = (filters) => address({ queue, filters });
    const filter = () => (group.filter ? code(group.filter) : small('All messages'));
    return tr(
      { key: group.name },
      td(
        { class: 'name' },
        a({ class: 'row', href: link({ group: group.name }) }, groupName(group, queue)),
        !group.enabled && span({ class: 'tag' }, 'Disabled'),
        pausedBadge(pausesOf(queue, group)),
        div(
          small(
            { class: 'address' },
            code(`OCID …${group.id.slice(-OCID_CHARACTERS)}`),
            copyButton(group.id, `Copy OCID for ${groupName(group, queue)}`),
          ),
        ),
        div({ class: 'narrow' }, filter()),
        div(
          { class: 'narrow' },
          div(small(`${count(group.matched)} matched`)),
          div(small(`${count(group.skipped)} skipped`)),
        ),
      ),
      td({ class: 'wide' }, filter()),
      [group.matched, group.skipped].map((value) => td({ class: `number wide ${value ? '' : 'zero'}` }, count(value))),
      td({ class: 'number' }, count(group.visible)),
      td({ class: 'number wide' }, count(group.inFlight)),
      td(
        { class: 'number' },
        dead?.visible > 0
          ? a({ class: 'alarm above', href: link({ group: dead.name }) }, mark('dead'), count(dead.visible))
          : count(dead ? dead.visible : 0),
      ),
      td(
        { class: 'number commands' },
        !server.readOnly && [
          button({ type: 'button', class: 'quiet above', onClick: () => this.setState({ edited: group }) }, 'Edit'),
          group.name !== 'primary' &&
            button({ type: 'button', class: 'quiet above', onClick: () => this.remove(group) }, 'Delete'),
        ],
      ),
    );
  }

  form(group, properties) {
    const values = group.name && {
      displayName: group.displayName,
      filter: group.filter ?? '',
      isEnabled: String(group.enabled),
      ...(group.maxReceiveCount !== undefined && { deadLetterQueueDeliveryCount: String(group.maxReceiveCount) }),
    };
    return h(AttributesForm, {
      format: properties,
      names: group.name === 'primary' ? OF_PRIMARY : ATTRIBUTES,
      values,
      action: group.name ? 'Save' : 'Create',
      submit: this.save,
      done: this.close,
      cancel: this.close,
      notes: { filter: (text) => h(Trial, { api: this.props.api, filter: text ?? '' }) },
    });
  }
}

/** @typedef {{ attributes: string[][] }} TrialState */

/**
 * Previews which messages a filter selects, before it is saved.
 *
 * @extends {Component<{ api: QueueProps['api'], filter: string }, TrialState>}
 */
class Trial extends Component {
  /** @type {TrialState} */
  state = { attributes: [] };
  result = new Query(this, (_, run) => this.try(run), {
    key: () => [this.props.filter, this.state.attributes],
    keeps: true,
  });

  async try({ step }) {
    const { api, filter } = this.props;
    const given = Object.fromEntries(this.state.attributes.map(([name, value]) => [`attribute.${name}`, value]));
    await pause(TYPING_PAUSE);
    return step() ? api.get('/filter', { filter: filter || ' ', ...given }) : undefined;
  }

  render() {
    const result = this.result.data;
    const problem = this.result.refusal?.message;
    const hasOwn = this.state.attributes.length > 0;
    return div(
      // Enter would submit the surrounding form, and save the filter
      {
        class: 'trial',
        onKeyDown: (event) => event.key === 'Enter' && event.target.matches('input') && event.preventDefault(),
      },
      problem && p({ class: 'alarm', role: 'status' }, problem),
      result && [
        p(
          { class: 'note', role: 'status' },
          result.tried === 0
            ? 'There are no messages to test the filter on.'
            : `Matches ${count(result.selected)} of the latest ${count(result.tried)} messages:`,
        ),
        ul(
          result.messages.map(({ id, body, selected }) =>
            li(
              { key: id, class: selected ? '' : 'gone' },
              mark(selected ? 'visible' : 'delayed'),
              span({ class: 'unseen' }, selected ? 'Matches' : 'Does not match'),
              code({ dir: 'auto' }, preview(body) || '(blank)'),
            ),
          ),
        ),
      ],
      p(
        { class: 'note' },
        hasOwn && result
          ? [
              mark(result.selects ? 'visible' : 'delayed'),
              result.selects
                ? ' Matches a message with these attributes:'
                : ' Does not match a message with these attributes:',
            ]
          : 'Or test it with your own attributes:',
      ),
      h(TagRows, { what: 'Attribute', set: (attributes) => this.setState({ attributes }) }),
    );
  }
}
