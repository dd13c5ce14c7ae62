import { DEFAULT_VIRTUAL_NETWORK, VIRTUAL_NETWORK } from '@tribune/model';
import type { DutyCollaborators } from './duty';
import { RetriedDuty } from './retried-duty';

/** Virtual addresses are from the network that the leader is configured with, also when that has changed. */
export class KeepVirtualNetwork extends RetriedDuty {
  readonly name = 'keep-virtual-network';

  constructor(
    private readonly network: string,
    duty: DutyCollaborators,
  ) {
    super(duty);
  }

  protected async attempt(): Promise<string | undefined> {
    const { view, propose } = this.duty;
    const { kind, name } = VIRTUAL_NETWORK;
    const value = JSON.stringify(this.network);
    const current = view.tables.entries.get(kind, name)?.value ?? JSON.stringify(DEFAULT_VIRTUAL_NETWORK);
    if (current === value) return undefined;
    const result = await propose({ type: 'entry-set', kind, name, value }, 'from the configuration of the leader');
    return result.kind === 'applied' ? undefined : result.reason;
  }
}
