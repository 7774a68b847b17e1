// Runs the decisions about forwarding once at start-up, for the reason that warm_up.rs gives.
import { stampOf } from './calls.ts';
import { asSmallWork } from './small-request.ts';

export function warmUpForwarding(): void {
  const env = { BINDING_APPS: 'a', WEBHOOK_SECRETS: 'whsec_AAAA', RECIPIENT_SECRET: 'AAAA', CLOUDFLARE_PLAN: 'free' };
  const headers = { 'svix-timestamp': String(Date.now() / 1_000), 'svix-signature': 'a' };
  const sample = (path: string) => ({
    request: new Request(`https://sealpost.invalid${path}`, { method: 'POST', headers }),
    smallBody: async () => new TextEncoder().encode('{}'),
  });
  // The mail's sample ends with an error, because the platform gives no random numbers at start-up.
  void Promise.allSettled([
    stampOf(env),
    asSmallWork(sample('/v1/intents'), 'a', env),
    asSmallWork(sample('/v1/receipts/resend'), undefined, env),
    asSmallWork(sample('/v1/unsubscribe/a.a'), undefined, env),
  ]);
}
