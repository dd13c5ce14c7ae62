import { otherDatacenter, PeerReads, SharedWatches, Datacenters } from '@tribune/federation';
import { tokenAbroad } from '@tribune/pipeline/forwarding';
import { keyOf } from '@tribune/pipeline';
import type { CatalogApi, LocalCalls, QueryExecution, QueryResponse } from '@tribune/protocol';
import { Fence } from '@tribune/replica';
import { PreparedQueryService } from '../core/prepared-query/prepared-query.service';
import { Watches } from '../core/watch/watches';
import { PublicCatalog } from './catalog';
import { CATALOG_METHODS } from './methods';
import type { Sources } from './piped-api';
import { RepeatedQueries } from './repeated-queries';
import { replicatedWatch } from './replicated-watches';
import { catalogInTenant } from './tenant-calls';
import { Inject, Injectable } from '@nestjs/common';
import type { CatalogApiCollaborators } from '../core/collaborators';
import type { QueryResources } from '../core/queries/query-run';
import type { CatalogApiOptions } from '../wiring/options';
import { COLLABORATORS, OPTIONS, QUERY_RESOURCES } from '../wiring/tokens';
import { inTenant, PublicCalls, type Asker } from './public-calls';

type Catalog = LocalCalls<CatalogApi>;

/** Says where the calls of `catalog.v1` run. */
@Injectable()
export class CatalogHandlers {
  private readonly remoteWatches = new SharedWatches();
  private readonly repeated: RepeatedQueries | undefined;

  constructor(
    private readonly calls: PublicCalls,
    private readonly fence: Fence,
    private readonly queries: PreparedQueryService,
    private readonly peers: PeerReads,
    private readonly watches: Watches,
    private readonly remote: Datacenters,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(COLLABORATORS) private readonly given: CatalogApiCollaborators,
    @Inject(QUERY_RESOURCES) resources: QueryResources,
  ) {
    const { permits, random } = given;
    this.repeated = permits && new RepeatedQueries(options.nodeName, { view: watches.view, resources, random });
  }

  for(...asker: Asker): Catalog {
    return this.calls.piped(CATALOG_METHODS, this.sources(...asker), asker, asker[1]?.isComponent);
  }

  /** A client agent with ACLs answers more of these calls itself. */
  forDns(token: () => string): CatalogApi {
    const { repeated, calls, watches } = this;
    const own: Pick<Sources<Catalog>, 'replica' | 'answered'> | undefined = repeated && {
      replica: (name, args) =>
        name === 'executeQuery'
          ? repeated.queryFor(args[0] as QueryExecution)
          : replicatedWatch({ view: watches.view, guards: calls.guards }, name, args),
      answered: (name, [execution], response) =>
        name === 'executeQuery' && repeated.note(execution as QueryExecution, response as QueryResponse),
    };
    return calls.piped(CATALOG_METHODS, Object.assign(this.sources(token), own), [token], true);
  }

  private sources(...[token, sender, named]: Asker): Sources<Catalog> {
    const { calls, fence, queries, peers, remote, remoteWatches, watches, options } = this;
    const { publicApi, permits } = this.given;
    return {
      here(call) {
        const parts = { view: watches.view, fence, state: calls.stateOf(call), queries, peers, remote };
        return inTenant(call, catalogInTenant, new PublicCatalog(options.datacenter, parts));
      },
      server: () => publicApi!.catalogFor(token, sender ?? calls.own, named),
      // With ACLs, the agent's own calls, such as those for DNS, have the stored answers instead.
      get agentBytesMax() {
        return permits && (named || permits.areUnrestricted) ? 0 : undefined;
      },
      datacenter(call) {
        const there = remote.catalogFor(call.datacenter, () => tokenAbroad(call.caller), sender);
        const shared = otherDatacenter(there, call.datacenter, remoteWatches, (what) => keyOf(call, 'token', what));
        return inTenant(call, catalogInTenant, shared);
      },
    };
  }
}
