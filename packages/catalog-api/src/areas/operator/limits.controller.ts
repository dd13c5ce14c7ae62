import { Controller, Inject } from '@nestjs/common';
import { toRead, may } from '@tribune/acl';
import { LIMITED_CLIENT_METRIC, LIMITED_METRIC } from '@tribune/client-limits';
import { OtherServers } from '@tribune/forwarding';
import type { Metrics } from '@tribune/platform';
import type { Call } from '../../http/call';
import { json, type Reply } from '../../http/reply';
import { Serves } from '../../http/route';
import { METRICS } from '../../http/tokens';
import { allCounts, clientsIn, countsIn, recentClients, type LimitReport } from './limit-counts';

/** How many requests were above the limits of clients. Each server counts for itself, so all are asked. */
@Controller()
export class LimitsController {
  constructor(
    private readonly others: OtherServers,
    @Inject(METRICS) private readonly metrics: Metrics,
  ) {}

  @Serves('GET /v1/operator/limits')
  async counts({ query, caller }: Call): Promise<Reply> {
    await caller.require(toRead.operator());
    const own = countsIn(await this.metrics.readOne(LIMITED_METRIC));
    const asked = query.has('local') ? [] : await this.others.ask('/v1/operator/limits?local', caller);
    const others = asked as readonly (LimitReport | undefined)[];
    const counts = allCounts([own, ...others]);
    // As in the history, the addresses of clients are only for those who may read access control.
    if (!may((await caller.grant()).authorizer, toRead.acl())) return json(counts);
    const ownClients = clientsIn(await this.metrics.readOne(LIMITED_CLIENT_METRIC));
    return json({ ...counts, Clients: recentClients([...ownClients, ...others.flatMap((one) => one?.Clients ?? [])]) });
  }
}
