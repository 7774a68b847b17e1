// A compile-time compatibility test for the types that release 0.5.0 (commit f319be2) added. As in compare.ts, the
// assignment compiles only if the current types can be used in place of the released ones.
import type * as Today from 'sealpost/testing';
import type * as TodaysPlugin from 'sealpost/vite';
import type * as Released from '../released/client-f319be2/testing.js';
import type * as ReleasedPlugin from '../released/client-f319be2/vite.js';
import type { Used } from './compare.js';

export type { Options } from 'sealpost/vite';

// `Used<T>` rewrites a type so that added fields and string values are compatible, and removed ones are not.
declare const today: Used<typeof Today & typeof TodaysPlugin>;
export const released: Used<typeof Released & typeof ReleasedPlugin> = today;
