/* global dagre */

/** In pixels. The nodes of a graph are as wide as the longest name needs. */
const NODE = { padding: 24, minWidth: 184, maxWidth: 300, height: 74 };
/** Two fit side by side on a phone. */
const NARROW_WIDTH = 156;
/** Keeps edges without a label apart. */
const MIN_LABEL_HEIGHT = 20;

let loading;

/** Loads the library, which only the diagram needs. */
export function loadLayout() {
  loading ??= new Promise((resolve, reject) => {
    document.head.append(
      Object.assign(document.createElement('script'), {
        src: 'dagre.min.js',
        onload: resolve,
        onerror: () => {
          loading = undefined;
          reject(Object.assign(new Error('The server is not responding'), { status: undefined }));
        },
      }),
    );
  });
  return loading;
}

/**
 * Splits a graph into the parts that no edge connects.
 *
 * @template {{ id: string }} Node
 * @template {{ from: string, to: string }} Edge
 * @param {Node[]} nodes
 * @param {Edge[]} edges
 */
export function components(nodes, edges) {
  const roots = new Map();
  const root = (id) => (roots.has(id) ? root(roots.get(id)) : id);
  for (const { from, to } of edges) {
    if (root(from) !== root(to)) {
      roots.set(root(to), root(from));
    }
  }
  return [...new Set(nodes.map(({ id }) => root(id)))].map((key) => ({
    nodes: nodes.filter(({ id }) => root(id) === key),
    edges: edges.filter(({ from }) => root(from) === key),
  }));
}

/**
 * Arranges a graph so that its edges lead from left to right, or from top to bottom.
 *
 * @param {{ id: string, name: string }[]} nodes
 * @param {{ from: string, to: string, label: string }[]} edges at most one from one node to another
 * @param {boolean} isVertical
 * @returns its size, the size and the centers of the nodes, and the paths of the edges with the centers of their
 *   labels, in the given order
 */
export function layout(nodes, edges, isVertical) {
  const ids = nodes.map(({ id }) => id);
  const names = measure(
    'node',
    'name',
    nodes.map(({ name }) => name),
  );
  const needed = Math.max(...names.map(({ width }) => width)) + NODE.padding;
  const size = {
    width: isVertical ? NARROW_WIDTH : Math.min(NODE.maxWidth, Math.max(NODE.minWidth, needed)),
    height: NODE.height,
  };
  const graph = new dagre.graphlib.Graph();
  const key = (id) => `n${ids.indexOf(id)}`; // the library uses them as names of properties
  graph.setGraph({
    rankdir: isVertical ? 'TB' : 'LR',
    nodesep: 12,
    ranksep: isVertical ? 48 : 76,
    edgesep: 12,
    marginx: 4,
    marginy: 4,
  });
  ids.forEach((id) => graph.setNode(key(id), { ...size }));
  const labels = measure(
    'canvas',
    'label',
    edges.map(({ label }) => label),
  );
  edges.forEach(({ from, to }, i) =>
    graph.setEdge(key(from), key(to), {
      width: labels[i].width,
      height: Math.max(MIN_LABEL_HEIGHT, labels[i].height),
      labelpos: 'c',
    }),
  );
  dagre.layout(graph);
  const boxes = [
    ...ids.map((id) => graph.node(key(id))),
    ...edges.map(({ from, to }) => graph.edge(key(from), key(to))),
  ];
  return {
    ...graph.graph(),
    size,
    nodes: ids.map((id) => graph.node(key(id))),
    edges: edges.map(({ from, to }) => {
      const edge = graph.edge(key(from), key(to));
      return { x: edge.x, y: edge.y, path: curve(graph.node(key(from)), edge, graph.node(key(to)), boxes, isVertical) };
    }),
  };
}

/**
 * Returns the sizes that the style sheet and the user's fonts give some texts.
 *
 * @param {string} parentClass
 * @param {string} className
 * @param {string[]} texts
 */
function measure(parentClass, className, texts) {
  const create = (name, properties) => Object.assign(document.createElement(name), properties);
  const parent = document.body.appendChild(create('div', { className: parentClass }));
  const elements = texts.map((textContent) => parent.appendChild(create('span', { className, textContent })));
  elements.forEach(({ style }) => (style.width = 'max-content'));
  const sizes = elements.map(({ offsetWidth, offsetHeight }) => ({ width: offsetWidth, height: offsetHeight }));
  parent.remove();
  return sizes;
}

/**
 * A smooth line from side to side. It is straight while it passes a rank of labels or nodes, and bends only in the gaps
 * between ranks, so it cannot cross the label of another edge. An edge from a node to itself keeps the library's
 * corners.
 *
 * @param {{ x: number, y: number, width: number, height: number }[]} boxes all nodes and labels
 */
function curve(from, { points }, to, boxes, isVertical) {
  const [axis, extent] = isVertical ? ['y', 'height'] : ['x', 'width'];
  const direction = Math.sign(to[axis] - from[axis]);
  if (direction === 0) {
    return points.map(({ x, y }, i) => `${i ? 'L' : 'M'}${x} ${y}`).join('');
  }
  const moved = (point, distance) => ({ ...point, [axis]: point[axis] + direction * distance });
  const half = from[extent] / 2;
  const between = points.slice(1, -1).flatMap((point) => {
    const widest = Math.max(
      0,
      ...boxes.filter((box) => Math.abs(box[axis] - point[axis]) < 1).map((box) => box[extent]),
    );
    return [moved(point, -widest / 2), moved(point, widest / 2)];
  });
  const all = [moved(from, half), ...between, moved(to, -half - 8), moved(to, -half)];
  return all
    .map((point, i) => {
      if (i === 0) {
        return `M${point.x} ${point.y}`;
      }
      const middle = { [axis]: (all[i - 1][axis] + point[axis]) / 2 };
      const controls = [{ ...all[i - 1], ...middle }, { ...point, ...middle }, point];
      return `C${controls.map(({ x, y }) => `${x} ${y}`).join(' ')}`;
    })
    .join('');
}
