// Starts a private Postfix on 127.0.0.1 for postfix.test.mjs, with its settings, queue and certificates in a temporary
// folder. It delivers mail for example.org into one maildir. It has no SMTP client and makes no DNS queries, so no mail
// can leave this machine.
import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Part } from '../../npm/lib/part.mjs';
import { freePort } from '../e2e/ports.mjs';
import { PASSWORD, USER } from './account.ts';

const MASTER = '/usr/lib/postfix/sbin/master';
const SASLPASSWD = '/usr/sbin/saslpasswd2';
/** The user and group id of `nobody`, who owns the maildir. */
const NOBODY = 65_534;

/** Postfix's internal services, in the format of master.cf. */
const SERVICES = `cleanup unix n - n - 0 cleanup
qmgr unix n - n 300 1 qmgr
tlsmgr unix - - n 1000? 1 tlsmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
trace unix - - n - 0 bounce
proxymap unix - - n - - proxymap
error unix - - n - - error
virtual unix - n n - - virtual
anvil unix - - n - 1 anvil
postlog unix-dgram n - n - 1 postlogd
`;

const settings = (home: string) => `compatibility_level = 3.6
queue_directory = ${home}/queue
data_directory = ${home}/data
maillog_file = ${home}/mail.log
maillog_file_prefixes = ${home}
myhostname = postfix.test
inet_interfaces = 127.0.0.1
inet_protocols = ipv4
smtpd_peername_lookup = no
mydestination =
alias_maps =
default_transport = error
relay_transport = error
local_transport = error
in_flow_delay = 0
message_size_limit = 40000000
virtual_mailbox_domains = example.org
virtual_mailbox_base = ${home}/mail
virtual_mailbox_maps = regexp:${home}/config/mailboxes
virtual_uid_maps = static:${NOBODY}
virtual_gid_maps = static:${NOBODY}
smtpd_tls_security_level = encrypt
# A client that resumes the session of a trusted port at an untrusted one is shown no certificate.
tls_ssl_options = NO_TICKET
smtpd_sasl_auth_enable = yes
cyrus_sasl_config_path = ${home}/config/sasl
smtpd_client_restrictions = permit_sasl_authenticated, reject
smtpd_relay_restrictions = reject_unauth_destination
`;

/** Creates `name.pem` and `name.key`: a certificate for 127.0.0.1 signed by `issuer`, or without `issuer` a CA. */
function createCertificate(home: string, name: string, issuer?: string) {
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', `${name}.key`];
  const leaf = [
    '-CA',
    `${issuer}.pem`,
    '-CAkey',
    `${issuer}.key`,
    '-addext',
    'subjectAltName=IP:127.0.0.1',
    '-addext',
    'basicConstraints=CA:FALSE',
  ];
  execFileSync(
    'openssl',
    ['req', '-x509', '-subj', `/CN=${name}`, '-out', `${name}.pem`, ...key, ...(issuer ? leaf : [])],
    { cwd: home, stdio: 'pipe' },
  );
}

export async function startPostfix() {
  const home = mkdtempSync(join(tmpdir(), 'sealpost-postfix-'));
  const pathOf = (...names: string[]) => join(home, ...names);
  chmodSync(home, 0o755);
  for (const folder of ['config/sasl', 'queue', 'mail']) mkdirSync(pathOf(folder), { recursive: true });
  chownSync(pathOf('mail'), NOBODY, NOBODY);

  let services = SERVICES;
  const ports: Record<string, { smtps: number; smtp: number }> = {};
  // Each certificate gets a port with TLS from the start (`smtps`) and one with STARTTLS. Tests trust only the first
  // CA.
  for (const name of ['trusted', 'untrusted']) {
    createCertificate(home, `${name}-ca`);
    createCertificate(home, name, `${name}-ca`);
    ports[name] = { smtps: await freePort(), smtp: await freePort() };
    const smtpd = `inet n - n - - smtpd -o smtpd_tls_chain_files=${pathOf(name)}.key,${pathOf(name)}.pem`;
    services += `127.0.0.1:${ports[name].smtps} ${smtpd} -o smtpd_tls_wrappermode=yes\n127.0.0.1:${ports[name].smtp} ${smtpd}\n`;
  }
  writeFileSync(pathOf('config/master.cf'), services);
  writeFileSync(pathOf('config/main.cf'), settings(home));
  // Every address exists except nobody@, which tests use as an unknown recipient.
  writeFileSync(pathOf('config/mailboxes'), '!/^nobody@|^@/ inbox/\n');
  writeFileSync(
    pathOf('config/sasl/smtpd.conf'),
    `pwcheck_method: auxprop\nauxprop_plugin: sasldb\nsasldb_path: ${pathOf('sasldb')}\nmech_list: PLAIN LOGIN\n`,
  );
  execFileSync(SASLPASSWD, ['-f', pathOf('sasldb'), '-c', '-p', USER], { input: PASSWORD });
  chmodSync(pathOf('sasldb'), 0o644);
  // `postfix check` creates the queue's folders.
  execFileSync('/usr/sbin/postfix', ['-c', pathOf('config'), 'check'], { stdio: 'pipe' });

  // A `Part` is a child process with a log file. `ready` polls a condition, here for up to 30 s.
  const master = new Part({
    name: 'Postfix',
    program: MASTER,
    args: ['-c', pathOf('config'), '-d'],
    logPath: pathOf('master.log'),
  });
  await master.ready(
    () => existsSync(pathOf('mail.log')) && readFileSync(pathOf('mail.log'), 'utf8').includes('daemon started'),
    30_000,
  );
  const list = (folder: string) => (existsSync(pathOf(folder)) ? readdirSync(pathOf(folder)) : []);
  return {
    ports,
    caFile: pathOf('trusted-ca.pem'),
    /** The TLS credentials with which a test's proxy can decrypt the dialogue. */
    secure: {
      key: readFileSync(pathOf('trusted.key')),
      cert: readFileSync(pathOf('trusted.pem')),
      ca: readFileSync(pathOf('trusted-ca.pem')),
    },
    /** Whether Postfix has delivered every mail that it accepted. */
    isIdle: () => ['incoming', 'active', 'deferred'].every((queue) => list(`queue/${queue}`).length === 0),
    /** Returns the mails delivered to an address, with the maildir's LF line ends converted back to CRLF. */
    mailsTo: (address: string) =>
      list('mail/inbox/new')
        .map((name) => readFileSync(pathOf('mail/inbox/new', name), 'latin1'))
        .filter((text) => text.includes(`\nDelivered-To: ${address}\n`))
        .map((text) => Buffer.from(text.replaceAll('\n', '\r\n'), 'latin1')),
    async stop() {
      await master.stop();
      if (process.env.SEALPOST_KEEP) process.stderr.write(`kept ${home}\n`);
      else rmSync(home, { recursive: true, force: true });
    },
  };
}
