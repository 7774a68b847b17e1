// What a Worker's own code takes, as V8's inspector sees it. The runtime's process does more, such as to carry requests, which no
// platform counts.

/** The time from one sample to the next (µs), and the longest that still counts as work in between (ms). */
const INTERVAL_US = 100;
const SAMPLE_MS_MAX = 1;
/** The time from one look at the heap to the next (ms). */
const HEAP_INTERVAL_MS = 20;

interface Profile {
  nodes: { id: number; callFrame: { functionName: string } }[];
  samples: number[];
  /** From the sample before (µs). */
  timeDeltas: number[];
}

/** Runs something and returns how long the Worker's code ran meanwhile (ms). `inspectorUrl` is the runtime's. */
export async function ownCpuMs(inspectorUrl: string, worker: string, run: () => Promise<void>): Promise<number> {
  const { ask, close } = await connect(inspectorUrl, worker);
  await ask('Profiler.enable');
  await ask('Profiler.setSamplingInterval', { interval: INTERVAL_US });
  await ask('Profiler.start');
  await run();
  const { profile } = await ask<{ profile: Profile }>('Profiler.stop');
  close();
  const resting = new Set(profile.nodes.filter(({ callFrame }) => /^\((idle|program|root)\)$/.test(callFrame.functionName)).map(({ id }) => id));
  const times = profile.samples.map((node, place) => (resting.has(node) ? 0 : (profile.timeDeltas[place + 1] ?? 0) / 1_000));
  return times.filter((ms) => ms < SAMPLE_MS_MAX).reduce((sum, ms) => sum + ms, 0);
}

/** Runs something and returns the most that JavaScript's objects and buffers took meanwhile, with garbage not yet collected (bytes). */
export async function heapBytesMax(inspectorUrl: string, worker: string, run: () => Promise<void>): Promise<number> {
  const { ask, close } = await connect(inspectorUrl, worker);
  const samples: Promise<{ usedSize: number; backingStorageSize: number }>[] = [];
  const sampler = setInterval(() => samples.push(ask('Runtime.getHeapUsage')), HEAP_INTERVAL_MS);
  await run().finally(() => clearInterval(sampler));
  const sizes = (await Promise.all(samples)).map(({ usedSize, backingStorageSize }) => usedSize + backingStorageSize);
  close();
  return Math.max(...sizes);
}

async function connect(inspectorUrl: string, worker: string): Promise<{ ask: <T>(method: string, params?: object) => Promise<T>; close: () => void }> {
  const targets = (await (await fetch(`${inspectorUrl}/json`)).json()) as { id: string; webSocketDebuggerUrl: string }[];
  const target = targets.find(({ id }) => id === `core:user:${worker}`);
  if (!target) throw new Error(`the runtime has no Worker ${worker}`);
  const socket = new WebSocket(target.webSocketDebuggerUrl);
  await new Promise((resolve, reject) => {
    socket.onopen = resolve;
    socket.onerror = () => reject(new Error('the inspector cannot be reached'));
  });
  const waiting: ((result: never) => void)[] = [];
  socket.onmessage = ({ data }) => {
    const { id = 0, result } = JSON.parse(String(data)) as { id?: number; result: never };
    waiting[id - 1]?.(result);
  };
  return {
    ask: (method, params = {}) => new Promise((resolve) => socket.send(JSON.stringify({ id: waiting.push(resolve), method, params }))),
    close: () => socket.close(),
  };
}
