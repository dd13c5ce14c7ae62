import { ownChange } from '@tribune/protocol';
import { appliedResult, encodeCommand, type EntryCommand, type Outcome } from '@tribune/state-store';
import type { ProposeOutcome } from '../../node/outcomes';
import type { RaftNode } from '../../node/raft-node';
import type { Stamps } from '../stamps';
import { CHECKS, type CheckParts } from './checks';
import { withKeptResults } from './kept-results';
import { ReleasedLeases } from './released-leases';
import { sealedBatch } from './directory-records';
import { returnedOutcome } from './txn-results';
import { Write, type Finding, type Verdict } from './write';
import { WriteOrder } from './write-order';

export interface AdmissionParts extends Omit<CheckParts, 'order' | 'released' | 'admitOwn'> {
  readonly node: Pick<RaftNode, 'proposeWithCallback'>;
  readonly stamps: Pick<Stamps, 'add'>;
  readonly revisionOf: (logIndex: number) => number;
  /** Whether this server is handing its leadership over. The next leader then accepts what this one refuses. */
  readonly isHandingOver: () => boolean;
  /** `external_checks.node_meta` */
  readonly externalNodeMeta?: Readonly<Record<string, string>> | undefined;
}

/** It is called once. `waitedMs` is the time that the write spent in the log. A rejected promise stands for a defect. */
export type Answer = (verdict: Verdict | Promise<never>, waitedMs: number) => void;

/** The only way into the log. */
export class Admission {
  private readonly parts: AdmissionParts & CheckParts;

  constructor(parts: AdmissionParts) {
    this.parts = {
      ...parts,
      order: new WriteOrder(parts.keyRules.approvals),
      released: new ReleasedLeases(),
      admitOwn: (entry) => this.admitOwn(entry),
    };
  }

  /**
   * A write enters the log in the same step in which it has passed all checks, so that no table can change in between. It takes a
   * callback, because a promise in each layer took a fifth of the time of a write.
   */
  admit(write: Write, answer: Answer): void {
    const finding = this.findingOn(write);
    if (finding instanceof Promise) return void this.admitAfter(finding, write, answer);
    if (finding !== undefined) return this.end(write, answer, finding, 0);
    const { node, stamps, view, externalNodeMeta } = this.parts;
    const bytes =
      write.kind === 'batch' ? sealedBatch(write, view.tables) : withKeptResults(write, view.tables, externalNodeMeta);
    node.proposeWithCallback(stamps.add(bytes, write.by), (outcome, waitedMs) =>
      this.end(write, answer, this.verdictOf(outcome, write), waitedMs),
    );
  }

  private admitOwn(entry: EntryCommand): Promise<Verdict> {
    const write = new Write(encodeCommand(entry), { token: undefined, origin: ownChange('', '') }, 'leader');
    return new Promise((resolve) => this.admit(write, resolve));
  }

  private findingOn(write: Write): Finding {
    let finding: Finding;
    try {
      for (let i = 0; i < CHECKS.length && finding === undefined; i++) finding = CHECKS[i]!(write, this.parts);
    } catch (error) {
      finding = Promise.reject(error as Error);
    }
    write.isNew = false;
    return finding;
  }

  private async admitAfter(waiting: Promise<Verdict | void>, write: Write, answer: Answer): Promise<void> {
    try {
      const verdict = await waiting;
      if (verdict) return this.end(write, answer, verdict, 0);
      // A write that held others back while an earlier check makes it wait could wait for them in turn.
      this.parts.tenants.leave(write);
      this.admit(write, answer);
    } catch (error) {
      this.end(write, answer, Promise.reject(error as Error), 0);
    }
  }

  private end(write: Write, answer: Answer, verdict: Verdict | Promise<never>, waitedMs: number): void {
    this.parts.memory.leave(write);
    this.parts.shares.leave(write);
    this.parts.order.leave(write);
    this.parts.tenants.leave(write);
    answer(verdict, waitedMs);
  }

  private verdictOf(outcome: ProposeOutcome, write: Write): Verdict {
    const { access, isHandingOver, revisionOf } = this.parts;
    switch (outcome.kind) {
      case 'applied':
        return appliedResult(revisionOf(outcome.index), returnedOutcome(outcome.result as Outcome, write, access));
      case 'notLeader':
        return 'forward';
      case 'refused':
        return outcome.retryable && isHandingOver() ? 'forward' : outcome;
      case 'unknown':
        return outcome;
    }
  }
}
