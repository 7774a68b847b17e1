// @ts-check
// Formats commands for the user to paste, in the syntax of a POSIX shell or of PowerShell.

/** Git Bash sets MSYSTEM, and reads commands as on Linux. */
const IS_POWERSHELL = process.platform === 'win32' && !process.env.MSYSTEM;

/**
 * Formats a command with environment variables that apply only to that command.
 * @param {Record<string, string>} variables
 * @param {string} command
 * @returns {string}
 */
export function withVariables(variables, command, isPowerShell = IS_POWERSHELL) {
  const entries = Object.entries(variables);
  if (!isPowerShell) return [...entries.map(([name, value]) => `${name}=${posixWord(value)}`), command].join(' ');
  const set = entries.map(([name, value]) => `$env:${name}=${powerShellString(value)}`);
  // Unset the variables, or PowerShell would keep them for the next command, which may deploy another environment.
  return [...set, command, ...entries.map(([name]) => `$env:${name}=$null`)].join('; ');
}

/** @param {string} text */
function posixWord(text) {
  // `…` needs no quotes: it is the placeholder for a value that the user fills in.
  return /^[\w…./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** PowerShell also ends a string at a typographic quote. @param {string} text */
function powerShellString(text) {
  return `'${text.replace(/['\u2018-\u201b]/g, '$&$&')}'`;
}

/** Quotes a command's argument if the user's shell would otherwise interpret it. @param {string} text */
export function shellWord(text, isPowerShell = IS_POWERSHELL) {
  return isPowerShell && posixWord(text) !== text ? powerShellString(text) : posixWord(text);
}
