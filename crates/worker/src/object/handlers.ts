// Presents forwarded work to the Rust handlers as the platform would, and turns their results into plain data.
import type * as Handlers from 'wasm-bindings';
import type { Env, WorkContext } from './calls.ts';
import {
  type Batch,
  type Decision,
  type Performed,
  type PlainResponse,
  type RequestWork,
  SMALL_BYTES_MAX,
  type Work,
} from './protocol.ts';

/** Resolves after whatever else waits for the thread. */
export const nextTurn = () => new Promise((resolve) => setTimeout(resolve, 0));

export async function runHandler(
  handlers: typeof Handlers,
  work: Work,
  env: Env,
  context: WorkContext,
): Promise<Performed> {
  switch (work.kind) {
    case 'request':
      return { response: await runRequest(handlers, work, env, context) };
    case 'batch': {
      const decisions: Decision[] = [];
      const messages: Batch['messages'] = work.messages.map((message, index) => ({
        ...message,
        ack() {
          decisions[index] = 'ack';
        },
        retry(options) {
          decisions[index] = options ?? {};
        },
      }));
      await handlers.queue({ queue: work.queue, messages }, env, context);
      return { decisions };
    }
    case 'tick':
      await handlers.scheduled(undefined, env, context);
      return {};
  }
}

export async function runRequest(
  handlers: typeof Handlers,
  { url, method, headers, body, app, ids }: RequestWork,
  env: Env,
  context: WorkContext,
): Promise<PlainResponse> {
  const content = body.length > SMALL_BYTES_MAX ? inTurns(body) : body;
  const request = new Request(url, { method, headers, body: method === 'POST' ? content : null });
  const response = await respond(handlers, request, app, env, { ...context, ...ids });
  return { status: response.status, headers: [...response.headers], body: await response.arrayBuffer() };
}

/** Hands over a long body in parts, so that a code need not wait until its files are decoded. */
function inTurns(body: Uint8Array): ReadableStream<Uint8Array> {
  let start = 0;
  return new ReadableStream({
    async pull(controller) {
      await nextTurn();
      controller.enqueue(body.subarray(start, start + SMALL_BYTES_MAX));
      start += SMALL_BYTES_MAX;
      if (start >= body.length) controller.close();
    },
  });
}

/** Delivers a few events, and returns whether the run has asked for a successor, which it does by calling the Worker. */
export async function runEvents(handlers: typeof Handlers, env: Env, context: WorkContext): Promise<boolean> {
  let needsSuccessor = false;
  const fetch = async () => {
    needsSuccessor = true;
    return new Response();
  };
  await handlers.deliverEvents(env, { ...context, exports: { default: { fetch } } });
  return needsSuccessor;
}

/** Handles a public request, or one through the binding of `app`. */
export function respond(
  handlers: typeof Handlers,
  request: Request,
  app: string | undefined,
  env: Env,
  context: WorkContext,
): Promise<Response> {
  return app === undefined ? handlers.fetch(request, env, context) : handlers.fetchBound(request, app, env, context);
}
