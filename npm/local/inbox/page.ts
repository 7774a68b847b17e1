// Renders the HTML page of the local inbox: the list of mails at the side, and the selected mail. In an `html`
// template, values are escaped and `false` renders as nothing. The view's state is in the URL's query.
import { linksOf } from '../../testing/links.ts';
import { type Content, html, type Markup, pluralise, size, withQuery } from '../pages/html.ts';
import { definitionList, link, type Page } from '../pages/shell.ts';
import {
  clippingWarning,
  externalLink,
  SANDBOX,
  schemeOf,
  selectedValue,
  selectorLinks,
  textWithLinks,
  viewSwitches,
} from '../pages/viewer.ts';
import { displayType, filesPath, withImages } from './files.ts';
import { REFUSAL_ADVICE } from './refusals.ts';
import type { Attachment, Mail, Store } from './store.ts';
import type { WaitingMail, WaitingView } from './waiting.ts';

/** Mails on one page. */
const PAGE_MAILS = 50;
/** So many waiting mails are shown at first, which leaves room for those that have gone out. */
const NEXT_MAILS = 3;

/** The event types that the list highlights as problems. */
const BAD_EVENTS = ['bounced', 'complained', 'failed', 'suppressed'];

const SEARCH_HELP = 'Words, "a phrase", -without, to:, from:, subject:, tag:, file:, is:bounced';

/** In the time zone of this machine. */
const TIME = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' });
const DAY = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium' });
const DUE = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });

interface Notices {
  /** About the provider model, the fake mail provider that fills this inbox. */
  notes: string[];
  /** About mails over the limit `max_per_recipient`. */
  stopped: string[];
  /** About mails that the Worker has refused. */
  refused: string[];
  /** The mails that have yet to go out. */
  waiting?: WaitingView;
}

/** Shows the mail with this `id`, or else the newest in the list. */
export function inboxPage(store: Store, url: URL, { notes, stopped, refused, waiting }: Notices, id?: string): Page {
  const search = url.searchParams.get('search') ?? '';
  const before = url.searchParams.get('before') ?? undefined;
  // One extra mail shows whether there is an older page.
  const found = store.list({ search, before }, PAGE_MAILS + 1);
  const mails = found.slice(0, PAGE_MAILS);
  const mail = id === undefined ? mails[0] : store.find(id);
  const count = store.count({ search });
  const isSearch = search.trim() !== '';
  const [deleteLabel, question] = isSearch
    ? ['Delete these', 'Delete the emails that were found?']
    : ['Delete all', 'Delete all emails?'];
  const deleteForm = html`<form method="post" action="${withQuery(url, { before: undefined }, '/inbox/delete')}" data-confirm="${question}"><button>${deleteLabel}</button></form>`;
  // "Delete all" also resets `max_per_recipient` and hides refusals, so even an empty inbox may need it.
  const canDelete = count > 0 || (stopped.length + refused.length > 0 && !isSearch);
  const items = mails.map(
    (each) =>
      html`<li>${link(withQuery(url, {}, `/inbox/${each.id}`), listItem(each), each.id === mail?.id, `m-${each.id}`)}</li>`,
  );
  const side = html`<form class="pad" role="search" action="/">
<input id="search" type="search" name="search" value="${search}" aria-label="Search" placeholder="Search" title="${SEARCH_HELP}" autocomplete="off">
</form>
<div id="waiting" data-live>${waiting && !isSearch && waitingList(url, waiting)}</div>
<div id="mails" data-live>
<div class="row pad"><h1 class="soft">${pluralise(count, 'email')}${isSearch && ' found'}</h1>
${canDelete && deleteForm}</div>
${[...notes, ...stopped].map((note) => html`<p class="note">${note}</p>`)}
${stopped.length > 0 && html`<p class="note">To reset the count, ${isSearch && 'clear the search and '}choose <strong>Delete all</strong>. Then ask for a new email.</p>`}
${refused.map((note) => html`<p class="note">${note}</p>`)}
${refused.length > 0 && html`<p class="note">${REFUSAL_ADVICE} To hide this, ${isSearch && 'clear the search and '}choose <strong>Delete all</strong>.</p>`}
<ol class="list">${items}</ol>
<p class="row pad">${before && html`<a href="${withQuery(url, { before: undefined }, '/')}">Newest emails</a>`}
${found.length > PAGE_MAILS && html`<a href="${withQuery(url, { before: mails.at(-1)?.id }, '/')}">Older emails</a>`}</p>
</div>`;
  if (id === undefined)
    return {
      title: `Inbox (${count})`,
      kind: 'listing',
      side,
      main: mail ? mailView(store, url, mail) : emptyView(url, isSearch),
    };
  if (mail) return { title: mail.subject, kind: 'reading', side, main: mailView(store, url, mail) };
  const notFoundNotice = html`<div class="sheet"><h1>No such email</h1><p>It was deleted, or it never was in this <a href="/">inbox</a>.</p></div>`;
  return { title: 'No such email', kind: 'reading', side, main: notFoundNotice, status: 404 };
}

