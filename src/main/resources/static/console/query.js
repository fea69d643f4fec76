/** The console's one way to load. Its one way to change is in `change.js`. */

import { tags } from './elements.js';

/** @import { Component } from './preact.module.js' */

const { button, p } = tags;

const INTERVAL = 2000;
/** A read that takes this long counts as a lost connection, but may still succeed. */
const OVERDUE = 10_000;
/** The most items that the server returns at once. */
const MAX_PAGE = 500;

/** The options of a query that is repeated only after a change. */
export const ONCE = { every: () => Infinity };

export const pause = (delay) => new Promise((resolve) => setTimeout(resolve, delay));

/** @type {Set<Query<any>>} */
const mounted = new Set();

/** Fires `change` when the page's notices may have changed. */
export const notices = new EventTarget();

export const isOutOfDate = () => [...mounted].some((query) => query.isLost);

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
  isLost = false;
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
      this.#setLost(false);
    });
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
      this.#setLost(false);
      isNews && this.#component.forceUpdate();
    };
    const step = (partial) => {
      if (run === this.#run) {
        this.#after(OVERDUE, () => this.#setLost(true));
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
    if (failure && !(failure.status < 500 && failure.status !== 429)) {
      'status' in failure || reportError(failure); // our own mistake
      this.#setLost(true);
      this.#component.forceUpdate();
      this.#poll(INTERVAL, isPoll);
      return;
    }
    const rest = (this.#options.cost ?? 0) * (performance.now() - start);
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
    this.#setLost(false);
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

  #setLost(isLost) {
    if (this.isLost !== isLost) {
      this.isLost = isLost;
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
   * @param {(limit: number, previous: any) => Promise<Page>} readPage gets the result so far, if any
   * @param {QueryOptions & {
   *   size: number,
   *   idOf: (item: any) => string,
   *   patience?: number,
   *   merge?: (polled: any, before: any) => any,
   * }} options `patience` limits a read, in milliseconds. `merge` decides what a poll shows
   */
  constructor(component, readPage, { size, idOf, patience = Infinity, merge = (polled) => polled, ...options }) {
    let isMore = false;
    const read = async (before, { isPoll, step }) => {
      let list = isMore ? before : undefined;
      const wanted = before?.wanted ?? size;
      isMore = false;
      const end = performance.now() + patience;
      do {
        const items = list?.items ?? [];
        const page = await readPage(Math.min(MAX_PAGE, wanted - items.length), list);
        const known = new Set(items.map(idOf)); // an item that has changed between two pages may be on both
        list = { ...page, wanted, items: [...items, ...page.items.filter((item) => !known.has(idOf(item)))] };
      } while (list.next !== undefined && list.items.length < wanted && performance.now() < end && step(list));
      return isPoll && before ? merge(list, before) : list;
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
