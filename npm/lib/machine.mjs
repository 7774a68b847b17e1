// What the command asks of this machine; `crates/command/src/host.rs` says what each method means.
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { relative } from 'node:path';
import { createInterface } from 'node:readline';
import { findProject } from './folders.mjs';
import { homeOf } from './home.mjs';
import { exchange } from './http.mjs';
import { program } from './parser.mjs';
import { bundlePath } from './paths.mjs';

/** The line that a person answers; nothing without a terminal. @param {string} question */
export async function ask(question) {
  if (!process.stdin.isTTY) return undefined;
  process.stderr.write(question);
  for await (const line of createInterface({ input: process.stdin })) return line;
  return '';
}

/** This process: its environment, its terminal, its network. */
export class Machine {
  /** @param {(verb: string, options: Record<string, string>) => Promise<number>} run carries out a verb that is not the program's own */
  constructor(run) {
    this.run = (verb, options) => run(verb, JSON.parse(options));
  }

  /** @param {string} name */
  variable(name) {
    if (name === 'SEALPOST_HOME') return process.env[name] || relative('', homeOf(findProject()));
    return name === 'SEALPOST_PROJECT' ? relative('', findProject()) : process.env[name];
  }

  /** @param {string} path */
  read(path) {
    try {
      return readFileSync(path, 'utf8');
    } catch (error) {
      if (error.code === 'ENOENT') return undefined;
      throw new Error(error.code);
    }
  }

  /** @param {string} path @param {Uint8Array} bytes */
  save(path, bytes) {
    // Only this command needs the bundle, and the program cannot wait for an import.
    createRequire(import.meta.url)(bundlePath('backup')).requireUnserved(path, '--output');
    writeFileSync(path, bytes, { flag: 'wx', mode: 0o600 });
  }

  /** @param {boolean} errors whether it goes to standard error @param {string} text */
  write(errors, text) {
    const stream = errors ? process.stderr : process.stdout;
    stream.write(text);
    return !stream.errored;
  }

  /** @param {boolean} errors whether standard error is meant */
  columns(errors) {
    const stream = errors ? process.stderr : process.stdout;
    return (stream.isTTY && stream.columns) || undefined;
  }

  /** @param {string} question */
  ask(question) {
    return ask(question);
  }

  /** @param {string} request @returns {Promise<[number, Uint8Array]>} */
  async exchange(request) {
    const { method, url, token, body, accept, timeoutMs, answerBytesMax } = JSON.parse(request);
    const headers = { accept, ...(token && { authorization: `Bearer ${token}` }), ...(body && { 'content-type': 'application/json' }) };
    try {
      const { status, bytes } = await exchange(url, { method, headers, body, timeoutMs, bytesMax: answerBytesMax });
      return [status, bytes];
    } catch (error) {
      // Whatever else an error says may hold the address, and the address a password.
      throw error.code ?? error.name;
    }
  }
}

/**
 * Runs the command with its words; resolves with the exit code.
 * @param {Machine} machine @param {string[]} words @returns {Promise<number>}
 */
export function sealpost(machine, words) {
  return program().sealpost(machine, words);
}
