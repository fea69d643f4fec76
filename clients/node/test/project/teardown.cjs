// What teardown.test.js runs under each runner: consumers that poll for 20 seconds, and polls that must wait.
const assert = require('node:assert');
const { SQS } = require('@aws-sdk/client-sqs');
const { createAccount } = require('polyqueue-test');

async function poll(account, WaitTimeSeconds) {
  const { Messages } = await new SQS(account.aws).receiveMessage({
    QueueUrl: account.queueUrl('orders'),
    WaitTimeSeconds,
  });
  return Messages ?? [];
}

async function assertPollWaitsInFull(account) {
  const start = performance.now();
  assert.equal((await poll(account, 1)).length, 0);
  assert.ok(performance.now() - start > 990, 'the poll ended early');
}

module.exports = (polyqueue, { describe, test, beforeAll, beforeEach, afterEach, afterAll }) => {
  const sqs = new SQS();
  const QueueUrl = polyqueue.queueUrl('orders');

  /** Returns a function that stops it, and fails if that is slow. */
  function startConsumer() {
    let running = true;
    const stopped = (async () => {
      while (running) {
        for (const { ReceiptHandle } of await poll(polyqueue, 20)) await sqs.deleteMessage({ QueueUrl, ReceiptHandle });
      }
    })();
    return async () => {
      running = false;
      const start = performance.now();
      await stopped;
      assert.ok(performance.now() - start < 4900, 'the consumer stopped slowly');
    };
  }

  async function haveAnOrderHandled() {
    await sqs.sendMessage({ QueueUrl, MessageBody: '42' });
    await polyqueue.expect('orders', 'deleted', { exactly: 1, wait: '60s' });
  }

  describe('a consumer for each test', () => {
    let stop;
    beforeEach(() => {
      stop = startConsumer();
    });
    afterEach(async () => {
      await stop();
      await sqs.sendMessage({ QueueUrl, MessageBody: 'on its way', DelaySeconds: 1 });
      const [{ ReceiptHandle }] = await poll(polyqueue, 20);
      await sqs.deleteMessage({ QueueUrl, ReceiptHandle });
      const other = createAccount({ queues: 'queues.yaml' });
      await assertPollWaitsInFull(other);
      other.close();
    });
    test('stops at once', haveAnOrderHandled);
  });

  let stopLast;
  for (const time of [1, 2]) {
    describe(`a consumer for a suite ${time}`, () => {
      let stop;
      beforeAll(async () => {
        await assertPollWaitsInFull(polyqueue);
        stopLast ??= startConsumer();
        stop = startConsumer();
      });
      afterEach(() => {});
      afterAll(() => stop());
      test('handles an order', haveAnOrderHandled);
      test('waits in full in the next test', () => assertPollWaitsInFull(polyqueue));
    });
  }

  describe('a consumer for the file', () => {
    test('waits in full after a suite', () => assertPollWaitsInFull(polyqueue));
  });
  afterAll(() => stopLast());

  return { startConsumer, haveAnOrderHandled, assertPollWaitsInFull };
};
