/** Every kind of entry, with what admission, access control, the history and the rate limits need to know about it. */
import type { JournalKind, RequestCategory } from '@tribune/http-api';
import { ACL_KINDS, TOKEN_USES } from './acl-kinds';
import { CERTIFICATE_ROOT, SIGNING_AUTHORITY } from './certificate-authority';
import { CLUSTER_ID } from './cluster-id';
import { ANY_CASE, KEY_RULES } from './config-entry';
import { FEDERATION_STATE } from './federation-state';
import { HISTORY_PURGE } from './history-purge';
import { KEY_PROPOSAL, STAGED_KEY, WITHDRAWN_PROPOSAL } from './key-change';
import { OVERRIDE_KINDS } from './override';
import { DELETED_PEERING, PEER_EXPORTS, PEER_INSTANCES, PEER_MESH, PEER_STREAMS, PEERING } from './peering';
import { PREPARED_QUERY } from './prepared-query';
import { PROXY_REJECTION } from './proxy-rejection';
import { RECORD_SEAL, SEALS_REQUIRED } from './record-seal';
import { KEY_RULES_OBEYED } from './released-levels';
import { CHANGE_TIMES, COPIED_KEYS, REPLICATION_STATUS, SYNCED_KEYS } from './replication';
import { NAMESPACE, PARTITION, TENANCY, TENANCY_LEVEL } from './tenancy';
import { CHOSEN_ADDRESSES, PEER_ADDRESS, VIRTUAL_ADDRESS, VIRTUAL_ADDRESS_POOL } from './virtual-address';

/** The resources `service`, `intention` and `key` are named by the entry. */
type Resource = 'service' | 'intention' | 'key' | 'mesh' | 'operator';

export interface EntryKind {
  /** Who may send it to the server RPC port. Entries of the `leader` come from its duties, or from the state machine. */
  readonly writtenBy: 'clients' | 'servers' | 'leader';
  /**
   * The resource that a token must be allowed to write. `routing` is the service, and reading the services that get its requests.
   * The token of the servers may write everything, also what is for a `controller` or for `nobody`.
   */
  readonly write: Resource | 'peering' | 'acl' | 'routing' | 'query' | 'controller' | 'nobody';
  /** The resource that a token must be allowed to read. Entries that `nobody` reads can contain secrets. */
  readonly read: Resource | 'public' | 'nobody';
  /** Under which kind the history records its changes. Without one, they are not recorded. */
  readonly history?: JournalKind;
  /** The rate limit that counts its writes. The limits themselves are `exempt`, so that one that is too low can be changed. */
  readonly limitedAs?: RequestCategory | 'exempt';
  /** The cluster level from which it can be stored. */
  readonly since: number;
  /** Fields, at any depth, that servers below a later level cannot read. */
  readonly laterFields?: readonly { readonly since: number; readonly names: readonly string[] }[];
}

const config = (write: EntryKind['write'], read: EntryKind['read'], more?: Partial<EntryKind>): EntryKind => ({
  writtenBy: 'clients',
  write,
  read,
  history: 'config',
  limitedAs: 'ConfigEntry',
  since: 2,
  ...more,
});
const fields = (since: number, ...names: string[]): Partial<EntryKind> => ({ laterFields: [{ since, names }] });

const OUTLIER_FIELDS = ['Consecutive5xx', 'ConsecutiveGatewayFailure', 'EnforcingConsecutiveGatewayFailure'];

const CONFIG_KINDS: Readonly<Record<string, EntryKind>> = {
  'service-defaults': config('service', 'service', fields(3, ...OUTLIER_FIELDS, 'DryRun')),
  'proxy-defaults': config('mesh', 'public'),
  'service-router': config('routing', 'service'),
  'service-splitter': config('routing', 'service'),
  'service-resolver': config('routing', 'service'),
  'ingress-gateway': config('mesh', 'service', fields(3, ...OUTLIER_FIELDS)),
  'terminating-gateway': config('mesh', 'service'),
  'service-intentions': config('intention', 'intention', { history: 'intention', limitedAs: 'Intention' }),
  mesh: config('mesh', 'public', fields(3, 'ECDHCurves')),
  'exported-services': config('mesh', 'mesh'),
  'sameness-group': config('mesh', 'public'),
  'api-gateway': config('mesh', 'service', fields(3, 'Defaults', 'Enabled', 'SDS', 'PassiveHealthCheck', 'Providers')),
  'bound-api-gateway': config('controller', 'service'),
  'http-route': config('mesh', 'mesh', fields(3, 'Limits', 'TLS', 'Invert', 'Providers')),
  'tcp-route': config('mesh', 'mesh', fields(3, 'Limits', 'TLS')),
  'file-system-certificate': config('mesh', 'mesh'),
  'inline-certificate': config('mesh', 'mesh'),
  'rate-limit': config('operator', 'operator', { limitedAs: 'exempt', since: 3 }),
  'control-plane-request-limit': config('operator', 'operator', { limitedAs: 'exempt', since: 3 }),
  'jwt-provider': config('mesh', 'mesh'),
  [KEY_RULES]: config('operator', 'operator', { since: 3 }),
};

