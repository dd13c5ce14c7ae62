import type { AuditSink, BootstrapReset } from '@tribune/catalog-api';
import { levelTags } from '@tribune/model';
import { messageOf } from '@tribune/platform';
import type { AgentTokenName, ComponentStatus } from '@tribune/protocol';
import { LAYOUT_TAGS, without, type Tags } from '../node/announced-tags';
import { statusesOf } from '../node/component-status';
import { AttachedNode } from '../node/component/attached-node';

const NO_RESET: BootstrapReset = { read: async () => '', remove: async () => undefined };

/** The node of a program with fixed addresses, which does the owner's work itself while it runs alone. */
export class StandaloneNode extends AttachedNode {
  override get isFirstApi(): boolean {
    return this.isAlone ? this.agent.config.pieces.here.includes('catalog-api') : super.isFirstApi;
  }

  override get bootstrapReset(): BootstrapReset {
    const now = (): BootstrapReset => (this.isAlone ? NO_RESET : super.bootstrapReset);
    return { read: () => now().read(), remove: () => now().remove() };
  }

  /** The audit log stays where it was, unless it cannot be written there. */
  override audit(): AuditSink | undefined {
    try {
      return this.auditFiles();
    } catch (error) {
      if (this.isAlone) throw error;
      this.agent.ports.logger.info('the owner writes the audit log', { reason: messageOf(error) });
      return super.audit();
    }
  }

  override components(): readonly ComponentStatus[] {
    return this.isAlone ? statusesOf(this.ownStatus()) : super.components();
  }

  /** An owner that was rolled back would never withdraw what its successor has announced. */
  override tagsOf(current: Tags): Tags {
    if (!this.isAlone) return super.tagsOf(current);
    const tags = without(current, this.state.last ? LAYOUT_TAGS : []);
    if (this.agent.config.mode === 'client') return tags;
    return { ...tags, ...levelTags(Math.min(this.levelMax, this.attachment.standalone.ownerLevel)) };
  }

  override reload(): Promise<readonly string[]> {
    return this.isAlone ? this.agent.reload() : super.reload();
  }

  override leave(): Promise<void> {
    return this.isAlone ? this.agent.leave() : super.leave();
  }

  override setToken(name: AgentTokenName, secret: string): Promise<void> {
    return this.isAlone ? this.agent.setToken(name, secret) : super.setToken(name, secret);
  }

  protected override get keepsOwnState(): boolean {
    return this.isAlone || super.keepsOwnState;
  }

  protected override get isHolder(): boolean {
    return this.isAlone || super.isHolder;
  }

  private get isAlone(): boolean {
    return this.attachment.state.phase === 'alone';
  }
}
