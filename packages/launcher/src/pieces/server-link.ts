import type { Startable } from '@tribune/platform';
import { connectAuthority, connectJournal, connectState, FeedServer, type MembershipApi } from '@tribune/protocol';
import { createReplica } from '@tribune/replica';
import { AgentFeed } from '../access/agent-feed';
import { serverAnswers } from '../access/server-answers';
import { dnsTokenOf } from '../composition/agent-token-store';
import { saveCluster } from '../host/cluster-file';
import { pingSlackOf } from '../options/ping-slack';
import { storedAnswersOptionsOf } from '../options/stored-answers-options';
import type { CompositionInput } from '../composition/composition';
import { withClientStats } from './client-stats';
import { failWithoutServers } from './known-servers';
import { ServerList } from '../access/server-list';
import { InlineComponent } from '../components/component';
import { ProxyRoute } from '../xds/proxy-route';
import { storingRelay } from '../xds/storing-relay';
import type { StatePiece } from './piece';
import { withRecentStatus } from './recent-status';

/** After a restart, gossip needs far less than this to find its former members. */
const REJOIN_MS = 1_000;

/**
 * The state on a client agent: it writes to the servers that gossip shows, and keeps copies only of what is read here. With access control,
 * the copies are of what the tokens of its clients may read, and servers answer the rest. Each process has a link of its own.
 */
export function serverLink(input: CompositionInput, membership: MembershipApi): StatePiece {
  const { config, identity, ports, security, tokens } = input;
  const servers = new ServerList(config.datacenter, {
    ...ports,
    membership,
    savedCluster: input.node.savedCluster(),
    // The agent's other processes make the same choice, and only read the file.
    saveCluster: input.owner ? undefined : (id) => saveCluster(identity.dataPath, id),
  });
  const pingSlackMs = pingSlackOf(config);
  const toServers = { ...ports, servers: () => servers.addresses(), security: security.internalRpc, pingSlackMs };
  const agentCount = (): number => servers.agentCount;
  const feedServer = new FeedServer((address) => servers.heardFrom(address));
  const state = connectState({
    ...toServers,
    agentCount,
    feedServer,
    linksToLeader: true,
    holdMs: config.keys.performance.rpc_hold_timeout,
  });
  // Further feeds must not tell the agent's connections which server to follow.
  const otherFeeds = connectState({ ...toServers, agentCount });
  const journal = connectJournal(toServers);
  const authority = connectAuthority(toServers);
  const { answers, close } = serverAnswers(input, servers, security.internalRpc, {
    feedServer,
    state,
    replica: () => view,
  });
  const feed = new AgentFeed(state, tokens, { ...ports, logger: ports.logger.child('acl') });
  const { isEnabled, defaultPolicy, downPolicy, tokenTtlMs } = config.accessControl;
  const clientTokens = { defaultPolicy, offlineMs: downPolicy === 'deny' ? tokenTtlMs : Infinity };
  // Servers that leave are forgotten, but the replica keeps the rows that they have sent.
  let hasMetAcls = false;
  servers.followAccessControl(() => (hasMetAcls = true));
  const storing = storedAnswersOptionsOf(config, identity);
  const stored = storing && {
    ...storing,
    servers,
    tokens: () => [dnsTokenOf(tokens), tokens.secretOf('default')] as const,
    isUnchecked: () => !isEnabled && hasMetAcls,
  };
  const view = createReplica(
    { topics: 'on-demand', tokens: isEnabled ? clientTokens : undefined, stored },
    { ...ports, state: feed, agentCount },
  );
  view.followGaps?.(() => feed.retryToken());
  const link: Startable = {
    async start() {
      servers.start();
      await view.start();
      // Clients may wait at the sockets already, and would be told that there is no server.
      if (identity.restartMs !== undefined) await servers.whenSettled(REJOIN_MS);
      else if (input.owner) await servers.whenSettled(0);
    },
    async stop() {
      await view.stop();
      servers.stop();
    },
  };
  const data = { state, journal, authority, view, otherFeeds, isViewPartial: () => servers.hasAccessControl };
  const proxies = new ProxyRoute(() => servers.addresses(), security.internalRpc, feedServer, agentCount);
  const serverCount = (): number => servers.addresses().length;
  const own = withClientStats(state, isEnabled, serverCount);
  const forUsers = failWithoutServers(
    { ...data, state: isEnabled ? withRecentStatus(own, ports.clock) : own },
    // Clients that have waited at a socket during a restart go on waiting until the agent has rejoined.
    () => serverCount() > 0 || (identity.restartMs !== undefined && !servers.hasWaited),
  );
  const isUnused = config.pieces.role === 'component' && config.pieces.here.join() === 'gossip';
  return {
    components: isUnused
      ? []
      : [
          new InlineComponent(
            'server-link',
            () => link,
            // A DNS gateway of its own answers from its cache during an outage.
            () => (config.pieces.here.join() === 'dns-gateway' ? { ready: true } : view.readiness()),
          ),
        ],
    data,
    clients: {
      ...forUsers,
      ...answers,
      permits: view.permits,
      stored: view.stored,
      discovery: storingRelay(proxies.relay, view.stored, ports.clock),
    },
    followAnswers: (again) => servers.followAccessControl(again),
    transferLeadership: async () => ({ ok: false, reason: 'this agent is no server' }),
    close() {
      close();
      proxies.close();
      for (const client of [state, otherFeeds, journal, authority]) client.close();
    },
  };
}
