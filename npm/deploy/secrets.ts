// The secrets that this machine has: in its file of a deployment, or from the person at its terminal.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { stackHome } from '../lib/paths.mjs';
import { Failure, say } from '../lib/say.mjs';
import type { Environment } from './environment.ts';

/** What this machine keeps of a deployment: its secrets, and notes such as `workerUrl`. Another machine may have changed any of it. */
export type DeployedFile = Record<string, string | undefined>;

/** The file of an environment, as a path from here. */
export function deployedFilePath({ name }: Environment): string {
  return relative(process.cwd(), join(stackHome, `deployed${name && `-${name}`}.json`));
}

export function readDeployedFile(environment: Environment): DeployedFile {
  const path = deployedFilePath(environment);
  try {
    return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8').replace(/^\ufeff/, '')) as DeployedFile) : {};
  } catch {
    throw new Failure(
      `${path} cannot be read as JSON. Repair it, or restore your copy: it has the secrets of ${environment.title}.`,
    );
  }
}

export function writeDeployedFile(environment: Environment, kept: DeployedFile): void {
  mkdirSync(stackHome, { recursive: true, mode: 0o700 });
  writeFileSync(deployedFilePath(environment), `${JSON.stringify(kept, null, 2)}\n`, { mode: 0o600 });
}

/** The tokens on this machine that may be an admin's. The kept one may have been removed from another machine. */
export function adminTokens(kept: DeployedFile): string[] {
  return [kept.operatorToken, process.env.SEALPOST_OPERATOR_TOKEN].flatMap((token) => token || []);
}

/** Asks for a secret without showing it. */
export async function promptForSecret(question: string): Promise<string> {
  process.stdout.write(question);
  const unseen = new Writable({ write: (_chunk, _encoding, done) => done() });
  const lines = createInterface({ input: process.stdin, output: unseen, terminal: true });
  const answer = (await lines.question('')).trim();
  lines.close();
  say('');
  return answer;
}
