import { messageOf } from '@tribune/platform';
import { decodeCommand, decodeStamp, stampLength, type Command, type StateMachine } from '@tribune/state-store';
import { readable } from '@tribune/tenancy';
import type { Entry, LogIndex } from '../core/message';

/** A write that a recovery discards. It names no value, since values can be secret. */
export interface DiscardedWrite {
  readonly index: LogIndex;
  readonly summary: string;
  /** Milliseconds since the Unix epoch. Entries of early versions have neither time nor author. */
  readonly timeMs?: number;
  readonly author?: string;
}

/** What is lost when a log is cut off. */
export interface Discarded {
  /** The first command after the cut, if it cannot be applied. */
  readonly failing: (DiscardedWrite & { readonly error: string }) | undefined;
  /** The first {@link LISTED_MAX} of the other writes. */
  readonly writes: readonly DiscardedWrite[];
  readonly writeCount: number;
}

const LISTED_MAX = 50;

/** Describes the entries after a cut. The first command is tried on `machine`, which has the state at the cut and is spoiled by that. */
export async function discardedOf(entries: AsyncIterable<Entry>, machine: StateMachine): Promise<Discarded> {
  const writes: DiscardedWrite[] = [];
  let failing: Discarded['failing'];
  let writeCount = 0;
  for await (const entry of entries) {
    if (entry.kind !== 'command') continue;
    const error = failing || writeCount > 0 ? undefined : errorOf(entry, machine);
    if (error !== undefined) failing = { ...writeOf(entry), error };
    // An audit only compares the servers.
    else if (commandOf(entry)?.type !== 'audit' && ++writeCount <= LISTED_MAX) writes.push(writeOf(entry));
  }
  return { failing, writes, writeCount };
}

function errorOf({ index, data }: Entry, machine: StateMachine): string | undefined {
  try {
    machine.apply(machine.revisionOf(index), data);
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}

/** The failing entry may be unreadable in any way. */
function orUndefined<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

const commandOf = ({ data }: Entry): Command | undefined =>
  orUndefined(() => decodeCommand(data.subarray(stampLength(data))));

function writeOf(entry: Entry): DiscardedWrite {
  const summary = orUndefined(() => readable(summaryOf(commandOf(entry)!))) ?? 'unreadable command';
  const stamp = orUndefined(() => decodeStamp(entry.data));
  if (!stamp) return { index: entry.index, summary };
  const { description, accessor, node, address } = stamp.author;
  const author = [description || accessor, address && `from ${address}`, node && `at ${node}`]
    .filter(Boolean)
    .join(' ');
  return { index: entry.index, summary, timeMs: stamp.timeMs, author };
}

function summaryOf(command: Command): string {
  switch (command.type) {
    case 'kv':
      return `kv ${command.operation.verb} ${command.operation.key}`;
    case 'txn':
      return `txn with ${command.operations.length} operations`;
    case 'register':
      return `register ${command.node.node} ${command.service?.id ?? ''}`.trim();
    case 'deregister':
      return `deregister ${command.node} ${command.serviceId ?? command.checkId ?? ''}`.trim();
    // The name of an entry can be a secret.
    case 'entry-set':
    case 'entry-delete':
      return `${command.type} ${command.kind}`;
    default:
      return command.type;
  }
}
