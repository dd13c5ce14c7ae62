import {
  sharedTags,
  type HealthCheck,
  type KvEntry,
  type Lease,
  type Node,
  type ServiceInstance,
  type Session,
} from '@tribune/model';
import { ownedValue, sharedFlags } from './owned-value';
import type {
  CoordinateRow,
  EntryRow,
  IndexRow,
  LockDelayRow,
  Rows,
  SettingRow,
  TableName,
  TombstoneRow,
} from '../view/delta';

/**
 * A row is encoded as a list of its fields in a fixed order. New fields are appended, with a default for rows of
 * earlier versions. Explicit code for both directions gives all decoded rows of a table the same hidden class, which
 * makes reads of millions of rows fast.
 */
export type Fields = readonly unknown[];
export interface RowCodec<Row> {
  readonly toFields: (row: Row) => Fields;
  readonly fromFields: (fields: Fields) => Row;
}

// `any`: the fields come from bytes that this file encoded.
type Raw = readonly any[];
const codec = <Row>(toFields: (row: Row) => Fields, fromRaw: (f: Raw) => Row): RowCodec<Row> => ({
  toFields,
  fromFields: fromRaw as (f: Fields) => Row,
});

export const nodeCodec = codec<Node>(
  (r) => [r.id, r.node, r.address, r.datacenter, r.taggedAddresses, r.meta, r.createIndex, r.modifyIndex, r.locality],
  (f) => ({
    id: f[0],
    node: f[1],
    address: f[2],
    datacenter: f[3],
    taggedAddresses: f[4],
    meta: f[5],
    locality: f[8] ?? null,
    createIndex: f[6],
    modifyIndex: f[7],
  }),
);

/** Few instances have them, and the others keep their encoding, on which all servers agree. */
function rareFields({ ownWeights, lease, isProtected }: ServiceInstance): Fields {
  if (!ownWeights && !lease && !isProtected) return [];
  const weights = [ownWeights?.passing, ownWeights?.warning];
  if (!lease && !isProtected) return weights;
  const ofLease = [lease?.id, lease?.ttlMs, lease?.addressFromConnection ?? false, lease?.isEnding ?? false];
  return [...weights, ...ofLease, ...(isProtected ? [true] : [])];
}

export const serviceCodec = codec<ServiceInstance>(
  (r) => [
    r.node,
    r.id,
    r.service,
    r.kind,
    r.tags,
    r.address,
    r.port,
    r.taggedAddresses,
    r.meta,
    r.weights.passing,
    r.weights.warning,
    r.enableTagOverride,
    r.proxy,
    r.connectNative,
    r.createIndex,
    r.modifyIndex,
    r.ports,
    r.socketPath,
    r.locality,
    ...rareFields(r),
  ],
  (f) => ({
    node: f[0],
    id: f[1],
    service: f[2],
    kind: f[3],
    tags: f[4],
    address: f[5],
    port: f[6],
    ports: f[16] ?? null,
    socketPath: f[17] ?? '',
    taggedAddresses: f[7],
    meta: f[8],
    weights: { passing: f[9], warning: f[10] },
    ownWeights: f[19] == null ? undefined : { passing: f[19], warning: f[20] },
    enableTagOverride: f[11],
    proxy: f[12],
    connectNative: f[13],
    locality: f[18] ?? null,
    lease: f[21] && leaseFrom(f),
    isProtected: f[25] || undefined,
    createIndex: f[14],
    modifyIndex: f[15],
  }),
);

const leaseFrom = (f: Raw): Lease => ({
  id: f[21],
  ttlMs: f[22],
  ...(f[23] && { addressFromConnection: true }),
  ...(f[24] && { isEnding: true }),
});

export const checkCodec = codec<HealthCheck>(
  (r) => [
    r.node,
    r.checkId,
    r.name,
    r.status,
    r.notes,
    r.output,
    r.serviceId,
    r.serviceName,
    r.serviceTags,
    r.type,
    r.definition,
    r.createIndex,
    r.modifyIndex,
    r.interval,
    r.timeout,
    r.exposedPort,
  ],
  (f) => ({
    node: f[0],
    checkId: f[1],
    name: f[2],
    status: f[3],
    notes: f[4],
    output: f[5],
    serviceId: f[6],
    serviceName: f[7],
    serviceTags: sharedTags(f[8]),
    type: f[9],
    interval: f[13] ?? '',
    timeout: f[14] ?? '',
    exposedPort: f[15] ?? 0,
    definition: f[10],
    createIndex: f[11],
    modifyIndex: f[12],
  }),
);

