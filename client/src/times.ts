// Checks a mail's times before the app commits it. Afterwards Sealpost could only refuse the mail, since no time is a
// safe guess. The formats are those of `src/mail/time/`, and `tests/package/times.test.mjs` compares the verdicts.

const TIME =
  /^(\d{4}-\d\d-\d\d)[T ]((?:[01]\d|2[0-3]):[0-5]\d):([0-5]\d|60)(?:\.(\d{1,9}))? *(?:Z|([+-](?:[01]\d|2[0-3]))(?::?([0-5]\d))?)$/i;
const DURATION = /^([+-]?)P(?!$)(?:(\d{1,9})D)?(?:T(?!$)(?:(\d{1,9})H)?(?:(\d{1,9})M)?(?:(\d{1,9})S)?)?$/;
const DAY_MS = 86_400_000;
/** The last instant that has a year of four digits at every offset. */
const LAST_MS = 253_402_207_200_999;
const DURATION_MS_MAX = 3_660 * DAY_MS;
const DELAY_MS_MAX = 366 * DAY_MS;

/** Throws a `TypeError` that names the field. */
export function checkTimes(mail: object): void {
  // A `Date`, or another library's time, is sent as its JSON.
  const [notBefore, notAfter, businessAt, delay] = ['notBefore', 'notAfter', 'businessAt', 'delay'].map((name) => {
    const value: unknown = Reflect.get(mail, name);
    return typeof value === 'bigint' ? Number(value) : JSON.parse(JSON.stringify(value ?? null));
  });
  const from = instantOf('businessAt', businessAt);
  const [opens, closes] = [boundOf('notBefore', notBefore, from), boundOf('notAfter', notAfter, from)];
  if (opens !== null && closes !== null && closes <= opens) refuse('notAfter', 'is not later than notBefore.');
  if (delay !== null && !(Number.isInteger(delay) && delay >= 0 && delay <= DELAY_MS_MAX))
    refuse('delay', 'is no whole number of milliseconds from 0 to 366 days. For a given time, use notBefore.');
}

/** Reads a time, or a duration that counts `from` one, as Unix ms. */
function boundOf(field: string, value: unknown, from: number | null): number | null {
  const [, sign, ...parts] = (typeof value === 'string' && value.match(DURATION)) || [];
  if (sign === undefined && /^[+-]*p/i.test(String(value)))
    refuse(field, 'is no duration of days, hours, minutes and seconds, such as -PT72H or P1DT12H.');
  if (sign === undefined) return instantOf(field, value);
  if (from === null) refuse(field, 'is a duration, which counts from businessAt. Add that, or pass a Date.');
  const ms = [DAY_MS, 3_600_000, 60_000, 1_000].reduce((sum, unit, at) => sum + unit * Number(parts[at] ?? 0), 0);
  if (ms > DURATION_MS_MAX) refuse(field, 'is a duration of more than 3660 days. Pass a Date.');
  return inRange(field, sign === '-' ? from - ms : from + ms);
}

/** Reads a time as Unix ms. */
function instantOf(field: string, value: unknown): number | null {
  if (value === null) return null;
  const [, day, clock, second, fraction = '', hours = '+00', minutes = '00'] =
    (typeof value === 'string' && value.match(TIME)) || [];
  // JavaScript would take the 31st of February for a day in March.
  if (day === undefined || !new Date(day).toJSON()?.startsWith(day))
    refuse(field, 'is no time. Pass a Date, or text with seconds and an offset, such as 2027-01-08T18:30:00-08:00.');
  // A leap second counts as the second before it.
  const ms = 1_000 * Math.min(Number(second), 59) + Number(fraction.padEnd(3, '0').slice(0, 3));
  return inRange(field, Date.parse(`${day}T${clock}${hours}:${minutes}`) + ms);
}

function inRange(field: string, ms: number): number {
  return ms >= 0 && ms <= LAST_MS ? ms : refuse(field, 'is not between the years 1970 and 9999.');
}

function refuse(field: string, why: string): never {
  throw new TypeError(`Sealpost: nothing was stored, because ${field} ${why}`);
}
