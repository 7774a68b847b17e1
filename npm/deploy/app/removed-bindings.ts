// Checks for `deploy` whether an upload disconnects an app, by comparing the deployed settings with the new ones.
//
// `BINDING_APPS` lists the apps that may send through a service binding. A handler is a binding in the other direction,
// through which an app gets its events. It has that app's name, or the name '' if all apps share it.
//
// An app can lose its handler by accident. While `BINDING_APPS` is only `shop`, the binding `APP_EVENTS` is shop's own.
// Adding a second app turns it into the shared handler, and shop then needs `APP_EVENTS_SHOP`.
import { bindingsAsSettings, parseSettings } from '../../lib/parser.mjs';
import { Failure } from '../../lib/say.mjs';
import { isHandler } from '../environment.ts';
import type { Facts } from '../facts.ts';

/** The name of a handler that all apps share. */
const SHARED = '';

/** Fails on such an accident, and returns warnings about other removals. `bindings` and `running` are as deployed. */
export function checkRemovedBindings({ environment: { config }, bindings = [], running }: Facts): string[] {
  const oldBindings = bindings.flatMap(({ name, service }) => (service ? name : []));
  const newBindings = config.services?.map(({ binding }) => binding) ?? [];
  if (!running?.vars.BINDING_APPS && !oldBindings.some(isHandler)) return [];
  const before = parseSettings({ ...running?.vars, ...bindingsAsSettings(oldBindings) });
  const after = parseSettings({
    ...(config.keep_vars && running?.vars),
    ...config.vars,
    ...bindingsAsSettings(newBindings),
  });
  // Waiting events are stored under their endpoint's name, so a webhook of the same name can replace a handler.
  const removedHandlers = before.handlers.filter(
    ({ name }) => ![...after.handlers, ...after.endpoints].some((each) => each.name === name),
  );
  // The accident: an app's handler is gone although its binding is still there, and now belongs to no app.
  const appBindings = after.handlers.filter(({ name }) => name !== SHARED).map(({ binding }) => binding);
  const ownerlessBindings = newBindings.filter((binding) => !appBindings.includes(binding));
  const lostHandler = removedHandlers.find(
    ({ name, binding }) => name !== SHARED && ownerlessBindings.includes(binding),
  );
  if (lostHandler) {
    const ownBindingName = `APP_EVENTS_${lostHandler.name.toUpperCase().replaceAll('-', '_')}`;
    // An app that is still listed needs a binding of its own name. For a removed app, the binding must go too.
    // `mails=own` is the token rule that limits an app to the mails that it submitted itself.
    const remedy = after.boundApps.includes(lostHandler.name)
      ? `rename that binding to ${ownBindingName} if ${lostHandler.name} has mails=own in \`token list\`, or if APP_WEBHOOK_URL has a shared address. Otherwise keep it, and add a copy of it named ${ownBindingName}`
      : `remove that binding too, with every other APP_EVENTS binding that leads to its Worker, or put ${lostHandler.name} back into BINDING_APPS`;
    throw new Failure(`${lostHandler.binding} would no longer be the handler of ${lostHandler.name}, whose events could be lost or mixed with other apps'. Nothing was uploaded.
In wrangler.toml, ${remedy}.`);
  }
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
