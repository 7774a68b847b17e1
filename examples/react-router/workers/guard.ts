// What holds for every request and every answer, whatever the page.

/**
 * Whether a request that changes something comes from a page of this app. Browsers name the origin of every POST; another
 * site can make a browser send one, with its cookies, and cannot change that name. The same holds for a WebSocket.
 */
export function isFromOurPages(request: Request): boolean {
  const { origin } = new URL(request.url);
  const onlyReads = (request.method === 'GET' || request.method === 'HEAD') && !request.headers.has('upgrade');
  return onlyReads || request.headers.get('origin') === origin;
}

const HEADERS = {
  // A shared cache would give two visitors one form id. "no-store" would be too much: whoever goes back after a lost answer
  // must find the very same form, so that sending it again counts once.
  'cache-control': 'private, no-cache',
  // No other site may put our pages under its own buttons, and no form may be turned to another site.
  'content-security-policy': "frame-ancestors 'none'; form-action 'self'; base-uri 'none'; object-src 'none'",
  // The address of an invitation is as good as a key.
  'referrer-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
};

export function withHeaders(answer: Response): Response {
  const guarded = new Response(answer.body, answer);
  for (const [name, value] of Object.entries(HEADERS)) guarded.headers.set(name, value);
  return guarded;
}
