import { Component, createRef, h } from './preact.module.js';
import { Activity } from './activity.js';
import { QueueApi, server } from './api.js';
import { archivedCount, hasArchive, isArchive } from './archive.js';
import { actOnAll, TaskNotice } from './bulk.js';
import { CausesScreen } from './causes.js';
import { Action } from './change.js';
import { queueAddress } from './command.js';
import { ComposePanel } from './compose.js';
import { ask } from './dialog.js';
import { drafts } from './drafts.js';
import { DroppedNotice } from './dropped.js';
import { copyButton, curves, dismissButton, linkList, mark, reveal, staleCountsNotice, tags } from './elements.js';
import { Clock, count, messages, rate, Rates } from './format.js';
import { ConsumerGroups, groupName } from './groups.js';
import { ImportPanel } from './import.js';
import { MessageList } from './list.js';
import { MessageGroupsScreen } from './message-groups.js';
import { MessagePanel } from './message.js';
import { askToPause, pausedBadge, pauseNotices, pausesOf } from './pause.js';
import { wording } from './preview.js';
import { Query, refreshAll } from './query.js';
import { ownerOf } from './recipients.js';
import { address, IMPORT, NEW } from './route.js';
import { Settings } from './settings.js';
import { stateNames } from './states.js';
import { Triggers } from './triggers.js';

const { a, button, code, div, h1, label, nav, option, p, progress, select, small, span } = tags;

const TABS = ['', 'visible', 'inFlight', 'delayed'];

/**
 * The tabs of a queue, and whether the queue has each of them.
 *
 * @type {[view: string, label: string, isPart: (queue: Queue, isDead: boolean) => boolean][]}
 */
const VIEWS = [
  ['message-groups', 'Message groups', (queue) => queue.fifo && queue.api !== 'OCI'],
  ['message-groups', 'Channels', (queue) => queue.fifo && queue.api === 'OCI'],
  ['causes', 'Causes', (queue, isDead) => isDead || queue.sources.length > 0 || queue.subscriptionDeadLetters],
  ['groups', 'Consumer groups', (queue) => queue.api === 'OCI' && !queue.fifo],
  ['triggers', 'Triggers', (queue) => queue.mappings.length > 0],
  ['activity', 'Activity', () => true],
  ['settings', 'Settings', () => true],
];

/** The tabs that are about the whole queue, whichever consumer group is selected. */
const QUEUE_VIEWS = ['groups', 'activity', 'settings'];

/** The age of the oldest message uses the server's clock, even if a test has moved the account's. */
const REAL_TIME = new Clock();

/** How long a finished background task stays visible, in milliseconds. */
const RECENT = 10 * 60_000;

/**
 * `byGroup` has what the screen has learned about each consumer group, by its key.
 *
 * @typedef {{ byGroup: Record<string, { result?: string, hasDeadLetters?: boolean }>, edited?: Message }} QueueState
 */

/**
 * A queue, its messages, and one of them if the address names it.
 *
 * @extends {Component<Pick<QueueProps, 'route'>, QueueState>}
 */
export class QueueScreen extends Component {
  /** @type {QueueState} */
  state = { byGroup: {} };
  api = new QueueApi(this.props.route.queue);
  /** @type {Query<Queue>} */
  details = new Query(this, (before) => this.load(before));
  clock = new Clock();
  rates = new Rates();
  /** @type {string | undefined} */
  defaultGroup;

  list = createRef();

  /** What is known about the group that is shown, and the ways to add to it even after the user has left it. */
  ofGroup() {
    const { name } = this.group();
    const { result, hasDeadLetters } = this.state.byGroup[name] ?? {};
    const add = (facts) =>
      this.setState(({ byGroup }) => ({ byGroup: { ...byGroup, [name]: { ...byGroup[name], ...facts } } }));
    return {
      result,
      hasDeadLetters,
      report: (text) => add({ result: text }),
      // Only the messages can tell, once the redrive policy or their source queue is gone
      foundDeadLetters: () => hasDeadLetters || add({ hasDeadLetters: true }),
    };
  }

  /** Returns the `report` for an action on all of the group's messages, which ends the selection of some. */
  reportOnAll() {
    const list = this.list.current;
    const { report } = this.ofGroup();
    return (result) => {
      list?.chooseNone();
      report(result);
    };
  }

