// Detects edits by polling. A stamp is a string that changes whenever its files do.
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn } from '../lib/project.mjs';

/** The files of a Sealpost project that its user edits. */
export const SOURCES = ['wrangler.toml', 'families.toml', 'templates'];

export function stampOf(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false });
  return [path, stats?.ino, stats?.ctimeMs, stats?.size].join();
}

export function sourcesStamp(project: string): string {
  const templates = filesIn(join(project, 'templates')).map((file: string) => join('templates', file));
  return [...SOURCES, ...templates].map((name) => stampOf(join(project, name))).join();
}
