// Finds the version of the Worker whose database has the mails, which is the version that `deploy` plans from.
//
// Usually the deployed version is also the newest upload. If the two name different databases, either somebody has
// rolled back after moving the mails (the newest version has them), or somebody has uploaded a branch without deploying
// it (the deployed version has them).
import { Failure } from '../lib/say.mjs';
import type { Facts, Running } from './facts.ts';

/**
 * Chooses between the deployed version (`running`) and the last upload (`newest`). Fails if the facts do not show which
 * of the two has the mails.
 */
export function versionWithMails({ environment, running, newest, health: { body } }: Facts): Running | undefined {
  if (!running || !newest || newest.database === running.database) return running;
  const { state, vars } = running;
  // `state` is the Worker's report on its database, and needs an admin's token. Without it, the problems in the public
  // `/health` show whether the database is open (accepts mail), provided that the deployed version has responded.
  const troubles = (body.deployment ?? undefined) === vars.DEPLOYMENT_ID ? body.troubles : undefined;
  // Any problem with the settings or the database counts as not open, except a full database.
  const isOpen = state ? !state.isClosed : troubles?.every((trouble) => !/^(database_(?!full)|setting)/.test(trouble));
  // An open database has the mails. So does a closed one whose `move` is null, which means that none has replaced it.
  if (isOpen || state?.move === null) return running;
  // Only `deploy` changes these variables, so a new value proves that the newest version was once deployed. Their
  // absence proves nothing: most versions of release 0.4.0 lack them too.
  const hasRun = ['DEPLOYMENT_ID', 'AWAITED_BACKUP'].some(
    (name) => newest.vars[name] && newest.vars[name] !== vars[name],
  );
  // A rollback: the newest version has the mails. `migrationTag`, the last Durable Object migration that Cloudflare has
  // applied, is still taken from the deployed version.
  if (hasRun && (state || troubles?.includes('database_closed')))
    return { ...newest, migrationTag: running.migrationTag, isRolledBack: true };
  // The newest version is a branch, and the deployed one reports where the mails went.
  if (state?.move) return running;
  throw new Failure(`The deployed version has ${running.database}, which is closed or did not respond, and the newest version has ${newest.database}. Nothing was uploaded.
The wrong one would lack mails, or send some a second time. \`${environment.wrangler('deployments list')}\` shows which versions have run.
If the mails were moved and the Worker was rolled back, return to the last version that had them, and name its database in wrangler.toml:
  ${environment.wrangler('versions deploy')}
If they have never left ${running.database}, as after the upload of a branch, name that in wrangler.toml, and make a newer version, which gets no requests:
  ${environment.wrangler('versions upload')}
Then ${environment.deployAgain}.`);
}
