import type { Agent } from 'node:http';
import {
  Inject,
  Injectable,
  type BeforeApplicationShutdown,
  type OnApplicationShutdown,
  type OnModuleInit,
} from '@nestjs/common';
import { DiscoveryService } from '@nestjs/core';
import { tokenDirectory } from '@tribune/acl';
import { fairnessOf } from '@tribune/client-limits';
import { Datacenters, PrimaryDatacenter, TokenLookup } from '@tribune/federation';
import { clientAddress, relayedSender } from '@tribune/pipeline/forwarding';
import { createPipeline, Deadlines, type PipelineSettings } from '@tribune/pipeline';
import type { StateApi } from '@tribune/protocol';
import { TenancySwitch, type RequestBudget } from '@tribune/replica';
import { AuditLog } from '../../core/calls/audit-log';
import type { CatalogApiCollaborators } from '../../core/collaborators';
import { KeyRules } from '../../core/kv/key-rules';
import type { CatalogApiOptions } from '../../wiring/options';
import { BUDGET, COLLABORATORS, OPTIONS, STATE } from '../../wiring/tokens';
import { Parking } from '../answers/parking';
import { ConnectionCap } from '../connection-cap';
import { Dispatcher, type DispatcherCollaborators } from '../dispatcher';
import { Forwarder } from '../forwarder';
import { HttpServer } from '../http-server';
import { CatalogApiMetrics, RequestCounter } from '../request-metrics';
import { RequestTokens } from '../request-tokens';
import { routesOf } from '../route';
import { Router } from '../router';
import { pageSettings } from './web-ui/page-settings';
import { Site } from './web-ui/site';

/** The two kinds of callers of the HTTP API. Each has its own settings for the same pipeline. */
@Injectable()
export class Listeners implements OnModuleInit, BeforeApplicationShutdown, OnApplicationShutdown {
  /** For clients of this agent. */
  server!: HttpServer;
  /** For other agents. */
  relayed!: HttpServer;
  private closed: Promise<unknown> | undefined;
  private readonly agentFor: (datacenter: string) => Agent | undefined;
  private readonly pipeline: PipelineSettings;
  private readonly dispatcher: Pick<
    DispatcherCollaborators,
    'deadlines' | 'metrics' | 'logger' | 'tenancy' | 'keyRules'
  >;

  constructor(
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(COLLABORATORS) private readonly collaborators: CatalogApiCollaborators,
    @Inject(BUDGET) private readonly budget: RequestBudget | null,
    @Inject(STATE) state: StateApi,
    private readonly discovery: DiscoveryService,
    private readonly tokens: RequestTokens,
    private readonly metrics: CatalogApiMetrics,
    parking: Parking,
    tenancy: TenancySwitch,
    keyRules: KeyRules,
    datacenters: Datacenters,
    primary: PrimaryDatacenter,
    lookup: TokenLookup,
  ) {
    const { datacenter, primaryDatacenter, leaderHoldMs, server } = options;
    const { view, clock, random, logger, clientLimits: limits } = collaborators;
    const { access } = tokens;
    const fairness = fairnessOf(collaborators);
    fairness.verifyTokensWith(tokenDirectory(access));
    metrics.observe(parking);
    this.agentFor = (name) => datacenters.agentFor(name);
    this.pipeline = {
      ...{ datacenter, primaryDatacenter, leaderHoldMs, state, view, access, clock, random, tenancy, limits, fairness },
      findToken: server && !primary.isHere ? (secret) => lookup.find(secret) : undefined,
      reaches: (name) => this.agentFor(name) !== undefined,
    };
    const deadlines = new Deadlines(clock, leaderHoldMs);
    this.dispatcher = {
      deadlines,
      metrics: new RequestCounter(metrics),
      logger: logger.child('http'),
      tenancy,
      keyRules,
    };
  }

  /** Only now do all controllers exist. */
  onModuleInit(): void {
    const { options, metrics } = this;
    const { https, view, clientLimits, otherConnections } = this.collaborators;
    const { logger } = this.dispatcher;
    const router = new Router();
    for (const { instance } of this.discovery.getControllers())
      for (const route of routesOf(instance as object)) router.add(route);
    clientLimits?.follow(view, tokenDirectory(this.tokens.access));
    const cap = new ConnectionCap(
      () => options.limits.httpMaxConnsPerClient,
      () => metrics.connectionsRefused.inc(),
      otherConnections,
    );
    const isShared = options.copy !== undefined && options.copy.count > 1;
    const plain = options.http.map((address) => ({ address, isShared, security: 'plain' as const }));
    const secure = https ? https.addresses.map((address) => ({ address, isShared, security: https.security })) : [];
    this.server = new HttpServer([...plain, ...secure], this.forClients(router), cap, logger, options.limits);
    metrics.observeConnections(this.server);
    // An agent would notice too late that an idle connection is being closed.
    this.relayed = new HttpServer([], this.forAgents(router), cap, logger, { ...options.limits, idleMs: undefined });
  }

  /** Refuses new requests. The same hook of the other modules then answers those that wait. */
  beforeApplicationShutdown(): void {
    this.collaborators.clientLimits?.stop();
    this.closed = Promise.all([this.server.stop(), this.relayed.stop()]);
  }

  async onApplicationShutdown(): Promise<void> {
    await this.closed;
  }

  private forClients(router: Router): Dispatcher {
    const { options, tokens, agentFor } = this;
    const { servers, ways, permits, stored, clock, random } = this.collaborators;
    const { blockEndpoints, allowWriteFrom, ui, nodeName } = options;
    const { tenancy, logger } = this.dispatcher;
    const audit = this.collaborators.audit?.();
    return new Dispatcher(router, options, {
      ...this.dispatcher,
      tokens,
      pipeline: createPipeline({
        ...{ ...this.pipeline, blockEndpoints, allowWriteFrom, permits, stored, ways },
        asksServers: servers !== undefined,
      }),
      forwarder: new Forwarder(options, { servers, agentFor, budget: this.budget ?? undefined, stored }),
      senderOf: ({ socket }) => ({ node: nodeName, address: clientAddress(socket) }),
      site: ui.enabled ? new Site(ui, pageSettings(options, tokens.access.isEnabled, tenancy), logger) : undefined,
      audit: audit && new AuditLog(audit, clock, random),
    });
  }

  private forAgents(router: Router): Dispatcher {
    // The agent that forwards a request has applied its own settings, and written its audit log.
    const applied = { responseHeaders: {}, translatesWanAddresses: false };
    // A copy would miss a reload.
    const options: CatalogApiOptions = Object.assign(Object.create(this.options), applied);
    const routes = router.only(({ answeredBy, dc }) => answeredBy !== 'agent' || dc);
    return new Dispatcher(routes, options, {
      ...this.dispatcher,
      // The other agent has added its default token, if it has one.
      tokens: new RequestTokens(this.tokens.access, () => ''),
      pipeline: createPipeline(this.pipeline),
      forwarder: new Forwarder(options, { agentFor: this.agentFor }),
      senderOf: relayedSender,
      isForAgents: true,
    });
  }
}
