// The provider model behind a port. Its rules are the ones that the simulation runs, compiled to Wasm.
import { bodyOf, serve, type Running } from './serve.ts';
import { Inbox } from './inbox/index.ts';
import { Preview } from './preview.ts';
import { program } from './program.ts';
import { answerSite, isForSite } from './site.ts';

export interface Options {
  listen: string;
  /** Requests a second before it answers 429; 0 for no limit. */
  ratePerSecond: number;
  /** How long every request waits first. */
  latencyMs: number;
  /** Whether recipients at example.com and test.com are accepted; the real provider refuses them. */
  exampleDomains: boolean;
  /** Where the inbox keeps its mails. */
  file?: string;
  /** The folder whose templates the preview shows. */
  project?: string;
}

/** Starts it. */
export async function startProvider({ listen, ratePerSecond, latencyMs, exampleDomains, file, project }: Options): Promise<Running> {
  const provider = new (program().Provider)(ratePerSecond, latencyMs, exampleDomains);
  const get = async (path: string): Promise<unknown> => {
    const answer = await provider.answer('GET', path, [], new Uint8Array());
    const pieces = [];
    for (let piece; (piece = await answer.piece()); ) pieces.push(piece);
    answer.free();
    return JSON.parse(Buffer.concat(pieces).toString());
  };
  const inbox = new Inbox({ takeChange: () => provider.takeChange(), get }, file);
  const preview = project === undefined ? undefined : new Preview(project);
  const server = await serve(listen, async (request, response) => {
    const body = await bodyOf(request);
    if (isForSite(request)) return answerSite(inbox, preview, request, response);
    const answer = await provider.answer(request.method ?? '', request.url ?? '', request.rawHeaders, body);
    if (request.url?.split('?')[0] === '/_/reset' && answer.status === 200) inbox.empty();
    inbox.keepUp();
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
  return { url: server.url, close: () => server.close().then(() => inbox.close()) };
}
