import { Controller, Inject } from '@nestjs/common';
import type { StateApi } from '@tribune/protocol';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { STATE } from '../../../wiring/tokens';

/** Addresses of the Raft leader and of the peers. Works without a leader. */
@Controller()
export class StatusController {
  constructor(@Inject(STATE) private readonly state: StateApi) {}

  /**
   * `address:port`; an empty string if there is no leader. Kubernetes replaces the next server only when this one names a leader, which
   * is one of Consul's until the last of them is replaced.
   */
  @Serves('GET /v1/status/leader')
  async leader(): Promise<Reply> {
    const { leaderAddress, awaitedAddress = '' } = await this.state.status();
    return json(leaderAddress || awaitedAddress);
  }

  @Serves('GET /v1/status/peers')
  async peers(): Promise<Reply> {
    return json((await this.state.status()).peers);
  }
}
