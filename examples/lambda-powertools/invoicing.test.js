import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SQS } from '@aws-sdk/client-sqs';
import { usePolyqueue } from 'polyqueue-test';

const polyqueue = usePolyqueue({ queues: 'queues.yaml' });
process.env.INVOICES_URL = polyqueue.queueUrl('invoices');
const { handler } = await import('./invoicing.js');

const mapping = { batchSize: 5, reportBatchItemFailures: true };

const sqs = new SQS();
const sendOrder = (order) => sqs.sendMessage({ QueueUrl: polyqueue.queueUrl('orders'), MessageBody: JSON.stringify(order) });

test('an order is invoiced', async () => {
  await polyqueue.trigger('orders', handler, mapping);

  await sendOrder({ id: '42', amount: 10 });

  await polyqueue.expect('invoices', 'sent', { fields: { orderId: '42', amount: 10 }, exactly: 1 });
  await polyqueue.awaitIdle('orders');
});

test('every order of a batch is invoiced', async () => {
  for (const id of ['1', '2', '3']) await sendOrder({ id, amount: 10 });

  await polyqueue.trigger('orders', handler, mapping); // finds all three, and passes them in one event

  await polyqueue.expect('invoices', 'sent', { exactly: 3 });
});

test('only the invalid order of a batch is retried', async () => {
  await polyqueue.freeze(); // so that the visibility timeout ends only when the test says so
  for (const amount of [10, 20, -1, 30, 40]) await sendOrder({ id: `for ${amount}`, amount });

  await polyqueue.trigger('orders', handler, mapping); // finds a full batch
  await polyqueue.expect('orders', 'invokeFailed', { fields: { amount: -1 } });
  await polyqueue.advance('30s'); // the visibility timeout

  // The invalid order has failed again, and is waiting for its third attempt
  await polyqueue.expect('orders', 'received', { fields: { amount: -1 }, exactly: 2, allowPending: true });
  await polyqueue.expect('orders', 'deleted', { exactly: 4, allowPending: true });
  await polyqueue.expect('invoices', 'sent', { exactly: 4, allowPending: true });
});

test('an invalid order is retried and dead-lettered', async () => {
  await polyqueue.trigger('orders', handler, mapping);
  await sendOrder({ id: '43', amount: -1 });

  const { deliveries } = await polyqueue.advanceUntilDeadLettered('orders');

  assert.equal(deliveries, 3);
  await polyqueue.expect('orders-dead', 'sent', { fields: { id: '43' } });
  await polyqueue.expectNone('invoices');
});
