// Reads and writes `.sealpost/deployed.json`, in which this machine keeps the secrets of a deployment.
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

export function writeDeployedFile(environment: Environment, deployedFile: DeployedFile): void {
  mkdirSync(stackHome, { recursive: true, mode: 0o700 });
  writeFileSync(deployedFilePath(environment), `${JSON.stringify(deployedFile, null, 2)}\n`, { mode: 0o600 });
}
