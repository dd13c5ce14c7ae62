import { createPrivateKey, X509Certificate } from 'node:crypto';
import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import {
  AUTHORITY_CONFIGURATION,
  AUTHORITY_PROVIDERS,
  CERTIFICATE_ROOT,
  SIGNING_AUTHORITY,
  type AuthorityConfiguration,
  type CertificateRoot,
  type SigningAuthority,
} from '@tribune/model';
import type { EntryRow } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import { plainJson } from './consul-config-entry';
import { indexesOf, textOf, uint64Of } from './consul-json';

/** Go's zero time. */
const NEVER = '0001-01-01T00:00:00Z';

type Entry = Pick<EntryRow, 'kind' | 'name' | 'value'>;

export const CERTIFICATE_RECORD = { root: 13, provider: 14, configuration: 15 } as const;

/** Records of the certificate authority, by type: Consul's `CARoot` and `CAConfiguration`. */
export const CERTIFICATE_OBJECTS = new Map<number, (members: PackedMap) => Entry | string | undefined>([
  [CERTIFICATE_RECORD.root, rootOf],
  [CERTIFICATE_RECORD.configuration, configurationOf],
]);

export function rootOf(members: PackedMap): Entry {
  const rotatedOutAt = String(plainJson(members.get('RotatedOutAt') ?? null) ?? NEVER);
  const root: CertificateRoot = {
    id: textOf(members, 'ID'),
    name: textOf(members, 'Name'),
    serialNumber: String(uint64Of(members, 'SerialNumber')),
    signingKeyId: textOf(members, 'SigningKeyID'),
    clusterId: textOf(members, 'ExternalTrustDomain'),
    notBefore: String(plainJson(members.get('NotBefore') ?? null)),
    notAfter: String(plainJson(members.get('NotAfter') ?? null)),
    certificate: textOf(members, 'RootCert'),
    intermediates: ((members.get('IntermediateCerts') ?? []) as readonly PackedValue[]).map(String),
    isActive: members.get('Active') === true,
    ...(rotatedOutAt > NEVER ? { rotatedOutAt } : {}),
    keyType: textOf(members, 'PrivateKeyType'),
    keyBits: Number(uint64Of(members, 'PrivateKeyBits')),
  };
  return { kind: CERTIFICATE_ROOT, name: unscoped(root.id), value: JSON.stringify(root) };
}

/** Consul's `CAConsulProviderState`. Each configuration of the built-in CA has its own, which is written in several steps. */
export interface Provider extends Pick<EntryRow, 'createIndex' | 'modifyIndex'> {
  readonly id: string;
  readonly root: string;
  /** The one that signs: in a secondary datacenter an intermediate, otherwise the root. */
  readonly certificate: string;
  readonly privateKey: string;
}

export const providerOf = (members: PackedMap): Provider => ({
  id: textOf(members, 'ID'),
  root: textOf(members, 'RootCert'),
  certificate: textOf(members, 'IntermediateCert') || textOf(members, 'RootCert'),
  privateKey: textOf(members, 'PrivateKey'),
  ...indexesOf(members),
});

export const activeRootIn = (rows: readonly EntryRow[]): CertificateRoot | undefined =>
  rows
    .flatMap(({ kind, value }) => (kind === CERTIFICATE_ROOT ? (JSON.parse(value) as CertificateRoot) : []))
    .find(({ isActive }) => isActive);

/** The signing authority, from the provider of the active root. `rows` are the roots and the configuration. */
export function signerAmong(providers: readonly Provider[], rows: readonly EntryRow[]): EntryRow | undefined {
  const stored = rows.find(
    ({ kind, name }) => kind === AUTHORITY_CONFIGURATION.kind && name === AUTHORITY_CONFIGURATION.name,
  );
  if (stored && (JSON.parse(stored.value) as AuthorityConfiguration).provider !== 'consul') return undefined;
  const root = activeRootIn(rows)?.certificate.trim();
  const newestFirst = providers.toSorted((a, b) => b.modifyIndex - a.modifyIndex);
  const provider = newestFirst.find((one) => one.root.trim() === root && canSign(one));
  if (!provider) return undefined;
  const { privateKey, certificate, createIndex, modifyIndex } = provider;
  const authority: SigningAuthority = { clusterId: clusterIdOf(certificate), privateKey, certificate };
  return { ...SIGNING_AUTHORITY, value: JSON.stringify(authority), session: '', createIndex, modifyIndex };
}

/** A configuration that Consul has rejected can leave a record with any text in it. */
function canSign({ certificate, privateKey }: Provider): boolean {
  try {
    return new X509Certificate(certificate).checkPrivateKey(createPrivateKey(privateKey));
  } catch {
    return false;
  }
}

/** From the identity in the certificate, `spiffe://<cluster id>.consul`. */
const clusterIdOf = (certificate: string): string =>
  /spiffe:\/\/([0-9a-f-]+)\./.exec(new X509Certificate(certificate).subjectAltName ?? '')?.[1] ?? '';

export function configurationOf(members: PackedMap): Entry | string | undefined {
  const provider = textOf(members, 'Provider');
  if (provider === '') return undefined;
  if (!AUTHORITY_PROVIDERS.some((known) => known === provider))
    return `certificate authority of the provider ${provider}`;
  const configuration: AuthorityConfiguration = {
    provider,
    config: (plainJson(members.get('Config') ?? null) ?? {}) as AuthorityConfiguration['config'],
    forceWithoutCrossSigning: members.get('ForceWithoutCrossSigning') === true,
    // The imported authority is that of this configuration. With Vault there is none, and the first leader creates it.
    generation: 0,
    isCrossSigned: true,
  };
  return { ...AUTHORITY_CONFIGURATION, value: JSON.stringify(configuration) };
}
