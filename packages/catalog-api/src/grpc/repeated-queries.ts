import { PREPARED_QUERY, type CheckServiceNode } from '@tribune/model';
import { TO_SERVER, type DirectQuery, type Forward } from '@tribune/pipeline';
import { BoundedMap, shuffle, type Random } from '@tribune/platform';
import type { QueryExecution, QueryResponse, QueryResult } from '@tribune/protocol';
import { latestEntryIndex, serviceHealth, type ReadTables, type View } from '@tribune/state-store';
import { inPartition, NO_NAME, tenantOf, type StoredName } from '@tribune/tenancy';
import type { QueryResources } from '../core/queries/query-run';
import { instanceTopics } from '../core/catalog/topics';
import { rowsIndex, sortedNear } from '../core/prepared-query/execution';
import { QUERIES } from '../core/prepared-query/prepared-query.service';

/** The instances that a server has selected for a query. */
interface Selection {
  readonly result: Omit<QueryResult, 'instances'>;
  readonly service: StoredName;
  readonly ids: ReadonlySet<string>;
}

const QUERIES_MAX = 1_024;
const INSTANCES_MAX = 65_536;

const idOf = ({ node, service }: CheckServiceNode): string => `${node.node}\n${service.id}`;

/**
 * Lets a client agent with ACLs answer the prepared queries of its DNS gateway, whose token need not be allowed to read their
 * definitions. It repeats a server's selection on its own rows, in a new order, until the feed changes the service or any query.
 */
export class RepeatedQueries {
  private readonly selections = new BoundedMap<string, Selection>({ sizeMax: QUERIES_MAX, weightMax: INSTANCES_MAX });

  constructor(
    private readonly nodeName: string,
    private readonly parts: { readonly view: View; readonly resources: QueryResources; readonly random: Random },
  ) {
    parts.view.followGaps?.(() => this.selections.clear());
  }

  /** Takes the response of a server. */
  note(execution: QueryExecution, { value }: QueryResponse): void {
    if (!isRepeatable(execution)) return;
    if (!value?.selectionIndex) return void this.selections.delete(execution.query);
    const { instances, ...result } = value;
    const selection = { result, service: instances[0]!.service.service, ids: new Set(instances.map(idOf)) };
    this.selections.set(execution.query, selection, instances.length);
  }

  queryFor(execution: QueryExecution): DirectQuery<QueryResponse | Forward> | undefined {
    const selection = isRepeatable(execution) ? this.selections.use(execution.query) : undefined;
    if (!selection) return undefined;
    return {
      topics: instanceTopics(selection.service, { connect: false, isSorted: selection.result.isSorted }),
      access: { isFiltered: true },
      crossesTenants: true,
      // The agent's own token gets the index of the queries, also without their rows.
      evaluate: (tables) => this.parts.view.withTopics(QUERIES, () => this.repeat(selection, tables)),
    };
  }

  private async repeat({ result, service, ids }: Selection, visible: ReadTables): Promise<QueryResponse | Forward> {
    const { view, resources, random } = this.parts;
    const { revision, tables } = view;
    const index = Math.max(latestEntryIndex(tables, [PREPARED_QUERY]), rowsIndex(tables, service));
    if (index !== result.selectionIndex) return TO_SERVER;
    const selected = serviceHealth(visible, service).value.filter((instance) => ids.has(idOf(instance)));
    if (selected.length < ids.size) return TO_SERVER;
    const near = result.isSorted ? inPartition(tenantOf(service).partition, this.nodeName) : NO_NAME;
    return {
      revision,
      value: { ...result, instances: await sortedNear(resources, visible, shuffle(selected, random), near) },
    };
  }
}

const isRepeatable = ({ consistency, datacenter, serviceJson, connect, limit }: QueryExecution): boolean =>
  consistency === 'stale' && datacenter === undefined && serviceJson === undefined && !connect && !limit;
