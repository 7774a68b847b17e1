// Decides whether `deploy` uploads `APP_WEBHOOK_SECRETS`, the list of secrets with which the Worker signs events. It
// has one entry for each app's webhook, and `withSecrets` generates those that are missing.
//
// The list can only be replaced as a whole. Suppose that a colleague has added the webhook `shop`, and this machine now
// adds `blog`: uploading the list that this machine has `saved` would lose the secret of `shop`. So a list is uploaded
// only if the user has passed it as an environment variable, the Worker has none, or the Worker reports a hash which
// confirms that this machine knows its list.

import { Failure } from '../lib/say.mjs';
import { withSecrets } from '../lib/webhook.mjs';
import type { Facts } from './facts.ts';
import { sha256 } from './tokens/token.ts';

export const APP_WEBHOOK = 'APP_WEBHOOK_SECRETS';

interface SigningPlan {
  /** Whether this machine has the Worker's list after the deployment. */
  isKnownHere: boolean;
  listToUpload?: string;
  warning?: string;
}

/**
 * The hash that the running Worker reports for its list. It is ignored if a newer version exists, as after a rollback,
 * because a deployment inherits the secrets of the newest version.
 */
const reportedHash = ({ running }: Facts) => (running?.isNewest ? running.databaseReport?.appWebhookSha256 : undefined);

/** The webhooks of wrangler.toml that the deployed Worker has already. */
const deployedWebhooks = ({ environment, running }: Facts) =>
  environment.webhooks.filter(({ name }) => running?.webhookNames.includes(name));

export function planSigningSecrets(facts: Facts): SigningPlan {
  const passedList = facts.shell[APP_WEBHOOK];
  if (passedList) return planPassedList(facts, passedList);
  return facts.environment.webhooks.length > 0 ? planSavedList(facts) : { isKnownHere: false };
}

/** Uploads the list that the user has passed, unless that would lose the secret of a deployed webhook. */
function planPassedList(facts: Facts, passedList: string): SigningPlan {
  const listToUpload = withSecrets(facts.environment.webhooks, passedList);
  const replacesOtherList = facts.secretNames.includes(APP_WEBHOOK) && reportedHash(facts) !== sha256(passedList);
  // `withSecrets` changes a list only if a webhook has no entry in it.
  const lacksDeployedWebhook = () => withSecrets(deployedWebhooks(facts), passedList) !== passedList;
  if (replacesOtherList && lacksDeployedWebhook())
    throw new Failure(
      `${APP_WEBHOOK} lacks an endpoint that the Worker has, whose secret would be lost. Pass the whole list, or none. Nothing was uploaded.`,
    );
  return { isKnownHere: true, listToUpload };
}

/**
 * Decides on the list that this machine has saved in `.sealpost/deployed.json`. The cases are:
 *
 * - The Worker has no list. Nothing can be lost, so the new list is uploaded.
 * - The Worker reports the hash of the saved list, or of this machine's last upload (the two differ if the user has
 *   edited the file). Nobody else has changed the Worker's list, so the new list is uploaded if it differs.
 * - The Worker reports another hash or none, or no list is saved. The Worker may have secrets that this machine lacks,
 *   so nothing is uploaded. The user is warned if that skips a change.
 */
function planSavedList(facts: Facts): SigningPlan {
  const { webhooks } = facts.environment;
  const { [APP_WEBHOOK]: savedList, appWebhookSha256: lastUploadHash } = facts.saved;
  const newList = withSecrets(webhooks, savedList);
  if (!facts.secretNames.includes(APP_WEBHOOK)) return { isKnownHere: true, listToUpload: newList };

  const workerHash = reportedHash(facts);
  // If the Worker reports no hash, this machine's last upload is the best guess at its list.
  const changesList = savedList && sha256(newList) !== (workerHash ?? lastUploadHash);
  const isConfirmed = savedList && workerHash && [sha256(savedList), lastUploadHash].includes(workerHash);
  if (isConfirmed) return { isKnownHere: true, listToUpload: changesList ? newList : undefined };

  const addsWebhook = deployedWebhooks(facts).length < webhooks.length;
  const warning = `the Worker keeps its ${APP_WEBHOOK}, because it does not confirm that this machine has the same list. An endpoint that is not in it gets no events until the current list is passed in ${APP_WEBHOOK}`;
  return { isKnownHere: false, warning: addsWebhook || changesList ? warning : undefined };
}
