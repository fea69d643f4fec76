import { Component, h } from './preact.module.js';
import { get } from './api.js';
import { mark, SearchField, staleCountsNotice, tags } from './elements.js';
import { count, duration, rate, Rates } from './format.js';
import { components, layout, loadLayout } from './layout.js';
import { Query } from './query.js';
import { address, filter } from './route.js';
import { capitalized, groupWords, sharedStateNames, stateNames } from './states.js';

const { a, defs, div, h1, h2, li, marker, p, path, section, small, span, svg, ul } = tags;

/** @typedef {Schemas['DiagramNode']} Node */
/** @typedef {Schemas['DiagramEdge'] & { label: string }} Edge */

const KINDS = {
  topic: ['Topic', 'M8 8h.01M5.2 5.2a4 4 0 0 0 0 5.6M10.8 5.2a4 4 0 0 1 0 5.6M3 3a7 7 0 0 0 0 10M13 3a7 7 0 0 1 0 10'],
  queue: ['Queue', 'M2.5 4.5h11v7h-11zM6.2 4.5v7M9.8 4.5v7'],
  consumerGroup: [
    'Consumer group',
    'M6 7.5a2 2 0 1 0 0-4 2 2 0 0 0 0 4M2 13a4 3.5 0 0 1 8 0M10.5 3.7a2 2 0 0 1 0 3.6M12 9.8A4 3.5 0 0 1 14 13',
  ],
  deadLetterQueue: ['Dead-letter queue', 'M8 2l6 6-6 6-6-6zM8 5.5v3M8 10.5h.01'],
  endpoint: ['Endpoint', 'M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2M2 8h12M8 2c-3 3-3 9 0 12 3-3 3-9 0-12'],
  function: ['Function', 'M4 2.5h2.5l5 11h2M8 6l-4.5 7.5'],
};

const FORWARDING = { copyTo: 'copied', moveTo: 'moved' };
const NARROW = matchMedia('(max-width: 700px)');
const DIRECTIONS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

/**
 * How topics, queues, consumer groups, dead-letter queues and functions are connected, and how many messages are in
 * each.
 *
 * @extends {Component<{ filters: Filters }>}
 */
export class DiagramScreen extends Component {
  flow = new Query(this, () => this.load(), { key: () => this.props.filters, keeps: true });
  rates = new Rates();
  /** @type {Map<string, ReturnType<typeof layout>>} */
  layouts = new Map();
  turn = () => this.forceUpdate();

  componentDidMount() {
    document.title = 'Diagram · Polyqueue';
    NARROW.addEventListener('change', this.turn);
  }

  componentWillUnmount() {
    NARROW.removeEventListener('change', this.turn);
  }

  async load() {
    const { search, account } = this.props.filters;
    const [diagram] = await Promise.all([get('/diagram', { search, account }), loadLayout()]);
    this.rates.add(
      Object.fromEntries(diagram.nodes.filter((node) => node.queue).map(({ id, queue }) => [id, queue.sent])),
    );
    return diagram;
  }

  render() {
    const { search = '' } = this.props.filters;
    const diagram = this.flow.data;
    return [
      div(
        { class: 'heading' },
        h1('Diagram'),
        div(
          { class: 'filters' },
          h(SearchField, {
            placeholder: 'Find a queue or topic',
            label: 'Find a queue or topic and its connections',
            value: search,
            search: (text) => filter({ search: text }),
          }),
        ),
      ),
      this.flow.notice(),
      diagram?.total === 0 &&
        div(
          { class: 'empty' },
          search
            ? [p('No matching queues or topics.'), a({ href: address({ screen: 'diagram' }) }, 'Show all')]
            : [
                h2('No queues or topics yet'),
                p('New queues and topics appear here automatically, along with the routes between them.'),
              ],
        ),
      diagram?.total > diagram?.nodes.length &&
        p(
          { class: 'notice', role: 'status' },
          `Showing ${count(diagram.nodes.length)} of ${count(diagram.total)} nodes,`,
          ' starting with connected nodes and queues with problems.',
          ' To see others, search by name or select an account.',
        ),
      staleCountsNotice(diagram?.nodes.find((node) => node.queue)?.queue),
      diagram?.total > 0 && this.diagram(diagram),
    ];
  }

