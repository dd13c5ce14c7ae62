import type { AgentConfig } from '@tribune/config';
import type { MembershipApi } from '@tribune/protocol';
import type { GossipKeys } from '@tribune/raft-core';
import { installedKeys } from '../host/installed-key';

/**
 * Returns the keys with which `raft-core` proves itself. They come from the keyring file, which it has as the node's owner, so that
 * Raft continues while `gossip` is away. Only without that file must it ask `gossip`.
 */
export function gossipKeysOf(config: AgentConfig, membership: Pick<MembershipApi, 'ownKeys'>): GossipKeys {
  const { encrypt, encryptVerifyIncoming, keyringFile } = config.gossip;
  const hasFile = keyringFile && !config.isDev;
  let known: readonly string[] = encrypt === '' ? [] : [encrypt];
  const remember = (keys: readonly string[]): readonly string[] => (known = keys.length > 0 ? keys : known);
  if (hasFile) remember(installedKeys(config));
  return {
    // This is decided at the start, because a key that appears later comes with settings that this process has not read.
    areRequired: encryptVerifyIncoming && known.length > 0,
    async current() {
      try {
        return remember(hasFile ? installedKeys(config) : await membership.ownKeys());
      } catch {
        return known;
      }
    },
  };
}
