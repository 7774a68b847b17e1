// The subset of Vite's types that Sealpost's plugin uses. They are declared here because only the app depends on Vite.
import type { Server as HttpServer, IncomingMessage, ServerResponse } from 'node:http';

export type Middleware = (request: IncomingMessage, response: ServerResponse, next: () => void) => void;

export interface Config {
  command: 'serve' | 'build';
  root: string;
  base: string;
  /** Empty if the app has no public folder. */
  publicDir: string;
  plugins: { name: string }[];
  logger: Record<'info' | 'warn' | 'error', (text: string) => void>;
}

/** A dev server or a preview server. */
export interface Server {
  config: Config;
  /** Null in middleware mode. */
  httpServer: HttpServer | null;
  middlewares: { use(middleware: Middleware): void };
}

/** A chunk has `code`, and an asset `source`. */
export interface Output {
  code?: string;
  source?: string | Uint8Array;
}
