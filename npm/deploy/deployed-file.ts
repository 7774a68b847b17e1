// Reads and writes `.sealpost/deployed.json`, in which this machine keeps the secrets of a deployment. The command
// has already refused a file that is another environment's, in crates/command/src/deployment.rs.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { stackHome } from '../lib/paths.mjs';
import { Failure } from '../lib/say.mjs';
import type { Environment } from './environment.ts';

/** The secrets, and notes such as `workerUrl`. They may be stale if someone has since deployed from another machine. */
export type DeployedFile = Record<string, string | undefined>;

/** The path of an environment's file, relative to the working directory. */
export function deployedFilePath({ name }: Environment): string {
  return relative(process.cwd(), join(stackHome, `deployed${name && `-${name}`}.json`));
}

export function readDeployedFile(environment: Environment): DeployedFile {
  const path = deployedFilePath(environment);
  try {
    // An editor may have added a byte order mark.
    return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8').replace(/^\ufeff/, '')) as DeployedFile) : {};
  } catch {
    throw new Failure(
      `${path} cannot be read as JSON. Repair it, or restore your copy: it has the secrets of ${environment.title}.`,
    );
  }
}

/** Another environment of the project, and what this machine has saved for it. */
export interface OthersFile {
  owner: Environment;
  file: DeployedFile;
}

/** Reads the other environments' files. One that names this environment's Worker is a copy, and is left out. */
export function readOthersFiles(environment: Environment): OthersFile[] {
  const files = environment.others().map((owner) => ({ owner, file: readDeployedFile(owner) }));
  return files.filter(({ file }) => file.worker !== environment.workerName);
}

/** The secrets in a list such as `k1:…,k2:…`, without their names. */
const itemsOf = (list = ''): string[] => list.split(/[,\s]/).flatMap((item) => item.split(':').at(-1) || []);

/** Whether a file has, under `key`, one of the secrets in `list`. */
export const hasSecret = (file: DeployedFile, key: string, list: string | undefined): boolean =>
  itemsOf(list).some((item) => itemsOf(file[key]).includes(item));

export function writeDeployedFile(environment: Environment, deployedFile: DeployedFile): void {
  mkdirSync(stackHome, { recursive: true, mode: 0o700 });
  writeFileSync(deployedFilePath(environment), `${JSON.stringify(deployedFile, null, 2)}\n`, { mode: 0o600 });
}
