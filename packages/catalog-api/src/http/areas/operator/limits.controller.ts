import { Controller, Inject } from '@nestjs/common';
import { may, tenantOfEntry, tokenOf, tokenWithAccessor, toRead, type Authorizer } from '@tribune/acl';
import { COST_METRICS, LIMITED_CLIENT_METRIC, LIMITED_METRIC } from '@tribune/client-limits';
import { OtherServers } from '@tribune/pipeline/forwarding';
import type { Metrics } from '@tribune/platform';
import type { View } from '@tribune/state-store';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { METRICS, VIEW } from '../../../wiring/tokens';
import { costliest, rowsIn, type TopReport } from './costliest-clients';
import { allCounts, clientsIn, countsIn, recentClients, type LimitedToken, type LimitReport } from './limit-counts';

/** What clients cost, and how many of their requests were above a limit. Each server counts for itself, so all are asked. */
@Controller()
export class LimitsController {
  constructor(
    private readonly others: OtherServers,
    @Inject(METRICS) private readonly metrics: Metrics,
    @Inject(VIEW) private readonly view: View,
  ) {}

  @Serves('GET /v1/operator/limits')
  async counts({ query, caller }: Call): Promise<Reply> {
    await caller.require(toRead.operator());
    const own = countsIn(await this.metrics.readOne(LIMITED_METRIC));
    const asked = query.has('local') ? [] : await this.others.ask('/v1/operator/limits?local', caller);
    const others = asked as readonly (LimitReport | undefined)[];
    const counts = allCounts([own, ...others]);
    // As in the history, the addresses of clients are only for those who may read access control.
    const { authorizer } = await caller.grant();
    if (!may(authorizer, toRead.acl())) return json(counts);
    const ownClients = clientsIn(await this.metrics.readOne(LIMITED_CLIENT_METRIC));
    const Clients = recentClients([...ownClients, ...others.flatMap((one) => one?.Clients ?? [])]).map((one) => ({
      ...one,
      Token: this.tokenNamed(/^token (.+)/.exec(one.Client)?.[1] ?? '', authorizer),
    }));
    return json({ ...counts, Clients });
  }

  @Serves('GET /v1/operator/top')
  async top({ query, caller }: Call): Promise<Reply> {
    await caller.require(toRead.operator());
    await caller.require(toRead.acl());
    const own = rowsIn(await this.metrics.read(Object.values(COST_METRICS)));
    const asked = query.has('local') ? [] : await this.others.ask('/v1/operator/top?local', caller);
    const others = asked as readonly (TopReport | undefined)[];
    const { authorizer } = await caller.grant();
    const descriptionOf = (accessor: string): string => this.tokenNamed(accessor, authorizer)?.Description ?? '';
    return json({
      Clients: costliest([...own, ...others.flatMap((one) => one?.Clients ?? [])], descriptionOf),
      ServersMissing: others.filter((one) => one === undefined).length,
    } satisfies TopReport);
  }

  /** Undefined if there is no such token, or the caller may not read it. */
  private tokenNamed(accessor: string, authorizer: Authorizer): LimitedToken | undefined {
    const row = accessor === '' ? undefined : tokenWithAccessor(this.view.tables, accessor);
    if (!row || !may(authorizer, toRead.acl(tenantOfEntry(row)))) return undefined;
    const { partition, namespace } = tenantOfEntry(row);
    return { AccessorID: accessor, Description: tokenOf(row).Description, Partition: partition, Namespace: namespace };
  }
}
