const assert = require('node:assert');
const { readFileSync } = require('node:fs');
const { describe, test } = require('node:test');
const { createProject, JEST, VITEST } = require('./support');

const USE = "usePolyqueue({ queues: 'queues.yaml', account: 'shared' })";

const RUNNERS = {
  Jest: {
    args: [JEST, '--testTimeout=200'],
    files: {
      'a.test.js': `require('./scenario.cjs')(require('polyqueue-test').${USE}, { test, beforeAll, afterEach, afterAll });`,
    },
    summary: /Tests: +5 failed, 7 passed/,
  },
  Vitest: {
    args: [VITEST, 'run', '--testTimeout=200'],
    files: {
      'a.test.mjs': `
        import { test, beforeAll, afterEach, afterAll } from 'vitest';
        import { usePolyqueue } from 'polyqueue-test';
        require('./scenario.cjs')(${USE}, { test, beforeAll, afterEach, afterAll });`,
    },
    summary: /Tests +5 failed \| 7 passed/,
  },
  'node:test': {
    args: ['--test', '--test-reporter=spec', 'a.test.mjs'],
    files: {
      'a.test.mjs': `
        import { test, before, afterEach, after } from 'node:test';
        import { usePolyqueue } from 'polyqueue-test';
        import scenario from './scenario.cjs';
        scenario(${USE}, { test, beforeAll: before, afterEach, afterAll: after });`,
    },
    summary: /pass 7\n. fail 5\n/,
  },
};

