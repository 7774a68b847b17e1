// Detects that the Wasm instance was interrupted in the middle of its work, by the platform or by a trap (a Wasm
// runtime error, such as a Rust panic).
//
// When an invocation exceeds its CPU time, the platform stops it at any point, runs no `finally` and drops the queued
// microtasks, but keeps sending events to the same isolate. Rust's executor then never runs again, and its allocator
// may be corrupt.
//
// The build substitutes this file's `queueMicrotask` and `WebAssembly.Instance` for the globals in wasm-bindgen's glue
// code. They track work that has begun and not finished.

/** Calls into the instance that have not returned, or have trapped. */
let unfinishedCalls = 0;

/** Runs of Rust's executor that are queued or running. A run that throws is never removed. */
const tasks = new Set<object>();

export function queueMicrotask(run: () => void): void {
  const task = {};
  tasks.add(task);
  globalThis.queueMicrotask(() => {
    run();
    tasks.delete(task);
  });
}

/** A `WebAssembly.Instance` whose exported functions count their unfinished calls. */
class Instance {
  readonly exports: Record<string, unknown> = {};

  constructor(module: WebAssembly.Module, imports: WebAssembly.Imports) {
    for (const [name, value] of Object.entries(new globalThis.WebAssembly.Instance(module, imports).exports)) {
      this.exports[name] =
        typeof value === 'function' ? withCallCount(value as (...args: unknown[]) => unknown) : value;
    }
  }
}

// The export's name is the global expression that the build replaces with this class.
export { Instance as 'WebAssembly.Instance' };

function withCallCount(call: (...args: unknown[]) => unknown): (...args: unknown[]) => unknown {
  return (...args) => {
    unfinishedCalls += 1;
    try {
      return call(...args);
    } catch (error) {
      // A trap, such as a panic, leaves Rust's work half done. Adding one offsets the `finally`, so the call stays
      // counted.
      if (error instanceof WebAssembly.RuntimeError) {
        unfinishedCalls += 1;
        console.error('Critical', error);
      }
      throw error;
    } finally {
      unfinishedCalls -= 1;
    }
  };
}

/** Whether the instance was interrupted since the last check. The caller must then replace it. */
export async function wasCutOff(): Promise<boolean> {
  if (unfinishedCalls === 0 && tasks.size === 0) return false;
  // Another event's tasks may merely be queued. If so, they finish before a microtask that is queued now.
  const earlierTasks = [...tasks];
  await new Promise<void>((resolve) => globalThis.queueMicrotask(resolve));
  if (unfinishedCalls === 0 && !earlierTasks.some((task) => tasks.has(task))) return false;
  unfinishedCalls = 0;
  tasks.clear();
  return true;
}
