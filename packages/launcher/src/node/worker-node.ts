import type { PieceName } from '@tribune/config';
import { every, type Timer } from '@tribune/platform';
import { REPORT_INTERVAL_MS } from '@tribune/protocol/node';
import type { OwningAgent } from '../channel/owning-agent';
import { InlineComponent, type Component } from '../components/component';
import { LocalNode, type LocalAgent } from './local-node';

/** A worker of one of several programs sees its node through that program, and calls the same neighbours. */
export class WorkerNode extends LocalNode {
  private timer: Timer | undefined;

  constructor(
    agent: LocalAgent,
    private readonly parent: OwningAgent,
  ) {
    super(agent);
  }

  override steps(): readonly Component[] {
    const reports = {
      start: async () => void (this.timer = every(this.agent.ports.clock, REPORT_INTERVAL_MS, () => this.report())),
      stop: async () => this.timer?.cancel(),
    };
    return [new InlineComponent('reports', () => reports)];
  }

  override addressesOf(name: PieceName): readonly string[] {
    return this.parent.neighbours.addresses[name] ?? super.addressesOf(name);
  }

  override isOtherServer(address: string): boolean {
    return this.parent.neighbours.otherServers.includes(address);
  }

  override follow(listener: () => void): () => void {
    return this.parent.changes.follow(listener);
  }

  /** A worker that is still loading has no outdated answers, and must not make the others stop. */
  private report(): void {
    this.parent.reportCutOff(this.agent.composition().isOutdated());
  }
}
