/** What operations describe and their handlers apply: names to choose from, and limits. Without the descriptions, which agents load when they are asked for them. */

/** Rows of answers that begin with the newest one. */
export const ROWS = 100;
export const ROWS_MAX = 1_000;

/** Versions in one answer, unless the client wants another number. */
export const VERSIONS = 50;
export const VERSIONS_MAX = 1_000;

/** What the journal of the servers can be asked about. */
export const JOURNAL_KINDS = [
  'kv',
  'node',
  'service',
  'check',
  'session',
  'config',
  'intention',
  'acl',
  'query',
  'peering',
  'operator',
] as const;
export type JournalKind = (typeof JOURNAL_KINDS)[number];

/** What a service can be for AI assistants, as in Consul 2.1. */
export const AI_ROLES = ['mcp-server', 'ai-agent', 'inference-model'] as const;

/** Who can find an instance. `HTTPPassing`: with `?passing`. */
export const ANSWERS = ['HTTP', 'HTTPPassing', 'GRPC', 'DNS'] as const;
export type AnswerName = (typeof ANSWERS)[number];

/** Why an instance is not in an answer. */
export const REASON_KINDS = [
  'node',
  'maintenance',
  'drain',
  'removed',
  'check',
  'protection',
  'tag',
  'node-meta',
  'filter',
  'token',
  'address',
  'locality',
  'off',
] as const;

/** Kinds of clients in one answer about who waits for a key. */
export const WATCHERS_MAX = 100;

/** What the gossip log tells about members. */
export const GOSSIP_EVENTS = ['probe failed', 'suspected', 'confirmed', 'refuted', 'failed', 'joined', 'left'] as const;

export const SEARCH_LENGTH_MAX = 128;
export const SEARCH_LIMIT = 50;
export const SEARCH_LIMIT_MAX = 1_000;

/** What can be searched. */
export const SEARCHED = ['keys', 'values', 'services', 'nodes', 'metadata', 'outputs'] as const;
export type Searched = (typeof SEARCHED)[number];

/** Kinds of requests. The names are Consul's. */
export const REQUEST_CATEGORIES = [
  ...(['ACL', 'Catalog', 'ConfigEntry', 'ConnectCA', 'Coordinate', 'DiscoveryChain', 'ServerDiscovery'] as const),
  ...(['Health', 'Intention', 'KV', 'Tenancy', 'PreparedQuery', 'Session', 'Txn', 'AutoConfig'] as const),
  ...(['FederationState', 'Internal', 'PeerStream', 'Peering', 'DataPlane', 'DNS', 'Subscribe', 'Resource'] as const),
] as const;
export type RequestCategory = (typeof REQUEST_CATEGORIES)[number];
