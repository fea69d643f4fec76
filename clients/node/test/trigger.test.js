// Handlers of a test that a queue triggers. project/scenario.cjs shows under each runner when they end.
const assert = require('node:assert/strict');
const { Server } = require('node:http');
const path = require('node:path');
const { test } = require('node:test');
const { setTimeout } = require('node:timers/promises');
const { SQS } = require('@aws-sdk/client-sqs');
const { createAccount } = require('..');
const { Listener } = require('../lib/listener');

process.env.POLYQUEUE_TIMEOUT = '60s';

function setUp(t) {
  const account = createAccount({ queues: path.join(__dirname, 'project/queues.yaml') });
  t.after(() => account.close());
  const sqs = new SQS(account.aws);
  const QueueUrl = account.queueUrl('orders');
  const send = (...bodies) =>
    Promise.all(bodies.map(async (MessageBody) => (await sqs.sendMessage({ QueueUrl, MessageBody })).MessageId));
  return { account, send };
}

function latch() {
  const { promise, resolve } = Promise.withResolvers();
  return { opened: promise, open: resolve };
}

test('the handler gets batches and a context, and may use the synchronous tools', async (t) => {
  const { account, send } = setUp(t);
  const calls = [];
  await send('a', 'b', 'ü');

  await account.trigger(
    'orders',
    ({ Records }, context) => calls.push({ Records, context, url: account.queueUrl('orders') }),
    { batchSize: 2 },
  );

  await account.awaitIdle('orders');
  assert.deepEqual(calls.map(({ Records }) => Records.length).sort(), [1, 2]);
  assert.deepEqual(calls.flatMap(({ Records }) => Records.map(({ body }) => body)).sort(), ['a', 'b', 'ü']);
  const [first, second] = calls.map(({ context }) => context);
  assert.notEqual(first.awsRequestId, second.awsRequestId);
  assert.ok(first.invokedFunctionArn.endsWith(`:${account.account}:function:${first.functionName}`));
  assert.ok(first.getRemainingTimeInMillis() > 0);
});

test('the window, filters and partial failures apply, also with a callback', async (t) => {
  const { account, send } = setUp(t);
  const batches = [];
  function handler({ Records }, context, callback) {
    batches.push(Records.length);
    setImmediate(callback, null, { batchItemFailures: [{ itemIdentifier: failing }] });
  }
  await account.freeze();
  const filters = [{ body: { kind: ['order'] } }, '{"body": {"kind": ["refund"]}}'];
  await account.trigger('orders', handler, { batchingWindowSeconds: 20, reportBatchItemFailures: true, filters });
  const [failing, succeeding, filtered] = await send('{"kind": "order"}', '{"kind": "refund"}', '{"kind": "other"}');
  await account.expect('orders', 'dropped', { messageId: filtered });
  await account.expect('orders', 'received', { atLeast: 3 });
  assert.deepEqual(batches, []);

  await account.advance('20s');

  await account.expect('orders', 'deleted', { messageId: succeeding });
  await account.expect('orders', 'invokeFailed', { messageId: failing });
  assert.deepEqual(batches, [2]);
});

test('partial failures count only in a promise, as on AWS', async (t) => {
  const { account, send } = setUp(t);
  function handler({ Records: [{ body, messageId }] }) {
    const result = { batchItemFailures: [{ itemIdentifier: messageId }] };
    return body === 'plain' ? result : Promise.resolve(result);
  }
  await account.trigger('orders', handler, { batchSize: 1, reportBatchItemFailures: true });
  await send('plain', 'promised');

  for (const [body, type] of Object.entries({ plain: 'deleted', promised: 'invokeFailed' })) {
    const [outcome] = await account.expect('orders', 'deleted,invokeFailed', { body });
    assert.equal(outcome.type, type);
  }
});

test('invocations take turns by default', async (t) => {
  const { account, send } = setUp(t);
  const steps = [];
  await send(...'abc');

  async function handler() {
    steps.push('start');
    await setTimeout(100); // time for another to start
    steps.push('end');
  }
  await account.trigger('orders', handler, { batchSize: 1 });

  await account.awaitIdle('orders');
  assert.deepEqual(steps, ['start', 'end', 'start', 'end', 'start', 'end']);
});

test('concurrency can be raised', async (t) => {
  const { account, send } = setUp(t);
  const allRunning = latch();
  let running = 0;
  await send(...'abcdef');

  await account.trigger('orders', () => (++running === 6 ? allRunning.open() : allRunning.opened), {
    batchSize: 1,
    concurrency: 6,
  });

  await account.awaitIdle('orders');
});

for (const [name, handler, quoted] of [
  ['a thrown error', () => assert.fail('telltale'), /AssertionError.*telltale/],
  ['a rejection', async () => Promise.reject(new RangeError('telltale')), /RangeError.*telltale/],
  ['a rejection with an object', () => Promise.reject({ code: 'telltale' }), /code.*telltale/],
  ['a rejection with nothing', () => Promise.reject(), /undefined/],
  ['the error of a callback', (event, context, callback) => setImmediate(callback, 'telltale'), /telltale/],
]) {
  test(`a failed check quotes ${name}`, async (t) => {
    const { account, send } = setUp(t);
    t.mock.method(console, 'warn', () => {});
    await account.trigger('orders', handler);
    await send('a');
    await account.expect('orders', 'invokeFailed');

    await assert.rejects(account.expect('orders', 'deleted', { wait: '0s' }), quoted);
  });
}

test('a stopped trigger finishes its invocation and gets no other', async (t) => {
  const { account, send } = setUp(t);
  const [started, mayEnd] = [latch(), latch()];
  const trigger = await account.trigger('orders', () => started.open() ?? mayEnd.opened);
  await send('a');
  await started.opened;

  await trigger.stop();
  mayEnd.open();
  await send('b');

  await account.expect('orders', 'deleted', { body: 'a' });
  await account.expectNone('orders', 'received', { body: 'b', allowPending: true });
});

test('only the secret path is served', async (t) => {
  const listener = new Listener(assert.fail);
  const url = await listener.listen();
  t.after(() => listener.close());

  assert.equal((await fetch(new URL('/invocations', url), { method: 'POST' })).status, 404);
});

test('mistakes fail at once', async (t) => {
  const { account } = setUp(t);

  await assert.rejects(
    account.trigger('orders', assert.fail, { batchSize: 11 }),
    /TypeError: Maximum batch window in seconds/,
  );
  await assert.rejects(account.trigger('orders', assert.fail, { filters: { body: ['a'] } }), /array of patterns/);
  await assert.rejects(account.trigger('orders', undefined), /must be a function/);
  t.mock.method(Server.prototype, 'address', () => ({ port: 1 }));
  await assert.rejects(account.trigger('orders', assert.fail), /CheckFailed: .*container/s);
});
