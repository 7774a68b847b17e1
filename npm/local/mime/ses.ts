// Translates the responses of the local provider model, which imitates Resend, into those of Amazon SES.
import type { ServerResponse } from 'node:http';
import type { Outcome } from './request.ts';

/** The body of `POST /v2/email/outbound-emails`. */
export interface SesCall {
  Destination: Record<string, string[]>;
  Content: { Raw: { Data: string } };
  EmailTags?: { Name: string; Value: string }[];
}

export function respondAsSes({ status, id, name, message = '' }: Outcome, response: ServerResponse): unknown {
  // The model is simulating a lost response, so drop the connection.
  if (status === undefined) return response.destroy();
  response.setHeader('content-type', 'application/json');
  if (status < 300) return response.writeHead(200).end(JSON.stringify({ MessageId: id }));
  const [code, type, text = message] = errorOf(status, name, message);
  return response.writeHead(code, { 'x-amzn-errortype': type }).end(JSON.stringify({ message: text }));
}

/** Maps a Resend error to SES's [status, error type, message]. Without a message, Resend's is used. */
function errorOf(status: number, name: string | undefined, message: string): [number, string, string?] {
  if (name?.endsWith('quota_exceeded')) return [429, 'TooManyRequestsException', 'Daily message quota exceeded.'];
  if (status === 429 || status === 409) return [429, 'TooManyRequestsException', 'Maximum sending rate exceeded.'];
  if (message.includes('is not verified')) return [400, 'MailFromDomainNotVerifiedException'];
  if (message.includes('only send testing emails')) return [400, 'MessageRejected', 'Email address is not verified.'];
  if (status === 401 || status === 403) return [403, 'UnrecognizedClientException'];
  return status < 500 ? [400, 'BadRequestException'] : [status, 'InternalFailure'];
}
