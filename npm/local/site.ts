// Routes requests for the local inbox and the template preview. They share a port with the provider model, the server
// that imitates a mail provider during development.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { Failure } from '../lib/say.mjs';
import { isOnThisMachine } from '../lib/webhook.mjs';
import type { Inbox } from './inbox/index.ts';
import { errorReply, type Reply } from './pages/html.ts';
import { page, SCRIPT_PATH, script } from './pages/shell.ts';
import type { Preview } from './preview.ts';

/** Matches `/`, `/inbox.js`, and everything from `/inbox`, `/preview`, `/_/mails` and `/_/waiting` down, with any query. */
const PATHS = /^\/(?:(?:inbox\.js|(?:inbox|preview|_\/mails|_\/waiting)(?:\/[^?]*)?)?(?:\?|$))/;

const HEADERS = { 'cache-control': 'no-store', 'referrer-policy': 'no-referrer', 'x-content-type-options': 'nosniff' };

export function isForSite({ url = '' }: IncomingMessage): boolean {
  return PATHS.test(url);
}

export async function answerSite(
  inbox: Inbox,
  preview: Preview | undefined,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { status, headers, body } = await reply(inbox, preview, request).catch((error) => {
    if (error instanceof Failure) return errorReply(503, error.message);
    throw error;
  });
  response.writeHead(status, { ...HEADERS, ...headers }).end(body);
}

async function reply(inbox: Inbox, preview: Preview | undefined, request: IncomingMessage): Promise<Reply> {
  const { host = '127.0.0.1', origin } = request.headers;
  const url = /^[\w.:[\]-]+$/.test(host) && URL.parse(`http://${host}${request.url}`);
  if (!url) return errorReply(400, 'the Host header is invalid');
  if (url.pathname === SCRIPT_PATH) return script;
  const method = request.method === 'HEAD' ? 'GET' : (request.method ?? '');
  const isPreview = url.pathname.startsWith('/preview');
  // Protect changes, previews and the JSON API from other sites in the developer's browser, which could send a
  // cross-site request or use DNS rebinding. The provider model protects its own `/_/` routes in the same way.
  const isLocalSameOrigin = isOnThisMachine(url.href) && (origin === undefined || origin === url.origin);
  if (!isLocalSameOrigin && (method !== 'GET' || isPreview || url.pathname.startsWith('/_/'))) {
    return errorReply(403, 'this is only served at 127.0.0.1 or localhost, and not to a page of another origin');
  }
  const result = isPreview ? preview?.handle(url) : await inbox.handle(method, url);
  if (!result) return errorReply(404, 'there is no project to preview: run sealpost dev, or name one with --project');
  // A result is either a finished response, or page content that still needs the shared layout.
  return 'body' in result ? result : page(result, preview !== undefined);
}
