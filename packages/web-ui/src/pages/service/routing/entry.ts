import type { RowOf } from '../../../api/request';

export type ConfigEntry = RowOf<'GET /v1/config/{kind}'>;

interface EntryKind {
  readonly kind: string;
  readonly title: string;
  /** What a new one begins with. */
  readonly template: object;
  /** What its writer needs. */
  readonly resource: 'service' | 'intention' | 'mesh' | 'operator';
  /** Of an entry for the whole mesh: there is one. */
  readonly only?: string;
}

/** The kinds that belong to one service, in the order in which a request meets them. */
export const SERVICE_KINDS: readonly EntryKind[] = [
  {
    kind: 'service-defaults',
    title: 'Protocol, limits and other defaults',
    template: { Protocol: 'http' },
    resource: 'service',
  },
  {
    kind: 'service-router',
    title: 'Routes requests by path, method and header',
    template: { Routes: [{ Match: { HTTP: { PathPrefix: '/v2/' } }, Destination: { Service: '' } }] },
    resource: 'service',
  },
  {
    kind: 'service-splitter',
    title: 'Splits traffic between versions',
    template: { Splits: [{ Weight: 100 }] },
    resource: 'service',
  },
  {
    kind: 'service-resolver',
    title: 'Subsets, redirects and failover',
    template: { ConnectTimeout: '5s', Subsets: {} },
    resource: 'service',
  },
  {
    kind: 'service-intentions',
    title: 'Who may call it',
    template: { Sources: [{ Name: '*', Action: 'deny' }] },
    resource: 'intention',
  },
];

/** The kinds that are about the whole mesh. */
export const MESH_KINDS: readonly EntryKind[] = [
  {
    kind: 'proxy-defaults',
    title: 'Settings of all proxies',
    template: { Config: { protocol: 'http' } },
    ...{ resource: 'mesh', only: 'global' },
  },
  {
    kind: 'mesh',
    title: 'TLS, transparent proxies and peering of the mesh',
    template: { TransparentProxy: { MeshDestinationsOnly: false } },
    ...{ resource: 'mesh', only: 'mesh' },
  },
  {
    kind: 'exported-services',
    title: 'Services that peers may use',
    template: { Services: [{ Name: '', Consumers: [{ Peer: '' }] }] },
    ...{ resource: 'mesh', only: 'default' },
  },
  {
    kind: 'jwt-provider',
    title: 'The issuer of the JWTs that intentions require',
    template: { Issuer: '', JSONWebKeySet: { Remote: { URI: 'https://', FetchAsynchronously: true } } },
    resource: 'mesh',
  },
];

/** The kinds that limit requests to the servers. */
export const LIMIT_KINDS: readonly EntryKind[] = [
  {
    kind: 'control-plane-request-limit',
    title: 'Requests per second for each client at each server. 0 is unlimited',
    template: { Mode: 'permissive', Source: 'address', ReadRate: 500, WriteRate: 50, KV: { WriteRate: 10 } },
    resource: 'operator',
  },
  {
    kind: 'rate-limit',
    title: 'Requests per second for all clients together at each server, enforced at once',
    template: { Config: { ReadRate: 5000, WriteRate: 500 } },
    ...{ resource: 'operator', only: 'global' },
  },
];

export const KEY_RULES: EntryKind = {
  kind: 'key-rules',
  title: 'Schema validation and approval for keys',
  template: { Schema: { type: 'object' }, NeedsApproval: false },
  resource: 'operator',
};

export const isOfService = (kind: string): boolean => SERVICE_KINDS.some((one) => one.kind === kind);

export const kindNamed = (kind: string): EntryKind | undefined =>
  [...SERVICE_KINDS, ...MESH_KINDS, ...LIMIT_KINDS, KEY_RULES].find((one) => one.kind === kind);

/** `service-router of payments`, `proxy-defaults` */
export const entryTitle = (kind: string, name: string): string =>
  kindNamed(kind)?.only === name ? kind : `${kind} ${isOfService(kind) ? `of ${name}` : name}`;

/** Set by the server. */
const OF_SERVER = new Set(['CreateIndex', 'ModifyIndex', 'Hash']);

/** What can be edited of an entry. */
export const entryText = (entry: object): string =>
  `${JSON.stringify(Object.fromEntries(Object.entries(entry).filter(([name]) => !OF_SERVER.has(name))), null, 2)}\n`;

/** The entry in a text; an error names what is wrong. */
export function entryIn(text: string, kind: string, name: string): object {
  const entry = parsed(text);
  if (typeof entry !== 'object' || entry === null || Array.isArray(entry))
    throw new Error('The entry must be a JSON object.');
  const { Kind, Name } = entry as Partial<ConfigEntry>;
  if (Kind !== kind) throw new Error(`Kind must stay ${JSON.stringify(kind)}.`);
  if (Name !== name) throw new Error(`Name must stay ${JSON.stringify(name)}.`);
  return entry;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new Error(`This is not JSON: ${(error as Error).message}`, { cause: error });
  }
}
