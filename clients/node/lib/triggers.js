'use strict';

const { URL } = require('node:url');
const { LambdaFunction } = require('./function');
const { Listener } = require('./listener');
const { listedPaths } = require('./project');
const { turns } = require('./turns');

/** The handlers that are attached to the queues of an account, and how long each lasts. */
class Triggers {
  #call;
  #server;
  #findVariables;
  #listed;
  #live = new Set();
  #warnings = new Set();
  #failures = new Set();
  #closed = false;
  /** Stays true for createAccount, which knows no tests. */
  #inTest = true;

  /**
   * call(method, path, query, body) sends a request to the account's test tools, and findVariables(name) returns the
   * variables for the handler of a template's function.
   */
  constructor({ endpoint, call, findVariables, sharedModules }) {
    this.#listed = listedPaths(sharedModules);
    this.#server = new URL(endpoint).host;
    this.#call = call;
    this.#findVariables = findVariables;
  }

  /** What the handlers have done since the last reset that would fail on AWS. */
  get warnings() {
    return [...this.#warnings];
  }

  /** Returns why the test must fail because of a handler, or an empty string. Each failure is returned once. */
  takeFailures() {
    const text = [...this.#failures].join('\n');
    this.#failures.clear();
    return text;
  }

  /** Between tests, listeners let the process exit, because that is how a file ends under node:test. */
  setInTest(inTest) {
    this.#inTest = inTest;
    for (const { listener } of this.#live) listener.keepProcessAlive(inTest);
  }

  async attach(queue, handler, members, allowLateCalls) {
    // The first event can arrive before the handler is loaded
    const listener = new Listener(async (event) => await (await loaded).invoke(event));
    const url = listener.listen();
    const post = async () =>
      await this.#call('POST', `queues/${encodeURIComponent(queue)}/triggers`, {}, { endpoint: await url, ...members });
    const trigger = { listener, post, attached: post(), outlivesTests: !this.#inTest, warned: new Set() };
    this.#live.add(trigger);
    const loaded = trigger.attached.then((attached) =>
      new LambdaFunction(attached, {
        owner: this,
        variables: attached.timeoutSeconds ? this.#findVariables(queue) : {}, // only a template's function has one
        listed: this.#listed,
        server: this.#server,
        warn: (warning) => this.#warn(trigger, warning),
        onLateCall: (text) => (allowLateCalls || this.#closed ? this.#warn(trigger, text) : this.#fail(trigger, text)),
      }).load(handler),
    );
    try {
      await loaded;
    } catch (error) {
      await this.#stop(trigger).catch(() => {}); // fails again if the trigger was never attached
      throw error;
    }
    listener.keepProcessAlive(this.#inTest);
    return { stop: () => this.#stop(trigger) };
  }

  /** Prints a warning that comes too late for its test. Avoids console.warn, which Jest refuses after a file. */
  #warn(trigger, warning) {
    if (this.#live.has(trigger)) this.#warnings.add(warning);
    else if (!trigger.warned.has(warning)) process.stderr.write(`Polyqueue warning: ${warning}\n`);
    trigger.warned.add(warning);
  }

  /** Work that outlasts its test fails a later one, unless it has failed its own. */
  #fail(trigger, cause) {
    const failure = `${cause}. If that is intended, set the trigger's allowLateCalls option`;
    if (this.#live.has(trigger)) this.#failures.add(failure);
    else if (!trigger.warned.has(cause)) this.#failures.add(`${failure}. An earlier test may have attached it`);
    trigger.warned.add(cause);
  }

  async #stop(trigger) {
    if (!this.#live.delete(trigger)) return;
    try {
      await this.#call('DELETE', `triggers/${(await trigger.attached).id}`);
    } finally {
      trigger.listener.close();
    }
  }

  async beforeReset() {
    await Promise.all(
      [...this.#live].filter(({ outlivesTests }) => !outlivesTests).map((trigger) => this.#stop(trigger)),
    );
  }

  /** Ends the test's triggers after the server has removed them. */
  forgetThoseOfTest() {
    for (const trigger of this.#live) {
      if (!trigger.outlivesTests && this.#live.delete(trigger)) trigger.listener.close();
    }
  }

  /** Attaches those again that outlive a test, because a reset removes all triggers from the server. */
  async afterReset() {
    turns.end(this);
    this.#warnings.clear();
    await Promise.all(
      [...this.#live]
        .filter(({ outlivesTests }) => outlivesTests)
        .map((trigger) => (trigger.attached = trigger.post())),
    );
  }

  /** For the end of the account, which removes the triggers from the server. */
  closeListeners() {
    for (const { listener } of this.#live) listener.close();
    this.#live.clear();
    this.#closed = true;
    turns.end(this);
  }
}

module.exports = { Triggers };
