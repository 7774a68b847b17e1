// The tests run `sealpost` and `wrangler` hundreds of times, and loading them takes ten times as long as their work. So a few processes
// (runner.ts) keep the real programs loaded, and run one command after another. forward.cjs sends the commands here.
import { spawn } from 'node:child_process';
import { on, once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

export interface Command {
  name: 'sealpost' | 'wrangler';
  program: string;
  words: string[];
  cwd: string;
  env: Record<string, string>;
  input: string;
}

export type Message = { stream: 'stdout' | 'stderr'; text: string } | { code: number };

/** Optimising code and collecting garbage would take a fifth of a runner's time. */
const V8_FLAGS = ['--no-opt', '--liftoff-only', '--min-semi-space-size=16'];

/** It takes commands and gives messages as lines of JSON, and ends with this process. */
function startRunner() {
  const env = { NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE };
  const child = spawn(process.execPath, [...V8_FLAGS, join(import.meta.dirname, 'runner.ts')], {
    env,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  for (const each of [child, child.stdout as Socket]) each.unref();
  return { commands: child.stdin, messages: createInterface(child.stdout) };
}

const idle: Record<string, ReturnType<typeof startRunner>[]> = {};

const server = createServer(async (socket) => {
  const [command] = await once(createInterface(socket), 'line');
  const { program }: Command = JSON.parse(command);
  idle[program] ??= [];
  const runner = idle[program].pop() ?? startRunner();
  runner.commands.write(`${command}\n`);
  for await (const [message] of on(runner.messages, 'line', { close: ['close'] })) {
    socket.write(`${message}\n`);
    if (!('code' in JSON.parse(message))) continue;
    idle[program].push(runner);
    break;
  }
  socket.end();
});
await once(server.listen(0, '127.0.0.1').unref(), 'listening');

/**
 * Adds the variables with which commands run in the pool. A `sealpost` that reads its input or shares its terminal
 * needs `SEALPOST_TEST_OWN_PROCESS`; its wranglers still run in the pool.
 */
export function pooled(env: Record<string, string | undefined>): Record<string, string | undefined> {
  return {
    ...env,
    NODE_OPTIONS: `${env.NODE_OPTIONS ?? ''} --require "${join(import.meta.dirname, 'forward.cjs')}"`,
    SEALPOST_TEST_POOL: String((server.address() as AddressInfo).port),
  };
}