function listItem({ subject, to, cc, bcc, snippet, acceptedAt, lastEvent, attachments = [] }: Mail): Markup {
  const at = new Date(acceptedAt);
  const isToday = at.toDateString() === new Date().toDateString();
  // An attachment with a content id is an inline image, and is not counted.
  const files = attachments.filter(({ contentId }) => !contentId).length;
  return html`<span class="row"><strong dir="auto">${subject}</strong> <time class="soft" datetime="${acceptedAt}">${formatDate(at, isToday ? TIME : DAY)}</time></span>
${recipients({ to, cc, bcc })}
<span class="row"><span class="line soft" style="flex:1" dir="auto">${snippet}</span> ${files > 0 && html`<span class="chip">${pluralise(files, 'file')}</span>`}
<span class="chip${BAD_EVENTS.includes(lastEvent) && ' bad'}">${lastEvent}</span></span>`;
}

function recipients({ to, cc, bcc }: Pick<Mail, 'to' | 'cc' | 'bcc'>): Content {
  const people = Object.entries({ To: to, Cc: cc, Bcc: bcc }).filter(([, list]) => list.length > 0);
  return people.map(
    ([name, list]) => html`<span class="who"><span class="soft">${name}</span> <span>${mailboxes(list)}</span></span>`,
  );
}

function waitingList(url: URL, { mails, hasMore, note }: WaitingView): Content {
  const showsAll = url.searchParams.get('waiting') === 'all';
  const toggle = html`<a href="${withQuery(url, { waiting: showsAll ? undefined : 'all' })}">Show ${showsAll ? 'fewer' : 'more'}</a>`;
  const list = html`<div class="row pad"><h1 class="soft">${hasMore && 'The next '}${pluralise(mails.length, 'email')} waiting</h1>${mails.length > NEXT_MAILS && toggle}</div>
<ol class="waiting">${mails.slice(0, showsAll ? undefined : NEXT_MAILS).map((mail) => waitingItem(url, mail))}</ol>`;
  return [mails.length > 0 && list, note && html`<p class="note" role="status">${note}</p>`];
}

function waitingItem(url: URL, mail: WaitingMail): Markup {
  const { id, family, subject, dueAt, reason } = mail;
  return html`<li><span class="row"><strong id="w-${id}" class="line" dir="auto">${subject ?? family}</strong> ${reason !== 'scheduled' && html`<span class="chip">${reason}</span>`}</span>
${recipients(mail)}
<form class="row" method="post" action="${withQuery(url, {}, `/inbox/${id}/send`)}"><span class="soft">${dueAt ? html`Due <time datetime="${dueAt}">${formatDate(new Date(dueAt), DUE)}</time>` : 'Held back'}</span>
<button id="send-${id}" aria-describedby="w-${id}">Send now</button></form></li>`;
}

/** The date may be invalid, because tests can set the provider model's clock beyond the range of `Date`. */
function formatDate(at: Date, format: Intl.DateTimeFormat): string {
  return Number.isNaN(at.getTime()) ? '' : format.format(at);
}

/** Renders mailboxes. `<bdi>` keeps a right-to-left name from reordering the address after it. */
function mailboxes(list: string[]): Content {
  const shown = list.map((mailbox, index) => {
    const [, name, address] = /^(.*) (<[^<>]*>)$/.exec(mailbox) ?? [];
    return html`${index > 0 && ', '}${name ? html`<bdi>${name}</bdi> ${address}` : html`<bdi>${mailbox}</bdi>`}`;
  });
  return list.length > 0 && shown;
}

