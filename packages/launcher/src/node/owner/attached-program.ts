import { isDeepStrictEqual } from 'node:util';
import type {
  ComponentHello,
  ComponentReport,
  ComponentStatus,
  NodeState,
  NodeStream,
  OwnerMessage,
  OwnerWelcome,
} from '@tribune/protocol';
import { reachedAt, statusesOf } from '../component-status';

export type UnnumberedState = Omit<NodeState, 'revision'>;

/** A program that has attached, as its owner sees it. */
export class AttachedProgram {
  private sent: UnnumberedState | undefined;
  private revision = 0;

  constructor(
    readonly hello: ComponentHello,
    public report: ComponentReport,
    readonly host: string,
    readonly stream: NodeStream<OwnerMessage>,
  ) {}

  get isWelcome(): boolean {
    return this.sent !== undefined;
  }

  /** Whether it is a started component of this kind and of this node. */
  runs(kind: string): boolean {
    return this.isWelcome && this.report.hasStarted && !this.hello.isReplica && this.hello.kinds.includes(kind);
  }

  /** Returns a test of whether it has applied every state that was sent until now. */
  catchingUp(): () => boolean {
    const { revision } = this;
    return () => this.report.revision >= revision;
  }

  statuses(): readonly ComponentStatus[] {
    const { kinds, version, level, isReplica } = this.hello;
    const { problem, addresses } = this.report;
    return statusesOf({
      kinds,
      version,
      level,
      isReplica,
      problem,
      addresses: reachedAt(this.host, addresses),
    });
  }

  welcome(welcome: Omit<OwnerWelcome, 'state'>, state: UnnumberedState): void {
    this.stream.send({ welcome: { ...welcome, state: this.numbered(state) } });
  }

  /** Sends the state if it has changed. */
  update(state: UnnumberedState): void {
    if (this.isWelcome && !isDeepStrictEqual(state, this.sent)) this.stream.send({ state: this.numbered(state) });
  }

  private numbered(state: UnnumberedState): NodeState {
    this.sent = state;
    return { ...state, revision: ++this.revision };
  }
}