  /** @param {Schemas['Diagram']} diagram */
  diagram({ nodes, edges }) {
    const parts = components(nodes, merged(edges));
    const connected = parts
      .filter((part) => part.edges.length > 0)
      .sort((first, second) => second.nodes.length - first.nodes.length);
    const single = parts
      .filter((part) => part.edges.length === 0)
      .map((part) => part.nodes[0])
      .sort((first, second) => first.name.localeCompare(second.name));
    const showsOwner =
      new Set(nodes.map((node) => `${node.api} ${owner(node)}`)).size > new Set(nodes.map((node) => node.api)).size;
    const before = this.layouts;
    this.layouts = new Map();
    return div(
      { class: 'diagram', onKeyDown: moveToNeighbor },
      arrowheads(),
      div(
        { class: 'graphs' },
        connected.map((part) => this.graph(part, before, showsOwner)),
      ),
      single.length > 0 &&
        section(
          { class: 'unconnected' },
          connected.length > 0 && h2('Not connected'),
          ul(single.map((node) => li({ key: node.id }, this.node(node), showsOwner && small(owner(node))))),
        ),
      p(
        { class: 'legend' },
        ['visible', 'inFlight', 'delayed'].map((state) => span(mark(state), sharedStateNames(nodes)[state])),
        span(mark('dead'), 'Dead letters'),
        span({ class: 'wide' }, 'Use the arrow keys to move between nodes and Enter to open one'),
      ),
    );
  }

  /**
   * @param {{ nodes: Node[], edges: Edge[] }} part
   * @param {DiagramScreen['layouts']} before so that new counts need no new layout
   * @param {boolean} showsOwner
   */
  graph({ nodes, edges }, before, showsOwner) {
    const shape = JSON.stringify([
      nodes.map(({ id, name }) => [id, name]),
      edges.map(({ from, to, label }) => [from, to, label]),
      NARROW.matches,
    ]);
    const arranged = before.get(shape) ?? layout(nodes, edges, NARROW.matches);
    this.layouts.set(shape, arranged);
    const { width, height, size } = arranged;
    const byId = new Map(nodes.map((node) => [node.id, node]));
    const [along, across] = NARROW.matches ? ['y', 'x'] : ['x', 'y'];
    const inReadingOrder = nodes
      .map((node, i) => ({ node, center: arranged.nodes[i] }))
      .sort(
        (first, second) => first.center[along] - second.center[along] || first.center[across] - second.center[across],
      );
    const [{ node: first }] = inReadingOrder;
    return div(
      { key: nodes[0].id, class: 'graph', role: 'group', 'aria-label': `${first.name} and its connections` },
      showsOwner && small(owner(first)),
      div(
        { class: 'canvas', style: { width: `${width}px`, height: `${height}px` } },
        svg(
          { width, height, 'aria-hidden': 'true' },
          edges.map((edge, i) => {
            const tone =
              edge.failure || (edge.kind === 'deadLetters' && total(byId.get(edge.to)) > 0) ? 'alarm' : 'plain';
            return path({
              class: `edge ${edge.kind} ${tone} ${edge.enabled === false ? 'disabled' : ''}`,
              d: arranged.edges[i].path,
              'marker-end': `url(#arrow-${tone})`,
            });
          }),
        ),
        edges.map(
          (edge, i) =>
            edge.label &&
            span(
              {
                class: `label ${edge.failure ? 'alarm' : ''}`,
                title: edge.label,
                'aria-hidden': 'true',
                style: { left: `${arranged.edges[i].x}px`, top: `${arranged.edges[i].y}px` },
              },
              edge.label,
            ),
        ),
        inReadingOrder.map(({ node, center }) =>
          div(
            {
              key: node.id,
              class: 'spot',
              ref: NARROW.matches && node === first ? scrollSidewaysTo : undefined,
              style: {
                left: `${center.x - size.width / 2}px`,
                top: `${center.y - size.height / 2}px`,
                width: `${size.width}px`,
              },
            },
            this.node(
              node,
              problemOf(node, edges),
              edges.filter((edge) => edge.from === node.id).map((edge) => described(edge, byId.get(edge.to))),
            ),
          ),
        ),
      ),
      edges
        .filter(isPast)
        .map((edge) =>
          p(
            { class: 'alarm failure' },
            `From ${byId.get(edge.from).name} to ${byId.get(edge.to).name}, ${ago(edge)}: ${edge.failure}`,
          ),
        ),
    );
  }

