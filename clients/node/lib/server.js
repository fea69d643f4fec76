'use strict';

const { execFileSync, spawn } = require('node:child_process');
const { randomUUID } = require('node:crypto');
const { existsSync, writeSync } = require('node:fs');
const { homedir } = require('node:os');
const path = require('node:path');
const { createInterface } = require('node:readline');

const START_SECONDS = 300;
const STOP_SECONDS = 30;
const QUOTED_LINES = 50;
const READY = 'POLYQUEUE_URL=';
const NOTICE = 'POLYQUEUE_NOTICE=';
const CONTAINER_PORT = '9324';
const WINDOWS = process.platform === 'win32';

/**
 * Starts a container from POLYQUEUE_IMAGE, or else leases a server from POLYQUEUE_JAR or the installed jar. Either
 * child process exits when its standard input is closed, which also happens if this process is killed. The jar usually
 * keeps its server for the next run.
 */
async function startServer(env) {
  const image = env.POLYQUEUE_IMAGE;
  const container = `polyqueue-${randomUUID()}`;
  const [program, ...args] = image ? containerCommand(image, container) : jarCommand(env);
  if (image) notify(`Polyqueue is starting a container of ${image}`);
  // Detached, so that it can clean up when the whole process group of the tests is killed
  const child = spawn(program, args, { env, detached: true, windowsHide: true });
  const ended = new Promise((resolve) => child.once('exit', resolve).once('error', resolve));
  child.stdin.on('error', () => {}); // it has ended already

  async function stop() {
    child.stdin.end();
    const deadline = setTimeout(() => child.kill('SIGKILL'), STOP_SECONDS * 1000);
    await ended;
    clearTimeout(deadline);
  }

  try {
    const url = await awaitUrl(child, image ? 'Docker' : 'Java 17 or later');
    if (!image) return { url, stop };
    const mapping = execFileSync('docker', ['port', container, CONTAINER_PORT], { env, encoding: 'utf8', timeout: 30_000 });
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
    child.on('error', () => reject(new Error(`Cannot run ${child.spawnfile}. Polyqueue needs ${needed}, or POLYQUEUE_URL`)));
    child.on('close', () => fail('ended before it was ready'));
    deadline = setTimeout(() => {
      child.kill();
      fail(`was not ready within ${START_SECONDS} s`);
    }, START_SECONDS * 1000);
  }).finally(() => clearTimeout(deadline));
}

function jarCommand(env) {
  const cache = (WINDOWS ? env.LOCALAPPDATA : env.XDG_CACHE_HOME) || path.join(homedir(), '.cache');
  const jar = env.POLYQUEUE_JAR || path.join(cache, 'polyqueue', 'polyqueue.jar');
  if (!existsSync(jar)) {
    throw new Error(
      `There is no Polyqueue server at ${jar}. Run scripts/install.sh in a checkout of Polyqueue,` +
        ' or set POLYQUEUE_JAR, POLYQUEUE_IMAGE or POLYQUEUE_URL',
    );
  }
  const java = env.JAVA_HOME ? path.join(env.JAVA_HOME, 'bin', 'java') : 'java';
  return [java, '-XX:TieredStopAtLevel=1', '-jar', jar, 'lease'];
}

function containerCommand(image, name) {
  return [
    ...['docker', 'run', '--rm', '--interactive', '--name', name, '--publish', `127.0.0.1::${CONTAINER_PORT}`],
    ...['--env', 'POLYQUEUE_DATA_DIR'], // without a value, which unsets that of the image
    image,
    ...['--polyqueue.ephemeral=true', '--server.address=0.0.0.0', `--polyqueue.port=${CONTAINER_PORT}`],
  ];
}

module.exports = { startServer, START_SECONDS };
