// Helps a team to hear of trouble: `deploy` requires and tests ALARM_URL, and both it and `check` say who is listening.
// Whoever has a chat's address can post there, so it is never printed.
import { exchange } from '../lib/http.mjs';
import { program } from '../lib/parser.mjs';
import { Failure, sayPart } from '../lib/say.mjs';
import { withVariables } from '../lib/shell.mjs';
import { isCi } from './ci.ts';
import type { Environment } from './environment.ts';
import type { Facts } from './facts.ts';
import { promptForSecret } from './prompts.ts';
import { NO_ALARM_URL, type SecretPlan } from './secret-plan.ts';
import { readSettings } from './settings.ts';
import type { Deploying } from './steps.ts';
import { trimUrl } from './url.ts';
import type { Health } from './worker.ts';

/** As long as the Worker waits for an alarm's post. */
const POST_TIMEOUT_MS = 5_000;
const RESPONSE_BYTES_MAX = 1_000_000;

const CHATS = 'a webhook of Slack, Mattermost, Google Chat, Discord or Teams';

/** A secret cannot have the name of a variable, even of an empty one. */
const isVariable = (environment: Environment): boolean => environment.variable('ALARM_URL') !== undefined;

/** Fails if a new Worker would have no ALARM_URL, unless the user has said that there is none. */
export function requireAlarmUrl({ environment, running, shell }: Facts, secrets: SecretPlan): void {
  // A renamed Worker is new too: it inherits no secrets.
  if (running?.name === environment.workerName) return;
  if (secrets.has('ALARM_URL') || environment.trimmedVariable('ALARM_URL') || shell.ALARM_URL === NO_ALARM_URL) return;
  if (isVariable(environment))
    throw new Failure(
      `ALARM_URL is empty ${environment.underVars}. Remove it, or write "${NO_ALARM_URL}" to go without alarms. Nothing was uploaded.`,
    );
  throw secrets.missing('ALARM_URL', `${CHATS}, for Sealpost's alarms; or the word ${NO_ALARM_URL}, to go without`, {
    ALARM_URL: 'https://…',
  });
}

/** Asks until the Worker would accept the answer, so that a slip does not lose the secrets that were typed before. */
export async function askForAlarmUrl(environment: Environment, question: string): Promise<string> {
  for (;;) {
    const answer = await promptForSecret(question);
    try {
      readSettings(environment, { ALARM_URL: answer });
      return answer;
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      sayPart('alarms', error.message);
    }
  }
}

/** Runs once the Worker works. Tests a new ALARM_URL. Returns what is left to do, if anything. */
export async function setUpAlarms({
  environment,
  secrets,
  secretNames,
  shell,
}: Deploying): Promise<string | undefined> {
  const step = (problem: string): string => `${problem}. ${howToSet(environment, (command) => `:\n  ${command}`)}`;
  const uploaded = secrets.upload.ALARM_URL;
  // CI passes the same address with every deployment, which must not fill the chat with tests.
  if (uploaded && !(isCi(shell) && secretNames.includes('ALARM_URL'))) {
    const fault = await postTest(environment, uploaded);
    if (fault) return step(`Alarms may reach nobody: ${fault}`);
  }
  const variable = environment.trimmedVariable('ALARM_URL');
  const isSet = secrets.has('ALARM_URL') || (variable && variable !== NO_ALARM_URL);
  return isSet ? undefined : step('Alarms reach nobody yet');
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
      `reach nobody: ALARM_URL does not accept them. \`npx sealpost status --env ${environment.title}\` lists what you missed. ${howToSet(environment)}`,
    );
  else if (hasAlarmUrl) sayPart('alarms', 'ALARM_URL is set; the check posts nothing to it');
  else sayPart('alarms', `reach nobody: ALARM_URL is not set. ${howToSet(environment)}`);
}

/** `show` formats the command, which by default stands within the sentence. */
function howToSet(environment: Environment, show = (command: string): string => ` \`${command}\``): string {
  const first = isVariable(environment) ? `Remove ALARM_URL ${environment.underVars}. ` : '';
  return `${first}With the address of ${CHATS}, run${show(withVariables({ ALARM_URL: 'https://…' }, environment.deployCommand))}`;
}
