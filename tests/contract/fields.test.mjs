// The codes of single fields (docs/errors.md, "Field errors"): each with its path, and with what brings it about.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { root } from '../../npm/lib/paths.mjs';
import { call, notices, renewal } from './calls.mjs';
import { isObject } from './stack.mjs';

/** `errors` names so many fields at most. */
const ERRORS_MAX = 20;

/** No request can bring these about, as `families.toml` is. */
const OUT_OF_REACH = {
  header_control_character: 'normalisation puts the value on one line',
  header_twice: 'normalisation joins the values',
  content_id_invalid: 'normalisation replaces the id',
  content_type_invalid: 'normalisation drops the type',
  header_not_taken: 'Resend takes every header: tests/paths/cloudflare.rs',
  not_carried: 'Resend carries everything: tests/paths/recipients.rs',
  subject_invalid: 'no template of this project can print an empty subject: templates.test.mjs',
  family_not_allowed: 'the token has no rules: settings.test.mjs',
  sender_not_allowed: 'the token has no rules: settings.test.mjs',
};

const letters = (count) => 'x'.repeat(count);
const many = (count, value) => Object.fromEntries(Array.from({ length: count }, (_, index) => [`x-${index}`, value]));
const content = (more) => ({ content: { subject: 'Hello', text: 'Good news.', ...more } });
const headers = (more) => content({ headers: more });
const file = (more) => ({ family: 'report', attachments: [{ filename: 'a.pdf', content: 'AAAA', ...more }] });
const key = (reference) => ({ idempotencyKey: undefined, key: { reference } });
const template = (more) => ({ family: 'invitation', content: undefined, data: {}, ...more });
const link = (secret, data) => renewal('fields', 48, { key: undefined, content: undefined, secret, ...(data && { data }) });

