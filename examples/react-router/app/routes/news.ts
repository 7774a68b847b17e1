// The WebSocket on which a manager's page hears of mails.
import { news } from '../../workers/news';
import type { Route } from './+types/news';

export function loader({ request }: Route.LoaderArgs) {
  return request.headers.get('upgrade') === 'websocket'
    ? news().fetch(request)
    : new Response('Open a WebSocket.', { status: 426 });
}
