/** The console's one way to change. `Form` and `ask` use it, and `Action` is the button for everything else. */

import { Component } from './preact.module.js';
import { NO_OUTCOME, retried } from './api.js';
import { unfinished } from './drafts.js';
import { dismissButton, tags } from './elements.js';
import { also, NO_ANSWER, notices, outage, pause, refreshAll } from './query.js';

/** @import { Write } from './api.js' */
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

/** @returns {Write | undefined} */
const writeOf = (failure) => failure && (failure.write ?? writeOf(failure.cause));

/**
 * Something that a component changes on the server. Create it in a field. It runs once however often it is triggered,
 * and then refreshes the page. If the component goes away, it continues, and the top of the page reports on it.
 * After a lost answer, the next run repeats the same request under the same key, so it still happens once.
 */
export class Change {
  name = '';
  /** Whether a press would be ignored. */
  isBusy = false;
  /** Says that the user has edited the form, so the next press is a new one. */
  edited = () => {};
  #component;
  #status;
  #isUnseen;
  #isGone = false;
  #isUnfinished;
  /** @type {string | undefined} */
  #reason;
  /** @type {Write | undefined} */
  #write;

  /**
   * @param {Component<any, any>} component
   * @param {{ showsFailure?: boolean, status?: () => ComponentChildren, isUnfinished?: () => boolean }} [options]
   *   whether the component shows `failure` itself, the progress and result to show after it has gone away, and whether
   *   that status offers to continue
   */
  constructor(component, { showsFailure = true, status, isUnfinished } = {}) {
    this.#component = component;
    this.#status = status;
    this.#isUnfinished = isUnfinished;
    this.#isUnseen = !showsFailure;
    also(component, 'componentWillUnmount', () => {
      this.#isUnseen = true;
      this.#isGone = true;
      (this.isRunning || isUnfinished?.()) && this.announce(true);
    });
  }

  get isRunning() {
    return running.has(this);
  }

  /** Whether the last write may have been made, which only an equal request can find out. */
  get isInDoubt() {
    return Boolean(this.#write?.isInDoubt);
  }

  get failure() {
    const isKept = this.isInDoubt && (!this.#isGone || this.#isUnfinished?.());
    const advice = isKept ? 'Try again here: it will happen only once.' : 'Check before you try again.';
    return this.#reason?.endsWith(NO_OUTCOME) ? `${this.#reason} ${advice}` : this.#reason;
  }

  /** Forgets the last run, because the user has turned to something else. */
  reset() {
    this.#reason = undefined;
    this.#write = undefined;
    unfinished.delete(this);
    this.announce(false);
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
    Object.assign(this, { name, isBusy: true });
    this.#reason = undefined;
    running.add(this);
    this.#isUnfinished && unfinished.add(this);
    this.announce(this.#isGone);
    await this.#attempt(work);
    running.delete(this);
    this.#isUnfinished?.() || unfinished.delete(this);
    this.announce(this.#isUnseen && Boolean(this.failure || this.#status));
    // The pause lets the work's navigation happen first. A failure may have had an effect too
    const refreshed = Promise.race([pause(0).then(refreshAll), pause(MAX_REFRESH)]);
    await Promise.race([edit, Promise.all([rest, this.failure ?? refreshed.then(done)])]);
    this.isBusy = false;
    this.update();
  }

  async #attempt(work) {
    const earlier = this.#write;
    this.isInDoubt && retried.add(earlier);
    try {
      await work();
      this.#write = undefined;
    } catch (failure) {
      this.#reason = failure.message;
      this.#write = writeOf(failure) ?? earlier;
    }
    retried.delete(earlier);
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
    const verdict = this.#reason?.endsWith(NO_OUTCOME) ? 'was not confirmed' : 'failed';
    return div(
      { key: this, class: 'notice', role: this.failure ? 'alert' : 'status' },
      this.#status?.() ??
        span(
          { class: this.failure && 'alarm' },
          this.failure ? `“${this.name}” ${verdict}. ${this.failure}` : `“${this.name}” is still running…`,
        ),
      !this.isRunning && dismissButton(() => this.reset()),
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
    const reason = outage();
    const lead = reason === NO_ANSWER ? `${reason}, so this` : `${reason}. For now, this`;
    return div(
      { class: 'page-notices' },
      reason && p({ class: 'lost', role: 'status' }, `${lead} page may be out of date. Retrying…`),
      [...announced].map((change) => change.notice()),
    );
  }
}
