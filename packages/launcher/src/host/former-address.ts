/** Up to 0.2.0, `advertise_addr_ipv4` and its like were the member's address. An agent that has had such an address keeps it. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { AgentConfig, Flags } from '@tribune/config';
import { CLUSTER_ID_FILE } from '@tribune/model';
import { splitHostPort } from '@tribune/platform';
import type * as RaftModule from '@tribune/raft-core';
import { lastStartIn, type LastStart } from './last-start';

/** An address that 0.2.0 derives from the configuration, and this version does not. */
export interface FormerAddress {
  readonly pool: 'lan' | 'wan';
  /** The setting that would keep it. */
  readonly key: string;
  readonly former: string;
  readonly current: string;
}

/** A client agent writes these files from version 0.3.0 on. */
const LATER_FILES = ['stored-answers', 'restarting', 'tenants', CLUSTER_ID_FILE];

export function formerAddresses({
  keys,
  taggedAddresses,
  advertiseHost,
  advertiseWanHost,
}: AgentConfig): readonly FormerAddress[] {
  const pools = [
    { pool: 'lan', key: 'advertise_addr', current: advertiseHost },
    { pool: 'wan', key: 'advertise_addr_wan', current: advertiseWanHost },
  ] as const;
  return pools.flatMap(({ pool, key, current }) => {
    const family = (['ipv4', 'ipv6'] as const).find((one) => keys[`${key}_${one}`] !== '');
    const former = family && taggedAddresses[`${pool}_${family}`];
    return former && keys[key] === '' && former !== current ? [{ pool, key, former, current }] : [];
  });
}

/** Tribune has created this directory in every version, and Consul does not. */
export const hasRunIn = (dataDir: string): boolean => dataDir !== '' && existsSync(join(dataDir, 'checks/results'));

/** Adds the former addresses that the `data_dir` shows to the flags. */
export async function withFormerAddresses(
  flags: Flags,
  config: AgentConfig,
): Promise<{ readonly flags: Flags; readonly warnings: readonly string[] }> {
  const { keys, pieces, isDev } = config;
  const candidates = formerAddresses(config);
  // Components that are started one by one could come to different results.
  const mayKeep =
    candidates.length > 0 && !isDev && pieces.here.length === pieces.all.length && hasRunIn(keys.data_dir);
  const shown: LastStart | undefined = mayKeep ? lastStartIn(keys.data_dir) : {};
  const keepsAll = !shown && (await hasHadThem(config, candidates));
  const kept = candidates.filter(({ pool, former }) => keepsAll || shown?.[pool] === former);
  const hcl = [...flags.hcl, ...kept.map(({ key, former }) => `${key} = "${former}"`)];
  return { flags: kept.length > 0 ? { ...flags, hcl } : flags, warnings: kept.map(warningOf) };
}

const warningOf = ({ key, former, current }: FormerAddress): string =>
  `this agent keeps its former address ${former}, but would have ${current} with an empty data_dir, because ` +
  `${key}_ipv4 and ${key}_ipv6 only add tagged addresses now: set ${key}`;

/** A server's Raft configuration has its address. A client agent has stored none, but its files show whether 0.3.0 has run. */
async function hasHadThem({ keys }: AgentConfig, candidates: readonly FormerAddress[]): Promise<boolean> {
  const isLater = readdirSync(keys.data_dir).some((name) => LATER_FILES.some((later) => name.startsWith(later)));
  if (!keys.server) return !isLater && keys.stored_answers.enabled;
  const lan = candidates.find(({ pool }) => pool === 'lan');
  if (!lan) return false;
  const { storedAddress } = require('@tribune/raft-core') as typeof RaftModule;
  // The server's own start reports what is wrong with its log.
  const address = await storedAddress(keys.data_dir).catch(() => undefined);
  return splitHostPort(address ?? '')?.host === lan.former;
}