  /** @param {Queue} [before] */
  async load(before) {
    const queue = await this.api.get('');
    const shown = before && drafts.size > 0 && !QUEUE_VIEWS.includes(this.props.route.filters.view) && this.group();
    if (shown && !queue.groups.some(({ name }) => name === shown.name)) {
      // Like a deleted queue, so that the draft stays
      throw Object.assign(new Error(`The consumer group ${shown.displayName} no longer exists`), { status: 404 });
    }
    document.title = `${queue.name} · Polyqueue`;
    this.rates.add({ sent: queue.sent, deleted: queue.deleted });
    this.clock.set(queue.now);
    if (before && finishedWork(queue).some((each) => !finishedWork(before).includes(each))) {
      setTimeout(refreshAll); // once this answer is stored
    }
    return queue;
  }

  /**
   * The consumer group whose messages are shown: the one in the address, or else the first that got messages when the
   * page opened. No other takes its place if it is deleted, or the page's actions would hit the wrong messages.
   */
  group() {
    const { groups } = this.details.data;
    const { group, view } = this.props.route.filters;
    const isQueueView = QUEUE_VIEWS.includes(view);
    const first = groups.find(({ enabled, deadLettersOf }) => enabled && !deadLettersOf) ?? groups[0];
    this.defaultGroup = isQueueView ? first.name : (this.defaultGroup ?? first.name);
    const wanted = group ?? this.defaultGroup;
    return (
      groups.find(({ name }) => name === wanted) ??
      groups.find(({ displayName }) => displayName === wanted) ??
      (isQueueView ? first : undefined)
    );
  }

  /** Whether the page is about one consumer group or its dead letters, rather than the whole queue. */
  isGroupPage() {
    const isPart = this.details.data.consumerGroupCount > 1 || Boolean(this.group().deadLettersOf);
    return isPart && !QUEUE_VIEWS.includes(this.props.route.filters.view);
  }

  /** The route with the group that is shown, since a request without a group is about the primary one. */
  route() {
    const { route } = this.props;
    const group = this.group();
    return group.name === (route.filters.group ?? this.details.data.groups[0].name)
      ? route
      : { ...route, filters: { ...route.filters, group: group.name } };
  }

  render() {
    const { data: queue, refusal } = this.details;
    if (!queue) {
      return refusal?.status === 404
        ? div({ class: 'empty' }, h1('Queue not found'), p(refusal.message), a({ href: address({}) }, 'All queues'))
        : this.details.notice();
    }
    if (!this.group()) {
      return div(
        { class: 'empty' },
        h1('Consumer group not found'),
        p(`It is not among the groups of ${queue.name}. It may have been deleted.`),
        a({ href: address({ queue, filters: { view: 'groups' } }) }, 'All consumer groups'),
      );
    }
    const { api, clock } = this;
    const { report, foundDeadLetters } = this.ofGroup();
    const props = { api, route: this.route(), queue, group: this.group(), clock, report };
    const { message } = props.route;
    return [
      this.heading(queue),
      queue.groups.some((group) => group.visible === undefined) && staleCountsNotice(queue),
      queue.groups.length > 1 && this.groupMenu(queue),
      this.tabs(queue),
      view(props) ??
        div(
          { key: props.group.name, class: `split ${message ? 'open' : ''}` },
          h(MessageList, { ...props, foundDeadLetters, ref: this.list }),
          message && this.panel(props),
        ),
    ];
  }

  /**
   * Returns the side panel, with a message or the form for a new one.
   *
   * @param {QueueProps} props
   */
  panel(props) {
    const { message, original } = props.route;
    const { edited } = this.state;
    return message === IMPORT
      ? !server.readOnly && h(ImportPanel, props)
      : message === NEW
        ? !server.readOnly &&
          h(ComposePanel, { ...props, key: original, seen: edited?.key === original ? edited : undefined })
        : h(MessagePanel, { ...props, key: message, edit: (shown) => this.setState({ edited: shown }) });
  }

