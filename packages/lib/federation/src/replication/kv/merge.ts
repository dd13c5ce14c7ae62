import { hash } from 'node:crypto';
import type { KvEntry } from '@tribune/model';
import type { ReplicationRule } from './rule';

export type Side = 'source' | 'destination';

/** Identifies value and flags of a key; '' if there is none. Locks do not count. */
export function fingerprint(entry: KvEntry | undefined): string {
  if (!entry) return '';
  const content = Buffer.concat([Buffer.from(`${entry.flags} `), entry.value]);
  return hash('sha256', content, 'base64url').slice(0, 16);
}

export interface KeyState {
  readonly source: string;
  readonly destination: string;
  /** When both were last the same, or what {@link undecided} has returned since; undefined if they never were. */
  readonly last: string | undefined;
}

/** What both sides have in a conflict that nobody can decide. The next change on one side is newer than both, so it wins. */
export const undecided = ({ source, destination }: Omit<KeyState, 'last'>): string => `${source}/${destination}`;

/** Whose value both sides get; undefined if they are the same. `newest` is only asked if both have changed. */
export function winnerOf(
  { source, destination, last }: KeyState,
  { bothWays, conflict }: Pick<ReplicationRule, 'bothWays' | 'conflict'>,
  newest: () => Side | undefined,
): Side | 'neither' | undefined {
  if (source === destination) return undefined;
  if (!bothWays) return 'source';
  if (last === undefined && (source === '' || destination === '')) return source === '' ? 'destination' : 'source';
  const [ofSource, ofDestination = ofSource] = last?.split('/') ?? [];
  if ((source === ofSource) !== (destination === ofDestination)) return source === ofSource ? 'destination' : 'source';
  return conflict === 'newest' ? (newest() ?? 'neither') : conflict;
}
