'use strict';
// Finds or downloads the server's jar. The clients for Java and Python do the same, and share the downloaded file.

const { spawnSync } = require('node:child_process');
const { createHash, randomUUID } = require('node:crypto');
const { createReadStream, existsSync } = require('node:fs');
const fs = require('node:fs/promises');
const { homedir } = require('node:os');
const path = require('node:path');
const { setTimeout: sleep } = require('node:timers/promises');

/** scripts/release.sh adds this file, which describes the release's jars. */
const RELEASE = path.join(__dirname, 'release.json');
const CACHE_VARIABLE = process.platform === 'win32' ? 'LOCALAPPDATA' : 'XDG_CACHE_HOME';
const DOWNLOAD_SECONDS = 900;
const SILENCE_SECONDS = 60;
const ATTEMPTS = 3;
const RETRY_SECONDS = 2;
const MAX_REDIRECTS = 10;
const PROGRESS_STEPS = 10;
/** The same three patterns as in the server's JavaOptions. */
const VARIABLE = /^(JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS)$/i;
const OPTION = /(?:[^\s"']+|"[^"]*"|'[^']*')+/g;
const AGENT = /^-(agentlib:|agentpath:|javaagent:|Xrun|Dcom[.]sun[.]management)/;

/** Copies the variables without Java agents, such as a debugger, whose ports another JVM may be using. */
function withoutAgents(env) {
  const copy = { ...env };
  for (const name of Object.keys(env).filter((name) => VARIABLE.test(name))) {
    const options = env[name]?.match(OPTION) ?? [];
    copy[name] = options.filter((option) => !AGENT.test(option.replace(/["']/g, ''))).join(' ');
  }
  return copy;
}

/**
 * Resolves to POLYQUEUE_JAR, or else to the jar of this package's release, which is downloaded once. A package that was
 * built from a checkout has no release, and uses the jar that scripts/install.sh has installed.
 */
async function findJar(java, env, notify) {
  if (env.POLYQUEUE_JAR) return existing(env.POLYQUEUE_JAR, 'Correct POLYQUEUE_JAR, or unset it');
  const caches = env[CACHE_VARIABLE] || path.join(homedir(), '.cache');
  const cache = path.join(caches, 'polyqueue');
  if (!existsSync(RELEASE)) {
    await requireOwned(cache, path.join(cache, 'polyqueue.jar'));
    return existing(
      path.join(cache, 'polyqueue.jar'),
      'Run scripts/install.sh in a Polyqueue checkout, or set POLYQUEUE_JAR, POLYQUEUE_IMAGE or POLYQUEUE_URL',
    );
  }
  const release = JSON.parse(await fs.readFile(RELEASE, 'utf8'));
  const platform = platformOf(java, env);
  const jar = release.jars[platform];
  if (!jar) throw new Error(`There is no Polyqueue server jar for ${platform}. Set POLYQUEUE_IMAGE or POLYQUEUE_URL`);
  if (env.POLYQUEUE_DOWNLOAD_URL?.includes('@')) {
    // Notices and errors show the URL. Parsing it would miss a password that contains a slash
    throw new Error(
      'POLYQUEUE_DOWNLOAD_URL must not contain a user name or password. If its path contains an @, encode it as %40',
    );
  }
  const base = (env.POLYQUEUE_DOWNLOAD_URL || release.url).replace(/\/+$/, '');
  return download({ url: `${base}/${jar.path}`, size: jar.size, sha256: jar.sha256 }, path.join(cache, 'entries'), {
    env,
    notify,
  });
}

function existing(jar, advice) {
  if (!existsSync(jar)) throw new Error(`Cannot find the Polyqueue server jar at ${jar}. ${advice}`);
  return jar;
}

/** The owner of a jar or of its directory decides what code runs, even after its checksum has been verified. */
async function requireOwned(...files) {
  if (process.platform === 'win32') return; // the user's profile is private
  for (const file of files) {
    const stats = await fs.stat(file).catch(() => undefined);
    if (stats && stats.uid !== process.geteuid()) {
      throw new Error(
        `${file} belongs to another user, so Polyqueue will not use it.` +
          ' Set XDG_CACHE_HOME to a directory of your own, or POLYQUEUE_JAR to a jar that you trust',
      );
    }
  }
}

/** Asks Java, because Node may be built for another processor, as under Rosetta. */
function platformOf(java, env) {
  const options = { env: withoutAgents(env), encoding: 'utf8', timeout: 60_000, windowsHide: true };
  const { stderr } = spawnSync(java, ['-XshowSettings:properties', '-version'], options);
  const [system, processor] = [/os\.name = (\S+)/, /os\.arch = (\S+)/].map((setting) => stderr?.match(setting)?.[1]);
  if (!system || !processor) throw new Error(`Cannot run ${java}. Install Java 25 or later, or set POLYQUEUE_URL`);
  return `${system.toLowerCase()}-${processor.replace('x86_64', 'amd64').replace('aarch64', 'arm64')}`;
}

async function download({ url, size, sha256 }, directory, options) {
  const jar = path.join(directory, url.split('/').pop());
  // One by one, so that root creates nothing in another user's cache
  for (const level of [path.dirname(directory), directory]) {
    await fs.mkdir(level, { recursive: true }).catch(() => {});
    await requireOwned(level);
  }
  await requireOwned(jar);
  if ((await checksum(jar)) === sha256) {
    await fs.utimes(jar, new Date(), new Date()).catch(() => {}); // the server removes what is unused for 30 days
    return jar;
  }
  try {
    await fs.access(directory, fs.constants.W_OK);
  } catch {
    // A user in a container often has no home directory
    throw new Error(
      `Cannot write to ${directory}. Set ${CACHE_VARIABLE} to a writable directory,` +
        ` or POLYQUEUE_JAR to a copy of ${url}`,
    );
  }
  options.notify(`Polyqueue is downloading its server (${Math.floor(size / 1e6)} MB) from ${url}`);
  const { downloadSeconds = DOWNLOAD_SECONDS, retrySeconds = RETRY_SECONDS } = options;
  const deadline = new AbortController();
  const timer = setTimeout(
    () => deadline.abort(new Error(`the download took more than ${downloadSeconds} s`)),
    downloadSeconds * 1000,
  );
  try {
    for (let attempt = 1; ; attempt++) {
      try {
        await replace(jar, sha256, chunks(url, size, deadline.signal, options));
        return jar;
      } catch (error) {
        // Another run may have succeeded meanwhile, and Windows cannot replace a jar that is running
        if ((await checksum(jar)) === sha256) return jar;
        const problem = error.message || error.code;
        if (attempt === ATTEMPTS || deadline.signal.aborted) {
          throw new Error(
            `Cannot download ${url} to ${directory}: ${problem}.` +
              ' Set POLYQUEUE_DOWNLOAD_URL to a mirror, or POLYQUEUE_JAR to a copy of that file',
          );
        }
        options.notify(`Polyqueue is retrying the download after an error: ${problem}`);
        await sleep(retrySeconds * 1000);
      }
    }
  } finally {
    clearTimeout(timer);
  }
}

/** Writes a temporary file and renames it, because other runs may be doing the same. */
async function replace(jar, sha256, content) {
  const incomplete = path.join(path.dirname(jar), `polyqueue-${randomUUID()}.part`);
  try {
    await fs.writeFile(incomplete, content);
    if ((await checksum(incomplete)) !== sha256) throw new Error(`the file's SHA-256 checksum is not ${sha256}`);
    await fs.rename(incomplete, jar);
  } finally {
    await fs.unlink(incomplete).catch(() => {});
  }
}

async function* chunks(url, size, deadline, { env, notify, silenceSeconds = SILENCE_SECONDS }) {
  deadline.throwIfAborted();
  const abort = new AbortController();
  deadline.addEventListener('abort', () => abort.abort(deadline.reason));
  const silence = setTimeout(
    () => abort.abort(new Error(`no data arrived for ${silenceSeconds} s`)),
    silenceSeconds * 1000,
  );
  let received = 0;
  let shownSteps = 0;
  try {
    for await (const chunk of await get(new URL(url), env, abort.signal)) {
      silence.refresh();
      received += chunk.length;
      if (received > size) throw new Error(`the file is larger than ${size} bytes`);
      yield chunk;
      const steps = Math.floor((received * PROGRESS_STEPS) / size);
      if (steps > shownSteps) notify(`Polyqueue has downloaded ${Math.floor((received * 100) / size)}%`);
      shownSteps = steps;
    }
  } catch (error) {
    throw abort.signal.reason ?? error;
  } finally {
    clearTimeout(silence);
  }
}

/** Avoids fetch, which uses a proxy only if Node was started with an option. */
async function get(url, env, signal, redirects = 0) {
  const http = require(url.protocol === 'https:' ? 'node:https' : 'node:http');
  const agent = new http.Agent({ proxyEnv: env });
  const response = await new Promise((resolve, reject) => {
    signal.addEventListener('abort', reject); // a request ignores the signal while a proxy is connecting it
    http.get(url, { agent, signal }, resolve).on('error', reject);
  });
  const { statusCode, headers } = response;
  if (statusCode === 200) return response;
  response.destroy();
  if (!headers.location || redirects === MAX_REDIRECTS) throw new Error(`HTTP status ${statusCode}`);
  return get(new URL(headers.location, url), env, signal, redirects + 1);
}

/** Resolves to undefined if the file cannot be read. */
async function checksum(file) {
  const hash = createHash('sha256');
  try {
    for await (const chunk of createReadStream(file)) hash.update(chunk);
  } catch {
    return undefined;
  }
  return hash.digest('hex');
}

module.exports = { findJar, withoutAgents, download, DOWNLOAD_SECONDS };