const internal = (writtenBy: EntryKind['writtenBy'], more?: Partial<EntryKind>): EntryKind => ({
  writtenBy,
  write: 'nobody',
  read: 'nobody',
  since: 2,
  ...more,
});
const ACL = internal('clients', { write: 'acl', history: 'acl', limitedAs: 'ACL' });
const TENANT = internal('clients', {
  write: 'operator',
  read: 'operator',
  history: 'operator',
  limitedAs: 'Tenancy',
  since: TENANCY_LEVEL,
});

/** A name that ends with a slash stands for all kinds that begin with it. */
const OTHER_KINDS: Readonly<Record<string, EntryKind>> = {
  [ACL_KINDS.token]: ACL,
  [ACL_KINDS.policy]: ACL,
  [ACL_KINDS.role]: ACL,
  [ACL_KINDS.bindingRule]: ACL,
  [ACL_KINDS.authMethod]: { ...ACL, ...fields(3, 'OIDCLogoutURL', 'OIDCPostLogoutRedirectURIs') },
  [TOKEN_USES]: internal('clients'),

  [TENANCY.kind]: { ...TENANT, read: 'public' },
  [NAMESPACE]: TENANT,
  [PARTITION]: TENANT,

  [KEY_PROPOSAL]: internal('clients', { write: 'key', read: 'key', history: 'kv', since: 3 }),
  [STAGED_KEY]: internal('clients', { write: 'key', read: 'key', history: 'kv', since: 3 }),
  [WITHDRAWN_PROPOSAL]: internal('clients', { write: 'key', read: 'key', since: 4 }),
  [HISTORY_PURGE]: internal('clients', { write: 'operator', read: 'operator', history: 'operator', since: 4 }),
  [PREPARED_QUERY]: internal('clients', { write: 'query', history: 'query', limitedAs: 'PreparedQuery' }),
  [OVERRIDE_KINDS]: internal('leader'),
  'protection/': internal('leader'),

  [CERTIFICATE_ROOT]: internal('servers', { read: 'public' }),
  [SIGNING_AUTHORITY.kind]: internal('servers'),
  [PROXY_REJECTION]: internal('clients'),
  [CHOSEN_ADDRESSES]: internal('clients', { write: 'mesh', read: 'service' }),
  [VIRTUAL_ADDRESS]: internal('leader'),
  [VIRTUAL_ADDRESS_POOL.kind]: internal('leader'),
  [PEER_ADDRESS]: internal('leader'),

  [PEERING]: internal('clients', { write: 'peering', history: 'peering', limitedAs: 'Peering' }),
  [DELETED_PEERING]: internal('clients'),
  [PEER_MESH]: internal('clients', { write: 'peering', read: 'public' }),
  [PEER_EXPORTS]: internal('clients'),
  [PEER_INSTANCES]: internal('clients'),

  [FEDERATION_STATE]: internal('clients', { write: 'acl', read: 'operator', limitedAs: 'FederationState' }),
  [REPLICATION_STATUS]: internal('servers'),
  [SYNCED_KEYS]: internal('servers'),
  [CHANGE_TIMES.kind]: internal('servers', { read: 'public' }),
  [COPIED_KEYS.kind]: internal('servers', { read: 'public' }),

  // Older servers store and ignore these, so an import of keys also works while the level is held.
  [RECORD_SEAL]: internal('leader'),
  [SEALS_REQUIRED.kind]: internal('leader'),

  [CLUSTER_ID.kind]: internal('leader'),
  [ANY_CASE.kind]: internal('leader', { since: 3 }),
  [PEER_STREAMS.kind]: internal('leader', { since: 3 }),
  [KEY_RULES_OBEYED.kind]: internal('leader', { since: 3 }),
};

const KINDS: ReadonlyMap<string, EntryKind> = new Map(Object.entries({ ...CONFIG_KINDS, ...OTHER_KINDS }));

export const ENTRY_KINDS: readonly string[] = [...KINDS.keys()];

/** Kinds of configuration entries. Their value is the entry as `GET /v1/config/<kind>/<name>` shows it, without the indexes. */
export const CONFIG_ENTRY_KINDS: readonly string[] = Object.keys(CONFIG_KINDS);

/** The kinds that a batch can write. The others have admission rules that judge one write at a time. */
export const BATCH_KINDS: readonly string[] = [...CONFIG_ENTRY_KINDS, ACL_KINDS.policy, ACL_KINDS.role, PREPARED_QUERY];

/** Undefined for a kind without a row. No entry of such a kind is admitted to the log. */
export const entryKind = (kind: string): EntryKind | undefined =>
  KINDS.get(kind) ?? KINDS.get(kind.slice(0, kind.indexOf('/') + 1));

/** Whether servers of this level can read an entry. Its value is read only if `level` could be too low for one of its fields. */
export function isKnownAt(level: number, { since, laterFields = [] }: EntryKind, value: () => string): boolean {
  if (since > level) return false;
  const unknown = laterFields.flatMap((later) => (later.since > level ? later.names : []));
  return unknown.length === 0 || !hasField(value(), unknown);
}

function hasField(json: string, names: readonly string[]): boolean {
  let isFound = false;
  try {
    JSON.parse(json, (name, value: unknown) => {
      isFound ||= names.includes(name);
      return value;
    });
  } catch {
    // A value that is not JSON has no fields.
  }
  return isFound;
}
