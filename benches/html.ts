// Generates realistic mail HTML for measuring storage size: tables with inline styles, as mail frameworks write them,
// around random words and tracked links.

const WORDS =
  `the of and to in you your we our for is are with on at this that it from by have will can now new more all order account
  delivery week month today team thanks please help price offer free shipping return within days product collection winter summer cotton
  leather kitchen garden travel reading update feature release report invoice payment receipt plan member discount available limited
  customer support question answer address arrive tomorrow morning evening favourite recommend discover handmade quality design small
  large light warm simple better faster together because before after while every other first last next between community workshop
  event ticket schedule project dashboard settings security review share invite download learn started change choose keep find made`.split(
    /\s+/,
  );

const FONT = "font-family:-apple-system,BlinkMacSystemFont,'Segoe UI',Roboto,Helvetica,Arial,sans-serif";

const HEAD = `<!DOCTYPE html PUBLIC "-//W3C//DTD XHTML 1.0 Transitional//EN" "http://www.w3.org/TR/xhtml1/DTD/xhtml1-transitional.dtd">
<html lang="en" dir="ltr" xmlns:o="urn:schemas-microsoft-com:office:office"><head>
<meta http-equiv="Content-Type" content="text/html; charset=UTF-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="x-apple-disable-message-reformatting"><meta name="color-scheme" content="light dark">
<!--[if mso]><xml><o:OfficeDocumentSettings><o:PixelsPerInch>96</o:PixelsPerInch></o:OfficeDocumentSettings></xml><![endif]-->
<style>body{margin:0;padding:0;-webkit-text-size-adjust:100%}table,td{border-collapse:collapse;mso-table-lspace:0;mso-table-rspace:0}
@media only screen and (max-width:600px){.column{display:block!important;width:100%!important}}
@media (prefers-color-scheme:dark){body,.column{background-color:#1f2328!important;color:#f6f8fa!important}}</style></head><body>
`;

const FOOT = `<p style="${FONT};font-size:12px">Questions? Write to <a href="mailto:help@shop.example">help@shop.example</a>.</p></body></html>`;

/** Returns HTML of `bytes` bytes (at least 2,000). The seed determines words and links. 30 kB deflate to 19 %. */
export function mailHtml(seed: number, bytes = 30_000): string {
  let state = seed + 1;
  // The MINSTD pseudo-random generator, so that results are reproducible.
  const randomBelow = (count: number): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state % count;
  };
  const words = (count: number): string =>
    Array.from({ length: count }, () => WORDS[randomBelow(WORDS.length)]).join(' ');
  const token = (length: number): string => Array.from({ length }, () => randomBelow(36).toString(36)).join('');
  const section =
    (): string => `<table role="presentation" align="center" width="100%" border="0" cellpadding="0" cellspacing="0" style="max-width:600px"><tr>
  <td class="column" valign="top" style="padding:${8 + randomBelow(24)}px 24px;background-color:#ffffff">
    <img src="https://cdn.shop.example/${token(16)}.jpg" alt="${words(3)}" width="552" style="display:block;border:0;outline:none;max-width:100%">
    <h2 style="${FONT};font-size:20px;line-height:28px;font-weight:600;color:#1f2328;margin:16px 0 8px">${words(5)}</h2>
    <p style="${FONT};font-size:16px;line-height:24px;color:#51545e;margin:0 0 16px">${words(30 + randomBelow(12))}. ${words(30 + randomBelow(12))}.</p>
    <a href="https://shop.example/c/${token(32)}?utm_source=mail&amp;utm_medium=email" target="_blank"
      style="${FONT};display:inline-block;padding:12px 20px;border-radius:6px;background-color:#0969da;color:#ffffff;text-decoration:none">${words(2)}</a>
  </td></tr></table>
`;
  let html = HEAD;
  for (let next = section(); html.length + next.length + FOOT.length <= bytes; next = section()) html += next;
  const rest = Math.max(0, bytes - html.length - FOOT.length);
  return html + words(rest).slice(0, rest) + FOOT;
}
