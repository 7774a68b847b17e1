// Loaded into each Node process of a test that uses pool.ts, and hands the pool its commands: a `sealpost` that a shell has started, and
// each wrangler that Sealpost starts. It is no TypeScript, since stripping the types would cost more than all the rest.
const { EventEmitter } = require('node:events');
const { realpathSync } = require('node:fs');
const Module = require('node:module');
const { connect } = require('node:net');
const { createInterface } = require('node:readline');
const { PassThrough } = require('node:stream');

/** No test expects this exit code. */
const RUNNER_DIED = 70;

/** Runs a command in the pool, writes its output to `streams`, and resolves with its exit code. */
async function forward(command, streams) {
  const socket = connect(Number(command.env.SEALPOST_TEST_POOL), '127.0.0.1');
  socket.write(`${JSON.stringify({ ...command, program: realpathSync(command.program) })}\n`);
  for await (const line of createInterface(socket)) {
    const { stream, text, code } = JSON.parse(line);
    if (!stream) return code;
    streams[stream].write(text);
  }
  return RUNNER_DIED;
}

function forwardWranglers() {
  const processes = require('node:child_process');
  const { spawn } = processes;
  processes.spawn = (...given) => {
    if (!given[1]?.[0]?.endsWith('bin/wrangler.js')) return spawn(...given);
    const [, [program, ...words], { cwd, env, stdio }] = given;
    // wrangler finds out only while it loads that it runs in Workers Builds.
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
