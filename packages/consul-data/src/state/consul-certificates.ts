import { X509Certificate } from 'node:crypto';
import { messageOf } from '@tribune/platform';
import {
  AUTHORITY_CONFIGURATION,
  AUTHORITY_PROVIDERS,
  CERTIFICATE_ROOT,
  SIGNING_AUTHORITY,
  type AuthorityConfiguration,
  type CertificateRoot,
  type SigningAuthority,
} from '@tribune/model';
import type { Command, ReadTables } from '@tribune/state-store';
import { ArchiveError } from '../archive/archive-error';
import type { PackedMap, PackedValue } from '@tribune/platform/msgpack';
import { unscoped } from '@tribune/tenancy';
import { plainJson } from './consul-config-entry';
import { membersOf, textOf, uint64Of } from './consul-json';

/** Go's zero time. */
const NEVER = '0001-01-01T00:00:00Z';

type Entry = Pick<Extract<Command, { type: 'entry-set' }>, 'kind' | 'name' | 'value'>;

export const CERTIFICATE_RECORD = { root: 13, provider: 14, configuration: 15 } as const;

/** Records of the certificate authority, by type: Consul's `CARoot`, `CAConsulProviderState` and `CAConfiguration`. */
export const CERTIFICATE_OBJECTS = new Map<number, (members: PackedMap) => Entry | string | undefined>([
  [CERTIFICATE_RECORD.root, rootOf],
  [CERTIFICATE_RECORD.provider, authorityOf],
  [CERTIFICATE_RECORD.configuration, configurationOf],
]);

function rootOf(members: PackedMap): Entry {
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

function authorityOf(members: PackedMap): Entry | undefined {
  // That of a secondary datacenter signs with the first one.
  const certificate = textOf(members, 'IntermediateCert') || textOf(members, 'RootCert');
  const privateKey = textOf(members, 'PrivateKey');
  // Consul writes it in several steps.
  if (certificate === '' || privateKey === '') return undefined;
  const authority: SigningAuthority = { clusterId: clusterIdOf(certificate), privateKey, certificate };
  return { ...SIGNING_AUTHORITY, value: JSON.stringify(authority) };
}

/** From the identity in the certificate, `spiffe://<cluster id>.consul`. */
function clusterIdOf(certificate: string): string {
  try {
    return /spiffe:\/\/([0-9a-f-]+)\./.exec(new X509Certificate(certificate).subjectAltName ?? '')?.[1] ?? '';
  } catch (error) {
    throw new ArchiveError(`CAConsulProviderState.RootCert: ${messageOf(error)}`);
  }
}

function configurationOf(members: PackedMap): Entry | string | undefined {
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

/** In the log, all changes of the certificate authority have one type. */
export function certificateCommands(value: PackedValue, tables: ReadTables): readonly (Command | string)[] {
  const request = membersOf(value, 'ConnectCA');
  const member = (name: string): PackedMap => membersOf(request.get(name), `ConnectCA.${name}`);
  switch (textOf(request, 'Op')) {
    case 'set-roots':
      return rootCommands(request, tables);
    case 'set-roots-config':
      return [...rootCommands(request, tables), ...commandsOf(configurationOf(member('Config')))];
    case 'set-config':
      return commandsOf(configurationOf(member('Config')));
    case 'set-provider-state':
      return commandsOf(authorityOf(member('ProviderState')));
    default:
      // The authority that is in use has replaced what is deleted.
      return [];
  }
}

/** The given roots replace those before. */
function rootCommands(request: PackedMap, { entries }: ReadTables): readonly (Command | string)[] {
  const given = (request.get('Roots') ?? []) as readonly PackedValue[];
  const roots = given.map((root) => rootOf(membersOf(root, 'ConnectCA.Roots')));
  const names = new Set(roots.map(({ name }) => name));
  const replaced = entries.ofKind(CERTIFICATE_ROOT).filter(({ name }) => !names.has(name));
  return [
    ...replaced.map(({ kind, name }): Command => ({ type: 'entry-delete', kind, name })),
    ...roots.flatMap(commandsOf),
  ];
}

const commandsOf = (entry: Entry | string | undefined): readonly (Command | string)[] =>
  entry === undefined ? [] : [typeof entry === 'string' ? entry : { type: 'entry-set', ...entry }];
