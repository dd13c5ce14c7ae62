import { gossipTags, type AgentConfig, type HostPort } from '@tribune/config';
import { tagsProblem, type GossipOptions, type PoolOptions, type ProfileName } from '@tribune/gossip';
import type { AgentIdentity } from './identity';
import { followerTags, memoryTags, waitingTags, type Member } from '@tribune/model';
import { chosenHeapBytes, ownMemoryLimits } from '@tribune/platform';
import { beginsBehindConsul, followsConsul } from '../host/consul-predecessor';

type GossipKnobs = AgentConfig['gossip']['lan'];

export function gossipOptionsOf(config: AgentConfig, { nodeId, dataPath }: AgentIdentity): GossipOptions {
  const { gossip } = config;
  const tags = withMemory(gossipTags(config, nodeId));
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
    tags: firstTags(config, dataPath, tags),
    ...(gossip.encrypt === '' ? {} : { encryptKey: gossip.encrypt }),
    encryptVerifyIncoming: gossip.encryptVerifyIncoming,
    encryptVerifyOutgoing: gossip.encryptVerifyOutgoing,
    // A development agent starts from nothing each time.
    dataDir: config.isDev ? '' : dataPath,
    keyringFile: gossip.keyringFile,
    rejoinAfterLeave: config.keys.rejoin_after_leave,
  };
}

function firstTags(config: AgentConfig, dataPath: string, tags: GossipOptions['tags']): GossipOptions['tags'] {
  if (followsConsul(config, dataPath)) return followerTags(tags);
  return beginsBehindConsul(config, dataPath) ? waitingTags(tags) : tags;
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

/** Many segments can leave no room for the tag. */
function withMemory(tags: Member['tags']): Member['tags'] {
  if (tags.role !== 'consul' || chosenHeapBytes() === undefined) return tags;
  const all = { ...tags, ...memoryTags(ownMemoryLimits()) };
  return tagsProblem(all) === undefined ? all : tags;
}
