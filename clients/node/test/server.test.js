const assert = require('node:assert');
const { describe, test } = require('node:test');
const { setTimeout } = require('node:timers/promises');
const { createProject, JEST, VITEST } = require('./support');

const SERVER = new URL(process.env.POLYQUEUE_URL);
const CREATE = "require('polyqueue-test').createAccount().close();";
const USE = "require('polyqueue-test').usePolyqueue(); test('it', () => {});";

/** Stands in for java and docker, because a real server takes many seconds to start. KeptServerIT starts real ones. */
const standIn = (url) => `#!/bin/sh
[ "$1" != port ] || { echo ${SERVER.host}; exit; }
echo "started $* $POLYQUEUE_QUEUES" >> log
echo POLYQUEUE_NOTICE=Please wait
seq 30000
echo POLYQUEUE_URL=${url}
cat > /dev/null
echo stopped >> log
`;

/** Runs Node in a project that has no server but the stand-in. */
async function runWithoutServer(t, args, { files, variables } = {}) {
  const programs = { 'bin/java': standIn(SERVER.origin), 'bin/docker': standIn('http://127.0.0.1:1') };
  const project = createProject(t, { ...programs, 'polyqueue/polyqueue.jar': '', ...files });
  const ended = await project.node(args, {
    POLYQUEUE_URL: undefined,
    POLYQUEUE_JAR: undefined,
    POLYQUEUE_IMAGE: undefined,
    XDG_CACHE_HOME: project.directory,
    JAVA_HOME: project.directory,
    PATH: `${project.directory}/bin:${process.env.PATH}`,
    ...variables,
  });
  return { ...ended, log: () => project.read('log') };
}

describe('a server', { concurrency: 2 }, () => {
  for (const [name, args, files] of [
    ['Jest in one process', [JEST, '--runInBand']],
    ['Jest with the global setup', [JEST, '--maxWorkers=2', '--no-cache', '--globalSetup=polyqueue-test/global-setup']],
    [
      'Vitest with the global setup',
      [VITEST, 'run', '--globals'],
      { 'vitest.config.mjs': "export default { test: { globalSetup: 'polyqueue-test/global-setup' } };" },
    ],
  ]) {
    test(`is started once and stopped by ${name}`, async (t) => {
      const { status, output, log } = await runWithoutServer(t, args, {
        files: { 'a.test.js': USE, 'b.test.js': USE, ...files },
        variables: { POLYQUEUE_QUEUES: 'all.yaml' },
      });

      assert.equal(status, 0, output);
      assert.match(output, /Please wait\n/);
      assert.match(log(), /^started .*polyqueue\/polyqueue.jar lease all.yaml\nstopped\n$/);
    });
  }

  test('in a container is reached at its published port', async (t) => {
    const { status, output, log } = await runWithoutServer(t, ['-e', CREATE], {
      variables: { POLYQUEUE_IMAGE: 'polyqueue:1' },
    });

    assert.equal(status, 0, output);
    assert.match(output, /Polyqueue is starting a container from polyqueue:1/);
    assert.match(log(), /polyqueue:1 -XX:TieredStopAtLevel=1 --polyqueue.ephemeral=true.*\nstopped/);
  });

  test('in a container gets the chosen settings, and is not lenient', async (t) => {
    const variables = { POLYQUEUE_IMAGE: 'polyqueue:1', POLYQUEUE_SQS_STRICT: 'true', POLYQUEUE_AWS_KEYS_0_ID: 'mine' };
    const { log } = await runWithoutServer(t, ['-e', CREATE], { variables });

    assert.match(log(), /DIR --env=POLYQUEUE_AWS_LENIENT=false --env=POLYQUEUE_SQS_STRICT=true polyqueue:1/);
  });

  test('that is already running cannot take settings', async (t) => {
    const { output } = await createProject(t).node(['-e', CREATE], { POLYQUEUE_SQS_STRICT: 'true' });

    assert.match(output, /cannot apply POLYQUEUE_SQS_STRICT/);
  });

  test('that does not start is quoted', async (t) => {
    const { output } = await runWithoutServer(t, ['-e', CREATE], {
      files: { 'bin/java': '#!/bin/sh\necho Too old >&2' },
    });

    assert.match(output, /exited before it was ready. Its output:\nToo old/);
  });

  test('needs Java', async (t) => {
    const { output } = await runWithoutServer(t, ['-e', CREATE], { variables: { JAVA_HOME: '/nowhere' } });

    assert.match(output, /Cannot run \/nowhere\/bin\/java. Install Java 25/);
  });

  test('stops when the whole run is killed', { timeout: 120_000 }, async (t) => {
    const { signal, log } = await runWithoutServer(t, ['-e', `${CREATE} process.kill(0, 'SIGKILL');`]);

    assert.equal(signal, 'SIGKILL');
    while (!log().includes('stopped')) await setTimeout(20, undefined, { signal: t.signal });
  });
});
