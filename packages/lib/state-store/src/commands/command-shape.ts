import type { TableName } from '../view/delta';
import type { Command, RestoreCommand } from './command';
import {
  bytes,
  flag,
  index,
  jsonObject,
  listOf,
  mapOf,
  nullable,
  number,
  oneOf,
  optional,
  record,
  tagged,
  text,
  unsigned64,
  type Shape,
} from './shape';

/**
 * The fields of each command. Other processes can propose anything; a command with a missing field must be an error on
 * every server, not a crash that repeats at every restart.
 */
const locality = optional(nullable(record({ region: text, zone: text })));

const nodeFields = {
  id: text,
  node: text,
  address: text,
  datacenter: text,
  taggedAddresses: nullable(mapOf(text)),
  meta: nullable(mapOf(text)),
  locality,
};
const node = record(nodeFields);

const serviceFields = {
  id: text,
  service: text,
  kind: text,
  tags: nullable(listOf(text)),
  address: text,
  port: number,
  ports: optional(nullable(listOf(record({ name: text, port: number, isDefault: flag })))),
  socketPath: optional(text),
  taggedAddresses: nullable(mapOf(record({ address: text, port: number }))),
  meta: nullable(mapOf(text)),
  weights: record({ passing: number, warning: number }),
  enableTagOverride: flag,
  proxy: nullable(jsonObject),
  connectNative: flag,
  locality,
  lease: optional(record({ id: text, ttlMs: index, addressFromConnection: optional(flag), isEnding: optional(flag) })),
};

const checkFields = {
  node: text,
  checkId: text,
  name: text,
  status: text,
  notes: text,
  output: text,
  serviceId: text,
  serviceName: text,
  serviceTags: nullable(listOf(text)),
  type: text,
  interval: optional(text),
  timeout: optional(text),
  exposedPort: optional(number),
  definition: jsonObject,
};
const check = record(checkFields);

const sessionFields = {
  id: text,
  name: text,
  node: text,
  lockDelayNs: number,
  behavior: text,
  ttl: text,
  nodeChecks: nullable(listOf(text)),
  serviceChecks: nullable(listOf(record({ id: text, namespace: text }))),
  tenant: optional(record({ partition: text, namespace: text })),
};

const coordinate = record({
  node: text,
  segment: text,
  vec: listOf(number),
  error: number,
  adjustment: number,
  height: number,
});

const changedMs = optional(index);

const kvWrites = {
  set: record({ key: text, value: bytes, flags: unsigned64 }),
  cas: record({ key: text, value: bytes, flags: unsigned64, index, changedMs }),
  lock: record({ key: text, value: bytes, flags: unsigned64, session: text }),
  unlock: record({ key: text, value: bytes, flags: unsigned64, session: text }),
  delete: record({ key: text }),
  'delete-cas': record({ key: text, index, changedMs }),
  'delete-tree': record({ key: text }),
};

const kvReads = {
  get: record({ key: text }),
  'get-or-empty': record({ key: text }),
  'get-tree': record({ key: text }),
  'check-not-exists': record({ key: text }),
  'check-index': record({ key: text, index }),
  'check-session': record({ key: text, session: text }),
};

const catalogVerb = oneOf('get', 'set', 'cas', 'delete', 'delete-cas');

const operation = tagged('kind', {
  kv: record({ operation: tagged('verb', { ...kvWrites, ...kvReads }) }),
  node: record({ verb: catalogVerb, node, index, lasts: optional(flag), heals: optional(flag) }),
  service: record({
    verb: catalogVerb,
    node: text,
    service: record(serviceFields),
    index,
    lasts: optional(flag),
    heals: optional(flag),
  }),
  check: record({ verb: catalogVerb, check, index }),
  session: record({ verb: oneOf('delete'), id: text }),
});

const unchanged = record({ kinds: listOf(text), since: index });
const entryFields = { kind: text, name: text, cas: optional(index), unchanged: optional(unchanged) };
const entryCommands = {
  'entry-set': record({ ...entryFields, value: text, session: optional(text) }),
  'entry-delete': record(entryFields),
};

