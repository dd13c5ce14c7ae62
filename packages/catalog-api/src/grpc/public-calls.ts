import { NO_ACCESS_CONTROL } from '@tribune/acl';
import { fairnessOf } from '@tribune/client-limits';
import { createPipeline, Deadlines, type Guards, type PipelineSettings } from '@tribune/pipeline';
import type { PublicClient, Sender } from '@tribune/protocol';
import { LeaderWatch, Writes, askedState, type RequestBudget } from '@tribune/replica';
import { Watches } from '../core/watch/watches';
import type { Methods } from './methods';
import { Pages } from './pages';
import { pipedApi, type Sources, type PipedApiParts } from './piped-api';
import { PublicState, type PublicStateCollaborators } from './public-state';
import type { CallTenant } from './call-tenant';
import { firstStateOf } from './first-state';
import type { GrpcCall } from './grpc-call';
import { Inject, Injectable } from '@nestjs/common';
import type { CatalogApiCollaborators } from '../core/collaborators';
import type { CatalogApiOptions } from '../wiring/options';
import { COLLABORATORS, OPTIONS, BUDGET } from '../wiring/tokens';

/** Who calls: a token, the sender unless this agent asks for itself, and the tenant that an application names. */
export type Asker = Parameters<PublicClient['kvFor']>;

/** Sends the calls of all gRPC services through the pipeline. */
@Injectable()
export class PublicCalls {
  readonly own: Sender;
  readonly guards: Guards;
  private readonly parts: PipedApiParts;
  /** `limits.rpc_rate` holds for applications, as it does over HTTP, but not for the agent's DNS. */
  private readonly limited: PipedApiParts;
  private readonly shared: PublicStateCollaborators;

  constructor(
    @Inject(OPTIONS) { datacenter, nodeName, leaderHoldMs }: CatalogApiOptions,
    @Inject(COLLABORATORS) collaborators: CatalogApiCollaborators,
    @Inject(BUDGET) budget: RequestBudget | null,
    leader: LeaderWatch,
    writes: Writes,
    watches: Watches,
  ) {
    const given = { ...collaborators, ...collaborators.forGrpc };
    const { state, view, clock, random, tenancy, permits, stored, access = NO_ACCESS_CONTROL } = given;
    const asksServers = given.publicApi !== undefined;
    const settings: PipelineSettings = {
      ...{ datacenter, leaderHoldMs, state, view, access, clock, random, tenancy, permits, stored, asksServers },
      findToken: given.findToken,
      limits: given.clientLimits,
      fairness: fairnessOf(given),
      reaches: () => !asksServers,
    };
    const pipeline = createPipeline(settings);
    const deadlines = new Deadlines(clock, leaderHoldMs);
    this.own = { node: nodeName, address: '' };
    this.guards = pipeline.guards;
    this.parts = { pipeline, deadlines, access, firstState: firstStateOf(view, clock) };
    this.limited = budget
      ? { ...this.parts, budget, pipeline: createPipeline({ ...settings, state: askedState(state, budget) }) }
      : this.parts;
    this.shared = { leader, writes, watches, guards: this.guards, pages: new Pages(clock), deadlines };
  }

  stateOf(call: GrpcCall): PublicState {
    return new PublicState(this.shared, call);
  }

  piped<Api>(methods: Methods<Api>, sources: Sources<Api>, asker: Asker, isGateway?: boolean): Api {
    const [token, sender = this.own, named] = asker;
    const parts = named && !sender.isComponent ? this.limited : this.parts;
    return pipedApi(methods, sources, { token, sender, named, isGateway }, parts);
  }
}

/** Returns an API that takes the names of this call. Without tenants, and for components, they are the stored ones. */
export const inTenant = <Api, Local>(
  { tenantOfCall }: GrpcCall,
  translate: (api: Api, tenant: CallTenant) => Local,
  api: NoInfer<Api>,
): Local => (tenantOfCall ? translate(api, tenantOfCall) : (api as unknown as Local));
