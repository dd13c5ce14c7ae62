/**
 * Compatibility with the releases of levels 1 to 3, which know no level. They announce a version and one gossip tag for each
 * feature, and store one mark for each feature that all servers know. They look for those tags and marks, so this build keeps both.
 */
import { unscoped, type StoredName } from '@tribune/tenancy';
import { ANY_CASE, KEY_RULES } from './config-entry';
import { PEER_STREAMS } from './peering';

/** The highest level that these releases have. */
export const RELEASED_LEVEL = 3;

export const RELEASED_TAGS: Readonly<Record<string, string>> = {
  ft_case: '1',
  ft_gates: '1',
  ft_peers: '1',
  ft_rules: '1',
};

/** Level 2 began with the builds that announce version 1.22 of Consul, in a tag such as `1.22.7:tribune`. */
export function releasedLevelOf(tags: Readonly<Record<string, string>>): number {
  const [major = 0, minor = 0] = (tags.build ?? '').split('.').map((part) => Number.parseInt(part, 10) || 0);
  if (major < 1 || (major === 1 && minor < 22)) return 1;
  return Object.entries(RELEASED_TAGS).every(([name, value]) => tags[name] === value) ? RELEASED_LEVEL : 2;
}

/** A row that says that all servers have reached a level. It is a setting if it has no kind, and an entry otherwise. */
export interface LevelMark {
  readonly level: number;
  readonly kind?: string;
  readonly name: StoredName;
  readonly value: string;
}

export const KEY_RULES_OBEYED = { kind: 'obeyed-entries', name: unscoped(KEY_RULES) } as const;

/** The marks are in the order of their levels. The state machine reads `ANY_CASE`, and peering reads `PEER_STREAMS`. */
export const LEVEL_MARKS: readonly LevelMark[] = [
  { level: 2, name: unscoped('commands'), value: '"1.22"' },
  { level: 3, ...ANY_CASE, value: '{}' },
  { level: 3, ...PEER_STREAMS, value: '{}' },
  { level: 3, ...KEY_RULES_OBEYED, value: '{}' },
];
