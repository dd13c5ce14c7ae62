// Not from the index of the package: each sidecar without Envoy is a process that loads this file.
import {
  DEFAULT_NAME,
  isQualified,
  localName,
  NO_NAME,
  qualify,
  tenant,
  tenantNameProblem,
  tenantOf,
  type StoredName,
} from '@tribune/tenancy';

/** The name in the certificate of a service of the mesh (SPIFFE). `service` is its stored name. */
export function serviceIdentity(trustDomain: string, datacenter: string, service: StoredName): string {
  const { partition, namespace } = tenantOf(service);
  const name = encodeURIComponent(localName(service));
  return `${partitionUri(trustDomain, partition)}/ns/${namespace}/dc/${datacenter}/svc/${name}`;
}

/** All mesh gateways of a partition have the same. */
export const gatewayIdentity = (trustDomain: string, datacenter: string, partition = DEFAULT_NAME): string =>
  `${partitionUri(trustDomain, partition)}/gateway/mesh/dc/${datacenter}`;

export const agentIdentity = (trustDomain: string, datacenter: string, node: StoredName): string =>
  `${partitionUri(trustDomain, tenantOf(node).partition)}/agent/client/dc/${datacenter}/id/${encodeURIComponent(localName(node))}`;

const partitionUri = (trustDomain: string, partition: string): string =>
  `spiffe://${trustDomain}${partition === DEFAULT_NAME ? '' : `/ap/${partition}`}`;

export const trustDomainOf = ({ clusterId }: { readonly clusterId: string }): string => `${clusterId}.consul`;

export const serverIdentity = (trustDomain: string, datacenter: string): string =>
  `spiffe://${trustDomain}/agent/server/dc/${datacenter}`;

/** What an identity says. Names are decoded. */
export interface SpiffeId {
  /** `authority`: that of the whole trust domain. */
  readonly kind: 'service' | 'agent' | 'server' | 'mesh-gateway' | 'authority';
  readonly trustDomain: string;
  /** @default default */
  readonly partition: string;
  readonly namespace: string;
  /** '' for an authority. */
  readonly datacenter: string;
  /** Of a service or an agent's node; '' for the others. */
  readonly name: string;
}

const PATTERNS: readonly (readonly [SpiffeId['kind'], RegExp])[] = [
  [
    'service',
    /^(?:\/ap\/(?<partition>[^/]+))?\/ns\/(?<namespace>[^/]+)\/dc\/(?<datacenter>[^/]+)\/svc\/(?<name>[^/]+)$/,
  ],
  ['agent', /^(?:\/ap\/(?<partition>[^/]+))?\/agent\/client\/dc\/(?<datacenter>[^/]+)\/id\/(?<name>[^/]+)$/],
  ['server', /^\/agent\/server\/dc\/(?<datacenter>[^/]+)$/],
  ['mesh-gateway', /^(?:\/ap\/(?<partition>[^/]+))?\/gateway\/mesh\/dc\/(?<datacenter>[^/]+)$/],
];

/** Undefined if the text is no identity of the mesh. */
export function readIdentity(uri: string): SpiffeId | undefined {
  const [, trustDomain = '', path = ''] = /^spiffe:\/\/([^/]*)(.*)$/.exec(uri) ?? [];
  const unnamed = { trustDomain, partition: 'default', namespace: 'default', datacenter: '', name: '' };
  if (path === '') return /^[^.]+\./.test(trustDomain) ? { ...unnamed, kind: 'authority' } : undefined;
  for (const [kind, pattern] of PATTERNS) {
    const groups = pattern.exec(path)?.groups;
    if (groups) return decoded({ ...unnamed, ...withoutUndefined(groups), kind });
  }
  return undefined;
}

/** Returns the stored name of the identity's service or node, or undefined if its tenant or name cannot exist. */
export function identifiedName({ partition, namespace, name }: SpiffeId): StoredName | undefined {
  const isValid = !isQualified(name) && [partition, namespace].every((one) => tenantNameProblem(one) === undefined);
  return isValid ? qualify(tenant(partition, namespace), name) : undefined;
}

/** The stored name of the service that an identity names; '' for the identity of something else. Undefined if the text is no identity of the mesh. */
export function identifiedService(uri: string): StoredName | undefined {
  const identity = readIdentity(uri);
  return identity?.kind === 'service' ? identifiedName(identity) : identity && NO_NAME;
}

const withoutUndefined = (groups: Readonly<Record<string, string | undefined>>): Partial<SpiffeId> =>
  Object.fromEntries(Object.entries(groups).filter(([, value]) => value !== undefined));

function decoded(identity: SpiffeId): SpiffeId | undefined {
  try {
    return Object.fromEntries(
      Object.entries(identity).map(([field, value]) => [field, decodeURIComponent(value)]),
    ) as unknown as SpiffeId;
  } catch {
    return undefined;
  }
}
