/**
 * Where a program stands with the owner of its node, and whether its copy of the node's state is current.
 *
 *               welcome                 the stream ends
 *    waiting ────────────▶ attached ◀────────────────────▶ detached
 *                                       welcome
 *
 * The components start when the program leaves `waiting`. Every phase can end in `outdated`: the components stop, and a new
 * attachment begins in `waiting`.
 *
 * Invariants: the state is current exactly while the program is attached; the revisions of one stream rise; a program whose
 * components run is never a standby; `outdated` is final.
 */
import { assert, Followed } from '@tribune/platform';
import type { Detachment, NodeState } from '../api/node';

export type AttachmentPhase = 'waiting' | 'attached' | 'detached' | 'outdated';

export class AttachmentState {
  readonly node = new Followed<NodeState>();
  phase: AttachmentPhase = 'waiting';
  /** The owner has told this program to wait for the end of another one. */
  isStandby = false;

  /** @param isSingle whether a node may have only one program with these components */
  constructor(private readonly isSingle: boolean) {}

  /** Whether the components can start, and act for the node. */
  get mayAct(): boolean {
    return this.phase === 'attached';
  }

  welcomed(state: NodeState): void {
    assert(this.phase !== 'attached', 'a stream has one welcome');
    this.isStandby = false;
    this.enter('attached', state);
  }

  received(state: NodeState): void {
    const { current } = this.node;
    assert(current !== undefined, 'only an attached program receives states');
    assert(state.revision > current.revision, 'the revisions of a stream rise');
    this.enter('attached', state);
  }

  ended({ cause }: Detachment): void {
    const isTaken = cause === 'standby' && this.isSingle;
    if (cause === 'superseded' || (isTaken && this.phase !== 'waiting')) return this.outdate();
    this.isStandby ||= isTaken;
    if (this.phase === 'attached') this.enter('detached');
  }

  outdate(): void {
    this.enter('outdated');
  }

  private enter(phase: AttachmentPhase, state?: NodeState): void {
    if (this.phase === 'outdated') return;
    assert((phase === 'attached') === (state !== undefined), 'the state is current exactly while attached');
    assert(!this.isStandby || phase === 'outdated', 'a standby runs no components');
    this.phase = phase;
    if (state) this.node.set(state);
    else this.node.lose();
  }
}
