// Wraps Cloudflare's TCP socket in simple methods, which socket.rs calls to speak SMTP.
import { connect, type Socket } from 'cloudflare:sockets';

export class Connection {
  #socket!: Socket;
  #reader!: ReadableStreamDefaultReader<Uint8Array>;
  #writer!: WritableStreamDefaultWriter<Uint8Array>;

  constructor(hostname: string, port: number, secureTransport: string) {
    this.#use(connect({ hostname, port }, { secureTransport, allowHalfOpen: false }));
  }

  async opened(): Promise<void> {
    await this.#socket.opened;
  }

  /** Returns the next bytes, or undefined when the server has closed the connection. */
  async read(): Promise<Uint8Array | undefined> {
    return (await this.#reader.read()).value;
  }

  write(bytes: Uint8Array): Promise<void> {
    return this.#writer.write(bytes);
  }

  startTls(): Promise<void> {
    this.#reader.releaseLock();
    this.#writer.releaseLock();
    this.#use(this.#socket.startTls());
    return this.opened();
  }

  /** Writes last bytes, if there are any, and closes. It never fails. */
  async close(bytes: Uint8Array): Promise<void> {
    if (bytes.length > 0) await this.write(bytes).catch(() => {});
    await this.#socket.close().catch(() => {});
  }

  #use(socket: Socket): void {
    // Avoid unhandled rejections. The next read or write reports the same failure.
    for (const promise of [socket.opened, socket.closed]) promise.catch(() => {});
    this.#socket = socket;
    this.#reader = socket.readable.getReader();
    this.#writer = socket.writable.getWriter();
  }
}

export async function connectSocket(hostname: string, port: number, secureTransport: string): Promise<Connection> {
  return new Connection(hostname, port, secureTransport);
}
