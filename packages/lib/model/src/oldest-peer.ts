/** Stored data of any age opens, but a running agent or component must not be older than the release that is named here. */
import { levelOf } from './cluster-level';
import { VERSION_TAG, type Member } from './member';
import { OWNER_TAG } from './node-components';

export const OLDEST_PEER = { version: '0.6.0', level: 8 } as const;

const outdated = (who: string, version: string): string =>
  `${who} runs ${version}, but this version works only with ${OLDEST_PEER.version} or later: upgrade it to ${OLDEST_PEER.version} first`;

/** Returns why a program of this version is refused, and what to do. A build between two releases counts as the earlier one. */
export function versionRefusal(who: string, version: string): string | undefined {
  const release = version.replace(/[+-].*/, '');
  const isOlder = release.localeCompare(OLDEST_PEER.version, 'en', { numeric: true }) < 0;
  return isOlder ? outdated(who, release === '' ? 'an earlier Tribune' : `Tribune ${release}`) : undefined;
}

/** Returns why a member is refused, and what to do. Consul's agents never are. */
export function memberRefusal({ name, tags }: Pick<Member, 'name' | 'tags'>): string | undefined {
  if (!tags.build?.endsWith(':tribune')) return undefined;
  const { [VERSION_TAG]: version } = tags;
  const level = levelOf(tags);
  // Many segments or components can leave no room for the version.
  if (version === undefined)
    return level >= OLDEST_PEER.level || tags[OWNER_TAG] ? undefined : versionRefusal(name, '');
  const isHeld = level > 0 && level < OLDEST_PEER.level;
  const held = `${name} holds the cluster at level ${level}, but this version needs level ${OLDEST_PEER.level}: remove its max_cluster_level, and reload it`;
  return versionRefusal(name, version) ?? (isHeld ? held : undefined);
}

/** Returns why these live members are not joined: all of their servers are refused, or all of them if none is a server. */
export function poolRefusal(members: readonly Pick<Member, 'name' | 'tags'>[]): string | undefined {
  const servers = members.filter(({ tags }) => tags.role === 'consul');
  const refusals = (servers.length > 0 ? servers : members).map(memberRefusal);
  return refusals.includes(undefined) ? undefined : refusals[0];
}
