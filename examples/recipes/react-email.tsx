// A mail written with React Email. It is rendered in the app, and Sealpost gets HTML and text.
import { Body, Button, Head, Html, Preview, render, Text } from 'react-email';
import type { Resend } from 'resend';

interface Download {
  id: string;
  email: string;
  name: string;
  url: string;
}

function DownloadReady({ name, url }: Download) {
  return (
    <Html lang="en">
      <Head />
      <Body>
        <Preview>Your download is ready</Preview>
        <Text>Hello {name}, the export that you asked for is ready.</Text>
        <Button href={url}>Download</Button>
      </Body>
    </Html>
  );
}

/** Resolves with the mail's id. A second call for the same download within 24 hours gets the same id, and sends nothing. */
export async function sendDownloadReady(resend: Resend, download: Download): Promise<string> {
  const mail = <DownloadReady {...download} />;
  const { data, error } = await resend.emails.send(
    {
      from: 'Acme <hello@acme.example>',
      to: download.email,
      subject: 'Your download is ready',
      react: mail,
      // The SDK makes only HTML of `react`.
      text: await render(mail, { plainText: true }),
      tags: [{ name: 'sealpost_family', value: 'downloads' }],
    },
    { idempotencyKey: `download/${download.id}` },
  );
  if (error) throw new Error(`The mail was not recorded: ${error.message}`);
  return data.id;
}
