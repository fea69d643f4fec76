const assert = require('node:assert/strict');
const { once } = require('node:events');
const { existsSync } = require('node:fs');
const path = require('node:path');
const { test } = require('node:test');
const { Worker } = require('node:worker_threads');
const MNSClient = require('@alicloud/mns');
const { SQS } = require('@aws-sdk/client-sqs');
const { ConfigFileAuthenticationDetailsProvider } = require('oci-common');
const { QueueClient } = require('oci-queue');
const { CheckFailed, createAccount } = require('..');

function setUp(t) {
  const account = createAccount({ queues: path.join(__dirname, 'project/queues.yaml'), resetTimeout: '100ms' });
  t.after(() => account.close());
  const sqs = new SQS(account.aws);
  const QueueUrl = account.queueUrl('orders');
  return { account, sqs, QueueUrl, send: (MessageBody, more) => sqs.sendMessage({ QueueUrl, MessageBody, ...more }) };
}

test('every criterion selects events', async (t) => {
  const { account, send } = setUp(t);
  const body = '{"id":42,"customer":{"vip":true,"name":null},"type":"a&b"}';
  const QueueUrl = account.queueUrl('payments.fifo');
  await send('other', { QueueUrl, MessageGroupId: 'us' });
  const { MessageId } = await send(body, {
    QueueUrl,
    MessageAttributes: { color: { DataType: 'String', StringValue: 'red' } },
    MessageGroupId: 'eu',
  });
  const [first, second] = await account.expect('payments.fifo', { exactly: 2 });

  for (const criteria of [
    { fields: { id: 42, 'customer.vip': true, 'customer.name': null, type: 'a&b' } },
    { attributes: { color: 'red' } },
    { body },
    { bodyContains: 'vip' },
    { messageId: MessageId },
    { messageGroup: 'eu' },
    { after: first.number },
  ]) {
    assert.deepEqual(await account.events('payments.fifo', 'sent', criteria), [second]);
  }
});

test('a list of several megabytes is read', async (t) => {
  const { account, send } = setUp(t);
  const bodies = [...'abcde'].map((letter) => letter + 'é'.repeat(400_000));
  for (const body of bodies) await send(body);

  const events = await account.events('orders', 'sent');

  assert.deepEqual(
    events.map((event) => event.body),
    bodies,
  );
});

test('a check for none fails beside a near miss, unless that is allowed', async (t) => {
  const { account, send } = setUp(t);
  const options = { fields: { orderId: 7 }, allowPending: true };
  await send('{"order_id": 7}');

  await assert.rejects(account.expectNone('orders', options), /but it has body\.order_id.*allowNearMiss/s);
  await account.expectNone('orders', { ...options, allowNearMiss: true });

  assert.deepEqual(await account.warnings(), []);
});

test('an exact check fails on unfinished work, unless that is allowed', async (t) => {
  const { account, sqs, QueueUrl, send } = setUp(t);
  await account.expectNone('orders', { allowPending: true }); // although no client has used the account
  await send('one');
  await sqs.receiveMessage({ QueueUrl });

  for (const [check, name] of [
    ['expect', 'orders'],
    ['expectRequest', 'SendMessage'],
  ]) {
    await assert.rejects(account[check](name, { exactly: 1, settle: '0s' }), /1 message is still unfinished/);
    await account[check](name, { exactly: 1, settle: '0s', allowPending: true });
  }
});

test('checks can fail', async (t) => {
  const { account, sqs, send } = setUp(t);
  await sqs.listQueues(); // checks for nothing wait for a consumer in an account that no client uses
  await account.expectNone('orders');
  await account.expectNone({ topic: 'news' });
  await account.awaitIdle('orders');
  await send('one');
  await account.expectNone({ topic: 'news' }, { allowPending: true });

  await assert.rejects(account.expect({ topic: 'news' }, { exactly: 0, wait: '0s', settle: '0s' }), /no client polled/);
  await assert.rejects(account.expect('orders', { atLeast: 2, wait: '0s' }), CheckFailed);
  await assert.rejects(account.expect({ topic: 'news' }, { wait: '0s' }), CheckFailed);
  await assert.rejects(account.expectNone('orders'), CheckFailed);
  await assert.rejects(account.expectRequest('DeleteMessage', { wait: '0s' }), CheckFailed);
  await assert.rejects(account.awaitIdle('orders', { wait: '1ms' }), CheckFailed);
});

test('what would weaken a check is refused', async (t) => {
  const { account } = setUp(t);

  await assert.rejects(account.expect('orders', 'sent', { exacty: 1 }), /Unknown option exacty/);
  await assert.rejects(account.expectNone('orders', { fields: { id: undefined } }), /body.id is undefined/);
  await assert.rejects(account.expect(undefined), /queue is undefined/);
  await assert.rejects(account.expect('orders', { messageId: undefined }), /messageId option cannot be undefined/);
  await assert.rejects(account.expectRequest({ fault: undefined }), /fault option cannot be undefined/);
  await assert.rejects(account.expect('orders', 'sent', 2), /must be an object/);
  await assert.rejects(
    account.expect('orders', 'sent', (event) => event.body === 'a'),
    /must be an object/,
  );
  await assert.rejects(account.expect('orders', { exactly: 1 }, { body: 'a' }), /in one object/);
  await assert.rejects(account.expectNone('orders', { bodyContains: /a/ }), /of type RegExp/);
  await assert.rejects(account.expectNone('orders', { fields: { id: /4/ } }), /must be a plain value/);
  await assert.rejects(account.advance(30_000), /needs a unit/);
});

