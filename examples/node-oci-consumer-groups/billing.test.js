import assert from 'node:assert/strict';
import { fork } from 'node:child_process';
import { after, test } from 'node:test';
import { usePolyqueue } from 'polyqueue-test';

const polyqueue = usePolyqueue({ queues: 'queues.yaml' });
process.env.MESSAGES_ENDPOINT = polyqueue.endpoint;
process.env.OCI_CONFIG_FILE = polyqueue.ociConfigFile;
process.env.ORDERS_ID = polyqueue.queueId('orders');
process.env.INVOICES_ID = polyqueue.queueId('invoices');
process.env.BILLING_GROUP_ID = polyqueue.consumerGroupId('orders', 'billing');
const { placeOrder } = await import('./shop.js');

const worker = fork('billing.js');
after(() => worker.kill());

test('a large order is invoiced and goes to review as well', async () => {
  await placeOrder({ id: '42', amount: 5000 });

  await polyqueue.expect('orders', 'sent', { consumerGroup: 'review', attributes: { amount: 5000 } });
  await polyqueue.expect('invoices', 'sent', { fields: { orderId: '42', amount: 5000 }, exactly: 1 });
  await polyqueue.awaitIdle('orders', { consumerGroup: 'billing' });
});

test('a small order is not reviewed', async () => {
  await placeOrder({ id: '43', amount: 10 });

  await polyqueue.expect('orders', 'deleted', { consumerGroup: 'billing' });
  await polyqueue.expectNone('orders', 'sent', { consumerGroup: 'review' });
});

test('an invalid order is retried and dead-lettered', async () => {
  await placeOrder({ id: '44', amount: -1 });

  const { deliveries } = await polyqueue.advanceUntilDeadLettered('orders', { consumerGroup: 'billing' });

  assert.equal(deliveries, 3);
  await polyqueue.expect('billing-dlq', 'sent', { fields: { id: '44' } });
  await polyqueue.expectNone('invoices');
});

test('an order that is delivered twice is invoiced once', async () => {
  await polyqueue.inject({ queue: 'orders', consumerGroup: 'billing', duplicate: true });
  await placeOrder({ id: '45', amount: 10 });

  await polyqueue.expectRequest('DeleteMessage', { consumerGroup: 'billing', atLeast: 2 });
  await polyqueue.expect('invoices', 'sent', { exactly: 1 });
});

test('an order whose deletion fails is invoiced once', async () => {
  const fault = await polyqueue.inject('DeleteMessage', { queue: 'orders', consumerGroup: 'billing', error: true });
  await placeOrder({ id: '46', amount: 10 });

  await fault.awaitHit();
  await polyqueue.advance('30s'); // the visibility timeout

  await polyqueue.awaitIdle('orders', { consumerGroup: 'billing' });
  await polyqueue.expect('invoices', 'sent', { exactly: 1 });
});