  /**
   * @param {Node} node
   * @param {string} [failure] why it gets nothing, or when it last failed
   * @param {string[]} [targets] its edges in words
   */
  node(node, failure, targets = []) {
    const [kind, icon] = KINDS[node.kind];
    const isAlarming = failure || node.queue?.dropped > 0 || (node.kind === 'deadLetterQueue' && total(node) > 0);
    return a(
      {
        class: `node ${node.kind} ${isAlarming ? 'alarming' : ''} ${node.enabled === false ? 'disabled' : ''}`,
        href: link(node),
        title: node.name,
      },
      span(
        { class: 'kind' },
        svg({ viewBox: '0 0 16 16', width: 14, height: 14, 'aria-hidden': 'true' }, path({ d: icon })),
        node.queue?.fifo && node.kind === 'queue' ? 'FIFO queue' : kind,
        span({ class: 'api' }, node.enabled === false ? 'disabled' : node.kind === 'function' ? 'Lambda' : node.api),
      ),
      span({ class: 'name' }, node.name),
      span({ class: 'counts' }, failure ? span({ class: 'alarm reason', title: failure }, failure) : this.counts(node)),
      targets.length > 0 && span({ class: 'unseen' }, targets.join(' ')),
    );
  }

  /** @param {Node} node */
  counts(node) {
    if (node.kind === 'endpoint') {
      return span({ class: 'zero' }, 'Receives pushes');
    }
    if (node.kind === 'function') {
      return span(
        { class: 'zero reason', title: node.endpoint },
        node.endpoint?.match(/\/\/(?:[^/]*@)?([^/]*)/)[1] ?? 'No endpoint',
      );
    }
    if (node.kind === 'topic') {
      return span({ class: node.waiting ? '' : 'zero' }, `${count(node.waiting)} waiting`);
    }
    const { visible, inFlight, delayed } = node.queue ?? node.counts ?? {};
    const counted = (state, name, value) =>
      span(
        { class: `${state} ${value ? '' : 'zero'}`, title: name },
        mark(state),
        count(value),
        span({ class: 'unseen' }, ` ${name},`),
      );
    const names = stateNames(node.api);
    const dropped = node.queue?.dropped;
    const blocked = node.queue?.blockedMessageGroups;
    const words = groupWords(node.queue?.api);
    const speed = node.queue ? this.rates.of(node.id) : 0;
    return node.kind === 'deadLetterQueue'
      ? counted('dead', 'dead letters', total(node))
      : [
          counted('visible', names.visible.toLowerCase(), visible),
          counted('inFlight', names.inFlight.toLowerCase(), inFlight),
          delayed > 0 && counted('delayed', 'delayed', delayed),
          dropped > 0
            ? span(
                { class: 'aside alarm', title: 'Messages that matched no consumer group' },
                `${count(dropped)} dropped`,
              )
            : blocked > 0
              ? span(
                  { class: 'aside blocked', title: capitalized(`${words.blocked} ${words.many}`) },
                  `${count(blocked)} ${words.blocked}`,
                )
              : node.queue?.consumerGroupCount > 1
                ? span(
                    { class: 'aside', title: 'Counts are totals across all consumer groups' },
                    `in ${node.queue.consumerGroupCount} groups`,
                  )
                : speed > 0
                  ? span({ class: 'aside', title: 'Sent per second on this server' }, `${rate(speed)}/s`)
                  : node.queue?.sent > 0 &&
                    span({ class: 'aside', title: 'Since this server started' }, `${count(node.queue.sent)} sent`),
        ];
  }
}

/**
 * Whether an edge's failure is a past attempt's, rather than the present state.
 *
 * @param {Edge} edge
 */
