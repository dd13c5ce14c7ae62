/** The checks that a write passes before it enters the log, in their order. */
import { ACL_KINDS, BATCH_KINDS, entryKind, INVITATION, LEVEL_MARKS, NAMESPACE, PARTITION } from '@tribune/model';
import { quoteGo } from '@tribune/http-api';
import {
  adds,
  isKnownCommand,
  RESTORE_BELOW_LEVEL,
  type EntryCommand,
  type EntrySetCommand,
  type ReadTables,
  type RestoreCommand,
  type View,
} from '@tribune/state-store';
import { COMMAND_BYTES_MAX } from '@tribune/protocol';
import type { ClusterLevel } from '../cluster-level';
import type { KeyRulesCheck } from '../key-rules/key-rules';
import type { LeaderGate } from '../leader-gate';
import type { RequestAccess } from '../request-access';
import type { ServerLimits } from '../server-limits';
import { largeCommandRefusal } from './command-size';
import { batchRefusal, sealsBefore } from './directory-records';
import type { FairShare } from './fair-share';
import { loopbackCheckRefusal } from './loopback-checks';
import type { MemoryGuard } from './memory-guard';
import { serverAddressRefusal } from './server-addresses';
import { checkedProposal } from './proposal-check';
import type { ReleasedLeases } from './released-leases';
import { tagCopiesRefusal } from './tag-copies';
import type { TenantAdmission } from './tenancy/tenant-admission';
import { largeResultsRefusal } from './txn-results';
import { refused, type Finding, type Verdict, type Write } from './write';
import { freezeRefusal } from './write-freeze';
import type { WriteOrder } from './write-order';

export interface CheckParts {
  readonly view: View;
  readonly limits: Pick<ServerLimits, 'refusalOfWrite'>;
  readonly access: RequestAccess;
  readonly level: Pick<ClusterLevel, 'raising' | 'isTooLowForRestore'>;
  readonly leader: LeaderGate;
  readonly shares: Pick<FairShare, 'findingOn' | 'leave'>;
  readonly order: WriteOrder;
  readonly released: ReleasedLeases;
  readonly keyRules: KeyRulesCheck;
  readonly tenants: TenantAdmission;
  readonly memory: Pick<MemoryGuard, 'isFull' | 'isFullForRestore' | 'hasRoomForBackup' | 'enter' | 'leave'>;
  /** Admits an entry that the leader must store before it can admit a write. */
  readonly admitOwn: (entry: EntryCommand) => Promise<Verdict>;
  /** Whether this server advertises a loopback address. @default false */
  readonly isOnOneMachine?: boolean;
}

type Check = (write: Write, parts: CheckParts) => Finding;

/** Every server that a write passes runs the checks before `leader`. Those after it read tables that only the leader can trust. */
export const CHECKS: readonly Check[] = [
  sender,
  rate,
  foreignToken,
  knownKind,
  size,
  memory,
  leader,
  level,
  share,
  access,
  freeze,
  backupSize,
  ownBackup,
  loopback,
  serverAddress,
  tagCopies,
  newRule,
  order,
  keyRules,
  results,
  releasedLease,
  records,
  tenants,
];

const MEMORY_FULL = refused(
  'the memory of the server is nearly full: delete something, or give all servers more memory and restart them',
  true,
);
const RESTORE_TOO_LARGE = refused(
  'it does not fit into the memory of the servers beside their present data, which stays as it is: restore it into empty servers, or give all servers more memory',
  false,
);
export const TOO_MANY = refused('too many pending writes', true);

/** Other processes can send anything, and only some commands are for them. */
function sender(write: Write, { access }: CheckParts): Finding {
  const { source } = write;
  if (!write.isNew || source === 'leader' || source === 'process') return undefined;
  let proposal = checkedProposal(write.bytes, write.by.origin, source);
  if ('problem' in proposal && write.mayBeComponent && access.isOfServers(write.by.token ?? ''))
    proposal = checkedProposal(write.bytes, write.by.origin, 'server');
  if ('problem' in proposal) return refused(proposal.problem, false);
  write.command = proposal.command;
  return undefined;
}

const entersHere = ({ isNew, source }: Write): boolean => isNew && (source === 'process' || source === 'client');

/** The rate limits count a write at the first server that it reaches. */
function rate(write: Write, { limits }: CheckParts): Finding {
  const reason = entersHere(write) ? limits.refusalOfWrite(write) : undefined;
  return reason === undefined ? undefined : refused(reason, true);
}

/** A secondary datacenter fetches a global token from the primary one at its first use. */
function foreignToken(write: Write, parts: CheckParts): Finding {
  return entersHere(write) ? parts.access.lookUp(write.by.token ?? '') : undefined;
}

/** Without a row in the table of kinds, nothing would know who may read the entry. */
function knownKind(write: Write, parts: CheckParts): Finding {
  const { kind } = write;
  if (kind === 'batch') return foreignKindIn(write, parts);
  if (isKnownCommand(kind) || entryKind(kind) || write.command.type !== 'entry-set') return undefined;
  return refused(`invalid command: unknown kind of entry ${quoteGo(kind)}`, false);
}

/** A server stores the use of an invitation together with the token of the machine that joins. */
const CLAIM_KINDS: readonly string[] = [INVITATION, ACL_KINDS.token];

function foreignKindIn({ batchEntries, by }: Write, { access }: CheckParts): Finding {
  const isClaim = (kind: string): boolean =>
    CLAIM_KINDS.includes(kind) && access.isEnabled && access.isOfServers(by.token ?? '');
  const foreign = batchEntries.find(({ kind }) => !BATCH_KINDS.includes(kind) && !isClaim(kind));
  return foreign && refused(`invalid command: a batch cannot write ${quoteGo(foreign.kind)} entries`, false);
}

