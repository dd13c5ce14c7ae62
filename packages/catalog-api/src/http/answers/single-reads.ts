import { Inject, Injectable } from '@nestjs/common';
import type { Grant } from '@tribune/acl';
import type { Topic } from '@tribune/protocol';
import { Fence } from '@tribune/replica';
import { frozenTables, type ReadTables } from '@tribune/state-store';
import type { Call } from '../call';
import type { Reply } from '../reply';
import { QueryRun, type QueryResources } from '../queries/query-run';
import type { CatalogApiOptions } from '../options';
import { OPTIONS, QUERY_RESOURCES } from '../tokens';
import { encodeContent } from './content';
import { HIDDEN_ROWS, isToldOfHidden } from './read-access';
import { readOptions } from './read-options';
import { checkDatacenter } from './reads';

export interface SingleResult {
  /** Of the JSON object; long lists are encoded row by row. */
  readonly members: Readonly<Record<string, unknown>>;
  /** Whether something is missing that the token may not read. */
  readonly isFiltered: boolean;
}

export type SingleQuery = (tables: ReadTables, grant: Grant, run: QueryRun) => Promise<SingleResult>;

/**
 * Reads for one client. Their answers are neither shared nor kept, because few ask for the same, or because they depend on more
 * than rows. `index` does not block. The query gets all rows of the request's tenant as they were at its start, and must check itself what the token may read.
 */
@Injectable()
export class SingleReads {
  constructor(
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    private readonly fence: Fence,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
  ) {}

  async answer(call: Call, topics: readonly Topic[], query: SingleQuery): Promise<Reply> {
    checkDatacenter(call.query.get('dc'), this.options.datacenter);
    const isStale = readOptions(call, 0).consistency === 'stale';
    const run = new QueryRun(this.resources, () => !call.isOver);
    const read = (current: ReadTables) => this.encoded(call, frozenTables(current), run, query);
    const { revision, value } = await this.fence.read(topics, isStale, read, call.tenant);
    const { status, headers, body } = await value;
    return {
      status,
      headers: [...headers, 'X-Consul-Index', String(revision)],
      body: { kind: 'bytes', bytes: body },
    };
  }

  private async encoded(call: Call, tables: ReadTables, run: QueryRun, query: SingleQuery) {
    const grant = await call.caller.grant();
    const { members, isFiltered } = await query(tables, grant, run);
    const isTold = isFiltered && isToldOfHidden(grant);
    const content = { kind: 'members', members: { ...members, ResultsFilteredByACLs: isTold } } as const;
    const encoded = await encodeContent(content, call.layout, run);
    return isTold ? { ...encoded, headers: [...encoded.headers, ...HIDDEN_ROWS] } : encoded;
  }
}
