import { createPrivateKey, X509Certificate } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { messageOf } from '@tribune/platform/coded-error';
import { fileErrorText } from '@tribune/platform/file-error';
import { CommandError } from '../../errors/command-error';
import { int, text, texts, toggle } from '../../flags/flag';
import { command } from '../command';
import { savePem, validFor } from './pem-files';

const FILES_MAX = 10_000;
const WARNING = `==> WARNING: Server Certificates grants authority to become a
    server and access all state in the cluster including root keys
    and all ACL tokens. Do not distribute them to production hosts
    that are not server nodes. Store them as securely as CA keys.`;

export const certCreate = command({
  usage: 'tls cert create [options]',
  about: `  Create a new certificate:

      $ tribune tls cert create -server
      ==> Using consul-agent-ca.pem and consul-agent-ca-key.pem
      ==> Saved dc1-server-consul-0.pem
      ==> Saved dc1-server-consul-0-key.pem
      $ tribune tls cert create -client
      ==> Using consul-agent-ca.pem and consul-agent-ca-key.pem
      ==> Saved dc1-client-consul-0.pem
      ==> Saved dc1-client-consul-0-key.pem`,
  api: 'none',
  flags: {
    'additional-dnsname': texts(
      'Provide an additional dnsname for Subject Alternative Names. localhost is always included. This flag may be provided multiple times.',
    ),
    'additional-ipaddress': texts(
      'Provide an additional ipaddress for Subject Alternative Names. 127.0.0.1 is always included. This flag may be provided multiple times.',
    ),
    ca: text('Provide path to the ca. Defaults to #DOMAIN#-agent-ca.pem.', '#DOMAIN#-agent-ca.pem'),
    cli: toggle('Generate cli certificate.'),
    client: toggle('Generate client certificate.'),
    days: int('Provide number of days the certificate is valid for from now on. Defaults to 1 year.', 365),
    dc: text('Provide the datacenter. Matters only for -server certificates. Defaults to dc1.', 'dc1'),
    domain: text('Provide the domain. Matters only for -server certificates.', 'consul'),
    key: text('Provide path to the key. Defaults to #DOMAIN#-agent-ca-key.pem.', '#DOMAIN#-agent-ca-key.pem'),
    node: text(
      'When generating a server cert and this is set an additional dns name is included of the form <node>.server.<datacenter>.<domain>.',
    ),
    server: toggle('Generate server certificate.'),
  },
  async run({ flags, terminal }) {
    if (flags.ca === '') throw new CommandError('Please provide the ca');
    if (flags.key === '') throw new CommandError('Please provide the key');
    const role = roleOf(flags);
    if (flags.node !== '' && role !== 'server') throw new CommandError('-node requires -server');
    const addresses = flags['additional-ipaddress'].map((address) => address.trim()).filter(Boolean);
    for (const address of addresses)
      if (isIP(address) === 0) throw new CommandError(`-additional-ipaddress: ${address} is not an IP address`);

    const files = freeFiles(`${flags.dc}-${role}-${flags.domain}`);
    const caFile = flags.ca.replace('#DOMAIN#', flags.domain);
    const caKeyFile = flags.key.replace('#DOMAIN#', flags.domain);
    const issuer = { certificate: read('CA', caFile), privateKey: read('CA key', caKeyFile) };
    if (role === 'server') terminal.print(WARNING);
    terminal.print(`==> Using ${caFile} and ${caKeyFile}`);
    checkIssuer(issuer, caFile, caKeyFile);

    const { issue, newPrivateKey } = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
    const privateKey = newPrivateKey();
    const name = `${role}.${flags.dc}.${flags.domain}`;
    const more = flags['additional-dnsname'].map((one) => one.trim()).filter(Boolean);
    const ofNode = flags.node === '' ? [] : [`${flags.node}.${name}`];
    // As in Consul, the certificate of a command line has one identity and no particular usage.
    const identity =
      role === 'cli'
        ? { dnsNames: [name, 'localhost'] }
        : {
            dnsNames: [...more, ...ofNode, name, 'localhost'],
            ipAddresses: [...addresses, '127.0.0.1'],
            usages: USAGES[role],
          };
    const content = { ...validFor(flags.days), commonName: name, ...identity };
    const certificate = await issue(content, privateKey, issuer);
    savePem(files.certificate, certificate, 'certificate', terminal);
    savePem(files.key, privateKey, 'key', terminal);
    return 0;
  },
});

const USAGES = { server: ['serverAuth', 'clientAuth'], client: ['clientAuth', 'serverAuth'] } as const;

type Role = 'server' | 'client' | 'cli';

function roleOf(flags: Readonly<Record<Role, boolean>>): Role {
  const given = (['server', 'client', 'cli'] as const).filter((role) => flags[role]);
  if (given.length !== 1) throw new CommandError('Please provide either -server, -client, or -cli');
  return given[0]!;
}

/** The first number for which neither file exists. */
function freeFiles(prefix: string): { readonly certificate: string; readonly key: string } {
  for (let number = 0; number < FILES_MAX; number++) {
    const files = { certificate: `${prefix}-${number}.pem`, key: `${prefix}-${number}-key.pem` };
    if (!existsSync(files.certificate) && !existsSync(files.key)) return files;
  }
  throw new CommandError("Could not find a filename that doesn't already exist");
}

function read(what: string, path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    throw new CommandError(`Error reading ${what}: ${fileErrorText('open', path, error)}`);
  }
}

function checkIssuer(
  { certificate, privateKey }: { readonly certificate: string; readonly privateKey: string },
  caFile: string,
  caKeyFile: string,
): void {
  let isOwnKey: boolean;
  try {
    isOwnKey = new X509Certificate(certificate).checkPrivateKey(createPrivateKey(privateKey));
  } catch (error) {
    throw new CommandError(`cannot use ${caFile} and ${caKeyFile}: ${messageOf(error)}`);
  }
  if (!isOwnKey) throw new CommandError(`the private key ${caKeyFile} does not belong to the certificate ${caFile}`);
}
