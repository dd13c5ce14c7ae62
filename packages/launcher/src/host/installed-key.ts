import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AgentConfig } from '@tribune/config';
import { KEYRING_FILES } from '@tribune/model';

/** Returns whether the agent's keyring file has the key of `encrypt`, as it does after a rotation. */
export function isKeyInstalled({ gossip, keys }: AgentConfig): boolean {
  try {
    const installed = JSON.parse(readFileSync(join(keys.data_dir, KEYRING_FILES.lan), 'utf8')) as string[];
    return gossip.keyringFile && installed.includes(gossip.encrypt);
  } catch {
    return false;
  }
}
