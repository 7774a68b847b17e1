// @ts-check
// Connects the example app to the local Sealpost in a clone of this repository. The repository's wrangler.toml binds no
// app, because it is deployed without one. So the bindings are added only to the copy that the local stack runs.

const EVENTS = { binding: 'APP_EVENTS', service: 'sealpost-example', entrypoint: 'MailEvents' };

/**
 * Returns the configuration with the example app bound, unless it already binds apps. The result's `added` holds the
 * variables and TOML tables that the caller must add to the local copy of wrangler.toml.
 * @param {{ vars: Record<string, unknown>, services?: { binding: string }[] }} config
 * @param {boolean} getsEvents Whether events go to the example app instead of the configured webhooks.
 */
export function withExample(config, getsEvents) {
  if (config.vars.BINDING_APPS) return config;
  // `app` is also the local token's name, so the example app sees the mails that are sent with that token too.
  const bindingVars = { BINDING_APPS: 'app' };
  if (!getsEvents || config.services?.some(({ binding }) => binding === EVENTS.binding)) {
    return { ...config, vars: { ...config.vars, ...bindingVars }, added: { vars: bindingVars } };
  }
  const vars = { ...bindingVars, APP_WEBHOOK_URL: '', APP_WEBHOOK_FORWARD: '' };
  const lines = Object.entries(EVENTS).map(([key, value]) => `${key} = "${value}"\n`);
  return {
    ...config,
    vars: { ...config.vars, ...vars },
    services: [EVENTS],
    added: { vars, tables: `\n[[services]]\n${lines.join('')}` },
  };
}
