// Keeps a deployment from leaving its mails behind in the database that it has had so far.
import { randomBytes } from 'node:crypto';
import { Failure } from '../lib/say.mjs';
import type { Api, Binding } from './api.ts';
import type { Found } from './database.ts';
import { databaseName, type Environment, OBJECT_CLASS } from './environment.ts';
import { adminTokens, type Kept } from './secrets.ts';
import { askAsAdmin } from './worker.ts';

/** What is read of `POST /v1/backup/state`. */
interface State {
  holdsData: boolean;
  holdsFiles: boolean;
  isClosed: boolean;
  expects: string | null;
}

/** The deployment as it runs now. */
export interface Running {
  /** The name of its Worker. */
  name: string;
  /** Its `databaseName`; nothing before the first deployment. */
  database: string | undefined;
  /** The backup that it waited for when it was deployed. */
  awaited: string | undefined;
  /** Nothing where the Worker was not asked, or did not tell. */
  state: Partial<State> | undefined;
  /** Whether its mails may have files in R2. */
  hasFiles: boolean;
  /** Whether it has the binding of a Durable Object. */
  hasObject: boolean;
}

/** How `AWAITED_BACKUP` begins where mails were left behind. The Worker then takes no earlier backup for complete. */
const LEFT_BEHIND = 'none_';

/** Whether the Worker takes no mail with this `AWAITED_BACKUP`. */
export const isBackup = (awaited: string | undefined): boolean => awaited?.startsWith(LEFT_BEHIND) === false;

const isObject = (database: string | undefined): boolean => database?.startsWith('the Durable Object') ?? false;

export async function findRunning(environment: Environment, api: Api, kept: Kept, isDeployed: boolean): Promise<Running> {
  const name = (await api.consumerOf(environment.variable('QUEUE_NAME')?.trim() ?? '')) ?? environment.config.name;
  const told = isDeployed || name !== environment.config.name ? await api.bindings(name) : [];
  // A login with several accounts may leave the choice to wrangler's cache, as long as the project has never had the object.
  if (!told && (environment.config.migrations?.length || (await api.account())))
    throw new Failure(`Cloudflare did not say which database the Worker ${name} has. Nothing was uploaded; run the command again.
If your login reaches several accounts, set account_id in wrangler.toml.`);
  const bindings = told ?? [];
  const bound = (wanted: string): Binding | undefined => bindings.find((binding) => binding.name === wanted);
  const [url, object] = [bound('DATABASE_URL')?.text, bound('DATABASE')];
  // Under another name, the Worker is not deployed and its former object is still there.
  const remembered = isDeployed || isObject(kept.database) ? kept.database : undefined;
  const database = url?.trim() || object ? databaseName(url, object?.script_name ?? name) : remembered;
  const awaited = bindings.length > 0 ? bound('AWAITED_BACKUP')?.text || undefined : isDeployed ? kept.awaitedBackup : undefined;
  const [address, tokens] = [kept.workerUrl ?? environment.variable('PUBLIC_URL'), adminTokens(kept)];
  const needsState = database && (isObject(database) || database !== environment.database || awaited);
  const answer = needsState && address && tokens.length > 0 ? await askAsAdmin<State>(`${address}/v1/backup/state`, tokens, {}) : undefined;
  const state = answer?.status === 200 ? answer.body : undefined;
  return { name, database, awaited, state, hasFiles: Boolean(needsState) && (state?.holdsFiles ?? Boolean(bound('FILES'))), hasObject: Boolean(object) };
}

/** Fails where the new Worker would lack the mails of the running one. Returns its `AWAITED_BACKUP`. */
export function awaitedBackup(
  environment: Environment,
  { name, database, awaited, state }: Running,
  { leavesMails, turso }: { leavesMails: boolean; turso: Found | undefined },
): string | undefined {
  if (leavesMails) return `${LEFT_BEHIND}${randomBytes(12).toString('hex')}`;
  if (!database || database === environment.database) return state?.isClosed === false ? undefined : awaited;
  if (state && !state.holdsData && !state.isClosed) return undefined;
  const deploy = environment.command('deploy');
  const leave = `To go on without them, run \`${deploy} --leave-mails\`: waiting mails are then never sent, suppressions are lost, and repeated requests are second mails.`;
  if (name !== environment.config.name || (isObject(database) && isObject(environment.database)))
    throw new Failure(`wrangler.toml gives the Worker another name, and its mails are in ${database}. Nothing was uploaded.
Put the name back: the provider's events and the links in sent mails lead to it, too.
${leave}`);
  if (state?.expects && turso?.hasMails && turso.isOpen)
    throw new Failure(`${environment.database} has mails of its own, so no backup can be restored into it. Take a new database. Nothing was uploaded.`);
  if (state?.expects) return state.expects;
  if (state?.isClosed)
    throw new Failure(`The database ${database} is closed, and may lack mails. Restore the newest backup into it before you move. Nothing was uploaded.
${leave}`);
  if (turso?.isKnown && turso.hasMails && !isObject(database))
    throw new Failure(`${environment.database} is ${database} under another address, or a copy of it. Nothing was uploaded.
If it is the same database, run \`${deploy} --leave-mails\`; no mail is left behind then.
A copy lacks the latest mails, and would send its waiting ones a second time. Name a new, empty database, and run \`${deploy}\` for the steps of a move.`);
  const where = `--env ${environment.title}`;
  const what = state ? 'has mails' : 'may have mails; the running Worker does not tell, or SEALPOST_OPERATOR_TOKEN is missing or no admin token';
  throw new Failure(`wrangler.toml changes the database from ${database} to ${environment.database}, and the first ${what}. Nothing was uploaded.
To move them, run:
  npx sealpost backup --close --file mail.db ${where}
  ${deploy}
  npx sealpost restore --file mail.db ${where}
${state ? '' : `A Worker of a release before 0.4.0 cannot be backed up: put the present database back, and run \`${deploy}\` first.\n`}${leave}`);
}

/** Fails where wrangler.toml has Cloudflare delete or give away an object whose mails are in no other database. */
export async function checkObjectStays(environment: Environment, api: Api, { database }: Running, awaited: string | undefined): Promise<void> {
  const { name, migrations = [], exports = {} } = environment.config;
  const ends = ({ deleted_classes: deleted = [], renamed_classes: renamed = [] }: (typeof migrations)[number]): boolean =>
    deleted.includes(OBJECT_CLASS) || renamed.some(({ from }) => from === OBJECT_CLASS);
  if (!isObject(database) && !(isBackup(awaited) && !isObject(environment.database))) return;
  const tag = migrations.some(ends) ? await api.migrationTag(name) : undefined;
  const steps = migrations.slice(migrations.findIndex((step) => step.tag === tag) + 1);
  if (!steps.some(ends) && !['deleted', 'renamed', 'transferred'].includes(exports[OBJECT_CLASS]?.state ?? '')) return;
  throw new Failure(`wrangler.toml deletes or renames the class ${OBJECT_CLASS}, and with it the mails of ${environment.title}. Nothing was uploaded.
Remove that entry. It may come back once the mails have been restored into Turso.`);
}
