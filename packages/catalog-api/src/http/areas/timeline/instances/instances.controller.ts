import { Controller, Inject } from '@nestjs/common';
import { canReadCatalog } from '@tribune/acl';
import { NAMESPACE } from '@tribune/model';
import type { Clock } from '@tribune/platform';
import { allTenants, latestEntryIndex, resumptionStart, type ReadTables } from '@tribune/state-store';
import { ANY_NAMESPACE, localName, type Tenant } from '@tribune/tenancy';
import { CATALOG } from '../../../../core/catalog/topics';
import { SingleReads } from '../../../answers/single-reads';
import type { Call } from '../../../call';
import type { Reply } from '../../../reply';
import { Serves } from '../../../route';
import { timeJson } from '../../journal/entry.json';
import { CLOCK } from '../../../../wiring/tokens';
import { momentOf } from '../../journal/moment';
import { catalogVersion } from '../../ui/whole-catalog';
import { KnownPast } from '../known-past';
import { spanOf } from '../span';
import type { Trouble } from './span-record';
import { TroubleHistory } from './trouble-history';

/** How many instances were not passing, for a chart. */
@Controller()
export class InstancesController {
  constructor(
    private readonly history: TroubleHistory,
    private readonly reads: SingleReads,
    @Inject(CLOCK) private readonly clock: Clock,
    private readonly past: KnownPast,
  ) {}

  @Serves('GET /v1/health/timeline/instances')
  async instances(call: Call): Promise<Reply> {
    const span = {
      spanMs: spanOf(call.query, '3h'),
      untilMs: momentOf('until', call.query.get('until'), this.clock.wallMs()),
    };
    const { tenant } = call;
    await this.past.ready();
    return this.reads.answer(call, CATALOG, async (tables, { authorizer }) => {
      const { index: revision } = catalogVersion(tables);
      const present = { tables: allTenants(tables), revision, timeMs: this.clock.wallMs() };
      const seesAll = canReadCatalog(authorizer);
      const own = { ...span, tenant, tenantStart: startOf(tables, tenant) };
      return { members: troubleJson(await this.history.of(own, authorizer, present)), isFiltered: !seesAll };
    });
  }
}

/** The counts of all namespaces include those of deleted ones, so a change of any namespace starts a new record. */
const startOf = (tables: ReadTables, tenant: Tenant): number =>
  Math.max(
    resumptionStart(tables, tenant),
    tenant.namespace === ANY_NAMESPACE ? latestEntryIndex(tables, [NAMESPACE]) : 0,
  );

const troubleJson = ({ startMs, stepMs, bars, failures, completeSinceMs }: Trouble): Record<string, unknown> => ({
  Start: timeJson(startMs),
  StepSeconds: stepMs / 1_000,
  Critical: bars.map(({ critical }) => critical),
  Warning: bars.map(({ warning }) => warning),
  CompleteSince: timeJson(completeSinceMs),
  FailedNodes: failures.map(({ timeMs, node }) => ({ Time: timeJson(timeMs), Node: localName(node) })),
});
