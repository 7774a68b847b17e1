// Tests the local stack of a project with Turso beside `turso dev`, which listens on port 8080.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { test } from 'node:test';
import { Part } from '../../npm/lib/part.mjs';
import { listens, WORKER_READY_MS } from '../../npm/lib/stack.mjs';
import { freePort } from '../e2e/ports.mjs';
import { command, env } from './installed.mjs';
import { newProject } from './project.mjs';

const TURSO_PORT = 8080;
const skip = ((await listens(TURSO_PORT)) || (await listens(8023))) && 'port 8080 or 8023 is in use';

/** Starts `sealpost dev` with the default port for its database. */
async function startDev({ home, readSaved, stopAfterTest }) {
  const ports = { SEALPOST_PORT: await freePort(), SEALPOST_PROVIDER_PORT: await freePort() };
  const part = await stopAfterTest(
    new Part({
      name: 'stack',
      program: 'sh',
      args: ['-c', 'cd "$0" && exec "$1" dev', home, command],
      env: { ...env, ...ports },
      logPath: join(home, 'dev.log'),
    }),
  );
  await part.ready(() => part.tail.includes('sealpost ready'), WORKER_READY_MS);
  return Object.assign(part, readSaved('dev'));
}

async function takeTursoPort(context) {
  const server = createServer((socket) => socket.destroy()).listen(TURSO_PORT, '127.0.0.1');
  context.after(() => once(server.close(), 'close'));
  await once(server, 'listening');
}

test("a project's stack leaves port 8080 free", { skip }, async (context) => {
  const { databaseUrl } = await startDev(await newProject(context, { init: '--database turso' }));
  await takeTursoPort(context);
  assert.equal(databaseUrl, 'http://127.0.0.1:8023');
});