/** The path within an intent, the code, and the part of a good notice that is sent otherwise. */
const INTENTS = [
  ['/to', 'address_at_missing', { to: 'ada' }],
  ['/to', 'address_at_repeated', { to: 'ada@b@example.org' }],
  ['/to', 'address_control_character', { to: 'ada\n@example.org' }],
  ['/to', 'address_domain_invalid', { to: 'ada@exa_mple.org' }],
  ['/to', 'address_domain_without_dot', { to: 'ada@localhost' }],
  ['/to', 'address_empty', { to: ' ' }],
  ['/to', 'address_expected', { to: 7 }],
  ['/to', 'address_invisible_character', { to: 'ada\u200b@example.org' }],
  ['/to', 'address_local_character', { to: 'a(b@example.org' }],
  ['/to', 'address_local_dots', { to: 'ada.@example.org' }],
  ['/to', 'address_local_empty', { to: '@example.org' }],
  ['/to', 'address_local_not_ascii', { to: 'zoë@example.org' }],
  ['/to', 'address_local_quoted', { to: '"ada b"@example.org' }],
  ['/to', 'address_local_too_long', { to: `${letters(65)}@example.org` }],
  ['/to', 'address_malformed', { to: 'Ada <ada@example.org' }],
  ['/to', 'address_name_needs_quotes', { to: '(A) <ada@example.org> B <bo@example.org>' }],
  ['/to', 'address_several', { to: 'Ada <ada>, Bo <bo@example.org>' }],
  ['/to', 'address_space', { to: 'ada b@example.org' }],
  ['/to', 'address_too_long', { to: `${letters(60)}@${`${letters(60)}.`.repeat(4)}org` }],
  ['/to/colour', 'field_unknown', { to: { email: 'ada@example.org', colour: 1 } }],
  ['/to', 'required', { to: undefined }],
  ['/cc', 'recipients_too_many', { cc: Array(50).fill('bo@example.org') }],
  ['/from', 'field_twice', { from: 'bo@example.org', ...content({ from: 'bo@example.org' }) }],
  ['/key', 'key_not_declared', { ...key('a'), family: 'emails' }],
  ['/family', 'family_unknown', { family: 'none' }],
  ['/key', 'identity_required', { key: { reference: 'a' } }],
  ['/idempotencyKey', 'idempotency_key_invalid', { idempotencyKey: ' ' }],
  ['/idempotencyKey', 'idempotency_key_invalid', { idempotencyKey: 1.5 }],
  ['/id', 'string_expected', { id: 7 }],
  ['/key/reference', 'key_part_expected', key(1.5)],
  ['/key/reference', 'key_part_invalid', key('')],
  ['/revision', 'revision_invalid', { revision: -1 }],
  ['/id', 'send_id_invalid', { id: '' }],
  ['/revision', 'replace_invalid', { replace: true, revision: 1 }],
  ['/content', 'content_required', content({ text: undefined })],
  ['/content/text', 'content_empty', content({ text: '' })],
  ['/content', 'object_expected', { content: 'Good news.' }],
  ['/data', 'letter_too_large', template({ data: { note: letters(256 * 1024) } })],
  ['/content/text', 'letter_too_large', content({ text: letters(2 * 1024 * 1024 + 1) })],
  ['/content', 'content_unexpected', template(content())],
  ['/data', 'data_required', template({ data: undefined })],
  ['/data', 'data_unexpected', { data: {} }],
  ['/content/headers/X:A', 'header_name_invalid', headers({ 'X:A': 'a' })],
  ['/content/headers/Bcc', 'header_reserved', headers({ Bcc: 'bo@example.org' })],
  ['/content/subject', 'header_value_empty', content({ subject: ' ' })],
  ['/content/headers/X-A', 'header_value_too_long', headers({ 'X-A': letters(8_193) })],
  ['/content/headers', 'headers_too_many', headers(many(101, 'a'))],
  ['/tags/a', 'tag_invalid', { tags: { a: letters(257) } }],
  ['/tags', 'tag_reserved', { tags: { sealpost_id: 'a' } }],
  ['/tags', 'tag_too_long', { tags: { a: '.'.repeat(80) } }],
  ['/tags', 'tags_too_many', { tags: many(74, 'a') }],
  ['/delay', 'delay_invalid', { delay: -1 }],
  ['/notBefore', 'business_at_required', { notBefore: '-PT1H' }],
  ['/notBefore', 'duration_invalid', { businessAt: '2030-01-01T00:00:00Z', notBefore: 'P1Y' }],
  ['/notAfter', 'duration_too_long', { businessAt: '2030-01-01T00:00:00Z', notAfter: 'P3661D' }],
  ['/notBefore', 'time_invalid', { notBefore: 'tomorrow' }],
  ['/notAfter', 'time_out_of_range', { notAfter: '1969-12-31T00:00:00Z' }],
  ['/notBefore', 'time_without_offset', { notBefore: '2030-01-01T00:00:00' }],
  ['/notAfter', 'window_empty', { notBefore: '2030-01-02T00:00:00Z', notAfter: '2030-01-01T00:00:00Z' }],
  ['/businessAt', 'required', { ...link(), businessAt: undefined }],
  ['/secret', 'secrets_count', link({})],
  ['/secret/cancelUrl', 'secret_invalid', link({ cancelUrl: '' })],
  ['/secret/Code', 'secret_name_invalid', link({ Code: '1' })],
  ['/secret/code', 'secret_not_printed', link({ code: '1' })],
  ['/data/secret', 'secret_in_data', link({ cancelUrl: 'a' }, { secret: 1 })],
  ['/attachments', 'attachments_unexpected', { ...file(), family: 'notice' }],
  ['/attachments', 'attachments_expected', { ...file(), attachments: Array(21).fill(file().attachments[0]) }],
  ['/attachments', 'attachments_too_large', file({ content: Buffer.alloc(20 * 1024 * 1024 + 1).toString('base64') })],
  ['/attachments/0/content', 'attachment_empty', file({ content: '' })],
  ['/attachments/0/content', 'base64_invalid', file({ content: 'File not found' })],
  ['/attachments/0/path', 'file_path_invalid', file({ content: undefined, path: 'a.pdf' })],
  ['/attachments/0/filename', 'file_name_invalid', file({ filename: 'a.p\u200ddf' })],
  ['/attachments/0/filename', 'file_type_refused', file({ filename: 'a.EXE' })],
];

const [good] = notices('fields', 1);
const intent = (member) => `{"intents":[${JSON.stringify(good).slice(0, -1)},${member}}]}`;
const person = { id: 'fields-0001', name: 'Ada', email: 'ada@example.org' };

/** An invitation with these data; without any, the programme is missing. */
const invitation = (data, number) => ({
  family: 'invitation',
  key: { invitationId: `fields-${number}` },
  to: 'ada@example.org',
  data: { company: 'Example', inviterName: 'Ada', acceptUrl: 'https://example.org/', ...(number > 0 && { programme: 'Tea' }), ...data },
});

const UNKNOWN_ZONES = ['', '+02:00', 'Etc/Unknown', 'Mars/Olympus', 'BST', 'GMT+5', 'SystemV/PST8'];

