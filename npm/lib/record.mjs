// `.sealpost/dev.json`: the face that other programs read, there exactly while the stack is up.
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sendSignal } from './processes.mjs';
import { Failure } from './say.mjs';
import { listens } from './stack.mjs';

/** Writes dev.json whole or not at all: a reader that waits for it must never see half of it. */
export function recordStack(home, settings, secrets, parts) {
  const path = join(home, 'dev.json');
  const record = {
    workerUrl: settings.workerUrl,
    databaseUrl: settings.databaseUrl,
    providerUrl: settings.providerUrl,
    inboxUrl: settings.inboxUrl,
    // Left out where the example app was not started.
    appUrl: settings.appUrl,
    producerToken: secrets.producerToken,
    operatorToken: secrets.operatorToken,
    webhookSecret: secrets.webhookSecret,
    appWebhookSecret: secrets.appWebhookSecret,
    // Each part leads a process group of its own: a negative pid reaches it with everything it started.
    pids: { supervisor: process.pid, ...Object.fromEntries(parts.map((part) => [part.name, part.pid])) },
  };
  writeFileSync(`${path}.new`, `${JSON.stringify(record, null, 2)}\n`, { mode: 0o600 });
  renameSync(`${path}.new`, path);
}

/** Removes dev.json, where this process wrote it. */
export function forgetStack(home) {
  if (readRecord(home)?.pids?.supervisor === process.pid) rmSync(join(home, 'dev.json'), { force: true });
}

/** Removes the dev.json of a killed supervisor, whose parts have ended with it; refuses where a living one still uses the home. */
export async function clearStaleRecord(home) {
  const supervisor = readRecord(home)?.pids?.supervisor;
  if (!supervisor) return;
  if (await isUp(home)) {
    throw new Failure(`A local stack is already running in ${home} (process ${supervisor}), perhaps with your app's dev server: end it, or choose another home with SEALPOST_HOME=FOLDER.`);
  }
  rmSync(join(home, 'dev.json'), { force: true });
}

/** Whether the stack that wrote dev.json still runs. Its process id alone, or its port alone, may be another program's by now. */
export async function isUp(home) {
  const { pids, providerUrl } = readRecord(home) ?? {};
  if (!Number.isInteger(pids?.supervisor) || !URL.canParse(providerUrl)) return false;
  return sendSignal(pids.supervisor, 0) && listens(Number(new URL(providerUrl).port));
}

/** What dev.json has; nothing where no stack is up. */
export function readRecord(home) {
  try {
    return JSON.parse(readFileSync(join(home, 'dev.json'), 'utf8'));
  } catch {
    return undefined;
  }
}
