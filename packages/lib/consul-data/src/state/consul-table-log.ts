import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import type { ParsedObject } from '@tribune/http-api';
import { changesNode, type Command, type RegisterCommand, type TxnOperation } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';
import { ArchiveError } from '../archive/archive-error';
import { indexOf, jsonOf, membersOf, textOf } from './consul-json';
import { FROM_PEERS, kvEntryOf, sessionOf } from './consul-objects';
import { importedInstance, registrationCommand } from './consul-registration';
import { BINARY_KEYS } from './consul-rows';
import { addressed, addressImported, runOnCatalog } from './consul-virtual-log';
import { Rejection, type ReplayStep } from './replay-step';

// For keys, sessions and the catalog, Tribune's commands accept and reject what Consul's requests do.

export function replayRegistration(step: ReplayStep, request: PackedMap): void {
  const object = jsonOf(request) as ParsedObject;
  const command = registrationCommand(object);
  if (!command) {
    const imported = importedInstance(object);
    return imported && addressImported(step, imported.peer, imported.instance);
  }
  const { service, checks, node, ...rest } = command;
  // A node that gets a new name loses its instances, and their addresses are free for this one.
  runOnCatalog(step, { ...rest, node: withKnownSpelling(step, node), checks: [] });
  const known = service && step.tables.services.get(node.node, service.id);
  runOnCatalog(step, {
    type: 'register',
    node: { ...node, node: known?.node ?? node.node },
    skipNodeUpdate: true,
    ...(service && { service: addressed(step, service) }),
    checks: checks.map((check) => onKnownNode(step, check)),
  });
}

const onKnownNode = ({ tables }: ReplayStep, check: RegisterCommand['checks'][number]): typeof check => ({
  ...check,
  node: tables.checks.get(check.node, check.checkId)?.node ?? check.node,
});

/** For Consul, another letter case alone is no change of a node, or of its instances and checks. */
function withKnownSpelling({ tables }: ReplayStep, given: RegisterCommand['node']): RegisterCommand['node'] {
  const node = { ...given, node: tables.nodes.get(given.node)?.node ?? given.node };
  return node.node === given.node || changesNode(tables, { node, skipNodeUpdate: false }) ? given : node;
}

export function replayDeregistration(step: ReplayStep, request: PackedMap): void {
  if (textOf(request, 'PeerName') !== '') return;
  runOnCatalog(step, {
    type: 'deregister',
    node: inDefaultTenant(textOf(request, 'Node')),
    serviceId: inDefaultTenant(textOf(request, 'ServiceID')),
    checkId: inDefaultTenant(textOf(request, 'CheckID')),
  });
}

export function replayKey(step: ReplayStep, request: PackedMap): void {
  const operation = kvOperation(textOf(request, 'Op'), request);
  if (typeof operation === 'string') return step.leaveOut(operation);
  endLockDelay(step, operation);
  step.run({ type: 'kv', operation });
}

/** Consul checks lock delays before a request gets into the log: a lock that is there was allowed. */
function endLockDelay(step: ReplayStep, { verb, key }: KvTxnOperation): void {
  const row = verb === 'lock' ? step.tables.lockDelays.get(key) : undefined;
  if (row) step.run({ type: 'lock-delay-expire', keys: [{ key: row.key, createIndex: row.createIndex }] });
}

export function replaySession(step: ReplayStep, request: PackedMap): void {
  const { createIndex: _created, modifyIndex: _modified, ...session } = sessionOf(request.get('Session') ?? null);
  const isDestroyed = textOf(request, 'Op') === 'destroy';
  step.run(isDestroyed ? { type: 'session-destroy', id: session.id } : { type: 'session-create', session });
}

/** The operations run one by one, because each can take or release a virtual address. */
export function replayTransaction(step: ReplayStep, request: PackedMap): void {
  const given = (request.get('Ops') ?? []) as readonly PackedValue[];
  const operations = given.flatMap((one) => txnOperation(membersOf(one, 'Txn.Ops')) ?? []);
  const leftOut = operations.find((one) => typeof one === 'string');
  if (leftOut !== undefined) return step.leaveOut(leftOut);
  for (const one of operations as readonly TxnOperation[]) {
    try {
      runOnCatalog(step, { type: 'txn', operations: [prepared(step, one)] });
    } catch (error) {
      // When the index of a check-and-set is right, Consul ignores that a node or a check could not be written.
      const isIgnored = (one.kind === 'node' || one.kind === 'check') && one.verb === 'cas';
      if (!isIgnored || !(error instanceof Rejection) || error.message.endsWith('index is stale')) throw error;
    }
  }
}

