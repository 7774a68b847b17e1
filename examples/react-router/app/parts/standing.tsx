// Where mails stand, live.
import { useEffect, useState } from 'react';
import { useLocation } from 'react-router';
import { type Fate, type Mail, standing } from '../mails';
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
  const count = (fate: Fate) => mails.filter((mail) => standing(mail).fate === fate).length;
  const troubles = (['not delivered', 'unclear'] as const).filter((fate) => count(fate) > 0);
  const fates: Fate[] = ['delivered', 'under way', ...troubles];
  if (mails.length === 0) return null;
  return (
    <>
      <p className="aside" role="status">
        {fates.map((fate) => `${count(fate)} ${fate}`).join(', ')}
      </p>
      <noscript>
        <p>
          <a href={pathname + search}>Look again</a>
        </p>
      </noscript>
    </>
  );
}
