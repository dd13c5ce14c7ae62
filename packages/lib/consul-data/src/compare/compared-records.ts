import {
  ACL_KINDS,
  ANONYMOUS_ACCESSOR,
  BOOTSTRAP_SETTING,
  builtinPolicy,
  policyJson,
  roleJson,
  tokenJson,
} from '@tribune/acl';
import { AUTOPILOT_SETTING } from '@tribune/http-api';
import {
  AUTHORITY_CONFIGURATION,
  CERTIFICATE_ROOT,
  CHOSEN_ADDRESSES,
  CONFIG_ENTRY_KINDS,
  CONSUL_SERVICE_NAME,
  FEATURE_GATE_SETTING,
  NAMESPACE,
  PARTITION,
  PEER_ADDRESS,
  PEERING,
  PREPARED_QUERY,
  SIGNING_AUTHORITY,
  VIRTUAL_ADDRESS,
  VIRTUAL_ADDRESS_POOL,
  type CertificateRoot,
  type KvEntry,
  type Node,
} from '@tribune/model';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { readable } from '@tribune/tenancy';

/** A record as users know it, without what each server derives on its own. */
export interface ComparedRecord {
  readonly kind: string;
  /** It is unique within the kind, and never a secret. */
  readonly name: string;
  readonly fields: object;
  readonly createIndex: number;
  readonly modifyIndex: number;
  /** The entry that stores it, if one does. */
  readonly entry: EntryRow | undefined;
}

type Fields = Readonly<Record<string, unknown>>;
type Indexed = Pick<EntryRow, 'createIndex' | 'modifyIndex'>;

const INDEX_FIELDS = ['createIndex', 'modifyIndex', 'CreateIndex', 'ModifyIndex'];

function compared(kind: string, name: string, row: Indexed, fields: object, ...ignored: string[]): ComparedRecord {
  const kept = Object.entries(fields).filter(([field]) => !ignored.includes(field) && !INDEX_FIELDS.includes(field));
  return {
    kind,
    name: readable(name),
    fields: Object.fromEntries(kept),
    createIndex: row.createIndex,
    modifyIndex: row.modifyIndex,
    entry: 'kind' in row && 'value' in row ? (row as EntryRow) : undefined,
  };
}

const parsed = ({ value }: Pick<EntryRow, 'value'>): Fields => JSON.parse(value) as Fields;

/** Agents describe their own program with these keys of a node's metadata. */
const AGENT_META = /^(consul-version|consul-network-segment|tribune-.*)$/;

function* catalogRecords({ nodes, services, checks }: ReadTables): Generator<ComparedRecord> {
  for (const row of nodes.rows()) {
    const meta = Object.fromEntries(Object.entries(row.meta ?? {}).filter(([key]) => !AGENT_META.test(key)));
    yield compared('node', row.node, row, { ...row, meta });
  }
  for (const row of services.rows())
    if (row.service !== CONSUL_SERVICE_NAME) yield onNode(nodes, 'service', row.id, row, 'isProtected');
  // A check has a copy of its service's name and tags, which Consul renews when it restores a snapshot.
  for (const row of checks.rows())
    yield onNode(nodes, 'check', row.checkId, row, 'output', 'serviceName', 'serviceTags');
}

/** A registration can spell the name of its node in any letter case, and Consul's snapshots do not keep that spelling. */
function onNode(
  nodes: ReadTables['nodes'],
  kind: string,
  id: string,
  row: Indexed & Pick<Node, 'node'>,
  ...ignored: string[]
): ComparedRecord {
  return compared(kind, `${nodes.get(row.node)?.node ?? row.node}/${id}`, row, row, 'node', ...ignored);
}

function* aclRecords(tables: ReadTables): Generator<ComparedRecord> {
  const { entries } = tables;
  for (const row of entries.ofKind(ACL_KINDS.token)) {
    const token = tokenJson(tables, row, true, false) as Fields;
    const accessor = String(token['AccessorID']);
    const times = accessor === ANONYMOUS_ACCESSOR ? {} : { CreateTime: Date.parse(String(token['CreateTime'])) };
    const ExpirationTime = Date.parse(String(token['ExpirationTime'])) || 0;
    yield compared('ACL token', accessor, row, { ...token, CreateTime: 0, ...times, ExpirationTime }, 'Hash');
  }
  for (const row of entries.ofKind(ACL_KINDS.policy))
    if (!builtinPolicy(row.name)) yield compared('ACL policy', row.name, row, policyJson(row, false) as Fields, 'Hash');
  for (const row of entries.ofKind(ACL_KINDS.role))
    yield compared('ACL role', row.name, row, roleJson(tables, row, false) as Fields, 'Hash');
}

