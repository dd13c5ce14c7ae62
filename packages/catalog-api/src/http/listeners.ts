import type { Agent } from 'node:http';
import type { INestApplicationContext } from '@nestjs/common';
import { DiscoveryService } from '@nestjs/core';
import { tokenDirectory } from '@tribune/acl';
import { fairnessOf } from '@tribune/client-limits';
import { Datacenters, PrimaryDatacenter, TokenLookup } from '@tribune/federation';
import { clientAddress, relayedSender } from '@tribune/pipeline/forwarding';
import { createPipeline, Deadlines, type PipelineSettings } from '@tribune/pipeline';
import { TenancySwitch, type RequestBudget } from '@tribune/replica';
import { pageSettings } from './areas/web-ui/page-settings';
import { Site } from './areas/web-ui/site';
import type { CatalogApiCollaborators } from '../collaborators';
import { Parking } from './answers/parking';
import { AuditLog } from '../core/calls/audit-log';
import { ConnectionCap } from './connection-cap';
import { Dispatcher, type DispatcherCollaborators } from './dispatcher';
import { Forwarder } from './forwarder';
import { HttpServer } from './http-server';
import type { CatalogApiOptions } from '../wiring/options';
import { CatalogApiMetrics, RequestCounter } from './request-metrics';
import { RequestTokens } from './request-tokens';
import { routerOf } from './route-table';
import type { Router } from './router';

/** The two kinds of callers of the HTTP API. Each has its own settings for the same pipeline. */
export interface Listeners {
  /** For clients of this agent. */
  readonly server: HttpServer;
  /** For other agents. */
  readonly relayed: HttpServer;
}

interface Shared {
  readonly router: Router;
  readonly tokens: RequestTokens;
  readonly agentFor: (datacenter: string) => Agent | undefined;
  readonly pipeline: PipelineSettings;
  /** What a listener adds to the pipeline if it can forward to other datacenters. */
  readonly federated: Pick<PipelineSettings, 'findToken' | 'reaches'>;
  readonly dispatcher: Pick<DispatcherCollaborators, 'deadlines' | 'metrics' | 'logger' | 'tenancy' | 'view'>;
}

export function listenersOf(
  context: INestApplicationContext,
  options: CatalogApiOptions,
  collaborators: CatalogApiCollaborators,
  budget: RequestBudget | undefined,
): Listeners {
  const shared = sharedBy(context, options, collaborators);
  const { logger } = shared.dispatcher;
  const { https, view, clientLimits, otherConnections } = collaborators;
  clientLimits?.follow(view, tokenDirectory(shared.tokens.access));
  const metrics = context.get(CatalogApiMetrics);
  const cap = new ConnectionCap(
    () => options.limits.httpMaxConnsPerClient,
    () => metrics.connectionsRefused.inc(),
    otherConnections,
  );
  const isShared = options.copy !== undefined && options.copy.count > 1;
  const plain = options.http.map((address) => ({ address, isShared, security: 'plain' as const }));
  const secure = https ? https.addresses.map((address) => ({ address, isShared, security: https.security })) : [];
  const own = forClients(shared, options, collaborators, budget);
  const server = new HttpServer([...plain, ...secure], own, cap, logger, options.limits);
  metrics.observe(context.get(Parking));
  metrics.observeConnections(server);
  // The agent that forwards a request has applied its own settings, and written its audit log.
  const open = { ...options, responseHeaders: {}, translatesWanAddresses: false };
  // That agent would notice too late that an idle connection is being closed.
  const limits = { ...options.limits, idleMs: undefined };
  return {
    server,
    relayed: new HttpServer([], forAgents(shared, open), cap, logger, limits),
  };
}

function sharedBy(
  context: INestApplicationContext,
  { datacenter, primaryDatacenter, leaderHoldMs, server }: CatalogApiOptions,
  { state, view, clock, random, logger, metrics, gateway, clientLimits: limits }: CatalogApiCollaborators,
): Shared {
  const tokens = context.get(RequestTokens);
  const datacenters = context.get(Datacenters);
  const lookup = server && !context.get(PrimaryDatacenter).isHere ? context.get(TokenLookup) : undefined;
  const agentFor = (name: string): Agent | undefined => datacenters.agentFor(name) ?? gateway;
  const fairness = fairnessOf({ clock, logger, metrics });
  fairness.verifyTokensWith(tokenDirectory(tokens.access));
  return {
    router: routerOf(context.get(DiscoveryService)),
    tokens,
    agentFor,
    pipeline: {
      datacenter,
      primaryDatacenter,
      leaderHoldMs,
      state,
      view,
      access: tokens.access,
      clock,
      random,
      tenancy: context.get(TenancySwitch),
      limits,
      fairness,
    },
    federated: {
      findToken: lookup && ((secret) => lookup.find(secret)),
      reaches: (name) => agentFor(name) !== undefined,
    },
    dispatcher: {
      deadlines: new Deadlines(clock, leaderHoldMs),
      metrics: new RequestCounter(context.get(CatalogApiMetrics)),
      logger: logger.child('http'),
      tenancy: context.get(TenancySwitch),
      view,
    },
  };
}

function forClients(
  { router, tokens, agentFor, ...shared }: Shared,
  options: CatalogApiOptions,
  { servers, gateway, ways, permits, stored, audit, clock, random }: CatalogApiCollaborators,
  budget: RequestBudget | undefined,
): Dispatcher {
  const { blockEndpoints, allowWriteFrom, ui, nodeName } = options;
  return new Dispatcher(router, options, {
    ...shared.dispatcher,
    tokens,
    pipeline: createPipeline({
      ...shared.pipeline,
      ...shared.federated,
      blockEndpoints,
      allowWriteFrom,
      permits,
      stored,
      isBesideServers: gateway !== undefined,
      asksServers: servers !== undefined,
      ways,
    }),
    forwarder: new Forwarder(options, { servers: servers ?? gateway, agentFor, budget, stored }),
    senderOf: ({ socket }) => ({ node: nodeName, address: clientAddress(socket) }),
    site: ui.enabled
      ? new Site(
          ui,
          pageSettings(options, tokens.access.isEnabled, shared.dispatcher.tenancy),
          shared.dispatcher.logger,
        )
      : undefined,
    audit: audit && new AuditLog(audit, clock, random),
  });
}

function forAgents({ router, tokens, agentFor, ...shared }: Shared, options: CatalogApiOptions): Dispatcher {
  const routes = router.only(({ answeredBy, dc }) => answeredBy !== 'agent' || dc);
  return new Dispatcher(routes, options, {
    ...shared.dispatcher,
    // The other agent has added its default token, if it has one.
    tokens: new RequestTokens(tokens.access, () => ''),
    pipeline: createPipeline({ ...shared.pipeline, ...shared.federated }),
    forwarder: new Forwarder(options, { agentFor }),
    senderOf: relayedSender,
    isForAgents: true,
  });
}
