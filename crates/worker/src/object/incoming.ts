// Reads a small body for the Durable Object, and keeps the request usable in case the Worker has to handle it.

type Bytes = Uint8Array<ArrayBuffer>;

export class Incoming {
  readonly request: Request;
  #usedBody: Bytes | undefined;

  constructor(request: Request) {
    this.request = request;
  }

  /** Returns undefined if the body is not small. */
  async smallBody(bytesMax: number): Promise<Bytes | undefined> {
    const length = this.request.headers.get('content-length');
    // A copy of the stream costs much CPU time, so it is made only if the body may turn out to be large.
    if (length === null || !this.request.body) return readIfSmall(this.request.clone(), bytesMax);
    if (!(Number(length) <= bytesMax)) return undefined;
    // A body that breaks off counts as empty, which submits no mail or event.
    this.#usedBody = new Uint8Array(await this.request.arrayBuffer().catch(() => new ArrayBuffer(0)));
    // Through a service binding, the header can be wrong.
    return this.#usedBody.length <= bytesMax ? this.#usedBody : undefined;
  }

  /** The request with its whole body. */
  unread(): Request {
    return this.#usedBody ? new Request(this.request, { body: this.#usedBody }) : this.request;
  }
}

async function readIfSmall({ body }: Pick<Request, 'body'>, bytesMax: number): Promise<Bytes | undefined> {
  const reader = body?.getReader();
  const parts = [];
  let bytes = 0;
  for (let part = await reader?.read(); part?.value; part = await reader?.read()) {
    parts.push(part.value);
    bytes += part.value.length;
    if (bytes > bytesMax) {
      // This may settle only when the original body has been read.
      reader?.cancel().catch(() => {});
      return undefined;
    }
  }
  return new Uint8Array(await new Blob(parts).arrayBuffer());
}
