// One environment of wrangler.toml, read by wrangler's own code.
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { nodeModule, project } from '../lib/paths.mjs';
import { Failure } from '../lib/say.mjs';

export const configPath: string = join(project, 'wrangler.toml');

/** What Sealpost reads of wrangler's configuration. */
export interface Config {
  name: string;
  vars: Record<string, unknown>;
  queues: { producers: { binding: string; queue: string }[]; consumers: { queue: string; max_batch_size?: number }[] };
  send_email: { name: string }[];
  triggers: { crons?: string[] };
}

interface Wrangler {
  unstable_readConfig(args: { config: string; env: string }, options: { hideWarnings: boolean }): Config;
  experimental_readRawConfig(args: { config: string }): { rawConfig: { env?: object } };
}

export class Environment {
  /** Its name in wrangler.toml; '' is the file's top level. */
  readonly name: string;
  readonly config: Config;

  constructor(name: string) {
    this.name = name;
    this.config = read((wrangler) => wrangler.unstable_readConfig({ config: configPath, env: name }, { hideWarnings: true }));
  }

  /** What people call it. */
  get title(): string {
    return this.name || 'production';
  }

  /** A variable as the Worker reads it. */
  variable(name: string): string | undefined {
    return this.config.vars[name]?.toString();
  }

  /** The name of one of its tables in wrangler.toml, such as `env.staging.vars`. */
  table(name: string): string {
    return this.name ? `env.${this.name}.${name}` : name;
  }

  /** The command `deploy` or `check` for this environment. */
  command(verb: 'deploy' | 'check'): string {
    return `npx sealpost ${verb} ${this.name}`.trimEnd();
  }

  /** The other environments of the file. */
  others(): Environment[] {
    return names()
      .filter((name) => name !== this.name)
      .map((name) => new Environment(name));
  }
}

/** The environment that a person named. Without a name, and as `production`, it is the file's top level. */
export function findEnvironment(name: string): Environment {
  const known = names();
  if (known.includes(name)) return new Environment(name);
  if (name === 'production') return new Environment('');
  throw new Failure(`wrangler.toml has no environment "${name}". It has: ${known.map((each) => each || 'production').join(', ')}.`);
}

function names(): string[] {
  const { rawConfig } = read((wrangler) => wrangler.experimental_readRawConfig({ config: configPath }));
  return ['', ...Object.keys(rawConfig.env ?? {})];
}

function read<T>(ask: (wrangler: Wrangler) => T): T {
  if (!existsSync(configPath)) throw new Failure('There is no wrangler.toml in this folder: run `npx sealpost init` first, or go to the folder that has it.');
  const wrangler = createRequire(import.meta.url)(nodeModule('wrangler', 'wrangler-dist', 'cli.js')) as Wrangler;
  try {
    return ask(wrangler);
  } catch (error) {
    const { message, location } = error as Error & { location?: { line: number } };
    throw new Failure(`wrangler.toml${location ? `, line ${location.line}` : ''}: ${message}`);
  }
}
