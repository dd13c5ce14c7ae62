import { Controller } from '@nestjs/common';
import type { Topic } from '@tribune/protocol';
import { SingleReads } from '../../http/answers/single-reads';
import type { Call } from '../../http/call';
import type { Reply } from '../../http/reply';
import { Serves } from '../../http/route';
import { searchPage } from './search';
import { searchRequest } from './search-request';
import { SearchScope } from './search-scope';

const EVERYTHING: readonly Topic[] = [{ kind: 'catalog' }, { kind: 'kvPrefix', prefix: '' }];

/** One search for keys, values, services, nodes, metadata and check outputs. */
@Controller()
export class SearchController {
  constructor(private readonly reads: SingleReads) {}

  @Serves('GET /v1/search')
  async search(call: Call): Promise<Reply> {
    const { needle, searched, isFailingOnly, ...page } = searchRequest(call.query);
    return this.reads.answer(call, EVERYTHING, async (tables, { authorizer }, run) => {
      const scope = new SearchScope(tables, authorizer, needle, searched, isFailingOnly);
      const { findings, cursor } = await searchPage(scope, page, run);
      return { members: { Results: findings, Cursor: cursor }, isFiltered: scope.hasHidden };
    });
  }
}
