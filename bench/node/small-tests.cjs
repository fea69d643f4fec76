'use strict';
// Repeats the tutorial's first test on the server at POLYQUEUE_URL, and appends each time to a report:
//   node small-tests.cjs <the client's directory> <report> two|twenty|alone
// "alone" is the SDK's share: a new client and one send, to an existing queue.

const { appendFileSync } = require('node:fs');
const path = require('node:path');
const { before, test } = require('node:test');
const { SQS } = require('@aws-sdk/client-sqs');

const WARM_UP = 50;
const COUNTED = 30;
const MessageBody = '{"id": 42}';
const [client, report, shape] = process.argv.slice(2);

function withPolyqueue() {
  const polyqueue = require(client).usePolyqueue({ queues: path.join(__dirname, `../queues/${shape}.yaml`) });
  return async () => {
    await new SQS().sendMessage({ QueueUrl: polyqueue.queueUrl('orders'), MessageBody });
    await polyqueue.expect('orders', 'sent', { fields: { id: 42 } });
  };
}

function alone() {
  const credentials = { accessKeyId: 'any', secretAccessKey: 'any' };
  const newClient = () => new SQS({ endpoint: process.env.POLYQUEUE_URL, region: 'us-east-1', credentials });
  let QueueUrl;
  before(async () => ({ QueueUrl } = await newClient().createQueue({ QueueName: 'alone' })));
  return () => newClient().sendMessage({ QueueUrl, MessageBody });
}

const run = shape === 'alone' ? alone() : withPolyqueue();
let previousStart;
for (let number = 0; number <= WARM_UP + COUNTED; number++) {
  test(`test ${number}`, async () => {
    const start = performance.now(); // from one start to the next, which includes all hooks
    if (number > WARM_UP) appendFileSync(report, `${shape} ${start - previousStart}\n`);
    previousStart = start;
    await run();
  });
}
