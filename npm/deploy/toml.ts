// Changes one line of wrangler.toml. wrangler's own editor would drop the file's comments.
import { readFileSync, writeFileSync } from 'node:fs';
import { projectConfig } from '../lib/wrangler.mjs';

/** Replaces what `pattern` finds in each line of the tables with this name. */
export function replaceIn(
  table: string,
  pattern: RegExp,
  replacement: (found: string, ...groups: string[]) => string,
): void {
  writeFileSync(
    projectConfig,
    withLines(table, (line) => line.replace(pattern, replacement)),
  );
}

/** Whether `pattern` finds a line in the tables with this name. */
export function hasLine(table: string, pattern: RegExp): boolean {
  return withLines(table, (line) => line.replace(pattern, '')) !== readFileSync(projectConfig, 'utf8');
}

/** Returns the file's text, with each line of those tables changed. */
function withLines(table: string, change: (line: string) => string): string {
  let currentTable = '';
  return readFileSync(projectConfig, 'utf8').replace(/[^\r\n]+/g, (line) => {
    // A heading such as `[vars]` or `[[queues.consumers]]` starts another table.
    currentTable = /^\s*\[+([^\]]+)\]/.exec(line)?.[1]?.replace(/[\s"']/g, '') ?? currentTable;
    return currentTable === table ? change(line) : line;
  });
}

/** Adds a line at the top of a table, if that has a heading. */
export function addTo(table: string, line: string): void {
  const lineEnd = readFileSync(projectConfig, 'utf8').includes('\r\n') ? '\r\n' : '\n';
  replaceIn(table, /^\s*\[.*/, (heading) => heading + lineEnd + line);
}
