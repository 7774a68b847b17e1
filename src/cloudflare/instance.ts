// The program, on a Wasm instance that is whole.
import Shim from 'worker-build-shim';
import { wasCutOff } from './recovery.ts';

/** The shim makes a new instance before the next event once this is set. */
declare const __worker_init_state: { criticalError: boolean };

export async function wholeInstance(context: unknown, env: unknown): Promise<Shim> {
  if (await wasCutOff()) __worker_init_state.criticalError = true;
  return new Shim(context, env);
}
