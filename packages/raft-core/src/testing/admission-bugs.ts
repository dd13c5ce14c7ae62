/** Known bugs of admission, to prove that the simulator detects them. They are patched into the classes at run time. */
import { RaftNode } from '../node/raft-node';
import { WriteOrder } from '../server/admission/write-order';
import { LeaderGate } from '../server/leader-gate';
import { getter, method } from './planted-bugs';

const BUGS = {
  /** A new leader judges writes before it has applied the earlier terms. */
  admitsByOldTables: () =>
    getter(RaftNode.prototype, 'isEstablished', function (this: RaftNode) {
      return this.isLeader;
    }),
  /** A write that changes nothing in the applied tables can follow an approved one in the log. */
  ignoresUnappliedWrites: () => method(WriteOrder.prototype, 'turnOf', () => () => undefined),
  /** A leader that was replaced denies tokens that its successor has created. */
  deniesWithoutQuorum: () => method(LeaderGate.prototype, 'confirm', () => async () => true),
} satisfies Record<string, () => () => void>;

export type AdmissionBug = keyof typeof BUGS;
export const ADMISSION_BUGS = Object.keys(BUGS) as AdmissionBug[];

/** Until the returned function is called, every server of this process has the bug. */
export const plantAdmissionBug = (bug: AdmissionBug): (() => void) => BUGS[bug]();
