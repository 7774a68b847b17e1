// Inspects and edits an app's JavaScript or TypeScript for `sealpost init`: its main module, and its Vite, Vitest and
// ESLint configurations. Babel finds the place, and an edit only inserts text, so comments and layout are preserved.
// Each `with…` function returns the new text, or undefined if it cannot make the edit safely.
import { parse } from '@babel/parser';
import type { CallExpression, Node, ObjectExpression, Program } from '@babel/types';
import { append, type Insertion, indentAt, insert } from './text.ts';

export const CLOUDFLARE_PLUGIN = '@cloudflare/vite-plugin';
const SEALPOST_PLUGIN = 'sealpost/vite';

/** Parses a module. Returns undefined on a syntax error. */
function programOf(text: string): Program | undefined {
  // A cast such as `<T>value` conflicts with JSX, so parse without JSX first, and then with it.
  for (const jsx of [[], ['jsx' as const]]) {
    try {
      return parse(text, {
        sourceType: 'module',
        createParenthesizedExpressions: true,
        plugins: ['typescript', 'decorators', ...jsx],
      }).program;
    } catch {}
  }
  return undefined;
}

/** Maps every descendant of `node` to its parent. */
function parentsIn(node: Node, found = new Map<Node, Node>()): Map<Node, Node> {
  for (const child of Object.values(node).flat())
    if (typeof child?.type === 'string') parentsIn(child, found.set(child, node));
  return found;
}

const nodesIn = (program?: Program): Node[] => (program ? [...parentsIn(program).keys()] : []);

function nameOf(node?: Node | null): string | undefined {
  if (node?.type === 'Identifier') return node.name;
  return node?.type === 'StringLiteral' ? node.value : undefined;
}

/** Returns "f" for both `f()` and `object.f()`. */
const calledName = ({ callee }: CallExpression) =>
  nameOf(callee.type === 'MemberExpression' ? callee.property : callee);

/** Whether this is an object literal without a spread, so that all its properties are visible. */
const isPlainObject = (node: Node): node is ObjectExpression =>
  node.type === 'ObjectExpression' && node.properties.every(({ type }) => type !== 'SpreadElement');

const importsOf = (program: Program) => program.body.filter((node) => node.type === 'ImportDeclaration');

/** The calls of a package's function, under whatever name it was imported. */
function callsOf(program: Program | undefined, from: string, name: string): CallExpression[] {
  const nodes = nodesIn(program);
  if (!nodes.some((node) => nameOf(node) === from)) return [];
  const specifier = nodes
    .filter((node) => node.type === 'ImportSpecifier')
    .find(({ imported }) => nameOf(imported) === name);
  const localName = specifier?.local.name ?? name;
  return nodes.filter((node) => node.type === 'CallExpression').filter((call) => calledName(call) === localName);
}

function property(object: Node | undefined, name: string): Node | undefined {
  if (object?.type !== 'ObjectExpression') return undefined;
  return object.properties.filter((each) => each.type === 'ObjectProperty').findLast(({ key }) => nameOf(key) === name)
    ?.value;
}

export function hasPlugin(text: string): boolean {
  return callsOf(programOf(text), SEALPOST_PLUGIN, 'sealpost').length > 0;
}

/**
 * Returns the `configPath` that a Vite configuration passes to Cloudflare's plugin: '' if it passes none, and undefined
 * if the path cannot be determined without running the configuration.
 */
export function configPathIn(text: string): string | undefined {
  const program = programOf(text);
  // The path is relative to Vite's `root`, so give up if the configuration sets one.
  if (!program || nodesIn(program).some((node) => property(node, 'plugins') && property(node, 'root')))
    return undefined;
  const paths = callsOf(program, CLOUDFLARE_PLUGIN, 'cloudflare').map(({ arguments: [options] }) => {
    if (options && !isPlainObject(options)) return undefined;
    const path = property(options, 'configPath');
    if (!path) return '';
    return path.type === 'StringLiteral' ? path.value : undefined;
  });
  // If the plugin is called several times, all calls must agree.
  return new Set(paths).size === 1 ? paths[0] : undefined;
}

