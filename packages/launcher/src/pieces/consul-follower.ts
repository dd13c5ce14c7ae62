import { existsSync } from 'node:fs';
import { openFollowerStore } from '@tribune/consul-data/follower';
import { ConsulFollower } from '@tribune/consul-rpc/follower';
import { refuseStranger, type FollowerPlan, type Predecessor } from '@tribune/raft-core';
import { syncDirectory } from '@tribune/platform/system';
import type { CompositionInput } from '../composition/composition';
import { consulDirOf, followerDirOf, stateIn, unsupportedState } from '../host/consul-predecessor';

/**
 * Prepares a server to follow the leader of Consul. Undefined if it replaces Consul's only voter, so that there is nobody to follow.
 * `created` gets the follower when the server has made it.
 */
export async function followerPlan(
  { config, identity, ports, security }: CompositionInput,
  predecessor: Omit<Predecessor, 'follow'>,
  created: (follower: ConsulFollower) => void,
): Promise<FollowerPlan | undefined> {
  const { nodeId: id, dataPath } = identity;
  const importsPartially = config.keys.import_partial;
  const directory = followerDirOf(dataPath);
  const path = consulDirOf(dataPath);
  // Reading everything once finds what is unsupported, before this server takes any duty.
  const state = path === undefined ? undefined : await stateIn(path, true);
  if (state) {
    const isOnlyVoter = state.peers.every((peer) => peer.isVoter === (peer.id === id));
    if (isOnlyVoter && !existsSync(directory)) return undefined;
    if (state.leftOut !== undefined && !importsPartially) throw unsupportedState(state.leftOut);
    refuseStranger(id, state);
  }
  const store = await openFollowerStore(directory, state && { path: path!, end: state });
  const fence = async (): Promise<void> => {
    await predecessor.setAside();
    await predecessor.takenOver();
    await syncDirectory(dataPath);
  };
  const collaborators = { ...ports, logger: ports.logger.child('migration'), security: security.internalRpc };
  const { datacenter, acl } = config.keys;
  const waitsForConsul = config.keys.follow_consul !== false;
  const options = { id, directory, importsPartially, waitsForConsul, datacenter, token: acl.tokens.initial_management };
  return (host) => {
    const follower = new ConsulFollower(options, { ...collaborators, host, store, fence });
    created(follower);
    return follower;
  };
}
