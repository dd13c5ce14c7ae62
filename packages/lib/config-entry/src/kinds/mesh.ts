import { bool, list, omitEmpty, optional, record, text, type Type, type ValueOf } from '@tribune/http-api';
import { inPartition, unscoped, type StoredName } from '@tribune/tenancy';
import type { Entries } from '../entries';
import { firstProblem, listOf, meta, metaProblems, type Kind } from '../kind';
import { tlsProblem, curvesProblem } from '../settings/tls';

const directionalTls = record('MeshDirectionalTLSConfig', {
  TLSMinVersion: omitEmpty(text),
  TLSMaxVersion: omitEmpty(text),
  CipherSuites: omitEmpty(list(text)),
  ECDHCurves: omitEmpty(list(text)),
});

const requestNormalization = record('RequestNormalizationMeshConfig', {
  InsecureDisablePathNormalization: bool,
  MergeSlashes: bool,
  PathWithEscapedSlashesAction: text,
  HeadersWithUnderscoresAction: text,
});

const fields = record('MeshConfigEntry', {
  Kind: text,
  TransparentProxy: record('TransparentProxyMeshConfig', { MeshDestinationsOnly: bool }),
  AllowEnablingPermissiveMutualTLS: omitEmpty(bool),
  ValidateClusters: omitEmpty(bool),
  TLS: optional(record('MeshTLSConfig', { Incoming: optional(directionalTls), Outgoing: optional(directionalTls) })),
  HTTP: optional(
    record('MeshHTTPConfig', {
      SanitizeXForwardedClientCert: bool,
      Incoming: optional(record('MeshDirectionalHTTPConfig', { RequestNormalization: optional(requestNormalization) })),
    }),
  ),
  Peering: optional(record('PeeringMeshConfig', { PeerThroughMeshGateways: bool })),
  ...meta,
});
export type Mesh = ValueOf<typeof fields> & { readonly Name: StoredName };

/** The only entry of this kind. Its name is neither read nor printed. */
const NAME = 'mesh';

const type: Type<Mesh> = {
  ...fields,
  zero: { ...fields.zero, Name: unscoped(NAME) },
  read: (given, reading) => ({ ...fields.read(given, reading), Name: unscoped(NAME) }),
};

/** Settings of the whole mesh. */
export const mesh: Kind<Mesh> = {
  kind: 'mesh',
  scope: 'partition',
  type,
  problemOf: ({ Meta, TLS, HTTP }) =>
    firstProblem(
      () => listOf(metaProblems(Meta)),
      () => directionProblem('incoming', TLS?.Incoming),
      () => directionProblem('outgoing', TLS?.Outgoing),
      () => normalizationProblem(HTTP?.Incoming?.RequestNormalization),
    ),
};

function directionProblem(
  direction: string,
  given: ValueOf<typeof directionalTls> | null | undefined,
): string | undefined {
  const problem =
    given &&
    (tlsProblem({ min: given.TLSMinVersion, max: given.TLSMaxVersion, cipherSuites: given.CipherSuites }) ??
      curvesProblem(given.ECDHCurves, given.TLSMinVersion));
  return problem ? `error in ${direction} TLS configuration: ${problem}` : undefined;
}

const ACTIONS = {
  PathWithEscapedSlashesAction: [
    'IMPLEMENTATION_SPECIFIC_DEFAULT',
    'KEEP_UNCHANGED',
    'REJECT_REQUEST',
    'UNESCAPE_AND_REDIRECT',
    'UNESCAPE_AND_FORWARD',
  ],
  HeadersWithUnderscoresAction: ['ALLOW', 'REJECT_REQUEST', 'DROP_HEADER'],
} as const;

function normalizationProblem(given: ValueOf<typeof requestNormalization> | null | undefined): string | undefined {
  for (const [name, actions] of Object.entries(ACTIONS)) {
    const action = given?.[name as keyof typeof ACTIONS] ?? '';
    if (action !== '' && !(actions as readonly string[]).includes(action))
      return `error in HTTP incoming request normalization configuration: no matching ${name} value found for ${action}, please specify one of [${actions.join(', ')}]`;
  }
  return undefined;
}

export const meshOf = (entries: Entries, partition: string): Mesh | undefined =>
  entries.get(mesh, inPartition(partition, NAME));
