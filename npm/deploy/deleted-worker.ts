// When Cloudflare has no Sealpost Worker, `deploy` must tell a first deployment from a Worker that was deleted together
// with its mails. After a deletion, the new Worker must wait for a backup instead of starting empty. A deleted Worker
// leaves its queues and its bucket of attachments behind.
import { Failure } from '../lib/say.mjs';
import { isReservation } from './api.ts';
import type { Facts } from './facts.ts';

/** Release 0.5.0 noted an unfinished first deployment as `firstBegunAt` on the machine. It counts for this long. */
const FIRST_DEPLOYMENT_MS = 86_400_000;

/**
 * Has three outcomes:
 *
 * - A Worker was deleted: returns the sign of that, as a phrase for the user.
 * - This is a first deployment: returns `undefined`.
 * - There is no sign, but the address belongs to another Sealpost or the bucket could not be checked: throws.
 */
export function findSignOfDeletion(facts: Facts): string | undefined {
  // `saved` is this machine's record of earlier runs, and `shell` has the command's environment variables.
  const { environment, saved, shell, queues } = facts;
  if (saved.workerUrl) return 'this machine has deployed it before';
  // An interrupted first deployment leaves queues too, but it uploads an empty Worker, the reservation, before them.
  const isResumed = isReservation(facts.bindings) || facts.now - Number(saved.firstBegunAt) < FIRST_DEPLOYMENT_MS;
  if (!isResumed && queues.length > 0) return 'its queues are there';
  // A new user may create the bucket by hand. So it suggests a deletion only if the user also has KEY_SECRETS, which an
  // earlier deployment would have left them.
  const wouldBucketBeSign = !isResumed && Boolean(shell.KEY_SECRETS ?? saved.keySecrets);
  if (wouldBucketBeSign && facts.hasOwnBucket) return 'its bucket is there';

  if (addressStatus(facts.health) === 'taken')
    throw new Failure(`Another Sealpost responds at PUBLIC_URL, and this one would lack its mails. Nothing was uploaded.
Give ${environment.title} an address of its own. If you have renamed the Worker and its queues, put their names back.
To replace that Sealpost, save its mails with \`backup --close\`, and run \`${environment.deployCommand} --await-backup\`.`);
  if (wouldBucketBeSign && facts.hasOwnBucket === undefined)
    throw new Failure(`Cloudflare did not say whether the bucket exists (${facts.bucketFault}), which would show that a Worker was deleted. Nothing was uploaded; run the command again.
If one was deleted, add --await-backup.`);
  return undefined;
}

/** Tells from a response to `/health` whether a Sealpost runs at that address. After a 502, say, nobody knows. */
export function addressStatus({ status, body, error }: Facts['health']): 'taken' | 'free' | 'unknown' {
  // Sealpost responds with a list of problems, which may be empty, or with an error about its settings.
  if (body.troubles || body.code?.startsWith('setting')) return 'taken';
  return [200, 404].includes(status) || ['ENOTFOUND', 'ERR_INVALID_URL'].includes(error ?? '') ? 'free' : 'unknown';
}
