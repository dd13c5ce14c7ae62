import { saveClusters } from '@tribune/enrolment/agent';
import type { Startable } from '@tribune/platform';
import {
  connectAnsweringServers,
  connectAuthority,
  connectJournal,
  connectState,
  NO_ACLS,
  ServerLink,
  type MembershipApi,
} from '@tribune/protocol';
import { createReplica } from '@tribune/replica';
import { ProxyRoute } from '@tribune/xds/relay';
import { AgentFeed } from '../access/agent-feed';
import { agentAccess } from '../access/agent-access';
import { DenialReports } from '../access/denial-reports';
import { dnsTokenOf } from '../composition/agent-token-store';
import { pingSlackOf } from '../options/ping-slack';
import { storedAnswersOptionsOf } from '../options/stored-answers-options';
import type { CompositionInput } from '../composition/composition';
import { withClientStats } from './client-stats';
import { failWithoutServers } from './known-servers';
import { ServerList } from '../access/server-list';
import { InlineComponent } from '../components/component';
import { clientXds } from './client-xds';
import type { StatePiece } from './piece';
import { withRecentStatus } from './recent-status';

/** After a restart, gossip needs far less than this to find its former members. */
const REJOIN_MS = 1_000;

/** The state on a client agent: a bounded cache in front of one link to the servers. Each process has its own. */
export function serverLink(input: CompositionInput, membership: MembershipApi): StatePiece {
  const { config, identity, ports, security, tokens } = input;
  const servers: ServerList = new ServerList(config.datacenter, {
    ...ports,
    membership,
    savedClusters: input.node.savedClusters(),
    // The agent's other processes make the same choice, and only read the file.
    saveClusters: config.pieces.node.attaches ? undefined : (ids) => saveClusters(identity.dataPath, ids),
    found: () => view.retry(),
    estranged: (address) => link.abandon(address),
  });
  const agentCount = (): number => servers.agentCount;
  const options = {
    ...ports,
    servers: () => servers.addresses(),
    security: security.internalRpc,
    pingSlackMs: pingSlackOf(config),
    holdMs: config.keys.performance.rpc_hold_timeout,
    agentCount,
  };
  const link: ServerLink = new ServerLink(options, { state: servers.state, metrics: ports.metrics });
  const toServers = { ...options, link };
  const state = connectState({ ...toServers, linksToLeader: true });
  const journal = connectJournal(toServers);
  const authority = connectAuthority(toServers);
  const answering = connectAnsweringServers({ ...toServers, logger: ports.logger.child('tunnel') });
  const feed = new AgentFeed(state, tokens, { ...ports, logger: ports.logger.child('acl') });
  const { isEnabled, defaultPolicy, downPolicy, tokenTtlMs } = config.accessControl;
  const denials = new DenialReports(answering.agent, ports.clock);
  const { noteLacks } = denials;
  const clientTokens = {
    noteLacks,
    defaultPolicy: isEnabled ? defaultPolicy : NO_ACLS,
    offlineMs: isEnabled && downPolicy === 'deny' ? tokenTtlMs : Infinity,
  };
  // Servers that leave are forgotten, but the replica keeps the rows that they have sent.
  let hasMetAcls = false;
  servers.followAccessControl(() => (hasMetAcls = true));
  const storing = storedAnswersOptionsOf(config, identity);
  const stored = storing && {
    ...storing,
    tokens: () => [dnsTokenOf(tokens), tokens.secretOf('default')] as const,
    isUnchecked: () => !isEnabled && hasMetAcls,
  };
  const view = createReplica(
    { topics: 'on-demand', tokens: clientTokens, stored },
    { ...ports, state: feed, agentCount, link, met: (history) => servers.meet(history) },
  );
  view.followGaps?.(() => feed.retryToken());
  const component: Startable = {
    async start() {
      servers.start();
      await view.start();
      // Clients may wait at the sockets already, and would be told that there is no server.
      if (identity.restartMs !== undefined) await servers.whenSettled(REJOIN_MS);
      else if (input.head) await servers.whenSettled(0);
    },
    async stop() {
      await view.stop();
      servers.stop();
    },
  };
  const data = { state, journal, authority, view, isViewPartial: () => servers.hasAccessControl };
  const proxies = new ProxyRoute(link);
  const xds = clientXds(input, proxies.relay, view);
  const access = agentAccess(input, { servers: answering.agent, linkState: link.state, state, view, noteLacks });
  const answers = { servers: answering.agent, publicApi: answering.publicApi, access, ways: link.ways };
  const isGateway = config.pieces.here.join() === 'dns-gateway';
  const serverCount = (): number => servers.addresses().length;
  const own = withClientStats(state, isEnabled, serverCount);
  const forUsers = failWithoutServers(
    { ...data, state: isEnabled ? withRecentStatus(own, ports.clock) : own },
    // Clients that have waited at a socket during a restart go on waiting until the agent has rejoined.
    () => serverCount() > 0 || (identity.restartMs !== undefined && !servers.hasWaited),
  );
  return {
    components:
      config.pieces.state.copy === 'none'
        ? []
        : [
            new InlineComponent(
              'server-link',
              () => component,
              // A DNS gateway of its own answers from its cache during an outage, but servers that refuse it are no outage.
              () => (isGateway && !security.isRefused ? { ready: true } : view.readiness()),
            ),
            ...xds.components,
          ],
    data,
    clients: {
      ...forUsers,
      ...answers,
      permits: view.permits,
      stored: view.stored,
      discovery: xds.relay,
    },
    transferLeadership: async () => ({ ok: false, reason: 'this agent is no server' }),
    close() {
      for (const client of [denials, link, state, answering, xds, proxies]) client.close();
    },
  };
}
