import { Component, createRef, h, render } from './preact.module.js';
import { tags } from './elements.js';

const { button, dialog, form, h2, input, label, p, strong } = tags;

/**
 * @typedef {object} Asked
 * @property {string} title
 * @property {string} text
 * @property {string} [warning] follows the text, and stands out
 * @property {string} action what the button says
 * @property {string} [name] must be typed first, if given
 * @property {boolean} [isDangerous] whether something is lost; by default, if a name must be typed
 * @property {() => Promise<unknown>} run does it
 */

/**
 * Asks before something that cannot be undone.
 *
 * @param {Asked} question
 */
export function ask(question) {
  showDialog((close) => h(Question, { ...question, close }));
}

/**
 * Shows a dialog above the page, and returns the focus to where it was when the dialog closes.
 *
 * @param {(close: () => void) => import('./preact.module.js').ComponentChild} create
 */
export function showDialog(create) {
  const focused = document.activeElement;
  const container = document.body.appendChild(document.createElement('div'));
  render(
    create(() => {
      render(null, container);
      container.remove();
      focused instanceof HTMLElement && focused.focus({ preventScroll: true });
    }),
    container,
  );
}

/** @typedef {{ typed: string, running?: boolean, failure?: string }} QuestionState */

/**
 * @extends {Component<Asked & { close: () => void }, QuestionState>}
 */
class Question extends Component {
  /** @type {QuestionState} */
  state = { typed: '' };
  dialog = createRef();

  componentDidMount() {
    this.dialog.current.showModal();
  }

  answer = async (event) => {
    event.preventDefault();
    this.setState({ running: true });
    try {
      await this.props.run();
      this.props.close();
    } catch (failure) {
      this.setState({ running: false, failure: failure.message });
    }
  };

  render() {
    const { title, text, warning, name, action, isDangerous = name, close } = this.props;
    const { typed, running, failure } = this.state;
    return dialog(
      { ref: this.dialog, onClose: close, 'aria-labelledby': 'question' },
      form(
        { onSubmit: this.answer },
        h2({ id: 'question' }, title),
        p(text),
        warning && p({ class: 'alarm' }, warning),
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
        failure && p({ class: 'alarm', role: 'alert' }, failure),
        p(
          { class: 'actions' },
          button({ type: 'button', onClick: close }, 'Cancel'),
          button(
            {
              type: 'submit',
              class: isDangerous ? 'danger main' : 'main',
              disabled: running || (name && typed !== name),
            },
            action,
          ),
        ),
      ),
    );
  }
}
