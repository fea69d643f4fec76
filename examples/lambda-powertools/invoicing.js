// A Lambda function that sends one invoice for each order.
import { BatchProcessor, EventType, processPartialResponse } from '@aws-lambda-powertools/batch';
import { Logger } from '@aws-lambda-powertools/logger';
import { SQS } from '@aws-sdk/client-sqs';

const processor = new BatchProcessor(EventType.SQS);
const logger = new Logger({ serviceName: 'invoicing' });
const sqs = new SQS();

async function invoice(record) {
  const { id, amount } = JSON.parse(record.body);
  if (amount < 0) throw new Error(`Order ${id} has a negative amount`);
  await sqs.sendMessage({ QueueUrl: process.env.INVOICES_URL, MessageBody: JSON.stringify({ orderId: id, amount }) });
  logger.info('Invoiced', { id });
}

export async function handler(event, context) {
  logger.addContext(context);
  return processPartialResponse(event, invoice, processor, { context });
}
