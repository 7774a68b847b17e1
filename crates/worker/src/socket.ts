// A TCP connection, for socket.rs.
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

  /** The next bytes; nothing at the end. */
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
    // Each failure also reaches whoever reads or writes.
    for (const promise of [socket.opened, socket.closed]) promise.catch(() => {});
    [this.#socket, this.#reader, this.#writer] = [socket, socket.readable.getReader(), socket.writable.getWriter()];
  }
}

export async function connectSocket(hostname: string, port: number, secureTransport: string): Promise<Connection> {
  return new Connection(hostname, port, secureTransport);
}