/** Whole requests: the route, the body, and the code at each path. */
const REQUESTS = [
  ['/v1/intents', '{"intents": [', { '': 'json_invalid' }],
  ['/v1/intents', { intents: [] }, { '/intents': 'intents_expected' }],
  ['/v1/intents', intent('"revision":1,"revision":2'), { '/intents/0': 'name_twice' }],
  ['/v1/intents', intent('"revision":99999999999999999999'), { '/intents/0/revision': 'number_inexact' }],
  ['/v1/intents', intent(`"data":${'['.repeat(33)}${']'.repeat(33)}`), { '/intents/0/data': 'too_deep' }],
  ['/v1/intents', intent(`"data":[${'0,'.repeat(50_000)}0]`), { '/intents/0/data': 'too_many_values' }],
  [
    '/v1/replays',
    { batch: 'two words', mode: 'again', dryRun: 1, intents: [] },
    { '/batch': 'replay_batch_invalid', '/mode': 'replay_mode_invalid', '/dryRun': 'flag_expected', '/intents': 'replay_intents_expected' },
  ],
  [
    '/v1/flows/pledges',
    { id: 'short', name: 'See evil.example', email: 'ada', amount: '0', currency: 'euro', beneficiary: 'Call 555 01 00' },
    {
      '/id': 'id_invalid',
      '/name': 'text_with_link',
      '/email': 'address_at_missing',
      '/amount': 'amount_invalid',
      '/currency': 'currency_invalid',
      '/beneficiary': 'text_with_number',
    },
  ],
  ['/v1/flows/pledges', { ...person, amount: '1.250', currency: 'EUR', beneficiary: 'The museum' }, { '/amount': 'amount_ambiguous' }],
  [
    '/v1/intents',
    { intents: [{}, { acceptUrl: 'nowhere' }].map(invitation) },
    {
      '/intents/0/data/programme': 'template_data_incomplete',
      '/intents/1/data/acceptUrl': 'template_data_invalid',
    },
  ],
  [
    '/v1/intents',
    { intents: [{ ...good, ...content({ text: 'Leave at {{{UNSUBSCRIBE_URL}}}' }) }] },
    { '/intents/0/content/text': 'unsubscribe_link_missing' },
  ],
  [
    '/v1/intents',
    // A campaign has quiet hours, so it cannot do without its zone.
    { intents: UNKNOWN_ZONES.map((timeZone) => ({ ...good, family: 'campaign', timeZone })) },
    Object.fromEntries(UNKNOWN_ZONES.map((_, index) => [`/intents/${index}/timeZone`, 'time_zone_unknown'])),
  ],
  [
    '/v1/flows/demo-requests',
    { ...person, name: ' ', organisation: letters(121), phone: '1\n2', message: letters(4_001) },
    { '/name': 'text_empty', '/organisation': 'text_too_long', '/phone': 'text_control_character', '/message': 'message_too_long' },
  ],
  [
    '/v1/flows/applications/none-0001/decision',
    { decision: 'perhaps', nextStepUrl: 'example.org' },
    { '/decision': 'decision_invalid', '/nextStepUrl': 'link_invalid' },
  ],
  [
    '/v1/flows/invitations',
    { programmeId: 'fields-0001', programme: 'Tea', inviterName: 'Ada', acceptUrl: 'https://example.org/', colleagues: [] },
    { '/acceptUrl': 'place_missing', '/colleagues': 'colleagues_expected' },
  ],
  ['/v1/flows/demo-requests', { ...person, email: `${letters(257)} <ada@example.org>` }, { '/email': 'address_name_too_long' }],
  ['/v1/flows/renewal-notices', { notices: [] }, { '/notices': 'notices_expected' }],
];

const asProducer = (path, body) => call(`POST ${path}`, body, { as: 'producer' });
const named = ({ body }) => body.errors?.map(({ path, code }) => [path, code]);

describe('the codes of fields', () => {
  if (!isObject) test('each field of an intent that cannot be taken is named by its path and its code', async () => {
    for (let from = 0; from < INTENTS.length; from += ERRORS_MAX) {
      const part = INTENTS.slice(from, from + ERRORS_MAX);
      const answer = await asProducer('/v1/intents', { intents: part.map(([, , more]) => ({ ...good, ...more })) });
      assert.deepEqual(named(answer), part.map(([path, code], index) => [`/intents/${index}${path}`, code]));
      assert.deepEqual([answer.status, answer.body.code], [422, 'intents_invalid']);
    }
  });

  for (const [path, body, wanted] of REQUESTS) {
    test(`${path} names ${[...new Set(Object.values(wanted))].join(', ')}`, async () => {
      assert.deepEqual(Object.fromEntries(named(await asProducer(path, body)) ?? []), wanted);
    });
  }

  test('every code of the documentation is tried here', () => {
    const documented = JSON.parse(readFileSync(join(root, 'tests', 'docs', 'codes.json'), 'utf8')).fields;
    // The only one that comes with status 409: tests/contract/problems.test.mjs.
    const tried = new Set(['key_known_with_other_meaning', ...Object.keys(OUT_OF_REACH)]);
    for (const [, code] of INTENTS) tried.add(code);
    for (const [, , wanted] of REQUESTS) for (const code of Object.values(wanted)) tried.add(code);
    assert.ok(documented.length > 90, String(documented.length));
    assert.deepEqual(documented.filter((code) => !tried.has(code)), []);
  });
});
