// Reads and changes an app's JavaScript or TypeScript. A change only inserts text, so comments and layout stay.
import { parse } from '@babel/parser';
import type { CallExpression, Node, Program } from '@babel/types';
import { append, indentAt, insert } from './text.ts';

export const CLOUDFLARE_PLUGIN = '@cloudflare/vite-plugin';
const OWN_PLUGIN = 'sealpost/vite';

/** Nothing where the text is no module. */
function programOf(text: string): Program | undefined {
  // A cast such as `<T>value` and JSX exclude each other.
  for (const jsx of [[], ['jsx' as const]]) {
    try {
      return parse(text, { sourceType: 'module', createParenthesizedExpressions: true, plugins: ['typescript', 'decorators', ...jsx] }).program;
    } catch {}
  }
  return undefined;
}

/** Every node, with its parent. */
function parentsIn(node: Node, found = new Map<Node, Node>()): Map<Node, Node> {
  for (const child of Object.values(node).flat()) if (typeof child?.type === 'string') parentsIn(child, found.set(child, node));
  return found;
}

const nameOf = (node?: Node | null): string | undefined => (node?.type === 'Identifier' ? node.name : node?.type === 'StringLiteral' ? node.value : undefined);

const importsOf = (program: Program) => program.body.filter((node) => node.type === 'ImportDeclaration');

/** The calls of a package's function, under whatever name it was imported. */
function callsOf(program: Program, from: string, name: string): CallExpression[] {
  const nodes = [...parentsIn(program).keys()];
  if (!nodes.some((node) => nameOf(node) === from)) return [];
  const local = nodes.filter((node) => node.type === 'ImportSpecifier').find(({ imported }) => nameOf(imported) === name)?.local.name ?? name;
  return nodes
    .filter((node) => node.type === 'CallExpression')
    .filter(({ callee }) => nameOf(callee.type === 'MemberExpression' ? callee.property : callee) === local);
}

function property(object: Node | undefined, name: string): Node | undefined {
  if (object?.type !== 'ObjectExpression') return undefined;
  return object.properties.filter((each) => each.type === 'ObjectProperty').findLast(({ key }) => nameOf(key) === name)?.value;
}

export function hasPlugin(text: string): boolean {
  const program = programOf(text);
  return program !== undefined && callsOf(program, OWN_PLUGIN, 'sealpost').length > 0;
}

/** The `configPath` that a Vite configuration gives Cloudflare's plugin: '' for none, and nothing where only running it would tell. */
export function configPathIn(text: string): string | undefined {
  const program = programOf(text);
  // The path counts from Vite's `root`.
  if (!program || [...parentsIn(program).keys()].some((node) => property(node, 'plugins') && property(node, 'root'))) return undefined;
  const paths = callsOf(program, CLOUDFLARE_PLUGIN, 'cloudflare').map(({ arguments: [options] }) => {
    if (options && (options.type !== 'ObjectExpression' || options.properties.some(({ type }) => type === 'SpreadElement'))) return undefined;
    const path = property(options, 'configPath');
    if (!path) return '';
    return path.type === 'StringLiteral' ? path.value : undefined;
  });
  return new Set(paths).size === 1 ? paths[0] : undefined;
}

/** A line with the quotation marks and the semicolon that the module's first import has. */
function styled(line: string, text: string, program: Program): string {
  const [first] = importsOf(program);
  if (!first) return line;
  return line.replaceAll("'", text[first.source.start ?? 0] ?? "'").replace(/;$/, text[(first.end ?? 0) - 1] === ';' ? ';' : '');
}

export const PLUGIN_IMPORT = `import { sealpost } from '${OWN_PLUGIN}';`;

/** What holds a plugin in the outermost list around it, with all its conditions. */
function outermostItem(node: Node, parents: Map<Node, Node>): Node | undefined {
  const parent = parents.get(node);
  if (parent?.type === 'CallExpression' && parent.callee.type === 'MemberExpression' && /^(push|unshift)$/.test(nameOf(parent.callee.property) ?? ''))
    return node;
  if (!parent || !/^(SpreadElement|(Array|Logical|Conditional|Parenthesized|TSAs)Expression)$/.test(parent.type)) return undefined;
  return outermostItem(parent, parents) ?? (parent.type === 'ArrayExpression' ? node : undefined);
}

/**
 * Adds `call` to each list that has Cloudflare's plugin, outside that one's conditions: Vite serves the project's secrets without it,
 * too. Nothing where that is not safe.
 */
export function withPlugin(text: string, call: string): string | undefined {
  const program = programOf(text);
  const last = program && importsOf(program).at(-1);
  if (!last) return undefined;
  const parents = parentsIn(program);
  if ([...parents.keys()].some((node) => node.type === 'Identifier' && node.name === 'sealpost')) return undefined;
  const own = styled(call, text, program);
  const rest = /^[ \t]*(\/\/.*)?(?=[\r\n])/.exec(text.slice(last.end ?? 0))?.[0];
  const insertions: [number, string][] = [
    [(last.end ?? 0) + (rest?.length ?? 0), `\n${styled(PLUGIN_IMPORT, text, program)}${rest === undefined ? '\n' : ''}`],
  ];
  const items = callsOf(program, CLOUDFLARE_PLUGIN, 'cloudflare').map((found) => outermostItem(found, parents));
  for (const [item] of Map.groupBy(items, (each) => each && parents.get(each)).values()) {
    if (!item) return undefined;
    // A comment above Cloudflare's plugin stays with it.
    const at = item.leadingComments?.find(({ start }) => indentAt(text, start ?? 0) !== undefined)?.start ?? item.start ?? 0;
    const indent = indentAt(text, at);
    insertions.push([at, `${own},${indent === undefined ? ' ' : `\n${indent}`}`]);
  }
  const changed = insert(text, insertions);
  return hasPlugin(changed) ? changed : undefined;
}

export function hasExport(text: string, name: string): boolean {
  const isNamed = (node: Node | null | undefined): boolean =>
    node?.type === 'VariableDeclaration' ? node.declarations.some(isNamed) : Boolean(node && 'id' in node && nameOf(node.id) === name);
  const exports = programOf(text)?.body.filter((node) => node.type === 'ExportNamedDeclaration') ?? [];
  return exports.some(({ specifiers, declaration }) => isNamed(declaration) || specifiers.some(({ exported }) => nameOf(exported) === name));
}

/** Exports a name of another module, whose path has no ending. Nothing where that is not safe. */
export function withExport(text: string, name: string, path: string): string | undefined {
  const program = programOf(text);
  if (!program) return undefined;
  // Some settings of TypeScript need an ending, and others forbid it.
  const [ending = ''] = importsOf(program).flatMap(({ source }) => /^\..*(\.[jt]s)$/.exec(source.value)?.[1] ?? []);
  const line = styled(`export { ${name} } from '${path}${ending}';`, text, program);
  const changed = append(text, line);
  return hasExport(changed, name) ? changed : undefined;
}
