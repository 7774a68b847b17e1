// Loads every SQL file of src/db/queries for tests, with each `{name}` replaced by that file of src/db/fragments.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../npm/lib/paths.mjs';

const QUERIES = join(root, 'src', 'db', 'queries');

function expandedSql(path) {
  const text = readFileSync(path, 'utf8').replace(/^ *--.*\n/gm, '');
  return text.replace(/\{(\w+)\}/g, (_, name) => expandedSql(join(QUERIES, '..', 'fragments', `${name}.sql`)));
}

/** Returns each statement's file, its SQL, and its parameter names, such as `:id`. */
export function statements() {
  const files = readdirSync(QUERIES, { recursive: true }).filter((name) => name.endsWith('.sql'));
  return files.map((file) => {
    const sql = expandedSql(join(QUERIES, file));
    // Comments and string literals are removed first, because a colon in them does not start a parameter.
    const code = sql.replace(/--.*|'[^']*'/g, '');
    const names = [...new Set(code.match(/:[a-z_]\w*/g))];
    return { file, sql, names };
  });
}

/** The script that creates the tables which exist only during a restore. */
export const restoreTables = () =>
  statements()
    .flatMap(({ file, sql }) => (file.startsWith('backup/create_kept_') ? sql : []))
    .join(';\n');
