// `import` would first search the whole of Miniflare's text for its exports, which doubles the time that it takes to load.
import { createRequire } from 'node:module';

export const { Miniflare, convertV4MiniflareOptions }: typeof import('miniflare') = createRequire(import.meta.url)(
  'miniflare',
);
