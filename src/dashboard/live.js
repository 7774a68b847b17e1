// Keeps the overview's figures fresh while somebody looks, and keeps a double click from submitting a form twice.
'use strict';

// The Worker renders times in this zone, unless the reader has chosen another.
document.cookie = `sealpost_browser_zone=${Intl.DateTimeFormat().resolvedOptions().timeZone}; Path=/dashboard; Max-Age=31536000; SameSite=Lax`;

const EVERY_MS = 5000;

/** Each refresh uses a part of the day's database budget, which the page gives in ms. This much may be used in advance. */
const ADVANCE_MS = 3 * 3_600_000;

/** The time up to which that budget is used. */
let usedUntil = 0;

/** The page says so when it has not refreshed for this long. */
const OLD_MS = 120_000;
let refreshedAt = Date.now();

/** A refresh without a response is given up after this long, so that the next can begin. */
const TIMEOUT_MS = 30_000;
let isRefreshing = false;

const stale = document.getElementById('stale');

/** Brings one node up to date. What did not change stays, with the focus that it has, and is not read out again. */
function renew(old, next) {
  // Each view of personal data is logged, so a refresh brings none, and a list that has some stays as it is.
  if (old.dataset?.kept !== undefined) {
    document.getElementById('newer').hidden = old.dataset.version === next.dataset.version;
    return;
  }
  if (old.isEqualNode(next)) return;
  const [parts, nextParts] = [[...old.childNodes], [...next.childNodes]];
  const isSame = old.cloneNode(false).isEqualNode(next.cloneNode(false));
  if (isSame && parts.length > 0 && parts.length === nextParts.length) parts.forEach((part, at) => renew(part, nextParts[at]));
  else old.replaceWith(next);
}

async function refresh() {
  const mustWait = usedUntil > Date.now() + ADVANCE_MS;
  document.getElementById('resting').hidden = !mustWait || Date.now() - refreshedAt < OLD_MS;
  // The last refresh is overdue.
  if (isRefreshing) stale.hidden = false;
  if (document.hidden || mustWait || isRefreshing) return;
  isRefreshing = true;
  usedUntil = Math.max(usedUntil, Date.now()) + Number(document.querySelector('[data-cost-ms]').dataset.costMs);
  try {
    const response = await fetch('/dashboard?refresh=true', { credentials: 'same-origin', signal: AbortSignal.timeout(TIMEOUT_MS) });
    const next = response.ok && new DOMParser().parseFromString(await response.text(), 'text/html').getElementById('live');
    stale.hidden = Boolean(next);
    if (!next) return;
    renew(document.getElementById('live'), next);
    refreshedAt = Date.now();
  } catch {
    // The network failed; the next poll tries again.
    stale.hidden = false;
  } finally {
    isRefreshing = false;
  }
}

if (document.getElementById('live')) setInterval(refresh, EVERY_MS);

for (const form of document.querySelectorAll('form[method="post"]')) {
  form.addEventListener('submit', () => {
    for (const button of form.querySelectorAll('button')) setTimeout(() => (button.disabled = true));
  });
}
// Enables the buttons again when the browser restores the page.
addEventListener('pageshow', () => {
  for (const button of document.querySelectorAll('button')) button.disabled = false;
});