/** Adapts `code` to the indentation, quotation marks and semicolons that the module `text` uses first. */
export function inStyleOf(text: string, code: string): string {
  const step = /\{\r?\n(\t| +)/.exec(text)?.[1] ?? '  ';
  const indented = code.replace(/^( {2})+/gm, (spaces) => step.repeat(spaces.length / 2));
  const nodes = nodesIn(programOf(text));
  const string = nodes.find(({ type }) => type === 'StringLiteral');
  const statement = nodes.find(({ type }) => /^(ImportDeclaration|ReturnStatement|ExpressionStatement)$/.test(type));
  const semicolon = statement && text[(statement.end ?? 0) - 1] !== ';' ? '' : ';';
  const quote = text[string?.start ?? -1] ?? "'";
  return indented.replaceAll("'", quote).replace(/;$/gm, semicolon);
}

/** Inserts `line` after the import `last`, and after any comment on the same line. */
function importAfter(last: Node, line: string, text: string): Insertion {
  // Undefined if more code follows on that line, which then needs a line break of its own.
  const rest = /^[ \t]*(\/\/.*)?(?=[\r\n])/.exec(text.slice(last.end ?? 0))?.[0];
  return [(last.end ?? 0) + (rest?.length ?? 0), `\n${inStyleOf(text, line)}${rest === undefined ? '\n' : ''}`];
}

/** Puts code before an item of a list or an object. A comment above that item stays with it. */
function itemBefore(item: Node, code: string, text: string): Insertion {
  const at =
    item.leadingComments?.find(({ start }) => indentAt(text, start ?? 0) !== undefined)?.start ?? item.start ?? 0;
  const indent = indentAt(text, at);
  return [at, `${inStyleOf(text, code)},${indent === undefined ? ' ' : `\n${indent}`}`];
}

export const TEST_IMPORT = "import { testBinding } from 'sealpost/testing';";
export const PLUGIN_IMPORT = `import { sealpost } from '${SEALPOST_PLUGIN}';`;

/**
 * Returns the element of the outermost array that contains a plugin call. For `[a, isDev && [cloudflare()]]`, this is
 * `isDev && [cloudflare()]`. An argument of `push` or `unshift` also counts as an element.
 */
function outermostItem(node: Node, parents: Map<Node, Node>): Node | undefined {
  const parent = parents.get(node);
  if (
    parent?.type === 'CallExpression' &&
    parent.callee.type === 'MemberExpression' &&
    /^(push|unshift)$/.test(calledName(parent) ?? '')
  )
    return node;
  if (!parent || !/^(SpreadElement|(Array|Logical|Conditional|Parenthesized|TSAs)Expression)$/.test(parent.type))
    return undefined;
  return outermostItem(parent, parents) ?? (parent.type === 'ArrayExpression' ? node : undefined);
}

/**
 * Adds `call`, the code that calls Sealpost's Vite plugin, to each list that contains Cloudflare's plugin. The call is
 * unconditional even if Cloudflare's is not, because Sealpost's plugin keeps Vite from serving the project's secrets.
 */
export function withPlugin(text: string, call: string): string | undefined {
  const program = programOf(text);
  const lastImport = program && importsOf(program).at(-1);
  if (!lastImport) return undefined;
  const parents = parentsIn(program);
  // The new import would clash with an existing name `sealpost`.
  if (nodesIn(program).some((node) => node.type === 'Identifier' && node.name === 'sealpost')) return undefined;
  const insertions = [importAfter(lastImport, PLUGIN_IMPORT, text)];
  const items = callsOf(program, CLOUDFLARE_PLUGIN, 'cloudflare').map((found) => outermostItem(found, parents));
  // Group by list, so that a list with several of Cloudflare's calls gets only one insertion.
  for (const [item] of Map.groupBy(items, (each) => each && parents.get(each)).values()) {
    if (!item) return undefined;
    insertions.push(itemBefore(item, call, text));
  }
  const changed = insert(text, insertions);
  return hasPlugin(changed) ? changed : undefined;
}

export function hasExport(text: string, name: string): boolean {
  const isNamed = (node: Node | null | undefined): boolean =>
    node?.type === 'VariableDeclaration'
      ? node.declarations.some(isNamed)
      : Boolean(node && 'id' in node && nameOf(node.id) === name);
  const exports = programOf(text)?.body.filter((node) => node.type === 'ExportNamedDeclaration') ?? [];
  return exports.some(
    ({ specifiers, declaration }) =>
      isNamed(declaration) || specifiers.some(({ exported }) => nameOf(exported) === name),
  );
}

/** Re-exports `name` from the module at `path`, which is given without a file extension. */
export function withExport(text: string, name: string, path: string, defaultExtension = ''): string | undefined {
  const program = programOf(text);
  if (!program) return undefined;
  // Some TypeScript settings require an extension and others forbid it, so follow the existing imports.
  const [extension = defaultExtension] = importsOf(program).flatMap(
    ({ source }) => /^\..*(\.[jt]s)$/.exec(source.value)?.[1] ?? [],
  );
  const line = inStyleOf(text, `export { ${name} } from '${path}${extension}';`);
  const changed = append(text, line);
  return hasExport(changed, name) ? changed : undefined;
}

/**
 * Adds a nested property. Returns undefined if it exists, or if an object on the path is computed or has a spread that
 * could override the value.
 */
function propertyAt(object: Node, [key = '', ...rest]: string[], value: string, text: string): Insertion | undefined {
  if (!isPlainObject(object)) return undefined;
  const existingValue = property(object, key);
  if (existingValue) return rest.length > 0 ? propertyAt(existingValue, rest, value, text) : undefined;
  const code = `${key}: ${rest.reduceRight((inner, name) => `{ ${name}: ${inner} }`, value)}`;
  const [first] = object.properties;
  return first ? itemBefore(first, code, text) : [(object.start ?? 0) + 1, ` ${code} `];
}

/**
 * Adds the service binding SEALPOST wherever a Vitest configuration names a wrangler file. Its value is `call`, the
 * code that calls `testBinding`.
 */
export function withTestBinding(text: string, call: string): string | undefined {
  const program = programOf(text);
  const lastImport = program && importsOf(program).at(-1);
  if (!lastImport || /\btestBinding\b/.test(text)) return undefined;
  const options = nodesIn(program).filter((node) => property(node, 'wrangler'));
  const insertions = options.map((node) => propertyAt(node, ['miniflare', 'serviceBindings', 'SEALPOST'], call, text));
  if (options.length === 0 || !insertions.every((each) => each !== undefined)) return undefined;
  return insert(text, [importAfter(lastImport, TEST_IMPORT, text), ...insertions]);
}

/** The first entry of an ESLint configuration: of a list, or of a call that is known to take entries. */
function firstEntry(node: Node | null | undefined): Node | undefined {
  if (node?.type === 'ArrayExpression') return node.elements[0] ?? undefined;
  // Look inside parentheses, `as` and `satisfies`.
  if (node && 'expression' in node && typeof node.expression === 'object') return firstEntry(node.expression);
  if (node?.type !== 'CallExpression') return undefined;
  const name = calledName(node);
  const [first] = name === 'config' || name === 'defineConfig' ? node.arguments : [];
  return firstEntry(first) ?? first;
}

/** Makes an ESLint configuration ignore a folder. */
export function withIgnored(text: string, dir: string): string | undefined {
  const body = programOf(text)?.body ?? [];
  const exported = body.find((node) => node.type === 'ExportDefaultDeclaration')?.declaration;
  const variables = body.flatMap((node) => (node.type === 'VariableDeclaration' ? node.declarations : []));
  const first = firstEntry(
    exported?.type === 'Identifier' ? variables.find(({ id }) => nameOf(id) === exported.name)?.init : exported,
  );
  return first && !/['"\\]/.test(dir) ? insert(text, [itemBefore(first, `{ ignores: ['${dir}'] }`, text)]) : undefined;
}
