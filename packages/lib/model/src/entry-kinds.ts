/** Every kind of entry, with what admission, access control, the history and the rate limits need to know about it. */
import type { JournalKind, RequestCategory } from '@tribune/http-api';
import { ACL_KINDS, TOKEN_USES } from './acl-kinds';
import { CERTIFICATE_ROOT, SIGNING_AUTHORITY } from './certificate-authority';
import { CLUSTER_CA } from './cluster-ca';
import { CLUSTER_ID } from './cluster-id';
import { ANY_CASE, KEY_RULES } from './config-entry';
import { FEDERATION_STATE } from './federation-state';
import { HISTORY_PURGE } from './history-purge';
import { INVITATION } from './invitation';
import { KEY_PROPOSAL, STAGED_KEY, WITHDRAWN_PROPOSAL } from './key-change';
import { OVERRIDE_KINDS } from './override';
import { DELETED_PEERING, PEER_EXPORTS, PEER_INSTANCES, PEER_MESH, PEER_STREAMS, PEERING } from './peering';
import { PREPARED_QUERY } from './prepared-query';
import { PROXY_REJECTION } from './proxy-rejection';
import { RECORD_SEAL, SEALS_REQUIRED } from './record-seal';
import { CHANGE_TIMES, COPIED_KEYS, REPLICATION_STATUS, SYNCED_KEYS } from './replication';
import { NAMESPACE, PARTITION, TENANCY } from './tenancy';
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
}

const config = (write: EntryKind['write'], read: EntryKind['read'], more?: Partial<EntryKind>): EntryKind => ({
  writtenBy: 'clients',
  write,
  read,
  history: 'config',
  limitedAs: 'ConfigEntry',
  ...more,
});

const CONFIG_KINDS: Readonly<Record<string, EntryKind>> = {
  'service-defaults': config('service', 'service'),
  'proxy-defaults': config('mesh', 'public'),
  'service-router': config('routing', 'service'),
  'service-splitter': config('routing', 'service'),
  'service-resolver': config('routing', 'service'),
  'ingress-gateway': config('mesh', 'service'),
  'terminating-gateway': config('mesh', 'service'),
  'service-intentions': config('intention', 'intention', { history: 'intention', limitedAs: 'Intention' }),
  mesh: config('mesh', 'public'),
  'exported-services': config('mesh', 'mesh'),
  'sameness-group': config('mesh', 'public'),
  'api-gateway': config('mesh', 'service'),
  'bound-api-gateway': config('controller', 'service'),
  'http-route': config('mesh', 'mesh'),
  'tcp-route': config('mesh', 'mesh'),
  'file-system-certificate': config('mesh', 'mesh'),
  'inline-certificate': config('mesh', 'mesh'),
  'rate-limit': config('operator', 'operator', { limitedAs: 'exempt' }),
  'control-plane-request-limit': config('operator', 'operator', { limitedAs: 'exempt' }),
  'jwt-provider': config('mesh', 'mesh'),
  [KEY_RULES]: config('operator', 'operator'),
};

const internal = (writtenBy: EntryKind['writtenBy'], more?: Partial<EntryKind>): EntryKind => ({
  writtenBy,
  write: 'nobody',
  read: 'nobody',
  ...more,
});
const ACL = internal('clients', { write: 'acl', history: 'acl', limitedAs: 'ACL' });
const TENANT = internal('clients', {
  write: 'operator',
  read: 'operator',
  history: 'operator',
  limitedAs: 'Tenancy',
});

/** A name that ends with a slash stands for all kinds that begin with it. */
const OTHER_KINDS: Readonly<Record<string, EntryKind>> = {
  [ACL_KINDS.token]: ACL,
  [ACL_KINDS.policy]: ACL,
  [ACL_KINDS.role]: ACL,
  [ACL_KINDS.bindingRule]: ACL,
  [ACL_KINDS.authMethod]: ACL,
  [TOKEN_USES]: internal('clients'),
  [INVITATION]: internal('clients', { write: 'acl', limitedAs: 'ACL' }),

  [TENANCY.kind]: { ...TENANT, read: 'public' },
  [NAMESPACE]: TENANT,
  [PARTITION]: TENANT,

  [KEY_PROPOSAL]: internal('clients', { write: 'key', read: 'key', history: 'kv' }),
  [STAGED_KEY]: internal('clients', { write: 'key', read: 'key', history: 'kv' }),
  [WITHDRAWN_PROPOSAL]: internal('clients', { write: 'key', read: 'key' }),
  [HISTORY_PURGE]: internal('clients', { write: 'operator', read: 'operator', history: 'operator' }),
  [PREPARED_QUERY]: internal('clients', { write: 'query', history: 'query', limitedAs: 'PreparedQuery' }),
  [OVERRIDE_KINDS]: internal('leader'),
  'protection/': internal('leader'),

  [CERTIFICATE_ROOT]: internal('servers', { read: 'public' }),
  [SIGNING_AUTHORITY.kind]: internal('servers'),
  [CLUSTER_CA.kind]: internal('servers'),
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

  [RECORD_SEAL]: internal('leader'),
  [SEALS_REQUIRED.kind]: internal('leader'),

  [CLUSTER_ID.kind]: internal('leader'),
  [ANY_CASE.kind]: internal('leader'),
  [PEER_STREAMS.kind]: internal('leader'),
  // Stored data can have this mark of level 3, which nothing reads.
  'obeyed-entries': internal('leader'),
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
