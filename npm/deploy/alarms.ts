// Helps a team to hear of trouble: `deploy` offers and tests ALARM_URL, and both it and `check` say who is listening.
// Nothing here fails a command. Whoever has a chat's address can post there, so it is never printed.
import { exchange } from '../lib/http.mjs';
import { program } from '../lib/parser.mjs';
import { Failure, say, sayPart } from '../lib/say.mjs';
import { withVariables } from '../lib/shell.mjs';
import { isCi } from './ci.ts';
import { writeDeployedFile } from './deployed-file.ts';
import type { Environment } from './environment.ts';
import { promptForSecret } from './prompts.ts';
import { readSettings } from './settings.ts';
import type { Deploying } from './steps.ts';
import { trimUrl } from './url.ts';
import type { Health } from './worker.ts';

/** As long as the Worker waits for an alarm's post. */
const POST_TIMEOUT_MS = 5_000;
const RESPONSE_BYTES_MAX = 1_000_000;

const CHATS = 'an incoming webhook of Slack, Mattermost, Google Chat, Discord or Teams';

/** A secret cannot have the name of a variable, even of an empty one. */
const isVariable = (environment: Environment): boolean => environment.variable('ALARM_URL') !== undefined;

const canOffer = ({ environment, secrets, shell }: Deploying): boolean =>
  process.stdin.isTTY && process.stdout.isTTY && !isCi(shell) && !secrets.has('ALARM_URL') && !isVariable(environment);

/** Notes in this machine's file that a first deployment owes the offer, because it may take several runs to finish. */
export function planAlarmOffer(deploying: Deploying): void {
  if (!deploying.running && canOffer(deploying)) deploying.secrets.nextFile.alarmOffer = 'due';
}

/** Runs once the Worker works. Offers ALARM_URL or tests a new one. Returns what is left to do, if anything. */
export async function setUpAlarms(deploying: Deploying): Promise<string | undefined> {
  const { environment, secrets, secretNames, shell } = deploying;
  const step = (problem: string): string => `${problem}. ${howToSet(environment, (command) => `:\n  ${command}`)}`;
  let isSet = secrets.has('ALARM_URL') || Boolean(environment.trimmedVariable('ALARM_URL'));
  const uploaded = secrets.upload.ALARM_URL;
  if (secrets.nextFile.alarmOffer && canOffer(deploying)) isSet = await offerAlarmUrl(deploying);
  // CI passes the same address with every deployment, which must not fill the chat with tests.
  else if (uploaded && !(isCi(shell) && secretNames.includes('ALARM_URL'))) {
    const fault = await postTest(environment, uploaded);
    if (fault) return step(`Alarms may reach nobody: ${fault}`);
  }
  return isSet ? undefined : step('Alarms reach nobody yet');
}

/** Asks until an address has accepted the test and is set, or the user skips it. Returns whether it is set. */
async function offerAlarmUrl({ environment, account, secrets: { nextFile } }: Deploying): Promise<boolean> {
  delete nextFile.alarmOffer;
  writeDeployedFile(environment, nextFile);
  say(`\nSealpost can tell your team's chat when email stops. Paste the address of ${CHATS}.`);
  for (;;) {
    const url = await promptForSecret('ALARM_URL (not shown; Enter skips this): ');
    if (!url) return false;
    try {
      // An invalid setting would stop the Worker.
      readSettings(environment, { ALARM_URL: url });
      const fault = await postTest(environment, url);
      if (fault) throw new Failure(`${fault}, so it was not set`);
      await account.putSecret('ALARM_URL', url);
      writeDeployedFile(environment, Object.assign(nextFile, { ALARM_URL: url }));
      sayPart('alarms', 'ALARM_URL is now a secret of the Worker');
      return true;
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      sayPart('alarms', error.message);
    }
  }
}

/** Posts a test from this machine. Returns why it failed, without the response's text, which may quote the address. */
async function postTest(environment: Environment, given: string): Promise<string | undefined> {
  // The Worker reads the address in this way, too.
  const url = given.includes('?') ? given : (trimUrl(given) ?? '');
  const request = {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'user-agent': 'sealpost' },
    body: program().testAlarmBody(url, environment.trimmedVariable('ENVIRONMENT') ?? environment.title),
    timeoutMs: POST_TIMEOUT_MS,
    bytesMax: RESPONSE_BYTES_MAX,
  };
  try {
    const { status } = await exchange(url, request);
    if (status < 200 || status > 299) return `ALARM_URL refused a test message (${status})`;
  } catch (error) {
    return `ALARM_URL did not respond to a test message (${(error as { code?: string }).code ?? 'no response'})`;
  }
  sayPart('alarms', 'ALARM_URL accepted a test message: look for it in your chat');
  return undefined;
}

/** Prints the line of `check`. */
export function sayWhoGetsAlarms(environment: Environment, { hasAlarmUrl, troubles }: Partial<Health>): void {
  if (troubles?.includes('alarms_unheard'))
    sayPart(
      'alarms',
      `reach nobody: ALARM_URL does not accept them. \`npx sealpost alarms --env ${environment.title}\` lists what you missed. ${howToSet(environment)}`,
    );
  else if (hasAlarmUrl) sayPart('alarms', 'ALARM_URL is set; the check posts nothing to it');
  else sayPart('alarms', `reach nobody: ALARM_URL is not set. ${howToSet(environment)}`);
}

/** `show` formats the command, which by default stands within the sentence. */
function howToSet(environment: Environment, show = (command: string): string => ` \`${command}\``): string {
  const first = isVariable(environment) ? `Remove ALARM_URL ${environment.underVars}. ` : '';
  return `${first}With the address of ${CHATS}, run${show(withVariables({ ALARM_URL: 'https://…' }, environment.deployCommand))}`;
}
