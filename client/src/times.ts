// Checks a mail's times before the app commits it. Afterwards Sealpost could only refuse the mail, since no time is a
// safe guess. The formats are those of `src/mail/time/`.

const TIME =
  /^(\d{4}-\d\d-\d\d)[T ](?:[01]\d|2[0-3]):[0-5]\d:(?:[0-5]\d|60)(?:\.\d{1,9})? *(?:Z|[+-](?:[01]\d|2[0-3])(?::?[0-5]\d)?)$/i;
const DURATION = /^[+-]?P(?!$)(?:(\d{1,9})D)?(?:T(?!$)(?:(\d{1,9})H)?(?:(\d{1,9})M)?(?:(\d{1,9})S)?)?$/;
const DAY_MS = 86_400_000;
const DURATION_MS_MAX = 3_660 * DAY_MS;
const DELAY_MS_MAX = 366 * DAY_MS;

/** Throws a `TypeError` that names the field. */
export function checkTimes(mail: object): void {
  // A `Date`, or another library's time, is sent as its JSON.
  const [notBefore, notAfter, businessAt, delay] = ['notBefore', 'notAfter', 'businessAt', 'delay'].map((name) => {
    const value: unknown = Reflect.get(mail, name);
    return typeof value === 'bigint' ? Number(value) : JSON.parse(JSON.stringify(value ?? null));
  });
  for (const [name, value] of Object.entries({ businessAt, notBefore, notAfter })) {
    if (value === null || isTime(value)) continue;
    if (name === 'businessAt' || !isDuration(value))
      refuse(name, 'is no time. Pass a Date, or text with an offset such as 2027-01-08T18:30:00-08:00.');
    if (businessAt === null) refuse(name, 'is a duration, which counts from businessAt. Add that, or pass a Date.');
  }
  if (isTime(notBefore) && isTime(notAfter) && Date.parse(notAfter) <= Date.parse(notBefore))
    refuse('notAfter', 'is not later than notBefore.');
  if (delay !== null && !(Number.isInteger(delay) && delay >= 0 && delay <= DELAY_MS_MAX))
    refuse('delay', 'is no whole number of milliseconds from 0 to 366 days. For a given time, use notBefore.');
}

function isTime(value: unknown): boolean {
  const day = typeof value === 'string' ? value.match(TIME)?.[1] : undefined;
  // JavaScript would take the 31st of February for a day in March.
  return day !== undefined && day >= '1970' && day < '9999-12-30' && new Date(day).toJSON()?.startsWith(day) === true;
}

function isDuration(value: unknown): boolean {
  const parts = typeof value === 'string' ? value.match(DURATION) : null;
  const units = [DAY_MS, 3_600_000, 60_000, 1_000];
  return parts !== null && units.reduce((ms, unit, at) => ms + unit * Number(parts[at + 1] ?? 0), 0) <= DURATION_MS_MAX;
}

function refuse(field: string, why: string): never {
  throw new TypeError(`Sealpost: nothing was stored, because ${field} ${why}`);
}
