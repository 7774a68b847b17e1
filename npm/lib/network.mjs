// @ts-check
// Routes the `sealpost` command's HTTP requests through a proxy, if one is configured, and gives advice when a proxy or
// Cloudflare's bot challenge makes a request fail.
import { Agent as HttpAgent } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';

/** The error `code` of a request that got Cloudflare's challenge page instead of the server's response. */
export const BOT_CHALLENGE = 'a bot challenge of Cloudflare';

const THROUGH_PROXY = ' through the proxy in ';

const THIS_MACHINE = /^(127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|(.+\.)?localhost\.?)$/;

/** An error with a `code`, as Node's own network errors have. @param {string} code */
export const codedError = (code, message = code) => Object.assign(new Error(message), { code });

/**
 * Returns the name of the environment variable that holds the proxy for this URL, if any. The rules are wrangler's, so
 * that both programs use the same route. Node's own rules differ: they send requests for this machine to the proxy, and
 * do not exempt the subdomains of a name in `NO_PROXY`.
 * @param {string} url @param {NodeJS.ProcessEnv} variables
 */
export function proxyVariable(url, variables = process.env) {
  const { protocol, hostname, port } = new URL(url);
  const isTls = protocol === 'https:';
  // With a leading dot on both sides, "example.com" in NO_PROXY matches that host and its subdomains, but not
  // "badexample.com". "*" becomes the empty suffix, which matches every host.
  const hosts = [`.${hostname}`, `.${hostname}:${port || (isTls ? 443 : 80)}`];
  const exempt = (variables.no_proxy || variables.NO_PROXY || '').toLowerCase().match(/[^,\s]+/g) ?? [];
  const suffixes = exempt.map((entry) => (entry === '*' ? '' : entry.replace(/^(\*?\.)?/, '.')));
  if (THIS_MACHINE.test(hostname) || suffixes.some((end) => hosts.some((host) => host.endsWith(end)))) return undefined;
  const names = [...(isTls ? ['https_proxy', 'HTTPS_PROXY'] : []), 'http_proxy', 'HTTP_PROXY'];
  // Accept an http(s) URL or a bare host. Node has no client for other kinds of proxy, such as SOCKS.
  return names.find((name) => /^(https?:\/\/|[^/]+\/?$)/.test(variables[name]?.trim() ?? ''));
}

/**
 * Calls `send` with the agent for an address. A failure's `code` names the proxy's variable, and never its value,
 * which may hold a password.
 * @template T @param {string} url @param {(agent: HttpAgent | false) => Promise<T>} send @returns {Promise<T>}
 */
export async function withAgent(url, send) {
  const variable = proxyVariable(url);
  if (!variable) return send(false);
  const proxy = process.env[variable]?.trim().replace(/^(?!https?:\/\/)/, 'http://');
  const Agent = url.startsWith('https:') ? HttpsAgent : HttpAgent;
  try {
    return await send(new Agent({ proxyEnv: { HTTP_PROXY: proxy, HTTPS_PROXY: proxy } }));
  } catch (error) {
    const { code, statusCode } = /** @type {{ code?: string, statusCode?: number }} */ (error);
    // A challenge or an oversized response has come through the proxy, so the proxy is not at fault.
    if (code === BOT_CHALLENGE || code === 'TOO_LONG') throw error;
    throw codedError(`${statusCode ? `status ${statusCode}` : (code ?? 'no response')}${THROUGH_PROXY}${variable}`);
  }
}

/** Returns advice for the user if this error code points to a proxy or a bot challenge. */
export function networkAdvice(code = '') {
  if (code.includes(THROUGH_PROXY))
    return 'Check that the proxy works and reaches this host, or add the host to NO_PROXY';
  if (code !== BOT_CHALLENGE) return undefined;
  return "It can also block apps and providers' webhooks. In the domain's security settings, turn off Bot Fight Mode, or exempt this host from the rule that challenges it";
}
