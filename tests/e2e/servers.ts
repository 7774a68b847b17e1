// Starts and stops the development databases and provider models (mocks of Resend) that test stacks use, and identifies
// each by its URL. This module runs in a child process (see apart.ts), so that a CPU-heavy test does not delay the
// servers' responses, and the model's endless timers do not keep the test process alive.
import { startDatabase } from '../../npm/local/database.ts';
import { startProvider } from '../../npm/local/provider.ts';
import type { Running } from '../../npm/local/serve.ts';

/** Port 0 selects any free port. */
const ON_FREE_PORT = { listen: '127.0.0.1:0', latencyMs: 0 };

const running = new Map<string, Running>();

function register(server: Running): string {
  running.set(server.url, server);
  return server.url;
}

export const database = async (file: string): Promise<string> =>
  register(await startDatabase({ ...ON_FREE_PORT, file }));

export async function provider(): Promise<string> {
  // The model has no rate limit, and accepts recipients at domains such as example.org.
  const { url, close } = await startProvider({ ...ON_FREE_PORT, ratePerSecond: 0, exampleDomains: true });
  // Reset the model before closing its port. Otherwise it would keep its mails in memory and go on posting events.
  return register({ url, close: () => fetch(`${url}/_/reset`, { method: 'POST' }).then(close, close) });
}

export async function stop(url: string): Promise<void> {
  await running.get(url)?.close();
  running.delete(url);
}
