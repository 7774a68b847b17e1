// Where the link in an invitation leads.
import { Link, data } from 'react-router';
import { SealpostError } from 'sealpost';
import type { Route } from './+types/invitation';
import { flows } from '../sealpost.server';

export async function loader({ params }: Route.LoaderArgs) {
  try {
    const { name, programme, inviterName } = await flows.invitation(params.id);
    // Whoever has the link sees this page: it tells no address.
    return { name, programme, inviterName };
  } catch (error) {
    if (!(error instanceof SealpostError)) throw error;
    if (error.status === 404) throw data(undefined, { status: 404 });
    throw data('Your invitation cannot be shown at the moment. It stays valid: please load the page again in a minute.', { status: 503 });
  }
}

export default function Invitation({ loaderData: { name, programme, inviterName } }: Route.ComponentProps) {
  return (
    <>
      <title>{`Invitation to ${programme}`}</title>
      <h1>{name ? <><bdi>{name}</bdi>, you are invited</> : 'You are invited'}</h1>
      <p>
        <bdi>{inviterName}</bdi> invites you to <strong dir="auto">{programme}</strong>.
      </p>
      <p>
        <Link className="button" to={`/apply?${new URLSearchParams({ programme })}`}>
          Apply for a place
        </Link>
      </p>
    </>
  );
}
