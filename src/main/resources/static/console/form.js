import { Component } from './preact.module.js';
import { Change } from './change.js';
import { drafts } from './drafts.js';
import { reveal, tags } from './elements.js';

/** @import { ComponentChildren } from './preact.module.js' */

const { button, form, p } = tags;

/**
 * @typedef {object} FormProps
 * @property {(values: any) => unknown} submit gets the values by the names of the fields, and sends them
 * @property {string} action what the button says
 * @property {() => void} [done] called after a success
 * @property {() => void} [cancel] closes the form, if it can be closed
 * @property {string} [kind] a CSS class. A form of one line, `inline` or `sentence`, sends its values
 *   trimmed, and is emptied after a success
 * @property {Record<string, string>} [labels] the fields' labels, by the names that the server's errors use
 * @property {boolean} [disabled]
 * @property {boolean} [isDangerous]
 * @property {ComponentChildren} [outcome] follows the buttons
 * @property {ComponentChildren} [children]
 */

/**
 * Fields that are sent together, as a `Change`.
 *
 * @extends {Component<FormProps & { 'aria-label'?: string }>}
 */
export class Form extends Component {
  change = new Change(this);

  componentWillUnmount() {
    drafts.delete(this);
  }

  isOneLine() {
    return ['inline', 'sentence'].includes(this.props.kind);
  }

  send = (event) => {
    event.preventDefault();
    const { submit, action, done, disabled, labels = {} } = this.props;
    const element = event.currentTarget;
    const work = async () => {
      const wasDraft = drafts.delete(this);
      try {
        const typed = (value) => (this.isOneLine() ? String(value).trim() : value);
        await submit(Object.fromEntries([...new FormData(element)].map(([name, value]) => [name, typed(value)])));
        this.isOneLine() && element.reset();
      } catch (failure) {
        wasDraft && element.isConnected && drafts.add(this);
        throw new Error(withLabels(failure.message, labels), { cause: failure });
      }
    };
    disabled || this.change.run(action, work, done);
  };

  edited = () => {
    this.change.edited();
    this.props.kind && !this.isOneLine() && drafts.add(this);
  };

  /** A button among the fields edits them, for example by removing a row, but fires no `input` event. */
  clicked = ({ target }) => target.closest('button') && !target.closest('.actions') && this.edited();

  cancel = () => {
    drafts.delete(this);
    this.props.cancel();
  };

  render() {
    const { children, action, cancel, kind, disabled, isDangerous, outcome } = this.props;
    const { failure, isBusy } = this.change;
    return form(
      {
        class: kind,
        'aria-label': this.props['aria-label'],
        onSubmit: this.send,
        onInput: this.edited,
        onClickCapture: this.clicked,
        onKeyDown: sendByKey,
      },
      children,
      p(
        { class: 'actions' },
        cancel && button({ type: 'button', onClick: this.cancel }, 'Cancel'),
        button(
          {
            type: 'submit',
            class: this.isOneLine() ? '' : `main ${isDangerous ? 'danger' : ''}`,
            title: kind === 'compose' ? 'Ctrl + Enter' : undefined,
            disabled: isBusy || disabled,
          },
          action,
        ),
        outcome,
      ),
      failure && p({ class: 'alarm refusal', role: 'alert', ref: reveal }, failure),
    );
  }
}

function sendByKey(event) {
  if (event.key === 'Enter' && (event.ctrlKey || event.metaKey) && event.currentTarget.matches('.compose')) {
    event.preventDefault();
    event.currentTarget.requestSubmit();
  }
}

/**
 * Replaces the names in an error with the form's labels. A name that is also a plain word counts only in quotes.
 *
 * @param {string} message
 * @param {Record<string, string>} labels
 */
function withLabels(message, labels) {
  const names = /(?:the (?:key|parameter) )?(?:"([\w.]+)"|(?<![\w./:-])(\w+(?:\.\w+)*)(?![\w/-]))/g;
  return message.replace(names, (text, quoted, bare) =>
    Object.hasOwn(labels, quoted ?? bare) && (quoted || /.[A-Z.]/.test(bare)) ? `“${labels[quoted ?? bare]}”` : text,
  );
}

/**
 * Refuses rows with the same name, of which the server would get only the last.
 *
 * @param {string[]} names
 * @param {string} what such as "tags"
 */
export function checkDistinct(names, what) {
  const repeated = names.find((name, i) => names.indexOf(name) < i);
  if (repeated !== undefined) {
    throw new Error(`Two ${what} are named “${repeated}”. Rename or remove one of them.`);
  }
}
