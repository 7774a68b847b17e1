// @ts-check
// A clone's wrangler.toml binds no app, because it is deployed without one. So its local stack binds the example app by itself.

const EVENTS = { binding: 'APP_EVENTS', service: 'sealpost-example', entrypoint: 'MailEvents' };

/**
 * A configuration with the example app bound, unless it binds apps of its own. `added` is what the stack's copy of the file lacks.
 * @param {{ vars: Record<string, unknown>, services?: { binding: string }[] }} config
 * @param {boolean} getsEvents Whether the app takes the place of every webhook.
 */
export function withExample(config, getsEvents) {
  if (config.vars.BINDING_APPS) return config;
  // The name of the local token, so the app also sees what is sent with that.
  const bound = { BINDING_APPS: 'app' };
  if (!getsEvents || config.services?.some(({ binding }) => binding === EVENTS.binding)) {
    return { ...config, vars: { ...config.vars, ...bound }, added: { vars: bound } };
  }
  const vars = { ...bound, APP_WEBHOOK_URL: '', APP_WEBHOOK_FORWARD: '' };
  const lines = Object.entries(EVENTS).map(([key, value]) => `${key} = "${value}"\n`);
  return {
    ...config,
    vars: { ...config.vars, ...vars },
    services: [EVENTS],
    added: { vars, tables: `\n[[services]]\n${lines.join('')}` },
  };
}
