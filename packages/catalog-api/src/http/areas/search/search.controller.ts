import { Controller } from '@nestjs/common';
import { lacksAmong } from '@tribune/acl';
import { SingleReads } from '../../answers/single-reads';
import type { Call } from '../../call';
import type { Reply } from '../../reply';
import { Serves } from '../../route';
import { keyTopics } from '../../../core/watch/projections/keys';
import { searchPage } from './search';
import { searchRequest } from './search-request';
import { SearchScope } from './search-scope';

/** One search for keys, values, services, nodes, metadata and check outputs. */
@Controller()
export class SearchController {
  constructor(private readonly reads: SingleReads) {}

  @Serves('GET /v1/search')
  async search(call: Call): Promise<Reply> {
    const { needles, searched, isFailingOnly, ...page } = searchRequest(call.query);
    const topics = [{ kind: 'catalog' }, ...keyTopics(call.qualify(''))] as const;
    return this.reads.answer(call, topics, async (tables, grant, run) => {
      const { authorizer } = grant;
      const scope = new SearchScope(tables, authorizer, needles, searched, isFailingOnly, call.hasTenants);
      const { findings, cursor } = await searchPage(scope, page, run);
      const isFiltered = scope.hidden.length > 0;
      if (isFiltered) grant.noteLacks?.(lacksAmong(authorizer, scope.hidden.flat()));
      return { members: { Results: findings, Cursor: cursor }, isFiltered };
    });
  }
}