const isPast = ({ failedSecondsAgo }) => failedSecondsAgo !== undefined;

/** @param {Edge} edge */
const ago = ({ failedSecondsAgo }) => `${duration(failedSecondsAgo)} ago`;

/**
 * A queue shows only its present state, because one subscription's failed message says little about it.
 *
 * @param {Node} node
 * @param {Edge[]} edges
 */
function problemOf(node, edges) {
  const edge = edges.find((each) => each.to === node.id && each.failure && !(node.queue && isPast(each)));
  return edge && (isPast(edge) ? `Failed ${ago(edge)}` : edge.failure);
}

const owner = ({ account, region }) => `${account} · ${region}`;

/** Centers a node in its graph. `scrollIntoView` would also scroll the page to each graph. */
function scrollSidewaysTo(spot) {
  const graph = spot?.closest('.graph');
  graph?.scrollTo({ left: spot.offsetLeft - (graph.clientWidth - spot.offsetWidth) / 2 });
}

/** @param {Node} node */
function total(node) {
  const { visible, inFlight, delayed } = node.queue ?? node.counts ?? {};
  return visible + inFlight + delayed;
}

/** @param {Node} node */
function link({ kind, api, account, region, key, group }) {
  return kind === 'topic' || kind === 'endpoint' || (kind === 'function' && api === 'SNS')
    ? address({ topic: { api, account, region, name: key } })
    : address({
        queue: { api, account, region, key },
        filters: kind === 'function' ? { view: 'triggers' } : { group },
      });
}

/**
 * Gives edges their labels, and makes one of those that connect the same nodes, as several subscriptions can.
 *
 * @param {Schemas['DiagramEdge'][]} edges
 * @returns {Edge[]}
 */
function merged(edges) {
  const byEnds = new Map();
  for (const edge of edges) {
    const ends = JSON.stringify([edge.from, edge.to]);
    const other = byEnds.get(ends);
    const label = edge.maxReceiveCount
      ? `after ${count(edge.maxReceiveCount)} ${edge.maxReceiveCount === 1 ? 'receive' : 'receives'}`
      : edge.enabled === false
        ? 'disabled'
        : (edge.filter ?? FORWARDING[edge.kind] ?? '');
    byEnds.set(
      ends,
      other
        ? { ...(edge.failure ? edge : other), label: `${other.label || 'all'}, ${label || 'all'}` }
        : { ...edge, label },
    );
  }
  return [...byEnds.values()];
}

/** Describes an edge for screen readers. */
function described({ kind, label }, target) {
  return `${kind === 'deadLetters' ? 'Dead letters' : 'Messages'} go to ${target.name}${label && ` (${label})`}.`;
}

function arrowheads() {
  return svg(
    { class: 'unseen', 'aria-hidden': 'true' },
    defs(
      ['plain', 'alarm'].map((tone) =>
        marker(
          {
            id: `arrow-${tone}`,
            class: tone,
            viewBox: '0 0 8 8',
            refX: 8,
            refY: 4,
            markerWidth: 8,
            markerHeight: 8,
            markerUnits: 'userSpaceOnUse',
            orient: 'auto',
          },
          path({ d: 'M0 0L8 4L0 8z' }),
        ),
      ),
    ),
  );
}

/** Goes to the nearest node in the direction of an arrow key. */
function moveToNeighbor(event) {
  const [dx, dy] = DIRECTIONS[event.key] ?? [];
  if (dx === undefined || event.altKey || event.ctrlKey || event.metaKey) {
    return;
  }
  event.preventDefault();
  event.stopPropagation();
  const from = event.target.getBoundingClientRect();
  const [nearest] = [...event.currentTarget.querySelectorAll('a.node')]
    .map((node) => {
      const { x, y } = node.getBoundingClientRect();
      return {
        node,
        ahead: (x - from.x) * dx + (y - from.y) * dy,
        aside: Math.abs((x - from.x) * dy + (y - from.y) * dx),
      };
    })
    .filter(({ ahead }) => ahead > from.height / 4)
    .sort((first, second) => first.ahead + 3 * first.aside - second.ahead - 3 * second.aside);
  nearest?.node.focus();
}
