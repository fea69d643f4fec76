import { logIn, sessionHeaders } from './session.js';

/** The base URL of `openapi/console.yaml`. Built from the origin, because `fetch` refuses URLs with a password. */
const BASE = new URL('../_polyqueue', location.origin + location.pathname).href;
/** Longer than the 30 seconds after which the server gives up. */
const READ_TIMEOUT = 40_000;
const WRITE_TIMEOUT = 300_000;

/**
 * The enabled features and the logged-in user, if any. Loaded before the first render.
 *
 * @type {Schemas['About']}
 */
export const server = { readOnly: true, testTools: false };

export const connect = async () => Object.assign(server, await get('/console'));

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
 * @param {RequestInit} [options]
 */
export async function exchange(address, { method = 'GET', ...options } = {}) {
  const isRead = method === 'GET';
  const signal = AbortSignal.timeout(isRead ? READ_TIMEOUT : WRITE_TIMEOUT);
  const { ok, status, answer } = await fetchOurs(address, { ...options, method, signal }).catch((cause) => {
    const doubt = isRead ? '' : ', so it may or may not have made this change. Check before you try again.';
    throw Object.assign(new Error(`The server is not responding${doubt}`, { cause }), { status: undefined });
  });
  if (status === 401) {
    logIn();
  }
  if (!ok) {
    throw Object.assign(new Error(answer.detail), { status });
  }
  return answer;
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
