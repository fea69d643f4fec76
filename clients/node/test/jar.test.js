// The download of a release's jar. scripts/release.sh tries it with the real files.
const assert = require('node:assert');
const { createHash, randomBytes } = require('node:crypto');
const { once } = require('node:events');
const fs = require('node:fs');
const http = require('node:http');
const path = require('node:path');
const { test } = require('node:test');
const { createProject } = require('./support');

const JAR = randomBytes(300_000);
const DESCRIPTION = { path: 'v1/server.jar', size: JAR.length, sha256: createHash('sha256').update(JAR).digest('hex') };

/** The part of the path before the version says how to answer. */
const ANSWERS = {
  releases: (response) => response.writeHead(302, { location: '/mirror/v1/server.jar' }).end(),
  mirror: (response) => response.end(JAR),
  altered: (response) => response.end(Buffer.alloc(JAR.length)),
  larger: (response) => response.end(Buffer.alloc(JAR.length + 1)),
  missing: (response) => response.writeHead(404).end(),
  flaky: (response, count) => [ANSWERS.missing, ANSWERS.altered, ANSWERS.mirror][count - 1](response),
  silent: () => {},
  stalled: (response) => response.write(JAR.subarray(0, 1000)),
};

/** Installs the package as a release that has a jar for a Mac, and starts its download page. */
async function createRelease(t, java = "printf '    os.arch = aarch64\\n    os.name = Mac OS X\\n' >&2") {
  const requests = [];
  const notices = [];
  const site = http.createServer((request, response) => {
    if (!request.url.endsWith('.jar')) return ANSWERS.missing(response); // meant for the port's previous owner
    requests.push(request.url);
    ANSWERS[request.url.split('/').at(-3)](response, requests.length);
  });
  await once(site.listen(0, '127.0.0.1'), 'listening');
  t.after(() => site.close().closeAllConnections());
  const url = `http://127.0.0.1:${site.address().port}`;
  const { directory } = createProject(t, {
    java: `#!/bin/sh\n${java}`,
    'node_modules/polyqueue-test/lib/release.json': JSON.stringify({
      url: `${url}/releases`,
      jars: { 'mac-arm64': DESCRIPTION },
    }),
  });
  const { findJar, download } = require(path.join(directory, 'node_modules/polyqueue-test/lib/jar.js'));
  const find = (env) =>
    findJar(path.join(directory, 'java'), { XDG_CACHE_HOME: directory, ...env }, (line) => notices.push(line));
  return { url, requests, notices, find, download, entries: path.join(directory, 'polyqueue', 'entries') };
}

test('the jar is downloaded once, with progress', async (t) => {
  const { url, requests, notices, find, entries } = await createRelease(t);

  assert.equal(await find(), path.join(entries, 'server.jar'));
  assert.ok(fs.readFileSync(await find()).equals(JAR));

  assert.deepEqual(requests, ['/releases/v1/server.jar', '/mirror/v1/server.jar']);
  assert.ok(notices[0].endsWith(`${url}/releases/v1/server.jar`));
  assert.ok(notices.length >= 4 && notices.length <= 11, notices.join());
  assert.equal(notices.at(-1), 'Polyqueue has downloaded 100%');
});

test('a damaged jar is replaced from the mirror', async (t) => {
  const { url, requests, find, entries } = await createRelease(t);
  fs.mkdirSync(entries, { recursive: true });
  fs.writeFileSync(path.join(entries, 'server.jar'), Buffer.alloc(JAR.length));

  assert.ok(fs.readFileSync(await find({ POLYQUEUE_DOWNLOAD_URL: `${url}/mirror/` })).equals(JAR));
  assert.deepEqual(requests, ['/mirror/v1/server.jar']);
});

test('a failed download is tried again', async (t) => {
  const { url, notices, download, entries } = await createRelease(t);
  const options = { env: {}, notify: (line) => notices.push(line), retrySeconds: 0 };

  const jar = await download({ ...DESCRIPTION, url: `${url}/flaky/v1/server.jar` }, entries, options);

  assert.ok(fs.readFileSync(jar).equals(JAR));
  assert.match(notices[1], /retrying.*404/);
});

