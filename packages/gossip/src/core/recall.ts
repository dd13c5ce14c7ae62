import { BoundedMap } from '@tribune/platform';
import type { Disseminator } from './disseminator';
import type { MemberRecord } from './member-table';
import type { Prober } from './prober';
import type { SwimContext } from './swim-context';

/** Calls whose answer is recognised; above it the oldest are forgotten. */
const CALLS_MAX = 64;

/**
 * Pings members that are gone, to notice at once that they are there again. The packet says what is believed about the member,
 * so that it refutes. Then both exchange their states, as the member may believe the same about this one.
 */
export class Recall {
  private readonly calls = new BoundedMap<number, MemberRecord>({ sizeMax: CALLS_MAX });

  constructor(
    private readonly context: SwimContext,
    private readonly disseminator: Disseminator,
    private readonly prober: Prober,
  ) {}

  call(member: MemberRecord): void {
    const { name: node, incarnation } = member;
    const seqNo = this.prober.nextSeqNo();
    this.calls.set(seqNo, member);
    // The suspicion first: then the answer already contains the refutation.
    this.disseminator.sendAlone(member, [
      { kind: 'suspect', node, incarnation, from: this.context.config.name },
      { kind: 'ping', seqNo, node, source: this.prober.self() },
    ]);
  }

  /** False when the ack does not belong to a call. */
  acked(seqNo: number): boolean {
    const member = this.calls.get(seqNo);
    if (!member) return false;
    this.calls.delete(seqNo);
    this.context.outbox.pushPull({ to: { host: member.host, port: member.port }, node: member.name });
    return true;
  }
}
