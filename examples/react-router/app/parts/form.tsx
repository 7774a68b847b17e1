// Forms that work before, without and with the script.
import { type ReactNode, createContext, useContext, useEffect, useId, useRef, useState } from 'react';
import { Form, data, isRouteErrorResponse, useNavigation } from 'react-router';
import { NO_ANSWER, type Refused, wordsOf } from '../forms';

/** What people read beside each field, by its name. */
type Labels = Record<string, string>;

const Shown = createContext<{ name: string; labels: Labels; refused?: Refused }>({ name: '', labels: {} });

type MailFormProps = {
  /** The form's own id, made on the server with the page. Sent twice, it counts once. */
  id?: string;
  refused?: Refused;
  labels: Labels;
  /** On the button. */
  send: ReactNode;
  children: ReactNode;
};

/**
 * A form whose fields keep what was entered. With the script nothing is loaded anew, and it is not sent again while it is
 * under way; where that happens all the same (a double click before the script is there), the id makes it harmless.
 */
export function MailForm({ id, refused, labels, send, children }: MailFormProps) {
  const name = useId();
  const navigation = useNavigation();
  const underWay = useRef(false);
  const trap = useRef<HTMLInputElement>(null);
  // With the script the fields stay as they are after a refusal, and nobody can empty one that they do not see.
  useEffect(() => {
    if (refused && trap.current) trap.current.value = '';
  }, [refused]);
  const [mine, setMine] = useState(false);
  const sending = mine && navigation.state !== 'idle';
  useEffect(() => {
    if (navigation.state !== 'idle') return;
    underWay.current = false;
    setMine(false);
  }, [navigation.state]);
  return (
    <Form
      // What is wrong is said by the server, for everybody alike and beside the field.
      noValidate
      method="post"
      preventScrollReset
      onSubmit={(event) => {
        // The second of two clicks comes before React has heard of the first.
        if (underWay.current || navigation.state !== 'idle') return event.preventDefault();
        underWay.current = true;
        setMine(true);
      }}
    >
      <Shown value={{ name, labels, refused }}>
        <Problems />
        {/* Some browsers put the old id back after a reload; the page's own one is right. */}
        {id && <input type="hidden" name="id" value={refused?.words.id ?? id} autoComplete="off" />}
        {id && (
          <div hidden>
            <input name="leaveEmpty" ref={trap} tabIndex={-1} autoComplete="off" />
          </div>
        )}
        {children}
      </Shown>
      <button aria-disabled={sending}>{sending ? 'Sending…' : send}</button>
      <span className="unseen" role="status">
        {sending ? 'Sending…' : ''}
      </span>
    </Form>
  );
}

/** What is wrong, above the form, with a way to each field. It takes the focus when it comes. */
function Problems() {
  const place = useRef<HTMLDivElement>(null);
  const { name, labels, refused } = useContext(Shown);
  useEffect(() => {
    if (refused?.problem) place.current?.focus();
  }, [refused]);
  if (!refused?.problem) return null;
  const fields = Object.entries(refused.fields);
  return (
    <div className="notice bad" role="alert" tabIndex={-1} ref={place}>
      <p>{refused.problem}</p>
      {fields.length > 0 && (
        <ul>
          {fields.map(([field, problem]) => (
            <li key={field}>
              <a href={`#${name}-${field}`}>{labels[field] ?? field}</a>: {problem}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

type FieldProps = {
  name: string;
  hint?: string;
  optional?: boolean;
  type?: 'text' | 'email' | 'tel';
  autoComplete?: string;
  /** Makes it a field of several lines. */
  rows?: number;
  /** Makes it a choice. */
  choices?: string[];
  /** What stands there at first. */
  first?: string;
};

/** A field with its label, its hint and what is wrong with it. */
export function Field({ name, hint, optional, type = 'text', autoComplete, rows, choices, first }: FieldProps) {
  const { name: form, labels, refused } = useContext(Shown);
  const id = `${form}-${name}`;
  const problem = refused?.fields[name];
  const field = {
    id,
    name,
    defaultValue: refused?.words[name] ?? first,
    required: !optional,
    'aria-invalid': problem ? true : undefined,
    'aria-describedby': [hint && `${id}-hint`, problem && `${id}-problem`].filter(Boolean).join(' ') || undefined,
  };
  return (
    <div className="field">
      <label htmlFor={id}>
        {labels[name]} {optional && <span className="aside">(optional)</span>}
      </label>
      {hint && (
        <p className="aside" id={`${id}-hint`}>
          {hint}
        </p>
      )}
      {problem && (
        <p className="problem" id={`${id}-problem`}>
          {problem}
        </p>
      )}
      {choices ? (
        <select {...field}>
          {choices.map((choice) => (
            <option key={choice}>{choice}</option>
          ))}
        </select>
      ) : rows ? (
        <textarea {...field} dir="auto" rows={rows} />
      ) : (
        <input {...field} type={type} dir={type === 'text' ? 'auto' : 'ltr'} autoComplete={autoComplete} />
      )}
    </div>
  );
}

type ChoiceProps = { name: string; choices: [value: string, label: string][] };

/** One of a few, all in sight. */
export function Choice({ name, choices }: ChoiceProps) {
  const { name: form, labels, refused } = useContext(Shown);
  const id = `${form}-${name}`;
  const problem = refused?.fields[name];
  return (
    <fieldset className="field" id={id} tabIndex={-1} aria-describedby={problem && `${id}-problem`}>
      <legend>{labels[name]}</legend>
      {problem && (
        <p className="problem" id={`${id}-problem`}>
          {problem}
        </p>
      )}
      {choices.map(([value, text]) => (
        <label key={value}>
          <input type="radio" name={name} value={value} defaultChecked={refused?.words[name] === value} required /> {text}
        </label>
      ))}
    </fieldset>
  );
}

/**
 * The `clientAction` of every page with a form: where this app's own server cannot be reached, or fails, the page stays as it
 * is, with everything that was entered and its id, instead of giving way to an error.
 */
export async function keepWords<Answer>({ request, serverAction }: { request: Request; serverAction: () => Promise<Answer> }) {
  const words = wordsOf(await request.clone().formData());
  try {
    return await serverAction();
  } catch (error) {
    // No answer; or one of whatever stands before the server, such as a page that says 502.
    const failed = error instanceof TypeError || (isRouteErrorResponse(error) && error.status >= 500);
    if (!failed) throw error;
    // The status keeps the router from asking the same server for the page's data, which would fail like the form.
    return data({ words, problem: NO_ANSWER, fields: {} } satisfies Refused, { status: 503 });
  }
}
