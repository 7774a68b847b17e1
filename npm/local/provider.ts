// The provider model behind a port. Its rules are the ones that the simulation runs, compiled to Wasm.
import { bodyOf, serve, type Running } from './serve.ts';
import { program } from './program.ts';

export interface Options {
  listen: string;
  /** Requests a second before it answers 429; 0 for no limit. */
  ratePerSecond: number;
  /** How long every request waits first. */
  latencyMs: number;
  /** Whether recipients at example.com and test.com are accepted; the real provider refuses them. */
  exampleDomains: boolean;
}

/** Starts it. */
export function startProvider({ listen, ratePerSecond, latencyMs, exampleDomains }: Options): Promise<Running> {
  const provider = new (program().Provider)(ratePerSecond, latencyMs, exampleDomains);
  return serve(listen, async (request, response) => {
    const body = await bodyOf(request);
    const answer = await provider.answer(request.method ?? '', request.url ?? '', request.rawHeaders, body);
    try {
      // A fault wants the connection closed without a word.
      if (answer.status === undefined) return response.destroy();
      response.writeHead(answer.status, answer.headers);
      response.flushHeaders();
      for (let piece; (piece = await answer.piece()); ) response.write(piece);
      response.end();
    } catch {
      response.destroy();
    } finally {
      answer.free();
    }
  });
}
