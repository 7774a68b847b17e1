// A TCP proxy that tests put in front of a local SMTP server, to cut the connection or fake a reply at a chosen step.
import { once } from 'node:events';
import net from 'node:net';
import tls from 'node:tls';

export interface Fault {
  /** Triggers the fault when it matches all that the client has written so far. `/^$/` triggers at the greeting. */
  at: RegExp;
  /**
   * Cuts the connection, either before the server receives the `command`, or before the client receives the `reply`.
   */
  loses?: 'command' | 'reply';
  /** A reply that the proxy sends itself, instead of forwarding the command or cutting the connection. */
  fakeReply?: string;
}

export interface Proxy {
  port: number;
  /** The fault applies to every new connection until a test removes it. */
  fault?: Fault;
  /** How often the fault has been triggered. */
  faultCount: number;
  stop(): void;
}

export const FINAL_DOT = /\r\n\.\r\n$/;

/** Starts a proxy for the server at `port`. With `secure`, both of its connections use TLS from the start. */
export async function startProxy(port: number, secure?: { key: Buffer; cert: Buffer; ca: Buffer }): Promise<Proxy> {
  const sockets = new Set<net.Socket>();
  const target = { host: '127.0.0.1', port };

  function relay(client: net.Socket) {
    const server = secure ? tls.connect({ ...target, ca: secure.ca }) : net.connect(target);
    const { fault } = proxy;
    let written = '';
    let losesReply = false;
    const cut = () => client.destroy();
    const triggersFault = () => {
      if (!fault?.at.test(written)) return false;
      proxy.faultCount += 1;
      return true;
    };
    for (const socket of [client, server]) sockets.add(socket.setNoDelay().on('error', () => {}));
    client.on('close', () => server.end());
    server.on('close', () => client.end());
    server.on('data', (bytes) => (losesReply ? cut() : client.write(bytes)));
    // Nothing is written yet, so this triggers only a fault that targets the server's greeting.
    losesReply = triggersFault();
    client.on('data', (bytes) => {
      if (fault) written += bytes.toString('latin1');
      if (!triggersFault()) return server.write(bytes);
      if (fault?.fakeReply) return client.write(`${fault.fakeReply}\r\n`);
      if (fault?.loses === 'command') return cut();
      losesReply = true;
      server.write(bytes);
    });
  }

  const listener = secure ? tls.createServer(secure, relay) : net.createServer(relay);
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  const proxy: Proxy = {
    port: (listener.address() as net.AddressInfo).port,
    faultCount: 0,
    stop() {
      listener.close();
      for (const socket of sockets) socket.destroy();
    },
  };
  return proxy;
}
