// @ts-check
// Adds a header to the files that `sealpost build` generates, so that the app's linters and formatters skip them.

/** These rules forbid a blanket `eslint-disable`, and are not silenced by it. */
const RULES_AGAINST_DISABLING = [
  'unicorn/no-abusive-eslint-disable',
  ...['eslint-comments', '@eslint-community/eslint-comments'].flatMap((plugin) => [
    `${plugin}/no-unlimited-disable`,
    `${plugin}/disable-enable-pair`,
  ]),
];

/**
 * The line `eslint …: off` has two jobs:
 *
 * 1. It turns off the rules above, which would otherwise report the blanket `eslint-disable`.
 * 2. It causes an error on purpose. ESLint warns about an `eslint-disable` that suppresses nothing, as in a file that
 *    breaks no rule. But it also reports each rule in that line whose plugin the app does not load. The
 *    `eslint-disable` suppresses that error, and so counts as used.
 *
 * oxlint obeys `eslint-disable` too.
 */
const HEADER = `// Written by \`sealpost build\`. Do not edit it by hand.
/* oxlint-disable unicorn/no-abusive-eslint-disable */
/* eslint-disable -- generated */
/* eslint ${RULES_AGAINST_DISABLING.map((rule) => `${rule}: off`).join(', ')} -- generated */
// biome-ignore-all lint: generated
// biome-ignore-all format: generated
// biome-ignore-all assist: generated
`;

/**
 * Marks a declaration file. Prettier can only be told to skip one statement at a time.
 * @param {string} code whose top-level statements each begin a line
 * @returns {string}
 */
export function generatedTypes(code) {
  return HEADER + code.replace(/^(?=import |export |declare )/gm, '// prettier-ignore\n');
}

/**
 * Marks a script. No comments are inserted between its statements, because a line may begin inside a string.
 * @param {string} code
 * @returns {string}
 */
export function generatedScript(code) {
  return `${HEADER}// @ts-nocheck\n// prettier-ignore\n${code}`;
}
