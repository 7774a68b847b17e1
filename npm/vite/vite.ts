// What the plugin uses of Vite, which is the app's dependency and not ours.
import type { Server as HttpServer, IncomingMessage, ServerResponse } from 'node:http';

export type Middleware = (request: IncomingMessage, response: ServerResponse, next: () => void) => void;

export interface Config {
  command: 'serve' | 'build';
  root: string;
  base: string;
  /** Empty where there is none. */
  publicDir: string;
  plugins: { name: string }[];
  logger: Record<'info' | 'warn' | 'error', (text: string) => void>;
}

/** A dev server or a preview server. */
export interface Server {
  config: Config;
  /** Nothing in middleware mode. */
  httpServer: HttpServer | null;
  middlewares: { use(middleware: Middleware): void };
}

/** A chunk has `code`, and an asset `source`. */
export interface Output {
  code?: string;
  source?: string | Uint8Array;
}
