// What the scripts print: one line per thing a person wants to know, one sentence when something is wrong.

/** A failure that is explained by one sentence. It is printed without a stack trace and ends the script with its code. */
export class Failure extends Error {
  exitCode = 1;
}

/** The arguments are wrong. The codes are those of `crates/command/src/exit.rs`. */
export class WrongArguments extends Failure {
  exitCode = 2;
}

/** The Worker or its state does not allow it, and nothing was changed. */
export class Refusal extends Failure {
  exitCode = 3;
}

// A reader who has seen enough, such as `head`, is no failure.
process.stdout.on('error', (error) => {
  if (error.code !== 'EPIPE') throw error;
});

/** Prints one line. */
export function say(text) {
  process.stdout.write(`${text}\n`);
}

/** Prints one line about a named part or stage. */
export function sayPart(name, text) {
  say(`${name.padEnd(10)} ${text}`);
}

/** A duration for people, from milliseconds. */
export function seconds(ms) {
  return ms < 9_950 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / 1000)} s`;
}

/** A longer duration for people, from milliseconds. */
export function minutes(ms) {
  const whole = Math.round(ms / 1000);
  return `${Math.floor(whole / 60)} min ${whole % 60} s`;
}

/** Runs a script's main function: a `Failure` is one sentence and its code, anything else shows where it came from. */
export async function main(run) {
  try {
    const code = await run();
    process.exitCode = code ?? 0;
  } catch (error) {
    process.stderr.write(`\nerror: ${error instanceof Failure ? error.message : (error?.stack ?? error)}\n`);
    process.exitCode = error instanceof Failure ? error.exitCode : 1;
  }
}