function size(write: Write): Finding {
  return write.bytes.length <= COMMAND_BYTES_MAX ? undefined : largeCommandRefusal(write);
}

function memory(write: Write, { view: { tables }, memory: guard }: CheckParts): Finding {
  const grows = (): boolean => adds(tables, write.command);
  if (write.kind === 'restore-chunk') {
    if (guard.isFullForRestore) return RESTORE_TOO_LARGE;
  } else if (
    guard.isFull &&
    !keepsClusterWorking(write, tables) &&
    grows() &&
    (!write.shortenOutputs(tables) || grows())
  )
    return MEMORY_FULL;
  return write.source === 'leader' || guard.enter(write) ? undefined : TOO_MANY;
}

/** The servers still renew their authority, and operators still limit or delete a tenant, although that makes its entry longer. */
function keepsClusterWorking(write: Write, { entries }: ReadTables): boolean {
  const { kind, source } = write;
  if (raisesLevel(write)) return true;
  if (kind === NAMESPACE || kind === PARTITION)
    return entries.get(kind, (write.command as EntrySetCommand).name) !== undefined;
  const writers = entryKind(kind)?.writtenBy;
  return writers !== undefined && (source === 'leader' || writers !== 'clients');
}

function leader(_write: Write, parts: CheckParts): Finding {
  return parts.leader.isOpen ? undefined : (parts.leader.opening() ?? 'forward');
}

/** Stored data of a lower level is migrated before anything else is written. */
function level(write: Write, parts: CheckParts): Finding {
  return raisesLevel(write) ? undefined : parts.level.raising();
}

const raisesLevel = ({ source, kind }: Write): boolean =>
  source === 'leader' &&
  (kind === 'cluster-level' || kind === 'setting' || LEVEL_MARKS.some((mark) => mark.kind === kind));

function share(write: Write, parts: CheckParts): Finding {
  return parts.shares.findingOn(write);
}

function access(write: Write, parts: CheckParts): Finding {
  return write.source === 'leader' ? undefined : confirmed(parts.access.refusalOf(write), parts);
}

function freeze(write: Write, parts: CheckParts): Finding {
  return confirmed(freezeRefusal(write, parts.view.tables), parts);
}

/** It follows `access`, because it can collect the garbage, which stops the server for a moment. */
function backupSize(write: Write, parts: CheckParts): Finding {
  if (write.kind !== 'restore-begin') return undefined;
  const { needs } = write.command as Extract<RestoreCommand, { type: 'restore-begin' }>;
  return needs && !parts.memory.hasRoomForBackup(needs) ? confirmed(RESTORE_TOO_LARGE, parts) : undefined;
}

function serverAddress(write: Write, parts: CheckParts): Finding {
  return confirmed(serverAddressRefusal(write, parts.view.tables), parts);
}

/** The agent that has read the file asks for the level, too, but it can be of an older version. */
function ownBackup({ kind }: Write, parts: CheckParts): Finding {
  const isRefused = kind === 'restore-commit' && parts.level.isTooLowForRestore;
  return isRefused ? confirmed(refused(RESTORE_BELOW_LEVEL, false), parts) : undefined;
}

function loopback(write: Write, parts: CheckParts): Finding {
  return parts.isOnOneMachine ? confirmed(loopbackCheckRefusal(write, parts.view.tables), parts) : undefined;
}

function tagCopies(write: Write, parts: CheckParts): Finding {
  return write.source === 'leader' ? undefined : confirmed(tagCopiesRefusal(write, parts.view.tables), parts);
}

/** A rule is checked before it takes its place in the order, where it makes other writes wait. */
function newRule(write: Write, parts: CheckParts): Finding {
  return parts.keyRules.refusalOfRule(write);
}

function order(write: Write, parts: CheckParts): Finding {
  return parts.order.turnOf(write);
}

function keyRules(write: Write, parts: CheckParts): Finding {
  return confirmed(parts.keyRules.refusalOf(write), parts);
}

function results(write: Write, parts: CheckParts): Finding {
  return confirmed(largeResultsRefusal(write, parts.view.tables, parts.access), parts);
}

function releasedLease(write: Write, parts: CheckParts): Finding {
  return parts.released.findingOn(write);
}

/** It follows `order`, because a restore can bring back a state without seals. */
function records(write: Write, parts: CheckParts): Finding {
  const { tables } = parts.view;
  if (write.kind === 'batch') return batchRefusal(write);
  const seals = sealsBefore(write, tables);
  return seals.length === 0 ? undefined : afterStoring(seals, parts);
}

/** The waiting write is not in the log, so it can go to the next leader even if the outcome of these entries is unknown. */
async function afterStoring(entries: readonly EntryCommand[], { admitOwn }: CheckParts): Promise<Verdict | void> {
  for (const verdict of await Promise.all(entries.map(admitOwn))) {
    if (typeof verdict === 'string' || verdict.kind === 'refused') return verdict;
    if (verdict.kind !== 'applied') return 'forward';
  }
}

/** This check must be the last, because it counts the writes that pass it as being in the log. */
function tenants(write: Write, parts: CheckParts): Finding {
  return confirmed(parts.tenants.findingOn(write, parts.access.isEnabled), parts);
}

/** A leader that was replaced without knowing it has old tables. The log stops what it allows; a quorum must confirm what it refuses. */
function confirmed(finding: Finding, parts: CheckParts): Finding {
  if (finding === undefined || finding instanceof Promise) return finding;
  return parts.leader.confirm().then((leads) => (leads ? finding : 'forward'));
}
