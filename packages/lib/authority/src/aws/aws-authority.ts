import { environmentOf } from '@tribune/cloud/aws';
import { certificatesIn } from '@tribune/platform';
import {
  authoritySettings,
  awsAuthoritySettings,
  type AuthorityConfiguration,
  type AuthoritySettings,
} from '@tribune/model';
import {
  MissingRoot,
  type RemoteAccess,
  type RemoteProvider,
  type RemoteRoot,
  type RootNames,
} from '../remote-authority';
import { PcaClient } from './pca-client';

type Config = AuthorityConfiguration['config'];

interface Pca {
  readonly arn: string;
  readonly client: PcaClient;
}

interface Described {
  readonly Arn: string;
  readonly Status: string;
  readonly Type: string;
  readonly UsageMode?: string;
  readonly CertificateAuthorityConfiguration?: {
    readonly SigningAlgorithm?: string;
    readonly Subject?: { readonly CommonName?: string };
  };
}

const DAY_MS = 86_400_000;
const USABLE: readonly string[] = ['ACTIVE', 'PENDING_CERTIFICATE'];

async function open(config: Config, names: RootNames, { mayCreate }: RemoteAccess): Promise<RemoteRoot> {
  const pca = await authorityFor(config, names, mayCreate);
  const { described, chain } = await inspect(pca);
  if (chain.length === 0) throw new Error(`${pca.arn} has no root certificate`);
  return {
    certificate: chain.join(''),
    sign({ csr, ttlMs, pathLength }) {
      // Only a root CA can allow further CAs below the servers' one.
      const template = `SubordinateCACertificate_PathLen${described.Type === 'ROOT' ? Math.min(3, pathLength) : 0}`;
      return sign(pca, { csr, template, ttlMs, described });
    },
  };
}

export const awsProvider: RemoteProvider = { name: 'aws-pca', title: 'AWS', open };

const ownRegion = (): string => environmentOf(process.env, '').region;

async function authorityFor(config: Config, names: RootNames, mayCreate: boolean): Promise<Pca> {
  const { existing } = awsAuthoritySettings(config);
  if (existing) return { arn: existing.arn, client: new PcaClient(existing.region) };
  const client = new PcaClient(ownRegion());
  const arn = await createdBefore(client, names);
  if (arn === undefined && !mayCreate) throw new MissingRoot('AWS has no private CA of this cluster: set ExistingARN');
  return { arn: arn ?? (await create(client, authoritySettings(config), names)), client };
}

/** What leads to the authority of this cluster: the end of its name. Those that Consul has created are named alike. */
const endOf = ({ clusterId }: RootNames): string => `.aws.ca.${clusterId.slice(0, 8)}.consul`;

async function createdBefore(client: PcaClient, names: RootNames): Promise<string | undefined> {
  for (let next: unknown; ;) {
    const page = await client.ask('ListCertificateAuthorities', { MaxResults: 100, NextToken: next });
    const all = (page['CertificateAuthorities'] ?? []) as readonly Described[];
    const own = all.find(
      ({ Status, Type, CertificateAuthorityConfiguration: configuration }) =>
        Status === 'ACTIVE' && Type === 'ROOT' && configuration?.Subject?.CommonName?.endsWith(endOf(names)),
    );
    if (own) return own.Arn;
    next = page['NextToken'];
    if (!next) return undefined;
  }
}

async function create(client: PcaClient, settings: AuthoritySettings, names: RootNames): Promise<string> {
  const [id = ''] = names.commonName.split('.');
  const created = await client.ask('CreateCertificateAuthority', {
    CertificateAuthorityType: 'ROOT',
    CertificateAuthorityConfiguration: { ...algorithms(settings), Subject: { CommonName: `${id}${endOf(names)}` } },
    IdempotencyToken: id,
    Tags: [{ Key: 'consul_cluster_id', Value: names.clusterId }],
  });
  const pca = { arn: String(created['CertificateAuthorityArn']), client };
  const members = { CertificateAuthorityArn: pca.arn };
  const described = await client.askUntil('DescribeCertificateAuthority', members, (answer) => {
    const one = answer['CertificateAuthority'] as Described | undefined;
    return one?.Status === 'PENDING_CERTIFICATE' ? one : undefined;
  });
  const { Csr: csr } = await client.ask('GetCertificateAuthorityCsr', members);
  const root = { csr: String(csr), template: 'RootCACertificate', ttlMs: settings.rootTtlMs, described };
  await client.ask('ImportCertificateAuthorityCertificate', { ...members, Certificate: base64(await sign(pca, root)) });
  return pca.arn;
}

/** Those that AWS has. */
function algorithms({ keyType, keyBits }: AuthoritySettings): object {
  if (keyType === 'ec' && keyBits === 256)
    return { KeyAlgorithm: 'EC_prime256v1', SigningAlgorithm: 'SHA256WITHECDSA' };
  if (keyType === 'rsa') return { KeyAlgorithm: `RSA_${keyBits}`, SigningAlgorithm: 'SHA256WITHRSA' };
  throw new Error(`AWS PCA only supports P256 EC curve, keyBits of ${keyBits} configured`);
}

async function describe({ arn, client }: Pca): Promise<Described> {
  const answer = await client.ask('DescribeCertificateAuthority', { CertificateAuthorityArn: arn });
  const described = answer['CertificateAuthority'] as Described;
  if (!USABLE.includes(described.Status))
    throw new Error(`the configured PCA is not active: status is ${described.Status}`);
  return described;
}

/** Rejects a private CA that cannot sign the servers' intermediate CA. */
async function inspect(pca: Pca): Promise<{ readonly described: Described; readonly chain: readonly string[] }> {
  const refusal = (cause: string): Error =>
    new Error(`${pca.arn} cannot sign the intermediate CA that the servers need: ${cause}`);
  const described = await describe(pca);
  if (described.UsageMode === 'SHORT_LIVED_CERTIFICATE')
    throw refusal('its UsageMode is SHORT_LIVED_CERTIFICATE, not GENERAL_PURPOSE');
  const chain = described.Status === 'ACTIVE' ? await chainOf(pca) : [];
  return { described, chain };
}

/** From its own certificate to the root. */
async function chainOf({ arn, client }: Pca): Promise<readonly string[]> {
  const found = await client.ask('GetCertificateAuthorityCertificate', { CertificateAuthorityArn: arn });
  return ['Certificate', 'CertificateChain'].flatMap((name) => certificatesIn(String(found[name] ?? '')));
}

interface Wanted {
  readonly csr: string;
  readonly template: string;
  readonly ttlMs: number;
  readonly described: Described;
}

async function sign({ arn, client }: Pca, { csr, template, ttlMs, described }: Wanted): Promise<string> {
  const [, partition] = arn.split(':');
  const issued = await client.ask('IssueCertificate', {
    CertificateAuthorityArn: arn,
    Csr: base64(csr),
    SigningAlgorithm: described.CertificateAuthorityConfiguration?.SigningAlgorithm ?? 'SHA256WITHECDSA',
    TemplateArn: `arn:${partition}:acm-pca:::template/${template}/V1`,
    Validity: { Type: 'DAYS', Value: Math.max(1, Math.floor(ttlMs / DAY_MS)) },
  });
  const members = { CertificateAuthorityArn: arn, CertificateArn: issued['CertificateArn'] };
  const certificate = await client.askUntil(
    'GetCertificate',
    members,
    (answer) => answer['Certificate'] as string | undefined,
  );
  return certificatesIn(certificate)[0] ?? '';
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');
