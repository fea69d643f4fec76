import { Component, h } from './preact.module.js';
import { duration } from './format.js';

/** @import { ComponentChildren, VNode } from './preact.module.js' */

/**
 * Functions that create elements: `div({ class: 'note' }, 'Hello')`. The attributes can be left out. Texts are always
 * escaped, and their control characters are shown instead of obeyed.
 *
 * @type {Record<string, (first?: object | ComponentChildren, ...children: ComponentChildren[]) => VNode>}
 */
export const tags = new Proxy(
  {},
  {
    get:
      (_, /** @type {string} */ name) =>
      (first, ...rest) => {
        const [attributes, ...children] = first?.constructor === Object ? [first, ...rest] : [null, first, ...rest];
        return h(name, attributes, ...children.map(shown));
      },
  },
);

/** Control characters, spaces without width, and what changes the direction of the text that follows. */
const INVISIBLE = /([\0-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u200b\u202a-\u202e\u2066-\u2069\ufeff])/g;
/** The maximum number of marked characters, since each needs an element. */
const MAX_MARKED = 1000;

function shown(child) {
  if (typeof child !== 'string') {
    return Array.isArray(child) ? child.map(shown) : child;
  }
  const parts = child.split(INVISIBLE);
  const codePoint = (character) => `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
  return parts.length === 1
    ? child
    : parts.length > 2 * MAX_MARKED
      ? child.replace(INVISIBLE, (character) => `<${codePoint(character)}>`)
      : parts.map((part, i) =>
          i % 2 ? h('span', { class: 'control', title: 'Invisible character' }, codePoint(part)) : part,
        );
}

const { a, button, code, input, path, span, svg, th, time } = tags;

/** The shape and colour of a state, the same on all screens. */
export function mark(state) {
  return span({ class: `mark ${state}`, 'aria-hidden': 'true' });
}

/** A state's mark, with its name for screen readers. */
export function named(state, name) {
  return span({ title: name }, mark(state), span({ class: 'unseen' }, name));
}

/** Curves of the same scale, the latest value on the right. */
export function curves(series) {
  const width = 120;
  const height = 20;
  const max = Math.max(...series.flatMap(({ values }) => values));
  if (!(max > 0)) {
    return null;
  }
  const x = (stepsBack) => (width - (stepsBack * width) / 60).toFixed(1);
  const y = (value) => (height - 1 - (value / max) * (height - 2)).toFixed(1);
  const line = (values) => values.map((value, i) => `${i ? 'L' : 'M'}${x(values.length - 1 - i)} ${y(value)}`).join('');
  return svg(
    { class: 'curves', viewBox: `0 0 ${width} ${height}`, width, height, 'aria-hidden': 'true' },
    series.map(({ name, values }) => path({ class: name, d: line(values) })),
  );
}

/** @typedef {{ text: string }} SearchFieldState */

/**
 * A search field that reports a text, without the spaces around it, when the typing pauses.
 *
 * @extends {Component<{
 *   label: string,
 *   placeholder: string,
 *   value: string,
 *   search: (text: string) => void,
 *   attributes?: object,
 * }, SearchFieldState>}
 */
export class SearchField extends Component {
  /** @type {SearchFieldState} */
  state = { text: this.props.value };

  componentDidUpdate({ value }) {
    if (value !== this.props.value && this.props.value !== this.reported) {
      this.setState({ text: this.props.value });
    }
  }

  componentWillUnmount() {
    clearTimeout(this.timer);
  }

  typed = (event) => {
    const text = event.target.value;
    this.setState({ text });
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.reported = text.trim();
      this.props.search(this.reported);
    }, 250);
  };

  render() {
    const { label, placeholder, attributes } = this.props;
    const { text } = this.state;
    return input({
      type: 'search',
      placeholder,
      'aria-label': label,
      title: 'Press / to search',
      value: text,
      onInput: this.typed,
      ...attributes,
    });
  }
}

/**
 * A field for the name of an attribute or a JSON field. A plain field would lose its text at the next refresh.
 *
 * @param {{ label: string, placeholder: string, value: string, choose: (name: string) => void, list?: string }} props
 */
export function nameField({ choose, list, ...props }) {
  const attributes = { type: 'text', class: 'short', title: undefined, list, spellcheck: false, autocomplete: 'off' };
  return h(SearchField, { ...props, key: 'name', attributes, search: choose });
}

/** As a `ref`, scrolls a new element into view, such as a tab that a phone has no room for. */
export function reveal(element) {
  element?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}

/** Separates links with commas. Each moves to the next line as a whole, and breaks only if it is longer than a line. */
export function linkList(links) {
  return links.map((link, i) => [i > 0 && ' ', span({ class: 'unbroken' }, link, i < links.length - 1 && ',')]);
}

/** A column heading that only screen readers get. */
export function unseenHead(name, kind = '') {
  return th({ class: kind }, span({ class: 'unseen' }, name));
}

/** The link that closes a side panel. The Escape key follows it too. */
export function closeLink(href) {
  return a({ class: 'close quiet', 'data-close': true, 'aria-label': 'Close', title: 'Close', href }, '×');
}

export function dismissButton(onClick, title = 'Dismiss') {
  return button({ type: 'button', class: 'quiet', 'aria-label': title, title, onClick }, '×');
}

/** A text to copy, such as a command. */
export function copyable(text, label = text) {
  return span({ class: 'copyable' }, code(label), copyButton(text));
}

/** @param isNamed whether the title is shown beside the symbol */
export function copyButton(text, title = 'Copy', isNamed = false) {
  return button(
    {
      type: 'button',
      class: `copy quiet ${isNamed ? 'named' : ''}`,
      title,
      'aria-label': title,
      onClick: (event) => copy(text, event),
    },
    svg(
      { viewBox: '0 0 16 16', width: 14, height: 14, 'aria-hidden': 'true' },
      path({
        d: 'M5.5 5.5v-3h8v8h-3M2.5 5.5h8v8h-8z',
        fill: 'none',
        stroke: 'currentColor',
        'stroke-linejoin': 'round',
      }),
    ),
    isNamed && title,
  );
}

async function copy(text, event) {
  const pressed = event.currentTarget;
  event.preventDefault();
  await write(text);
  pressed.classList.add('done');
  setTimeout(() => pressed.classList.remove('done'), 1200);
}

/** Browsers have a clipboard only on localhost and with HTTPS; elsewhere a selection can be copied. */
async function write(text) {
  if (navigator.clipboard) {
    return navigator.clipboard.writeText(text);
  }
  const field = document.body.appendChild(document.createElement('textarea'));
  field.value = text;
  field.select();
  document.execCommand('copy');
  field.remove();
}

/** A time in words, with the exact one when pointed at. */
export function when(date, text) {
  return date && time({ datetime: date, title: new Date(date).toLocaleString(undefined, exact) }, text);
}

/** @type {Intl.DateTimeFormatOptions} */
const exact = { dateStyle: 'medium', timeStyle: 'medium' };

/**
 * Says how old the message counts are, if that is over a minute. All queues are counted together, so any will do.
 *
 * @param {{ secondsSinceCount?: number }} [queue]
 */
export function staleCountsNotice(queue) {
  const age = queue?.secondsSinceCount;
  return age > 60 && tags.p({ class: 'notice', role: 'status' }, `Messages were last counted ${duration(age)} ago.`);
}
