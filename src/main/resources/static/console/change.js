/** The console's one way to change. `Form` and `ask` use it, and `Action` is the button for everything else. */

import { Component } from './preact.module.js';
import { dismissButton, tags } from './elements.js';
import { also, isOutOfDate, notices, pause, refreshAll } from './query.js';

/** @import { ComponentChildren } from './preact.module.js' */

const { button, div, p, span } = tags;

/** Two presses within so many milliseconds are one, even if the server has answered in between. */
const DOUBLE_PRESS = 800;
/** How long a finished change waits for the screen to show its effect. */
const MAX_REFRESH = 1000;

/** @type {Set<Change>} */
const running = new Set();
/** @type {Set<Change>} those that have no form on the page to speak for them */
const announced = new Set();
let lastPress = -Infinity;

/** Ignores the rest of a double click, which would hit whatever has moved under the pointer. */
export function ignoreSecondClick() {
  lastPress = performance.now();
}

function ignore(event) {
  event.preventDefault();
  event.stopPropagation();
}

const isHeldEnter = ({ repeat, key, ctrlKey, metaKey, target }) =>
  repeat && key === 'Enter' && (ctrlKey || metaKey || !target.matches('textarea'));

addEventListener(
  'click',
  (event) => event.detail > 1 && performance.now() - lastPress < DOUBLE_PRESS && ignore(event),
  true,
);
addEventListener('keydown', (event) => isHeldEnter(event) && ignore(event), true);
addEventListener('beforeunload', (event) => running.size > 0 && event.preventDefault());

/**
 * Something that a component changes on the server. Create it in a field. It runs once however often it is triggered,
 * and then refreshes the page. If the component goes away, it continues, and the top of the page reports on it.
 */
export class Change {
  name = '';
  /** @type {string | undefined} */
  failure;
  /** Whether a press would be ignored. */
  isBusy = false;
  /** Says that the user has edited the form, so the next press is a new one. */
  edited = () => {};
  #component;
  #status;
  #isUnseen;

  /**
   * @param {Component<any, any>} component
   * @param {{ showsFailure?: boolean, status?: () => ComponentChildren }} [options] whether the component shows
   *   `failure` itself, and the progress and result to show after it has gone away
   */
  constructor(component, { showsFailure = true, status } = {}) {
    this.#component = component;
    this.#status = status;
    this.#isUnseen = !showsFailure;
    also(component, 'componentWillUnmount', () => {
      this.#isUnseen = true;
      this.isRunning && this.announce(true);
    });
  }

  get isRunning() {
    return running.has(this);
  }

  /**
   * @param {string} name what the user pressed
   * @param {() => unknown} work sends the requests
   * @param {() => void} [done] called after a success, once the page is refreshed
   */
  async run(name, work, done) {
    if (this.isBusy) {
      return;
    }
    const edit = new Promise((resolve) => (this.edited = () => resolve(undefined)));
    const rest = pause(DOUBLE_PRESS);
    ignoreSecondClick();
    Object.assign(this, { name, isBusy: true, failure: undefined });
    running.add(this);
    this.announce(false);
    try {
      await work();
    } catch (failure) {
      this.failure = failure.message;
    }
    running.delete(this);
    this.announce(this.#isUnseen && Boolean(this.failure || this.#status));
    // The pause lets the work's navigation happen first. A failure may have had an effect too
    const refreshed = Promise.race([pause(0).then(refreshAll), pause(MAX_REFRESH)]);
    await Promise.race([edit, Promise.all([rest, this.failure ?? refreshed.then(done)])]);
    this.isBusy = false;
    this.update();
  }

  /** Shows the progress, wherever that is. */
  update() {
    this.#component.forceUpdate();
    notices.dispatchEvent(new Event('change'));
  }

  announce(isShown) {
    isShown ? announced.add(this) : announced.delete(this);
    this.update();
  }

  notice() {
    return div(
      { key: this, class: 'notice', role: this.failure ? 'alert' : 'status' },
      this.#status?.() ??
        span(
          { class: this.failure && 'alarm' },
          this.failure ? `“${this.name}” failed. ${this.failure}` : `“${this.name}” is still running…`,
        ),
      !this.isRunning && dismissButton(() => this.announce(false)),
    );
  }
}

/**
 * A button that changes something without asking.
 *
 * @extends {Component<{ label: string, run: () => unknown, class?: string, 'aria-label'?: string }>}
 */
export class Action extends Component {
  change = new Change(this, { showsFailure: false });

  render() {
    const { label, run, ...attributes } = this.props;
    const onClick = () => this.change.run(attributes['aria-label'] ?? label, run);
    return button({ ...attributes, type: 'button', disabled: this.change.isBusy, onClick }, label);
  }
}

/** Says at the top of the page what is out of date, still running or has failed. */
export class PageNotices extends Component {
  update = () => this.forceUpdate();

  componentDidMount() {
    notices.addEventListener('change', this.update);
  }

  componentWillUnmount() {
    notices.removeEventListener('change', this.update);
  }

  render() {
    return div(
      { class: 'page-notices' },
      isOutOfDate() &&
        p(
          { class: 'lost', role: 'status' },
          'The server is not responding, so this page may be out of date. Retrying…',
        ),
      [...announced].map((change) => change.notice()),
    );
  }
}
