// Where mails stand, live.
import { useEffect, useState } from 'react';
import { useLocation } from 'react-router';
import { type Mail, standing } from '../mails';
import { follow } from './news';

/** The mails as they stand now: as the page brought them, until there is news. */
export function useStandings(mails: Mail[]): (mail: Mail) => Mail {
  const [news, setNews] = useState<Record<string, Mail>>({});
  const ids = mails.map((mail) => mail.id).join(',');
  useEffect(() => {
    if (!ids) return;
    return follow(ids.split(','), (found) => setNews((known) => ({ ...known, ...Object.fromEntries(found.map((mail) => [mail.id, mail])) })));
  }, [ids]);
  return (mail) => news[mail.id] ?? mail;
}

export function Standing({ mail }: { mail: Mail }) {
  const { text, tone } = standing(mail);
  return <span className={`standing ${tone}`}>{text}</span>;
}

/** How many mails have arrived, said aloud when it changes. Without a script a link looks again. */
export function Progress({ mails }: { mails: Mail[] }) {
  const { pathname, search } = useLocation();
  const count = (tone: string) => mails.filter((mail) => standing(mail).tone === tone).length;
  const [good, bad, moving] = [count('good'), count('bad'), count('moving')];
  if (mails.length === 0) return null;
  return (
    <>
      <p className="aside" role="status">
        {`${good} delivered, ${moving} under way${bad > 0 ? `, ${bad} not delivered` : ''}`}
      </p>
      <noscript>
        <p>
          <a href={pathname + search}>Look again</a>
        </p>
      </noscript>
    </>
  );
}
