// Converts an address's domain to ASCII, by Unicode's rules for international domains (UTS 46).
//
// Their tables are too large for a browser's bundle, so the runtime's `URL` applies them. It lets a few international
// domains pass that the Worker refuses, such as one with a hyphen at the end of a label, or with mixed directions.

/** 1 to 63 letters, digits and hyphens, with no hyphen at either end. */
const ASCII_LABEL = /^(?!-)[a-z0-9-]{0,62}[a-z0-9]$/;
/** `URL` would take other ASCII characters for a port, a path or an escape. */
const DOMAIN_CHARACTERS = /^[a-zA-Z0-9.\P{ASCII}-]*$/u;
/** Keeps `URL` from reading an end such as `0x7f` as an IP address. */
const EXTRA_LABEL = '.a';

/** Returns undefined if Sealpost refuses the domain. */
export function asciiDomain(domain: string): string | undefined {
  if (!DOMAIN_CHARACTERS.test(domain)) return undefined;
  let labels: string[];
  try {
    labels = new URL(`http://${domain}${EXTRA_LABEL}`).hostname.split('.').slice(0, -1);
  } catch {
    return undefined;
  }
  // A last label of digits makes an IP address.
  if (labels.length < 2 || /^\d+$/.test(labels.at(-1) ?? '')) return undefined;
  return labels.every((label) => ASCII_LABEL.test(label)) ? labels.join('.') : undefined;
}
