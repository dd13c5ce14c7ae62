import { ACL_KINDS, CONFIG_ENTRY_KINDS, FEDERATION_STATE, PEERING } from '@tribune/model';
import type { Json } from '../json/exact-json';

/** One row of a snapshot. */
export interface SnapshotRow {
  /** Consul's name for rows of this kind, where it has them as well. */
  readonly type: string;
  /** Of the KV store. */
  readonly key?: string;
  readonly bytes: number;
  readonly row: object;
}

const TYPES: Readonly<Record<string, string>> = {
  kv: 'KVS',
  nodes: 'Register',
  services: 'Register',
  checks: 'Register',
  sessions: 'Session',
  tombstones: 'Tombstone',
  coordinates: 'CoordinateBatchUpdate',
  indexes: 'Index',
  settings: 'Autopilot',
};

const ENTRY_TYPES: ReadonlyMap<string, string> = new Map([
  [ACL_KINDS.token, 'ACLToken'],
  [ACL_KINDS.policy, 'ACLPolicy'],
  [ACL_KINDS.role, 'ACLRole'],
  [ACL_KINDS.bindingRule, 'ACLBindingRule'],
  [ACL_KINDS.authMethod, 'ACLAuthMethod'],
  [PEERING, 'Peering'],
  [FEDERATION_STATE, 'FederationState'],
  ...CONFIG_ENTRY_KINDS.map((kind) => [kind, 'ConfigEntry'] as const),
  ['prepared-query', 'PreparedQuery'],
  ['namespace', 'Namespace'],
  ['partition', 'Partition'],
  ['tenancy', 'Tenancy'],
]);

/** The rows in a part of the state. */
export function rowsOf(chunk: Uint8Array): readonly SnapshotRow[] {
  const { decodeDeltas, encodeDeltas } = require('@tribune/state-store') as typeof import('@tribune/state-store');
  return decodeDeltas(chunk).map((delta) => ({
    type: delta.table === 'entries' ? typeOfEntry(delta.row.kind) : (TYPES[delta.table] ?? delta.table),
    key: delta.table === 'kv' ? delta.row.key : undefined,
    // Encoded only when asked for. Without the version byte.
    get bytes() {
      return encodeDeltas([delta]).length - 1;
    },
    row: delta.row,
  }));
}

function typeOfEntry(kind: string): string {
  return ENTRY_TYPES.get(kind) ?? (kind.startsWith('connect-ca') ? 'ConnectCA' : 'Internal');
}

/** A row as JSON, with names and values written as Consul writes them: `modifyIndex` is `ModifyIndex`, bytes are base 64. */
export function rowJson(value: unknown): Json {
  if (value instanceof Uint8Array) return Buffer.from(value).toString('base64');
  if (Array.isArray(value)) return value.map(rowJson);
  if (value instanceof Map) return Object.fromEntries([...value].map(([key, one]) => [String(key), rowJson(one)]));
  if (typeof value !== 'object' || value === null) return (value ?? null) as Json;
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [memberName(name), rowJson(one)]));
}

const memberName = (name: string): string =>
  /^[a-z]/.test(name) ? (name[0]!.toUpperCase() + name.slice(1)).replace(/^Id$|Id$/, 'ID') : name;
