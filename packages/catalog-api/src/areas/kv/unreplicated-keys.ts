import { Inject, Injectable } from '@nestjs/common';
import type { KvEntry } from '@tribune/model';
import { chain } from '@tribune/pipeline';
import { KeyReads } from '@tribune/replica';
import type { Indexed } from '@tribune/state-store';
import { encodeContent, type Evaluated } from '../../http/answers/content';
import { readOptions } from '../../http/answers/read-options';
import { fail } from '../../http/answers/read-replies';
import { checkDatacenter, FRESH, indexHeaders } from '../../http/answers/reads';
import { freshnessOf, SharedStatus } from '../../http/answers/shared-status';
import type { Call } from '../../http/call';
import type { CatalogApiOptions } from '../../http/options';
import { QueryRun, type QueryResources } from '../../http/queries/query-run';
import type { Reply } from '../../http/reply';
import { OPTIONS, QUERY_RESOURCES } from '../../http/tokens';

export type ShowKey = (found: Indexed<KvEntry | undefined>) => Evaluated;

/** Serves reads of single keys for which the replica of a client agent has no room. */
@Injectable()
export class UnreplicatedKeys {
  constructor(
    private readonly keys: KeyReads,
    private readonly status: SharedStatus,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
  ) {}

  /** Blocking and cached reads need the replica, and so does `max_stale`. */
  accepts(call: Call, key: string): boolean {
    if (!this.keys.suits(call.caller, key)) return false;
    const { maxStaleMs, cached, index } = readOptions(call, 0);
    return maxStaleMs === Infinity && !cached && index === 0;
  }

  /** Resolves with undefined if the request must take the usual way after all. */
  async answer(call: Call, key: string, show: ShowKey): Promise<Reply | undefined> {
    checkDatacenter(call.query.get('dc'), this.options.datacenter);
    const isStale = readOptions(call, 0).consistency === 'stale';
    const [found, freshness] = await Promise.all([
      this.keys.read(call.caller, key, isStale, call.hasTenants),
      isStale ? chain(this.status.recent(), freshnessOf) : FRESH,
    ]).catch((error: unknown) => fail('kv', error));
    if (!found) return undefined;
    const run = new QueryRun(this.resources, () => !call.isOver);
    const { status, headers, body } = await encodeContent(show(found).content, call.layout, run);
    return {
      status,
      headers: [...headers, ...indexHeaders(found.index, freshness)],
      body: body.length === 0 ? { kind: 'none' } : { kind: 'bytes', bytes: body },
    };
  }
}