  /**
   * Shows the identifiers that a client needs to read the messages on this page.
   *
   * @param {Queue} queue
   */
  identifiers(queue) {
    const { kind, text } = queueAddress(queue);
    if (!this.isGroupPage()) {
      return span({ class: 'address' }, code(text), copyButton(text, `Copy ${kind}`));
    }
    const group = this.group();
    return [
      ['Queue ID', group.deadLettersOf ? `${text}-dlq` : text],
      ...(queue.fifo ? [] : [['Consumer group ID', ownerOf(queue, group).id]]),
    ].map(([name, id]) => span({ class: 'identifier' }, `${name} `, code(id), copyButton(id, `Copy ${name}`)));
  }

  /** @param {Queue} queue */
  heading(queue) {
    const { api, account, region, name, fifo, sources, deadLetterQueue, redrive } = queue;
    const sibling = (other) => address({ queue: { api, account, region, key: other } });
    const { result, report, hasDeadLetters } = this.ofGroup();
    const overview = address({ queue, filters: { view: queue.consumerGroupCount > 1 ? 'groups' : '' } });
    const isMoving = redrive && isRunning(redrive);
    const place = { api: this.api, queue, clock: this.clock };
    const part = this.isGroupPage() ? this.group() : undefined;
    const holdsDeadLetters = sources.length > 0 || (api === 'OCI' ? part?.deadLettersOf : hasDeadLetters);
    const isPaused = queue.pauses.some(({ group }) => group === part?.name);
    return [
      div(
        { class: 'heading' },
        div(
          h1(
            a({ href: address({}), class: 'quiet' }, 'Queues'),
            span({ class: 'quiet' }, '/'),
            this.isGroupPage()
              ? [a({ href: overview, class: 'quiet' }, name), span({ class: 'quiet' }, '/'), this.group().displayName]
              : name,
            span({ class: 'tag' }, api),
            fifo && span({ class: 'tag' }, 'FIFO'),
            pausedBadge(part ? pausesOf(queue, part) : queue.pauses, !part),
          ),
          small(
            this.identifiers(queue),
            `${account} · ${region}`,
            this.deadLetterLink(queue),
            deadLetterQueue &&
              span(' · sends dead letters to ', linkList([a({ href: sibling(deadLetterQueue) }, deadLetterQueue)])),
            sources.length > 0 &&
              span(
                ' · holds dead letters from ',
                linkList(sources.map((source) => a({ href: sibling(source) }, source))),
              ),
            queue.mappings.length > 0 &&
              span(' · triggers ', linkList(queue.mappings.map((mapping) => trigger(queue, mapping)))),
          ),
        ),
        !server.readOnly &&
          div(
            { class: 'actions' },
            a(
              {
                class: 'button',
                href: address({ queue, message: NEW, filters: passedOn(this.route().filters, {}) }),
              },
              'Send message',
            ),
            holdsDeadLetters &&
              button(
                { type: 'button', disabled: isMoving || this.group().visible === 0, onClick: this.redrive },
                'Redrive all',
              ),
            !isPaused && button({ type: 'button', onClick: () => askToPause(place, part) }, 'Pause'),
            button({ type: 'button', onClick: this.purge }, 'Purge'),
            !this.isGroupPage() && button({ type: 'button', class: 'quiet', onClick: this.remove }, 'Delete queue'),
          ),
      ),
      pauseNotices(place),
      // The send form gives its own reasons
      queue.dropped > 0 && this.props.route.message !== NEW && h(DroppedNotice, { queue }),
      queue.deletedLate > 0 &&
        p(
          { class: 'notice' },
          `At least ${count(queue.deletedLate)} late ${queue.deletedLate === 1 ? 'delete' : 'deletes'}`,
          ' since this server started.',
          ' A consumer has outlasted its visibility timeout, so messages may be processed twice.',
        ),
      redrive && this.redriveProgress(redrive, isMoving),
      queue.tasks
        .filter((task) => task.group === this.group().name)
        .filter((task) => Date.parse(task.now) - Date.parse(task.progressed) < RECENT)
        .map((task) => h(TaskNotice, { key: task.id, api: this.api, task })),
      result &&
        div(
          { class: 'notice', role: 'status' },
          span(result),
          dismissButton(() => report()),
        ),
    ];
  }

