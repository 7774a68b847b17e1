import { StrictMode, startTransition, useLayoutEffect } from 'react';
import { hydrateRoot } from 'react-dom/client';
import { HydratedRouter } from 'react-router/dom';

/**
 * Back and Forward between the router's pages change only the address. Until the router runs, as during a reload, nobody
 * fetches that address's page, and the router would begin with the data of another. Returns whether the page is replaced.
 */
function reloadIfMoved(): boolean {
  const served = new URL(performance.getEntriesByType('navigation')[0]?.name ?? location.href);
  const hasMoved = served.pathname !== location.pathname || served.search !== location.search;
  if (hasMoved) location.reload();
  return hasMoved;
}

function App() {
  useLayoutEffect(() => removeEventListener('popstate', reloadIfMoved), []);
  return <HydratedRouter />;
}

addEventListener('popstate', reloadIfMoved);
if (!reloadIfMoved()) {
  startTransition(() => {
    hydrateRoot(
      document,
      <StrictMode>
        <App />
      </StrictMode>,
    );
  });
}
