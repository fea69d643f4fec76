'use strict';
// An account's test tools, documented in index.d.ts. The server does the work and writes the messages, so that all
// clients behave alike.

const { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const { URL, URLSearchParams, fileURLToPath } = require('node:url');
const { TextDecoder } = require('node:util');
const { run, runSync, serverUrl } = require('./bridge');
const { withoutReserved } = require('./environment');
const { shared } = require('./main-context');
const { Triggers } = require('./triggers');
const { sdkVariables } = require('./variables');

const RESPONSE_MILLIS = 120_000;
const LONGEST_WAIT_MILLIS = 600_000; // the server's limit

const ACCOUNT = ['url', 'queues', 'parameters', 'account', 'resetTimeout', 'sharedModules'];
const ACCOUNT_MODES = ['per-test', 'shared', 'default'];
const COUNT = ['atLeast', 'exactly', 'wait', 'settle', 'allowPending'];
const EVENT = [
  'fields',
  'attributes',
  'body',
  'bodyContains',
  'raw',
  'messageId',
  'messageGroup',
  'consumerGroup',
  'subscription',
  'after',
];
const REQUEST = ['queue', 'consumerGroup', 'topic', 'outcome', 'error', 'fault', 'after'];
const FAULT = [
  'queue',
  'consumerGroup',
  'topic',
  'error',
  'entries',
  'delay',
  'drop',
  'duplicate',
  'reorder',
  'times',
  'probability',
  'seed',
  'expiresIn',
];
const TRIGGER = [
  'batchSize',
  'batchingWindowSeconds',
  'reportBatchItemFailures',
  'filters',
  'concurrency',
  'allowLateCalls',
];
/** The options that narrow a check or a fault. Silently dropping one would match more than was meant. */
const SELECTING = [...EVENT, ...REQUEST, 'endpoint', 'atLeast', 'exactly', 'hits'];
const DURATIONS = ['wait', 'settle', 'delay', 'expiresIn', 'processingTime', 'resetTimeout', 'by'];

class CheckFailed extends Error {
  name = 'CheckFailed';
}

/** The responses that each account is waiting for. */
const unfinished = new WeakMap();
/** The triggers of each account. */
const triggersOf = new WeakMap();
/** What usePolyqueue does with each account when a test ends. */
const testEndOf = new WeakMap();

class Polyqueue {
  #headers = { 'Content-Type': 'application/json', Accept: 'application/json' };
  #timeout = process.env.POLYQUEUE_TIMEOUT || '10s';
  #resetTimeout;
  #ociDirectory;
  #isTearingDown = false;
  #closed = false;

  constructor(options) {
    const { url, queues, parameters, account, resetTimeout, sharedModules } = checked(options, ACCOUNT);
    if (![undefined, ...ACCOUNT_MODES].includes(account))
      throw new TypeError(`account must be one of ${ACCOUNT_MODES.join(', ')}, not '${account}'`);
    const isDefault = account === 'default';
    const files = [queues || []].flat().flatMap(readQueueFiles);
    if (parameters && files.length === 0) throw new TypeError('parameters has no effect without a template in queues');
    const body = { files, parameters };
    this.#connect(url ?? serverUrl());
    this.#resetTimeout = resetTimeout ?? (process.env.POLYQUEUE_RESET_TIMEOUT || '3s');
    unfinished.set(this, new Set());
    triggersOf.set(
      this,
      new Triggers({
        endpoint: this.endpoint,
        call: (...args) => this.#call(...args),
        findVariables: (name) => this.#handlerVariables(name),
        sharedModules,
      }),
    );
    testEndOf.set(this, {
      setTeardown: (on) => this.#setTeardown(on),
      finish: (verify) => this.#finishTest(verify),
    });
    const created = isDefault
      ? this.#callSync('PUT', 'accounts/default', {}, body)
      : this.#callSync('POST', 'accounts', { brief: true }, body);
    for (const name of ['account', 'region', 'accessKeyId', 'secretAccessKey', 'tenancyId']) this[name] = created[name];
    if (isDefault) this.#resetSync();
    printNotes(created.notes);
    for (const warning of unprinted(created.warnings)) console.warn(`Polyqueue warning: ${warning}`);
  }

  #connect(url) {
    if (!/^https?:\/\//.test(url) || !URL.canParse(url))
      throw new TypeError('The Polyqueue URL must look like http://localhost:9324');
    const { origin, pathname, username, password } = new URL(url);
    this.endpoint = origin + pathname.replace(/\/+$/, '');
    if (username) {
      const login = decodeURIComponent(`${username}:${password}`);
      this.#headers.Authorization = `Basic ${Buffer.from(login).toString('base64')}`;
    }
  }

  get sdkEnvironment() {
    return { ...sdkVariables(this), AWS_REGION: this.region, AWS_DEFAULT_REGION: this.region };
  }

  get aws() {
    const { endpoint, region, accessKeyId, secretAccessKey } = this;
    return { endpoint, region, credentials: { accessKeyId, secretAccessKey } };
  }

  get ociConfigFile() {
    this.#ociDirectory ??= writeOciConfig(this.#callSync('GET', `accounts/${this.account}/oci-config`));
    return join(this.#ociDirectory, 'config');
  }

  queueUrl(name) {
    return this.#address({ sqsQueue: `${name}` });
  }

  topicArn(name) {
    return this.#address({ topic: `${name}` });
  }

  environment(functionName) {
    const { variables, unresolved } = this.#findEnvironment(functionName);
    for (const [name, reason] of Object.entries(unresolved)) {
      Object.defineProperty(variables, name, {
        enumerable: false, // so that a copy leaves it out
        get() {
          throw new Error(`Cannot read ${name}: ${reason}`);
        },
      });
    }
    return Object.freeze(variables);
  }

  #findEnvironment(functionName) {
    const path = `functions/${encodeURIComponent(functionName)}/environment`;
    const found = this.#callSync('GET', path, { account: this.account });
    if (found.note) printNotes([found.note]);
    return found;
  }

  /** A variable without a value is undefined, because it must not come from the shell instead. */
  #handlerVariables(functionName) {
    const { variables, unresolved } = this.#findEnvironment(functionName);
    for (const name of Object.keys(unresolved)) variables[name] = undefined;
    return withoutReserved(variables, this);
  }

  queueId(name) {
    return this.#address({ ociQueue: `${name}` });
  }

  consumerGroupId(queue, name) {
    return this.#address({ ociQueue: `${queue}`, consumerGroup: `${name}` });
  }

  #address(names) {
    return this.#callSync('GET', 'address', { account: this.account, ...names }).address;
  }

  async expect(source, ...rest) {
    if (source === undefined) throw new TypeError('The queue is undefined');
    const [type = source?.endpoint ? 'pushed' : source?.topic ? 'published' : 'sent', options] = textAndOptions(rest);
    const query = eventQuery(source, type, checked(options, [...EVENT, ...COUNT, 'allowNearMiss']));
    return (await this.#call('GET', 'events', this.#counted(query))).events;
  }

  async expectNone(source, ...rest) {
    const [type, options] = textAndOptions(rest);
    const criteria = checked(options, [...EVENT, 'settle', 'allowPending', 'allowNearMiss']);
    await this.expect(source, type, { ...criteria, exactly: 0 });
  }

  async events(source, ...rest) {
    const [type, options] = textAndOptions(rest);
    return (await this.#call('GET', 'events', eventQuery(source, type, checked(options, EVENT)))).events;
  }

  async expectRequest(...args) {
    const [action, options] = textAndOptions(args);
    const query = requestQuery(action, checked(options, [...REQUEST, ...COUNT]));
    return (await this.#call('GET', 'requests', this.#counted(query))).requests;
  }

  async requests(...args) {
    const [action, options] = textAndOptions(args);
    return (await this.#call('GET', 'requests', requestQuery(action, checked(options, REQUEST)))).requests;
  }

  async awaitIdle(queue, options) {
    await this.#call(
      'GET',
      `queues/${encodeURIComponent(queue)}/idle`,
      this.#waiting(checked(options, ['consumerGroup', 'wait'])),
    );
  }

  async trigger(queue, handler, options) {
    const {
      batchSize,
      batchingWindowSeconds,
      reportBatchItemFailures,
      filters = [],
      concurrency = 1,
      allowLateCalls,
    } = checked(options, TRIGGER);
    if (!['function', 'string'].includes(typeof handler) && typeof handler?.load !== 'function')
      throw new TypeError(`The handler must be a function, its name or { load }, not ${kindOf(handler)}`);
    if (!Array.isArray(filters)) throw new TypeError('The filters option must be an array of patterns');
    const members = {
      BatchSize: batchSize,
      MaximumBatchingWindowInSeconds: batchingWindowSeconds,
      FunctionResponseTypes: reportBatchItemFailures ? ['ReportBatchItemFailures'] : undefined,
      FilterCriteria: filters.length > 0 ? { Filters: filters.map((Pattern) => ({ Pattern })) } : undefined,
      concurrency,
    };
    return await triggersOf.get(this).attach(queue, handler, members, allowLateCalls);
  }

  async inject(...args) {
    const [action, options] = textAndOptions(args);
    const { id } = await this.#call('POST', 'faults', {}, { action, ...checked(options, FAULT) });
    return {
      id,
      awaitHit: async (hitOptions) => {
        await this.#call('GET', `faults/${id}`, this.#waiting({ hits: 1, ...checked(hitOptions, ['hits', 'wait']) }));
      },
      remove: async () => {
        await this.#call('DELETE', `faults/${id}`);
      },
    };
  }

  async verifyFaults() {
    await this.#call('POST', 'faults/verify');
  }

  async now() {
    return new Date((await this.#call('GET', 'clock')).now);
  }

  async advance(by) {
    return await this.#call('POST', 'clock/advance', {}, checked({ by }, ['by']));
  }

  async advanceUntilDeadLettered(queue, options) {
    const body = this.#waiting({ queue, ...checked(options, ['consumerGroup', 'wait', 'processingTime']) });
    return await this.#call('POST', 'clock/advance-until-dead-lettered', {}, body);
  }

  async freeze() {
    await this.#call('POST', 'clock/freeze');
  }

  async resume() {
    await this.#call('POST', 'clock/resume');
  }

  async reset() {
    await triggersOf.get(this).beforeReset();
    const { inFlight } = await this.#call('POST', 'reset', { wait: this.#resetTimeout });
    await this.#afterReset();
    this.#verifyHandlers();
    return inFlight;
  }

  async #afterReset() {
    this.#isTearingDown = false;
    await triggersOf.get(this).afterReset();
  }

  /** While it is on, the server ends long polls, so that consumers can stop. */
  #setTeardown(on) {
    if (on === this.#isTearingDown) return;
    this.#callSync(on ? 'POST' : 'DELETE', 'teardown', { account: this.account });
    this.#isTearingDown = on;
  }

  /** Verifies the faults, reads the warnings and resets the account, all with one request. */
  async #finishTest(verify) {
    const triggers = triggersOf.get(this);
    const result = await this.#call('POST', 'finish', { verify, wait: this.#resetTimeout }).finally(() =>
      triggers.forgetThoseOfTest(),
    );
    const warnings = [...result.warnings, ...triggers.warnings];
    await this.#afterReset();
    const failures = [result.failure, triggers.takeFailures()].filter(Boolean);
    return { warnings, errors: failures.map((failure) => new CheckFailed(failure)) };
  }

  async report() {
    return (await this.#call('GET', 'report')).message;
  }

  async warnings() {
    return [...(await this.#call('GET', 'warnings')).warnings, ...triggersOf.get(this).warnings];
  }

  close() {
    if (this.#closed) return;
    triggersOf.get(this).closeListeners();
    if (this.#ociDirectory) rmSync(this.#ociDirectory, { recursive: true, force: true });
    if (this.account === 'default') this.#resetSync();
    else this.#callSync('DELETE', `accounts/${this.account}`);
    this.#closed = true;
    this.#verifyHandlers();
  }

  /** Comes last when a test ends, because a handler's work may go on during the cleanup. */
  #verifyHandlers() {
    const failures = triggersOf.get(this).takeFailures();
    if (failures) throw new CheckFailed(failures);
  }

  #resetSync() {
    this.#callSync('POST', 'reset', { account: this.account, wait: '0s' });
  }

  #waiting(query) {
    return { ...query, wait: query.wait ?? this.#timeout };
  }

  #counted(query) {
    return this.#waiting({ ...query, atLeast: query.atLeast ?? (query.exactly === undefined ? 1 : undefined) });
  }

  async #call(method, path, query, body) {
    const response = run('request', this.#request(method, path, { account: this.account, ...query }, body));
    unfinished.get(this).add(response);
    try {
      return resultOf(await response);
    } finally {
      unfinished.get(this).delete(response);
    }
  }

  #callSync(method, path, query, body) {
    return resultOf(runSync('request', this.#request(method, path, query, body)));
  }

  #request(method, path, query = {}, body = {}) {
    if (this.#closed)
      throw new Error(`Account ${this.account} has been closed. Call usePolyqueue once for each test file`);
    const parameters = Object.entries(query).filter(([, value]) => value !== undefined);
    return {
      endpoint: this.endpoint,
      path: `/_polyqueue/${path}?${new URLSearchParams(parameters)}`,
      method,
      headers: this.#headers,
      body: method === 'POST' || method === 'PUT' ? JSON.stringify(body) : undefined,
      timeout: RESPONSE_MILLIS + (query.wait || body.wait ? LONGEST_WAIT_MILLIS : 0),
    };
  }
}

/** Writes an OCI configuration file and its key into a new temporary directory, and returns that directory. */
function writeOciConfig({ profile, privateKey }) {
  const directory = mkdtempSync(join(tmpdir(), 'polyqueue-oci-'));
  const keyFile = join(directory, 'key.pem');
  const entries = Object.entries({ ...profile, key_file: keyFile }).map(([name, value]) => `${name}=${value}\n`);
  writeFileSync(keyFile, privateKey);
  writeFileSync(join(directory, 'config'), `[DEFAULT]\n${entries.join('')}`);
  return directory;
}

/** Reads a file, or the manifest and the stacks of a cdk.out directory. The server decodes the text. */
function readQueueFiles(location) {
  const read = (name) => ({ name, bytes: readFileSync(name, 'base64') });
  const path = location.href ? fileURLToPath(location.href) : location;
  const manifest = join(path, 'manifest.json');
  if (!existsSync(manifest)) return [read(path)];
  const stacks = Object.values(JSON.parse(new TextDecoder().decode(readFileSync(manifest))).artifacts ?? {})
    .filter((artifact) => artifact.type === 'aws:cloudformation:stack')
    .map((stack) => read(join(path, stack.properties.templateFile)));
  return [read(manifest), ...stacks];
}

/** Avoids console.log, which would mix with a reporter's output. */
function printNotes(notes) {
  for (const note of unprinted(notes)) process.stderr.write(`Polyqueue: ${note}\n`);
}

/** Returns the lines about templates that this process has not printed yet, and remembers them. */
function unprinted(lines) {
  shared.printed ??= new Set();
  return lines.filter((line) => !shared.printed.has(line) && shared.printed.add(line));
}

/** Waits for the calls that an account has in progress, and returns the error of the first that fails. */
async function unfinishedCalls(polyqueue) {
  try {
    (await Promise.all(unfinished.get(polyqueue))).forEach(resultOf);
  } catch (error) {
    return error;
  }
}

function resultOf({ status, text }) {
  if (status < 300) return JSON.parse(text || '{}');
  let message = text;
  try {
    message = JSON.parse(text).detail ?? text;
  } catch {
    // not JSON, so probably from a proxy
  }
  if (status === 408 || status === 409) throw new CheckFailed(message);
  throw status === 400 ? new TypeError(message) : new Error(`Polyqueue responded with ${status}: ${message}`);
}

/** Avoids instanceof, because Jest gives each file its own Object. */
function kindOf(value) {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/**
 * Refuses options that would silently weaken a check: a misspelled name, a criterion that is undefined or cannot be
 * sent to the server, or a duration without a unit.
 */
function checked(options = {}, known) {
  if (kindOf(options) !== 'Object')
    throw new TypeError(`The options must be an object with any of: ${known.join(', ')}`);
  for (const [name, value] of Object.entries(options)) {
    if (!known.includes(name)) throw new TypeError(`Unknown option ${name}. The options are: ${known.join(', ')}`);
    const kinds = ['fields', 'attributes', 'fault'].includes(name) ? ['Object'] : ['String', 'Number', 'Boolean'];
    if (SELECTING.includes(name) && !kinds.includes(kindOf(value))) {
      throw new TypeError(
        `The ${name} option cannot be ${value === undefined || value === null ? value : `of type ${kindOf(value)}`}`,
      );
    }
    if (DURATIONS.includes(name) && typeof value === 'number') {
      throw new TypeError(`The duration ${value} needs a unit, such as '${value}ms' or '${value}s'`);
    }
  }
  return options;
}

/** Splits the arguments (text?, options?). */
function textAndOptions([first, second]) {
  if (typeof first !== 'object') return [first, second];
  if (second !== undefined) throw new TypeError('All options must be in one object');
  return [undefined, first];
}

function eventQuery(source, type, { fields = {}, attributes = {}, ...others }) {
  const selected = typeof source === 'object' ? checked(source, ['queue', 'topic', 'endpoint']) : { queue: source };
  return { ...selected, type, ...others, ...prefixed('body.', fields), ...prefixed('attribute.', attributes) };
}

function prefixed(prefix, values) {
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => {
      if (value === undefined) throw new TypeError(`The expected value of ${prefix}${name} is undefined`);
      if (['RegExp', 'Function', 'AsyncFunction', 'Promise'].includes(kindOf(value)) || value?.asymmetricMatch) {
        throw new TypeError(
          `${prefix}${name} is compared on the server, so it must be a plain value, not a pattern, matcher or promise`,
        );
      }
      return [prefix + name, ['object', 'string'].includes(typeof value) ? JSON.stringify(value) : String(value)];
    }),
  );
}

function requestQuery(action, { fault, ...others }) {
  if (fault && !fault.id) throw new TypeError('The fault option must be the result of "await inject(...)"');
  return { action, ...others, fault: fault?.id };
}

module.exports = { CheckFailed, Polyqueue, testEndOf, triggersOf, unfinishedCalls };
