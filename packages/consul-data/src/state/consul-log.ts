import { AccessorIndex } from '@tribune/acl';
import type { ParsedObject } from '@tribune/http-api';
import { PREPARED_QUERY } from '@tribune/model';
import {
  encodeCommand,
  type Command,
  type ReadTables,
  type StateMachine,
  type TxnOperation,
} from '@tribune/state-store';
import { ArchiveError } from '../archive/archive-error';
import { unpackFirst } from '../archive/unpack';
import type { PackedMap, PackedValue } from '@tribune/platform/msgpack';
import { inDefaultTenant, type StoredName } from '@tribune/tenancy';
import { aclCommands, isAclRequest } from './consul-acl-log';
import { certificateCommands } from './consul-certificates';
import { configEntryRequestOf, type ConfigEntryRequest } from './consul-config-entry';
import { featureGatesCommand } from './consul-feature-gates';
import { intentionCommand } from './consul-intentions';
import { indexOf, jsonOf, membersOf, objectOf, textOf } from './consul-json';
import { autopilotOf, coordinatesOf, FROM_PEERS, kvEntryOf, queryOf, sessionOf } from './consul-objects';
import { isPeeringRequest, peeringCommands } from './consul-peerings';
import { registrationCommand } from './consul-registration';
import { BINARY_KEYS, countUnsupported, RECORD, unsupportedName } from './consul-rows';
import { isOfOtherTenant, OTHER_TENANTS } from './consul-tenants';
import { isVirtualRequest, virtualCommands } from './consul-virtual-log';

/** A request in Consul's log. */
export interface ConsulRequest {
  readonly index: number;
  readonly type: number;
  /** MessagePack for all types that have a place here, but Protobuf for peerings. */
  readonly content: Buffer;
}

const READABLE: ReadonlySet<number> = new Set(Object.values(RECORD));

/** Applies Consul's log to a state that was read from its snapshot. */
export class ConsulReplay {
  /** Ends the replay, for a state machine that is used further. */
  readonly close: () => void;

  constructor(
    private readonly machine: StateMachine,
    private readonly unsupported: Map<string, number>,
  ) {
    // Requests name tokens by accessor, and each login writes one.
    const accessors = new AccessorIndex(machine.view);
    this.close = machine.view.follow((_revision, deltas) => accessors.apply(deltas), ['entries']);
  }

  apply({ index, type, content }: ConsulRequest): void {
    const commands: Command[] = [];
    for (const command of this.commandsOf(type, content)) {
      if (typeof command === 'string') countUnsupported(this.unsupported, command);
      else if (command) commands.push(command);
    }
    if (commands.length === 0) return this.machine.skipTo(index);
    for (const command of commands) this.endLockDelays(index, command);
    this.machine.applyAll(index, commands.map(encodeCommand));
  }

  private commandsOf(type: number, content: Buffer): readonly (Command | string | undefined)[] {
    const { tables } = this.machine.view;
    let unpacked: PackedValue | undefined;
    const value = (): PackedValue => (unpacked ??= unpackFirst(content, 1)[0]!);
    if ((READABLE.has(type) || isAclRequest(type)) && isOfOtherTenant(value())) return [OTHER_TENANTS];
    if (isAclRequest(type)) return aclCommands(type, value(), tables);
    if (isPeeringRequest(type)) return peeringCommands(type, content, tables);
    if (isVirtualRequest(type)) return virtualCommands(type, value(), tables);
    if (type === RECORD.certificates) return certificateCommands(value(), tables);
    if (type === RECORD.featureGates) return [featureGatesCommand(value(), tables)];
    if (type === RECORD.intention) return [intentionCommand(membersOf(value(), 'Intention'), tables)];
    const command = READABLE.has(type) ? commandOf(type, value()) : unsupportedName(type);
    return type === RECORD.configEntry && typeof command === 'object' ? inAnyCase(command, tables) : [command];
  }

  /**
   * Consul checks lock delays before a request gets into the log: a lock that is there was allowed. The index between two entries
   * is never stored in a row.
   */
  private endLockDelays(index: number, command: Command): void {
    const { lockDelays } = this.machine.view.tables;
    const rows = lockedKeys(command).flatMap((key) => lockDelays.get(key) ?? []);
    if (rows.length === 0) return;
    const keys = rows.map(({ key, createIndex }) => ({ key, createIndex }));
    this.machine.apply(index - 0.5, encodeCommand({ type: 'lock-delay-expire', keys }));
  }
}

