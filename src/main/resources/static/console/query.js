/** The console's one way to load. Its one way to change is in `change.js`. */

import { drafts } from './drafts.js';
import { tags } from './elements.js';

/** @import { Component } from './preact.module.js' */

const { button, p } = tags;

const INTERVAL = 2000;
/** The pause doubles with each failure, up to this. After a slow read, it can reach the second limit. */
const MAX_BACKOFF = 16_000;
const MAX_RETRY_PAUSE = 60_000;
/** A read that takes this long counts as a lost connection, but may still succeed. */
const OVERDUE = 10_000;
/** The most items that the server returns at once. */
const MAX_PAGE = 500;

export const NO_ANSWER = 'The server is not responding';

/** The options of a query that is repeated only after a change. */
export const ONCE = { every: () => Infinity };

export const pause = (delay) => new Promise((resolve) => setTimeout(resolve, delay));

/** @type {Set<Query<any>>} */
const mounted = new Set();

/** Fires `change` when the page's notices may have changed. */
export const notices = new EventTarget();

/** Why the page is out of date, if it is. The server's own reason says most. */
export function outage() {
  const reasons = [...mounted].map((query) => query.outage).filter(Boolean);
  return reasons.find((reason) => reason !== NO_ANSWER) ?? reasons[0];
}

/** Loads everything on the page again. */
export const refreshAll = () => Promise.all([...mounted].map((query) => query.refresh()));

document.addEventListener('visibilitychange', () => mounted.forEach((query) => query.isDue && query.refresh(true)));

/** Adds to one of a component's lifecycle methods. */
export function also(component, method, run) {
  const own = component[method]?.bind(component);
  component[method] = (...parameters) => {
    run();
    own?.(...parameters);
  };
}

/**
 * @template T
 * @typedef {object} Run
 * @property {boolean} isPoll whether only the timer started it, rather than the user or a change
 * @property {(partial?: T) => boolean} step shows a partial result, except in a poll. Returns whether to continue
 */

/**
 * @typedef {object} QueryOptions
 * @property {() => unknown} [key] what the answer depends on. A new key discards the data and loads again
 * @property {boolean} [keeps] whether the old key's data is shown meanwhile. Never for rows that have actions
 * @property {(data: any) => number} [every] the milliseconds between polls
 * @property {number} [cost] the shortest pause, as a multiple of the last read's duration. It spares a busy server
 */

/**
 * Data that a component shows. Create it in a field. While the component is mounted and the page is visible, it polls,
 * retries, ignores outdated answers, and loads again after every change.
 *
 * @template T
 */
export class Query {
  /** @type {(Error & { status?: number }) | undefined} why the server refused the last read, which leaves no data */
  refusal;
  /** @type {string | undefined} why reads are failing, without a final period */
  outage;
  isDue = false;
  /** Whether a read other than a poll is running. */
  isLoading = true;
  #component;
  #read;
  #options;
  /** @type {{ key?: string, data?: T }} */
  #answer = {};
  #key;
  #run;
  #timer;
  /** When the data was read, if the next poll is far off. */
  #asOf;
  #failures = 0;
  /** Cuts short the pause before a retry. */
  #retryNow;

