import type { AgentConfig, HostPort } from '@tribune/config';
import type { GossipOptions, PoolOptions, ProfileName } from '@tribune/gossip';
import type { AgentIdentity } from './identity';
import { startingTagsOf } from './gossip-tags';

type GossipKnobs = AgentConfig['gossip']['lan'];

export function gossipOptionsOf(
  config: AgentConfig,
  identity: AgentIdentity,
  dataDir = identity.dataPath,
): GossipOptions {
  const { gossip } = config;
  return {
    name: config.nodeName,
    datacenter: config.datacenter,
    bindAddress: config.bindHost,
    advertiseAddress: config.advertiseHost,
    lan: {
      ...poolOf(config.serfLan, config.advertiseHost, gossip.lanProfile, gossip.lan),
      reconnectTimeoutMs: gossip.reconnectTimeoutMs.lan,
      allowedNetworks: gossip.allowedNetworks.lan,
    },
    segments: config.segments.map(({ name, bind, advertiseHost }) => ({
      name,
      ...poolOf(bind, advertiseHost, gossip.lanProfile, gossip.lan),
      reconnectTimeoutMs: gossip.reconnectTimeoutMs.lan,
      allowedNetworks: gossip.allowedNetworks.lan,
    })),
    ...(config.serfWan && {
      wan: {
        ...poolOf(config.serfWan, config.advertiseWanHost, 'wan', gossip.wan),
        reconnectTimeoutMs: gossip.reconnectTimeoutMs.wan,
        allowedNetworks: gossip.allowedNetworks.wan,
      },
    }),
    tags: startingTagsOf(config, identity),
    ...(gossip.encrypt === '' ? {} : { encryptKey: gossip.encrypt }),
    encryptVerifyIncoming: gossip.encryptVerifyIncoming,
    encryptVerifyOutgoing: gossip.encryptVerifyOutgoing,
    // A development agent starts from nothing each time.
    dataDir: config.isDev ? '' : dataDir,
    keyringFile: gossip.keyringFile,
    rejoinAfterLeave: config.keys.rejoin_after_leave,
  };
}

function poolOf(at: HostPort, advertiseAddress: string, profile: ProfileName, knobs: GossipKnobs): PoolOptions {
  return {
    port: at.port,
    bindAddress: at.host,
    advertiseAddress,
    profile,
    overrides: {
      gossipNodes: knobs.gossip_nodes,
      gossipIntervalMs: knobs.gossip_interval,
      probeIntervalMs: knobs.probe_interval,
      // memberlist allows a timeout as long as the interval; the core wants it shorter.
      probeTimeoutMs: Math.min(knobs.probe_timeout, knobs.probe_interval * 0.9),
      suspicionMult: knobs.suspicion_mult,
      retransmitMult: knobs.retransmit_mult,
    },
  };
}
