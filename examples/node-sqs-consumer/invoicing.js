// Sends one invoice for each order.
const { SQS } = require('@aws-sdk/client-sqs');
const { Consumer } = require('sqs-consumer');

const sqs = new SQS();
const invoiced = new Set(); // a real application keeps these in its database

async function invoice({ id, amount }) {
  if (amount < 0) throw new Error(`Order ${id} has a negative amount`);
  if (!invoiced.has(id)) {
    await sqs.sendMessage({ QueueUrl: process.env.INVOICES_URL, MessageBody: JSON.stringify({ orderId: id, amount }) });
    invoiced.add(id);
  }
}

const consumer = Consumer.create({
  queueUrl: process.env.ORDERS_URL,
  async handleMessage(message) {
    await invoice(JSON.parse(message.Body));
    return message; // deletes it
  },
});
consumer.on('error', (error) => console.warn(error.message));
consumer.on('processing_error', (error) => console.warn(error.message));

if (require.main === module) consumer.start();

module.exports = { consumer };