  /**
   * Counts the dead letters of the queue or consumer group that the heading names. If the server has omitted some
   * groups' counts and no other group has dead letters, links to the groups' tab.
   *
   * @param {Queue} queue
   */
  deadLetterLink(queue) {
    const owner = this.isGroupPage() && ownerOf(queue, this.group());
    const candidates = queue.groups.filter((each) =>
      owner ? each.deadLettersOf === owner.name : each.deadLettersOf && total(each) !== 0,
    );
    const size = candidates.length > 0 && (owner ? total(candidates[0]) : queue.deadLetters);
    // With one consumer group, the queue's dead letters can only be that group's
    const group = candidates.find((each) => total(each) > 0 || queue.consumerGroupCount === 1);
    const filters = group ? { group: group.name } : { view: 'groups' };
    return size > 0 && a({ class: 'alarm', href: address({ queue, filters }) }, mark('dead'), deadLetters(size));
  }

  /** @param {Schemas['RedriveView']} redrive */
  redriveProgress({ moved, toMove, failure, started }, isMoving) {
    const isRecent = this.clock.now() - Date.parse(started) < RECENT;
    if (!isMoving && !isRecent) {
      return null;
    }
    return div(
      { class: 'notice', role: 'status' },
      isMoving && progress({ value: moved, max: Math.max(toMove, 1), 'aria-label': 'Redrive' }),
      span(
        isMoving
          ? `Returning dead letters: ${count(moved)} of ${count(toMove)}`
          : `Returned ${count(moved)} of ${count(toMove)} dead letters`,
      ),
      failure && span({ class: 'alarm' }, failure),
      isMoving && !server.readOnly && h(Action, { label: 'Stop', run: () => this.api.request('DELETE', '/redrive') }),
    );
  }

  /**
   * Selects the consumer group or the dead letters that the tabs count. The queue list counts all groups together.
   *
   * @param {Queue} queue
   */
  groupMenu(queue) {
    const hasGroups = queue.consumerGroupCount > 1;
    const { filters } = this.props.route;
    const choose = ({ target }) =>
      location.replace(address({ queue, filters: passedOn(filters, { group: target.value }) }));
    const size = (group) =>
      group.enabled || group.deadLettersOf
        ? count(total(group))
        : `disabled${total(group) === 0 ? '' : `, ${count(total(group))}`}`;
    return div(
      { class: 'group-menu' },
      label(
        hasGroups ? 'Consumer group' : 'Show',
        select(
          { value: this.group().name, onChange: choose },
          queue.groups.map((group) => option({ value: group.name }, `${groupName(group, queue)} (${size(group)})`)),
        ),
      ),
      hasGroups &&
        !this.group().deadLettersOf &&
        span(
          messages(total(queue)),
          queue.deadLetters > 0 && ` and ${deadLetters(queue.deadLetters)}`,
          ' across all consumer groups',
        ),
    );
  }

  /** @param {Queue} queue */
  tabs(queue) {
    const { filters } = this.route();
    const { view } = filters;
    const isDead = Boolean(this.ofGroup().hasDeadLetters || this.group().deadLettersOf) || view === 'causes';
    const state = view ? undefined : (filters.state ?? '');
    const { visible, inFlight, delayed } = this.group();
    const counts = { '': total(this.group()), visible, inFlight, delayed };
    const link = (changes) =>
      address({
        queue: this.props.route.queue,
        filters: {
          ...passedOn(filters, changes),
          // In the archive, a period is about when messages finished
          ...(isArchive(changes) !== isArchive(filters) && { outcome: '', sent: '' }),
        },
      });
    const tab = (changes, isCurrent, ...content) =>
      a(
        { href: link(changes), ref: isCurrent ? reveal : undefined, 'aria-current': isCurrent ? 'page' : undefined },
        ...content,
      );
    return nav(
      { class: 'tabs', 'aria-label': 'Queue views' },
      TABS.map((name) =>
        tab(
          { state: name },
          state === name,
          name ? [mark(name), stateNames(queue.api)[name]] : 'All',
          span({ class: 'count' }, count(counts[name])),
        ),
      ),
      (hasArchive(queue, this.group()) || state === 'archived') &&
        tab(
          { state: 'archived' },
          state === 'archived',
          mark('archived'),
          'Archive',
          span({ class: 'count' }, count(archivedCount(queue, this.group()))),
        ),
      VIEWS.filter(([, , isPart]) => isPart(queue, isDead)).map(([name, title]) =>
        tab({ view: name }, view === name, title),
      ),
      // The server measures these only for the whole queue
      !this.isGroupPage() &&
        span(
          { class: 'facts' },
          curves(['deleted', 'sent'].map((name) => ({ name, values: this.rates.series(name) }))),
          this.rates.of('sent') + this.rates.of('deleted') > 0 &&
            span(`${rate(this.rates.of('sent'))} sent/s · ${rate(this.rates.of('deleted'))} deleted/s`),
          queue.oldest && span(`oldest ${REAL_TIME.since(queue.oldest)}`),
        ),
    );
  }

