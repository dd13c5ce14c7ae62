import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NO_ACCESS_CONTROL, TokenResolver } from '@tribune/acl';
import { CatalogApi } from '@tribune/catalog-api';
import { telemetryOptionsOf, type AgentConfig } from '@tribune/config';
import { createDnsGateway } from '@tribune/dns-gateway';
import { Datacenters } from '@tribune/federation';
import { inSequence, Metrics, silentLogger, systemClock, systemRandom, type LogSource } from '@tribune/platform';
import { type MembershipApi } from '@tribune/protocol';
import { TenancySwitch } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import { Telemetry } from '@tribune/telemetry';
import { localSocket } from '@tribune/platform/system';
import { dnsOptionsOf } from '../options/dns-options';
import { httpOptionsOf } from '../options/http-options';
import { absent, frozenState } from './frozen-state';
import { configLike, type ShownConfig } from './shown-config';

export interface RehearsalOptions {
  readonly view: View;
  /** The agent whose responses this server is to give. */
  readonly agent: ShownConfig;
  /** This token has all permissions if the state lacks it, as a secondary datacenter can lack global tokens. */
  readonly managementToken: string;
  readonly dnsToken: string;
}

export interface RehearsalServer {
  /** The Unix socket of the HTTP API, in a directory that only this user can enter. */
  readonly socketPath: string;
  readonly answerDns: (message: Uint8Array) => Promise<Uint8Array | undefined>;
}

/**
 * Serves a fixed state with the HTTP API and the DNS of a server while `use` runs. There is no Raft, gossip, health check or leader
 * duty, and no port, so nothing changes the state, and nothing is dialled.
 */
export async function withRehearsalServer<Result>(
  options: RehearsalOptions,
  use: (server: RehearsalServer) => Promise<Result>,
): Promise<Result> {
  const directory = await mkdtemp(join(tmpdir(), 'tribune-'));
  try {
    const socketPath = localSocket(directory, 'http');
    const { parts, dns } = await compose(configLike(options.agent, directory), socketPath, options);
    await parts.start();
    return await use({ socketPath, answerDns: async (message) => dns.answer(message, 'tcp', '') }).finally(() =>
      parts.stop(),
    );
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

async function compose(config: AgentConfig, socketPath: string, { view, managementToken, dnsToken }: RehearsalOptions) {
  const { datacenter, primaryDatacenter, accessControl } = config;
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: new Metrics() };
  const isSecondary = primaryDatacenter !== datacenter;
  const resolver = { ...accessControl, datacenter, isSecondary, serviceSecret: managementToken };
  const state = frozenState(view);
  const shared = {
    ...{ ...ports, view, state },
    access: accessControl.isEnabled ? new TokenResolver(view, resolver, () => systemClock.wallMs()) : NO_ACCESS_CONTROL,
    tenancy: new TenancySwitch({ ...ports, view, state }),
    membership: absent<MembershipApi>('gossip', { members: async () => [] }),
    journal: absent<never>('history'),
  };
  const dnsOptions = dnsOptionsOf(config);
  const api = new CatalogApi(
    { ...httpOptionsOf(config, { nodeId: '', dataPath: '' }), http: [{ path: socketPath }] },
    {
      ...shared,
      // It is never started, so it knows no server of another datacenter.
      datacenters: new Datacenters({ datacenter, domain: dnsOptions.domain, security: 'plain' }, shared),
      telemetry: new Telemetry(ports, telemetryOptionsOf(config)),
      authority: absent('certificate authority'),
      agent: absent('local services'),
      control: absent('agent'),
      logSource: absent<LogSource>('log'),
    },
  );
  await api.core.start();
  const dns = createDnsGateway(
    { ...dnsOptions, addresses: [] },
    { ...shared, catalog: api.publicApi.dnsCatalogFor(() => dnsToken) },
  );
  const closing = { start: async () => undefined, stop: () => api.core.stop() };
  return { parts: inSequence([closing, shared.tenancy, api.http, dns]), dns };
}
