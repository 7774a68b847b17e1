// Records CPU profiles and heap usage of a Worker through V8's inspector, for the benchmarks.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stackHome } from '../npm/lib/paths.mjs';

/** The time from one sample to the next (µs). */
const INTERVAL_US = 100;
/** The time between two samples of the heap size. */
const HEAP_INTERVAL_MS = 20;
/** The most functions in each printed list, and the most characters of a function's name. */
const LISTED_MAX = 25;
const NAME_CHARS_MAX = 130;

interface Profile {
  nodes: { id: number; callFrame: { functionName: string }; children?: number[] }[];
  samples: number[];
}

/** Profiles `run`, saves the profile for Chrome's DevTools, and returns a report of the most expensive functions. */
export async function profile(
  inspectorUrl: string,
  worker: string,
  name: string,
  run: () => Promise<unknown>,
): Promise<string[]> {
  const { call, close } = await connect(inspectorUrl, worker);
  await call('Profiler.enable');
  await call('Profiler.setSamplingInterval', { interval: INTERVAL_US });
  await call('Profiler.start');
  await run();
  const { profile: cpuProfile } = await call<{ profile: Profile }>('Profiler.stop');
  close();
  const path = join(stackHome, 'profiles', `${name}.cpuprofile`);
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, JSON.stringify(cpuProfile));
  return reportOf(cpuProfile, path);
}

/** Lists the functions with the most samples. `path` is the file in which the profile was saved. */
function reportOf(cpuProfile: Profile, path: string): string[] {
  const names = new Map(
    cpuProfile.nodes.map(({ id, callFrame }) => [
      id,
      // Remove the hashes that Rust adds to function names.
      callFrame.functionName.replace(/::h[0-9a-f]{16}$|\[[0-9a-f]{8,}\]/g, '') || '(anonymous)',
    ]),
  );
  const parents = new Map(cpuProfile.nodes.flatMap(({ id, children = [] }) => children.map((child) => [child, id])));
  /** The call stack of a sample, innermost function first. */
  const stackOf = (id: number | undefined): string[] =>
    id === undefined ? [] : [names.get(id) ?? '', ...stackOf(parents.get(id))];
  const stacks = cpuProfile.samples.map(stackOf).filter(([top = '']) => !/^\((idle|program|root)\)$/.test(top));
  const topFunctions = (functions: string[]): string[] =>
    [...Map.groupBy(functions, (functionName) => functionName)]
      .sort(([, a], [, b]) => b.length - a.length)
      .slice(0, LISTED_MAX)
      .map(([functionName, samples]) => {
        const percent = (100 * samples.length) / stacks.length;
        return `${percent.toFixed(1).padStart(7)} %  ${functionName.slice(0, NAME_CHARS_MAX)}`;
      });
  return [
    `${path}: ${stacks.length} samples. In the function itself:`,
    ...topFunctions(stacks.flatMap((stack) => stack.slice(0, 1))),
    "In Sealpost's functions, with what they call:",
    ...topFunctions(
      stacks.flatMap((stack) => [...new Set(stack)].filter((functionName) => /^<?sealpost::/.test(functionName))),
    ),
  ];
}

/** Returns the peak size of JavaScript's objects and buffers during `run`, including uncollected garbage. */
export async function heapBytesMax(inspectorUrl: string, worker: string, run: () => Promise<void>): Promise<number> {
  const { call, close } = await connect(inspectorUrl, worker);
  const samples: Promise<{ usedSize: number; backingStorageSize: number }>[] = [];
  const sampler = setInterval(() => samples.push(call('Runtime.getHeapUsage')), HEAP_INTERVAL_MS);
  await run().finally(() => clearInterval(sampler));
  const sizes = (await Promise.all(samples)).map(({ usedSize, backingStorageSize }) => usedSize + backingStorageSize);
  close();
  return Math.max(...sizes);
}

async function connect(
  inspectorUrl: string,
  worker: string,
): Promise<{ call: <T>(method: string, params?: object) => Promise<T>; close: () => void }> {
  const targets = (await (await fetch(`${inspectorUrl}/json`)).json()) as {
    id: string;
    webSocketDebuggerUrl: string;
  }[];
  const target = targets.find(({ id }) => id === `core:user:${worker}`);
  if (!target) throw new Error(`the runtime has no Worker ${worker}`);
  const socket = new WebSocket(target.webSocketDebuggerUrl);
  await new Promise((resolve, reject) => {
    socket.onopen = resolve;
    socket.onerror = () => reject(new Error('the inspector cannot be reached'));
  });
  // A call's id is its position in this list, counted from 1.
  const resolvers: ((result: never) => void)[] = [];
  socket.onmessage = ({ data }) => {
    const { id = 0, result } = JSON.parse(String(data)) as { id?: number; result: never };
    resolvers[id - 1]?.(result);
  };
  return {
    call: (method, params = {}) =>
      new Promise((resolve) => {
        resolvers.push(resolve);
        socket.send(JSON.stringify({ id: resolvers.length, method, params }));
      }),
    close: () => socket.close(),
  };
}
