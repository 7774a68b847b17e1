// The figures of a run, as a table for docs/performance.md.

/** One line. A figure is `Infinity` where the bench gave up waiting, and not a number where the system cannot measure it. */
export interface Line {
  what: string;
  unit: 'ms' | 's' | 'kB' | 'MB' | '';
  /** Sealpost on Turso's protocol, and on the Durable Object. */
  sealpost: number;
  object?: number;
  peer?: number;
  direct?: number;
  /** Whether more is better. */
  isRate?: boolean;
}

export function table(lines: Line[]): string {
  return [
    '| | Turso | Durable Object | Tuned peer | Direct call | Ratios to the better |',
    '|---|---|---|---|---|---|',
    ...lines.map(tableLine),
  ].join('\n');
}

export function tableLine({ what, unit, sealpost, object, peer, direct, isRate }: Line): string {
  const others = [peer, direct].filter((figure) => figure !== undefined);
  const better = isRate ? Math.max(...others) : Math.min(...others);
  const ratios = [sealpost, object ?? Number.NaN]
    .map((figure) => figure / better)
    .filter((ratio) => others.length > 0 && Number.isFinite(ratio));
  const cell = (figure?: number): string => {
    if (figure === undefined || Number.isNaN(figure)) return '';
    return figure === Infinity ? 'not sent in time' : `${rounded(figure)} ${unit}`.trim();
  };
  const cells = [
    what,
    cell(sealpost),
    cell(object),
    cell(peer),
    cell(direct),
    ratios.map((ratio) => ratio.toFixed(2)).join(', '),
  ];
  return `|${cells.map((each) => (each ? ` ${each} ` : ' ')).join('|')}|`;
}

/** With three digits, or as a whole number. */
export function rounded(figure: number): string {
  return figure.toLocaleString('en', figure < 100 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 });
}

/** The lowest figure that at least this part of them does not exceed. */
export function quantile(figures: number[], part: number): number {
  return figures.toSorted((a, b) => a - b)[Math.ceil(part * figures.length) - 1] ?? Number.NaN;
}

export function median(figures: number[]): number {
  return quantile(figures, 0.5);
}

/** The figures of each contender over so many rounds. They take turns, so a slow moment of the machine hits all. */
export async function inTurns<Contender, Figure>(
  rounds: number,
  contenders: Contender[],
  measure: (contender: Contender) => Promise<Figure>,
): Promise<Figure[][]> {
  const figures: Figure[][] = contenders.map(() => []);
  for (let round = 0; round < rounds; round += 1) {
    for (const [place, contender] of contenders.entries()) figures[place]?.push(await measure(contender));
  }
  return figures;
}
