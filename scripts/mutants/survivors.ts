// The mutants of the consumer's decisions and of the SMTP client that no test can notice.

/** Each as cargo-mutants names it, without line and column, and the reason. An entry excuses one mutant. */
export const EXCUSED: [mutant: string, reason: string][] = [
  [
    'smtp/recipients.rs: replace > with >= in obstacle',
    'The place of a refused recipient is never that of the last accepted one.',
  ],
];

/** The survivors that have no entry, and the entries that have no survivor. */
export function faultsOf(survivors: string[], excused = EXCUSED): string[] {
  const unused = excused.map(([mutant]) => mutant);
  const faults = [];
  for (const survivor of survivors) {
    const at = unused.indexOf(survivor.replace(/:\d+:\d+:/, ':'));
    if (at < 0) faults.push(`no unit test notices ${survivor}`);
    else unused.splice(at, 1);
  }
  return [...faults, ...unused.map((mutant) => `listed, but no survivor: ${mutant}`)];
}
