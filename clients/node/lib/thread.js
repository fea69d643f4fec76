'use strict';
// The worker thread behind bridge.js.

const { parentPort } = require('node:worker_threads');
const { startServer } = require('./server');

/** A promise of the server. A rejection is kept too, so that later test files fail at once. */
let server;

/** Far below any server's or proxy's limit, so that none closes a connection just as a request is sent on it. */
const MAX_IDLE_MILLIS = 2000;
/** By module. They keep their connections, because the server checks who owns each new one. */
const agents = new Map();

const tasks = {
  async start(env) {
    server ??= startServer(env);
    return (await server).url;
  },

  async stop() {
    await (await server).stop();
  },

  /** Avoids fetch, which gives up on a response after five minutes. */
  request({ endpoint, path, method, headers, body, timeout }) {
    return new Promise((resolve, reject) => {
      const fail = ({ message, code }) =>
        reject(
          new Error(
            `Cannot reach Polyqueue at ${endpoint} (${message || code}). Start the server, or unset POLYQUEUE_URL`,
          ),
        );
      const http = require(endpoint.startsWith('https:') ? 'node:https' : 'node:http');
      const agent = agents.getOrInsertComputed(
        http,
        () => new http.Agent({ keepAlive: true, timeout: MAX_IDLE_MILLIS }),
      );
      const options = { method, headers, agent, signal: AbortSignal.timeout(timeout) };
      const request = http.request(endpoint + path, options, (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (chunk) => (text += chunk));
        response.on('error', fail).on('end', () => resolve({ status: response.statusCode, text }));
      });
      request.on('error', fail).end(body);
    });
  },
};

parentPort.on('message', async ({ task, argument, done, port }) => {
  try {
    port.postMessage({ result: await tasks[task](argument) });
  } catch (error) {
    port.postMessage({ error: error.message });
  }
  if (done) {
    Atomics.store(done, 0, 1);
    Atomics.notify(done, 0);
  }
});
