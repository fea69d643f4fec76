import { Component, createRef } from './preact.module.js';
import { tags } from './elements.js';
import { inString, parse, unquoted } from './json.js';
import { filter } from './route.js';
import { excerpt } from './text.js';

const { button, details, div, input, label, p, summary, td, th } = tags;

const MAX_COLUMNS = 6;
/** The total width of all columns, in characters. */
const MAX_CHARACTERS = 90;
const MAX_SUGGESTED = 30;
const LEAVING = ['pointerdown', 'focusin'];

/** Accepts a path as people type it, such as `$.items[0].sku`. */
const fieldPath = (typed) =>
  typed
    .trim()
    .replace(/\[(\d+)]/g, '.$1')
    .replace(/^\$?\./, '');

/**
 * The paths of the JSON fields that the address shows as columns, as in `?columns=customer.id,total`.
 *
 * @param {Filters} filters
 */
export function columnsOf({ columns = '' }) {
  return [...new Set(columns.split(',').filter(Boolean))].slice(0, MAX_COLUMNS);
}

/**
 * @param {string[]} paths
 * @param {(path: string) => (string | undefined)[]} [valuesOf] makes the columns as wide as their values, if there is
 *   room
 */
export function columnHeads(paths, valuesOf) {
  const characters = (path) =>
    Math.min(
      MAX_CHARACTERS / paths.length,
      32,
      Math.max(path.length, ...valuesOf(path).map((value) => value?.length ?? 0)),
    );
  return paths.map((path) =>
    th(
      {
        key: path,
        class: 'field',
        title: path,
        style: valuesOf && { '--characters': characters(path), '--columns': paths.length },
      },
      path,
    ),
  );
}

/**
 * @param {string[]} paths
 * @param {(path: string) => string | undefined} valueOf
 * @param {string} [searched] is highlighted
 */
export function columnCells(paths, valueOf, searched) {
  const text = (value) => (typeof value === 'string' ? value : ''); // every object has a field such as "constructor"
  return paths.map((path) => td({ key: path, class: 'field', dir: 'auto' }, excerpt(text(valueOf(path)), searched)));
}

/**
 * The value at a path such as `items.0.sku` in the first of the bodies that has it. A path continues into JSON in a
 * string.
 *
 * @param {string} path
 * @param {(string | undefined)[]} bodies
 */
export function field(path, ...bodies) {
  const child = (node, part) => node && (inString(node) ?? node).children?.find((each, i) => nameOf(each, i) === part);
  const found = bodies.map((body) => path.split('.').reduce(child, parse(body ?? ''))).find(Boolean);
  return found && unquoted(found.text);
}

const nameOf = ({ name }, index) => (name ? unquoted(name) : String(index));

/** The paths of all plain values. The first item stands for its array. */
function pathsIn(node, prefix = '') {
  const { text, children } = inString(node) ?? node;
  return !children
    ? [prefix.slice(0, -1)]
    : children
        .slice(0, text[0] === '[' ? 1 : MAX_SUGGESTED)
        .flatMap((child, i) => (/[.,]/.test(nameOf(child, i)) ? [] : pathsIn(child, `${prefix}${nameOf(child, i)}.`)));
}

/** The content of an envelope is among the bodies itself, so its fields need not be offered with a prefix too. */
function suggestions(bodies) {
  const paths = new Set(
    bodies
      .slice(0, 100)
      .map((body) => parse(body ?? ''))
      .filter(Boolean)
      .flatMap((node) => pathsIn(node)),
  );
  return [...paths].filter((path) => !paths.has(path.match(/^(?:data|Message)\.(.+)/)?.[1]));
}

/**
 * Lets the user choose columns among the fields of some bodies, or by any other path.
 *
 * @extends {Component<{ filters: Filters, bodies: (string | undefined)[] }, { offered?: string[] }>}
 */
export class ColumnChooser extends Component {
  menu = createRef();

  componentDidMount() {
    LEAVING.forEach((type) => addEventListener(type, this.closeIfOutside));
  }

  componentWillUnmount() {
    LEAVING.forEach((type) => removeEventListener(type, this.closeIfOutside));
  }

  closeIfOutside = ({ target }) => {
    this.menu.current.open &&= this.menu.current.contains(target);
  };

  /** Keeps the suggestions fixed while the menu is open, even if the list changes. */
  toggled = (event) => {
    const { filters, bodies } = this.props;
    this.setState({
      offered: event.currentTarget.open
        ? [...new Set([...columnsOf(filters), ...suggestions(bodies)])].slice(0, MAX_SUGGESTED)
        : undefined,
    });
  };

  show(path, isShown) {
    const others = columnsOf(this.props.filters).filter((each) => each !== path);
    filter({ columns: (isShown ? [...others, path] : others).join() });
  }

  add(typed) {
    const path = fieldPath(typed.value).replaceAll(',', '');
    if (path) {
      this.setState(({ offered = [] }) => ({ offered: [...new Set([...offered, path])] }));
      this.show(path, true);
      typed.value = '';
    }
  }

  pressed = (event) => {
    if (event.key === 'Escape' && event.currentTarget.open) {
      event.stopPropagation();
      event.currentTarget.open = false;
      event.currentTarget.firstChild.focus();
    } else if (event.key === 'Enter' && event.target.type === 'text') {
      event.preventDefault();
      this.add(event.target);
    }
  };

  render() {
    const chosen = columnsOf(this.props.filters);
    const { offered } = this.state;
    const isFull = chosen.length >= MAX_COLUMNS;
    return details(
      { class: 'menu', ref: this.menu, onToggle: this.toggled, onKeyDown: this.pressed },
      summary(chosen.length > 0 ? `Columns (${chosen.length})` : 'Columns'),
      offered &&
        div(
          p({ class: 'note' }, isFull ? `You can show up to ${MAX_COLUMNS} fields.` : 'Show JSON fields as columns'),
          offered.map((path) =>
            label(
              { key: path, class: 'check' },
              input({
                type: 'checkbox',
                checked: chosen.includes(path),
                disabled: isFull && !chosen.includes(path),
                onChange: (event) => this.show(path, event.target.checked),
              }),
              path,
            ),
          ),
          !isFull &&
            div(
              { class: 'inline' },
              input({
                type: 'text',
                placeholder: 'customer.id',
                'aria-label': 'Field path',
                autocomplete: 'off',
                spellcheck: false,
              }),
              button({ type: 'button', onClick: (event) => this.add(event.currentTarget.previousSibling) }, 'Add'),
            ),
        ),
    );
  }
}
