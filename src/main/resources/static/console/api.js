import { logIn, sessionHeaders } from './session.js';

/** The base URL of `openapi/console.yaml`. Built from the origin, because `fetch` refuses URLs with a password. */
const BASE = new URL('../_polyqueue', location.origin + location.pathname).href;
const INTERVAL = 2000;
/** A read that takes this long counts as a lost connection, but may still succeed. */
const OVERDUE = 10_000;
/** Longer than the 30 seconds after which the server gives up. */
const READ_TIMEOUT = 40_000;
const WRITE_TIMEOUT = 300_000;

/**
 * The enabled features and the logged-in user, if any. Loaded before the first render.
 *
 * @type {Schemas['About']}
 */
export const server = { readOnly: true, testTools: false };

export async function connect() {
  Object.assign(server, await get('/console'));
}

/** Tells the page whether the server answers. */
export const connection = Object.assign(new EventTarget(), { lost: false });

/** Whether the latest request failed, and how many others have failed just now or are overdue. */
const trouble = { latest: false, others: 0 };

function report() {
  const lost = trouble.latest || trouble.others > 0;
  if (connection.lost !== lost) {
    connection.lost = lost;
    connection.dispatchEvent(new Event('change'));
  }
}

/** Counts the connection as lost until a promise settles, even if another part of the page gets its answers. */
async function lostUntil(promise) {
  trouble.others++;
  report();
  await promise.catch(() => undefined);
  trouble.others--;
  report();
}

function settle(hasFailed) {
  trouble.latest = hasFailed;
  hasFailed ? lostUntil(pause(INTERVAL * 1.5)) : report();
}

/** Resolves after some milliseconds, by default when it is time to retry. */
export const pause = (delay = INTERVAL) => new Promise((resolve) => setTimeout(resolve, delay));

/** Rejects unless the answer is ours: no content, JSON, or an error with our fields. A proxy may send anything. */
async function fetchOurs(address, options) {
  const response = await fetch(address, options);
  const answer = response.status === 204 ? undefined : await response.json();
  if (!response.ok && !(answer?.code && answer.detail && answer.status === response.status)) {
    throw new Error(`An answer with status ${response.status} did not come from Polyqueue`);
  }
  return { ok: response.ok, status: response.status, answer };
}

/**
 * Sends a request, returns its JSON, and keeps `connection` up to date.
 *
 * @param {string | URL} address
 * @param {RequestInit} [options]
 */
export async function exchange(address, { method = 'GET', ...options } = {}) {
  const isRead = method === 'GET';
  const signal = AbortSignal.timeout(isRead ? READ_TIMEOUT : WRITE_TIMEOUT);
  const pending = fetchOurs(address, { ...options, method, signal });
  const overdue = setTimeout(() => isRead && lostUntil(pending), OVERDUE);
  const { ok, status, answer } = await pending
    .catch((failure) => {
      settle(true);
      throw new Error('The server is not responding', { cause: failure });
    })
    .finally(() => clearTimeout(overdue));
  // A refresh that the server fails or turns away leaves old data on the screen too
  settle(status === 503 || (isRead && (status >= 500 || status === 429)));
  if (status === 401) {
    logIn();
  }
  if (!ok) {
    throw Object.assign(new Error(answer.detail), { status });
  }
  return answer;
}

/** The address of a request. Parameters without a value are left out. */
function url(path, parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== '');
  return `${BASE}${path}?${new URLSearchParams(given)}`;
}

/**
 * @template {string} Method
 * @template {string} Path
 * @param {Method} method
 * @param {Path} path below `/_polyqueue`
 * @param {object} [body] sent as JSON, unless it is a Blob
 * @returns {Promise<ResponseTo<Method, Path>>}
 * @throws {Error} with the server's message, and its `status` if it has responded
 */
export async function request(method, path, parameters = {}, body = undefined) {
  const content =
    body instanceof Blob
      ? { body }
      : body && { headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
  return exchange(url(path, parameters), { method, ...content, headers: { ...content?.headers, ...sessionHeaders() } });
}

/**
 * @template {string} Path
 * @param {Path} path
 * @param {object} [parameters]
 */
export const get = (path, parameters) => request('GET', path, parameters);

/** Returns the download URL of an account's queue file. */
export const queueFileLink = (account) => url('/queue-file', { account });

/** The requests about one queue. */
export class QueueApi {
  constructor({ api, account, region, key }) {
    this.path = /** @type {'/queues/{queue}'} */ (`/queues/${encodeURIComponent(key)}`);
    this.parameters = { api, account, region };
  }

  /**
   * @template {string} Method
   * @template {string} Path
   * @param {Method} method
   * @param {Path} path below that of the queue
   * @param {object} [parameters]
   * @param {object} [body]
   */
  request(method, path, parameters, body) {
    return request(method, /** @type {const} */ (`${this.path}${path}`), { ...this.parameters, ...parameters }, body);
  }

  /**
   * @template {string} Path
   * @param {Path} path
   * @param {object} [parameters]
   */
  get(path, parameters) {
    return this.request('GET', path, parameters);
  }

  /** Returns a download URL. */
  link(path, parameters) {
    return url(this.path + path, { ...this.parameters, ...parameters });
  }
}

/** Repeats a task, by default every two seconds, while the page is visible. */
export class Live {
  #task;
  #interval;
  #timer;
  #running = false;
  #stopped = false;
  #onVisible = () => document.hidden || this.now();

  constructor(task, interval = INTERVAL) {
    this.#task = task;
    this.#interval = interval;
    document.addEventListener('visibilitychange', this.#onVisible);
    this.now();
  }

  async now() {
    if (this.#running || this.#stopped) {
      return;
    }
    clearTimeout(this.#timer);
    this.#running = true;
    try {
      await this.#task();
    } finally {
      this.#running = false;
      if (!this.#stopped) {
        this.#timer = setTimeout(() => document.hidden || this.now(), this.#interval);
      }
    }
  }

  stop() {
    this.#stopped = true;
    clearTimeout(this.#timer);
    document.removeEventListener('visibilitychange', this.#onVisible);
  }
}
