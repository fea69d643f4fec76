import { send } from './queues.js';

export function placeOrder(order) {
  return send(process.env.ORDERS_ID, order, { amount: String(order.amount) }); // filters see only the attributes
}
