import { Component } from './preact.module.js';
import { tags } from './elements.js';
import { count } from './format.js';

const { div, figcaption, figure, line, path, small, span, svg } = tags;

const WIDTH = 600;
const HEIGHT = 120;
const MINUTES = 60;

/** @typedef {{ ago?: number }} ChartState */

/**
 * Curves of the last hour with the present on the right. The caption has the values of the minute under the pointer, else the
 * latest ones.
 *
 * - `series`: their names, classes and values, one a minute, the latest last
 * - `unit`: what the numbers mean
 *
 * @extends {Component<{ unit: string, title?: string, series: { name: string, kind: string, values: number[] }[] }, ChartState>}
 */
export class Chart extends Component {
  /** @type {ChartState} */
  state = {};

  point = event => {
    const { left, width } = event.currentTarget.getBoundingClientRect();
    const ago = Math.round((1 - (event.clientX - left) / width) * MINUTES);
    this.setState({ ago: Math.max(0, Math.min(MINUTES, ago)) });
  };

  leave = () => this.setState({ ago: undefined });

  render() {
    const { title, series, unit } = this.props;
    const { ago = 0 } = this.state;
    const top = roundUp(Math.max(...series.flatMap(({ values }) => values)));
    const x = minutesAgo => WIDTH * (1 - minutesAgo / MINUTES);
    const y = value => HEIGHT - 1 - value / top * (HEIGHT - 2);
    const curve = values => values.map((value, i) => `${i ? 'L' : 'M'}${x(values.length - 1 - i).toFixed(1)} ${y(value).toFixed(1)}`).join('')
      + (values.length === 1 ? 'h-4' : '');
    return figure({ class: 'chart' },
      figcaption(
        title && span({ class: 'note' }, title),
        series.map(({ name, kind, values }) => span({ class: `key ${kind}` }, name, ' ', span({ class: 'value' }, count(values.at(-1 - ago) ?? 0)))),
        small(ago === 0 ? unit : `${ago} min ago`)),
      div({ class: 'plot' },
        small({ class: 'top-value' }, count(top)),
        svg({ viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': 'true', onPointerMove: this.point, onPointerLeave: this.leave },
          [0, 0.5, 1].map(part => line({ class: 'grid', x1: 0, x2: WIDTH, y1: y(part * top), y2: y(part * top) })),
          ago > 0 && line({ class: 'pointer', x1: x(ago), x2: x(ago), y1: 0, y2: HEIGHT }),
          series.map(({ kind, values }) => path({ class: kind, d: curve(values) }))),
        div({ class: 'times' }, small('1 hr ago'), small('30 min'), small('Now'))));
  }
}

/** The next round number. */
function roundUp(max) {
  const power = 10 ** Math.floor(Math.log10(Math.max(max, 1)));
  return Math.max(2, [1, 1.5, 2, 3, 4, 5, 6, 8, 10].find(step => step * power >= max) * power);
}
