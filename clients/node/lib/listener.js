'use strict';
// Lets the server invoke a function of the test as Lambda would, by the Invoke API. Unlike the requests of bridge.js,
// this runs in the test's thread, where the handler lives. So no synchronous call may wait for an invocation.

const { randomUUID } = require('node:crypto');
const { once } = require('node:events');
const { createServer } = require('node:http');
const { inspect } = require('node:util');

class Listener {
  /** Secret, because any web page can post to this port. */
  #path = `/${randomUUID()}/invocations`;
  #server = createServer((request, response) => this.#answer(request, response));
  #invoke;

  /** invoke takes an event, and resolves to the handler's result. */
  constructor(invoke) {
    this.#invoke = invoke;
    this.#server.on('connection', (socket) => socket.unref()); // a handler that hangs must not keep the process alive
  }

  /** Resolves to the URL. */
  async listen() {
    await once(this.#server.listen({ port: 0, host: '127.0.0.1', exclusive: true }), 'listening');
    return `http://127.0.0.1:${this.#server.address().port}${this.#path}`;
  }

  keepProcessAlive(keep) {
    if (keep) this.#server.ref();
    else this.#server.unref();
  }

  /** Invocations that are running still get their answers. */
  close() {
    this.#server.close();
  }

  #answer(request, response) {
    const send = (status, body, headers) => response.writeHead(status, { Connection: 'close', ...headers }).end(body);
    if (request.method !== 'POST' || request.url !== this.#path) return send(404);
    let event = '';
    request.setEncoding('utf8').on('data', (chunk) => (event += chunk));
    request.on('end', async () => {
      if (request.headers['x-amz-invocation-type'] === 'DryRun') return send(204);
      const json = { 'Content-Type': 'application/json' };
      try {
        const result = await this.#invoke(JSON.parse(event));
        send(200, JSON.stringify(result) ?? 'null', json);
      } catch (error) {
        const failure = describe(error);
        // Jest fails a file that logs after its end
        if (this.#server.listening)
          console.warn(`The Lambda handler failed: ${failure.stackTrace.join('\n') || failure.errorMessage}`);
        send(200, JSON.stringify(failure), { ...json, 'X-Amz-Function-Error': 'Unhandled' });
      }
    });
  }
}

/** Avoids instanceof, because Jest gives each file its own Error. Any value can be thrown, even undefined. */
function describe(error) {
  if (typeof error?.name === 'string' && typeof error.message === 'string') {
    return {
      errorType: error.name,
      errorMessage: error.message,
      stackTrace: typeof error.stack === 'string' ? error.stack.split('\n') : [],
    };
  }
  return { errorType: typeof error, errorMessage: typeof error === 'string' ? error : inspect(error), stackTrace: [] };
}

module.exports = { Listener };
