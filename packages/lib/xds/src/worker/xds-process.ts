import { NO_ACCESS_CONTROL, TokenResolver } from '@tribune/acl';
import { defaultIntentionOf, isAllowedByDefault, type DefaultIntention } from '@tribune/model';
import {
  AdminServer,
  eventLoopLag,
  inSequence,
  Metrics,
  splitHostPort,
  systemClock,
  systemRandom,
  type LogSource,
  type Startable,
} from '@tribune/platform';
import { connectAnsweringServers, connectAuthority, connectState, GrpcServer } from '@tribune/protocol';
import { createReplica, TokenUseReport } from '@tribune/replica';
import { accessOptions } from './access-options';
import type { Flags } from './command-line';
import { addProxyServices, type ProxyServicesCollaborators } from '../server/proxy-services';
import { serviceSecurity } from './service-security';
import { tunnelServer } from '../tunnel/tunnel-server';

export interface XdsProcess extends Startable {
  readonly grpcPort: number;
  readonly adminPort: number;
}

/** Configures Envoy proxies from a copy of the state, in a process of its own: it takes no time from consensus and requests. */
export function createXdsProcess(
  flags: Flags,
  logSource: LogSource,
  instanceFilter: ProxyServicesCollaborators['instanceFilter'],
): XdsProcess {
  const metrics = new Metrics();
  const ports = { clock: systemClock, random: systemRandom, logger: logSource, metrics };
  const security = serviceSecurity(flags, logSource);
  const { datacenter } = flags;
  const servers = flags['state-address'].split(',').map((address) => address.trim());
  const isSecondary = !['', datacenter].includes(flags['primary-datacenter']);
  const toServers = { ...ports, servers: () => servers, security: security.servers };
  const state = connectState(toServers);
  const authority = connectAuthority(toServers);
  const answering = connectAnsweringServers(toServers);
  const rules = accessOptions(flags);
  const feed = { feed: (signal: AbortSignal) => state.feed(signal, rules?.serviceSecret) };
  const view = createReplica({ topics: 'all' }, { state: feed, ...ports });
  const access = rules
    ? new TokenResolver(view, { ...rules, datacenter, isSecondary }, () => systemClock.wallMs())
    : NO_ACCESS_CONTROL;
  const dnsDomains = [flags.domain, flags['alt-domain']].filter((domain) => domain !== '');
  const defaultIntention = defaultIntentionOf({
    defaultIntentionPolicy: (flags['default-intention-policy'] as DefaultIntention | '') || undefined,
    accessControl: rules ?? { defaultPolicy: 'allow' },
  });
  const grpc = new GrpcServer({ address: flags['grpc-address'], security: security.services }, logSource.child('xds'));
  const serveEnvoy = addProxyServices(
    grpc,
    {
      datacenter,
      dnsDomains,
      dnsRecursors: flags.recursors.split(',').filter((one) => one !== ''),
      isAllowedByDefault: isAllowedByDefault(defaultIntention),
    },
    {
      ...ports,
      view,
      access,
      state,
      authority,
      answering,
      instanceFilter,
      serviceToken: () => rules?.serviceSecret ?? '',
    },
  );
  const adminAddress = splitHostPort(flags['admin-address']);
  if (!adminAddress) throw new Error('--admin-address is not host:port');
  const admin = new AdminServer(adminAddress, { metrics, readiness: () => view.readiness() });
  const uses = new TokenUseReport({ access, view, state, clock: systemClock, node: '' });
  const tunnel =
    flags['tunnel-path'] === '' ? [] : [tunnelServer(flags['tunnel-path'], serveEnvoy, () => view.whenReady())];
  const parts = inSequence([eventLoopLag(metrics, 'xds'), admin, view, uses, ...tunnel, grpc]);
  return {
    get grpcPort() {
      return grpc.port;
    },
    get adminPort() {
      return admin.port;
    },
    start: () => parts.start(),
    async stop() {
      await parts.stop();
      for (const client of [state, authority, answering]) client.close();
    },
  };
}
