// Stores an order and its receipt in one transaction of the app's D1.
import { env, waitUntil } from 'cloudflare:workers';
import { handOver } from 'sealpost';
import { outbox } from './sealpost.server';

export type Order = { id: string; email: string; product: string };

/** Returns the order that is stored under this id, which is the earlier one if the form was sent before. */
export async function storeOrder(order: Order): Promise<Order> {
  const { id, email, product } = order;
  const receipt = outbox.statement({
    family: 'notice',
    idempotencyKey: `order-${id}`,
    to: email,
    content: { subject: 'Your receipt', text: `Thank you for your order.\n\n${product}\nOrder ${id}` },
  });
  try {
    await env.DB.batch([
      env.DB.prepare('INSERT INTO orders (id, email, product) VALUES (?, ?, ?)').bind(id, email, product),
      receipt,
    ]);
    return order;
  } catch (error) {
    // A repeated id fails the whole batch, so it stores no second receipt either.
    const earlier = await env.DB.prepare('SELECT id, email, product FROM orders WHERE id = ?').bind(id).first<Order>();
    if (!earlier) throw error;
    return earlier;
  } finally {
    // The visitor does not wait for this. If it fails, the scheduled handler in workers/app.ts catches up.
    waitUntil(handOver(outbox, receipt));
  }
}
