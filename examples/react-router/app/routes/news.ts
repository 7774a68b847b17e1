// The route `/news`: a WebSocket on which a manager's page receives the id of each mail that has a new event. The
// connection is passed to the Durable Object that broadcasts these ids.
import { news } from '../../workers/news';
import type { Route } from './+types/news';

export function loader({ request }: Route.LoaderArgs) {
  return request.headers.get('upgrade') === 'websocket'
    ? news().fetch(request)
    : new Response('Open a WebSocket.', { status: 426 });
}
