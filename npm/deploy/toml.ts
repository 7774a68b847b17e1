// Edits one value of the project's wrangler.toml, and keeps the file's comments and layout.
import { readFileSync, writeFileSync } from 'node:fs';
import { program } from '../lib/parser.mjs';
import { projectConfig } from '../lib/wrangler.mjs';

/** The keys that lead to a value, with a position for a member of an array: `['queues', 'consumers', '0', 'queue']`. */
export type TomlPath = string[];

/** The comment that follows the value on its line, with its `#`. It is empty if there is none. */
export const commentAt = (path: TomlPath): string => program().tomlComment(readFileSync(projectConfig, 'utf8'), path);

/**
 * Sets a value. A `comment` replaces the one on its line, and an empty one removes it. Returns false, and changes
 * nothing, if there is no such table, or if it is an inline table and so has no room for the comment.
 */
export function setValue(path: TomlPath, value: string | number, comment?: string): boolean {
  const text = program().tomlSet(readFileSync(projectConfig, 'utf8'), path, JSON.stringify(value), comment);
  if (text !== undefined) writeFileSync(projectConfig, text);
  return text !== undefined;
}