function prepared(step: ReplayStep, operation: TxnOperation): TxnOperation {
  if (operation.kind === 'kv') endLockDelay(step, operation.operation);
  if (operation.kind === 'node') return { ...operation, node: withKnownSpelling(step, operation.node) };
  if (operation.kind === 'check') return { ...operation, check: onKnownNode(step, operation.check) };
  if (operation.kind !== 'service' || (operation.verb !== 'set' && operation.verb !== 'cas')) return operation;
  const node = step.tables.services.get(operation.node, operation.service.id)?.node ?? operation.node;
  return { ...operation, node, service: addressed(step, operation.service) };
}

type KvOperation = Extract<Command, { type: 'kv' }>['operation'];
type KvTxnOperation = Extract<TxnOperation, { kind: 'kv' }>['operation'];

function kvOperation(verb: string, request: PackedMap): KvOperation | string {
  const entry = kvEntryOf(request.get('DirEnt') ?? null);
  if (!entry) return BINARY_KEYS;
  const { key, value, flags, session, modifyIndex: index } = entry;
  switch (verb) {
    case 'set':
      return { verb, key, value, flags };
    case 'cas':
      return { verb, key, value, flags, index };
    case 'lock':
    case 'unlock':
      return { verb, key, value, flags, session };
    case 'delete':
    case 'delete-tree':
      return { verb, key };
    case 'delete-cas':
      return { verb, key, index };
    default:
      throw new ArchiveError(`KVS.Op is ${JSON.stringify(verb)}`);
  }
}

/** Exactly one of the members is given. Reads are left out where they cannot make the transaction fail. */
function txnOperation(op: PackedMap): TxnOperation | string | undefined {
  for (const [name, given] of op) {
    if (given === null) continue;
    const members = membersOf(given, `Txn.${name}`);
    if (name === 'KV') return kvTxnOperation(members);
    if (name === 'Session') return { kind: 'session', verb: 'delete', id: sessionIdOf(members) };
    if (name === 'Node' || name === 'Service' || name === 'Check') return catalogOperation(name, members);
    return `${name} in transactions`;
  }
  return undefined;
}

const sessionIdOf = (members: PackedMap): string => textOf(membersOf(members.get('Session'), 'Txn.Session'), 'ID');

const KV_READS: ReadonlySet<string> = new Set(['get', 'get-or-empty', 'get-tree', 'check-not-exists']);

function kvTxnOperation(members: PackedMap): TxnOperation | string {
  const verb = textOf(members, 'Verb');
  const entry = membersOf(members.get('DirEnt'), 'Txn.KV');
  const key = textOf(entry, 'Key');
  if (KV_READS.has(verb)) return { kind: 'kv', operation: { verb, key } as KvTxnOperation };
  if (verb === 'check-index')
    return { kind: 'kv', operation: { verb, key: inDefaultTenant(key), index: indexOf(entry, 'ModifyIndex') } };
  if (verb === 'check-session')
    return { kind: 'kv', operation: { verb, key: inDefaultTenant(key), session: textOf(entry, 'Session') } };
  const operation = kvOperation(verb, members);
  return typeof operation === 'string' ? operation : { kind: 'kv', operation };
}

type CatalogVerb = Extract<TxnOperation, { kind: 'node' }>['verb'];

function catalogOperation(kind: 'Node' | 'Service' | 'Check', members: PackedMap): TxnOperation | string {
  const verb = textOf(members, 'Verb') as CatalogVerb;
  const given = membersOf(members.get(kind), `Txn.${kind}`);
  const object = jsonOf(given) as ParsedObject;
  const index = indexOf(given, 'ModifyIndex');
  if (kind === 'Node') {
    const command = registrationCommand({ ...object, NodeMeta: object['Meta'] ?? null });
    return command ? { kind: 'node', verb, node: command.node, index } : FROM_PEERS;
  }
  const node = kind === 'Service' ? textOf(members, 'Node') : textOf(given, 'Node');
  const command = registrationCommand({ Node: node, [kind]: object });
  if (!command) return FROM_PEERS;
  if (command.service)
    return {
      kind: 'service',
      verb,
      node: inDefaultTenant(node),
      service: { ...command.service, node: inDefaultTenant(node) },
      index,
    };
  return { kind: 'check', verb, check: command.checks[0]!, index };
}
