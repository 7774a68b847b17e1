/// <reference lib="dom" />
// The browser script of the local inbox and the template preview. The server sends the source text of `live`, so that
// function cannot use anything outside its own body.

/** Keeps a page up to date: polls its URL, and replaces each `data-live` element that has changed. */
export function live(): void {
  const INTERVAL_MS = 700;
  const partsOf = (page: Document) => [...page.querySelectorAll('[data-live]')];
  const shownHtml = new Map(partsOf(document).map((part) => [part.id, part.outerHTML]));
  let latestRequest = 0;

  async function refresh() {
    const thisRequest = ++latestRequest;
    let text = '';
    try {
      text = await (await fetch(location.href)).text();
    } catch {
      // The server is down. The notice `#away` is shown until a later request succeeds.
    }
    if (thisRequest !== latestRequest) return;
    document.getElementById('away')?.toggleAttribute('hidden', text !== '');
    const newPage = new DOMParser().parseFromString(text, 'text/html');
    const focused = document.activeElement;
    for (const part of partsOf(newPage)) {
      const old = document.getElementById(part.id);
      if (!old || shownHtml.get(part.id) === part.outerHTML) continue;
      shownHtml.set(part.id, part.outerHTML);
      // The new frames keep the old heights until they have loaded, which preserves the scroll position.
      const heights = [...old.querySelectorAll('iframe')].map((frame) => frame.style.height);
      for (const [index, frame] of [...part.querySelectorAll('iframe')].entries())
        frame.style.height = heights[index] ?? '';
      old.replaceWith(part);
    }
    if (focused?.id && !focused.isConnected) document.getElementById(focused.id)?.focus({ preventScroll: true });
    if (newPage.title) document.title = newPage.title;
  }

  /** Resizes each frame of the preview to the height of its mail. */
  function fitFrames() {
    for (const frame of document.querySelectorAll<HTMLIFrameElement>('iframe.whole')) {
      if (frame.contentDocument?.readyState !== 'complete' || frame.contentDocument.URL === 'about:blank') continue;
      const mail = frame.contentDocument.documentElement;
      frame.style.height = `${Math.ceil(mail.getBoundingClientRect().height)}px`;
      // Add space for overflowing content, and for the scroll bar of a mail that is too wide.
      frame.style.height = `${mail.scrollHeight + frame.clientHeight - mail.clientHeight}px`;
    }
  }

  async function poll() {
    if (document.visibilityState === 'visible') await refresh();
    setTimeout(poll, INTERVAL_MS);
  }

  setTimeout(poll, INTERVAL_MS);
  fitFrames();
  // A frame's `load` event does not bubble, so listen in the capture phase.
  document.addEventListener('load', fitFrames, true);
  addEventListener('resize', fitFrames);
  document.getElementById('search')?.addEventListener('input', ({ target }) => {
    const url = new URL(location.href);
    url.searchParams.set('search', (target as HTMLInputElement).value);
    // `before` is the page cursor. A new search starts on the first page.
    url.searchParams.delete('before');
    history.replaceState(null, '', url);
    refresh();
  });
  document.addEventListener('submit', (event) => {
    const question = (event.target as HTMLElement).dataset.confirm;
    if (question && !confirm(question)) event.preventDefault();
  });
  document.querySelector('.list [aria-current]')?.scrollIntoView({ block: 'nearest' });
}
