// A server over HTTP.
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

/** How long a connection may idle: longer than its clients keep one, so that none is closed under a request. */
const KEEP_ALIVE_MS = 60_000;

export interface Running {
  url: string;
  /** Ends it, with every connection that is open. */
  close(): Promise<void>;
}

/** Serves requests at an address such as 127.0.0.1:0, until it is closed. A handler that fails closes the connection. */
export async function serve(listen: string, handle: (request: IncomingMessage, response: ServerResponse) => Promise<unknown>): Promise<Running> {
  const server = createServer({ keepAliveTimeout: KEEP_ALIVE_MS }, (request, response) => {
    handle(request, response).catch((error: unknown) => {
      // A client that left while it was still asking is no news.
      if (request.complete) console.error(error);
      response.destroy();
    });
  });
  const { hostname, port } = new URL(`tcp://${listen}`);
  await once(server.listen(Number(port), hostname.replace(/[[\]]/g, '')), 'listening');
  // An error such as a connection that could not be accepted would otherwise end the process.
  server.on('error', console.error);
  return {
    url: `http://${hostname}:${(server.address() as AddressInfo).port}`,
    close: async () => {
      server.close().closeAllConnections();
      await once(server, 'close');
    },
  };
}

/** The whole body of a request. */
export async function bodyOf(request: IncomingMessage): Promise<Buffer> {
  return Buffer.concat(await request.toArray());
}