  purge = () => {
    const queue = this.details.data;
    const { name: key, displayName, deadLettersOf } = this.group();
    const group = queue.groups.length === 1 ? undefined : key;
    const name = queue.consumerGroupCount > 1 || deadLettersOf ? displayName : queue.name;
    const report = this.reportOnAll();
    ask({
      title: `Purge ${name}?`,
      lookUp: () => this.api.preview('purge', { group }).then(wording),
      name,
      action: 'Purge',
      run: () => this.api.request('POST', '/purge', { group }).then(() => report()),
    });
  };

  remove = () => {
    const { name } = this.details.data;
    ask({
      title: `Delete ${name}?`,
      lookUp: () => this.api.preview('deletion').then(wording),
      name,
      action: 'Delete',
      run: async () => {
        await this.api.request('DELETE', '');
        location.assign(address({}));
      },
    });
  };

  redrive = () => {
    const place = { api: this.api, queue: this.details.data, group: this.group(), report: this.reportOnAll() };
    actOnAll(place, 'redrive', { state: 'visible' }, ' that are visible, including any that are not shown here');
  };
}

/**
 * Returns the filters for a link to another tab or group. Only message lists share theirs, because the same names mean
 * something else on the other tabs.
 *
 * @param {Filters} filters
 * @param {Filters} changes without a `view`, the link leads to a message list
 */
function passedOn(filters, changes) {
  const { group, columns } = filters;
  return { ...(filters.view || changes.view ? { group, columns } : filters), ...changes };
}

/**
 * Returns the content of the selected tab, unless that is the message list.
 *
 * @param {QueueProps} props
 */
function view(props) {
  switch (props.route.filters.view) {
    case 'message-groups':
      return h(MessageGroupsScreen, props);
    case 'causes':
      return h(CausesScreen, props);
    case 'groups':
      return props.queue.fifo ? undefined : h(ConsumerGroups, props);
    case 'triggers':
      return h(Triggers, props);
    case 'activity':
      return h(Activity, props);
    case 'settings':
      return h(Settings, props);
    default:
      return undefined;
  }
}

/**
 * Identifies the background work that has ended, and may have changed messages.
 *
 * @param {Queue} queue
 */
function finishedWork({ tasks, redrive }) {
  const finished = tasks.filter(({ status, done, changed }) => status !== 'running' && done + changed > 0);
  return [...finished.map(({ id }) => id), ...(redrive && !isRunning(redrive) ? [redrive.started] : [])];
}

/** @param {Schemas['RedriveView']} redrive */
const isRunning = ({ status }) => status === 'RUNNING' || status === 'CANCELLING';

/** @param {number} size */
function deadLetters(size) {
  return `${count(size)} dead ${size === 1 ? 'letter' : 'letters'}`;
}

/** @param {Queue | ConsumerGroup} counted */
function total({ visible, inFlight, delayed }) {
  return visible + inFlight + delayed;
}

/**
 * A link to a trigger, which says on every tab if the function gets nothing or fails.
 *
 * @param {Queue} queue
 * @param {Schemas['MappingView']} mapping
 */
function trigger(queue, { function: name, enabled, note, failure }) {
  const state = !enabled ? ' (disabled)' : note || failure?.recovered === false ? ' (failing)' : '';
  return a(
    { class: enabled && state ? 'alarm' : '', href: address({ queue, filters: { view: 'triggers' } }) },
    name + state,
  );
}
