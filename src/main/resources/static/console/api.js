import { drafts, unfinished } from './drafts.js';
import { NO_ANSWER, pause } from './query.js';
import { idleHeader, logIn, sessionHeaders } from './session.js';

/** The base URL of `openapi/console.yaml`. Built from the origin, because `fetch` refuses URLs with a password. */
const BASE = new URL('../_polyqueue', location.origin + location.pathname).href;
/** Longer than the 30 seconds after which the server gives up. */
const READ_TIMEOUT = 40_000;
const WRITE_TIMEOUT = 300_000;
const RETRY_AFTER = 1000;
/** The refusals that come before the server looks for an earlier attempt. */
const TURNED_AWAY = [401, 403, 429];
/** Well within the day for which the server keeps a key. */
const KEY_LIFETIME = 12 * 3_600_000;

/** Only a user with a draft or an unfinished import stays to read this. */
const LOGGED_OUT = 'You are logged out. To keep this screen, log in again in another tab';

export const NO_OUTCOME = `${NO_ANSWER}, so it may or may not have made this change.`;

/**
 * A write, and the key under which the server makes it only once.
 *
 * @typedef {{ identity: string, key: string, sentAt: number, isInDoubt: boolean }} Write
 */

/** @type {Set<Write>} the unanswered writes that a running `Change` is retrying. An equal request gets their key */
export const retried = new Set();

/**
 * The enabled features and the logged-in user, if any. Loaded before the first render.
 *
 * @type {Schemas['About']}
 */
export const server = { readOnly: true, testTools: false };

export const connect = async () => Object.assign(server, await get('/console'));

/** A preview and an import's check are posted, because they have a body. */
const onlyReads = (method, address) =>
  method === 'GET' || /\/(queues|topics)\/[^/?]+\/(previews\/|import\/check)|\/previews\/erasures/.test(address);

/** Rejects unless the answer is ours: no content, an export, JSON, or an error with our fields. */
async function fetchOurs(address, options) {
  const response = await fetch(address, options);
  const isExport = response.headers.get('Content-Type')?.startsWith('application/x-ndjson');
  const answer = response.status === 204 ? undefined : await (isExport ? response.blob() : response.json());
  if (!response.ok && !(answer?.code && answer.detail && answer.status === response.status)) {
    throw new Error(`An answer with status ${response.status} did not come from Polyqueue`);
  }
  return { ok: response.ok, status: response.status, answer };
}

/**
 * Sends a request and returns its JSON or Blob. Read in a `Query`, and write in a `Change`.
 *
 * @param {string | URL} address
 * @param {RequestInit & { timeout?: number }} [options]
 */
export async function exchange(address, { method = 'GET', timeout = undefined, ...options } = {}) {
  const isRead = onlyReads(method, address);
  const isQuick = isRead && !(options.body instanceof ArrayBuffer);
  const signal = AbortSignal.timeout(timeout ?? (isQuick ? READ_TIMEOUT : WRITE_TIMEOUT));
  const { ok, status, answer } = await fetchOurs(address, { ...options, method, signal }).catch((cause) => {
    throw Object.assign(new Error(isRead ? NO_ANSWER : NO_OUTCOME, { cause }), { status: undefined });
  });
  if (status === 401) {
    setTimeout(() => drafts.size + unfinished.size === 0 && logIn()); // by then, a refused form is a draft again
  }
  if (!ok) {
    throw Object.assign(new Error(answer.code === 'LoginRequired' ? LOGGED_OUT : answer.detail), {
      status,
      code: answer.code,
    });
  }
  return answer;
}

/**
 * Sends a change with a key. A failure that leaves the outcome open carries the `write`, for a retry.
 *
 * @param {string} address
 * @param {{ method: string, body?: string | ArrayBuffer, headers: Record<string, string> }} options
 */
async function sendOnce(address, options) {
  const identity = `${options.method} ${address} ${options.body}`;
  const write = [...retried].find((each) => each.identity === identity) ?? {
    identity,
    key: crypto.getRandomValues(new Uint32Array(4)).join('-'), // randomUUID needs HTTPS
    sentAt: Date.now(),
    isInDoubt: false,
  };
  const patience = performance.now() + WRITE_TIMEOUT;
  const wasInDoubt = write.isInDoubt;
  write.isInDoubt = false;
  retried.delete(write);
  if (Date.now() - write.sentAt > KEY_LIFETIME) {
    const text = 'It is too late to find out whether this change was made. Check before you make it again.';
    throw Object.assign(new Error(text), { code: 'OutcomeUnknown' });
  }
  for (;;) {
    try {
      return await exchange(address, { ...options, headers: { ...options.headers, 'Idempotency-Key': write.key } });
    } catch (failure) {
      const { code, status } = failure;
      if (code === 'KeyNotStored') {
        return exchange(address, options); // the disk is full, and this may free it
      }
      if (code !== 'InProgress' || performance.now() > patience) {
        write.isInDoubt = code === 'InProgress' || !(status < 500) || (wasInDoubt && TURNED_AWAY.includes(status));
        throw Object.assign(failure, { write });
      }
      await pause(RETRY_AFTER);
    }
  }
}

/** The address of a request. Undefined parameters are left out, but an empty value is a value. */
function url(path, parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value !== undefined);
  return `${BASE}${path}?${new URLSearchParams(given)}`;
}

/**
 * @template {string} Method
 * @template {string} Path
 * @param {Method} method
 * @param {Path} path below `/_polyqueue`
 * @param {object} [body] sent as JSON, unless it is the bytes of a file to import
 * @returns {Promise<ResponseTo<Method, Path>>}
 * @throws {Error} with the server's message, and its `status` and `code` if it has responded
 */
export async function request(method, path, parameters = {}, body = undefined) {
  const content =
    body instanceof ArrayBuffer
      ? { headers: { 'Content-Type': 'application/x-ndjson' }, body }
      : body && { headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
  const isGet = method === 'GET'; // anything else counts as activity, so that a long import can finish
  const headers = { ...content?.headers, ...sessionHeaders(), ...(isGet && idleHeader()) };
  const options = { method, ...content, headers };
  return (onlyReads(method, path) ? exchange : sendOnce)(url(path, parameters), options);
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

  /**
   * Asks the server what an action would do.
   *
   * @param {'actions' | 'tasks' | 'pause' | 'settings' | 'purge' | 'deletion'} action
   * @param {object} [parameters]
   * @param {object} [body]
   * @returns {Promise<Schemas['Preview']>}
   */
  preview(action, parameters, body) {
    return this.request('POST', `/previews/${action}`, parameters, body);
  }

  /** Returns a download URL. */
  link(path, parameters) {
    return url(this.path + path, { ...this.parameters, ...parameters });
  }
}