test("another user's jar is not run", async (t) => {
  const { find, entries } = await createRelease(t);
  await find();
  fs.writeFileSync(path.join(entries, '../polyqueue.jar'), '');
  t.mock.method(process, 'geteuid', () => process.getuid() + 1);

  await assert.rejects(find(), /belongs to another user.*XDG_CACHE_HOME/);
  fs.rmSync(path.join(entries, '../../node_modules/polyqueue-test/lib/release.json'));
  await assert.rejects(find(), /belongs to another user/);
});

test('Java gets no agents', async (t) => {
  const { find, entries } = await createRelease(
    t,
    'echo os.arch = arm64 os.name = Mac >&2; echo "$JDK_JAVA_OPTIONS" > "$0.options"',
  );

  await find({ JDK_JAVA_OPTIONS: "-javaagent:'/my agents/a.jar' -Dnote='a b' -agentlib:jdwp=address=5005" });

  assert.equal(fs.readFileSync(path.join(entries, '../../java.options'), 'utf8'), "-Dnote='a b'\n");
});

test('a mirror with a password is refused without showing it', async (t) => {
  const { url, requests, notices, find } = await createRelease(t);

  await assert.rejects(find({ POLYQUEUE_DOWNLOAD_URL: `${url.replace('//', '//alice:secret@')}/missing` }), (error) => {
    assert.doesNotMatch(error.stack, /alice|secret/);
    return error.message.includes('POLYQUEUE_DOWNLOAD_URL must not contain a user name or password');
  });
  assert.deepEqual([...notices, ...requests], []);
});

test('a proxy is used', async (t) => {
  const { url, requests, find } = await createRelease(t);

  await find({ POLYQUEUE_DOWNLOAD_URL: 'http://downloads.invalid/mirror', http_proxy: url });

  assert.deepEqual(requests, ['http://downloads.invalid/mirror/v1/server.jar']);
});

test('POLYQUEUE_JAR needs no network', async (t) => {
  const { requests, find } = await createRelease(t);

  assert.equal(await find({ POLYQUEUE_JAR: __filename }), __filename);
  await assert.rejects(find({ POLYQUEUE_JAR: 'own.jar' }), /own.jar. Correct POLYQUEUE_JAR/);
  assert.deepEqual(requests, []);
});

test('a cache that cannot be written is explained', async (t) => {
  const { requests, find, entries } = await createRelease(t);
  fs.writeFileSync(path.dirname(entries), ''); // a file, because permissions do not stop root

  await assert.rejects(find(), /Cannot write to .*entries.*Set XDG_CACHE_HOME/);
  assert.deepEqual(requests, []);
});

test('two runs can download at once', async (t) => {
  const { find, entries } = await createRelease(t);

  const [first, second] = await Promise.all([find(), find()]);

  assert.equal(first, second);
  assert.ok(fs.readFileSync(first).equals(JAR));
  assert.deepEqual(fs.readdirSync(entries), ['server.jar']);
});

for (const [answer, limits, problem] of [
  ['altered', {}, 'checksum is not'],
  ['larger', {}, 'larger than 300000 bytes'],
  ['missing', {}, 'HTTP status 404'],
  ['silent', { silenceSeconds: 0.2 }, 'no data arrived for 0.2 s'],
  ['stalled', { silenceSeconds: 0.2 }, 'no data arrived for 0.2 s'],
  ['stalled', { downloadSeconds: 0.2 }, 'took more than 0.2 s'],
]) {
  test(`a failed download is explained, and leaves nothing: ${answer}, ${problem}`, async (t) => {
    const { url, download, entries } = await createRelease(t);

    await assert.rejects(
      download({ ...DESCRIPTION, url: `${url}/${answer}/v1/server.jar` }, entries, {
        env: {},
        notify() {},
        retrySeconds: 0,
        ...limits,
      }),
      new RegExp(`${url}/${answer}/.*${problem}.*POLYQUEUE_DOWNLOAD_URL.*POLYQUEUE_JAR`),
    );
    assert.deepEqual(fs.readdirSync(entries), []);
  });
}

for (const [java, problem] of [
  ['exit 1', /Install Java 25/],
  ['echo os.arch = ppc64 os.name = AIX >&2', /no Polyqueue server jar for aix-ppc64/],
]) {
  test(`nothing is downloaded that cannot run: ${problem.source}`, async (t) => {
    const { requests, find } = await createRelease(t, java);

    await assert.rejects(find(), problem);
    assert.deepEqual(requests, []);
  });
}
