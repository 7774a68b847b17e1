// A process pool that speeds up the package tests. They run `sealpost` and `wrangler` hundreds of times, and loading
// those programs takes ten times as long as their work. So a few processes (runner.ts) keep them loaded and run one
// command after another. forward.cjs sends each command to this module's TCP server.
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

/** A piece of a command's output, or its exit code, which is always its last message. */
export type Message = { stream: 'stdout' | 'stderr'; text: string } | { code: number };

/** These flags reduce code optimisation and garbage collection, which would take a fifth of a runner's time. */
const V8_FLAGS = ['--no-opt', '--liftoff-only', '--min-semi-space-size=16'];

/** Starts a runner, which reads `Command`s and writes `Message`s as lines of JSON, and exits with this process. */
function startRunner() {
  const env = { NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE };
  const child = spawn(process.execPath, [...V8_FLAGS, join(import.meta.dirname, 'runner.ts')], {
    env,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  for (const handle of [child, child.stdout as Socket]) handle.unref();
  return { commands: child.stdin, messages: createInterface(child.stdout) };
}

/** The idle runners, by the path of the program that they have loaded. */
const idle: Record<string, ReturnType<typeof startRunner>[]> = {};

// Each connection carries one command. Forward the runner's messages up to the exit code, then reuse the runner.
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
 * Adds the environment variables that send commands to the pool. A `sealpost` command that reads stdin or shares its
 * terminal must also get `SEALPOST_TEST_OWN_PROCESS`. The wrangler commands that it starts still use the pool.
 */
export function pooled(env: Record<string, string | undefined>): Record<string, string | undefined> {
  return {
    ...env,
    NODE_OPTIONS: `${env.NODE_OPTIONS ?? ''} --require "${join(import.meta.dirname, 'forward.cjs')}"`,
    SEALPOST_TEST_POOL: String((server.address() as AddressInfo).port),
  };
}
