import { Inject, Injectable } from '@nestjs/common';
import type { Grant } from '@tribune/acl';
import { answeredHere, LINEARIZABLE, LOCAL } from '@tribune/pipeline';
import type { Topic } from '@tribune/protocol';
import { frozenTables, type ReadTables, type View } from '@tribune/state-store';
import type { Call } from '../call';
import type { Reply } from '../reply';
import { QueryRun, type QueryResources } from '../../core/queries/query-run';
import { QUERY_RESOURCES, VIEW } from '../../wiring/tokens';
import { encodeContent } from './content';
import { HIDDEN_ROWS } from './read-access';
import { isToldOfHidden, PUBLIC } from '../../core/calls/read-access';
import { readOptions } from '../read-options';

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
    @Inject(VIEW) private readonly view: View,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
  ) {}

  async answer(call: Call, topics: readonly Topic[], query: SingleQuery): Promise<Reply> {
    const isStale = readOptions(call, 0).consistency === 'stale';
    return answeredHere(
      call.read(
        {
          topics,
          access: PUBLIC,
          evaluate: (tables, { grant }) => this.reply(call, frozenTables(tables), grant, query),
        },
        isStale ? LOCAL : LINEARIZABLE,
      ),
    );
  }

  private async reply(call: Call, tables: ReadTables, grant: Grant, query: SingleQuery): Promise<Reply> {
    const index = ['X-Consul-Index', String(this.view.revision)];
    const run = QueryRun.of(this.resources, call);
    const { members, isFiltered } = await query(tables, grant, run);
    const isTold = isFiltered && isToldOfHidden(grant);
    const content = { kind: 'members', members: { ...members, ResultsFilteredByACLs: isTold } } as const;
    const { status, headers, body } = await encodeContent(content, call.layout, run);
    return {
      status,
      headers: [...headers, ...(isTold ? HIDDEN_ROWS : []), ...index],
      body: { kind: 'bytes', bytes: body },
    };
  }
}
