// Loads Miniflare for the tests with `require`. An `import` would first scan the whole CommonJS source for its exports,
// which doubles the loading time.
import { createRequire } from 'node:module';

export const { Miniflare, convertV4MiniflareOptions }: typeof import('miniflare') = createRequire(import.meta.url)(
  'miniflare',
);