describe('usePolyqueue', { concurrency: 2 }, () => {
  for (const [name, { args, files, summary }] of Object.entries(RUNNERS)) {
    test(`works under ${name}`, async (t) => {
      const project = createProject(t, files);

      const { output } = await project.node(args, {
        AWS_PROFILE: 'production',
        AWS_ENDPOINT_URL_SQS: 'http://127.0.0.1:1',
        LONGER_THAN_THE_TIMEOUT: '500ms',
      });

      const failures = [
        /telltale/,
        /fault.*PurgeQueue/i,
        /set the.*allowLateCalls/,
        /Expected.*expired/,
        /Expected.*purged/,
      ];
      for (const expected of [summary, ...failures]) {
        assert.match(output, expected, `${expected} is missing in:\n${output}`);
      }
      assert.deepEqual(
        output.match(/Polyqueue warning in "[a-z ]+": .*?:/g),
        ['Polyqueue warning in "a subscription lacks a policy": AWS would not deliver messages from topic unwelcome:'],
        output,
      );
      assert.doesNotMatch(output, /Exceeded timeout|timed out/);
      const afterwards = await fetch(`${project.read('url')}?Action=GetQueueAttributes`);
      assert.match(await afterwards.text(), /NonExistentQueue/);
    });
  }

  test("adds POLYQUEUE_TIMEOUT to the runner's timeout", async (t) => {
    const project = createProject(t, {
      'a.test.js': `
        require('polyqueue-test').${USE};
        test('it', () => expect(globalThis[Symbol.for('TEST_TIMEOUT_SYMBOL')]).toBe(360_000));`,
    });

    const { output } = await project.node([JEST], { POLYQUEUE_TIMEOUT: 'PT2M30S' });

    assert.match(output, /Tests: +1 passed/, output);
  });

  test('can be imported under Jest, ignores fake timers, and restores the variables for the next file', async (t) => {
    const file = `
      import { jest } from '@jest/globals';
      import { usePolyqueue } from 'polyqueue-test';
      jest.useFakeTimers();
      const polyqueue = ${USE};
      test('it', async () => {
        expect(inherited).toBe('mine');
        expect(await polyqueue.events()).toStrictEqual([]);
      });`;
    const project = createProject(t, {
      'first.js': 'globalThis.inherited = process.env.AWS_ACCESS_KEY_ID;',
      'a.test.mjs': file,
      'b.test.mjs': file,
    });

    const args = ['--experimental-vm-modules', JEST, '--runInBand', '--setupFiles=./first.js'];
    const { status, output } = await project.node(args, { AWS_ACCESS_KEY_ID: 'mine' });

    assert.equal(status, 0, output);
  });

  test('works as the README says', async (t) => {
    const blocks = readFileSync(`${__dirname}/../README.md`, 'utf8').matchAll(/```\w+\n(?:#|\/\/) (\S+)\n(.*?)```/gs);
    const files = Object.fromEntries([...blocks].map(([, name, text]) => [name, text]));

    const { output } = await createProject(t, files).node(['--test', '--test-reporter=tap']);

    assert.match(output, /# pass 5\n# fail 0/);
  });

  test('explains how to get an account for each test', async (t) => {
    const { output } = await createProject(t).node([
      '-e',
      "require('polyqueue-test').usePolyqueue({ account: 'per-test' })",
    ]);

    assert.match(output, /TypeError: .*call createAccount in each test/);
  });

  test('has types', async (t) => {
    const project = createProject(t, {
      'a.mts': `
        import { usePolyqueue } from 'polyqueue-test';
        const polyqueue = ${USE};
        const fault = await polyqueue.inject('DeleteMessage', { queue: 'orders', error: true });
        await polyqueue.expectRequest({ fault, exactly: 1 });
        export const body: string | undefined = (await polyqueue.expect('invoices', 'sent', { fields: { id: 1 } }))[0].body;
        const trigger = await polyqueue.trigger('orders', (event, context) => event.Records[0].body + context.awsRequestId, { batchSize: 5 });
        await trigger.stop();
        type Handler = (event: { own: 1 }, context: { done(): void }, callback: (error?: Error | null, result?: string) => void) => void;
        await polyqueue.trigger('orders', (() => {}) as Handler);
        await polyqueue.trigger('orders', { load: async () => (() => {}) as Handler });
        // @ts-expect-error
        await polyqueue.trigger('orders', { load: async () => ({ handler() {} }) });
        // @ts-expect-error
        await polyqueue.expect('invoices', 'snet');`,
    });

    const { status, output } = await project.node([
      'node_modules/typescript/bin/tsc',
      '--strict',
      '--noEmit',
      '--module',
      'nodenext',
      'a.mts',
    ]);

    assert.equal(status, 0, output);
  });
});

test('a consumer that accepts a dead letter too late fails the test, unless that is expected', async (t) => {
  const queues = '[{name: orders, deadLetterQueue: {name: dead, maxReceiveCount: 1}}, {name: dead}]';
  const file = `
    const polyqueue = require('polyqueue-test').usePolyqueue({ queues: 'dead.yaml' });
    const sqs = new (require('@aws-sdk/client-sqs').SQS)(polyqueue.aws);
    const QueueUrl = polyqueue.queueUrl('orders');
    async function acceptTooLate() {
      await sqs.sendMessage({ QueueUrl, MessageBody: '42' });
      const [{ ReceiptHandle }] = (await sqs.receiveMessage({ QueueUrl })).Messages;
      await polyqueue.advance('1m');
      await sqs.receiveMessage({ QueueUrl });
      await polyqueue.advanceUntilDeadLettered('orders');
      await sqs.deleteMessage({ QueueUrl, ReceiptHandle });
    }
    const { test } = require('node:test');
    test('unexpected', acceptTooLate);
    test('expected', () => acceptTooLate().then(() => polyqueue.expect('orders', 'lateDelete')));`;
  const project = createProject(t, { 'a.js': file, 'dead.yaml': `sqs: {queues: ${queues}}` });

  const { output } = await project.node(['--test-reporter=tap', 'a.js']);

  assert.match(output, /^not ok 1 - unexpected$.*accepted it too late.*^ok 2 - expected$/ms);
});

/** The start of a file for node:test. leaveWorkBehind resolves to a function that makes the handler's late call. */
const WITH_LATE_CALL = `
  const { after, test } = require('node:test');
  const polyqueue = require('polyqueue-test').${USE};
  const sqs = new (require('@aws-sdk/client-sqs').SQS)(polyqueue.aws);
  async function leaveWorkBehind() {
    const { promise, resolve } = Promise.withResolvers();
    let work;
    await polyqueue.trigger('orders', async () => void (work = promise.then(() => sqs.listQueues({}))));
    await sqs.sendMessage({ QueueUrl: polyqueue.queueUrl('orders'), MessageBody: 'one' });
    await polyqueue.expect('orders', 'deleted');
    return () => resolve() ?? work;
  }`;

for (const [failure, code, expected] of [
  ['a fault that hits nothing', "await polyqueue.inject('PurgeQueue', { error: true })", /fault.*PurgeQueue/i],
  ["the test's own error", "throw new Error('telltale')", /telltale/],
]) {
  test(`a late call is reported together with ${failure}`, async (t) => {
    const file = `${WITH_LATE_CALL}
      test('it', async () => {
        const callLate = await leaveWorkBehind();
        await callLate();
        ${code};
      });`;

    const { output } = await createProject(t, { 'a.js': file }).node(['--test-reporter=tap', 'a.js']);

    for (const each of [/^not ok 1 - it$/m, expected, /allowLateCalls/]) assert.match(output, each);
  });
}

test('a late call after the last test fails the process, and later exit listeners still run', async (t) => {
  const file = `${WITH_LATE_CALL}
    let callLate;
    test('it', async () => void (callLate = await leaveWorkBehind()));
    after(() => callLate());
    process.on('exit', () => console.log('the later listener'));`;

  const { status, output } = await createProject(t, { 'a.js': file }).node(['--test-reporter=tap', 'a.js']);

  for (const each of [/^ok 1 - it$/m, /allowLateCalls/, /the later listener/]) assert.match(output, each);
  assert.equal(status, 1, output);
});