function lockedKeys(command: Command): readonly StoredName[] {
  const operations =
    command.type === 'txn' ? command.operations : command.type === 'kv' ? [{ kind: 'kv' as const, ...command }] : [];
  return operations.flatMap((one) => (one.kind === 'kv' && one.operation.verb === 'lock' ? one.operation.key : []));
}

/** What does here what the request did there. A text names an object that has no place here; undefined: there is nothing to do. */
function commandOf(type: number, value: PackedValue): Command | string | undefined {
  switch (type) {
    case RECORD.register:
      return registrationCommand(objectOf(value, 'Register')) ?? FROM_PEERS;
    case RECORD.deregister:
      return deregistration(membersOf(value, 'Deregister'));
    case RECORD.kv: {
      const request = membersOf(value, 'KVS');
      const operation = kvOperation(textOf(request, 'Op'), request);
      return typeof operation === 'string' ? operation : { type: 'kv', operation };
    }
    case RECORD.session:
      return sessionCommand(membersOf(value, 'Session'));
    case RECORD.tombstone:
      return { type: 'tombstone-reap', throughIndex: indexOf(membersOf(value, 'Tombstone'), 'ReapIndex') };
    case RECORD.coordinates:
      return { type: 'coordinate-update', updates: coordinatesOf(value) };
    case RECORD.preparedQuery:
      return queryCommand(membersOf(value, 'PreparedQuery'));
    case RECORD.txn:
      return txnCommand(membersOf(value, 'Txn'));
    case RECORD.autopilot:
      return autopilotCommand(membersOf(value, 'Autopilot'));
    case RECORD.configEntry:
      return configEntryCommand(configEntryRequestOf(value));
    default:
      return unsupportedName(type);
  }
}

function deregistration(request: PackedMap): Command | string {
  if (textOf(request, 'PeerName') !== '') return FROM_PEERS;
  return {
    type: 'deregister',
    node: inDefaultTenant(textOf(request, 'Node')),
    serviceId: inDefaultTenant(textOf(request, 'ServiceID')),
    checkId: inDefaultTenant(textOf(request, 'CheckID')),
  };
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

function sessionCommand(request: PackedMap): Command {
  const { createIndex: _created, modifyIndex: _modified, ...session } = sessionOf(request.get('Session') ?? null);
  return textOf(request, 'Op') === 'destroy'
    ? { type: 'session-destroy', id: session.id }
    : { type: 'session-create', session };
}

function queryCommand(request: PackedMap): Command {
  const { name, value, session } = queryOf(request.get('Query') ?? null);
  return textOf(request, 'Op') === 'delete'
    ? { type: 'entry-delete', kind: PREPARED_QUERY, name }
    : { type: 'entry-set', kind: PREPARED_QUERY, name, value, session };
}

function autopilotCommand(request: PackedMap): Command {
  const { name, value, modifyIndex } = autopilotOf(request.get('Config') ?? null);
  return { type: 'setting', name, value, cas: request.get('CAS') === true ? modifyIndex : undefined };
}

function configEntryCommand(request: ConfigEntryRequest | string): Command | string {
  if (typeof request === 'string') return request;
  const { kind, name, value, modifyIndex } = request.row;
  const cas = request.operation.endsWith('cas') ? modifyIndex : undefined;
  return request.operation.startsWith('delete')
    ? { type: 'entry-delete', kind, name, cas }
    : { type: 'entry-set', kind, name, value, cas };
}

/** Names of configuration entries have no letter case there: a new spelling takes the place of the former one. */
function inAnyCase(command: Command, { entries }: ReadTables): readonly Command[] {
  if (command.type !== 'entry-set' && command.type !== 'entry-delete') return [command];
  const former = entries.named(command.kind, command.name);
  if (!former || former.name === command.name) return [command];
  if (command.cas !== undefined && command.cas !== former.modifyIndex) return [];
  const removal = { type: 'entry-delete', kind: former.kind, name: former.name } as const;
  return command.type === 'entry-delete' ? [removal] : [removal, { ...command, cas: undefined }];
}

function txnCommand(request: PackedMap): Command | string {
  const operations: TxnOperation[] = [];
  for (const one of (request.get('Ops') ?? []) as readonly PackedValue[]) {
    const operation = txnOperation(membersOf(one, 'Txn.Ops'));
    if (typeof operation === 'string') return operation;
    if (operation) operations.push(operation);
  }
  return { type: 'txn', operations };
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
