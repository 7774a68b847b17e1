// The provider model behind a port. Its rules are the ones that the simulation runs, compiled to Wasm.
import { program } from '../lib/parser.mjs';
import { importBundle } from '../lib/paths.mjs';
import { bodyOf, serve, type Running } from './serve.ts';
import { Inbox } from './inbox/index.ts';
import type { Change } from './inbox/store.ts';
import type { MimeProviders } from './mime/index.ts';
import { Preview } from './preview.ts';
import { answerSite, isForSite } from './site.ts';

interface Answer {
  /** Nothing where the connection is to be closed without an answer. */
  status: number | undefined;
  /** Names and values in turn. */
  headers: string[];
  /** The next piece of the body; nothing at its end. */
  piece(): Promise<Uint8Array | undefined>;
  free(): void;
}

/** One request to the provider model. There is no `status` where the answer broke off, and no `json` where it is none. */
export type Ask = (method: string, path: string, headers?: string[], body?: string) => Promise<{ status?: number; json?: unknown }>;

interface Provider {
  respond(method: string, url: string, headers: string[], body: Uint8Array): Promise<Answer>;
  takeChange(): string | undefined;
}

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

export interface RunningProvider extends Running {
  /** Takes mails by SMTP too, at a port of 127.0.0.1. */
  listenForSmtp(port: number): Promise<Running>;
}

/** Starts it. */
export async function startProvider({ listen, ratePerSecond, latencyMs, exampleDomains, file, project }: Options): Promise<RunningProvider> {
  const provider: Provider = new (program().Provider)(ratePerSecond, latencyMs, exampleDomains);
  const ask: Ask = async (method, path, headers = [], body = '') => {
    const answer = await provider.respond(method, path, headers, Buffer.from(body));
    if (method === 'POST') inbox.keepUp();
    let status: number | undefined;
    try {
      const pieces = [];
      for (let piece; (piece = await answer.piece()); ) pieces.push(piece);
      status = answer.status;
      return { status, json: JSON.parse(Buffer.concat(pieces).toString()) };
    } catch {
      return { status };
    } finally {
      answer.free();
    }
  };
  let mime: MimeProviders | undefined;
  const loadMime = async (): Promise<MimeProviders> => {
    const loaded = (await importBundle('mime')) as { MimeProviders: typeof MimeProviders };
    mime ??= new loaded.MimeProviders(ask);
    return mime;
  };
  const takeChange = (): Change | undefined => {
    const change = JSON.parse(provider.takeChange() ?? 'null') as Change | undefined;
    if (change) mime?.restore(change);
    return change;
  };
  const inbox: Inbox = new Inbox({ takeChange, get: async (path) => (await ask('GET', path)).json }, file, project);
  const preview = project === undefined ? undefined : new Preview(project);
  const server = await serve(listen, async (request, response) => {
    const body = await bodyOf(request);
    if (isForSite(request)) return answerSite(inbox, preview, request, response);
    if (request.url?.startsWith('/ses/')) return (await loadMime()).answer(request, body, response);
    const answer = await provider.respond(request.method ?? '', request.url ?? '', request.rawHeaders, body);
    if (request.url?.split('?')[0] === '/_/reset' && answer.status === 200) await inbox.delete({});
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
  return { url: server.url, close: () => server.close().then(() => inbox.close()), listenForSmtp: async (port) => (await loadMime()).listenForSmtp(port) };
}
