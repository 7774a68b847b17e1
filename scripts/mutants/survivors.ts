// Lists the mutants that may survive mutation testing (main.ts), because they do not change behaviour and so no test
// can catch them. Any other survivor fails the run.

/** Each entry allows one mutant, named as cargo-mutants prints it but without line and column. */
export const EXCUSED: [mutant: string, reason: string][] = [];

/** Returns an error message for each survivor that is not listed, and for each entry that matches no survivor. */
export function faultsOf(survivors: string[], excused = EXCUSED): string[] {
  const unmatchedEntries = excused.map(([mutant]) => mutant);
  const faults = [];
  for (const survivor of survivors) {
    const index = unmatchedEntries.indexOf(survivor.replace(/:\d+:\d+:/, ':'));
    if (index < 0) faults.push(`no unit test notices ${survivor}`);
    else unmatchedEntries.splice(index, 1);
  }
  return [...faults, ...unmatchedEntries.map((mutant) => `listed, but no survivor: ${mutant}`)];
}
