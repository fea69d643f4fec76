// Sends one invoice for each order.
import { mns, send } from './queues.js';

const WAIT_SECONDS = 20;
const invoiced = new Set(); // a real application keeps these in its database

async function invoice({ id, amount }) {
  if (amount < 0) throw new Error(`Order ${id} has a negative amount`);
  if (!invoiced.has(id)) {
    await send('invoices', { orderId: id, amount });
    invoiced.add(id);
  }
}

while (true) {
  try {
    const { body: message } = await mns.receiveMessage('orders', WAIT_SECONDS);
    await invoice(JSON.parse(Buffer.from(message.MessageBody, 'base64')));
    await mns.deleteMessage('orders', message.ReceiptHandle);
  } catch (error) {
    if (error.name !== 'MNSMessageNotExistError') console.warn(error.message); // an empty queue is an error in MNS
  }
}
