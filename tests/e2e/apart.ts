// Lets tests call a module's exported functions in a child process. The child is reused until the test process exits,
// because loading the module takes most of a second while a call is almost free. This file is also the child's entry
// point.
import { type ChildProcess, fork } from 'node:child_process';
import { pinnedNode } from '../../npm/lib/paths.mjs';

interface Reply {
  id: number;
  value?: unknown;
  error?: unknown;
}

/** Returns a function that calls an export, by name, of the module at this URL. The first call starts the child. */
export function apart(module: string): <Result>(name: string, ...args: unknown[]) => Promise<Result> {
  const pendingCalls = new Map<number, (reply: Reply) => void>();
  let child: ChildProcess | undefined;
  let nextCallId = 0;

  function start(): ChildProcess {
    const started = fork(import.meta.filename, [module], {
      execPath: pinnedNode,
      execArgv: [],
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });
    started.channel?.unref();
    started.on('message', (reply: Reply) => pendingCalls.get(reply.id)?.(reply));
    return started.on('exit', (code, signal) => {
      child = undefined;
      for (const [id, resolve] of pendingCalls)
        resolve({ id, error: new Error(`the process of ${module} ended with ${signal ?? code}`) });
    });
  }

  return async <Result>(name: string, ...args: unknown[]) => {
    const id = nextCallId++;
    child ??= start();
    // The child keeps this process alive only while a call is pending.
    child.ref();
    child.send({ id, name, args });
    const { value, error } = await new Promise<Reply>((resolve) => pendingCalls.set(id, resolve));
    pendingCalls.delete(id);
    if (pendingCalls.size === 0) child?.unref();
    if (error) throw error;
    return value as Result;
  };
}

// In the child process: load the module, and respond to calls from the parent.
if (process.argv[1] === import.meta.filename) {
  const loading = import(process.argv[2] ?? '');
  process.on('disconnect', () => process.exit());
  process.on('message', async ({ id, name, args }: { id: number; name: string; args: unknown[] }) => {
    try {
      process.send?.({ id, value: await (await loading)[name](...args) });
    } catch (error) {
      process.send?.({ id, error });
    }
  });
}
