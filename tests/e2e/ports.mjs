// Ports for servers that have to know their address before they start, and keep it when they start again.
import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

/** Below the ports that a system hands out by itself (from 32768 on Linux): any connection may take one of those at any time. */
const FIRST_PORT = 20_000;
const PAIRS = 5_000;

/** A free port of 127.0.0.1. The port above it is its lock: this process holds that until it ends, so no other test takes the pair. */
export async function freePort() {
  const first = randomInt(PAIRS);
  for (let step = 0; step < PAIRS; step += 1) {
    const port = FIRST_PORT + 2 * ((first + step) % PAIRS);
    const lock = await listen(port + 1);
    if (!lock) continue;
    lock.unref();
    const probe = await listen(port);
    if (probe) return new Promise((resolve) => probe.close(() => resolve(port)));
  }
  throw new Error(`no port from ${FIRST_PORT} to ${FIRST_PORT + 2 * PAIRS} is free`);
}

/** Resolves with a server at this port, or with nothing where it is taken. */
function listen(port) {
  return new Promise((resolve) => {
    const server = createServer().once('error', () => resolve(undefined));
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}
