// What f319be2 added to the types, held against today's as in compare.ts.
import type * as Today from 'sealpost/testing';
import type * as TodaysPlugin from 'sealpost/vite';
import type * as Released from '../released/client-f319be2/testing.js';
import type * as ReleasedPlugin from '../released/client-f319be2/vite.js';
import type { Used } from './compare.js';

export type { Options } from 'sealpost/vite';

declare const today: Used<typeof Today & typeof TodaysPlugin>;
export const released: Used<typeof Released & typeof ReleasedPlugin> = today;