  /**
   * @param {Component<any, any>} component
   * @param {(before: T | undefined, run: Run<T>) => T | Promise<T>} read gets the last data for the same key
   * @param {QueryOptions} [options]
   */
  constructor(component, read, options = {}) {
    this.#component = component;
    this.#read = read;
    this.#options = options;
    also(component, 'componentDidMount', () => mounted.add(this) && this.refresh());
    also(component, 'componentDidUpdate', () => this.#key === this.#currentKey() || this.refresh());
    also(component, 'componentWillUnmount', () => {
      mounted.delete(this);
      this.#cancel();
      this.#setOutage(undefined);
    });
  }

  get isLost() {
    return Boolean(this.outage);
  }

  get data() {
    return this.#options.keeps || this.#answer.key === this.#currentKey() ? this.#answer.data : undefined;
  }

  async refresh(isPoll = false) {
    this.#cancel();
    const run = (this.#run = {});
    const key = (this.#key = this.#currentKey());
    const start = performance.now();
    const show = (data, refusal) => {
      const isNews = !isPoll || data !== this.data || refusal !== this.refusal;
      this.#answer = { key, data };
      this.refusal = refusal;
      this.#setOutage(undefined);
      isNews && this.#component.forceUpdate();
    };
    const step = (partial) => {
      if (run === this.#run) {
        this.#after(OVERDUE, () => this.#setOutage(this.outage ?? NO_ANSWER));
        partial && !isPoll && show(partial);
      }
      return run === this.#run;
    };
    this.isLoading = !isPoll;
    isPoll || this.#component.forceUpdate();
    step();
    const before = this.#answer.key === key ? this.#answer.data : undefined;
    let data;
    let failure;
    try {
      data = await this.#read(before, { isPoll, step });
    } catch (thrown) {
      failure = thrown;
    }
    if (run !== this.#run) {
      return;
    }
    const duration = performance.now() - start;
    const rest = (this.#options.cost ?? 0) * duration;
    // A refusal discards the data, and with it the forms that depend on it
    const endsDraft = before !== undefined && drafts.size > 0;
    if (failure && (endsDraft || !(failure.status < 500 && failure.status !== 429))) {
      'status' in failure || reportError(failure); // our own mistake
      this.#setOutage(failure.status ? failure.message.replace(/\.$/, '') : NO_ANSWER);
      this.#component.forceUpdate();
      const backoff = Math.min(MAX_BACKOFF, INTERVAL * 2 ** this.#failures++);
      this.#poll(Math.min(MAX_RETRY_PAUSE, Math.max(backoff, duration, rest)), isPoll);
      this.#retryNow = () => this.#poll(0, isPoll);
      return;
    }
    if (this.#failures > 0) {
      this.#failures = 0;
      mounted.forEach((other) => other.#retryNow?.()); // the outage seems to be over
    }
    this.#asOf = rest > OVERDUE ? new Date() : undefined;
    this.isLoading = false;
    show(data, failure);
    this.#poll(Math.max(this.#options.every?.(data) ?? INTERVAL, rest), true);
  }

  /** Abandons the running read, and keeps what it has shown until the next change. */
  stop() {
    this.#cancel();
    this.#asOf = new Date();
    this.isLoading = false;
    this.#setOutage(undefined);
    this.#component.forceUpdate();
  }

  /** Says why there is no data, or that it is not kept current. */
  notice() {
    return this.refusal
      ? p({ class: 'empty', role: 'alert' }, this.refusal.message)
      : this.#asOf &&
          !this.isLoading &&
          p(
            { class: 'progress' },
            `As of ${this.#asOf.toLocaleTimeString()}`,
            button({ type: 'button', onClick: () => this.refresh() }, 'Refresh'),
          );
  }

  #currentKey() {
    return JSON.stringify([this.#options.key?.()]);
  }

  #cancel() {
    this.#run = undefined;
    this.#retryNow = undefined;
    this.isDue = false;
    clearTimeout(this.#timer);
  }

  #poll(delay, isPoll) {
    this.#after(delay, () => (document.hidden ? (this.isDue = true) : this.refresh(isPoll)));
  }

  #after(delay, run) {
    clearTimeout(this.#timer);
    this.#timer = Number.isFinite(delay) && setTimeout(run, delay);
  }

  #setOutage(reason) {
    if (this.outage !== reason) {
      this.outage = reason;
      notices.dispatchEvent(new Event('change'));
    }
  }
}

/**
 * A list that the server returns in pages. Each refresh reads as many items as are shown.
 *
 * @template {{ items: any[], next?: string | number }} Page
 * @extends {Query<Page>}
 */
export class PagedQuery extends Query {
  /**
   * @param {Component<any, any>} component
   * @param {(limit: number, previous: any, isReload: boolean) => Promise<Page>} readPage gets the result so far, if
   *   any. `isReload` is false if the user has asked for more
   * @param {QueryOptions & {
   *   size: number,
   *   idOf: (item: any) => string,
   *   patience?: number,
   *   merge?: (polled: any, before: any) => any,
   *   isHeld?: () => boolean,
   * }} options `patience` limits a read, in milliseconds. `merge` decides what a poll shows, and while `isHeld`, also
   *   what a refresh shows
   */
  constructor(
    component,
    readPage,
    { size, idOf, patience = Infinity, merge = (polled) => polled, isHeld, ...options },
  ) {
    let isMore = false;
    const read = async (before, { isPoll, step }) => {
      let list = isMore ? before : undefined;
      const wanted = before?.wanted ?? size;
      const isReload = !isMore;
      isMore = false;
      const end = performance.now() + patience;
      const isMerged = () => before && (isPoll || (isReload && isHeld?.()));
      const goesOn = () => step(isMerged() ? undefined : list);
      do {
        const items = list?.items ?? [];
        const page = await readPage(Math.min(MAX_PAGE, wanted - items.length), list, isReload);
        const byId = Map.groupBy([...items, ...page.items], idOf); // an item that changes meanwhile can come twice
        list = { ...page, wanted, items: Array.from(byId.values(), ([first]) => first) };
      } while (list.next !== undefined && list.items.length < wanted && performance.now() < end && goesOn());
      return isMerged() ? merge(list, before) : list;
    };
    super(component, read, options);
    this.more = () => {
      if (!this.isLoading) {
        isMore = true;
        this.data && Object.assign(this.data, { wanted: this.data.items.length + size });
        this.refresh();
      }
    };
  }
}
