// What runners.test.js runs under each runner. The tests whose names start with "fails" must fail.
const assert = require('node:assert');
const { execFileSync } = require('node:child_process');
const { writeFileSync } = require('node:fs');
const { SNS } = require('@aws-sdk/client-sns');
const { SQS } = require('@aws-sdk/client-sqs');

module.exports = (polyqueue, { test, beforeAll, afterEach, afterAll }) => {
  const sqs = new SQS();
  const QueueUrl = polyqueue.queueUrl('orders');
  const send = (MessageBody) => sqs.sendMessage({ QueueUrl, MessageBody });
  let checkAfterTest;

  beforeAll(() => polyqueue.trigger('payments.fifo', () => {}));
  afterEach(async () => {
    const check = checkAfterTest;
    checkAfterTest = undefined;
    await check?.();
  });
  afterAll(async () => {
    await send('the account is still there');
    writeFileSync('url', QueueUrl);
  });

  for (const time of [1, 2]) {
    test(`the account is reset ${time}`, async () => {
      await send('one');
      await polyqueue.expect('orders', { exactly: 1 });
    });

    test(`a trigger ends with its test, unless it is from outside ${time}`, async () => {
      await send('one');
      await polyqueue.expectNone('orders', 'received', { allowPending: true });
      await new Promise((resolve, reject) => polyqueue.trigger('orders', resolve).catch(reject));
      await sqs.sendMessage({
        QueueUrl: polyqueue.queueUrl('payments.fifo'),
        MessageBody: `${time}`,
        MessageGroupId: 'eu',
      });
      await polyqueue.awaitIdle('payments.fifo', { wait: '30s' });
    });
  }

  test('a child process has the variables', () => {
    const variables = execFileSync('env', { encoding: 'utf8' });
    assert.match(variables, new RegExp(`AWS_ACCESS_KEY_ID=${polyqueue.account}`));
    assert.doesNotMatch(variables, /AWS_PROFILE/);
    assert.ok(variables.includes(`AWS_ENDPOINT_URL_SQS=${polyqueue.endpoint}\n`));
    assert.ok(variables.includes(`AWS_ENDPOINT_URL_LAMBDA=${polyqueue.endpoint}\n`));
  });

  test('a hook of the file runs before the reset', async () => {
    await send('one');
    checkAfterTest = () => polyqueue.expect('orders', { wait: '0s' });
  });

  test('a subscription lacks a policy', async () => {
    const sns = new SNS();
    const { TopicArn } = await sns.createTopic({ Name: 'unwelcome' });
    await sns.subscribe({
      TopicArn,
      Protocol: 'sqs',
      Endpoint: `arn:aws:sqs:${polyqueue.region}:${polyqueue.account}:orders`,
    });
    await sns.publish({ TopicArn, Message: 'one' });
  });

  test('fails with a report', async () => {
    await send(['tell', 'tale'].join(''));
    throw new Error('a failure of its own');
  });

  test('fails for a fault that hits nothing', async () => {
    await polyqueue.inject('PurgeQueue', { error: true });
  });

  test('fails for a handler that does not await its work', async () => {
    const forward = ({ body }) => sqs.sendMessage({ QueueUrl: polyqueue.queueUrl('orders-dead'), MessageBody: body });
    await polyqueue.trigger('orders', async ({ Records }) => Records.forEach(forward));
    await send('one');
    await polyqueue.expect('orders-dead', 'sent');
  });

  test('fails for a check that is not awaited', () => {
    polyqueue.expect('orders-dead', 'expired', { wait: '300ms' }).catch(() => {});
  });

  test('fails with an explanation after the default timeout', async () => {
    await polyqueue.expect('orders', 'purged', { wait: process.env.LONGER_THAN_THE_TIMEOUT });
  });
};
