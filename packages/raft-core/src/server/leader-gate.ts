import type { RaftNode } from '../node/raft-node';

type Node = Pick<RaftNode, 'isLeader' | 'isEstablished' | 'readIndex' | 'on'>;

/**
 * Says when this server may decide as the leader. A server that was just elected must not: its tables can lack entries of earlier
 * terms, and after a restart they are those with which it stopped.
 */
export class LeaderGate {
  private isClosed = false;
  private change: { readonly happened: Promise<void>; readonly tell: () => void } | undefined;

  constructor(private readonly node: Node) {
    node.on(() => this.wake());
  }

  /** Whether this server leads and has applied everything that was committed before its term. */
  get isOpen(): boolean {
    return !this.isClosed && this.node.isEstablished;
  }

  /** While a new leader applies the earlier terms, this resolves when it is worth asking again. Undefined on other servers. */
  opening(): Promise<void> | undefined {
    if (this.isClosed || !this.node.isLeader) return undefined;
    if (!this.change) {
      let tell!: () => void;
      const happened = new Promise<void>((resolve) => (tell = resolve));
      this.change = { happened, tell };
    }
    return this.change.happened;
  }

  /** Waits until the gate is open. False if this server does not lead. */
  async pass(): Promise<boolean> {
    while (!this.isOpen) {
      const opening = this.opening();
      if (!opening) return false;
      await opening;
    }
    return true;
  }

  /** Whether a quorum still follows this leader. */
  async confirm(): Promise<boolean> {
    return (await this.node.readIndex()).kind === 'confirmed';
  }

  /** This server is stopping, and decides nothing any more. */
  close(): void {
    this.isClosed = true;
    this.wake();
  }

  private wake(): void {
    this.change?.tell();
    this.change = undefined;
  }
}
