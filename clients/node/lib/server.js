'use strict';

const { execFileSync, spawn } = require('node:child_process');
const { randomUUID } = require('node:crypto');
const { writeSync } = require('node:fs');
const path = require('node:path');
const { createInterface } = require('node:readline');
const { findJar, withoutAgents } = require('./jar');
const { chosenSettings } = require('./settings');

const START_SECONDS = 300;
const STOP_SECONDS = 30;
const QUOTED_LINES = 50;
const READY = 'POLYQUEUE_URL=';
const NOTICE = 'POLYQUEUE_NOTICE=';
const CONTAINER_PORT = '9324';

/**
 * Starts a container from POLYQUEUE_IMAGE, or else leases a server from the jar that findJar provides. Either
 * child process exits when its standard input is closed, which also happens if this process is killed. The jar usually
 * keeps its server for the next run.
 */
async function startServer(env) {
  const image = env.POLYQUEUE_IMAGE;
  const container = `polyqueue-${randomUUID()}`;
  const [program, ...args] = image ? containerCommand(image, container, env) : await jarCommand(env);
  if (image) notify(`Polyqueue is starting a container from ${image}`);
  // Detached, so that it can clean up when the whole process group of the tests is killed
  const child = spawn(program, args, { env: withoutAgents(env), detached: true, windowsHide: true });
  const ended = new Promise((resolve) => child.once('exit', resolve).once('error', resolve));
  child.stdin.on('error', () => {}); // it has ended already

  async function stop() {
    child.stdin.end();
    const deadline = setTimeout(() => child.kill('SIGKILL'), STOP_SECONDS * 1000);
    await ended;
    clearTimeout(deadline);
  }

  try {
    const url = await awaitUrl(child, image ? 'Docker' : 'Java 25 or later');
    if (!image) return { url, stop };
    const mapping = execFileSync('docker', ['port', container, CONTAINER_PORT], {
      env,
      encoding: 'utf8',
      timeout: 30_000,
    });
    return { url: `http://${mapping.split(/\s/)[0]}`, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Avoids console, whose output passes through the main thread, which is blocked until the server is ready. */
function notify(line) {
  try {
    writeSync(2, `${line}\n`);
  } catch {
    // a full or closed pipe must not fail the tests
  }
}

function awaitUrl(child, needed) {
  const output = [];
  let deadline;
  return new Promise((resolve, reject) => {
    const fail = (problem) => reject(new Error(`Polyqueue ${problem}. Its output:\n${output.join('\n')}`));
    for (const input of [child.stdout, child.stderr]) {
      createInterface({ input }).on('line', (line) => {
        if (output.push(line) > QUOTED_LINES) output.shift();
        if (line.startsWith(READY)) resolve(line.slice(READY.length).trim());
        if (line.startsWith(NOTICE)) notify(line.slice(NOTICE.length));
      });
    }
    child.on('error', () =>
      reject(new Error(`Cannot run ${child.spawnfile}. Install ${needed}, or set POLYQUEUE_URL`)),
    );
    child.on('close', () => fail('exited before it was ready'));
    deadline = setTimeout(() => {
      child.kill();
      fail(`was not ready within ${START_SECONDS} s`);
    }, START_SECONDS * 1000);
  }).finally(() => clearTimeout(deadline));
}

async function jarCommand(env) {
  const java = env.JAVA_HOME ? path.join(env.JAVA_HOME, 'bin', 'java') : 'java';
  const jar = await findJar(java, env, notify);
  return [java, '-XX:TieredStopAtLevel=1', '-jar', jar, 'lease'];
}

function containerCommand(image, name, env) {
  return [
    ...['docker', 'run', '--rm', '--interactive', '--name', name, '--publish', `127.0.0.1::${CONTAINER_PORT}`],
    ...['--env', 'POLYQUEUE_DATA_DIR'], // without a value, which unsets that of the image
    ...chosenSettings({ POLYQUEUE_AWS_LENIENT: 'false', ...env }).map((setting) => `--env=${setting}`), // the image is lenient
    image,
    '-XX:TieredStopAtLevel=1',
    ...['--polyqueue.ephemeral=true', '--server.address=0.0.0.0', `--polyqueue.port=${CONTAINER_PORT}`],
  ];
}

module.exports = { startServer, START_SECONDS };
