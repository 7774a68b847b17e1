// The servers of the local stack as verbs of the command: each runs until a signal ends it.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Failure, say } from '../lib/say.mjs';
import { smtpPort } from '../lib/settings.mjs';
import { startDatabase } from './database.ts';
import { startProvider } from './provider.ts';
import type { Running } from './serve.ts';

/** What was said with the verb, and the defaults. */
type Options = Record<string, string>;

export async function runDatabase({ listen = '', file, 'latency-ms': latencyMs, 'auth-token': token }: Options): Promise<void> {
  const folder = file ? undefined : mkdtempSync(join(tmpdir(), 'sealpost-'));
  if (folder) process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const path = file ?? join(folder ?? '', 'outbox.db');
  const server = await listening(listen, startDatabase({ listen, file: path, latencyMs: Number(latencyMs), token }));
  say(`database listening on ${server.url} (${file ?? 'a temporary file'})`);
  await untilEnded(server);
}

export async function runProvider({ listen = '', file, project, 'rate-per-second': rate, 'latency-ms': latencyMs, 'allow-example-domains': domains }: Options): Promise<void> {
  const options = { listen, ratePerSecond: Number(rate), latencyMs: Number(latencyMs), exampleDomains: domains === 'true', file, project };
  const port = smtpPort();
  const server = await listening(listen, startProvider(options));
  const smtp = port === undefined ? undefined : await listening(`127.0.0.1:${port}`, server.listenForSmtp(port), 'SEALPOST_SMTP_PORT');
  say(`provider model: ${server.url} (inbox page, API and faults under /_/)${smtp ? ` and ${smtp.url}` : ''}`);
  await untilEnded(server);
  await smtp?.close();
}

async function listening<Server>(address: string, starting: Promise<Server>, setting = '--listen'): Promise<Server> {
  try {
    return await starting;
  } catch (error) {
    if ((error as { code?: string }).code !== 'EADDRINUSE') throw error;
    throw new Failure(`${address} is in use by another program: end it, or give another address with ${setting}`);
  }
}

async function untilEnded(server: Running): Promise<void> {
  await new Promise((ended) => {
    for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, ended);
  });
  await server.close();
}
