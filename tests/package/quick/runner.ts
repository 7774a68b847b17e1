// A process of pool.ts. It takes on the folder, the variables and the arguments of each command in turn.
import { readFileSync } from 'node:fs';
import { globalAgent } from 'node:http';
import { createRequire, flushCompileCache, Module, registerHooks } from 'node:module';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { pathToFileURL } from 'node:url';
import zlib from 'node:zlib';
import type { Command, Message } from './pool.ts';

for (const file of ['./hosts.cjs', './forward.cjs']) createRequire(import.meta.url)(file);

const write = process.stdout.write.bind(process.stdout);
const send = (message: Message) => write(`${JSON.stringify(message)}\n`);
const variables = process.env;
// Commands leave their listeners behind.
process.setMaxListeners(0);

for (const stream of ['stdout', 'stderr'] as const) {
  process[stream].setMaxListeners(0).write = (text: string | Uint8Array, ...more: unknown[]) => {
    send({ stream, text: Buffer.from(text).toString() });
    more.find((each) => typeof each === 'function')?.();
    return true;
  };
}

let runs = 0;

/** Sealpost's modules are evaluated anew for each command. Its Wasm and its dependencies stay loaded. */
async function sealpost({ program }: Command): Promise<number> {
  const search = `?run=${++runs}`;
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      const found = next(specifier, context);
      return /\/node_modules\/sealpost\/.*\.mjs$/.test(found.url) ? { ...found, url: found.url + search } : found;
    },
  });
  const ended = new Promise<number>((resolve) =>
    Object.assign(process, { exit: (code = process.exitCode) => resolve(Number(code ?? 0)) }),
  );
  await import(pathToFileURL(program).href + search);
  hooks.deregister();
  return ended;
}

/** wrangler does not export the function that its program calls. It remembers `WRANGLER_OUTPUT_FILE_PATH`, which differs for each upload. */
const RETURN_MAIN = 'return (words) => { outputFilePath = undefined; return main(words); };';
let wranglerMain: ((words: string[]) => Promise<void>) | undefined;

async function wrangler({ program, words }: Command): Promise<number> {
  // It would write every log into the folder of its first command, also while a test removes that folder.
  process.env.WRANGLER_WRITE_LOGS = 'false';
  if (!wranglerMain) {
    const path = join(program, '../../wrangler-dist/cli.js');
    // Under its own name, it would replace wrangler's entry in Node's compile cache.
    const filename = `${path}.pooled.cjs`;
    const copy = Object.assign(new Module(filename), {
      filename,
      paths: createRequire(path).resolve.paths('wrangler'),
    });
    // @ts-expect-error Node's types lack it
    wranglerMain = copy._compile(`${readFileSync(path, 'utf8')}\n${RETURN_MAIN}`, filename);
    flushCompileCache();
    // It compresses each upload only to print that size.
    Object.assign(zlib, { gzipSync: () => Buffer.alloc(0) });
  }
  try {
    await wranglerMain?.(words);
    return Number(process.exitCode ?? 0);
  } catch {
    // It has printed the reason.
    return 1;
  }
}

// An orderly exit would add the modules of each command to Node's compile cache.
const commands = createInterface(process.stdin).on('close', () => process.kill(process.pid, 'SIGKILL'));
commands.on('line', async (line) => {
  const command: Command = JSON.parse(line);
  const { name, program, words, cwd, env, input } = command;
  process.chdir(cwd);
  for (const variable of Object.keys(variables)) delete variables[variable];
  Object.assign(process, {
    env: Object.assign(variables, env),
    argv: [process.execPath, program, ...words],
    exitCode: undefined,
  });
  Object.defineProperty(process, 'stdin', { value: Readable.from([input], { objectMode: false }) });
  const code = await { sealpost, wrangler }[name](command);
  globalAgent.destroy();
  send({ code });
});
