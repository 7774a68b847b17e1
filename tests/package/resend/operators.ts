// Collects everything that an operator can see about some mails, so that a test can search it for leaked secrets. It
// calls every operator operation in docs/openapi.json in three ways: by HTTP, as an MCP tool and as a dashboard page.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

interface Operation {
  operationId: string;
  requestBody?: { content: Record<string, { schema: { properties: object } }> };
}

const { paths }: { paths: Record<string, Record<string, Operation>> } = JSON.parse(
  readFileSync(new URL('../../../docs/openapi.json', import.meta.url), 'utf8'),
);
/** The operations for operators, which are those marked with `x-effect`. */
const OPERATIONS = Object.entries(paths)
  .flatMap(([path, methods]) => Object.entries(methods).map(([method, operation]) => ({ path, method, ...operation })))
  .filter((operation) => 'x-effect' in operation);

interface PageOptions {
  form?: Record<string, string>;
  mayRefuse?: boolean;
}

/** Signs in to the dashboard with personal data shown, and returns a function that fetches a page. */
async function signIn(url: string, token: string) {
  const cookies: string[] = [];
  async function page(path: string, { form, mayRefuse }: PageOptions = {}): Promise<string> {
    const postOptions = form && { method: 'POST', body: new URLSearchParams(form) };
    const response = await fetch(`${url}/dashboard${path}`, {
      redirect: 'manual',
      headers: { origin: url, cookie: cookies.join('; ') },
      ...postOptions,
    });
    cookies.push(...response.headers.getSetCookie().map((cookie) => cookie.replace(/;.*/, '')));
    const text = await response.text();
    const next = response.headers.get('location');
    // Follow a redirect, and include its URL in the result, because a secret could leak there too.
    if (next) return next + (await page(next.replace(/^\/dashboard/, ''), { mayRefuse }));
    // A 404 for an unknown page is no refusal: the test would pass without having seen that page.
    const isRefusal = [403, 404, 409, 410, 422].includes(response.status) && !text.includes('There is no such page');
    assert.ok(response.status === 200 || (mayRefuse && isRefusal), `/dashboard${path}: ${response.status}`);
    return text;
  }
  await page('/sign-in', { form: { token } });
  // `/show` reveals personal data. Its form needs `formWord`, the CSRF token, which is read from the start page.
  await page('/show', { form: { formWord: /name="formWord" value="([^"]*)"/.exec(await page(''))?.[1] ?? '' } });
  return page;
}

/**
 * Returns each response body under the key "request|tool|page OPERATION MAIL_ID". Changes are only dry runs. `address`
 * is the mails' recipient, and `hash` identifies an unreadable provider event that Sealpost has stored.
 */
export async function collectOperatorViews(
  url: string,
  token: string,
  { ids, address, hash }: { ids: string[]; address: string; hash: string },
) {
  const views = new Map<string, string>();
  const requested = new Set<string>();
  const page = await signIn(url, token);
  async function request(method: string, path: string, body?: object): Promise<{ ok: boolean; text: string }> {
    const headers = {
      authorization: `Bearer ${token}`,
      'content-type': 'application/json',
      accept: 'application/json, text/event-stream',
    };
    const response = await fetch(`${url}${path}`, { method, headers, body: body ? JSON.stringify(body) : null });
    assert.ok(response.status !== 401 && response.status < 500, `${path}: ${response.status}`);
    return { ok: response.ok, text: await response.text() };
  }
  for (const id of ids) {
    const day = new Date().toISOString().slice(0, 10);
    // Sample values for parameters. Each operation gets the ones that its path or request body declares.
    const values = {
      id,
      ids,
      hash,
      address,
      day,
      q: address,
      to: 'other@example.org',
      position: 0,
      queue: 'main',
      note: 'a test',
      dryRun: true,
    };
    for (const operation of OPERATIONS) {
      const { method, operationId: name } = operation;
      const { filledPath, body, args, query } = sampleCall(operation, values);
      // Call an operation only once if its path does not depend on the mail.
      if (requested.has(name + filledPath)) continue;
      requested.add(name + filledPath);
      const { ok, text } = await request(method, filledPath, body);
      views.set(`request ${name} ${id}`, text);
      const toolCall = { jsonrpc: '2.0', id: 1, method: 'tools/call', params: { name, arguments: args } };
      views.set(`tool ${name} ${id}`, (await request('POST', '/mcp', toolCall)).text);
      // The dashboard may refuse an operation only if the HTTP API refused it too.
      views.set(`page ${name} ${id}`, await page(`/${name}?${query}`, { mayRefuse: !ok }));
    }
  }
  return views;
}

/** Fills in an operation's parameters: `filledPath` and `body` for HTTP, `args` for MCP, and `query` for the page. */
function sampleCall({ path, requestBody }: Operation & { path: string }, values: Record<string, unknown>) {
  const valuesWhere = (isWanted: (name: string) => boolean) =>
    Object.fromEntries(Object.entries(values).filter(([name]) => isWanted(name)));
  const inPath = valuesWhere((parameter) => path.includes(`{${parameter}}`));
  const body =
    requestBody &&
    valuesWhere((parameter) => parameter in (requestBody.content['application/json']?.schema.properties ?? {}));
  // A path parameter without a sample value gets "account", the name of the kind of mail under test.
  const filledPath = path.replace(/\{(\w+)\}/, (_, parameter) => String(inPath[parameter] ?? 'account'));
  // Only the HTTP API takes `dryRun`. An MCP tool and a dashboard page always begin with a dry run, and change nothing
  // until they get its confirmation token back, which this file never sends.
  const { dryRun: _, ...args } = { ...inPath, ...body };
  const query = new URLSearchParams(
    Object.entries(args).map(([parameter, value]): [string, string] => [parameter, String(value)]),
  );
  return { filledPath, body, args, query };
}
