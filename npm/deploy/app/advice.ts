// The advice that `sealpost check` prints when the user's app does not accept the events about the test mail.
import type { Environment } from '../environment.ts';
import { deployedFilePath } from '../secrets.ts';

/**
 * Advice for an app that has not accepted an event. `refusal` is the entry in the mail's timeline, with a code such as
 * `http_401` for a webhook, or `handler_missing` for an app that should have an `onEvent` method.
 */
export function endpointAdvice(environment: Environment, refusal: string): string {
  if (refusal.includes('handler_') || environment.webhooks.length === 0)
    return handlerAdvice(environment, refusal.includes('handler_missing'));
  if (/http_40[013]|secret_missing/.test(refusal))
    return `The app must verify events with its secret: APP_WEBHOOK_SECRETS in ${deployedFilePath(environment)}.`;
  const zoneHint =
    'If the app is a Worker of the same zone, wrangler.toml needs compatibility_flags = ["global_fetch_strictly_public"], or a service binding APP_WEBHOOK.';
  const hasFlag = environment.config.compatibility_flags?.includes('global_fetch_strictly_public');
  return `Check APP_WEBHOOK_URL, and that the app is deployed.${hasFlag ? '' : ` ${zoneHint}`}`;
}

/** Advice for an app that receives events through its `onEvent` method, over a service binding. */
function handlerAdvice(environment: Environment, isMissing: boolean): string {
  const { handlers, title } = environment;
  const onlyHandler = handlers.length === 1 ? handlers[0] : undefined;
  const { service = 'YOUR_APP', entrypoint = 'the entrypoint of its binding' } = onlyHandler ?? {};
  const hint = isMissing
    ? `If it does, \`${environment.deployCommand}\` has not bound it yet: run that.`
    : `If it does, onEvent threw or took too long, and \`npx wrangler tail ${service}\` shows why. It must also accept events about mails that the app did not send, such as this one.`;
  return `The deployed Worker ${service} must export ${entrypoint} from its main module, with a method onEvent. ${hint}
After that, \`npx sealpost retry-events --env ${title}\` sends the waiting events at once.`;
}
