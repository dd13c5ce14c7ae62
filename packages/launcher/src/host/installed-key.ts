import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AgentConfig } from '@tribune/config';
import { KEYRING_FILES } from '@tribune/model';

/** Returns whether the agent's keyring file has the key of `encrypt`, as it does after a rotation. */
export const isKeyInstalled = (config: AgentConfig): boolean => installedKeys(config).includes(config.gossip.encrypt);

/** Returns the key with which the agent encrypts gossip, or undefined without a keyring file. */
export const primaryGossipKey = (config: AgentConfig): string | undefined => installedKeys(config)[0];

export function installedKeys({ gossip, keys }: AgentConfig): readonly string[] {
  try {
    const installed: unknown = JSON.parse(readFileSync(join(keys.data_dir, KEYRING_FILES.lan), 'utf8'));
    return gossip.keyringFile && Array.isArray(installed) ? installed : [];
  } catch {
    return [];
  }
}
