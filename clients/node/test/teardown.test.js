const assert = require('node:assert');
const { once } = require('node:events');
const { createServer, request } = require('node:http');
const { describe, test } = require('node:test');
const { createProject, JEST, VITEST } = require('./support');

const START = `
  import { usePolyqueue } from 'polyqueue-test';
  import scenario from './teardown.cjs';
  const polyqueue = usePolyqueue({ queues: 'queues.yaml' });`;
const SCENARIO = `
  const { startConsumer, haveAnOrderHandled, assertPollWaitsInFull } =
    scenario(polyqueue, { describe, test, beforeAll, beforeEach, afterEach, afterAll });`;

/** more has the runner's own kinds of teardown. */
const RUNNERS = {
  Jest: {
    args: ['--experimental-vm-modules', JEST],
    imports: '',
    more: `
      describe('a hook with a callback', () => {
        let stop;
        afterEach((done) => void stop().then(done, done));
        test('stops it', () => ((stop = startConsumer()), haveAnOrderHandled()));
        afterAll(() => {});
      });
      test.concurrent('a concurrent test waits in full after a suite', () => assertPollWaitsInFull(polyqueue));`,
    summary: /Tests: +8 passed, 8 total/,
  },
  Vitest: {
    args: [VITEST, 'run'],
    imports: "import { describe, test, beforeAll, beforeEach, afterEach, afterAll } from 'vitest';",
    more: `
      const withConsumer = test.extend({ consumer: async ({}, use) => {
        const stop = startConsumer();
        await use(stop);
        await stop();
      } });
      withConsumer('a fixture stops it', ({ consumer }) => haveAnOrderHandled());
      test('onTestFinished stops it', ({ onTestFinished }) => (onTestFinished(startConsumer()), haveAnOrderHandled()));
      describe('the result of beforeEach', () => {
        beforeEach(() => startConsumer());
        test('stops it', haveAnOrderHandled);
      });`,
    summary: /Tests +9 passed \(9\)/,
  },
  'node:test': {
    args: ['--test', '--test-reporter=spec', 'a.test.mjs'],
    imports:
      "import { describe, test, before as beforeAll, beforeEach, afterEach, after as afterAll } from 'node:test';",
    more: "test('its own hook stops it', (t) => (t.after(startConsumer()), haveAnOrderHandled()));",
    summary: /pass 7\n. fail 0\n/,
  },
};

/** Resolves to the URL of a proxy for the server, which adds each request's path to a list. */
async function startProxy(t, paths) {
  const proxy = createServer((incoming, outgoing) => {
    const { method, url, headers } = incoming;
    paths.push(url.replace(/^\/_polyqueue\/([a-z]+).*/, '$1'));
    incoming.pipe(
      request(process.env.POLYQUEUE_URL + url, { method, headers }, (response) =>
        response.pipe(outgoing.writeHead(response.statusCode, response.headers)),
      ),
    );
  });
  t.after(() => proxy.close());
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${proxy.address().port}`;
}

describe('the end of a test', { concurrency: 2 }, () => {
  for (const [name, { args, imports, more, summary }] of Object.entries(RUNNERS)) {
    test(`lets consumers stop at once under ${name}, and other polls wait`, async (t) => {
      const project = createProject(t, { 'a.test.mjs': imports + START + SCENARIO + more });

      const { status, output } = await project.node(args);

      assert.match(output, summary, output);
      assert.equal(status, 0, output);
    });

    test(`is one request under ${name}, if it has no teardown`, async (t) => {
      const tests = "for (const name of 'ab') describe(name, () => void test(name, () => polyqueue.now()));";
      const paths = [];

      await createProject(t, { 'a.test.mjs': imports + START + tests }).node(args, {
        POLYQUEUE_URL: await startProxy(t, paths),
      });

      assert.deepEqual(paths.slice(0, 5), ['accounts', 'clock', 'finish', 'clock', 'finish']);
    });
  }

  test('lets the consumers of each API stop at once, and other polls wait', async (t) => {
    const queues = `
      sqs: {queues: [{name: orders}]}
      oci: {compartmentId: shop, queues: [{displayName: billing}]}
      mns: {queues: [{name: mails}]}`;
    const project = createProject(t, { 'queues.yaml': queues });

    const { status, output } = await project.node(['--test-reporter=spec', 'each-api.cjs']);

    assert.match(output, /pass 3\n. fail 0\n/, output);
    assert.equal(status, 0, output);
  });

  test('leaves alone the polls of a test that is still running', async (t) => {
    const file = `${RUNNERS['node:test'].imports}${START}
      import assert from 'node:assert';
      import { SQS } from '@aws-sdk/client-sqs';
      const QueueUrl = polyqueue.queueUrl('orders');
      describe('at the same time', { concurrency: 2 }, () => {
        afterEach(() => {});
        test('ends first', () => new SQS().receiveMessage({ QueueUrl, WaitTimeSeconds: 1 }));
        test('goes on', async () => {
          const start = performance.now();
          await new SQS().receiveMessage({ QueueUrl, WaitTimeSeconds: 3 });
          assert.ok(performance.now() - start > 2990);
        });
      });`;

    const { status, output } = await createProject(t, { 'a.test.mjs': file }).node(['a.test.mjs']);

    assert.equal(status, 0, output);
  });
});
