import { isDeepStrictEqual } from 'node:util';
import type { PieceName } from '@tribune/config';
import { Changes, every, type Timer } from '@tribune/platform';
import { REPORT_INTERVAL_MS } from '@tribune/protocol/node';
import type { OwningAgent } from '../channel/owning-agent';
import type { Neighbours } from '../channel/process-calls';
import { InlineComponent, type Component } from '../components/component';
import { LocalNode, type LocalAgent } from './local-node';

/** The node as a worker sees it whose parent is one of several programs. The worker calls the same neighbours as its parent. */
export class WorkerNode extends LocalNode {
  private readonly changes = new Changes();
  private neighbours: Neighbours | undefined;
  private timer: Timer | undefined;

  constructor(
    agent: LocalAgent,
    private readonly parent: OwningAgent,
  ) {
    super(agent);
  }

  override steps(): readonly Component[] {
    const start = (): Promise<void> => {
      this.timer = every(this.agent.ports.clock, REPORT_INTERVAL_MS, () => void this.report());
      return this.report();
    };
    return [new InlineComponent('routes', () => ({ start, stop: async () => this.timer?.cancel() }))];
  }

  override addressesOf(name: PieceName): readonly string[] {
    return this.neighbours?.addresses[name] ?? super.addressesOf(name);
  }

  override isOtherServer(address: string): boolean {
    return this.neighbours?.otherServers.includes(address) ?? false;
  }

  override follow(listener: () => void): () => void {
    return this.changes.follow(listener);
  }

  /** A report fails only when the parent has gone, which ends this process, too. */
  private async report(): Promise<void> {
    const before = this.neighbours;
    this.neighbours = await this.parent.neighbours(this.agent.composition().isCutOff()).catch(() => before);
    if (!isDeepStrictEqual(this.neighbours, before)) this.changes.notify();
  }
}
