// Sealpost posts events, such as bounces, to the webhook endpoints of apps. This file reads the endpoints from
// wrangler.toml, creates their signing secrets, and redirects them to localhost for `sealpost dev`.
//
// Each webhook setting is a list whose items may begin with an app's name. For example, `APP_WEBHOOK_URL =
// "https://a.example,shop:https://b.example"` defines two endpoints. The second has the name `shop`. The first, the
// shared endpoint, is not tied to one app, and has the name ''. `parseSettings` reads such lists with the Worker's own
// parser.
import { bindingsAsSettings, parseSettings } from './parser.mjs';
import { Failure } from './say.mjs';
import { newSigningSecret } from './secrets.mjs';

/** The stand-in URL of an endpoint that has only a service binding: a direct link to the app's Worker. */
const BOUND_URL = 'https://app/';

/** @typedef {{ name: string, url?: string }} Endpoint It has no `url` if only its service binding is set. */

/**
 * Returns the webhook endpoints of one environment of wrangler.toml. Validation is left to the Worker's code.
 * @param {{ vars: Record<string, unknown>, services?: { binding: string }[] }} config
 * @returns {Endpoint[]}
 */
export function endpointsOf({ vars, services = [] }) {
  const APP_WEBHOOK = services.find(({ binding }) => binding === 'APP_WEBHOOK')?.binding;
  return parseSettings({ APP_WEBHOOK_URL: vars.APP_WEBHOOK_URL, APP_WEBHOOK }).endpoints.map(
    ({ types, ...endpoint }) => endpoint,
  );
}

/**
 * Returns the handlers: apps that receive events in their `onEvent` function, and so need no URL and no signing secret.
 */
export function handlersOf({ vars, services = [] }) {
  return parseSettings({ ...vars, ...bindingsAsSettings(services.map(({ binding }) => binding)) }).handlers;
}

/**
 * Returns `APP_WEBHOOK_SECRETS`: the `existingSecrets` list, plus a new secret for each endpoint that has none.
 * @param {Endpoint[]} endpoints
 * @param {string} [existingSecrets]
 */
export function withSecrets(endpoints, existingSecrets = '') {
  // `signed` has the names of the endpoints that already have a secret.
  const { signed } = parseSettings({ APP_WEBHOOK_SECRETS: existingSecrets });
  const added = formatSetting(
    endpoints.filter(({ name }) => !signed.includes(name)).map(({ name }) => [name, newSigningSecret()]),
  );
  return [existingSecrets, added].filter(Boolean).join(',');
}

/**
 * Returns the endpoints for `sealpost dev`, which must never call a real host. It keeps the shared endpoint and those
 * of the apps that have a token there: the one called `app`, and those in `apps`. The first matching case sets the URL:
 *
 * - `overrideUrl` (`SEALPOST_WEBHOOK_URL`) replaces every URL. If there is no endpoint, it becomes the shared one.
 * - A URL on this machine stays as it is.
 * - Any other keeps its path, and moves to `appPort` on localhost.
 * @returns {Endpoint[]}
 */
export function localEndpoints(config, appPort, overrideUrl, apps = []) {
  // A comma or line break would start a second item in the setting's list.
  if (overrideUrl && (!isOnThisMachine(overrideUrl) || /[,\n]/.test(overrideUrl))) {
    throw new Failure(
      'SEALPOST_WEBHOOK_URL must be one address on this machine, such as http://localhost:3000/webhooks/sealpost.',
    );
  }
  const endpoints = endpointsOf(config).filter(({ name }) => ['', 'app', ...apps].includes(name));
  if (overrideUrl && endpoints.length === 0) return [{ name: '', url: overrideUrl }];
  if (overrideUrl) return endpoints.map(({ name }) => ({ name, url: overrideUrl }));
  return endpoints.map(({ name, url = BOUND_URL }) => {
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
 * @param {unknown} [types] The project's `APP_WEBHOOK_EVENTS`: the event types that each endpoint wants.
 * @param {Endpoint[]} [handlers] The result of `handlersOf`, whose event types must be kept too.
 */
export function webhookVariables(endpoints, secret, types, handlers = []) {
  return {
    ...(types && { APP_WEBHOOK_EVENTS: eventsSettingFor([...endpoints, ...handlers], types) }),
    APP_WEBHOOK_URL: formatSetting(endpoints.flatMap(({ name, url }) => (url ? [[name, url]] : []))),
    APP_WEBHOOK_SECRETS: formatSetting(endpoints.map(({ name }) => [name, secret])),
  };
}

/**
 * Reduces a value of `APP_WEBHOOK_EVENTS` to the items of these endpoints, because the Worker rejects an item for an
 * endpoint that it lacks. Without `shop`, `email.*,shop:email.bounced` becomes `email.*`.
 */
function eventsSettingFor(endpoints, APP_WEBHOOK_EVENTS) {
  // The Worker's parser returns event types only for the names in APP_WEBHOOK_URL, so each endpoint needs some URL.
  const APP_WEBHOOK_URL = formatSetting(endpoints.map(({ name, url = BOUND_URL }) => [name, url]));
  const subscribers = parseSettings({ APP_WEBHOOK_URL, APP_WEBHOOK_EVENTS }).endpoints;
  // In `shop:email.bounced,email.sent`, both types belong to `shop`. The shared endpoint's types have no name in front,
  // so they must come first, which is where '' sorts.
  subscribers.sort((a, b) => a.name.localeCompare(b.name));
  return formatSetting(subscribers.flatMap(({ name, types }) => types.map((type) => [name, type])));
}

export function isOnThisMachine(url) {
  return URL.canParse(url) && ['127.0.0.1', 'localhost', '[::1]'].includes(new URL(url).hostname);
}

function formatSetting(entries) {
  return entries.map(([name, value]) => (name ? `${name}:${value}` : value)).join(',');
}
