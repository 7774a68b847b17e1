// Checks for `deploy` whether an upload disconnects an app, by comparing the deployed settings with the new ones.
//
// `BINDING_APPS` lists the apps that may send through a service binding. A handler is a binding in the other direction,
// through which an app gets its events. It has that app's name, or the name '' if all apps share it.
//
// An app can lose its handler by accident. While `BINDING_APPS` is only `shop`, the binding `APP_EVENTS` serves shop.
// With a second app it is only the shared handler, and shop then needs `APP_EVENTS_SHOP`.
import { bindingsAsSettings, type Parsed, parseSettings } from '../../lib/parser.mjs';
import { Failure } from '../../lib/say.mjs';
import { isHandler } from '../environment.ts';
import type { Facts } from '../facts.ts';

/** The name of a handler that all apps share. */
const SHARED = '';

/**
 * Throws if an app would lose its handler while the binding stays, as in that example. Returns a warning for any other
 * handler that is removed, and for each app that leaves `BINDING_APPS`.
 */
export function checkRemovedBindings({
  environment: { config },
  bindings: deployedBindings = [],
  running,
}: Facts): string[] {
  const oldBindings = deployedBindings.flatMap(({ name, service }) => (service ? name : []));
  const newBindings = config.services?.map(({ binding }) => binding) ?? [];
  if (!running?.vars.BINDING_APPS && !oldBindings.some(isHandler)) return [];
  const before = parseSettings({ ...running?.vars, ...bindingsAsSettings(oldBindings) });
  const after = parseSettings({
    // With `keep_vars`, an upload keeps the deployed variables that wrangler.toml does not set.
    ...(config.keep_vars && running?.vars),
    ...config.vars,
    ...bindingsAsSettings(newBindings),
  });
  const removedHandlers = before.handlers.filter(({ name }) => !getsEvents(name, after));
  for (const handler of removedHandlers) if (newBindings.includes(handler.binding)) checkKeptBinding(handler, after);
  // "The feed" is the list of events that apps can poll at /v1/events.
  return [
    ...removedHandlers.map(
      ({ name, binding }) =>
        `${binding} no longer gets the events of ${name || 'the shared endpoint'}, and any that still wait for it stay only in the feed`,
    ),
    ...before.boundApps.flatMap((name) =>
      after.boundApps.includes(name) ? [] : `BINDING_APPS no longer has ${name}, so its binding is refused`,
    ),
  ];
}

/** Waiting events are stored under the app's name, so a webhook of the same name can replace a handler. */
function getsEvents(name: string, { handlers, endpoints: webhooks }: Parsed): boolean {
  return [...handlers, ...webhooks].some((each) => each.name === name);
}

/**
 * Checks a handler that is gone although its binding is still in wrangler.toml:
 *
 * - It was the shared handler: allowed, because no app loses its own.
 * - The binding is now another app's handler, as after renaming the only app: allowed.
 * - The binding is now only the shared handler, or no handler at all: this throws.
 */
function checkKeptBinding({ name: app, binding }: Parsed['handlers'][number], after: Parsed): void {
  const hasNewOwner = after.handlers.some((each) => each.binding === binding && each.name !== SHARED);
  if (app === SHARED || hasNewOwner) return;
  const ownBindingName = `APP_EVENTS_${app.toUpperCase().replaceAll('-', '_')}`;
  // For a removed app, the binding must go too. An app that is still listed needs a binding of its own name. The old
  // binding must stay beside that one if it has also been serving as the shared handler. It has not if the app may see
  // only its own mails (`mails=own`), or if a webhook takes the shared events.
  const remedy = after.boundApps.includes(app)
    ? `rename that binding to ${ownBindingName} if ${app} has mails=own in \`token list\`, or if APP_WEBHOOK_URL has a shared address. Otherwise keep it, and add a copy of it named ${ownBindingName}`
    : `remove that binding too, with every other APP_EVENTS binding that leads to its Worker, or put ${app} back into BINDING_APPS`;
  throw new Failure(`${binding} would no longer be the handler of ${app}, whose events could be lost or mixed with other apps'. Nothing was uploaded.
In wrangler.toml, ${remedy}.`);
}
