import { messageOf, type Logger } from '@tribune/platform';
import { PROXY_REJECTION, rejectionName, type ProxyRejection } from '@tribune/model';
import { ownChange, type StateApi } from '@tribune/protocol';
import { encodeCommand, type Command, type View } from '@tribune/state-store';
import { displayName, type StoredName } from '@tribune/tenancy';
import type { Rejection } from '../delta/rejections';

export interface ReportCollaborators {
  readonly state: Pick<StateApi, 'propose'>;
  /** The token of the servers, as only they write reports. '' without access control. */
  readonly serviceToken: () => string;
  readonly view: View;
  readonly logger: Logger;
}

/** Tells users what one Envoy has rejected: in the log, and in the state, where the API finds it. */
export class RejectionReport {
  private written: string | undefined;
  private wanted: string | undefined;
  private isWriting = false;

  constructor(
    private readonly proxy: Pick<ProxyRejection, 'node' | 'proxy'>,
    private readonly collaborators: ReportCollaborators,
  ) {
    // From an earlier connection.
    this.written = collaborators.view.tables.entries.get(PROXY_REJECTION, rejectionName(proxy))?.value;
    this.wanted = this.written;
  }

  /** Everything that Envoy rejects at the moment. */
  replace(rejected: readonly Rejection[]): void {
    const wanted = rejected.length > 0 ? JSON.stringify({ ...this.proxy, resources: rejected }) : undefined;
    if (wanted === this.wanted) return;
    this.wanted = wanted;
    for (const { kind, name, reason } of rejected)
      this.collaborators.logger.error('Envoy has rejected its configuration', { ...this.shown, kind, name, reason });
    if (!this.isWriting) void this.write();
  }

  private get shown(): Record<'node' | 'proxy', string> {
    return { node: displayName(this.proxy.node), proxy: displayName(this.proxy.proxy) };
  }

  private async write(): Promise<void> {
    this.isWriting = true;
    while (this.written !== this.wanted) {
      const { wanted } = this;
      await this.propose(rejectionName(this.proxy), wanted);
      this.written = wanted;
    }
    for (const name of this.outdated()) await this.propose(name, undefined);
    this.isWriting = false;
  }

  /** Reports about proxies that do not exist any more. */
  private outdated(): readonly StoredName[] {
    const { entries, services } = this.collaborators.view.tables;
    return entries
      .ofKind(PROXY_REJECTION)
      .filter(({ value }) => {
        const { node, proxy } = JSON.parse(value) as ProxyRejection;
        return !services.get(node, proxy);
      })
      .map(({ name }) => name);
  }

  /** The log has it in any case. */
  private async propose(name: StoredName, value: string | undefined): Promise<void> {
    const { state, serviceToken, logger } = this.collaborators;
    const entry = { kind: PROXY_REJECTION, name };
    const command: Command =
      value === undefined ? { type: 'entry-delete', ...entry } : { type: 'entry-set', ...entry, value };
    const origin = ownChange(this.shown.node, 'the answer of Envoy to its configuration');
    const result = await state
      .propose(encodeCommand(command), serviceToken(), origin)
      .catch((error: unknown) => ({ kind: 'unknown', reason: messageOf(error) }) as const);
    if (result.kind !== 'applied') logger.warn('the rejection of a proxy was not stored', { ...this.shown, ...result });
  }
}
