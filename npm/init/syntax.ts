// Finds nodes in Babel's syntax tree of a user's module, and builds insertions of text that match the module's style.
// `sealpost init` edits an app's source with these.
//
// Throughout, `text` is the module's source. The `insert…` functions change nothing themselves: each returns an
// `Insertion`, the pair of an offset in `text` and the string to put there.
import { parse } from '@babel/parser';
import type { CallExpression, Node, ObjectExpression, Program } from '@babel/types';
import { type Insertion, indentAt } from './text.ts';

/** Parses a module. Returns undefined on a syntax error. */
export function programOf(text: string): Program | undefined {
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
export function parentsIn(node: Node, found = new Map<Node, Node>()): Map<Node, Node> {
  for (const child of Object.values(node).flat()) {
    const isNode = typeof child?.type === 'string';
    if (!isNode) continue;
    found.set(child, node);
    parentsIn(child, found);
  }
  return found;
}

export const nodesIn = (program?: Program): Node[] => (program ? [...parentsIn(program).keys()] : []);

export function nameOf(node?: Node | null): string | undefined {
  if (node?.type === 'Identifier') return node.name;
  return node?.type === 'StringLiteral' ? node.value : undefined;
}

/** Returns "f" for both `f()` and `object.f()`. */
export const calledName = ({ callee }: CallExpression) =>
  nameOf(callee.type === 'MemberExpression' ? callee.property : callee);

/** Whether this is an object literal without a spread, so that all its properties are visible. */
export const isPlainObject = (node: Node): node is ObjectExpression =>
  node.type === 'ObjectExpression' && node.properties.every(({ type }) => type !== 'SpreadElement');

export const importsOf = (program: Program) => program.body.filter((node) => node.type === 'ImportDeclaration');

/** The calls of a package's function, under whatever name it was imported. */
export function callsOf(program: Program | undefined, from: string, name: string): CallExpression[] {
  const nodes = nodesIn(program);
  // A module that never names the package `from` can only be calling another function of the same name.
  if (!nodes.some((node) => nameOf(node) === from)) return [];
  const specifier = nodes
    .filter((node) => node.type === 'ImportSpecifier')
    .find(({ imported }) => nameOf(imported) === name);
  const localName = specifier?.local.name ?? name;
  return nodes.filter((node) => node.type === 'CallExpression').filter((call) => calledName(call) === localName);
}

/** The value of an object literal's property. If the name occurs twice, the last wins, as in JavaScript. */
export function property(object: Node | undefined, name: string): Node | undefined {
  if (object?.type !== 'ObjectExpression') return undefined;
  return object.properties.filter((each) => each.type === 'ObjectProperty').findLast(({ key }) => nameOf(key) === name)
    ?.value;
}

/** Adapts `code` to the indentation, quotation marks and semicolons that the module `text` uses first. */
export function inStyleOf(text: string, code: string): string {
  // `code` is written with two spaces for each level, single quotes and semicolons.
  const indentUnit = /\{\r?\n(\t| +)/.exec(text)?.[1] ?? '  ';
  const indented = code.replace(/^( {2})+/gm, (spaces) => indentUnit.repeat(spaces.length / 2));
  const nodes = nodesIn(programOf(text));
  const firstString = nodes.find(({ type }) => type === 'StringLiteral');
  const statement = nodes.find(({ type }) => /^(ImportDeclaration|ReturnStatement|ExpressionStatement)$/.test(type));
  const semicolon = statement && text[(statement.end ?? 0) - 1] !== ';' ? '' : ';';
  const quote = text[firstString?.start ?? -1] ?? "'";
  return indented.replaceAll("'", quote).replace(/;$/gm, semicolon);
}

/** Inserts `line` after the import `last`, and after any comment on the same line. */
export function insertImportAfter(last: Node, line: string, text: string): Insertion {
  const importEnd = last.end ?? 0;
  const newLine = `\n${inStyleOf(text, line)}`;
  const blankOrComment = /^[ \t]*(\/\/.*)?(?=[\r\n])/.exec(text.slice(importEnd));
  // Any code that follows on the same line needs a line break of its own.
  return blankOrComment ? [importEnd + blankOrComment[0].length, newLine] : [importEnd, `${newLine}\n`];
}

/** Puts code before an item of a list or an object. A comment above that item stays with it. */
export function insertItemBefore(item: Node, code: string, text: string): Insertion {
  // `indentAt` is undefined unless the offset begins its line. That rules out a comment that trails the previous item.
  const commentAbove = item.leadingComments?.find(({ start }) => indentAt(text, start ?? 0) !== undefined);
  const at = commentAbove?.start ?? item.start ?? 0;
  const indent = indentAt(text, at);
  // The new item gets a line of its own only if the existing one has one.
  return [at, `${inStyleOf(text, code)},${indent === undefined ? ' ' : `\n${indent}`}`];
}

/**
 * Adds a property at a path of keys, with any objects that are missing on the way. The path `['a', 'b']` and the value
 * `1` turn `{}` into `{ a: { b: 1 } }`, and `{ a: { c: 2 } }` into `{ a: { b: 1, c: 2 } }`.
 *
 * Returns undefined if the property exists, or if an object on the path is no literal or has a spread that could
 * override the value.
 */
export function insertProperty(
  object: Node,
  [key = '', ...rest]: string[],
  value: string,
  text: string,
): Insertion | undefined {
  if (!isPlainObject(object)) return undefined;
  const existingValue = property(object, key);
  if (existingValue) return rest.length > 0 ? insertProperty(existingValue, rest, value, text) : undefined;
  const code = `${key}: ${rest.reduceRight((inner, name) => `{ ${name}: ${inner} }`, value)}`;
  const [first] = object.properties;
  if (first) return insertItemBefore(first, code, text);
  const afterOpeningBrace = (object.start ?? 0) + 1;
  return [afterOpeningBrace, ` ${code} `];
}
