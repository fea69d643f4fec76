import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SNS } from '@aws-sdk/client-sns';
import { usePolyqueue } from 'polyqueue-test';

const polyqueue = usePolyqueue({ queues: 'template.yaml' });

const sns = new SNS();
const publish = (kind, event) =>
  sns.publish({
    TopicArn: polyqueue.topicArn('ShopEvents'),
    Message: JSON.stringify(event),
    MessageAttributes: { kind: { DataType: 'String', StringValue: kind } },
  });

test('an order is invoiced', async () => {
  await polyqueue.trigger('Invoicing', 'invoicing.handler');

  await publish('order', { id: '42', amount: 10 });

  await polyqueue.expect('Invoices', 'sent', { fields: { orderId: '42', amount: 10 }, exactly: 1 });
  await polyqueue.awaitIdle('Orders');
});

test('a refund is not invoiced', async () => {
  await polyqueue.trigger('Invoicing', 'invoicing.handler');

  await publish('refund', { id: '42', amount: 10 });

  await polyqueue.expect({ topic: 'ShopEvents' }, 'skipped', { subscription: 'Orders' });
  await polyqueue.expectNone('Invoices');
});

test('every order of a batch is invoiced', async () => {
  for (const id of ['1', '2', '3']) await publish('order', { id, amount: 10 });
  await polyqueue.expect('Orders', 'sent', { atLeast: 3 });

  await polyqueue.trigger('Invoicing', 'invoicing.handler'); // finds all three, and passes them in one event

  await polyqueue.expect('Invoices', 'sent', { exactly: 3 });
});

test('only the invalid order of a batch is retried', async () => {
  await polyqueue.freeze(); // so that the visibility timeout ends only when the test says so
  for (const amount of [10, 20, -1, 30, 40]) await publish('order', { id: `for ${amount}`, amount });
  await polyqueue.expect('Orders', 'sent', { atLeast: 5 });

  await polyqueue.trigger('Invoicing', 'invoicing.handler'); // finds a full batch
  await polyqueue.expect('Orders', 'invokeFailed', { fields: { amount: -1 } });
  await polyqueue.advance('30s'); // the visibility timeout

  // The invalid order has failed again, and is waiting for its third attempt
  await polyqueue.expect('Orders', 'received', { fields: { amount: -1 }, exactly: 2, allowPending: true });
  await polyqueue.expect('Orders', 'deleted', { exactly: 4, allowPending: true });
  await polyqueue.expect('Invoices', 'sent', { exactly: 4, allowPending: true });
});

test('an invalid order is retried and dead-lettered', async () => {
  await polyqueue.trigger('Invoicing', 'invoicing.handler');
  await publish('order', { id: '43', amount: -1 });

  const { deliveries } = await polyqueue.advanceUntilDeadLettered('Orders');

  assert.equal(deliveries, 3);
  await polyqueue.expect('DeadOrders', 'sent', { fields: { id: '43' } });
  await polyqueue.expectNone('Invoices');
});
