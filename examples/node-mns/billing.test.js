import assert from 'node:assert/strict';
import { fork } from 'node:child_process';
import { after, test } from 'node:test';
import { usePolyqueue } from 'polyqueue-test';

const polyqueue = usePolyqueue({ queues: 'queues.yaml' }); // also sets the ALIBABA_CLOUD_* keys
process.env.MNS_ENDPOINT = polyqueue.endpoint;
process.env.MNS_ACCOUNT_ID = polyqueue.account;
const { send } = await import('./queues.js');

const worker = fork('billing.js');
after(() => worker.kill());

test('an order is invoiced', async () => {
  await send('orders', { id: '42', amount: 10 });

  await polyqueue.expect('invoices', 'sent', { fields: { orderId: '42', amount: 10 }, exactly: 1 });
  await polyqueue.awaitIdle('orders');
});

test('an invalid order is retried and dead-lettered', async () => {
  await send('orders', { id: '43', amount: -1 });

  const { deliveries } = await polyqueue.advanceUntilDeadLettered('orders');

  assert.equal(deliveries, 3);
  await polyqueue.expect('orders-dead', 'sent', { fields: { id: '43' } });
  await polyqueue.expectNone('invoices');
});

test('an order that is delivered twice is invoiced once', async () => {
  await polyqueue.inject({ queue: 'orders', duplicate: true });
  await send('orders', { id: '44', amount: 10 });

  await polyqueue.expectRequest('DeleteMessage', { queue: 'orders', atLeast: 2 });
  await polyqueue.expect('invoices', 'sent', { exactly: 1 });
});

test('an order whose deletion fails is invoiced once', async () => {
  const fault = await polyqueue.inject('DeleteMessage', { queue: 'orders', error: true });
  await send('orders', { id: '45', amount: 10 });

  await fault.awaitHit();
  await polyqueue.advance('30s'); // the visibility timeout

  await polyqueue.awaitIdle('orders');
  await polyqueue.expect('invoices', 'sent', { exactly: 1 });
});
