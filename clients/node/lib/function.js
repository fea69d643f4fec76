'use strict';
// Loads and runs a handler as Lambda's runtime would, and warns about what works here but not there.

const { randomUUID } = require('node:crypto');
const { existsSync, realpathSync } = require('node:fs');
const path = require('node:path');
const { performance } = require('node:perf_hooks'); // fake timers replace only the global one
const { clearTimeout, setTimeout } = require('node:timers');
const { watchRequests } = require('./hosts');
const { ProjectCopy, importWithRunner } = require('./modules');
const { turns } = require('./turns');

/** Without a template. After this time, the server counts an invocation as failed. */
const TIMEOUT_SECONDS = 900;
/** Shorter than a test's default timeout, whose message would say less. */
const LOAD_SECONDS = 45;
/** Enough to see which module was loading when a library threw an error. Node's default is 10. */
const LOAD_FRAMES = 100;
const CALLBACK_PARAMETERS = 3;
const EXTENSIONS = ['.js', '.mjs', '.cjs', '.ts', '.mts', '.cts'];

/** The handlers that loaders have returned. One that comes twice is not from a new copy of its module. */
const fromLoaders = new WeakSet();

class LambdaFunction {
  #turn;
  #arn;
  #timeout;
  #server;
  #listed;
  #warn;
  #onLateCall;
  #handler;
  #running = 0;

  /** The first argument is the server's description of the trigger. `server` is that server's host and port. */
  constructor(
    { functionName, functionArn, timeoutSeconds },
    { owner, variables, server, warn, onLateCall, listed = [] },
  ) {
    this.#turn = { owner, name: functionName, variables };
    this.#arn = functionArn;
    this.#timeout = timeoutSeconds ?? TIMEOUT_SECONDS;
    this.#server = server;
    this.#listed = listed;
    this.#warn = (text) => warn(`The function ${functionName} ${text}`);
    this.#onLateCall = onLateCall;
  }

  /** Takes a function, its name, or a loader. */
  async load(handler, seconds = LOAD_SECONDS) {
    this.#handler = typeof handler === 'function' ? handler : await this.#loadCopy(handler, seconds);
    return this;
  }

  async #loadCopy(handler, seconds) {
    this.#turn.modules = await ProjectCopy.create(this.#listed);
    const load = () => (typeof handler === 'string' ? loadByName(handler) : runLoader(handler));
    return await turns.take(this.#turn, async () => {
      let timer;
      const { stackTraceLimit } = Error;
      Error.stackTraceLimit = Math.max(stackTraceLimit, LOAD_FRAMES);
      try {
        return await new Promise((resolve, reject) => {
          const giveUp = () => reject(new Error(`The function ${this.#turn.name} did not load within ${seconds} s`));
          timer = setTimeout(giveUp, seconds * 1000).unref();
          this.#turn.modules.verify().then(load).then(resolve, reject);
        });
      } catch (error) {
        const advice = this.#turn.modules.explain(error, true);
        if (advice) append(error, `The function ${this.#turn.name} ${advice}`);
        throw error;
      } finally {
        clearTimeout(timer);
        Error.stackTraceLimit = stackTraceLimit;
      }
    });
  }

  invoke(event) {
    return turns.take(this.#turn, async () => {
      const context = createContext(this.#turn.name, this.#arn, this.#timeout);
      const overdue = () =>
        this.#warn(`ran longer than its Timeout of ${this.#timeout} s. AWS would stop it and retry the event`);
      const timer = setTimeout(overdue, this.#timeout * 1000).unref(); // the handler may never return
      this.#running++;
      try {
        this.#turn.modules?.refuseSecondCopies();
        return await this.#call(event, context);
      } catch (error) {
        const advice = this.#turn.modules?.explain(error, false);
        if (advice) this.#warn(advice);
        throw error;
      } finally {
        this.#running--;
        clearTimeout(timer);
        if (context.getRemainingTimeInMillis() === 0) overdue(); // no timer fires while a handler blocks
      }
    });
  }

  #call(event, context) {
    let isAsync = false;
    let calledBack = false;
    // Without a promise, Lambda waits for the event loop to empty. And a later invocation thaws what was frozen
    const onRequest = (host) => {
      if (host === this.#server && isAsync && this.#running === 0)
        this.#onLateCall(
          `The function ${this.#turn.name} called Polyqueue after its handler had returned.` +
            ' AWS would freeze that work. Await every promise, and note that forEach does not',
        );
    };
    return new Promise((resolve, reject) => {
      const callback = (error, result) => {
        calledBack = true;
        if (error === undefined || error === null) resolve(result);
        else reject(error);
      };
      const returned = watchRequests(onRequest, this.#handler, event, context, callback);
      isAsync = typeof returned?.then === 'function';
      if (isAsync) {
        returned.then(resolve, reject);
      } else if (!calledBack && returned?.batchItemFailures !== undefined) {
        this.#warn(
          'returned batchItemFailures in a plain object. Like AWS, Polyqueue ignores that result, and deletes the' +
            ' failed messages. Make the handler async',
        );
        resolve(null);
      } else if (this.#handler.length < CALLBACK_PARAMETERS) {
        resolve(null); // Lambda takes a result only from a promise or the callback
      }
    });
  }
}

/** Some runners print an error's message, and others its stack. Either may be read-only. */
function append(error, line) {
  Reflect.set(
    error,
    'stack',
    error.stack.replace(/\n +at /, (frame) => `\n${line}${frame}`),
  );
  Reflect.set(error, 'message', `${error.message}\n${line}`);
}

/** Takes a name such as 'src/orders.handler'. */
async function loadByName(handler) {
  const suffix = path.extname(handler);
  const stem = path.resolve(handler.slice(0, handler.length - suffix.length));
  const file = suffix && EXTENSIONS.map((extension) => stem + extension).find((each) => existsSync(each));
  if (!file)
    throw new TypeError(
      `Cannot find the module of the handler '${handler}' in ${process.cwd()}. Write it as 'directory/module.export'`,
    );
  const exported = await importWithRunner(realpathSync(file));
  const name = suffix.slice(1);
  const found = exported[name] ?? exported.default?.[name];
  if (typeof found !== 'function') throw new TypeError(`${file} exports no function named ${name}`);
  return found;
}

async function runLoader(loader) {
  const handler = await loader.load();
  const example = "{ load: async () => (await import('./app.js')).handler }";
  if (typeof handler !== 'function') throw new TypeError(`The loader must return the handler, as in ${example}`);
  if (fromLoaders.has(handler))
    throw new TypeError(
      `The loader returned a handler that was already loaded. Import it inside, as in ${example}.` +
        ' If its module is in sharedModules, give its name or pass it as a function',
    );
  fromLoaders.add(handler);
  return handler;
}

function createContext(functionName, functionArn, timeoutSeconds) {
  const awsRequestId = randomUUID();
  const deadline = performance.now() + timeoutSeconds * 1000;
  return {
    awsRequestId,
    functionName,
    functionVersion: '$LATEST',
    invokedFunctionArn: functionArn,
    memoryLimitInMB: '128',
    logGroupName: `/aws/lambda/${functionName}`,
    logStreamName: `[$LATEST]${awsRequestId}`,
    callbackWaitsForEmptyEventLoop: true,
    getRemainingTimeInMillis: () => Math.max(0, Math.round(deadline - performance.now())),
  };
}

module.exports = { LambdaFunction };