/** These kinds of entries are compared as they are stored, apart from the fields that follow the name. */
const ENTRY_KINDS: readonly (readonly [kind: string, shown: string, ...ignored: string[]])[] = [
  ...CONFIG_ENTRY_KINDS.map((kind) => [kind, kind] as const),
  [ACL_KINDS.bindingRule, 'ACL binding rule'],
  [ACL_KINDS.authMethod, 'ACL auth method'],
  [PREPARED_QUERY, 'prepared query'],
  [NAMESPACE, 'namespace', 'ID'],
  [PARTITION, 'partition'],
  [CHOSEN_ADDRESSES, 'manual virtual address', 'since'],
];

function* otherRecords({ entries, settings }: ReadTables): Generator<ComparedRecord> {
  for (const [kind, shown, ...ignored] of ENTRY_KINDS)
    for (const row of entries.ofKind(kind)) yield compared(shown, row.name, row, parsed(row), ...ignored);
  for (const row of entries.ofKind(VIRTUAL_ADDRESS))
    yield compared('virtual address', row.name, row, { address: row.value });
  for (const row of entries.ofKind(PEERING)) {
    const { stream, ...peering } = parsed(row);
    const fields = { ...peering, stream: { ...(stream as Fields | undefined), server: '' } };
    yield compared('peering', row.name, row, fields, 'isFailing');
  }
  for (const name of [AUTOPILOT_SETTING, FEATURE_GATE_SETTING]) {
    const row = settings.get(name);
    if (row && row.value !== '{}') yield compared('setting', name, row, parsed(row));
  }
}

/** The key of an external provider's intermediate CA is no part of Consul's state. */
function* authorityRecords({ entries }: ReadTables): Generator<ComparedRecord> {
  const signer = entries.get(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name);
  const own = signer && String(parsed(signer)['certificate']).trim();
  for (const row of entries.ofKind(CERTIFICATE_ROOT)) {
    // In a secondary datacenter, Consul also lists the signing certificate and its key with the root.
    const root = JSON.parse(row.value) as CertificateRoot;
    const intermediates = root.intermediates?.filter((certificate) => certificate.trim() !== own);
    yield compared(
      'CA root',
      row.name,
      row,
      { ...root, intermediates },
      'formerSince',
      'forcedGeneration',
      'signingKeyId',
    );
  }
  if (!signer) return;
  const stored = entries.get(AUTHORITY_CONFIGURATION.kind, AUTHORITY_CONFIGURATION.name);
  const { provider, privateKey, certificate } = parsed(signer);
  if (provider === undefined) yield compared('CA', 'signing key', signer, { privateKey, certificate });
  if (stored)
    yield compared('CA', 'configuration', stored, parsed(stored), 'generation', 'isCrossSigned', 'issuedUntilMs');
}

/** Coordinates, tombstones, imported services and the bookkeeping of either program are not compared. */
export function* comparedRecords(tables: ReadTables): Generator<ComparedRecord> {
  for (const row of tables.kv.rows()) yield compared('key', row.key, row, row);
  yield* recordsBesideKeys(tables);
}

function* recordsBesideKeys(tables: ReadTables): Generator<ComparedRecord> {
  for (const row of tables.sessions.rows()) yield compared('session', row.id, row, row);
  yield* catalogRecords(tables);
  yield* aclRecords(tables);
  yield* authorityRecords(tables);
  yield* otherRecords(tables);
}

function isSameKey(row: KvEntry, other: KvEntry | undefined): boolean {
  if (!other || Buffer.compare(row.value, other.value) !== 0) return false;
  for (const field in row)
    if (field !== 'value' && row[field as keyof KvEntry] !== other[field as keyof KvEntry]) return false;
  return true;
}

/**
 * Two conversions of the same state of Consul must also agree in what Tribune's servers write differently later. Writes wait for this
 * at the cutover, so a key that `other` has in the same form is only a step without a record.
 */
export function* convertedRecords(tables: ReadTables, other: ReadTables): Generator<ComparedRecord | undefined> {
  const { checks, entries, nodes, services, settings } = tables;
  for (const row of tables.kv.rows())
    yield isSameKey(row, other.kv.get(row.key)) ? undefined : compared('key', row.key, row, row);
  // The controllers of Consul's leader change the status of gateways and routes in its memory, without the log.
  for (const record of recordsBesideKeys(tables))
    yield 'Status' in record.fields ? { ...record, fields: { ...record.fields, Status: null } } : record;
  for (const row of services.named(CONSUL_SERVICE_NAME)) yield onNode(nodes, 'service', row.id, row);
  for (const row of checks.rows()) yield onNode(nodes, 'check with its output', row.checkId, row);
  for (const row of entries.ofKind(PEER_ADDRESS))
    yield compared('virtual address of a peer', row.name, row, { address: row.value });
  for (const { name, value } of entries.ofKind(VIRTUAL_ADDRESS_POOL.kind))
    yield compared('virtual address pool', name, { createIndex: 0, modifyIndex: 0 }, { value });
  const bootstrap = settings.get(BOOTSTRAP_SETTING);
  if (bootstrap) yield compared('setting', BOOTSTRAP_SETTING, { ...bootstrap, createIndex: 0 }, {});
}