function mailView(store: Store, url: URL, mail: Mail): Markup {
  const stored = store.body(mail);
  const body = stored.html ?? '';
  const text = stored.text ?? '';
  const links = linksOf(body, text);
  // The tabs that this mail has. `parts` renders each one, and `?part=` selects one.
  const labels = {
    ...(body && { html: 'HTML' }),
    ...(text && { text: 'Text' }),
    ...(body && { source: 'Source' }),
    ...(links.length > 0 && { links: `Links (${links.length})` }),
    details: 'Details',
  };
  const parts = {
    html: () => frame(url, mail, body),
    text: () => textWithLinks(text),
    source: () => html`<pre class="sheet">${body}</pre>`,
    links: () => html`<ol class="sheet links">${links.map((address) => html`<li>${externalLink(address)}</li>`)}</ol>`,
    details: () => details(mail, body, text),
  };
  const part = selectedValue(url, 'part', Object.keys(labels) as (keyof typeof parts)[]) ?? 'details';
  const people = { From: [mail.from], To: mail.to, Cc: mail.cc, Bcc: mail.bcc, 'Reply-To': mail.replyTo };
  return html`<div class="head">
<a class="back" href="${withQuery(url, {}, '/')}">All emails</a>
<div class="row"><h1 dir="auto">${mail.subject}</h1>
<form method="post" action="${withQuery(url, {}, `/inbox/${mail.id}/delete`)}"><button>Delete</button></form></div>
${definitionList(Object.entries(people).map(([name, list]) => [name, mailboxes(list)]))}
${mail.attachments && html`<ul class="files" aria-label="Files">${mail.attachments.map((file, index) => html`<li>${attachment(file, filesPath(mail) + index)}</li>`)}</ul>`}
</div>
<div class="tools">${selectorLinks(url, 'part', Object.entries(labels), 'tabs')}
${part === 'html' && [viewSwitches(url, body, mail.id), selectorLinks(url, 'width', Object.entries({ desktop: 'Desktop', phone: 'Phone' }), 'choice wide')]}</div>
${parts[part]()}`;
}

function frame(url: URL, mail: Mail, body: string): Markup {
  const { missing } = withImages(mail, body);
  const source = withQuery(url, { search: undefined, before: undefined, width: undefined }, `/inbox/${mail.id}/html`);
  const style = `${schemeOf(url)} ${selectedValue(url, 'width', ['desktop', 'phone'])}`;
  return html`${clippingWarning(body)}${missing.length > 0 && html`<p class="note">The email has no file for ${missing.map((id) => `cid:${id}`).join(', ')}. Give an attachment this content id.</p>`}
<iframe class="${style}" title="The HTML of this email" sandbox="${SANDBOX}" src="${source}"></iframe>`;
}

function attachment(file: Attachment, path: string): Markup {
  if (file.bytes === null)
    return html`<bdi>${file.filename}</bdi> <span class="soft">not fetched: <bdi>${file.path}</bdi></span>`;
  const isDisplayable = displayType(file) !== undefined;
  return html`<a dir="auto" href="${path}"${isDisplayable && html` target="_blank"`}>${file.filename}</a>
<span class="soft">${size(file.bytes)}${file.contentId && ', inline'}</span>
${isDisplayable && html`<a href="${path}?download" aria-label="Save ${file.filename}">Save</a>`}`;
}

function details(mail: Mail, body: string, text: string): Markup {
  const at = new Date(mail.acceptedAt);
  const kind = ({ contentType, contentId }: Attachment) =>
    [contentType ?? 'no type', contentId && `cid:${contentId}`].filter(Boolean).join(', ');
  return html`<div class="sheet">${definitionList([
    ['Accepted', `${formatDate(at, DAY)}, ${formatDate(at, TIME)}`],
    ['Scheduled for', mail.scheduledAt],
    ['Last event', mail.lastEvent],
    ['HTML', body && size(Buffer.byteLength(body))],
    ['Text', text && size(Buffer.byteLength(text))],
    ...(mail.attachments ?? []).map((file): [string, Content] => [
      'File',
      html`<bdi>${file.filename}</bdi> (<bdi>${kind(file)}</bdi>)`,
    ]),
    ...Object.entries(mail.headers).map(([name, value]): [string, Content] => [name, html`<bdi>${value}</bdi>`]),
    ['Tags', mail.tags.map(({ name, value }) => `${name}=${value}`).join(', ')],
    ['Message id', mail.id],
    ['Idempotency key', mail.idempotencyKey],
    ['Body SHA-256', mail.bodySha256],
    ['JSON', html`<a href="/_/mails/${mail.id}">/_/mails/${mail.id}</a>`],
  ])}</div>`;
}

function emptyView({ origin }: URL, isSearch: boolean): Markup {
  if (isSearch)
    return html`<div class="sheet first"><h1>No email was found</h1><p>A search takes: ${SEARCH_HELP}</p></div>`;
  const mail = {
    from: 'Shop <shop@mail.example.com>',
    to: 'ada@example.com',
    subject: 'Hello',
    html: '<p>Hello, Ada.</p>',
  };
  return html`<div class="sheet first"><h1>No email yet</h1>
<p>Each email that Sealpost sends shows up here by itself; nothing leaves this machine. To try this page, send one straight to the provider model:</p>
<pre>curl ${origin}/emails \\
  -H 'Authorization: Bearer re_local' \\
  -H 'Content-Type: application/json' \\
  -d '${JSON.stringify(mail)}'</pre></div>`;
}
