const { SQS } = require('@aws-sdk/client-sqs');
const { usePolyqueue } = require('polyqueue-test');

const polyqueue = usePolyqueue({ queues: 'queues.yaml' });
process.env.ORDERS_URL = polyqueue.queueUrl('orders');
process.env.INVOICES_URL = polyqueue.queueUrl('invoices');
const { consumer } = require('./invoicing');

beforeAll(() => consumer.start());
afterAll(() => consumer.stop({ abort: true }));

const sqs = new SQS();
const sendOrder = (order) => sqs.sendMessage({ QueueUrl: process.env.ORDERS_URL, MessageBody: JSON.stringify(order) });

test('an order is invoiced', async () => {
  await sendOrder({ id: '42', amount: 10 });

  await polyqueue.expect('invoices', 'sent', { fields: { orderId: '42', amount: 10 }, exactly: 1 });
  await polyqueue.awaitIdle('orders');
});

test('an invalid order is retried and dead-lettered', async () => {
  await sendOrder({ id: '43', amount: -1 });

  const { deliveries } = await polyqueue.advanceUntilDeadLettered('orders');

  expect(deliveries).toBe(3);
  await polyqueue.expect('orders-dead', 'sent', { fields: { id: '43' } });
  await polyqueue.expectNone('invoices');
});

test('an order that is delivered twice is invoiced once', async () => {
  await polyqueue.inject({ queue: 'orders', duplicate: true });
  await sendOrder({ id: '44', amount: 10 });

  await polyqueue.expectRequest('DeleteMessage', { queue: 'orders', atLeast: 2 });
  await polyqueue.expect('invoices', 'sent', { exactly: 1 });
});

test('an order whose deletion fails is invoiced once', async () => {
  const fault = await polyqueue.inject('DeleteMessage', { queue: 'orders', error: true });
  await sendOrder({ id: '45', amount: 10 });

  await fault.awaitHit();
  await polyqueue.advance('30s'); // the visibility timeout

  await polyqueue.expect('orders', 'deleted');
  await polyqueue.expect('invoices', 'sent', { exactly: 1 });
});
