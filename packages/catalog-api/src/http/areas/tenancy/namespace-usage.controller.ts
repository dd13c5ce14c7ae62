import { Controller, Inject } from '@nestjs/common';
import { ACL_KINDS, CONFIG_ENTRY_KINDS, KEY_PROPOSAL, PREPARED_QUERY, STAGED_KEY } from '@tribune/model';
import { hasFirstQuota, latestEntryIndex, namespaceOf, totalBytesIn, usageIn, type View } from '@tribune/state-store';
import { FILTERED } from '../../answers/read-access';
import { Reads } from '../../answers/reads';
import type { Call } from '../../call';
import type { Answering } from '../../reply';
import { Serves } from '../../route';
import { VIEW } from '../../../wiring/tokens';
import { readableNamespaces, TENANT_TOPICS, tenantResponse } from './tenant-reads';
import { limitsOf } from './tenant.json';

const COUNTED = ['kv', 'nodes', 'services', 'checks', 'sessions'];
/** Entries of other kinds count, too, but wake no blocking query. */
const KINDS = [...CONFIG_ENTRY_KINDS, ...Object.values(ACL_KINDS), KEY_PROPOSAL, STAGED_KEY, PREPARED_QUERY];
const WATCHED = [...COUNTED, ...KINDS.map((kind) => `entries/${kind}`)];

@Controller()
export class NamespaceUsageController {
  constructor(
    private readonly reads: Reads,
    @Inject(VIEW) private readonly view: View,
  ) {}

  @Serves('GET /v1/namespace-usage')
  list(call: Call): Answering | Promise<Answering> {
    const { partition } = call.tenant;
    return this.reads.serve(call, {
      topics: TENANT_TOPICS,
      access: FILTERED,
      family: 'session',
      // Rows that are not watched count, too, so a response is cached only until the next write.
      variant: String(this.view.revision),
      evaluate: (tables, grant) => {
        const rows = readableNamespaces(tables, grant, partition).map((one) => ({
          Name: one.namespace,
          Partition: partition,
          Usage: usageIn(this.view, one),
          Quota: limitsOf(namespaceOf(tables, one)!.Quota ?? {}),
          TotalBytes: hasFirstQuota(this.view.tables, one) ? totalBytesIn(this.view, one) : undefined,
        }));
        const { index, watch, content } = tenantResponse(tables, rows);
        const indexes = COUNTED.map((table) => tables.indexes.get(table));
        return {
          index: Math.max(index, ...indexes, latestEntryIndex(tables, KINDS)),
          watch: [...watch, ...WATCHED],
          content,
        };
      },
    });
  }
}
