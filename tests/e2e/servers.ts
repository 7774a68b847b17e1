// The databases and provider models of all stacks of a test process. They run in one process beside it (see apart.ts): a test that
// computes must not delay their responses, and the model's timers never end.
import { startDatabase } from '../../npm/local/database.ts';
import { startProvider } from '../../npm/local/provider.ts';
import type { Running } from '../../npm/local/serve.ts';

const ANYWHERE = { listen: '127.0.0.1:0', latencyMs: 0 };

const running = new Map<string, Running>();

function keep(server: Running): string {
  running.set(server.url, server);
  return server.url;
}

export const database = async (file: string): Promise<string> => keep(await startDatabase({ ...ANYWHERE, file }));

export async function provider(): Promise<string> {
  const { url, close } = await startProvider({ ...ANYWHERE, ratePerSecond: 0, exampleDomains: true });
  // The model outlives its port, and would keep its mails and go on posting events.
  return keep({ url, close: () => fetch(`${url}/_/reset`, { method: 'POST' }).then(close, close) });
}

export async function stop(url: string): Promise<void> {
  await running.get(url)?.close();
  running.delete(url);
}
