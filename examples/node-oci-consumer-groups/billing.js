// Sends one invoice for each order that the consumer group "billing" gets.
import { client, send } from './queues.js';

const orders = { queueId: process.env.ORDERS_ID, consumerGroupId: process.env.BILLING_GROUP_ID };
const invoiced = new Set(); // a real application keeps these in its database

async function invoice({ id, amount }) {
  if (amount < 0) throw new Error(`Order ${id} has a negative amount`);
  if (!invoiced.has(id)) {
    await send(process.env.INVOICES_ID, { orderId: id, amount });
    invoiced.add(id);
  }
}

while (true) {
  try {
    const { getMessages } = await client.getMessages(orders);
    for (const { content, receipt } of getMessages.messages) {
      await invoice(JSON.parse(content));
      await client.deleteMessage({ ...orders, messageReceipt: receipt });
    }
  } catch (error) {
    console.warn(error.message);
  }
}
