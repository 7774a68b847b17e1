// wrangler.toml for a project whose mails go out through Cloudflare Email Service.

/** What belongs to the provider in each environment; `queue` takes its events. */
const parts = (environment, queue) => `
# Mails go out through Cloudflare Email Service, which puts what became of them into this queue.
[[${environment}send_email]]
name = "EMAIL"

[[${environment}queues.consumers]]
queue = "${queue}"
# Each event is a few requests to the database.
max_batch_size = 10
max_batch_timeout = 2
max_retries = 100
max_concurrency = 1
retry_delay = 60
`;

/** Changes a configuration that is made for Resend. */
export function withCloudflare(text) {
  const [production, staging] = text.split(/^(?=# Staging:)/m);
  const [queue, staged] = ['sealpost-email-events', 'sealpost-staging-email-events'];
  const set = (part, name) => part.replace(/^PROVIDER_URL = .*$/m, `PROVIDER = "cloudflare"\nEVENTS_QUEUE_NAME = "${name}"`);
  const secrets = production.replace(/^# {3}(RESEND_\w+|WEBHOOK_SECRETS) .*\n/gm, '');
  return `${set(secrets, queue).trimEnd()}\n${parts('', queue)}\n${set(staging, staged).trimEnd()}\n${parts('env.staging.', staged)}`;
}
