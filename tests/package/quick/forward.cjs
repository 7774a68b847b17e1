// Preloaded into each Node process of a test that uses the process pool (pool.ts). It sends two kinds of commands to
// the pool instead of loading their programs: a `sealpost` started by a shell, and each wrangler that Sealpost starts.
// It is plain JavaScript because stripping types would take longer than everything else that it does.
const { EventEmitter } = require('node:events');
const { realpathSync } = require('node:fs');
const Module = require('node:module');
const { connect } = require('node:net');
const { createInterface } = require('node:readline');
const { PassThrough } = require('node:stream');

/** The exit code reported when the pool's process crashes. No test expects it. */
const RUNNER_CRASHED = 70;

/** Runs a command in the pool, writes its output to `streams`, and resolves with its exit code. */
async function forward(command, streams) {
  const socket = connect(Number(command.env.SEALPOST_TEST_POOL), '127.0.0.1');
  socket.write(`${JSON.stringify({ ...command, program: realpathSync(command.program) })}\n`);
  for await (const line of createInterface(socket)) {
    const { stream, text, code } = JSON.parse(line);
    if (!stream) return code;
    streams[stream].write(text);
  }
  return RUNNER_CRASHED;
}

function forwardWranglers() {
  const processes = require('node:child_process');
  const { spawn } = processes;
  processes.spawn = (...given) => {
    if (!given[1]?.[0]?.endsWith('bin/wrangler.js')) return spawn(...given);
    const [, [program, ...words], { cwd, env, stdio }] = given;
    // wrangler detects Workers Builds only while it loads, so this command needs a new process.
    if (words[0] === 'deploy' && env.WORKERS_CI) return spawn(...given);
    const child = Object.assign(new EventEmitter(), { stdin: new PassThrough(), stdout: new PassThrough(), stderr: new PassThrough() });
    if (stdio[0] === 'ignore') child.stdin.end();
    child.stdin.toArray().then(async (input) => child.emit('close', await forward({ name: 'wrangler', program, words, cwd, env, input: input.join('') }, child)));
    return child;
  };
  Module.syncBuiltinESMExports();
}

const [, program = '', ...words] = process.argv;
if (/\/sealpost(\.mjs)?$/.test(program) && !process.env.SEALPOST_TEST_OWN_PROCESS) {
  Module.runMain = async () => {
    process.exitCode = await forward({ name: 'sealpost', program, words, cwd: process.cwd(), env: process.env, input: '' }, process);
  };
} else forwardWranglers();
