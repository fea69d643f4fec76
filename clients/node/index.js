import { AssertionError } from 'node:assert';
import { randomInt } from 'node:crypto';

/** An account on a running Polyqueue server. index.d.ts describes the methods. */
export class Polyqueue {
  #login;

  constructor({ url = process.env.POLYQUEUE_URL || 'http://localhost:9324', account = newAccount() } = {}) {
    const { username, password } = new URL(url);
    this.#login = username && { Authorization: `Basic ${Buffer.from(decodeURIComponent(`${username}:${password}`)).toString('base64')}` };
    this.url = url.replace(/\/\/[^/]*@/, '//').replace(/\/$/, '');
    this.account = account;
  }

  get aws() {
    return {
      endpoint: this.url,
      region: 'us-east-1',
      credentials: { accessKeyId: this.account, secretAccessKey: 'secret' },
    };
  }

  advance(duration) {
    return this.#request('POST', 'clock/advance', {}, { by: String(duration) });
  }

  freeze() {
    return this.#request('POST', 'clock/freeze');
  }

  resume() {
    return this.#request('POST', 'clock/resume');
  }

  fault(fault) {
    return this.#request('POST', 'faults', {}, fault);
  }

  expect(queue, type, fields, { wait = '5s', count = 1, where } = {}) {
    return this.#events(queue, type, fields, where, { wait, count });
  }

  async expectNone(queue, type = 'sent', fields, { wait = '200ms', where } = {}) {
    await this.#events(queue, type, fields, where, { wait, none: true });
  }

  events(queue, type, fields, { where } = {}) {
    return this.#events(queue, type, fields, where, {});
  }

  async idle(queue, { wait = '5s' } = {}) {
    await this.#request('GET', `queues/${encodeURIComponent(queue)}/idle`, { wait });
  }

  snapshot(name) {
    return this.#request('POST', `snapshots/${encodeURIComponent(name)}`);
  }

  restore(name) {
    return this.#request('POST', `snapshots/${encodeURIComponent(name)}/restore`);
  }

  reset() {
    return this.#request('POST', 'reset');
  }

  async #events(queue, type, fields = {}, where = {}, options) {
    const body = Object.entries(fields).map(([name, value]) => [`body.${name}`, value]);
    const parameters = { queue, type, ...where, ...Object.fromEntries(body), ...options };
    return (await this.#request('GET', 'events', parameters)).events;
  }

  async #request(method, path, parameters = {}, body) {
    const query = new URLSearchParams({ account: this.account });
    for (const [name, value] of Object.entries(parameters)) {
      if (value !== undefined) query.set(name, typeof value === 'object' ? JSON.stringify(value) : value);
    }
    const response = await fetch(`${this.url}/_polyqueue/${path}?${query}`, {
      method,
      headers: { 'Content-Type': 'application/json', ...this.#login },
      body: body && JSON.stringify(body),
    }).catch((cause) => {
      throw new Error(`There is no Polyqueue at ${this.url}. Start it, or set POLYQUEUE_URL to its address`, { cause });
    });
    const text = await response.text();
    if (response.ok) return JSON.parse(text);
    const message = text.startsWith('{') ? JSON.parse(text).message : text;
    if (response.status === 408 || response.status === 409) throw new AssertionError({ message });
    throw response.status === 400 ? new TypeError(message) : new Error(`${response.status}: ${message}`);
  }
}

/** A random number, because other processes may use the same server. */
function newAccount() {
  return String(randomInt(1e11, 1e12));
}
