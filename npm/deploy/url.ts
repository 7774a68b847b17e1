// Reads the URLs that users write into settings.

/** Removes surrounding white space and trailing slashes, so that a path can be appended. */
export const trimUrl = (url: string | undefined): string | undefined => url?.trim().replace(/\/+$/, '');

/** Returns '' if the URL is missing or invalid. */
export const hostOf = (url: string | null | undefined): string => URL.parse(url ?? '')?.hostname ?? '';
