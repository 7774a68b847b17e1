// Provides the Rust handlers to each event. If a panic or the CPU limit has left the Wasm instance broken, the instance
// is replaced first.
import * as handlers from 'wasm-bindings';
import { wasCutOff } from './recovery.ts';

// The default of ten frames ends before the stack of a panic reaches our code.
Object.assign(Error, { stackTraceLimit: 100 });

/** Stays set if the replacement fails too, so that the next event tries again. */
let isBroken = false;

/** Returns the handlers of an intact instance. `wasCutOff` detects work that was interrupted halfway. */
export async function wholeInstance(): Promise<typeof handlers> {
  if (await wasCutOff()) isBroken = true;
  if (isBroken) {
    console.log('Reinitializing Wasm application');
    handlers.__wbg_reset_state();
    isBroken = false;
  }
  return handlers;
}
