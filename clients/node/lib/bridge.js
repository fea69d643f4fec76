'use strict';
// All input and output happens in a worker thread. So usePolyqueue can be synchronous, which sets the variables before the
// application is loaded and outside any timeout, and neither fake timers nor mocks of HTTP affect the test tools.

const path = require('node:path');
const { MessageChannel, Worker, receiveMessageOnPort } = require('node:worker_threads');
const { shared, mainProcess } = require('./main-context');
const { START_SECONDS } = require('./server');

/** Each task has a shorter deadline of its own. This one is for a thread that has died. */
const THREAD_DEADLINE_MILLIS = (START_SECONDS + 60) * 1000;

function post(task, argument, done) {
  if (!shared.thread) {
    shared.thread = new Worker(path.join(__dirname, 'thread.js'), { execArgv: [] });
    shared.thread.unref();
  }
  const { port1, port2 } = new MessageChannel();
  shared.thread.postMessage({ task, argument, done, port: port2 }, [port2]);
  return port1;
}

function unwrap({ result, error }) {
  if (error) throw new Error(error);
  return result;
}

/** Runs a task of thread.js. */
async function run(task, argument) {
  const port = post(task, argument);
  try {
    return unwrap(await new Promise((resolve) => port.once('message', resolve)));
  } finally {
    port.close();
  }
}

/** Runs a task of thread.js, and blocks until it has ended. */
function runSync(task, argument) {
  const done = new Int32Array(new SharedArrayBuffer(4));
  const port = post(task, argument, done);
  try {
    Atomics.wait(done, 0, 0, THREAD_DEADLINE_MILLIS);
    return unwrap(receiveMessageOnPort(port)?.message ?? { error: `The thread of polyqueue-test has not answered "${task}"` });
  } finally {
    port.close();
  }
}

/** Returns POLYQUEUE_URL, or else the URL of a server that is started once for this process. */
function serverUrl() {
  if (process.env.POLYQUEUE_URL) return process.env.POLYQUEUE_URL;
  const url = runSync('start', { ...process.env });
  // Runners kill a worker process that is slow to exit, and complain. Its server then stops by itself a moment later
  if (!shared.stopsAtExit && !mainProcess.send) {
    shared.stopsAtExit = true;
    mainProcess.on('exit', () => runSync('stop'));
  }
  return url;
}

module.exports = { run, runSync, serverUrl };
