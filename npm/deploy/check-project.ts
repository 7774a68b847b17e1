// Compares the families and templates of this folder with those of the deployed Worker, for `sealpost check`.

/** A hash of each family and template, by its name. The compiler makes them, and `/health` shows them to operators. */
export type ProjectDigests = Record<'families' | 'templates', Record<string, string>>;

function differences(kind: keyof ProjectDigests, folder: ProjectDigests, deployed: ProjectDigests): string[] {
  const here = new Map(Object.entries(folder[kind]));
  const there = new Map(Object.entries(deployed[kind]));
  return Object.entries({
    'not deployed': [...here.keys()].filter((name) => !there.has(name)),
    'that differ': [...here.keys()].filter((name) => there.has(name) && there.get(name) !== here.get(name)),
    'only in the deployment': [...there.keys()].filter((name) => !here.has(name)),
  })
    .filter(([, names]) => names.length > 0)
    .map(([how, names]) => `  ${kind} ${how}: ${names.join(', ')}`);
}

/** The line that `check` prints. A difference is no failure, since the folder may be on another branch. */
export function projectLine(
  folder: ProjectDigests,
  deployed: ProjectDigests,
  deployCommand: string,
): [part: string, text: string] {
  const lines = [...differences('families', folder, deployed), ...differences('templates', folder, deployed)];
  if (lines.length === 0) return ['project', "the Worker has this folder's families and templates"];
  const advice = `  If this folder is up to date, run \`${deployCommand}\` in it. Deploying only the app does not change them.`;
  return ['warning', ["the Worker's families or templates are not those of this folder:", ...lines, advice].join('\n')];
}
