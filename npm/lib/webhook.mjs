// The endpoints at which apps take events: those of a project, their secrets, and what stands for them on this machine.
import { parseSettings } from './parser.mjs';
import { Failure } from './say.mjs';
import { newSigningSecret } from './secrets.mjs';

/** An endpoint that has only its binding is called at its root. */
const BOUND_URL = 'https://app/';

/** @typedef {{ name: string, url?: string }} Endpoint The common one has the name '', and no `url` where only its binding is set. */

/**
 * The endpoints of one environment of wrangler.toml. Whether they are valid is for the Worker's code to say.
 * @param {{ vars: Record<string, unknown>, services?: { binding: string }[] }} config
 * @returns {Endpoint[]}
 */
export function endpointsOf({ vars, services = [] }) {
  const APP_WEBHOOK = services.find(({ binding }) => binding === 'APP_WEBHOOK')?.binding;
  return parseSettings({ APP_WEBHOOK_URL: vars.APP_WEBHOOK_URL, APP_WEBHOOK }).endpoints.map(
    ({ types, ...endpoint }) => endpoint,
  );
}

/** The endpoints that an app's `onEvent` serves, which need no address and no secret. */
export function handlersOf({ vars, services = [] }) {
  return parseSettings({ ...vars, ...Object.fromEntries(services.map(({ binding }) => [binding, binding])) }).handlers;
}

/**
 * `APP_WEBHOOK_SECRETS` for these endpoints: the secrets of the `known` list, and a new one for each endpoint that has none.
 * @param {Endpoint[]} endpoints
 * @param {string} [known]
 */
export function withSecrets(endpoints, known = '') {
  const { signed } = parseSettings({ APP_WEBHOOK_SECRETS: known });
  const added = listOf(
    endpoints.filter(({ name }) => !signed.includes(name)).map(({ name }) => [name, newSigningSecret()]),
  );
  return [known, added].filter(Boolean).join(',');
}

/**
 * Where a local stack posts events. It never calls a real host: the app's endpoint becomes the `given` address, or else keeps its
 * path and moves to `appPort` of this machine. Those of apps that have no token here are left out; `app` and the other `apps` have one.
 * @returns {Endpoint[]}
 */
export function localEndpoints(config, appPort, given, apps = []) {
  if (given && (!isOnThisMachine(given) || /[,\n]/.test(given))) {
    throw new Failure(
      'SEALPOST_WEBHOOK_URL must be one address on this machine, such as http://localhost:3000/webhooks/sealpost.',
    );
  }
  const own = endpointsOf(config).filter(({ name }) => ['', 'app', ...apps].includes(name));
  if (given) return (own.length > 0 ? own : [{ name: '' }]).map(({ name }) => ({ name, url: given }));
  return own.map(({ name, url = BOUND_URL }) => {
    if (isOnThisMachine(url)) return { name, url };
    if (!URL.canParse(url))
      throw new Failure(
        'wrangler.toml: APP_WEBHOOK_URL must be a whole address, such as https://app.example.com/webhooks/sealpost.',
      );
    const { pathname, search } = new URL(url);
    return { name, url: `http://localhost:${appPort}${pathname}${search}` };
  });
}

/**
 * The Worker's settings for endpoints that share one secret. An empty value counts as not set.
 * @param {Endpoint[]} endpoints
 * @param {string} secret
 * @param {unknown} [types] The project's `APP_WEBHOOK_EVENTS`, which may name further endpoints.
 * @param {Endpoint[]} [handlers] Those of them that stay.
 */
export function webhookVariables(endpoints, secret, types, handlers = []) {
  const APP_WEBHOOK_URL = listOf([...endpoints, ...handlers].map(({ name, url = BOUND_URL }) => [name, url]));
  const wanted = parseSettings({ APP_WEBHOOK_URL, APP_WEBHOOK_EVENTS: types }).endpoints.flatMap((one) =>
    one.types.map((type) => [one.name, type]),
  );
  return {
    // Those of the common endpoint have no name, and so must come first.
    ...(types && { APP_WEBHOOK_EVENTS: listOf(wanted.sort(([a], [b]) => a.localeCompare(b))) }),
    APP_WEBHOOK_URL: listOf(endpoints.flatMap(({ name, url }) => (url ? [[name, url]] : []))),
    APP_WEBHOOK_SECRETS: listOf(endpoints.map(({ name }) => [name, secret])),
  };
}

export function isOnThisMachine(url) {
  return URL.canParse(url) && ['127.0.0.1', 'localhost', '[::1]'].includes(new URL(url).hostname);
}

function listOf(entries) {
  return entries.map(([name, value]) => (name ? `${name}:${value}` : value)).join(',');
}
