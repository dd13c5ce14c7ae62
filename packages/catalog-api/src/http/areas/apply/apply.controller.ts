import { Controller, Inject } from '@nestjs/common';
import { PrimaryDatacenter } from '@tribune/federation';
import type { Clock, Random } from '@tribune/platform';
import { Fence, Writes } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import type { Call } from '../../call';
import type { CatalogApiOptions } from '../../../wiring/options';
import type { QueryResources } from '../../../core/queries/query-run';
import type { Reply } from '../../reply';
import { MeshDefault } from '../../mesh-default';
import { RequestTokens } from '../../request-tokens';
import { Serves } from '../../route';
import { CLOCK, OPTIONS, QUERY_RESOURCES, RANDOM, VIEW } from '../../../wiring/tokens';
import { JournalReads } from '../../../core/history/journal-reads';
import { KeyChanges } from '../kv/changes/key-changes';
import type * as RequestModule from './directory-request';

/** Plans and applies directories. The code for that is loaded by the first request. */
@Controller()
export class ApplyController {
  constructor(
    readonly fence: Fence,
    readonly writes: Writes,
    readonly journal: JournalReads,
    readonly keyChanges: KeyChanges,
    readonly primary: PrimaryDatacenter,
    readonly tokens: RequestTokens,
    readonly meshDefault: MeshDefault,
    @Inject(VIEW) readonly view: View,
    @Inject(CLOCK) readonly clock: Clock,
    @Inject(RANDOM) readonly random: Random,
    @Inject(QUERY_RESOURCES) readonly resources: QueryResources,
    @Inject(OPTIONS) readonly options: CatalogApiOptions,
  ) {}

  @Serves('POST /v1/plan/{name}')
  async plan(call: Call): Promise<Reply> {
    return (await this.requestOf(call)).plan();
  }

  @Serves('PUT /v1/apply/{name}')
  async apply(call: Call): Promise<Reply> {
    return (await this.requestOf(call)).apply();
  }

  private requestOf(call: Call): Promise<RequestModule.DirectoryRequest> {
    const { DirectoryRequest } = require('./directory-request') as typeof RequestModule;
    return DirectoryRequest.read(call, this);
  }
}