/** Only some datacenters store the times of changes, and the others keep their encoding. */
export const timeField = ({ changedMs }: { readonly changedMs?: number }): Fields =>
  changedMs === undefined ? [] : [changedMs];
export const timeIn = (field: unknown): { readonly changedMs: number } | undefined =>
  field === undefined ? undefined : { changedMs: field as number };

function kvFrom(f: Raw, value: Uint8Array): KvEntry {
  const flags = sharedFlags(f[2]);
  return f[7] === undefined
    ? { key: f[0], value, flags, lockIndex: f[3], session: f[4], createIndex: f[5], modifyIndex: f[6] }
    : {
        key: f[0],
        value,
        flags,
        lockIndex: f[3],
        session: f[4],
        createIndex: f[5],
        modifyIndex: f[6],
        changedMs: f[7],
      };
}

function kvFields(r: KvEntry): Fields {
  const fields = [r.key, r.value, r.flags, r.lockIndex, r.session, r.createIndex, r.modifyIndex];
  if (r.changedMs !== undefined) fields.push(r.changedMs);
  return fields;
}

export const kvCodec = codec<KvEntry>(kvFields, (f) => kvFrom(f, ownedValue(f[1])));

/** The value stays a part of the message, so the row must not be stored. */
export const viewedKv = (f: Raw): KvEntry => (f[1] instanceof Uint8Array ? kvFrom(f, f[1]) : kvCodec.fromFields(f));

const sessionCodec = codec<Session>(
  (r) => [
    r.id,
    r.name,
    r.node,
    r.lockDelayNs,
    r.behavior,
    r.ttl,
    r.nodeChecks,
    r.serviceChecks && r.serviceChecks.map((check) => [check.id, check.namespace]),
    r.createIndex,
    r.modifyIndex,
    ...(r.tenant ? [r.tenant.partition, r.tenant.namespace] : []),
  ],
  (f) => ({
    id: f[0],
    name: f[1],
    node: f[2],
    lockDelayNs: f[3],
    behavior: f[4],
    ttl: f[5],
    nodeChecks: f[6],
    serviceChecks: f[7] && f[7].map((check: Raw) => ({ id: check[0], namespace: check[1] })),
    tenant: f[10] && { partition: f[10], namespace: f[11] },
    createIndex: f[8],
    modifyIndex: f[9],
  }),
);

const tombstoneCodec = codec<TombstoneRow>(
  (r) => [r.key, r.index, r.tree, ...timeField(r)],
  (f) => ({ key: f[0], index: f[1], tree: f[2], ...timeIn(f[3]) }),
);
const lockDelayCodec = codec<LockDelayRow>(
  (r) => [r.key, r.delayNs, r.createIndex],
  (f) => ({ key: f[0], delayNs: f[1], createIndex: f[2] }),
);
const coordinateCodec = codec<CoordinateRow>(
  (r) => [r.node, r.segment, r.vec, r.error, r.adjustment, r.height],
  (f) => ({ node: f[0], segment: f[1], vec: f[2], error: f[3], adjustment: f[4], height: f[5] }),
);
const settingCodec = codec<SettingRow>(
  (r) => [r.name, r.value, r.createIndex, r.modifyIndex],
  (f) => ({ name: f[0], value: f[1], createIndex: f[2], modifyIndex: f[3] }),
);
const entryCodec = codec<EntryRow>(
  (r) => [r.kind, r.name, r.value, r.session, r.createIndex, r.modifyIndex],
  (f) => ({ kind: f[0], name: f[1], value: f[2], session: f[3], createIndex: f[4], modifyIndex: f[5] }),
);
const indexCodec = codec<IndexRow>(
  (r) => [r.name, r.index],
  (f) => ({ name: f[0], index: f[1] }),
);

export const ROW_CODECS: { readonly [T in TableName]: RowCodec<Rows[T]> } = {
  nodes: nodeCodec,
  services: serviceCodec,
  checks: checkCodec,
  kv: kvCodec,
  tombstones: tombstoneCodec,
  sessions: sessionCodec,
  lockDelays: lockDelayCodec,
  coordinates: coordinateCodec,
  settings: settingCodec,
  indexes: indexCodec,
  entries: entryCodec,
};
