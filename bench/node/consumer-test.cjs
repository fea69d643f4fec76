'use strict';
// Times a test whose sqs-consumer polls for 20 seconds, with the client at POLYQUEUE_URL, or else at AWS_ENDPOINT_URL:
//   node consumer-test.cjs <the client's directory> <report>

const { randomUUID } = require('node:crypto');
const { once } = require('node:events');
const { writeFileSync } = require('node:fs');
const { afterEach, beforeEach, describe, test } = require('node:test');
const { setTimeout } = require('node:timers/promises');
const { SQS } = require('@aws-sdk/client-sqs');
const { Consumer } = require('sqs-consumer');

/** As in an exact check, so that the consumer is polling again when the test ends. */
const PAUSE_MILLIS = 200;
const [client, report] = process.argv.slice(2);

if (process.env.POLYQUEUE_URL) require(client).usePolyqueue();
let start;

describe('a consumer', () => {
  const sqs = new SQS();
  let queueUrl, consumer;

  beforeEach(async () => {
    start = performance.now();
    queueUrl = (await sqs.createQueue({ QueueName: randomUUID() })).QueueUrl;
    consumer = Consumer.create({
      sqs,
      queueUrl,
      waitTimeSeconds: 20,
      pollingCompleteWaitTimeMs: 60_000, // a graceful stop, which loses no message
      handleMessage: async (message) => message,
    });
    consumer.start();
  });

  afterEach(async () => {
    const stopped = once(consumer, 'stopped');
    consumer.stop();
    await stopped;
  });

  test('handles a message', async () => {
    const handled = once(consumer, 'message_processed');
    await sqs.sendMessage({ QueueUrl: queueUrl, MessageBody: '42' });
    await handled;
    await setTimeout(PAUSE_MILLIS);
  });
});

test('ends the timing', () => writeFileSync(report, `sqs_consumer ${performance.now() - start}\n`));
