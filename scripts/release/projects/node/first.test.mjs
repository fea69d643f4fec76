import { test } from 'node:test';
import { SQS } from '@aws-sdk/client-sqs';
import { usePolyqueue } from 'polyqueue-test';

const polyqueue = usePolyqueue();

test('unpaid orders expire', async () => {
  const sqs = new SQS();
  const { QueueUrl } = await sqs.createQueue({ QueueName: 'orders' });
  await sqs.sendMessage({ QueueUrl, MessageBody: '{"id": "42"}' });

  await polyqueue.advance('14d');

  await polyqueue.expect('orders', 'expired', { fields: { id: '42' }, exactly: 1 });
});
