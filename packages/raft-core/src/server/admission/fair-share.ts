import type { Fairness } from '@tribune/client-limits';
import { ABOVE_SHARE } from '@tribune/protocol';
import type { RaftNode } from '../../node/raft-node';
import { refused, type Finding, type Write } from './write';

/** A waiting write counts as at least this large, so that the waiting ones fill at most half of the proposer's queue. */
const WAITING_BYTES = 4_096;
const REFUSAL = refused(ABOVE_SHARE, true);
const never = (): boolean => false;

/** Shares the leader and its log among clients. */
export class FairShare {
  constructor(
    private readonly fairness: Fairness,
    private readonly log: Pick<RaftNode, 'roomFor'>,
  ) {}

  findingOn(write: Write): Finding {
    return write.source === 'leader' ? undefined : (this.shareOf(write) ?? this.roomFor(write));
  }

  leave(write: Write): void {
    if (write.ticket) this.fairness.end(write.ticket);
    write.ticket = undefined;
  }

  /** A write of this process has had its turn in the pipeline. */
  private shareOf(write: Write): Finding {
    const { source, by, bytes } = write;
    if (write.hasShare || source === 'process') return undefined;
    write.hasShare = true;
    const { fairness } = this;
    const account = fairness.accountOf(by.token ?? '', by.origin, 'write', write.kind);
    if (goesFirst(write)) return void fairness.count(account, bytes.length);
    write.ticket = fairness.tryStart(account, bytes.length);
    if (write.ticket) return undefined;
    const waiter = { bytes: bytes.length, heldBytes: Math.max(WAITING_BYTES, bytes.length), isAbandoned: never };
    return fairness.wait(account, by.token ?? '', waiter).then((ticket) => {
      write.ticket = ticket;
      return ticket ? undefined : REFUSAL;
    });
  }

  private roomFor(write: Write): Finding {
    if (write.hasRoom || goesFirst(write)) return undefined;
    write.hasRoom = true;
    return this.log.roomFor(write.bytes.length)?.then(() => undefined);
  }
}

/** What agents write by themselves, such as the status of checks, has no address. The parts of a restore must keep their order. */
const goesFirst = ({ by, kind }: Write): boolean => by.origin.address === '' || kind.startsWith('restore-');
