// The pages of managers. There is no sign-in here: this is the place for yours.
import { env } from 'cloudflare:workers';
import { Outlet, data } from 'react-router';
import type { Route } from './+types/managers';

/**
 * Runs before everything that the pages below load or do. Your sign-in belongs here: throw a `redirect` to it where nobody is
 * signed in, and look whether this person may see what they ask for. Until then the pages are open on a developer's machine
 * and closed everywhere else, because they show who applied and who was invited.
 */
export const middleware: Route.MiddlewareFunction[] = [
  () => {
    if (import.meta.env.DEV || env.OPEN_MANAGERS_PAGES === 'yes') return;
    throw data('These pages are for managers, and this app has no sign-in yet. Its README says where to put one.', { status: 403 });
  },
];

/** Without a loader a page that is already open would not ask the server, and the check above would not run. */
export function loader() {
  return null;
}

export default function Managers() {
  return <Outlet />;
}
