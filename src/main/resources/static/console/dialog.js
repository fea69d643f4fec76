import { Component, h, render } from './preact.module.js';
import { ignoreSecondClick } from './change.js';
import { drafts } from './drafts.js';
import { tags } from './elements.js';
import { Form } from './form.js';
import { Query } from './query.js';

/** @import { ComponentChildren } from './preact.module.js' */

const { dialog, h2, input, label, p, strong } = tags;

/**
 * @typedef {object} Asked
 * @property {string} title
 * @property {string} [text]
 * @property {string} [warning] follows the text, and stands out
 * @property {ComponentChildren} [details] follow the warning, and may have fields
 * @property {string} action what the button says
 * @property {string} [name] must be typed first, if given
 * @property {boolean} [isDangerous] whether something is lost; by default, if a name must be typed
 * @property {(values: any) => unknown} [run] does it. Without it, the button is disabled
 * @property {ComponentChildren} [option] a field that changes the question, before the details
 * @property {(before?: any, choice?: any, choose?: (choice: any) => void) => Promise<Found>} [lookUp] finds the rest of
 *   the question while the dialog is open. It is repeated while its result is partial, and starts over after `choose`
 * @property {() => void} [declined] called if the dialog closes without `run` having been tried
 */

/** @typedef {Partial<Asked> & { isPartial?: boolean }} Found */

/**
 * Asks before something that cannot be undone.
 *
 * @param {Asked} question
 */
export function ask(question) {
  document.querySelector('dialog') && question.declined?.();
  showDialog('question', (close) => h(Question, { ...question, close }));
}

/**
 * Closes a form, but asks first if it has input that has not been sent.
 *
 * @param {() => unknown} run
 */
export function leaveDraft(run) {
  const text = 'What you have entered has not been sent or saved.';
  return drafts.size > 0
    ? ask({ title: 'Discard your draft?', text, action: 'Discard', isDangerous: true, run })
    : run();
}

/**
 * Shows a dialog above the page, unless one is open. It closes when the page changes, and returns the focus.
 *
 * @param {string} heading the ID of its heading
 * @param {(close: () => void) => ComponentChildren} content
 */
export function showDialog(heading, content) {
  if (document.querySelector('dialog')) {
    return;
  }
  const focused = document.activeElement;
  const container = document.body.appendChild(document.createElement('div'));
  const close = () => {
    if (container.isConnected) {
      ignoreSecondClick();
      removeEventListener('hashchange', close);
      render(null, container);
      container.remove();
      focused instanceof HTMLElement && focused.focus({ preventScroll: true });
    }
  };
  ignoreSecondClick();
  addEventListener('hashchange', close);
  render(dialog({ onClose: close, 'aria-labelledby': heading }, content(close)), container);
  container.querySelector('dialog').showModal();
}

/** @extends {Component<Asked & { close: () => void }, { typed: string, choice: any }>} */
class Question extends Component {
  state = { typed: '', choice: undefined };
  isTried = false;
  found = new Query(
    this,
    (before) =>
      before && !before.isPartial ? before : (this.props.lookUp?.(before, this.state.choice, this.choose) ?? {}),
    { key: () => this.state.choice, every: (found) => (found?.isPartial ? 300 : Infinity) },
  );

  choose = (choice) => {
    this.found.data?.declined?.();
    this.setState({ choice });
  };

  componentWillUnmount() {
    this.isTried || (this.found.data?.declined ?? this.props.declined)?.();
  }

  render() {
    const { data, refusal, outage } = this.found;
    const {
      title,
      text,
      warning,
      option,
      details,
      name,
      action,
      isDangerous = name,
      run,
      close,
    } = { ...this.props, ...data };
    const { typed } = this.state;
    const problem = refusal?.message ?? (outage && `${outage}. Retrying…`);
    return h(
      Form,
      {
        action,
        isDangerous: Boolean(isDangerous),
        // A typed name is consent enough, so a queue that cannot be counted can still be purged or deleted
        disabled: !run || (name ? typed.trim() !== name.trim() : Boolean(this.props.lookUp && !data)),
        submit: async (values) => {
          this.isTried = true;
          await run(values);
          setTimeout(close); // after the change has ended, but without waiting for the refresh
        },
        cancel: close,
      },
      h2({ id: 'question' }, title),
      p({ role: 'status' }, text ?? (!problem && 'Checking…')),
      warning && p({ class: 'alarm' }, warning),
      option,
      details,
      problem && p({ class: 'alarm', role: 'alert' }, problem),
      name &&
        label(
          'Type ',
          strong(name),
          ' to confirm',
          input({
            type: 'text',
            autocomplete: 'off',
            spellcheck: false,
            value: typed,
            onInput: (event) => this.setState({ typed: event.target.value }),
          }),
        ),
    );
  }
}