test('a fault hits entries of a batch and is in the journal', async (t) => {
  const { account, sqs, QueueUrl } = setUp(t);
  const fault = await account.inject('SendMessage', { queue: 'orders', error: true, entries: 1, expiresIn: '1h' });
  await assert.rejects(account.verifyFaults(), CheckFailed);

  const { Failed } = await sqs.sendMessageBatch({
    QueueUrl,
    Entries: ['a', 'b'].map((Id) => ({ Id, MessageBody: Id })),
  });

  await fault.awaitHit();
  await assert.rejects(fault.awaitHit(2), /must be an object/);
  await account.verifyFaults();
  assert.deepEqual(
    Failed.map(({ Id }) => Id),
    ['a'],
  );
  assert.equal((await account.expectRequest('SendMessage', { outcome: 'failed', fault }))[0].failedEntries, 1);
  assert.deepEqual(await account.requests('SendMessage', { outcome: 'succeeded' }), []);
});

test('a fault can be removed', async (t) => {
  const { account, send } = setUp(t);
  const fault = await account.inject({ error: 'AccessDenied', times: 5 });
  await assert.rejects(send('one'), { name: /AccessDenied/ });
  await fault.remove();
  await send('one');
});

test('the clock stands still and is moved', async (t) => {
  const { account, send } = setUp(t);
  await account.freeze();
  const start = await account.now();
  await send('one', { DelaySeconds: 900 });

  assert.equal((await account.advance('15m')).visible, 1);
  assert.equal((await account.now()) - start, 900_000);
  await account.resume();
});

test('a reset removes messages and events', async (t) => {
  const { account, sqs, QueueUrl, send } = setUp(t);
  await send('one');

  assert.equal((await sqs.receiveMessage({ QueueUrl })).Messages[0].Body, 'one');
  assert.equal(await account.reset(), 1);
  assert.deepEqual(await account.events(), []);
});

test('queues have addresses', (t) => {
  const { account } = setUp(t);

  assert.match(account.queueId('billing'), /^ocid1\.queue\./);
  assert.throws(() => account.queueUrl('billing'), /no SQS queue named billing.*orders-dead/);
});

test("Oracle's SDK reads a consumer group with the account's configuration file, which ends with the account", async (t) => {
  const { account } = setUp(t);
  const { ociConfigFile } = account;
  const oci = new QueueClient({
    authenticationDetailsProvider: new ConfigFileAuthenticationDetailsProvider(ociConfigFile),
  });
  oci.endpoint = account.endpoint;
  t.after(() => oci.close());
  const queueId = account.queueId('billing');

  await oci.putMessages({ queueId, putMessagesDetails: { messages: [{ content: 'lunch' }] } });
  await oci.getMessages({ queueId, consumerGroupId: account.consumerGroupId('billing', 'audit') });

  await account.expect('billing', 'received', { consumerGroup: 'audit', body: 'lunch' });
  assert.equal(account.consumerGroupId('billing', 'primary'), queueId);
  assert.throws(
    () => account.consumerGroupId('billing', 'adit'),
    /Queue billing has no consumer group named adit.*audit/,
  );
  account.close();
  assert.ok(!existsSync(path.dirname(ociConfigFile)));
});

test("Alibaba's SDK uses the account's credentials", async (t) => {
  const { account } = setUp(t);
  const { endpoint, accessKeyId, secretAccessKey } = account;

  await new MNSClient(account.account, { endpoint, accessKeyId, accessKeySecret: secretAccessKey }).sendMessage(
    'mails',
    { MessageBody: 'hi' },
  );

  await account.expect('mails', { body: 'hi' });
});

test('requests share a connection', async (t) => {
  // In a thread, because synchronous calls block this one. Its report is the client's port
  const standIn = new Worker(
    `const server = require('node:http').createServer(({ socket }, response) =>
       response.end(JSON.stringify({ account: '1', notes: [], warnings: [], message: socket.remotePort })));
     server.listen(0, '127.0.0.1', () => require('node:worker_threads').parentPort.postMessage(server.address()));`,
    { eval: true },
  );
  t.after(() => standIn.terminate());
  const [{ port }] = await once(standIn, 'message');
  const account = createAccount({ url: `http://127.0.0.1:${port}` });

  const ports = [await account.report(), await account.report(), await account.report()];

  assert.ok(new Set(ports).size < ports.length, `${ports}`); // a busy machine may outlast the idle timeout once
});

test('a server that is not there is named without its password', () => {
  assert.throws(
    () => createAccount({ url: 'http://name:password@127.0.0.1:1' }),
    /Cannot reach Polyqueue at http:\/\/127.0.0.1:1 /,
  );
});

test('a text message can be awaited', async (t) => {
  const { account } = setUp(t);
  await fetch(account.endpoint, {
    method: 'POST',
    headers: {
      Authorization: `AWS4-HMAC-SHA256 Credential=${account.account}/20260101/us-east-1/sns/aws4_request, Signature=x`,
    },
    body: new URLSearchParams({ Action: 'Publish', PhoneNumber: '+15550100', Message: 'Code 42' }),
  });

  assert.equal((await account.expect({ endpoint: '+15550100' }))[0].body, 'Code 42');
  await account.expectNone({ endpoint: '+15550199' });
});
