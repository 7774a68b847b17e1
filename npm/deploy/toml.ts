// Changes one line of wrangler.toml. wrangler's own editor would drop the file's comments.
import { readFileSync, writeFileSync } from 'node:fs';
import { projectConfig } from '../lib/wrangler.mjs';

/** Replaces what `pattern` finds in each line of the tables with this name. */
export function replaceIn(
  table: string,
  pattern: RegExp,
  replacement: (found: string, ...groups: string[]) => string,
): void {
  let currentTable = '';
  const text = readFileSync(projectConfig, 'utf8').replace(/[^\r\n]+/g, (line) => {
    // A heading such as `[vars]` or `[[queues.consumers]]` starts another table.
    currentTable = /^\s*\[+([^\]]+)\]/.exec(line)?.[1]?.replace(/[\s"']/g, '') ?? currentTable;
    return currentTable === table ? line.replace(pattern, replacement) : line;
  });
  writeFileSync(projectConfig, text);
}

/** Adds a line at the top of a table, if that has a heading. */
export function addTo(table: string, line: string): void {
  const lineEnd = readFileSync(projectConfig, 'utf8').includes('\r\n') ? '\r\n' : '\n';
  replaceIn(table, /^\s*\[.*/, (heading) => heading + lineEnd + line);
}