const batchOperation = record({
  kind: oneOf('kv'),
  operation: tagged('verb', { cas: kvWrites.cas, delete: kvWrites.delete, 'check-index': kvReads['check-index'] }),
});

const COMMANDS: { readonly [T in Command['type']]: Shape } = {
  register: record({
    node,
    skipNodeUpdate: flag,
    service: optional(record(serviceFields)),
    heldBy: optional(text),
    checks: listOf(check),
  }),
  deregister: record({
    node: text,
    serviceId: optional(text),
    checkId: optional(text),
    lasts: optional(flag),
    heals: optional(flag),
  }),
  'lease-end': record({
    leases: listOf(record({ instance: text, lease: text })),
    drainMs: optional(index),
    isExpired: optional(flag),
  }),
  override: record({
    node: text,
    serviceId: optional(text),
    maintenance: optional(nullable(flag)),
    drain: optional(nullable(flag)),
    drainUntilMs: optional(nullable(index)),
    weight: optional(nullable(index)),
    reason: optional(nullable(text)),
    removed: optional(flag),
    cas: optional(index),
  }),
  kv: record({ operation: tagged('verb', kvWrites) }),
  txn: record({ operations: listOf(operation) }),
  'session-create': record({ session: record(sessionFields) }),
  'session-destroy': record({ id: text }),
  'lock-delay-expire': record({ keys: listOf(record({ key: text, createIndex: index })) }),
  'tombstone-reap': record({ throughIndex: index, keepsIndexes: optional(flag) }),
  'coordinate-update': record({ updates: listOf(coordinate) }),
  setting: record({ name: text, value: text, cas: optional(index) }),
  ...entryCommands,
  batch: record({ unchanged, operations: listOf(batchOperation), entries: listOf(tagged('type', entryCommands)) }),
  audit: record({
    previous: optional(record({ index, tables: mapOf(text) })),
    report: optional(record({ server: text, format: index, index, tables: mapOf(text) })),
  }),
  'cluster-level': record({ level: index }),
  'restore-begin': record({
    id: text,
    index: optional(index),
    needs: optional(record({ heapBytes: index, bufferBytes: index })),
  }),
  'restore-chunk': record({ id: text, sequence: index, rows: bytes, checksum: optional(index) }),
  'restore-commit': record({ id: text, chunks: index, restoresAcls: optional(flag) }),
  'restore-abort': record({ id: text }),
};

const indexes = { createIndex: index, modifyIndex: index };

/** The rows of a restored backup: they are input like commands. */
export const ROWS: { readonly [T in TableName]: Shape } = {
  nodes: record({ ...nodeFields, ...indexes }),
  services: record({ ...serviceFields, node: text, ...indexes }),
  checks: record({ ...checkFields, ...indexes }),
  kv: record({ key: text, value: bytes, flags: unsigned64, lockIndex: index, session: text, ...indexes, changedMs }),
  tombstones: record({ key: text, index, tree: flag, changedMs }),
  sessions: record({ ...sessionFields, ...indexes }),
  lockDelays: record({ key: text, delayNs: number, createIndex: index }),
  coordinates: coordinate,
  settings: record({ name: text, value: text, ...indexes }),
  entries: record({ kind: text, name: text, value: text, session: text, ...indexes }),
  indexes: record({ name: text, index }),
};

export const COMMAND_TYPES = Object.keys(COMMANDS) as readonly Command['type'][];

export function isKnownCommand(type: unknown): type is Command['type'] {
  return typeof type === 'string' && Object.hasOwn(COMMANDS, type);
}

/** Why a known command is invalid; undefined when it can be applied. */
export function problemOf(command: Command): string | undefined {
  return COMMANDS[command.type](command, command.type);
}

export function isRestoreCommand(command: Command): command is RestoreCommand {
  const type: unknown = command?.type;
  return typeof type === 'string' && type.startsWith('restore-') && isKnownCommand(type);
}
